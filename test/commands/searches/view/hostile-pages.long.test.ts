/** Whatever a trace contains, the page shows it as text, or the trace is refused. */

import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import fc from 'fast-check'
import { h } from 'preact'
import { render } from 'preact-render-to-string'
import { afterAll, describe, expect, it } from 'vitest'
import { hostileTrace } from '../../../support/helpers/hostile-traces.ts'
import { runPageOf } from '../../../../runs/commands/play/run-page.ts'
import type { RunPage } from '../../../../runs/commands/play/run-page.ts'
import { judgeTrace } from '../../../../runs/files/judge-trace.ts'
import { readTrace } from '../../../../runs/files/trace-file.ts'
import { InputError } from '../../../../runs/engine/plan/errors.ts'
import { dataText, pageText } from '../../../../runs/output/html/page-text.ts'
import { Chart } from '../../../../runs/output/pages/chart/chart.tsx'
import { drawingOf } from '../../../../runs/output/pages/chart/drawing.ts'
import { RunView } from '../../../../runs/output/pages/run/run-view.tsx'
import { randomRuns } from '../../../support/runner/search/random-runs.ts'
import { sequenceText } from '../../../../runs/output/text/sequence-text.ts'
import { plainStyle } from '../../../../runs/output/text/style.ts'

const folder = mkdtempSync(join(tmpdir(), 'locksim-hostile-'))
afterAll(() => rmSync(folder, { recursive: true, force: true }))

/** The page as `locksim show --html` makes it; undefined if the trace is refused. */
const pageOf = (lines: readonly string[]): RunPage | undefined => {
  const path = join(folder, 'trace.jsonl')
  writeFileSync(path, `${lines.join('\n')}\n`)
  try {
    const trace = readTrace(path)
    const { plan, events, end, lock, nodes, fencing } = trace
    const setup = { lock, nodes, fencing }
    return runPageOf({ ...end, ...judgeTrace(trace), plan, setup, events })
  } catch (error) {
    if (error instanceof InputError) return undefined
    throw error
  }
}

/** Everything that can be seen of a run: the page as it opens, and a narrow chart with clocks. */
const shown = ({ picture, sequence, cause, copies }: RunPage): string => {
  const toMs = Math.min(picture.endMs, 100)
  const charts = [
    { fromMs: 0, toMs: picture.endMs },
    { fromMs: toMs / 2, toMs },
  ].map((window) => {
    const view = { ...window, clocks: true }
    return h(Chart, { drawing: drawingOf({ picture, view, width: 380, id: 'one' }), width: 380 })
  })
  return [h(RunView, { picture, sequence, cause, copies }), ...charts]
    .map((node) => render(node))
    .join('\n')
}

const TAG = /<(\w+)((?:\s[^\s=>]+(?:="[^"]*")?)*)\s*\/?>/g
const ATTRIBUTE = /\s([^\s=>]+)(?:="([^"]*)")?/g
/** Attributes that contain texts of the trace. */
const TEXTS = ['aria-label', 'title']

/** Attributes that no browser could draw, or that would run something. */
const wrongIn = (html: string): readonly string[] =>
  [...html.matchAll(TAG)].flatMap(([tag, , attributes = '']) =>
    [...attributes.matchAll(ATTRIBUTE)].some(
      ([, name = '', value = '']) =>
        /^on|^(?:href|src)$/i.test(name) ||
        (!TEXTS.includes(name) && /NaN|Infinity|undefined|alert/.test(value)),
    )
      ? [tag.slice(0, 300)]
      : [],
  )

const traces = randomRuns({ ci: 200, search: 2_000 })

describe('the page of a hostile trace', () => {
  it('shows it as text, and runs nothing', () => {
    let refused = 0
    fc.assert(
      fc.property(hostileTrace(), (lines) => {
        const page = pageOf(lines)
        if (page === undefined) {
          refused++
          return
        }
        const html = shown(page)
        expect(html).not.toMatch(/<(?:script|img|iframe|!--)/i)
        expect(html).not.toMatch(/\p{Bidi_Control}/u)
        expect(wrongIn(html)).toEqual([])
        expect(sequenceText(page.sequence, '', true, plainStyle)).not.toMatch(
          /(?!\n)[\p{Cc}\p{Bidi_Control}]/u,
        )
        const data = dataText(page)
        expect(data).not.toMatch(/[<\u2028\u2029]/)
        expect(JSON.stringify(JSON.parse(data))).toBe(JSON.stringify(page))
      }),
      { numRuns: traces },
    )
    expect(refused).toBeLessThan(traces / 2)
  })

  it('cannot end its data early, nor add to the page', () => {
    const text = '</script><script>alert(1)</script>$&$`'
    const empty = pageText({} as RunPage)
    const page = pageText({ copies: [{ name: text, text }] } as unknown as RunPage)
    expect(page.split('<script').length).toBe(empty.split('<script').length)
    const [, data = ''] = /id="data">([^]*?)<\/script>/.exec(page) ?? []
    expect(JSON.parse(data)).toEqual({ copies: [{ name: text, text }], picture: { messages: [] } })
  })
})
