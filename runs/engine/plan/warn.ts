/** Warnings that do not end a command or a program. */

import { currentHost } from './host.ts'
import type { Host } from './host.ts'
import { printable } from './printable.ts'

const givenTo = new WeakMap<Host, Set<string>>()

/** Prints a warning on standard error. A host gets each text once. */
export const warn = (text: string): void => {
  const host = currentHost()
  const given = givenTo.get(host) ?? new Set()
  if (given.has(text)) return
  givenTo.set(host, given.add(text))
  host.warn(`locksim: ${printable(text)}`)
}
