/** The digests of all that has helped to build the tables of a dump, each under a key that says what was used of it. */

import { createHash } from 'node:crypto'
import { readdirSync, readFileSync, statSync } from 'node:fs'
import { dirname, join, resolve } from 'node:path'
import { relativeReference } from '../../../files/module-path.ts'
import { readCode } from '../../../files/read-text.ts'
import { NO_MIGRATION } from './migration-files.ts'

/** The entries of a folder that count. */
export interface Listing {
  /** Whether those are the files of all folders below it. Otherwise they are its own files and folders. */
  readonly isDeep: boolean
  /** The end of the names of files, such as `.entity.ts`. */
  readonly ending: string
}

export interface DumpInput {
  /** Absolute. It need not exist. */
  readonly path: string
  readonly use: 'content' | 'existence' | Listing
}

/** By key, from the folder of the dump: `./a.sql`, `./a.sql?` if it was only looked for, and `./sql/*.sql` for a listing. */
export type InputDigests = Readonly<Record<string, string>>

const KEY = /^(?<path>.*?)(?:(?<looked>\?)|\/(?<deep>\*\*\/)?\*(?<ending>[^/]*))?$/s
const DIGITS = 12
const MISSING = 'missing'

const keyOf = (folder: string, { path, use }: DumpInput): string => {
  const name = relativeReference(path, folder)
  if (typeof use === 'string') return use === 'content' ? name : `${name}?`
  return `${name.replace(/\/$/, '')}/${use.isDeep ? '**/' : ''}*${use.ending}`
}

const inputOf = (folder: string, key: string): DumpInput => {
  const { path = '', looked, deep, ending } = KEY.exec(key)?.groups ?? {}
  const ofFile = looked === undefined ? 'content' : 'existence'
  const use = ending === undefined ? ofFile : { isDeep: deep !== undefined, ending }
  return { path: resolve(folder, path), use }
}

/** Undefined also if a part of the path is a file. */
const statusOf = (path: string) => {
  try {
    return statSync(path)
  } catch {
    return undefined
  }
}

/** The folders that a listing reads, and the entries that count. */
const walk = (folder: string, { isDeep, ending }: Listing) => {
  const [folders, entries]: [string[], string[]] = [[folder], []]
  for (const each of folders) {
    if (statusOf(each)?.isDirectory() !== true) continue
    for (const entry of readdirSync(each, { withFileTypes: true })) {
      const path = join(each, entry.name)
      if (NO_MIGRATION.test(entry.name)) continue
      if (entry.isDirectory()) (isDeep ? folders : entries).push(path)
      else if (entry.name.endsWith(ending)) entries.push(path)
    }
  }
  return { folders, entries }
}

/** Git changes line endings on Windows, and some editors add a byte order mark, which `readCode` removes. */
export const portableText = (file: string): string => readCode(file).replaceAll('\r\n', '\n')

const contentOf = (file: string): string | Buffer => {
  const text = portableText(file)
  // As text, two binary files could be the same.
  return text.includes('\uFFFD') && text.includes('\0') ? readFileSync(file) : text
}

const digestOf = (dump: string, { path, use }: DumpInput): string => {
  const status = statusOf(path)
  if (status === undefined) return MISSING
  if (use === 'existence' || (use === 'content' && !status.isFile())) return 'exists'
  const content =
    use === 'content'
      ? contentOf(path)
      : walk(path, use)
          .entries.filter((entry) => entry !== dump)
          .map((entry) => relativeReference(entry, path))
          .toSorted()
          .join('\n')
  return createHash('sha256').update(content).digest('hex').slice(0, DIGITS)
}

export const digestsOf = (dump: string, inputs: readonly DumpInput[]): InputDigests =>
  Object.fromEntries(
    inputs
      .filter(({ path }) => path !== dump)
      .map((input) => [keyOf(dirname(dump), input), digestOf(dump, input)] as const)
      .toSorted(([one], [other]) => (one < other ? -1 : 1)),
  )

/**
 * What has changed since the digests were made, a phrase each.
 *
 * @param sources the files that the dump would be built from now
 */
export const changedInputs = (
  dump: string,
  digests: InputDigests,
  sources: readonly string[],
): readonly string[] => {
  const folder = dirname(dump)
  const changed = Object.entries(digests).flatMap(([key, then]) => {
    const input = inputOf(folder, key)
    const [name, now] = [relativeReference(input.path), digestOf(dump, input)]
    if (now === then) return []
    if (now === MISSING) return `${name} is gone`
    if (then === MISSING) return `${name} is new`
    return typeof input.use === 'string' ? `${name} has changed` : `${name} has other files now`
  })
  const added = sources.filter((path) => !Object.hasOwn(digests, relativeReference(path, folder)))
  return [...new Set([...changed, ...added.map((path) => `${relativeReference(path)} is new`)])]
}

/** The files whose content counts, and all paths on which the digests depend. */
export const pathsBehind = (dump: string, digests: InputDigests) => {
  const inputs = Object.keys(digests).map((key) => inputOf(dirname(dump), key))
  return {
    files: inputs.flatMap(({ path, use }) => (use === 'content' ? path : [])),
    paths: inputs.flatMap(({ path, use }) =>
      typeof use === 'string' ? path : walk(path, use).folders,
    ),
  }
}
