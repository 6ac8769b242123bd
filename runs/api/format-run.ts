/** A run as text, as the command line prints it: for programs that use locksim as a library. */

import type { TraceEvent } from '#sim'
import { withAnswer } from '../explain/answer/run-answer.ts'
import { repeatPlan } from '../user-code/load/defined-at.ts'
import { InputError } from '../engine/plan/errors.ts'
import { INSTALLED_DOCS } from '../output/text/answer-text.ts'
import type { RunResult } from '../engine/run/run-plan.ts'
import { runBrief } from '../output/text/run-brief.ts'
import { runReport } from '../output/text/run-report.ts'
import { runTimeline } from '../output/text/timeline.ts'
import { sequenceText } from '../plans/published/index.ts'
import { asciiGlyphs, plainPaint, unicodeGlyphs } from '../output/text/style.ts'
import { runForEvents } from '../explain/story/rerun.ts'
import { storyOf } from '../explain/story/story.ts'

/** How to print a run. */
export interface FormatOptions {
  /** The events that `record` received, in order. If left out, the plan is run again. */
  readonly events?: readonly TraceEvent[]
  /** Width of the page; 80 if left out. */
  readonly columns?: number
  /** Whether to show every event, and the evidence for each verdict. */
  readonly full?: boolean
  /** Whether to draw lanes: who had the lock, what each client believed, and the data. */
  readonly timeline?: boolean
  /** Whether to use only ASCII characters. */
  readonly ascii?: boolean
}

export const withEvents = (result: RunResult<string>, events = runForEvents(result)) => {
  if (events === undefined) {
    throw new InputError(
      'the plan of this run does not repeat it, because `choice` was set; record its events, and pass them as `events`',
    )
  }
  return { ...result, events }
}

/**
 * A run as text: what happened, the events that explain it, the verdicts, what to do, and how to repeat it.
 *
 * @throws InputError if there are no events and the plan does not repeat the run
 */
export const formatRun = (
  result: RunResult<string>,
  { events, full = false, timeline = false, columns = 80, ascii = false }: FormatOptions = {},
): string => {
  const run = withEvents(result, events)
  const input = {
    ...withAnswer(run),
    story: storyOf(run),
    repeat: repeatPlan(result),
    sequence: sequenceText(result.plan),
    docs: INSTALLED_DOCS,
  }
  const format = timeline ? runTimeline : full ? runReport : runBrief
  return format(input, {
    paint: plainPaint,
    glyphs: ascii ? asciiGlyphs : unicodeGlyphs,
    columns,
  })
}
