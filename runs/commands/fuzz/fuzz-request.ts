/** The request and the result of a campaign. */

import type { AnyAlgorithm } from '#algorithms'
import type { AskedGuarantee, GuaranteeName } from '#checkers'
import type { EndingName } from '../../engine/endings/endings.ts'
import type { ExaminationSummary } from '../../explain/examine/examined.ts'
import type { Plan } from '../../engine/plan/plan.ts'
import type { StatedOptions } from '../../engine/plan/service-options.ts'
import type { Finding } from '../../explain/answer/answer.ts'
import type { FaultKindName } from '../../plans/random/kinds.ts'
import type { CampaignOptions } from './campaign.ts'
import type { CampaignSum, LockError, Strikes, VerdictCounts } from './sum.ts'
import type { IsolateOption } from './workers.ts'
import type { ViolationCauses } from './violation-causes.ts'

/** When a campaign ends: after all runs, at its time limit, after the first violation of a guarantee that decides, or the first defect. */
export const UNTIL = ['runs', 'time', 'found', 'defect'] as const

/** The progress of a campaign. */
export interface FuzzProgress {
  /** Finished runs. */
  readonly runs: number
  /** Requested runs. */
  readonly of: number
  /** The finished share of the campaign, by runs or by time, whichever is more. */
  readonly share: number
  /** The number of violated guarantees. */
  readonly found: number
}

/** The request for a campaign. The same request gives the same result, unless there is a time limit. */
export interface FuzzRequest extends CampaignOptions, IsolateOption {
  /** Maximum number of random runs. */
  readonly runs: number
  /**
   * Time limit for the runs, in ms of real time; the first 10 are always made. Shrinking gets a tenth as much CPU
   * time in addition, and at least 10 s.
   */
  readonly timeMs?: number
  /** Number of threads; 1 by default. Does not affect the result. */
  readonly workers?: number
  readonly until?: (typeof UNTIL)[number]
  /** Limits that do not fail the campaign, besides those that the lock accepts. */
  readonly accept?: readonly string[]
  /** The folder for the counterexamples, from which an interrupted campaign resumes. */
  readonly folder?: string
  /** Ignore the results of an earlier campaign in the folder. */
  readonly fresh?: boolean
  /** If aborted, no further runs begin, and the result covers the finished ones. */
  readonly signal?: AbortSignal
  readonly progress?: (progress: FuzzProgress) => void
}

/** A violated guarantee, with a counterexample of one cause. */
export interface ViolatedGuarantee extends Finding {
  /** Whether it decides the exit code. */
  readonly decides: boolean
  /** The first run that violated it, counted from 1; 0 if only a systematic run did. */
  readonly firstAtRun: number
  /** Number of runs that violated it. */
  readonly runs: number
  /** Whether it is the limit `late` or `cut-off`, which every lock with a lease has. */
  readonly anyLease: boolean
  /** The smallest drawn plan with this cause, or the plan of a systematic run. */
  readonly plan: Plan
  /** The file of the counterexample, if a folder was given. */
  readonly file?: string
  /** The file that shows it as a page, if one was written. */
  readonly html?: string
}

/** What the campaign has tested. */
export interface Coverage {
  readonly runs: number
  /** Runs in which clients competed. */
  readonly contended: number
  /** For an operation: its jobs in these runs, and those that returned. */
  readonly jobs?: CampaignSum['jobs']
  /** The first of these runs in which its invariant did not end. */
  readonly firstUnended?: CampaignSum['firstUnended']
  readonly landed: Readonly<Record<FaultKindName, Strikes>>
  /** Kinds of faults that were requested and never took effect. */
  readonly neverLanded: readonly FaultKindName[]
  /** For each guarantee, the number of runs by verdict. */
  readonly verdicts: { readonly [Guarantee in GuaranteeName]?: Readonly<VerdictCounts> }
}

/** Why a campaign ended. */
export type Stopped = 'runs' | 'time' | 'found' | 'interrupted' | 'mishaps'

/** The result of a campaign. */
export interface FuzzResult {
  readonly algorithm: AnyAlgorithm
  /** What the request has named as its guarantee; all were checked if it is left out. */
  readonly asked?: AskedGuarantee
  /** The same, unless it is a group such as `mutual-exclusion`. */
  readonly guarantee: GuaranteeName | undefined
  readonly seed: number
  /** What was stated about its servers, in the request or in its module. The result holds only for such servers. */
  readonly service: StatedOptions
  /** The parameters of the lock that the request has set. */
  readonly parameters?: FuzzRequest['parameters']
  readonly runs: number
  /** The systematic runs that came before those, and the profile that they measured. */
  readonly examination: ExaminationSummary
  /** The limits that the lock or the request accepts. */
  readonly accepts: readonly EndingName[]
  /** One for each defect, then for each limit, then for each other violated guarantee. */
  readonly found: readonly ViolatedGuarantee[]
  /** What has violated each guarantee. Left out if the campaign ended at its first find. */
  readonly causes?: Readonly<Record<string, ViolationCauses>>
  /** Limits that could not be looked for, because the lock's own code failed in their systematic runs. */
  readonly unprobed: readonly EndingName[]
  /** Limits that were not looked for to the end, because the time was up or the campaign was interrupted. */
  readonly unfinished: readonly EndingName[]
  readonly coverage: Coverage
  /** The first few runs in which the lock's own code failed. Runs are counted from 1. */
  readonly mishaps: readonly LockError[]
  /** The number of such runs. */
  readonly mishapCount: number
  /** Releases that never returned, although no fault was active: the number of runs, and the first one. */
  readonly neverReleased: { readonly runs: number; readonly first: LockError | undefined }
  /** Processes that the lock's own code ended, for example by an unhandled rejection: the number of runs, and the first one. */
  readonly processEnded: { readonly runs: number; readonly first: LockError | undefined }
  /** Runs that ended because they reached their limit of events. They prove less than others. */
  readonly cutOff: number
  /** Messages about plans that did not give the same run each time. If there are any, the results are not reliable. */
  readonly nondeterminism: readonly string[]
  /** Files of the lock that were edited during the campaign, so that the results may come from different code. */
  readonly edited: readonly string[]
  readonly stopped: Stopped
}
