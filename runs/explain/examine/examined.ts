/** The request and the result of an examination, as plain data. */

import * as v from 'valibot'
import type { AskedGuarantee } from '#checkers'
import { HOLD_STAGES, isDefect } from '../../engine/endings/endings.ts'
import type { EndingName } from '../../engine/endings/endings.ts'
import type { JobError } from '../../engine/requests/job-errors.ts'
import { isCovered } from '../diagnosis/defect-keys.ts'
import type { LockProfile } from '../../plans/systematic/profile.ts'
import type { JobTroubleName } from '../../engine/workloads/operation/job-troubles.ts'
import type { PlanOptions } from '../../plans/random/draw.ts'
import type { FixedRun } from '../../plans/systematic/search/fixed-run.ts'
import { countFaults } from '../diagnosis/failing-run.ts'
import type { FailingRun } from '../diagnosis/failing-run.ts'
import type { SituationResults } from './situations.ts'
import type { ExplorationSummary } from '../../plans/systematic/peers/summary.ts'

/** The request for an examination. It does not depend on a seed. */
export interface ExamineOptions extends PlanOptions {
  /** The only guarantee to check. */
  readonly guarantee?: AskedGuarantee | undefined
  /** How many times the usual budget the runs beyond the first level get. */
  readonly effort?: number | undefined
  /** The rank up to which a record or another version was searched. This search goes at least as far. */
  readonly throughRank?: number | undefined
  /** Whether it looks only for the simplest defect. The profile is still measured. */
  readonly endsAtDefect?: boolean
  /** Whether a limit makes the deeper runs needless, because any violation ends the command. */
  readonly wantsAnyViolation?: boolean
  /** For an operation: failures that do not end it, besides those that its module accepts. Any other counts as a defect. */
  readonly accept?: readonly string[] | undefined
  /** Whether two versions are compared. Then a lock is tried in every situation, and an operation for stuck jobs even if its data go wrong. */
  readonly isCompared?: boolean
}

export const searchSchema = v.object({
  /** How many times the usual budget its deeper runs had. */
  effort: v.number(),
  /** The most moves in one run. */
  depth: v.number(),
  /** The kinds of requests at which it has aimed. */
  requestKinds: v.number(),
  /** Those of them that are sent only after a fault or another move. */
  onlyAfterFault: v.number(),
  /** All runs up to this rank were made. Rank 0 is the first level. */
  completeRank: v.number(),
  /** Deeper runs that did not fit the budget, without their children; 0 if the effort is 0. */
  leftOut: v.number(),
})

/** What the search has tried, and what it has left out. */
export type SearchSummary = Readonly<v.InferOutput<typeof searchSchema>>

/** What the sweep of an operation has covered. */
export interface SweepSummary {
  /** The jobs of all its runs, and those that returned. */
  readonly jobs: number
  readonly returned: number
  /** Runs that ended before the invariant. */
  readonly unjudged: number
  readonly longestPauseMs: number
  /** How many jobs ran at once while one was held up. */
  readonly clients: number
  readonly troubles: readonly JobTroubleName[]
  /** What would have taken too long, in words. */
  readonly leftOut: readonly string[]
  /** The errors of jobs in the runs that have no fault but short delays. */
  readonly errors: readonly JobError[]
  /** The warning if the invariant may be too weak. */
  readonly weakness?: string
  /** Set if the invariant has waited or tried to write in some run. */
  readonly awaitsRecovery?: true
  /** The servers that it reads only after some faults. */
  readonly rarelyRead?: readonly string[]
  /** If it did not end in some run: where it was. */
  readonly unended?: string
}

export const untestedRuleSchema = v.object({
  /** The rule, the fault or the guarantee, such as `is-told` or `failover`. */
  name: v.string(),
  /** The same in a few words. */
  title: v.string(),
  /** `not offered` if the lock is known not to have it, so that there is nothing to add. */
  verdict: v.picklist(['untested', 'not offered']),
  /** The reason, and what to add to the lock. */
  why: v.string(),
})

/** A rule, a fault or a claim that the runs of a lock could not test. */
export type UntestedRule = Readonly<v.InferOutput<typeof untestedRuleSchema>>

/** How far an examination got, and what it has measured. */
export interface ExaminationSummary {
  /** The number of systematic runs; 0 for a commit protocol. */
  readonly runs: number
  /** Those that reached their limit of events. */
  readonly cutOff: number
  /** For each guarantee that they check, the runs in which it held, and those in which it was violated. */
  readonly verdicts?: Readonly<Record<string, Readonly<Record<'held' | 'violated', number>>>>
  /** By kind, the faults that took effect in them. */
  readonly tookEffect?: Readonly<Record<string, number>>
  readonly profile?: LockProfile | undefined
  /** Where the lock is kept, in words. */
  readonly place?: string | undefined
  readonly search?: SearchSummary
  /** Only for an operation. */
  readonly sweep?: SweepSummary
  /** Only for peers. */
  readonly exploration?: ExplorationSummary
  /** Where real code has met an intended difference from real servers, a sentence each. */
  readonly caveats?: readonly string[]
  /** What the runs could not test, because the lock lacks something. */
  readonly untestedRules?: readonly UntestedRule[]
  /** Why runs are missing: the time was up, or the lock's own code failed. */
  readonly whyIncomplete?: string | undefined
}

export interface Examined extends ExaminationSummary {
  /** One for each key, the simplest scene first. */
  readonly defects: readonly FailingRun[]
  /** One for each guarantee and limit. */
  readonly limits: readonly FailingRun[]
  /** Only for a lock that is compared. */
  readonly situations?: SituationResults
  /** Limits that could not be looked for, because the lock's own code failed, or the time was up. */
  readonly unprobed?: readonly EndingName[]
  readonly unfinished?: readonly EndingName[]
}

/** Raised when the systematic runs or the rules can find more, so that an older record stays valid. */
export const EXAMINATION_EDITION = 8

export const NOT_EXAMINED: Examined = { runs: 0, cutOff: 0, defects: [], limits: [] }

const stageOf = ({ diagnosis }: FailingRun): number =>
  HOLD_STAGES.indexOf(diagnosis?.ending.breach?.stage ?? 'acquire')

/**
 * Every command takes the first run of a defect in this order, so that all show the same one. With as many faults, the earlier stage comes
 * first: after a wrong acquire, even a correct release removes the lock of another client.
 */
export const simplestFirst = (failures: readonly FailingRun[]): readonly FailingRun[] =>
  failures.toSorted(
    (one, other) => countFaults(one) - countFaults(other) || stageOf(one) - stageOf(other),
  )

/** Whether a run may show a defect that comes before this one: it has fewer faults, or it is a root without any and the defect is in a later stage. */
export const mayComeBefore = (run: FixedRun, defect: FailingRun): boolean =>
  countFaults(run) < countFaults(defect) ||
  (countFaults(run) === 0 && run.depth === 0 && stageOf(defect) > 0)

/** The defects that a lock with these keys lacks, one for each rule and stage. */
export const defectsBeyond = (
  { defects }: Examined,
  known: readonly string[],
): readonly FailingRun[] => {
  const added = simplestFirst(defects).filter(({ key = '' }) => !isCovered(key, known))
  const placeOf = ({ key = '' }: FailingRun): string => key.split(',', 2).join()
  return added.filter((one) => added.find((other) => placeOf(other) === placeOf(one)) === one)
}

/** Whether only a deeper run shows a defect whose name is known. One flaw can break several rules, and any edit changes which the search meets. */
export const isDeepVariant = ({ rank, ending }: FailingRun, names: readonly unknown[]): boolean =>
  rank !== undefined && isDefect(ending) && names.includes(ending)

/** The defects of one version that the other lacks. */
export const defectsOnlyIn = (one: Examined, other: Examined): readonly FailingRun[] => {
  const names = other.defects.map(({ ending }) => ending)
  return defectsBeyond(one, keysOf(other)).filter((defect) => !isDeepVariant(defect, names))
}

export const keysOf = ({ defects }: Pick<Examined, 'defects'>): readonly string[] =>
  defects.flatMap(({ key }) => key ?? []).sort()

export const ENDED_EARLY = 'not all systematic runs were made'
