/** The names of the failures of an operation, each for the worst fault that a failure needs. */

import type { Verdict } from '#checkers'
import type { Ending } from './endings.ts'
import { endingBy } from './limit-ways.ts'

/** The mildest first. */
export const JOB_ENDINGS = [
  'race',
  'interrupted',
  'late',
  'forgets',
  'evicted',
  'failover',
  'clock',
] as const

export type JobEndingName = (typeof JOB_ENDINGS)[number]

export const jobEnding = (name: JobEndingName): Ending => endingBy(`job-${name}`)

/** What is said first if `forgetsUnknown` is set. */
export const FORGETS_UNKNOWN =
  "the invariant may be wrong: it does not allow for a job with the outcome 'unknown'"

/** Whether that is so in a run with these verdicts. */
export const forgetsUnknownIn = (verdicts: readonly Verdict<string>[]): boolean =>
  verdicts.some(({ witness }) =>
    witness?.events.some((one) => one.kind === 'data-checked' && one.forgetsUnknown),
  )
