/** `replay`: runs a plan file or a saved trace again. A trace must be reproduced exactly. */

import { withGroups } from '#checkers'
import type { TraceEvent } from '#sim'
import { oneOfWords } from '../../runs/plans/random/request.ts'
import { planOf, refuseDifference, replay as replayFile } from '../../runs/files/replay-file.ts'
import { printable } from '../../runs/engine/plan/printable.ts'
import { commandLine } from '../../runs/engine/plan/repeat.ts'
import { loadUntrusted } from '../../runs/user-code/threads/load-untrusted.ts'
import { defineCommand } from '../command.ts'
import { EVENTS_SHOWN_MAX } from '../options/events-shown.ts'
import { withPlan } from '../failure.ts'
import type { HtmlOptions } from '../pages/html.ts'
import { FORMATS, htmlWanted, dryRunIfUntrusted, report } from '../results/show-run.ts'
import { TRUST, trustWords } from '../options/trust.ts'

interface ReplayOptions extends HtmlOptions {
  readonly format: string
  readonly guarantee?: string
  readonly full?: boolean
  readonly trust?: boolean
  readonly json?: boolean
}

export const command = defineCommand<ReplayOptions>({
  example: 'npx locksim replay plan.json\nnpx locksim replay trace.jsonl',
  declare(command) {
    command
      .argument('<file>', 'a plan (JSON) or a trace (JSON Lines)')
      .option(
        '--guarantee <name>',
        'also fail if this guarantee is violated, e.g. mutual-exclusion',
      )
      .option('--html <file>', 'write the run as a page for the browser')
      .option('--open', 'open that page in the browser')
      .option('--compare', 'on that page, also show the closest run that did not fail')
      .option('--full', 'show every event, and the evidence for each verdict')
      .option('--format <format>', `one of ${FORMATS.join(', ')}`, 'story')
      .option(...TRUST)
      .option('--json', 'print the result as JSON')
      .addHelpText(
        'after',
        '\nIf the run differs from a trace of the same version, the trace is bad input:\nexit code 2.',
      )
  },
  async run([path = ''], { format, full, guarantee, json, trust, ...page }, io) {
    const wanted = oneOfWords('--format', format, FORMATS)
    const events: TraceEvent[] = []
    const plan = planOf(path)
    await loadUntrusted([plan.algorithm], { trust })
    const html = await htmlWanted(page, plan.algorithm)
    await dryRunIfUntrusted(plan)
    const replayed = withPlan(plan, () =>
      replayFile(path, {
        record(event) {
          if (events.length < EVENTS_SHOWN_MAX) events.push(event)
        },
      }),
    )
    const note = refuseDifference(path, replayed)
    if (note !== undefined) io.err(`locksim: ${printable(note)}\n`)
    const names = withGroups(replayed.result.verdicts.map((one) => one.guarantee))
    const asked = guarantee === undefined ? undefined : oneOfWords('--guarantee', guarantee, names)
    const repeat = commandLine([
      'replay',
      path,
      ...trustWords(trust),
      ...(asked === undefined ? [] : ['--guarantee', asked]),
    ])
    return report(
      replayed.result,
      events,
      { json: json === true, format: wanted, full: full === true, asked, repeat, html, file: path },
      io,
    )
  },
})
