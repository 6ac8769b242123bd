/** Warns of fields and options that locksim does not know, where they are ignored. */

import { didYouMean } from './errors.ts'
import { warn } from './warn.ts'

const SHOWN_MAX = 3

/** A name that is not known, with those that are. */
export interface UnknownName {
  readonly name: string
  readonly known: readonly string[]
}

/** Warns of names that have no effect. `where` is the file or the function, `what` the kind of name. */
export const warnOfUnknown = (
  where: string,
  what: string,
  unknown: readonly UnknownName[],
): void => {
  if (unknown.length === 0) return
  const shown = unknown
    .slice(0, SHOWN_MAX)
    .map(({ name, known }) => `"${name}"${didYouMean(name, known)}`)
  const more = unknown.length - shown.length
  const list = [...shown, ...(more > 0 ? [`${more} more`] : [])].join(', ')
  warn(`${where}: ignored the unknown ${what}${unknown.length === 1 ? '' : 's'} ${list}`)
}

/** The names of all options of a function. The compiler requires each of them. */
export type OptionNames<Options> = Readonly<Record<keyof Required<Options>, true>>

/**
 * The same function, with a warning for options that it does not have: a program in JavaScript may misspell them.
 *
 * @param position of the options among the arguments
 */
export const withKnownOptions = <Call extends (...input: never) => unknown>(
  functionName: string,
  position: number,
  names: Readonly<Record<string, true>>,
  call: Call,
): Call => {
  const checked = (...input: readonly unknown[]): unknown => {
    const unknown: UnknownName[] = []
    for (const name in input[position] as object | undefined) {
      if (!Object.hasOwn(names, name)) unknown.push({ name, known: Object.keys(names) })
    }
    warnOfUnknown(functionName, 'option', unknown)
    return call(...(input as never))
  }
  return checked as unknown as Call
}
