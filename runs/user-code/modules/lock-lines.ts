/** The lines of the built-in locks in the bundles of the package. Users find these locks in its folder `algorithms`. */

import { readFileSync } from 'node:fs'
import { basename, join } from 'node:path'
import { PACKAGE_FOLDER } from '../../files/version.ts'
import { withoutTraps } from '../../user-code/traps/traps.ts'

/** By bundle, lock and line of the bundle: each column, counted from 0, from which on another line of the lock applies. */
type Table = Readonly<
  Record<string, Readonly<Record<string, Readonly<Record<string, readonly [number, number][]>>>>>
>

const FILE = join(PACKAGE_FOLDER, 'dist/bundle/lock-lines.json')

let table: Table | undefined

/** The line of a built-in lock, e.g. `redlock.ts:118`, at this place of a bundle; columns are counted from 1. */
export const lockLineOf = (file: string, line: number, column: number): string | undefined => {
  // This is called during a run, where reading a file would be blamed on the lock.
  table ??= withoutTraps(() => JSON.parse(readFileSync(FILE, 'utf8')) as Table)
  for (const [lock, lines] of Object.entries(table[basename(file)] ?? {})) {
    const place = lines[line]?.findLast(([from]) => from < column)
    if (place !== undefined) return `${lock}:${place[1]}`
  }
  return undefined
}
