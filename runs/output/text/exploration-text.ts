/** What the exhaustive search of peers has covered, which assumptions they need, and how many messages they send. */

import { PEER_FAULTS } from '#algorithms'
import type { PeerFault } from '#algorithms'
import { countOf, numeral } from '#checkers'
import { listOf } from '#sim'
import { ASSUMPTIONS, endingWords } from '../../engine/endings/ending-words.ts'
import { EFFORT_MAX } from '../../explain/examine/effort.ts'
import { MEMORY_MAX_MB } from '../../plans/systematic/peers/summary.ts'
import type { ExplorationSummary, SizesSearched } from '../../plans/systematic/peers/summary.ts'
import { hanging, indented } from './style.ts'
import type { Style } from './style.ts'
import { capitalised } from '../../explain/story/wording.ts'

type Size = SizesSearched['sizes'][number]

const HARM_WORDS = {
  exclusion: 'two lock holders',
  invariant: 'a handler or the invariant fails',
  deadlock: 'deadlock',
} as const

const sizeText = ({ nodes, entries }: Size): string =>
  `${nodes} nodes × ${countOf(entries, 'acquisition')}`

/** The complete sizes that no other complete one contains. */
const largestComplete = ({ sizes }: SizesSearched): readonly Size[] => {
  const complete = sizes.filter(({ isComplete }) => isComplete)
  const isWithin = (one: Size, other: Size): boolean =>
    one !== other && one.nodes <= other.nodes && one.entries <= other.entries
  return complete.filter((one) => !complete.some((other) => isWithin(one, other)))
}

/** The worst that happens with a fault that is not tolerated, and the length of its counterexample. */
export const outcomeWithout = (
  searched: ExplorationSummary['assumptions'][number],
): { harm?: string; text: string } => {
  if (searched.error !== undefined) return { text: `its code fails: ${searched.error}` }
  const [worst] = searched.found
  if (worst !== undefined) {
    const harm = HARM_WORDS[worst.harm]
    return {
      harm,
      text: `${harm} (found with ${worst.nodes} nodes in ${countOf(worst.steps, 'step')})`,
    }
  }
  const covered =
    searched.hasTimers || searched.unconfirmed.length > 0 ? [] : largestComplete(searched)
  const within = covered.length === 0 ? '' : ` up to ${listOf(covered.map(sizeText))}`
  return { text: `no failure found${within}` }
}

const assumptionText = ({ faults, assumptions }: ExplorationSummary, fault: PeerFault) => {
  if (faults.includes(fault)) return 'tolerated, so it was part of the search above'
  const searched = assumptions.find((one) => one.fault === fault)
  return searched && outcomeWithout(searched).text
}

const endText = ({ endedBy, effort }: ExplorationSummary): readonly string[] => {
  const more =
    effort < EFFORT_MAX
      ? `; --effort ${Math.min(5 * Math.max(1, effort), EFFORT_MAX)} searches further`
      : ''
  return {
    sizes: [],
    found: ['The search ended at its first defect.'],
    budget: [`The search used up its budget${more}.`],
    memory: [`The search ended at its memory limit of ${MEMORY_MAX_MB} MB.`],
    time: ['The search ended because the time was up.'],
  }[endedBy]
}

/** A label, followed by its cells. */
type Row = readonly string[]

interface Section {
  readonly title: string
  /** Left out if each row has one cell. */
  readonly head?: Row
  readonly rows: readonly Row[]
  readonly notes?: readonly string[]
}

const statesText = (size: Size | undefined): string =>
  size === undefined
    ? 'not searched'
    : size.isComplete
      ? `all ${countOf(size.states, 'state')}`
      : `stopped at ${numeral(size.states)}`

const WITH_FAULT: Readonly<Record<PeerFault, string>> = {
  reorder: 'on unordered channels',
  duplicate: 'with one duplicate',
  lose: 'with one loss',
  crash: 'with one crash',
}

const coverageSection = (exploration: ExplorationSummary): Section => {
  const { sizes, faults, hasTimers } = exploration
  if (hasTimers) {
    const note =
      'The model sets timers, which the search lets fire at any point. So it can find failures, but covers no size.'
    return { title: 'Exhaustive search', rows: [], notes: [note] }
  }
  const channels = faults.includes('reorder') ? WITH_FAULT.reorder : 'on ordered channels'
  const once = faults.filter((one) => one !== 'reorder').map((one) => WITH_FAULT[one])
  const [counts, entries] = (['nodes', 'entries'] as const).map((field) =>
    [...new Set(sizes.map((one) => one[field]))].toSorted((one, other) => one - other),
  ) as [number[], number[]]
  return {
    title: `States that the exhaustive search visited, ${[channels, ...(once.length > 0 ? [once.join(' or ')] : [])].join(', ')}`,
    head: ['', ...entries.map((count) => `${countOf(count, 'acquisition')} each`)],
    rows: counts.map((nodes) => [
      `${nodes} nodes`,
      ...entries.map((count) =>
        statesText(sizes.find((one) => one.nodes === nodes && one.entries === count)),
      ),
    ]),
    notes: endText(exploration),
  }
}

/** `null` means that there is no bound. */
export const messagesText = (count: number | null): string =>
  count === null ? 'unbounded' : numeral(count)

/** The loads under which messages are counted. */
const LOADS = {
  alone: 'if one node asks',
  inTurn: 'if they take turns',
  contended: 'if all keep asking',
} as const

const messagesSection = ({ messagesPerEntry: counts }: ExplorationSummary): Section => {
  const title = 'Messages per acquisition'
  if (counts.every(({ alone, inTurn, contended }) => alone === inTurn && alone === contended)) {
    const texts = counts.map(({ nodes, alone }) => `${messagesText(alone)} with ${nodes} nodes`)
    return { title, rows: [[texts.join(', ')]] }
  }
  return {
    title,
    head: ['', ...counts.map(({ nodes }) => `${nodes} nodes`)],
    rows: Object.entries(LOADS).map(([load, label]) => [
      label,
      ...counts.map((one) => messagesText(one[load as keyof typeof LOADS])),
    ]),
  }
}

/** The coverage; and unless a defect was found, the assumptions and the messages. */
const explorationSections = (exploration: ExplorationSummary): readonly Section[] => {
  const rows = PEER_FAULTS.flatMap((fault): Row[] => {
    const text = assumptionText(exploration, fault)
    return text === undefined ? [] : [[`if ${endingWords(ASSUMPTIONS[fault].limit)}`, text]]
  })
  return [
    coverageSection(exploration),
    ...(exploration.assumptions.length === 0
      ? []
      : [
          {
            title: 'Effect of each fault (a defect only if the algorithm claims to tolerate it)',
            rows,
          },
        ]),
    ...(exploration.messagesPerEntry.length === 0 ? [] : [messagesSection(exploration)]),
  ]
}

/** A table as one line for each row. */
const listedRows = ({ head, rows }: Section): readonly Row[] =>
  head === undefined
    ? rows
    : rows.map(([label = '', ...cells]) => [
        label,
        cells.map((cell, at) => `${cell} with ${head[at + 1]}`).join('; '),
      ])

/** All sections as rows of two cells, for a page. */
export const explorationRows = (
  exploration: ExplorationSummary,
): readonly (readonly [string, string])[] =>
  explorationSections(exploration).map((section) => [
    section.title,
    [
      ...listedRows(section).map((row) => `${capitalised(row.join(': '))}.`),
      ...(section.notes ?? []),
    ].join(' '),
  ])

/** The last cell of a row may wrap, so a table that is too wide is listed instead. */
const rowLines = (section: Section, style: Style): readonly string[] => {
  const aligned = (rows: readonly Row[]): readonly (readonly [string, string])[] =>
    rows.map((row) => {
      const widthOf = (at: number): number =>
        Math.max(...rows.map((one) => one[at]?.length ?? 0)) + 2
      return [
        `  ${row
          .slice(0, -1)
          .map((cell, at) => cell.padEnd(widthOf(at)))
          .join('')}`,
        row.at(-1) ?? '',
      ]
    })
  const table =
    section.head && aligned([section.head, ...section.rows]).map((parts) => parts.join(''))
  return table?.every(({ length }) => length <= style.columns)
    ? table
    : aligned(listedRows(section)).flatMap(([lead, text]) => hanging(lead, text, style))
}

export const explorationLines = (
  exploration: ExplorationSummary | undefined,
  style: Style,
): readonly string[] =>
  (exploration ? explorationSections(exploration) : []).flatMap((section) => [
    ...indented(0, section.title, style, style.paint.strong),
    ...rowLines(section, style),
    ...(section.notes ?? []).flatMap((note) => indented(2, note, style, style.paint.dim)),
  ])
