/** What the reports of a campaign are made from. */

import type { Fencing } from '#algorithms'
import type { AnsweredCampaign } from '../../commands/fuzz/fuzz-outcome.ts'
import type { FuzzRequest, ViolatedGuarantee } from '../../commands/fuzz/fuzz-request.ts'
import type { Plan } from '../../engine/plan/plan.ts'
import type { ShownFailure } from './counterexample-text.ts'

export interface FuzzReportInput {
  readonly result: AnsweredCampaign
  /** The lock as the user named it. */
  readonly reference: string
  /** Options of the command that affect the runs, e.g. `['--faults', 'pause']`. */
  readonly options: readonly string[]
  /** The value of `--until`. */
  readonly until: FuzzRequest['until']
  /** The findings that the report shows as counterexamples, in its order. */
  readonly failures: ReadonlyMap<ViolatedGuarantee, ShownFailure>
  /** What the store checks. */
  readonly fencing: Fencing
  /** The folder of the documentation, e.g. `docs/`. */
  readonly docs: string
  /** The plans of the first run in which the code of the lock failed, and of the first whose release never returned. */
  readonly failedPlan: Plan | undefined
  readonly stuckPlan: Plan | undefined
  /** That of the first in which it ended a process. */
  readonly endedPlan: Plan | undefined
  /** The page of the campaign, if one was written. */
  readonly index?: string | undefined
}
