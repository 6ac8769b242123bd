/** `locksim new --real`: writes the module that runs the user's own code or a package, and tries it. */

import { existsSync, rmSync } from 'node:fs'
import { basename, dirname, join, resolve } from 'node:path'
import { relativeReference } from '../../files/module-path.ts'
import { InputError } from '../../plan/errors.ts'
import { isPathReference } from '../../plan/reference.ts'
import { commandLine } from '../../plan/repeat.ts'
import { fileHint, refuseMissing } from '../../load/load-locks.ts'
import { nameOfIndex } from '../../load/index-name.ts'
import {
  explainingBackends,
  mayUseSimulatedBackend,
  withBackendAdvice,
} from '../../load/backend-error.ts'
import { packageNameOf } from '../../node/loader/package-file.ts'
import { backends } from '../../real/backends/index.ts'
import { exportsOf } from '../../real/module.ts'
import { resolveImport } from '../../node/loader/resolve-import.ts'
import { adapterText, factoryText, parametersIn } from './adapter.ts'
import { clientsWanted } from './arguments.ts'
import type { AdapterOptions } from './module-head.ts'
import { usagesOf } from './usages.ts'
import { installedLibraries, librariesOfFile, librariesOfPackage } from './client-libraries.ts'
import { installedVersion } from './installed.ts'
import { tablesText } from './lock-tables.ts'
import { connectionsOf, postgresCodeOf } from './postgres-lock.ts'
import type { PostgresCode } from './postgres-lock.ts'
import { refuseLocks, refuseBackendClient } from './refuse.ts'
import { factoryOf, findLock } from './find-lock.ts'
import type { FoundLock, Source } from './find-lock.ts'
import { inLanguage, stringLiteral } from './text.ts'
import { writeBest, writeModule } from './try-module.ts'
import type { TriedModule } from './try-module.ts'

/** The options of `locksim new --real`. */
export interface RealLockRequest {
  /** The path of a file, or the name of a package. */
  readonly what: string
  /** The name of the module; by default that of the file or package. */
  readonly name?: string | undefined
  /** The folder of the module; by default that of the file, or the current folder for a package. */
  readonly folder?: string | undefined
  /** JavaScript, even if the file is TypeScript. */
  readonly javascript: boolean
}

export interface NewRealLock extends TriedModule {
  /** The path of the module from the current folder. */
  readonly file: string
  /** The next commands, in this order. */
  readonly next: readonly string[]
}

/** The file or package to run. */
interface Target {
  /** As given by the user. */
  readonly what: string
  readonly file: string
  /** The specifier by which the new module imports it. */
  readonly from: string
  /** The folder of the new module. */
  readonly folder: string
  readonly typescript: boolean
  /** Its code, if its lock is on PostgreSQL. */
  readonly postgres?: PostgresCode | undefined
}

const SOURCE = /\.[cm]?[jt]sx?$/i

const fileTarget = async ({ what, folder, javascript }: RealLockRequest): Promise<Target> => {
  const file = resolve(what)
  refuseMissing(what, file)
  await refuseLocks(what, file)
  const own = folder ?? dirname(what)
  // Compilers do not rewrite specifiers: they resolve my-lock.js to my-lock.ts.
  const imported = relativeReference(file, resolve(own)).replace(/\.([cm]?)tsx?$/i, '.$1js')
  const typescript = !javascript && /tsx?$/i.test(file)
  return { what, file, from: imported, folder: own, typescript }
}

const packageTarget = ({ what, folder = '.', javascript }: RealLockRequest): Target => {
  refuseBackendClient(what)
  let file: string
  try {
    file = resolveImport(what, join(resolve(folder), 'index.js'), true)
  } catch {
    const name = packageNameOf(what)
    throw new InputError(
      installedVersion(name, folder) === undefined
        ? `cannot find the package "${what}"${fileHint(what)}; to install it: npm install ${name}`
        : `the package ${name} is installed, but "${what}" leads to no file of it; name the file that has the lock: --real ./node_modules/${name}/…`,
    )
  }
  const typescript = !javascript && installedVersion('typescript', folder) !== undefined
  return { what, file, from: what, folder, typescript }
}

/** The first installed client library that the lock can use. */
const libraryFor = ({ what, folder }: Target, libraries: readonly string[]): string => {
  const [library] = installedLibraries(libraries, folder)
  if (library !== undefined) return library
  throw new InputError(
    `${what} needs a Redis client, and ${libraries.join(' or ')} is not installed: npm install ${libraries[0]}`,
  )
}

const skeleton = (
  { from }: Target,
  exports: object,
): string => `import * as code from ${stringLiteral(from)}

// It exports ${Object.keys(exports).join(', ') || 'nothing'}. Clients of Redis and PostgreSQL reach a simulated server, whatever host they name.

export const acquire = async (name«: string») => {
  // TODO: acquire the lock. Return the data that release needs, or false if the lock is taken
  throw new Error('acquire is not written yet')
}

export const release = async (held«: unknown») => {
  // TODO
}
`

/** @throws InputError if the module cannot import one of these packages */
const requireInstalled = (
  { what, folder }: Target,
  backend: string,
  names: readonly string[],
): void => {
  const missing = names.find((name) => installedVersion(name, folder) === undefined)
  if (missing === undefined) return
  throw new InputError(
    `${what} needs a ${backend} client, and ${missing} is not installed: npm install ${missing}`,
  )
}

/** A lock with the options of its module. */
type Candidate = readonly [lock: FoundLock, options: AdapterOptions]

const LOCK_NAME = 'my-lock'

/** One candidate for each client library to try. */
const onRedis = (target: Target, lock: FoundLock): readonly Candidate[] => {
  const { what, file, from, folder } = target
  const using = (library: string): Candidate => [lock, { from, lockName: LOCK_NAME, library }]
  if (clientsWanted(parametersIn(lock)) === 'none') return [using('ioredis')]
  const wanted = isPathReference(what)
    ? librariesOfFile(file)
    : librariesOfPackage(packageNameOf(what), file, folder)
  const others = installedLibraries(wanted, folder).slice(1)
  return [using(libraryFor(target, wanted)), ...others.map(using)]
}

/** One candidate for each way to connect. A table whose statement was not found is left to the method that creates it. */
const onPostgres = (target: Target, found: FoundLock, code: PostgresCode): readonly Candidate[] => {
  const { statements, missing } = code.tables
  const isKnown = statements.length > 0 && missing.length === 0
  const start = found.start ?? (isKnown ? undefined : found.createsTable)
  const mayCreate = start !== undefined && /create\s*table/i.test(code.source)
  const settings = tablesText({ statements, missing: mayCreate ? [] : missing })
  return connectionsOf({ ...found, start }, code).map(({ lock, library }) => {
    if (clientsWanted(parametersIn(lock)) !== 'none') {
      requireInstalled(target, backends.sql.name, library === 'knex' ? ['knex', 'pg'] : ['pg'])
    }
    return [lock, { from: target.from, lockName: LOCK_NAME, library, settings }]
  })
}

const candidatesFor = (target: Target, lock: FoundLock): readonly Candidate[] =>
  target.postgres === undefined ? onRedis(target, lock) : onPostgres(target, lock, target.postgres)

/** A lock of which only the factory is known yet. */
const unknownLockOf = (factory: Source): FoundLock => ({
  ...factory,
  acquire: { name: '', parameters: [], returned: new Set() },
  release: undefined,
  isAround: false,
  callsBack: false,
  start: undefined,
  createsTable: undefined,
})

/** The lock returned by a function such as `createLock`, which is called in a temporary module. */
const lockMade = (target: Target, exports: object, path: string): FoundLock | undefined => {
  const factory = factoryOf(exports as Readonly<Record<string, unknown>>)
  if (factory === undefined) return undefined
  const text = factoryText(...(candidatesFor(target, unknownLockOf(factory))[0] as Candidate))
  try {
    writeModule(path, inLanguage(text, false))
    const made = findLock({ lock: exportsOf(path, resolve(path))['lock'] })
    return made && { ...made, ...factory }
  } catch (error) {
    // It needs other arguments, or is not a factory.
    if (error instanceof InputError) return undefined
    throw error
  } finally {
    rmSync(path, { force: true })
  }
}

/** Candidates for the text of the module, the most likely first. */
const textsFor = (target: Target, path: string): readonly string[] => {
  const { what, file, folder } = target
  const major = Number.parseInt(installedVersion(what, folder) ?? '')
  for (const { name, templates } of Object.values(backends)) {
    const known = templates.find(
      (one) => one.name === what && [undefined, major].includes(one.major),
    )
    if (known === undefined) continue
    requireInstalled(target, name, known.needs ?? [])
    return [known.text(known.libraries ? libraryFor(target, known.libraries) : '')]
  }
  const exports = exportsOf(what, file)
  const found = findLock(exports)
  const isComplete = found !== undefined && (found.release !== undefined || found.isAround)
  const lock = isComplete ? found : (lockMade(target, exports, path) ?? found)
  if (lock === undefined) return [skeleton(target, exports)]
  return candidatesFor(target, lock).flatMap(([one, options]) =>
    (one.start === undefined ? [one] : [one, { ...one, start: undefined }]).flatMap((each) =>
      usagesOf(each).map((usage) => adapterText(each, usage, options)),
    ),
  )
}

/**
 * Writes the best module for a target.
 *
 * @throws InputError for a lock on another store than Redis or PostgreSQL; then no module is left
 */
const writeFor = async (target: Target, path: string): Promise<TriedModule> => {
  const { what, file, typescript } = target
  const texts = explainingBackends(what, file, () => textsFor(target, path))
  const tried = await writeBest(
    path,
    texts.map((text) => inLanguage(text, typescript)),
  )
  if (tried.problem === undefined || mayUseSimulatedBackend(file)) return tried
  const problem = tried.problem.replace(relativeReference(resolve(path)), what)
  const error = withBackendAdvice(what, file, new InputError(problem, { code: tried.code }))
  if (error.code !== 'other-backend') return tried
  rmSync(path, { force: true })
  throw error
}

const defaultName = ({ what, file }: Target): string => {
  const name = basename(what).replace(SOURCE, '')
  return name === 'index' ? nameOfIndex(file) : name
}

/**
 * Writes `<name>.sim.ts`, and nothing else.
 *
 * @throws InputError if there is nothing to run, or the file exists; then nothing is written
 */
export const createRealLock = async (request: RealLockRequest): Promise<NewRealLock> => {
  const target = isPathReference(request.what) ? await fileTarget(request) : packageTarget(request)
  const { what, folder, typescript } = target
  const name = request.name ?? defaultName(target)
  const path = join(folder, `${name}.sim.${typescript ? 'ts' : 'mjs'}`)
  if (existsSync(path)) {
    throw new InputError(
      `${path} already exists; nothing was written. To run it: ${commandLine(['run', relativeReference(resolve(path))])}. For a second one: ${commandLine(['new', `${name}-2`, '--real', what])}`,
    )
  }
  const postgres = postgresCodeOf(target.file)
  const { lock, problem } = await writeFor({ ...target, postgres }, path)
  const file = relativeReference(resolve(path))
  const next =
    problem === undefined
      ? [commandLine(['run', file, '--scenario', 'gc-pause']), commandLine(['fuzz', file])]
      : [`${commandLine(['run', file])}  # after you have completed it`]
  return { file, lock, problem, next }
}
