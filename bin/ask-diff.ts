/** Turns the options of `locksim diff` into a request. */

import { oneOfWords } from '../runs/draw/request.ts'
import type { DiffRequest } from '../runs/campaign/diff-versions.ts'
import type { Versions } from '../runs/explore/diff/compare.ts'
import { given } from '../runs/plan/defaults.ts'
import { checkersOf } from '../runs/run/outcome.ts'
import { askPlanOptions } from './ask-campaign.ts'
import type { CampaignFlags } from './ask-campaign.ts'
import { RUNS_MAX } from './fuzz-budget.ts'

export interface DiffOptions extends CampaignFlags {
  readonly markdown?: string
  readonly github?: boolean
}

const TIME_MS = 30_000

/**
 * The request, without what does not affect the result.
 *
 * @throws InputError for options that one of the versions does not have
 */
export const askDiff = (versions: Versions, options: DiffOptions): DiffRequest => {
  const { guarantee } = options
  const guarantees = checkersOf(versions.after).map((checker) => checker.guarantee)
  const timeMs = options.time ?? (options.runs === undefined ? TIME_MS : undefined)
  return {
    seed: options.seed ?? 0,
    runs: options.runs ?? RUNS_MAX,
    ...given({ timeMs }),
    ...askPlanOptions([versions.after], options),
    ...(guarantee === undefined
      ? {}
      : { guarantee: oneOfWords('--guarantee', guarantee, guarantees) }),
  }
}
