/** Loads a compiled module with one edit in a file that it imports: a planted mistake. */

import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { fileURLToPath, pathToFileURL } from 'node:url'

/** A piece of one line of a source file, and what replaces it. */
export interface Edit {
  /** The source file, e.g. `algorithms/redis/redlock.ts`. */
  readonly file: string
  /** Must occur exactly once in the source file and in its compiled file. */
  readonly find: string
  readonly replace: string
}

/** From `dist/test/support/helpers`. */
const DIST = fileURLToPath(new URL('../../..', import.meta.url))

/** How often a piece occurs in a text. An edit is possible if it does exactly once. */
export const occurrences = (text: string, { find }: Pick<Edit, 'find'>): number =>
  text.split(find).length - 1

/** The edit does not match its file, because the source has changed. */
export class UnfitEdit extends Error {}

/** The specifier in an import or export statement, as the compiler writes it. */
const SPECIFIER = /(?<=^(?:import|export)\b[^'\n]*(?:from|(?<=^import)) ')[^']+/gm

interface CompiledFile {
  /** Its code, with whole URLs, so that it can run in any folder. */
  readonly text: string
  readonly importers: Set<string>
}

/** By URL. */
const files = new Map<string, CompiledFile>()

/** Reads a file and all that it imports from `dist`. */
const read = (url: string): CompiledFile => {
  const known = files.get(url)
  if (known !== undefined) return known
  const text = readFileSync(new URL(url), 'utf8')
    .replaceAll(SPECIFIER, (id) =>
      id.startsWith('.') ? new URL(id, url).href : import.meta.resolve(id),
    )
    .replaceAll('import.meta.url', JSON.stringify(url))
  const file = { text, importers: new Set<string>() }
  files.set(url, file)
  for (const [other] of text.matchAll(SPECIFIER))
    if (other.startsWith(pathToFileURL(DIST).href)) read(other).importers.add(url)
  return file
}

const urlOf = (path: string): string => pathToFileURL(join(DIST, path.replace(/\.ts$/, '.js'))).href

/**
 * Passes a copy of the module `entry` of `dist` to `use`. Only the edited file and those that lead to it are copied: the
 * others are loaded and optimized already.
 */
export const withEditedCopy = async <Module, Result>(
  edit: Edit,
  entry: string,
  use: (module: Module) => Result | Promise<Result>,
): Promise<Result> => {
  read(urlOf(entry))
  const edited = urlOf(edit.file)
  const count = occurrences(read(edited).text, edit)
  if (count !== 1) throw new UnfitEdit(`its piece is ${count} times in ${edit.file}`)
  const copied = new Set([edited, urlOf(entry)])
  for (const url of copied) for (const importer of read(url).importers) copied.add(importer)
  const folder = mkdtempSync(join(tmpdir(), 'locksim-edited-'))
  const copies = new Map(
    [...copied].map((url, index) => [url, pathToFileURL(join(folder, `${index}.mjs`))]),
  )
  try {
    for (const [url, copy] of copies) {
      const text = read(url).text.replaceAll(SPECIFIER, (id) => copies.get(id)?.href ?? id)
      writeFileSync(copy, url === edited ? text.replace(edit.find, () => edit.replace) : text)
    }
    return await use((await import(String(copies.get(urlOf(entry))))) as Module)
  } finally {
    rmSync(folder, { recursive: true, force: true })
  }
}
