/** Lines of the user's code, below a place that terminals and editors can open. */

import type { CodeFrame } from '../../engine/endings/endings.ts'
import { printable } from './style.ts'
import type { Style } from './style.ts'

/** How much of the code a report has room for. The last statement is the one that does the harm. */
export type CodeShown = 'context' | 'statements' | 'last' | 'none'

const GUTTER_COLUMNS = 9

/** Each line with its number, without the common indentation. */
const numbered = ({ firstLine, above, lines, below }: CodeFrame, hasContext: boolean) => {
  const shown = hasContext ? [...above, ...lines, ...below] : lines
  const first = hasContext ? firstLine - above.length : firstLine
  const margin = Math.min(...shown.map((line) => line.search(/\S/)).filter((at) => at >= 0))
  return shown.map(
    (line, at) => [first + at, printable(line.slice(margin).replaceAll('\t', '  '))] as const,
  )
}

export const frameLines = (
  all: readonly CodeFrame[],
  shown: CodeShown,
  { paint, glyphs, columns }: Style,
): readonly string[] => {
  if (shown === 'none') return []
  const frames = shown === 'last' ? all.slice(-1) : all
  const hasContext = shown === 'context' && frames.length === 1
  const room = columns - GUTTER_COLUMNS
  return [...new Set(frames.map(({ path }) => path))].flatMap((path) => {
    const own = frames.filter((one) => one.path === path)
    const main = own.at(-1)?.firstLine
    const rows = [...new Map(own.flatMap((one) => numbered(one, hasContext)))]
      .sort(([one], [other]) => one - other)
      .map(([number, code]) => {
        const label = `${hasContext && number === main ? '> ' : ''}${number} ${glyphs.idle}`
        const text = code.length > room ? `${code.slice(0, room - 1)}…` : code
        return `${paint.dim(label.padStart(GUTTER_COLUMNS - 1))} ${text}`.trimEnd()
      })
    return [`${paint.dim('code:  ')}${printable(path)}:${main}`, ...rows]
  })
}
