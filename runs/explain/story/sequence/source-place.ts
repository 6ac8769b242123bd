/** Places in the source, as a trace names them, and the lines that a page shows around one. */

/** The lines before a request prepare it, and those after it handle its reply, which takes more. */
const ABOVE = 8
const BELOW = 14

/** The parts of `my-lock.ts:12`. */
export const placeOf = (
  text = '',
): { readonly file: string; readonly line: number } | undefined => {
  const [, file, line] = /^(.+):(\d+)$/.exec(text) ?? []
  return file === undefined ? undefined : { file, line: Number(line) }
}

export const linesAround = (line: number): readonly number[] =>
  Array.from({ length: ABOVE + 1 + BELOW }, (_, index) => line - ABOVE + index)
