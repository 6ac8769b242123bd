/** Turns the options of `locksim diff` into a request. */

import { isOperation } from '#algorithms'
import { oneOfWords } from '../../runs/plans/random/request.ts'
import type { DiffRequest } from '../../runs/commands/diff/diff-versions.ts'
import type { Versions } from '../../runs/commands/diff/compare.ts'
import { given } from '../../runs/engine/plan/defaults.ts'
import { refuseMixed } from '../../runs/engine/plan/only-locks.ts'
import { askableOf } from '../../runs/engine/workloads/index.ts'
import { RUNS_OF_OPERATION } from '../../runs/engine/workloads/operation/operation-workload.ts'
import { askPlanOptions } from './ask-campaign.ts'
import type { CampaignFlags } from './ask-campaign.ts'
import { RUNS_MAX } from './fuzz-budget.ts'

export interface DiffOptions extends CampaignFlags {
  readonly markdown?: string
  readonly github?: boolean
}

/** Without `--runs` and `--time`. A slow machine takes longer, so that it does not test too little. */
const USUAL_BUDGET = { timeMs: 30_000, randomRunsMin: 150 }

/**
 * The request, without what does not affect the result.
 *
 * @throws InputError for options that one of the versions does not have
 */
export const askDiff = (versions: Versions, options: DiffOptions): DiffRequest => {
  refuseMixed(versions)
  const usual = isOperation(versions.after) ? { runs: RUNS_OF_OPERATION } : USUAL_BUDGET
  const { guarantee, runs, time: timeMs } = options
  const guarantees = askableOf(versions.after)
  return {
    seed: options.seed ?? 0,
    runs: runs ?? RUNS_MAX,
    ...(runs === undefined && timeMs === undefined ? usual : given({ timeMs })),
    ...askPlanOptions([versions.after], options),
    ...(guarantee !== undefined && { guarantee: oneOfWords('--guarantee', guarantee, guarantees) }),
  }
}
