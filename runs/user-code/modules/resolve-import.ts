/** Finds the file of an import: packages as in Node, files of the project as in TypeScript. */

import { realpathSync, statSync } from 'node:fs'
import { createRequire, isBuiltin } from 'node:module'
import { basename, dirname, extname, join, resolve as resolvePath } from 'node:path'
import { fileURLToPath } from 'node:url'
import { createJiti } from '../../files/jiti.ts'
import { hasMark, manifestOfProject, readManifest } from '../../files/manifest.ts'
import { isPackageFile } from './package-file.ts'
import { configsFor } from './project-config.ts'
import { escaped } from '../../engine/plan/regexp.ts'

const EXTENSIONS = ['.ts', '.tsx', '.mts', '.cts', '.js', '.jsx', '.mjs', '.cjs', '.json']
/** Source files that an extension can mean if nothing is compiled yet. */
const SOURCES: Readonly<Record<string, readonly string[]>> = {
  '.js': ['.ts', '.tsx', '.jsx'],
  '.jsx': ['.tsx'],
  '.mjs': ['.mts'],
  '.cjs': ['.cts'],
}

const isFile = (path: string): boolean =>
  statSync(path, { throwIfNoEntry: false })?.isFile() === true

/** The file that TypeScript finds for a path, which may lack its extension or have that of the compiled file. */
export const fileAt = (path: string): string | undefined => {
  const extension = extname(path)
  const bare = path.slice(0, path.length - extension.length)
  const found = [
    path,
    ...(SOURCES[extension] ?? []).map((source) => bare + source),
    ...EXTENSIONS.map((each) => path + each),
    ...EXTENSIONS.map((each) => join(path, `index${each}`)),
  ].find(isFile)
  // Where the case of letters does not count, only the native function gives a file one name.
  return found === undefined ? undefined : realpathSync.native(found)
}

const aliasedBy = (id: string, from: string): readonly string[] =>
  configsFor(from).flatMap((config) => config.pathsOf(id))

/** The conditions in `imports` under which a compiler or Node finds a file. */
const CONDITIONS = /^(?:node|import|require|default|\d+)$/

const targetsIn = (value: unknown): readonly string[] =>
  typeof value === 'string'
    ? [value]
    : Object.entries(value ?? {}).flatMap(([name, inner]) =>
        CONDITIONS.test(name) ? targetsIn(inner) : [],
      )

/** The paths for `#name` by `imports` in `package.json`, the most specific pattern first. */
const subpathsOf = (id: string, from: string): readonly string[] => {
  const { folder } = packageOf(dirname(from))
  const { imports = {} } = manifestOfProject(folder)
  const fixedLength = (key: string): number => `${key}*`.indexOf('*')
  for (const key of Object.keys(imports).sort(
    (one, other) => fixedLength(other) - fixedLength(one),
  )) {
    const found = new RegExp(`^${key.split('*').map(escaped).join('(.+)')}$`).exec(id)
    if (found !== null)
      return targetsIn(imports[key]).map((target) => join(folder, target.split('*').join(found[1])))
  }
  return []
}

const firstFileAt = (paths: readonly string[]): string | undefined =>
  paths.map(fileAt).find((each) => each !== undefined)

/** Whether an import names a file, and not a package or an alias. */
export const isPath = (id: string): boolean => /^(?:\.{0,2}\/|\.{1,2}$|[a-z]:[\\/])/i.test(id)

/** `./scripts/` and `..` mean a folder, even if `scripts.js` is beside it. */
const namesFolder = (path: string): boolean => /(?:^|[\\/])\.{0,2}$/.test(path)

/** Resolves a package as for `import`. */
const byImport = (id: string, from: string): string => {
  // One per importing file, because it also searches next to that file, which must not be one of locksim's.
  const look = (start: string): string | undefined =>
    createJiti(start).esmResolve(id, { conditions: ['node', 'import'], try: true })
  const { folder, isMarked } = packageOf(dirname(from))
  // jiti cannot parse a package.json with a byte order mark, but for a file in node_modules it does not read it.
  const inModules = isMarked ? look(join(folder, 'node_modules', basename(from))) : undefined
  const found = inModules ?? look(from)
  if (found === undefined) {
    const error = new Error(`Cannot find package '${id}' imported from ${from}`)
    throw Object.assign(error, { code: 'ERR_MODULE_NOT_FOUND' })
  }
  return found.startsWith('file:') ? fileURLToPath(found) : found
}

/** @param place the `package.json` in an error of Node 20, or the folder that later versions name instead */
const hasExports = (place: string): boolean =>
  manifestOfProject(isFile(place) ? dirname(place) : place).exports !== undefined

/**
 * Finds the file behind an import.
 *
 * @param isImport whether to resolve for `import` or `require`: packages may have different files for them
 * @throws the same error as Node if there is none
 */
export const resolveImport = (id: string, from: string, isImport: boolean): string => {
  const path = id.startsWith('file:') ? fileURLToPath(id) : id
  if (isPath(path)) {
    const target = resolvePath(dirname(from), path)
    const found = fileAt(namesFolder(path) ? join(target, 'index') : target)
    if (found !== undefined) return found
  } else if (!isPackageFile(from)) {
    const found = firstFileAt(aliasedBy(path, from))
    if (found !== undefined) return found
  }
  const targets = path.startsWith('#') ? subpathsOf(path, from) : []
  // Node finds a target that exists. TypeScript also finds its source.
  const source = targets.some(isFile) ? undefined : firstFileAt(targets)
  if (source !== undefined) return source
  if (isImport) return byImport(path, from)
  try {
    return createRequire(from).resolve(path)
  } catch (error) {
    const { code, path: place } = error as NodeJS.ErrnoException
    // A package only for `import`, which works with TypeScript as well.
    if (code === 'ERR_PACKAGE_PATH_NOT_EXPORTED') return byImport(path, from)
    // Vitest adds the condition `development`, for which some packages name sources that they do not publish.
    if (code === 'MODULE_NOT_FOUND' && place !== undefined && hasExports(place))
      return byImport(path, from)
    throw error
  }
}

/** The same, but undefined if there is no such file, as for a module of Node. */
export const findImport = (id: string, from: string, isImport: boolean): string | undefined => {
  try {
    const file = isBuiltin(id) ? undefined : resolveImport(id, from, isImport)
    return file !== undefined && isFile(file) ? file : undefined
  } catch {
    return undefined
  }
}

/** Where the file of a path or an alias would be. */
export const pathsMeant = (id: string, from: string): readonly string[] => {
  if (isPath(id)) return [resolvePath(dirname(from), id)]
  return isPackageFile(from) ? [] : aliasedBy(id, from)
}

/** The package that a file belongs to. */
export interface Package {
  readonly folder: string
  /** The module type that its `package.json` declares for `.js` files. */
  readonly type: string | undefined
  /** Whether its `package.json` has a byte order mark. */
  readonly isMarked: boolean
  /** Whether it is the top of a monorepo. */
  readonly hasWorkspaces: boolean
}

const packages = new Map<string, Package>()

/** Finds the nearest `package.json`; without one, the package is the outermost folder below the root. */
export const packageOf = (folder: string): Package => {
  const known = packages.get(folder)
  if (known !== undefined) return known
  const file = join(folder, 'package.json')
  let found: Package
  if (isFile(file)) {
    const { type, workspaces } = readManifest(file)
    const hasWorkspaces = workspaces !== undefined || isFile(join(folder, 'pnpm-workspace.yaml'))
    found = { folder, type, isMarked: hasMark(file), hasWorkspaces }
  } else {
    const above = dirname(folder)
    const outer = above === folder ? undefined : packageOf(above)
    found =
      outer === undefined || isRoot(outer.folder)
        ? { folder, type: undefined, isMarked: false, hasWorkspaces: false }
        : outer
  }
  packages.set(folder, found)
  return found
}

const isRoot = (folder: string): boolean => dirname(folder) === folder
