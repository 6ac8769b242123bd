/** The recorded results of built-in locks: their counterexamples in test/corpus, and their rows of the table. */

import { existsSync } from 'node:fs'
import { createRequire } from 'node:module'
import { dirname, join } from 'node:path'
import { algorithms } from '#algorithms'
import type { AnyAlgorithm } from '#algorithms'
import type { MatrixRow } from '../../runs/commands/matrix/cells.ts'
import { recordedRow } from '../../runs/commands/matrix/recorded-table.ts'
import { readRecord, writeRecord } from '../../runs/files/record-file.ts'
import type { RecordFile } from '../../runs/files/record-file.ts'
import { InputError } from '../../runs/engine/plan/errors.ts'
import { algorithmNamed } from '../../runs/engine/plan/resolve.ts'

/** The folder of the repository. */
export const ROOT = dirname(createRequire(import.meta.url).resolve('locksim/package.json'))

/** The folder of these records in the repository. */
export const CORPUS = 'test/corpus'

/** The counterexample for each violated cell of a lock, by guarantee and class. */
export type ShownCells = Readonly<Record<string, Readonly<Record<string, string>>>>

/** The file of a lock. */
export const recordPath = (lock: string): string => join(ROOT, CORPUS, `${lock}.json`)

/** Changes the file of a lock, or creates it. Writes nothing if `change` returns its argument. */
export const changeRecord = (lock: string, change: (record: RecordFile) => RecordFile): void => {
  const path = recordPath(lock)
  const before = existsSync(path) ? readRecord(path) : { algorithm: lock, counterexamples: {} }
  const after = change(before)
  if (after !== before) writeRecord(path, after)
}

/** The recorded rows of all locks that have one. */
export const recordedRows = (): readonly MatrixRow[] =>
  algorithms.flatMap((algorithm) => recordedRow(algorithm) ?? [])

/** The locks with these names, or all if there are none. A wrong name ends the program. */
export const locksAsked = (names: readonly string[]): readonly AnyAlgorithm[] => {
  try {
    return names.length === 0 ? algorithms : names.map(algorithmNamed)
  } catch (error) {
    if (!(error instanceof InputError)) throw error
    console.error(error.message)
    process.exit(2)
  }
}
