/** Names the failures in a part of a campaign by how the hold ended. */

import type { AnyAlgorithm } from '#algorithms'
import type { GuaranteeName } from '#checkers'
import type { FactEvent } from '#sim'
import { failuresIn, firstOfEachEnding } from '../answer/hold-failures.ts'
import type { HoldFailure } from '../answer/hold-failures.ts'
import { currentHost } from '../plan/host.ts'
import { beginRun } from '../run/heartbeat.ts'
import type { RunResult } from '../run/run-plan.ts'
import { runCampaign } from './campaign.ts'
import type { PlanSource, RunRange } from './campaign.ts'
import { addEndings, bySize, failingRunOf } from './sum.ts'
import type { CampaignSum, FailingRun } from './sum.ts'

/** A failure in a run of a campaign. */
export type RunFailure = HoldFailure & FailingRun

/** The failures of the run with this number. */
export const failuresOfRun = (
  run: number,
  result: RunResult,
  facts: readonly FactEvent[],
  asked: GuaranteeName | undefined,
): readonly RunFailure[] =>
  failuresIn(result, facts, asked).map((failure) => ({ ...failure, ...failingRunOf(run, result) }))

/** Adds the smallest failure of each ending to a sum. `begun` receives the number of a run before its plan is reduced. */
export const addFailures = (
  sum: CampaignSum,
  algorithm: AnyAlgorithm,
  failures: readonly RunFailure[],
  begun: (run: number) => void,
): void => {
  const named = currentHost().guarded(() =>
    firstOfEachEnding(algorithm, failures.toSorted(bySize), ({ run }) => begun(run)),
  )
  addEndings(
    sum,
    named.map(({ run, seed, hash, size, guarantee, ending }) => ({
      run,
      seed,
      hash,
      size,
      guarantee,
      ending,
    })),
  )
}

/** Runs a part of a campaign, and names its failures. `asked` is the guarantee that the user named, if any. */
export const runNaming = (
  algorithm: AnyAlgorithm,
  source: PlanSource,
  runs: RunRange,
  asked: GuaranteeName | undefined,
  begun: (run: number) => void = beginRun,
): CampaignSum => {
  const failures: RunFailure[] = []
  const sum = runCampaign(algorithm, source, runs, begun, (run, result, facts) => {
    failures.push(...failuresOfRun(run, result, facts, asked))
  })
  addFailures(sum, algorithm, failures, begun)
  return sum
}
