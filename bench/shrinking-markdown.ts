/** The results of shrinking many plans, as a Markdown page: sizes before and after, how many are 1-minimal, and the time it took. */

import { countOf, numeral } from '#checkers'
import { SIZES } from '../runs/explain/shrink/sizes.ts'
import type { Size } from '../runs/explain/shrink/sizes.ts'

/** One plan that was shrunk. */
export interface ShrunkCase {
  readonly algorithm: string
  readonly guarantee: string
  readonly before: Size
  readonly after: Size
  readonly tries: number
  readonly tookMs: number
  /** Whether it is 1-minimal according to shrinking, confirmed by running every weaker plan with all checkers. */
  readonly minimal: boolean
}

const medianOf = (values: readonly number[]): number =>
  [...values].sort((one, other) => one - other)[Math.floor(values.length / 2)] ?? 0

const percent = (part: number, whole: number): string =>
  `${numeral(whole === 0 ? 0 : Math.floor((part * 1_000) / whole) / 10)} %`

const wholeMs = (ms: number): string => numeral(Math.ceil(ms))

const rowOf = (name: string, cases: readonly ShrunkCase[]): string => {
  const sizes = SIZES.map(
    (what) =>
      `${numeral(medianOf(cases.map(({ before }) => before[what])))} → ${numeral(medianOf(cases.map(({ after }) => after[what])))}`,
  )
  const times = cases.map(({ tookMs }) => tookMs)
  const cells = [
    name,
    numeral(cases.length),
    numeral(new Set(cases.map(({ algorithm }) => algorithm)).size),
    ...sizes,
    numeral(medianOf(cases.map(({ tries }) => tries))),
    wholeMs(medianOf(times)),
    wholeMs(Math.max(...times)),
    percent(cases.filter(({ minimal }) => minimal).length, cases.length),
  ]
  return `| ${cells.join(' | ')} |`
}

/** The number of plans that have no fault left, one fault, and so on. */
const faultsLeft = (cases: readonly ShrunkCase[]): string => {
  const most = Math.max(...cases.map(({ after }) => after.faults))
  return Array.from({ length: most + 1 }, (_, faults) => {
    const count = cases.filter(({ after }) => after.faults === faults).length
    return `${numeral(count)} with ${countOf(faults, 'fault')}`
  }).join(', ')
}

const HEAD = ['guarantee', 'plans', 'locks', ...SIZES, 'tries', 'ms', 'worst ms', '1-minimal']

/** The page. Sizes, tries and times are medians; the row of all plans comes last. */
export const shrinkingMarkdown = (cases: readonly ShrunkCase[]): string => {
  const guarantees = [...new Set(cases.map(({ guarantee }) => guarantee))].sort()
  return [
    '# Plans before and after shrinking',
    '',
    '`npm run shrinking` writes this page. Plans that violate a guarantee, with faults of one class or of all classes, were',
    'shrunk while they still violated it. Sizes are medians, before → after; so are tries (plans that were run) and times. A plan counts as',
    '1-minimal if every plan that is one step weaker was run again with all checkers, and none violated the guarantee. Times are ms',
    'of CPU time, summed over all threads, on the machine that wrote the page. The steps are described in',
    '[shrinking](../guides/counterexamples.md#shrink-it).',
    '',
    `| ${HEAD.join(' | ')} |`,
    `|${HEAD.map((_name, index) => (index === 0 ? '---' : '--:')).join('|')}|`,
    ...guarantees.map((guarantee) =>
      rowOf(
        guarantee,
        cases.filter((one) => one.guarantee === guarantee),
      ),
    ),
    rowOf('**all**', cases),
    '',
    `What was left: ${faultsLeft(cases)}. A plan without faults violates its guarantee`,
    'only by the order of events, or with clocks that are wrong from the start.',
    '',
  ].join('\n')
}
