/** Runs a plan again for the message of a matcher: its story, its page and its command. */

import { env } from 'node:process'
import type { AnyAlgorithm } from '#algorithms'
import type { TraceEvent } from '#sim'
import type { Explanation, Finding } from '../../explain/answer/answer.ts'
import { fileNamesOf } from '../../files/counterexample-file.ts'
import { writeHtmlReport } from '../html-report.ts'
import { commandNameOf, repeatPlan } from '../../user-code/load/defined-at.ts'
import { parsePlan } from '../../engine/plan/plan.ts'
import { portableCommand } from '../../engine/plan/repeat.ts'
import type { RunResult } from '../../engine/run/run-plan.ts'
import { Runner } from '../../engine/runner/runner.ts'
import { withAnswer } from '../../explain/answer/run-answer.ts'
import { runForFailure } from '../../explain/story/failure-runs.ts'
import { failureIn } from '../../explain/story/failure.ts'
import { runForEvents } from '../../explain/story/rerun.ts'
import { storyOf } from '../../explain/story/story.ts'
import { isInCi } from '../../output/ci/in-ci.ts'
import type { ShownFailure } from '../../output/text/counterexample-text.ts'
import { saveForReplay } from '../../user-code/load/replay-command.ts'
import { STATEFUL_CAUSE } from '../../user-code/threads/rerun-check.ts'

/** The folder for pages, so that CI can keep them. */
const FOLDER = 'LOCKSIM_HTML'

/** So many digits of the hash distinguish the runs of one lock. */
const HASH_DIGITS = 8

const tryPage = (
  result: RunResult<string>,
  events: readonly TraceEvent[],
  finding: Explanation,
) => {
  const { [FOLDER]: folder = '' } = env
  if (folder === '') return undefined
  const { guarantee } = finding
  const { lock, guarantee: about } = fileNamesOf({ algorithm: result.algorithm.name, guarantee })
  const name = [lock, about, result.hash.slice(0, HASH_DIGITS)].join('.')
  try {
    return writeHtmlReport(folder, name, result, { events, guarantee }, finding)
  } catch (error) {
    // The message is about the lock, so this must not replace it.
    return error instanceof Error ? error.message : String(error)
  }
}

/** One run: its failure if it has violated this guarantee, and its story. Both are undefined if its plan does not repeat it. */
export const rerunToShow = (result: RunResult<string>, guarantee: string) => {
  const events = runForEvents(result)
  const story = events && storyOf({ ...result, events })
  const first = events && failureIn(withAnswer({ ...result, events, asked: guarantee }), story)
  return {
    story,
    failure: first?.guarantee === guarantee ? first : undefined,
    html: events && tryPage(result, events, { guarantee }),
    command: repeatPlan(result),
  }
}

export type ShownRun = ReturnType<typeof rerunToShow>

/** A finding of a campaign as a counterexample. */
export const runCounterexample = (algorithm: AnyAlgorithm, one: Finding): ShownFailure => {
  const { counterexample, guarantee } = one
  const plan = parsePlan(counterexample.plan)
  const failure = runForFailure(algorithm, plan, one)
  if (failure === undefined)
    throw new Error(
      `${algorithm.name} violated ${guarantee}, but not every time the same plan was run\n${STATEFUL_CAUSE}`,
    )
  const { result, events } = new Runner(algorithm).run(plan, 'trace')
  const reference = commandNameOf(algorithm)
  const command =
    reference === undefined
      ? repeatPlan(result)
      : (isInCi() ? portableCommand : saveForReplay)(counterexample, reference)
  return { ...failure, command, html: tryPage(result, events, one) }
}
