/** The result of an examination, as plain data. */

import { isCovered } from './defect-keys.ts'
import type { LockProfile } from '../../plans/fixed/profile.ts'
import type { JobTroubleName } from '../../engine/workloads/operation/job-troubles.ts'
import type { FailingRun } from '../diagnosis/failing-run.ts'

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
  /** The warning if the invariant may be too weak. */
  readonly weakness?: string
}

/** How far an examination got, and what it has measured. */
export interface ExaminationSummary {
  /** The number of fixed runs; 0 for a scheduler, a job queue or a commit protocol. */
  readonly runs: number
  /** Those that reached their limit of events. */
  readonly cutOff: number
  readonly profile?: LockProfile | undefined
  /** Only for an operation. */
  readonly sweep?: SweepSummary
  /** Why runs are missing: the time was up, or the lock's own code failed. */
  readonly whyIncomplete?: string | undefined
}

export interface Examined extends ExaminationSummary {
  /** One for each key, the simplest scene first. */
  readonly defects: readonly FailingRun[]
  /** One for each guarantee and limit. */
  readonly limits: readonly FailingRun[]
}

/** Raised when the fixed runs or the rules can find more, so that an older record stays valid. */
export const EXAMINATION_EDITION = 3

export const NOT_EXAMINED: Examined = { runs: 0, cutOff: 0, defects: [], limits: [] }

/** The defects that a lock with these keys lacks, one for each rule and stage. */
export const defectsBeyond = (
  { defects }: Examined,
  known: readonly string[],
): readonly FailingRun[] => {
  const added = defects.filter(({ key = '' }) => !isCovered(key, known))
  const placeOf = ({ key = '' }: FailingRun): string => key.split(',', 2).join()
  return added.filter((one) => added.find((other) => placeOf(other) === placeOf(one)) === one)
}

export const keysOf = ({ defects }: Pick<Examined, 'defects'>): readonly string[] =>
  defects.flatMap(({ key }) => key ?? []).sort()

export const ENDED_EARLY = 'not all fixed runs were made'
