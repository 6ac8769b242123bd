/** Runs a plan again for the message of a matcher: its story, its page and its command. */

import { env } from 'node:process'
import type { AnyAlgorithm } from '#algorithms'
import type { TraceEvent } from '#sim'
import type { Explanation, Finding } from '../../explain/answer/answer.ts'
import { fileNamesOf } from '../../files/counterexample-file.ts'
import { writeHtmlReport } from '../html-report.ts'
import { repeatPlan } from '../../user-code/load/defined-at.ts'
import { parsePlan } from '../../engine/plan/plan.ts'
import { run } from '../../engine/runner/runner.ts'
import type { RunResult } from '../../engine/run/run-plan.ts'
import { runForEvents } from '../../explain/story/rerun.ts'
import { storyOf } from '../../explain/story/story.ts'
import type { Story } from '../../explain/story/story.ts'

/** The folder for pages, so that CI can keep them. */
const FOLDER = 'LOCKSIM_HTML'

/** So many digits of the hash distinguish the runs of one lock. */
const HASH_DIGITS = 8

export interface ShownRun {
  /** Undefined if the plan does not repeat the run. */
  readonly story: Story | undefined
  /** The path of its page, or why it was not written; undefined if none is wanted. */
  readonly html: string | undefined
  readonly repeat: string
}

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

export const rerunToShow = (result: RunResult<string>, finding: Explanation): ShownRun => {
  const events = runForEvents(result)
  const verdicts = result.verdicts.filter(({ guarantee }) => guarantee === finding.guarantee)
  const story = events && storyOf({ ...result, events, verdicts })
  return { story, html: events && tryPage(result, events, finding), repeat: repeatPlan(result) }
}

/** Adds that to a finding of a campaign. */
export const runCounterexample = <One extends Finding>(
  algorithm: AnyAlgorithm,
  one: One,
): One & ShownRun => ({
  ...one,
  ...rerunToShow(run(parsePlan(one.counterexample.plan), { algorithm }), one),
})
