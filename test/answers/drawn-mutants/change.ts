/** A drawn mutant as a source line before and after. The list of accepted survivors uses this form. */

/** The line in which a change begins, and its replacement, without indentation. */
export interface Change {
  readonly from: string
  readonly to: string
}

interface Place {
  readonly line: number
  readonly column: number
}

interface Mutant {
  readonly location: { readonly start: Place; readonly end: Place }
  readonly replacement?: string | undefined
}

const oneLine = (text: string): string => text.replace(/\s+/g, ' ').trim()

/** Lines and columns of a mutant are counted from 1. */
export const changeOf = (source: string, { location, replacement = '' }: Mutant): Change => {
  const { start, end } = location
  const lines = source.split('\n')
  const first = lines[start.line - 1] ?? ''
  const last = lines[end.line - 1] ?? ''
  return {
    from: oneLine(first),
    to: oneLine(first.slice(0, start.column - 1) + replacement + last.slice(end.column - 1)),
  }
}
