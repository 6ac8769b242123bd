/** Tables of signs: a name on the left, and one sign under each code. */

import { gapBehind, SIGN_COLUMNS, signed } from '../verdict-signs.ts'
import type { Sign } from '../verdict-signs.ts'
import type { Style } from './style.ts'

/** A table whose lines can be written one at a time. */
export interface SignTable {
  /** The column of the first sign, and the width of all signs. */
  readonly indent: number
  readonly signColumns: number
  readonly head: string
  readonly line: (name: string, signs: readonly Sign[], rest?: string) => string
}

/** Creates a table. `room` is the width needed after the signs. On a narrow page each name has its own line. */
export const signTable = (
  names: readonly string[],
  codes: readonly string[],
  style: Style,
  room = 0,
): SignTable => {
  const longest = Math.max(...names.map(({ length }) => length)) + 2
  const signColumns = codes.length * SIGN_COLUMNS
  const isNarrow = longest + signColumns + room > style.columns
  const indent = isNarrow ? 2 : longest
  const head = ' '.repeat(indent) + codes.map((code) => code.padEnd(SIGN_COLUMNS)).join('')
  return {
    indent,
    signColumns,
    head: style.paint.dim(head.trimEnd()),
    line(name, signs, rest = '') {
      const cells = signs.map((sign) => signed(sign, style) + gapBehind(sign))
      const start = isNarrow ? `${name}\n${' '.repeat(indent)}` : name.padEnd(longest)
      return `${start}${cells.join('')}${rest}`.trimEnd()
    },
  }
}
