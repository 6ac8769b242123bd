/** The picture at the top of the README, made from a run. `npm run picture` writes it. */

import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { h } from 'preact'
import { renderToStaticMarkup } from 'preact-render-to-string'
import { expect, it } from 'vitest'
import type { TraceEvent } from '#sim'
import { algorithmNamed, pictureOf, planScenario, run, scenarioNamed } from '../../../api/core.ts'
import { Still } from './still.tsx'

const ROOT = join(import.meta.dirname, '../../../..')
const FILE = join(ROOT, 'docs/pictures/redlock-gc-pause.svg')
/** A README on GitHub is 830 pixels wide: it shows the picture a little smaller. */
const WIDTH = 870
/** What the picture shows without words. */
const NEEDS_NO_CAPTION = /reads|resumes/
const NEEDS_NO_WORDS = /, valid until .*/

const draw = (): string => {
  const plan = planScenario(scenarioNamed('gc-pause'), algorithmNamed('redlock'), 42)
  if ('skip' in plan) throw new Error(plan.skip)
  const events: TraceEvent[] = []
  const result = run(plan, { record: (event) => events.push(event) })
  const picture = pictureOf({ ...result, events })
  const captions = picture.moments
    .filter(({ isKey, text }) => isKey && !NEEDS_NO_CAPTION.test(text))
    .map((moment) => ({ ...moment, text: moment.text.replace(NEEDS_NO_WORDS, '') }))
  const markup = renderToStaticMarkup(h(Still, { picture, captions, width: WIDTH }))
    // The last digits of a position may differ between versions of Node.
    .replace(/\d+\.\d{2,}/g, (digits) => String(+Number(digits).toFixed(1)))
    .replace(/><(?!\/?tspan|\/)/g, '>\n<')
  const styles = readFileSync(join(import.meta.dirname, '../chart/chart.css'), 'utf8')
  return `${markup.replace('<style></style>', () => `<style>${styles}</style>`)}\n`
}

it('the picture of the README shows the run as it is today', () => {
  const svg = draw()
  if (process.env['UPDATE'] === '1') writeFileSync(FILE, svg)
  expect(svg).toBe(readFileSync(FILE, 'utf8'))
})
