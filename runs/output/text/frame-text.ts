/** Lines of the user's code, below a place that terminals and editors can open. */

import { countOf } from '#checkers'
import type { CodeFrame } from '../../engine/endings/endings.ts'
import { wrap } from '../../engine/plan/wrap.ts'
import type { CodeEdit } from '../../user-code/load/edits.ts'
import { commandAfter, indented, printable, same } from './style.ts'
import type { Colour, Style } from './style.ts'

const GUTTER_COLUMNS = 9

/** A longer line is cut. */
const PARTS_MAX = 3

const indentOf = (line: string): number => line.search(/\S/)

/** Lines behind their labels, without the common indentation. The end of a long one may have the mistake, so it is wrapped. */
const codeLines = (
  lines: readonly (readonly [label: string, code: string, colour?: Colour])[],
  { paint, columns }: Style,
): readonly string[] => {
  const margin = Math.min(...lines.map(([, code]) => indentOf(code)).filter((at) => at >= 0))
  return lines.flatMap(([label, code, colour = same]) => {
    const text = printable(code.slice(margin).replaceAll('\t', '  '))
    const indent = Math.min(Math.max(0, indentOf(text)), columns / 4)
    const room = columns - GUTTER_COLUMNS - indent
    const parts = text.trim().length <= room ? [text.trim()] : wrap(text.trim(), room - 2)
    return parts.slice(0, PARTS_MAX).map((part, at) => {
      const isCut =
        part.length > room - 2 * Math.sign(at) || (at === PARTS_MAX - 1 && parts.length > PARTS_MAX)
      const shown = `${' '.repeat(indent + (at === 0 ? 0 : 2))}${isCut ? `${part.slice(0, room - 3)}…` : part}`
      const gutter = at === 0 ? label : /^[+-]$/.test(label) ? '' : label.slice(-1)
      return `${paint.dim(gutter.padStart(GUTTER_COLUMNS - 1))} ${colour(shown)}`.trimEnd()
    })
  })
}

const numbered = ({ firstLine, above, lines, below }: CodeFrame, hasContext: boolean) =>
  (hasContext ? [...above, ...lines, ...below] : lines).map(
    (line, at) => [firstLine + at - (hasContext ? above.length : 0), line] as const,
  )

/** The statements that send the deciding requests. The last one does the harm, so it has the lines around it. */
export const frameLines = (
  frames: readonly CodeFrame[],
  style: Style,
  { hasContext = true } = {},
): readonly string[] =>
  [...new Set(frames.map(({ path }) => path))].flatMap((path) => {
    const own = frames.filter((one) => one.path === path)
    const rows = [
      ...new Map(own.flatMap((one) => numbered(one, hasContext && one === frames.at(-1)))),
    ]
      .filter(([, code]) => !/^\s*(?:$|\/\/)/.test(code))
      .sort(([one], [other]) => one - other)
    const isMarked = (number: number): boolean =>
      rows.length > own.length && own.some(({ firstLine }) => firstLine === number)
    return [
      ...commandAfter('code:', `${path}:${own.at(-1)?.firstLine}`, style),
      ...codeLines(
        rows.map(([number, code]) => [
          `${isMarked(number) ? '> ' : ''}${number} ${style.glyphs.idle}`,
          code,
        ]),
        style,
      ),
    ]
  })

/** More changed lines than this are only counted. */
const EDITED_MAX = 16

/** The changes that ran in a counterexample. */
export const editLines = (edits: readonly CodeEdit[], style: Style): readonly string[] => {
  const { good, bad, dim } = style.paint
  let room = EDITED_MAX
  const lines = edits.flatMap(({ path, line, since, removed, added }) => {
    if (room <= 0) return []
    const shown = [
      ...removed
        .map((code) => ['-', code, bad] as const)
        .slice(0, Math.max(room - added.length, room / 2)),
      ...added.map((code) => ['+', code, good] as const),
    ].slice(0, room)
    room -= shown.length
    return [
      ...commandAfter('edit:', `${path}:${line}, compared with ${since}`, style),
      ...codeLines(shown, style),
    ]
  })
  const more = edits.reduce(
    (sum, { removed, added }) => sum + removed.length + added.length,
    room - EDITED_MAX,
  )
  return [
    ...lines,
    ...(more === 0 ? [] : indented(7, `and ${countOf(more, 'more changed line')}`, style, dim)),
  ]
}
