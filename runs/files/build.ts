/** Identifies the code of locksim that runs: its version stays the same from one commit to the next. */

import { createHash } from 'node:crypto'
import { readdirSync, readFileSync } from 'node:fs'
import { basename, join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { VERSION } from './version.ts'

const HERE = fileURLToPath(new URL('.', import.meta.url))
/** The package runs one folder with bundles. Tests also run the folders of the compiled files. */
const FOLDERS =
  basename(HERE) === 'bundle'
    ? [HERE]
    : ['sim', 'algorithms', 'checkers', 'runs'].map((name) => join(HERE, '../..', name))
const CODE = /\.c?js$/
const HASH_DIGITS = 8

let build: string | undefined

const hashCode = (): string => {
  const hash = createHash('sha256')
  for (const folder of FOLDERS) {
    const names = readdirSync(folder, { recursive: true, encoding: 'utf8' }).toSorted()
    for (const name of names) if (CODE.test(name)) hash.update(readFileSync(join(folder, name)))
  }
  return hash.digest('hex').slice(0, HASH_DIGITS)
}

/** The version with a hash of the code, e.g. `0.1.0+1f3a5c7e`. */
export const buildOfLocksim = (): string => (build ??= `${VERSION}+${hashCode()}`)
