/** Finds the line of a built-in lock for a place in a bundle. The build makes this table of a source map, which would be much larger. */

/** By line of the bundle: each column, counted from 0, with the line that applies from there on, e.g. `redlock.ts:118`; empty for other code. */
export type LockLineTable = Readonly<
  Record<number, readonly (readonly [column: number, place: string])[]>
>

/** `column` is counted from 1, as in a stack. A minified bundle has thousands of entries in one line. */
export const lockLineAt = (
  table: LockLineTable,
  line: number,
  column: number,
): string | undefined => {
  const columns = table[line] ?? []
  let [low, high] = [0, columns.length]
  while (low < high) {
    const middle = (low + high) >> 1
    if ((columns[middle]?.[0] ?? Infinity) < column) low = middle + 1
    else high = middle
  }
  return columns[low - 1]?.[1] || undefined
}
