/** Finds the `tsconfig.json` or `jsconfig.json` of a file, as an editor does. */

import { dirname, join, relative, resolve } from 'node:path'
import { createFilesMatcher, createPathsMatcher, findTsconfig, parseTsconfig } from 'get-tsconfig'
import type { TsConfigJsonResolved } from 'get-tsconfig'
import { readCode } from '../../files/read-text.ts'

/** Compiler options of a project. */
export type Settings = NonNullable<TsConfigJsonResolved['compilerOptions']>

interface ProjectConfig {
  readonly path: string
  readonly settings: Settings
  includes(file: string): boolean
  /** Maps an import by `paths` and `baseUrl`. */
  pathsOf(id: string): readonly string[]
}

/** Nx has one file for the editor and another for the build. */
const NAMES = ['tsconfig.json', 'jsconfig.json', 'tsconfig.app.json', 'tsconfig.lib.json']

const read = new Set<string>()

/** The files that were read as configuration, and those that would be if they were in these folders. */
export const configPathsIn = (folders: readonly string[]): readonly string[] => [
  ...read,
  ...folders.flatMap((folder) => NAMES.map((name) => join(folder, name))),
]

/** get-tsconfig reads only UTF-8, but first asks its cache for each file, also behind `extends`. */
class DecodingCache extends Map<string, string> {
  override get(key: string): string | undefined {
    const [, file] = /^readFileSync:(.*):utf8$/s.exec(key) ?? []
    if (file === undefined) return super.get(key)
    read.add(resolve(file))
    return readCode(file)
  }
}

/** Adds a file and those that it refers to. */
const addConfig = (path: string, found: Map<string, ProjectConfig>): void => {
  if (found.has(path)) return
  const config = parseTsconfig(path, new DecodingCache())
  const settings = { allowJs: path.endsWith('jsconfig.json'), ...config.compilerOptions }
  const matches = createFilesMatcher({ path, config: { ...config, compilerOptions: settings } })
  const pathsOf = createPathsMatcher({ path, config }) ?? (() => [])
  found.set(path, { path, settings, pathsOf, includes: (file) => matches(file) !== undefined })
  for (const reference of config.references ?? []) {
    const other = resolve(dirname(path), reference.path)
    addOptional(other.endsWith('.json') ? other : join(other, 'tsconfig.json'), found)
  }
}

const addOptional: typeof addConfig = (path, found) => {
  try {
    addConfig(path, found)
  } catch {
    // It may be generated, or extend a package that only another part of the project installs.
  }
}

const ofFolders = new Map<string, readonly ProjectConfig[]>()

const configsIn = (folder: string): readonly ProjectConfig[] => {
  const found = new Map<string, ProjectConfig>()
  const nearest = NAMES.flatMap((name) => findTsconfig(folder, name) ?? []).map((path) =>
    resolve(path),
  )
  for (const path of nearest.sort((one, other) => dirname(other).length - dirname(one).length))
    (path.endsWith('tsconfig.json') ? addConfig : addOptional)(path, found)
  return [...found.values()]
}

/** The configurations that may apply to a file: first those that include it, then the others above it, because a module for locksim is often in none. */
export const configsFor = (file: string): readonly ProjectConfig[] => {
  const all = ofFolders.get(dirname(file)) ?? configsIn(dirname(file))
  ofFolders.set(dirname(file), all)
  const isAbove = ({ path }: ProjectConfig): boolean =>
    !relative(dirname(path), file).startsWith('..')
  return [...new Set([...all.filter((one) => one.includes(file)), ...all.filter(isAbove)])]
}
