/** The story of a run as text: one line per event, with what each client believes next to the grants of the servers. */

import { numeral } from '#checkers'
import { withShortLists } from '../../engine/requests/nodes-text.ts'
import { withShortTimes } from '../../engine/plan/time-words.ts'
import { listed, wrap } from '../../engine/plan/wrap.ts'
import { stateAt } from '../../explain/story/board.ts'
import type { Row } from '../../explain/story/rows.ts'
import { shortNamesOf } from '../../explain/story/short-names.ts'
import type { Clash, Story } from '../../explain/story/story.ts'
import { signed, signOfViolated } from '../verdict-signs.ts'
import type { Sign } from '../verdict-signs.ts'
import { jobTableOf } from './job-story-text.ts'
import { indented, pageOf, plainPaint, printable, roomBehind, same } from './style.ts'
import type { Glyphs, Style } from './style.ts'

const COLUMNS_MAX = 8
const SERVER_COLUMNS_MIN = 3
/** On a narrower page there is no column for the clocks of the nodes. */
const OWN_CLOCK_COLUMNS = 72
/** On an even narrower page, sentences contain the names of nodes, and times are whole ms. */
const WIDE_COLUMNS = 60
const ROWS_MAX = 160
const ROWS_AROUND = 10
const FRACTION_COLUMNS = 4
const CELL_COLUMNS = 2

/** The columns of nodes: all clients, or the most important ones, and the involved servers. */
const nodeColumns = ({ nodes }: Story, clashes: readonly Clash[]): readonly string[] => {
  const namesOf = (isClient: boolean, isInvolved: boolean): readonly string[] =>
    nodes
      .filter((node) => (node.role === 'client') === isClient && (node.isInvolved || !isInvolved))
      .map(({ name }) => name)
  const all = namesOf(true, false)
  const clashing = clashes.flatMap((clash) => clash.nodes).filter((node) => all.includes(node))
  const first = new Set([...clashing, ...namesOf(true, true), ...all])
  const shown = [...first].slice(0, COLUMNS_MAX)
  const room = Math.max(SERVER_COLUMNS_MIN, COLUMNS_MAX - shown.length)
  return [...all.filter((node) => shown.includes(node)), ...namesOf(false, true).slice(0, room)]
}

const BELIEFS = { none: 'idle', holds: 'believes', expired: 'expired', doubt: 'doubt' } as const

/** The two signs of a node in a row. */
const cell = (row: Row, node: string, client: number, { glyphs, paint }: Style): string => {
  const { belief, health } = stateAt(row.board, node)
  if (health === 'down') return paint.bad(`${glyphs.down} `)
  if (health === 'gone') return '  '
  const state = health === 'up' ? ' ' : glyphs[health]
  const acting = row.actor === node && health !== 'paused' ? glyphs.acts : state
  const text = `${glyphs[BELIEFS[belief]]}${acting}`
  return client >= 0 ? paint.client(client, text) : text
}

/** A time, aligned at its decimal point. */
const clockText = (ms: number, wholeColumns: number, fractionColumns: number): string => {
  const [whole = '', fraction] = numeral(ms).split('.')
  const shown = fraction === undefined || fractionColumns === 0 ? '' : `.${fraction}`
  return whole.padStart(wholeColumns) + shown.padEnd(fractionColumns)
}

/** Who has the lock, or the decision. */
const grantedText = ({ board }: Row, shortNames: ReadonlyMap<string, string>): string =>
  board.decided.length > 0
    ? board.decided.join('+')
    : board.granted.map((client) => printable(shortNames.get(client) ?? '?')).join('+')

/** Keeps the rows around faults and clashes if there are too many. A number stands for as many omitted rows. */
const abridged = (rows: readonly Row[], isMarked: (row: Row) => boolean): (Row | number)[] => {
  if (rows.length <= ROWS_MAX) return [...rows]
  const keep = new Set<number>()
  const around = (center: number): void => {
    for (let index = center - ROWS_AROUND; index <= center + ROWS_AROUND; index++) keep.add(index)
  }
  around(0)
  for (const matters of [isMarked, ({ tone }: Row) => tone === 'fault']) {
    rows.forEach((row, index) => {
      if (keep.size < ROWS_MAX && matters(row)) around(index)
    })
  }
  around(rows.length - 1)
  const result: (Row | number)[] = []
  let left = 0
  rows.forEach((row, index) => {
    if (keep.has(index)) {
      if (left > 0) result.push(left)
      left = 0
      result.push(row)
    } else left++
  })
  return result
}

const LEGEND = [
  ['idle', 'has no lock'],
  ['believes', 'believes it has the lock'],
  ['expired', 'still does after its lease expired'],
  ['doubt', 'has voted yes and is in doubt'],
  ['paused', 'paused'],
  ['cut', 'partitioned'],
  ['down', 'down'],
] as const satisfies readonly (readonly [keyof Glyphs, string])[]

/** The signs that occur, with their meaning. */
const legend = (
  { about, rows }: Story,
  clashes: readonly Clash[],
  nodes: readonly string[],
  style: Style,
): string[] => {
  const states = rows.flatMap(({ board }) => board.nodes.filter(({ node }) => nodes.includes(node)))
  const shown = new Set<string>([
    'idle',
    ...states.flatMap(({ belief, health }) => [BELIEFS[belief], health]),
  ])
  const parts = [
    ...LEGEND.filter(([name]) => shown.has(name)).map(
      ([name, meaning]) => `${style.glyphs[name]} ${meaning}`,
    ),
    `${style.glyphs.acts} acts`,
    ...(rows.some(({ tone }) => tone === 'fault') ? [`${style.glyphs.fault} fault`] : []),
    ...new Set(
      rows.flatMap((row) => {
        const sign = clashSign(row, clashes)
        return sign === undefined
          ? []
          : `${signed(sign, { ...style, paint: plainPaint })} part of a violation`
      }),
    ),
    about === 'commit'
      ? 'decided: outcome of the latest transaction'
      : `holder: who has the lock according to the servers (${style.glyphs.nobody} nobody)`,
  ]
  return wrap(listed(parts, '\u00A0\u00A0'), style.columns).map((line) =>
    style.paint.dim(line.trimEnd()),
  )
}

/** The columns before the text of a row. */
export interface RowLayout {
  readonly clients: readonly string[]
  readonly leadColumns: number
  readonly boardColumns: number
  /** For the name of the acting node; 0 if it is part of the sentence. */
  readonly actorColumns: number
  lead(row: Row): string
  board(row: Row): string
}

/** Times, the board, and the name of the acting node. */
const layoutOf = (
  story: Story,
  clashes: readonly Clash[],
  style: Style,
): RowLayout & { readonly nodes: readonly string[]; readonly head: string } => {
  const { paint, glyphs } = style
  const { rows, about } = story
  const clients = story.nodes.filter(({ role }) => role === 'client').map(({ name }) => name)
  const nodes = nodeColumns(story, clashes)
  const shortNames = shortNamesOf(story.nodes.map(({ name }) => name))
  const headings = nodes.map(
    (node) => `${printable(shortNames.get(node) ?? '').padEnd(CELL_COLUMNS)} `,
  )
  const times = rows.flatMap(({ atMs, wallMs = 0 }) => [atMs, Math.abs(wallMs)])
  const lastMs = times.reduce((last, ms) => Math.max(last, ms), 0)
  const hasSign = rows.some(({ wallMs = 0 }) => wallMs < 0)
  const wholeColumns = Math.max(4, numeral(Math.floor(lastMs)).length + (hasSign ? 1 : 0))
  const isWide = style.columns >= WIDE_COLUMNS
  const fractionColumns = isWide ? FRACTION_COLUMNS : 0
  const timeColumns = wholeColumns + fractionColumns
  const ownClocks =
    style.columns >= OWN_CLOCK_COLUMNS && rows.some(({ wallMs }) => wallMs !== undefined)
  const longest = (texts: readonly string[]): number =>
    texts.reduce((most, { length }) => Math.max(most, length), 0)
  const grantColumns = Math.max(7, longest(rows.map((row) => grantedText(row, shortNames))))
  return {
    clients,
    nodes,
    leadColumns: timeColumns + 2 + (ownClocks ? timeColumns + 2 : 0),
    boardColumns: headings.join('').length + grantColumns + 3,
    actorColumns: isWide ? Math.min(16, longest(rows.map(({ actor }) => actor)) + 2) : 0,
    head: [
      (ownClocks ? 'true ms' : 'ms').padStart(timeColumns),
      ...(ownClocks ? ['  ', 'own clock'.padStart(timeColumns)] : []),
      '  ',
      ...headings,
      about === 'commit' ? 'decided' : 'holder',
    ].join(''),
    lead({ atMs, wallMs }: Row): string {
      const own =
        wallMs === undefined
          ? ' '.repeat(timeColumns)
          : clockText(wallMs, wholeColumns, fractionColumns)
      return `${clockText(atMs, wholeColumns, fractionColumns)}  ${paint.dim(ownClocks ? `${own}  ` : '')}`
    },
    board(row: Row): string {
      const cells = nodes.map((node, index) => {
        const gap = ' '.repeat((headings[index] as string).length - CELL_COLUMNS)
        return cell(row, node, clients.indexOf(node), style) + gap
      })
      const granted = grantedText(row, shortNames)
      const isSplit = row.board.granted.length > 1 || row.board.decided.length > 1
      const colour = isSplit ? paint.bad : granted === '' ? paint.dim : same
      return `${cells.join('')}${colour((granted || glyphs.nobody).padEnd(grantColumns))} `
    },
  }
}

/** What happened in a row, without the name of the acting node. */
const rowText = ({ text, source, times, untilMs }: Row): string => {
  const line = source === undefined ? '' : ` (${source})`
  const repeated = times === 1 ? '' : ` (${numeral(times)} times, until ${numeral(untilMs)})`
  return printable(`${text}${line}${repeated}`)
}

/** One row. Its first line has the times; the others continue the board. */
export const rowLines = (
  row: Row,
  clashing: Sign | undefined,
  layout: RowLayout,
  style: Style,
): string[] => {
  const { paint, glyphs } = style
  const { actor, tone } = row
  const { clients, leadColumns, boardColumns, actorColumns } = layout
  const loud = clashing === undefined ? same : paint.strong
  const tint = tone === 'fault' ? paint.warn : tone === 'quiet' ? paint.dim : loud
  const mark =
    clashing !== undefined
      ? `${signed(clashing, style)} `
      : tone === 'fault'
        ? paint.warn(`${glyphs.fault} `)
        : '  '
  const client = clients.indexOf(actor)
  const indent = actor === '' ? 0 : actorColumns
  const name = indent === 0 ? '' : printable(actor).padEnd(indent)
  const subject = indent === 0 && actor !== '' ? `${printable(actor)} ` : ''
  const room = roomBehind(leadColumns + boardColumns + actorColumns, style) + actorColumns - indent
  const idle = layout.board({ ...row, actor: '' })
  return wrap(`${subject}${rowText(row)}`, room).map((line, index) =>
    index === 0
      ? `${layout.lead(row)}${layout.board(row)}${mark}${client >= 0 ? paint.client(client, name) : tint(name)}${tint(line)}`
      : `${' '.repeat(leadColumns)}${idle}  ${' '.repeat(indent)}${tint(line)}`,
  )
}

/** The sign of a row whose event clashes with others. */
export const clashSign = (
  { events: [first] }: Row,
  clashes: readonly Clash[],
): Sign | undefined => {
  const own = clashes.filter(({ events }) => first !== undefined && events.includes(first))
  if (own.length === 0) return undefined
  const sign = signOfViolated(own.map(({ guarantee }) => guarantee))
  // The column has room for one sign.
  return sign === 'both' ? 'unsafe' : sign
}

/** Beside rounded times, each time in a text needs its unit. */
export const briefRow = (row: Row): Row => {
  const { source: _source, ...rest } = row
  const text = rowText(row).replace(/\buntil [\d,.]*\d(?=$|\)| by its)/g, '$& ms')
  return { ...rest, times: 1, text: withShortLists(withShortTimes(text)) }
}

const boardTableOf = (story: Story, clashes: readonly Clash[], style: Style) => {
  const layout = layoutOf(story, clashes, style)
  return {
    ...layout,
    linesOf: (row: Row, sign: Sign | undefined) => rowLines(row, sign, layout, style),
    below: ['', ...legend(story, clashes, layout.nodes, style)],
  }
}

/** The table of events, and its legend. */
const partsOf = (story: Story, style: Style, guarantees?: readonly string[]) => {
  if (story.rows.length === 0) return { table: ['no events to show'], below: [] }
  const clashes = story.clashes.filter(
    ({ guarantee }) => guarantees === undefined || guarantees.includes(guarantee),
  )
  const clashing = (row: Row): Sign | undefined => clashSign(row, clashes)
  const layout =
    story.about === 'operation'
      ? { ...jobTableOf(story, style, clashing), below: [] }
      : boardTableOf(story, clashes, style)
  const lines = abridged(story.rows, (row) => clashing(row) !== undefined).flatMap((row) =>
    typeof row === 'number'
      ? indented(layout.leadColumns, `… ${numeral(row)} lines left out …`, style, style.paint.dim)
      : layout.linesOf(row, clashing(row)),
  )
  const table = [style.paint.dim(layout.head), ...lines]
  return { table, below: layout.below }
}

/** Formats a story. The clashes of `guarantees` are marked; those of all violated guarantees if left out. */
export const storyText = (story: Story, style: Style, guarantees?: readonly string[]): string => {
  const { table, below } = partsOf(story, style, guarantees)
  return pageOf([...table, ...below])
}
