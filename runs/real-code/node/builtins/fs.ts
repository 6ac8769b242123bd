/** `fs`: programs can read the files of the project; a simulated machine has no others. */

import { host, outside } from './environment.ts'
import { withCallback } from './callback.ts'
import { acceptLogFiles } from './log-files.ts'
import { systemError } from './node-errors.ts'
import { partialModule } from './partial-modules.ts'
import { printing } from './printing.ts'
import { isEnvFile, isHiddenEnvFile } from './stated-env.ts'

type Call = (...given: readonly unknown[]) => unknown

const found = host.builtin('fs')

const FOREIGN = {
  because: 'may give a different result on another machine',
  instead: 'a file of the project',
}
const REFUSAL = {
  because: 'would change files outside of the simulation',
  instead: 'a variable, or a request to a service',
}

/** Functions that check whether a file exists. Outside of the project none does. */
const LOOKS = ['accessSync', 'lstatSync', 'realpathSync', 'statSync']
const READS = ['readFileSync', 'readdirSync', 'readlinkSync']
const GIVES_PATHS = ['realpathSync', 'readdirSync', 'readlinkSync']

/** Files of the operating system, in which programs look for the type of the machine. A simulated machine has none. */
const SYSTEM =
  /^\/(?:etc|proc|sys|dev|run|s?bin|lib(?:64)?|usr\/(?:s?bin|lib(?:64)?)|var\/(?:run|lib\/dbus))\//

const ENVIRONMENT = /[\\/]\.env[^\\/]*$/

const pathOf = (given: unknown): string =>
  given instanceof host.global.URL
    ? host.builtin('url').fileURLToPath(given, { windows: false })
    : String(given)

const fileOf = (given: unknown): string => host.view().real(pathOf(given))

/** Replaces the real paths in the result of a function that returns paths or entries of folders. */
const withShownPaths = (result: unknown): unknown => {
  const view = host.view()
  if (typeof result === 'string') return view.shown(result)
  const entries = Array.isArray(result) ? (result as readonly unknown[]) : []
  // With `recursive`, the names have the separators of the host.
  if (typeof entries[0] === 'string')
    return entries.map((name) => String(name).replaceAll(host.builtin('path').sep, '/'))
  for (const entry of entries.filter((each) => each instanceof found.Dirent)) {
    // Which of them it has depends on the version of Node.
    for (const key of ['path', 'parentPath']) {
      const folder: unknown = Reflect.get(entry, key)
      if (typeof folder === 'string')
        Object.defineProperty(entry, key, { value: view.shown(folder) })
    }
  }
  return result
}

/** Calls a function of `fs` for a file of the project. */
const callFor = (key: string, file: string, rest: readonly unknown[]): unknown => {
  try {
    const result = (Reflect.get(found, key) as Call)(file, ...rest)
    return GIVES_PATHS.includes(key) ? withShownPaths(result) : result
  } catch (error) {
    throw host.view().shownError(error)
  }
}

const missing = (key: string, path: unknown): Error =>
  systemError(key.replace('Sync', ''), 'ENOENT', `: no such file, '${pathOf(path)}'`)

const refuseForeign = (key: string, path: unknown, refusal = FOREIGN): never => {
  if (SYSTEM.test(`${pathOf(path)}/`)) throw missing(key, path)
  return host.refuse(`fs.${key}('${pathOf(path)}')`, refusal)
}

const isVisible = (file: string): boolean => {
  if (isHiddenEnvFile(file) || !host.isOfProject(file)) return false
  host.usePath(file, 'existence')
  return true
}

/** The content of an empty file, for the options of `readFile`. */
const emptyFor = (options: unknown): unknown =>
  typeof options === 'string' || (options as { encoding?: string } | undefined)?.encoding
    ? ''
    : host.global.Buffer.alloc(0)

const looking =
  (key: string): Call =>
  (path, ...rest) => {
    const file = fileOf(path)
    if (isVisible(file)) return callFor(key, file, rest)
    const options = rest[0] as { readonly throwIfNoEntry?: boolean } | undefined
    if (options?.throwIfNoEntry === false) return undefined
    throw missing(key, path)
  }

const SCRIPT = /\.(?:lua|sql)$/i

/** Git may write CRLF, which would give a script another SHA-1, and so its runs another hash. */
const withLineFeeds = (content: string | Buffer): string | Buffer =>
  typeof content === 'string'
    ? content.replaceAll('\r\n', '\n')
    : host.global.Buffer.from(content.toString('latin1').replaceAll('\r\n', '\n'), 'latin1')

/** Records that a program has listed all folders below this one. */
const noteFoldersIn = (folder: string): void => {
  for (const entry of found.readdirSync(folder, { recursive: true, withFileTypes: true }))
    if (entry.isDirectory())
      host.isOfProject(host.builtin('path').join(entry.parentPath, entry.name))
}

/** The flags of `readFile` that open a file for reading only. */
const READ_ONLY: readonly unknown[] = ['r', 'rs', 'sr', found.constants.O_RDONLY]

/** Refuses a file outside of the project only if it exists, because `dotenv` looks for a `.env` in the current folder. */
const reading =
  (key: string): Call =>
  (path, ...rest) => {
    const flag = (rest[0] as { readonly flag?: unknown } | null | undefined)?.flag ?? 'r'
    if (!READ_ONLY.includes(flag)) {
      return host.refuse(`fs.${key}('${pathOf(path)}', { flag: ${JSON.stringify(flag)} })`, REFUSAL)
    }
    const file = fileOf(path)
    // Not missing, because some programs end if `dotenv` reports an error.
    if (key === 'readFileSync' && isHiddenEnvFile(file)) return emptyFor(rest[0])
    if (host.isOfProject(file)) {
      const isDeep = (rest[0] as { readonly recursive?: boolean } | undefined)?.recursive === true
      host.usePath(file, key === 'readdirSync' ? (isDeep ? 'tree' : 'entries') : 'content')
      const content = callFor(key, file, rest)
      if (isDeep) noteFoldersIn(file)
      if (key === 'readFileSync' && isEnvFile(file)) host.readEnvFile(file)
      return key === 'readFileSync' && SCRIPT.test(file)
        ? withLineFeeds(content as string | Buffer)
        : content
    }
    // Environment variables of the real machine must not get into the simulation, not even from a file.
    const isThere = found.existsSync(file) && !ENVIRONMENT.test(file)
    if (!isThere) throw missing(key, path)
    return refuseForeign(key, path)
  }

/**
 * Libraries such as `jiti` try to create a folder for their cache, and do without it on a read-only disk. Without `recursive` the
 * call may be a lock, so it is refused.
 */
const mkdirSync: Call = (path, options) => {
  const isRecursive = (options as { readonly recursive?: boolean } | undefined)?.recursive === true
  if (!isRecursive) return host.refuse('fs.mkdirSync()', REFUSAL)
  throw systemError('mkdir', 'EROFS', `: read-only file system, '${pathOf(path)}'`)
}

const sync: Readonly<Record<string, Call>> = Object.fromEntries([
  ...LOOKS.map((key) => [key, looking(key)] as const),
  ...READS.map((key) => [key, reading(key)] as const),
  ['openSync', (path: unknown) => refuseForeign('openSync', path, REFUSAL)],
  ['existsSync', (path: unknown) => isVisible(fileOf(path)) && found.existsSync(fileOf(path))],
])

const names = [...LOOKS, ...READS].map((key) => [key, key.replace('Sync', '')] as const)

export const fsPromises = partialModule('fs/promises', {
  own: Object.fromEntries(
    names.map(([key, name]) => [
      name,
      async (...given: readonly unknown[]) => sync[key]?.(...given),
    ]),
  ),
  refusal: REFUSAL,
})

const later = Object.fromEntries(
  names.map(([key, name]) => [name, withCallback(sync[key] as Call)]),
)
for (const call of [sync['realpathSync'], later['realpath']]) {
  Object.assign(call as Call, { native: call })
}

export const fs = partialModule('fs', {
  available: ['Stats', 'Dirent'],
  own: {
    ...sync,
    ...later,
    mkdirSync,
    ...printing(REFUSAL),
    exists: (path: unknown, done: (isThere: unknown) => void) =>
      outside.setImmediate(() => done(sync['existsSync']?.(path))),
    promises: fsPromises,
  },
  refusal: REFUSAL,
})

acceptLogFiles(fs, fsPromises)
