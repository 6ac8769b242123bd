/** Finds and reads `package.json` files, which may have a byte order mark: Node and npm ignore it. */

import { existsSync, readFileSync } from 'node:fs'
import { dirname, join, resolve } from 'node:path'
import { parseJson } from './parse-json.ts'
import { readCode } from './read-text.ts'

/** The fields of a `package.json` that locksim uses. */
export interface Manifest {
  readonly name?: string
  readonly version?: string
  /** The module type of its `.js` files. */
  readonly type?: string
  readonly main?: unknown
  readonly module?: unknown
  readonly exports?: unknown
  readonly imports?: Readonly<Record<string, unknown>>
  readonly workspaces?: unknown
  readonly peerDependencies?: Readonly<Record<string, string>>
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

/** The `package.json` of a package that modules in this folder import; undefined if it is not installed. */
export const installedManifest = (name: string, folder: string): Manifest | undefined => {
  for (let at = resolve(folder); ; at = dirname(at)) {
    const file = join(at, 'node_modules', name, 'package.json')
    if (existsSync(file)) return readManifest(file)
    if (dirname(at) === at) return undefined
  }
}

/** The folder of the nearest package.json, or this folder if there is none. */
export const projectOf = (folder: string): string => {
  for (let at = resolve(folder); ; at = dirname(at)) {
    if (existsSync(join(at, 'package.json'))) return at
    if (dirname(at) === at) return resolve(folder)
  }
}

/** The `package.json` of a project, for hints and names: empty if there is none, or if it is not JSON. */
export const manifestOfProject = (project: string): Manifest => {
  try {
    return readManifest(join(project, 'package.json'))
  } catch {
    return {}
  }
}

/** Whether a file has a byte order mark. Some libraries cannot read it then. */
export const hasMark = (file: string): boolean => readFileSync(file, 'utf8').startsWith('\uFEFF')
