/** Reads `package.json` files, which may have a byte order mark: Node and npm ignore it. */

import { readFileSync } from 'node:fs'
import { parseJson } from './parse-json.ts'
import { readCode } from './read-text.ts'

/** The fields of a `package.json` that locksim uses. */
export interface Manifest {
  readonly name?: string
  readonly version?: string
  /** The module type of its `.js` files. */
  readonly type?: string
  readonly workspaces?: unknown
  readonly dependencies?: Readonly<Record<string, string>>
  readonly devDependencies?: Readonly<Record<string, string>>
}

/**
 * Reads a `package.json`.
 *
 * @throws InputError naming the file if it is not JSON, or Node's error if it cannot be read
 */
export const readManifest = (file: string): Manifest => {
  const value = parseJson(readCode(file), file)
  return typeof value === 'object' && value !== null ? value : {}
}

/** Whether a file has a byte order mark. Some libraries cannot read it then. */
export const hasMark = (file: string): boolean => readFileSync(file, 'utf8').startsWith('\uFEFF')
