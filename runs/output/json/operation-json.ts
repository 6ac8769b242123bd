/** The fields for an operation that the JSON of `fuzz`, `check` and `diff` has in common. */

import * as v from 'valibot'
import { unaccepted } from '../../commands/diff/job-failures.ts'
import type { SearchedOperation } from '../../commands/diff/job-failures.ts'
import { given } from '../../engine/plan/defaults.ts'

const jobErrorSchema = v.object({
  /** The beginning of the first such message. */
  text: v.string(),
  /** The SQLSTATE of the last statement that failed in such a job. */
  code: v.exactOptional(v.string()),
  /** The number of jobs. */
  count: v.number(),
  /** `concurrent`: jobs threw it, but not when they ran one after the other. `lag`: only while a replica lagged. `caught`: they went on. */
  kind: v.picklist(['concurrent', 'lag', 'thrown', 'caught']),
})

export const sweepSchema = v.object({
  /** The jobs of all its runs. */
  jobs: v.number(),
  /** Those that returned. */
  returned: v.number(),
  /** Runs that ended before the invariant. */
  unjudged: v.number(),
  /** The longest pause of a job. */
  longestPauseMs: v.number(),
  /** How many jobs ran at once while one was held up. */
  clients: v.number(),
  /** The faults that it tries at each request. */
  troubles: v.array(v.string()),
  /** What would have taken too long, in words. */
  leftOut: v.array(v.string()),
  /** The errors of jobs in the runs that have no fault but short delays. */
  errors: v.exactOptional(v.array(jobErrorSchema)),
  /** The warning if the invariant may be too weak. */
  weakness: v.exactOptional(v.string()),
  /** Set if the invariant has waited or tried to write in some run. */
  awaitsRecovery: v.exactOptional(v.boolean()),
  /** The servers that the invariant reads only after some faults. */
  rarelyRead: v.exactOptional(v.array(v.string())),
  /** If the invariant did not end in some run: where it was. */
  unended: v.exactOptional(v.string()),
})

export const searchedSchema = v.object({
  /** The number of runs of its sweep. */
  fixedRuns: v.number(),
  /** What they covered; left out if its code ended the thread. */
  sweep: v.exactOptional(sweepSchema),
  /** All its failures, new or not. A `race` hides the others of its guarantee. */
  found: v.array(
    v.object({
      /** `invariant` or `progress`. */
      guarantee: v.string(),
      /** The worst fault that it needs, such as `late`. */
      name: v.string(),
      /** Whether the module accepts it. */
      accepted: v.boolean(),
    }),
  ),
})

export const searchedJson = (searched: SearchedOperation) => ({
  fixedRuns: searched.runs,
  ...given({ sweep: searched.sweep }),
  found: searched.failures.map((one) => ({
    guarantee: one.guarantee,
    name: one.ending ?? one.guarantee,
    accepted: unaccepted(searched, [one]).length === 0,
  })),
})
