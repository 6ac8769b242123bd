/** Names the failures in a part of a campaign by how the hold ended. */

import type { AskedGuarantee } from '#checkers'
import type { FactEvent } from '#sim'
import { isDefect } from '../../engine/endings/endings.ts'
import {
  confirmFailure,
  EXAMINED_MAX,
  failuresIn,
  confirmEachEnding,
} from '../../explain/diagnosis/hold-failures.ts'
import { given } from '../../engine/plan/defaults.ts'
import { currentHost } from '../../engine/plan/host.ts'
import { beginRun } from '../../engine/run/heartbeat.ts'
import { remembered } from '../../engine/runner/shortcuts.ts'
import type { RunResult } from '../../engine/run/run-plan.ts'
import type { Runner } from '../../engine/runner/runner.ts'
import type { FailingRun } from '../../explain/diagnosis/failing-run.ts'
import { runCampaign } from './campaign.ts'
import type { PlanSource, RunRange } from './campaign.ts'
import { addEndings, bySize, runEntryOf } from './sum.ts'
import type { CampaignSum, RunEntry } from './sum.ts'

/** The failures of the run with this number. */
export const failuresOfRun = (
  runner: Runner,
  run: number,
  result: RunResult,
  facts: readonly FactEvent[],
  asked: AskedGuarantee | undefined,
): readonly (FailingRun & RunEntry)[] =>
  failuresIn(runner, result, facts, asked).map((failure) => ({
    ...failure,
    ...runEntryOf(run, result),
  }))

/** Adds the smallest failure of each ending to a sum. `begun` receives the number of a run before its plan is reduced. */
export const addFailures = (
  sum: CampaignSum,
  runner: Runner,
  failures: readonly (FailingRun & RunEntry)[],
  begun: (run: number) => void,
): void => {
  const named = currentHost().guarded(() =>
    confirmEachEnding(runner, failures.toSorted(bySize), ({ run }) => begun(run)),
  )
  const runs = named.flatMap(({ guarantee, ending, diagnosis, run, seed, hash, size }) =>
    ending ? { guarantee, ending, run, seed, hash, size, ...given({ diagnosis }) } : [],
  )
  addEndings(sum, runs)
}

/** Whether a part that ends with this failure reports it as a defect. `addFailures` examines only the smallest of those that look alike. */
const showsDefect = (
  runner: Runner,
  failure: FailingRun & RunEntry,
  all: readonly (FailingRun & RunEntry)[],
): boolean => {
  const { guarantee, ending } = failure
  if (!isDefect(ending)) return false
  const alike = all.filter((one) => one.guarantee === guarantee && one.ending === ending)
  if (alike.sort(bySize).indexOf(failure) >= EXAMINED_MAX) return false
  return isDefect(confirmFailure(runner, failure)?.ending)
}

/** How failures are named. */
export interface Naming {
  /** The guarantee that the user named, if any. */
  readonly asked?: AskedGuarantee | undefined
  /** Whether the first run with a defect is the last one. */
  readonly endsAtDefect?: boolean
}

/** Runs a part of a campaign, and names its failures. */
export const runNaming = (
  runner: Runner,
  source: PlanSource,
  runs: RunRange,
  { asked, endsAtDefect = false }: Naming = {},
  begun: (run: number) => void = beginRun,
): CampaignSum =>
  remembered(runner, ['runs', source, runs, asked, endsAtDefect], () => {
    const failures: (FailingRun & RunEntry)[] = []
    let isOver = false
    const ended = (run: number, result: RunResult, facts: readonly FactEvent[]): void => {
      const ofRun = failuresOfRun(runner, run, result, facts, asked)
      failures.push(...ofRun)
      isOver = endsAtDefect && ofRun.some((one) => showsDefect(runner, one, failures))
    }
    const sum = runCampaign(runner, source, runs, begun, ended, () => isOver)
    addFailures(sum, runner, failures, begun)
    return sum
  })
