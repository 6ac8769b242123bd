/** The style of reports: colours, characters and line width. Reports do not know how colours are produced. */

import { stripVTControlCharacters } from 'node:util'
import { printable } from '../../engine/plan/printable.ts'
import { wrap } from '../../engine/plan/wrap.ts'

export { printable } from '../../engine/plan/printable.ts'

export type Colour = (text: string) => string

/** Colours by their meaning. */
export interface Paint {
  readonly good: Colour
  readonly bad: Colour
  readonly warn: Colour
  readonly dim: Colour
  readonly strong: Colour
  /** The colour of the nth client, from 0. */
  readonly client: (index: number, text: string) => string
  /** A text on the colour of the nth client. */
  readonly onClient: (index: number, text: string) => string
}

/** The characters that reports use. */
export interface Glyphs {
  readonly good: string
  /** A violation of safety: two at once. */
  readonly unsafe: string
  /** A violation of liveness: nobody gets in. */
  readonly stuck: string
  /** Only guarantees were violated that the lock does not document. */
  readonly aside: string
  readonly unsure: string
  /** A guarantee that is not offered, or a fault that cannot happen. */
  readonly none: string
  readonly skipped: string
  /** The code of a lock failed. */
  readonly failed: string
  /** A client that does not believe that it holds the lock, one that does, and one whose lease has expired. */
  readonly idle: string
  readonly believes: string
  readonly expired: string
  /** A participant that has voted yes and does not know the decision. */
  readonly doubt: string
  /** A node that is paused, crashed or partitioned; one that acts. */
  readonly paused: string
  readonly down: string
  readonly cut: string
  readonly acts: string
  readonly nobody: string
  readonly fault: string
  /** An empty lane of a timeline, and a write that reaches the data. */
  readonly lane: string
  readonly write: string
}

/** Everything that a report needs to know about the page. */
export interface Style {
  readonly paint: Paint
  readonly glyphs: Glyphs
  readonly columns: number
  /** The height of the terminal; undefined in a pipe. */
  readonly rows?: number | undefined
}

/** No colour. */
export const same: Colour = (text) => text

/** No colours. */
export const plainPaint: Paint = {
  good: same,
  bad: same,
  warn: same,
  dim: same,
  strong: same,
  client: (_index, text) => text,
  onClient: (_index, text) => text,
}

/** Signs for terminals that support Unicode. */
export const unicodeGlyphs: Glyphs = {
  good: '✓',
  unsafe: '✗',
  stuck: '⊘',
  aside: '~',
  unsure: '?',
  none: '·',
  skipped: '–',
  failed: '!',
  idle: '│',
  believes: '█',
  expired: '▒',
  doubt: '▒',
  paused: '║',
  down: '×',
  cut: '╎',
  acts: '●',
  nobody: '·',
  fault: '▶',
  lane: '─',
  write: '▼',
}

/** Signs for terminals without Unicode. */
export const asciiGlyphs: Glyphs = {
  good: '+',
  unsafe: 'X',
  stuck: '0',
  aside: '~',
  unsure: '?',
  none: '.',
  skipped: '-',
  failed: '!',
  idle: '|',
  believes: '#',
  expired: ':',
  doubt: ':',
  paused: '=',
  down: 'x',
  cut: '~',
  acts: 'o',
  nobody: '.',
  fault: '>',
  lane: '-',
  write: 'v',
}

/** Text in a pipe, 80 columns wide. */
export const plainStyle: Style = { paint: plainPaint, glyphs: unicodeGlyphs, columns: 80 }

/** The minimum width for a sentence. */
const SENTENCE_COLUMNS_MIN = 16

/** The width for sentences on a page after `taken` columns. */
export const roomBehind = (taken: number, { columns }: Style): number =>
  Math.max(SENTENCE_COLUMNS_MIN, columns - taken)

/** A text after its label, which may contain colours. Further lines are aligned with the first. */
export const hanging = (
  label: string,
  text: string,
  style: Style,
  colour: Colour = same,
): string[] => {
  const indent = stripVTControlCharacters(label).length
  return text
    .split('\n')
    .flatMap((part) => wrap(printable(part), roomBehind(indent, style)))
    .map((line, index) => `${index === 0 ? label : ' '.repeat(indent)}${colour(line)}`)
}

/** A text with spaces before each line. */
export const indented = (
  spaces: number,
  text: string,
  style: Style,
  colour: Colour = same,
): string[] => hanging(' '.repeat(spaces), text, style, colour)

const LABEL_COLUMNS = 7

/** A text after a label such as `fix:`. */
export const labelled = (label: string, text: string, style: Style, colour?: Colour): string[] =>
  hanging(style.paint.dim(label.padEnd(LABEL_COLUMNS)), text, style, colour)

/** A command or a path after its label. It is never wrapped, so that it can be copied. */
export const commandAfter = (
  label: string,
  command: string | undefined,
  { paint }: Style,
): string[] =>
  command === undefined ? [] : [`${paint.dim(label.padEnd(LABEL_COLUMNS))}${printable(command)}`]

/** Lines as one text. */
export const pageOf = (lines: readonly string[]): string =>
  lines.map((line) => `${line}\n`).join('')

/** A terminal of 24 lines, with one for the prompt. The first sentence of a longer report would scroll out of sight. */
const LINES_MAX = 23
/** A long plan in the command below a report must not cost the story its events. */
const COMMAND_LINES_MAX = 2

const heightsOf = (page: string, columns: number): number[] =>
  page
    .trimEnd()
    .split('\n')
    .map((line) => Math.max(1, Math.ceil(stripVTControlCharacters(line).length / columns)))

/** Whether a page fits on one screen. Its last line is a command. */
export const fitsScreen = (page: string, { columns }: Style): boolean => {
  const heights = heightsOf(page, columns)
  const command = Math.min(COMMAND_LINES_MAX, heights.pop() ?? 0)
  return heights.reduce((sum, lines) => sum + lines, command) <= LINES_MAX
}

/** Whether the first line of a page scrolls out of this terminal. */
export const scrolls = (page: string, { columns, rows = Infinity }: Style): boolean =>
  heightsOf(page, columns).reduce((sum, lines) => sum + lines) >= rows

/**
 * The first of these versions of a page that fits on one screen, if need be without its empty lines. If none does, the first of which
 * all but the opening paragraph fits; otherwise the first.
 */
export const fitted = (versions: Iterable<readonly string[]>, style: Style): string => {
  const pages: (readonly [opening: string, rest: string])[] = []
  const fitting = (page: string) =>
    [page, page.replaceAll('\n\n', '\n')].find((one) => fitsScreen(one, style))
  for (const lines of versions) {
    const page = pageOf(lines).replaceAll(/\n\n+/g, '\n\n')
    const whole = fitting(page)
    if (whole !== undefined) return whole
    const end = page.indexOf('\n\n') + 2
    pages.push([page.slice(0, end), page.slice(end)])
  }
  const [best = pages[0]?.join('') ?? ''] = pages.flatMap(([opening, rest]) => {
    const short = fitting(rest)
    return short === undefined ? [] : opening + short
  })
  return best
}
