/** `locksim new --real` and `--job`: writes the module that runs the user's own code or a package, and tries it. */

import { existsSync, realpathSync, rmSync } from 'node:fs'
import { basename, dirname, join, resolve } from 'node:path'
import { relativeReference } from '../../files/module-path.ts'
import { readCode } from '../../files/read-text.ts'
import { writeWhole } from '../../files/text-file.ts'
import { InputError } from '../../engine/plan/errors.ts'
import { isPathReference } from '../../engine/plan/reference.ts'
import { commandLine } from '../../engine/plan/repeat.ts'
import { fileHint, refuseMissing } from '../../user-code/load/load-locks.ts'
import { nameOfIndex } from '../../user-code/load/index-name.ts'
import { mayUseSimulatedBackend, withBackendAdvice } from '../adapter/backend-error.ts'
import { packageNameOf } from '../../user-code/modules/package-file.ts'
import { resolveImport } from '../../user-code/modules/resolve-import.ts'
import { loadingError, openPool } from '../../user-code/threads/pool.ts'
import type { Target } from './draft/draft.ts'
import { commentOn } from './draft/module-text.ts'
import { installedVersion } from '../../user-code/modules/installed.ts'
import { refuseLocks, refuseBackendClient } from './refuse.ts'
import type { WrittenModule } from './search/write-module.ts'
import { specifierOf } from './text.ts'
import { writeWithDump } from './with-dump.ts'
import type { ModuleWithDump } from './with-dump.ts'

/** The options of `locksim new --real` and `--job`. */
export interface RealLockRequest {
  /** The path of a file, or the name of a package; after `#`, the function to test. */
  readonly what: string
  /** The name of the module; by default that of the file or package. */
  readonly name?: string | undefined
  /** The folder of the module; by default that of the file, or the current folder for a package. */
  readonly folder?: string | undefined
  /** JavaScript, even if the file is TypeScript. */
  readonly javascript: boolean
  /** Whether the function is the job of an operation, and no lock. */
  readonly isJob?: boolean
  /** Ends the search; then nothing is written. */
  readonly signal?: AbortSignal
}

export interface NewRealLock extends ModuleWithDump {
  /** The path of the module from the current folder. */
  readonly file: string
  /** The next commands, in this order. */
  readonly next: readonly string[]
}

/** A target with the folder of its module, which has no name yet. */
type Source = Omit<Target, 'module' | 'chosen' | 'isJob'> & { readonly folder: string }

const SOURCE = /\.[cm]?[jt]sx?$/i

const fileTarget = async ({ what, folder, javascript }: RealLockRequest): Promise<Source> => {
  const file = resolve(what)
  refuseMissing(what, file)
  await refuseLocks(what, file)
  const own = folder ?? dirname(what)
  const typescript = !javascript && /tsx?$/i.test(file)
  return {
    what,
    file: realpathSync.native(file),
    from: specifierOf(file, resolve(own)),
    folder: own,
    typescript,
  }
}

const packageTarget = ({ what, folder = '.', javascript }: RealLockRequest): Source => {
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

const defaultName = ({ what, file }: Source): string => {
  const name = basename(what).replace(SOURCE, '')
  return name === 'index' ? nameOfIndex(file) : name
}

/** If the code hangs or uses all memory, the module that did so is left. */
const writeInThread = async (target: Target, signal?: AbortSignal): Promise<WrittenModule> => {
  const filename = new URL('./module-task.js', import.meta.url)
  const pool = openPool<Target, WrittenModule>({ filename, name: 'writeModuleTask', workers: 1 })
  signal?.addEventListener('abort', () => void pool.close())
  try {
    const ended = await pool.run(target)
    signal?.throwIfAborted()
    if ('answer' in ended) return ended.answer
    const { message } = loadingError(target.what, ended.lockError)
    const guesses = ['This is the trial that did not end. All its arguments are made up.']
    writeWhole(
      target.module,
      commentOn(guesses) + (existsSync(target.module) ? readCode(target.module) : ''),
    )
    return { steps: [], guesses, toChange: [], problem: message }
  } finally {
    await pool.close()
  }
}

/** @throws InputError for a lock on another store than Redis or PostgreSQL */
const refuseOtherStore = ({ what, file }: Source, { problem, code }: WrittenModule): void => {
  if (problem === undefined || mayUseSimulatedBackend(file)) return
  const error = withBackendAdvice(what, file, new InputError(`${what}: ${problem}`, { code }))
  if (error.code === 'other-backend') throw error
}

/**
 * Writes `<name>.sim.ts`, and `<name>.schema.sql` if it needs a dump.
 *
 * @param write searches for the module
 * @throws InputError if there is nothing to run, or the file exists; then nothing is written
 */
export const createRealLock = async (
  request: RealLockRequest,
  write = writeInThread,
): Promise<NewRealLock> => {
  const [, what = request.what, named] =
    (!existsSync(request.what) && /^(.+)#([^#/\\]*)$/.exec(request.what)) || []
  const [chosen, isJob] = [named || undefined, request.isJob === true]
  const source =
    isJob || isPathReference(what)
      ? await fileTarget({ ...request, what })
      : packageTarget({ ...request, what })
  const { folder, typescript } = source
  const name = request.name ?? defaultName(source)
  const path = join(folder, `${name}.sim.${typescript ? 'ts' : 'mjs'}`)
  const file = relativeReference(resolve(path))
  if (existsSync(path)) {
    throw new InputError(
      `${path} already exists; nothing was written. To run it: ${commandLine(['run', file])}. To write it again, delete it first. For a second one: ${commandLine(['new', `${name}-2`, isJob ? '--job' : '--real', request.what])}`,
    )
  }
  try {
    const written = await writeWithDump(
      { ...source, chosen, isJob, module: resolve(path) },
      write,
      request.signal,
    )
    refuseOtherStore(source, written)
    const next = isJob
      ? [`${commandLine(['fuzz', file])}  # after you have written the invariant`]
      : written.problem === undefined
        ? [commandLine(['run', file, '--scenario', 'gc-pause']), commandLine(['fuzz', file])]
        : [`${commandLine(['run', file])}  # after you have completed it`]
    return { ...written, file, next }
  } catch (error) {
    if (existsSync(path)) rmSync(path)
    throw error
  }
}
