/** Warnings that do not end a command or a program. */

import { currentHost } from './host.ts'
import { printable } from './printable.ts'

const given = new Set<string>()

/** Prints a warning on standard error. Each text is printed once. */
export const warn = (text: string): void => {
  if (given.has(text)) return
  given.add(text)
  currentHost().warn(`locksim: ${printable(text)}`)
}
