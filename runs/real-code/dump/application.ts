/** The user's module, loaded with its `env` and `mocks` in a process that PGlite serves. */

import { InputError } from '../../engine/plan/errors.ts'
import { isScript } from '../../engine/plan/reference.ts'
import { isPackageFile } from '../../user-code/modules/package-file.ts'
import { findImport } from '../../user-code/modules/resolve-import.ts'
import { theRealm } from '../adapter/backends/index.ts'
import { EMPTY_ENV } from './make-dump.ts'
import type { Pglite } from './pglite.ts'
import { ServedProcess } from './served-process.ts'
import { UsedPaths } from './used-paths.ts'

/** An export may be a getter that throws. */
export const valuesOf = (value: unknown): readonly unknown[] => {
  try {
    return typeof value === 'object' && value !== null ? Object.values(value) : []
  } catch {
    return []
  }
}

export class Application {
  readonly database: Pglite
  readonly module: string
  readonly process: ServedProcess
  readonly loader = theRealm().modules.loader()
  readonly used = new UsedPaths()

  constructor(database: Pglite, module: string) {
    this.database = database
    this.module = module
    this.process = new ServedProcess(database)
  }

  /**
   * Loads the module, and lets it start. A start that fails is no error, because it may have missed the tables.
   *
   * @param loaded is called before anything that the module has started goes on
   * @returns what has kept it from loading
   */
  async start(loaded: () => void = () => undefined): Promise<unknown> {
    const { loader, module, process } = this
    theRealm().modules.awaiting.add(module)
    const failure = await process
      .call(() => {
        // A dump is committed, so no secret of `.env` may reach it, not even as a hash.
        theRealm().inside.setEnv({})
        loader.load(module)
        loaded()
      })
      .catch((error: unknown) => error)
    await process.settle()
    return failure
  }

  /** Loads the module for its settings, `env` and `mocks`. It must not change the database before the migrations. */
  loadAlone(): Promise<unknown> {
    return this.process.withoutServer(() => this.start())
  }

  /** Runs a step of the dump. If it fails, the error says that `.env` was empty. */
  async explaining<Result>(step: () => Promise<Result>): Promise<Result> {
    try {
      return await step()
    } catch (error) {
      if (error instanceof InputError && this.used.wantsEnvFile) error.message += `\n${EMPTY_ENV}`
      throw error
    }
  }

  /** The loaded files of the project. */
  get files(): readonly string[] {
    return this.loader.files().filter((file) => isScript(file) && !isPackageFile(file))
  }

  /** The exports of a package, if a file of the project has loaded it. */
  loadedPackage(name: string): object | undefined {
    const loaded = new Set(this.loader.files())
    const main = this.files
      .map((file) => findImport(name, file, false))
      .find((file) => file !== undefined && loaded.has(file))
    return main === undefined ? undefined : this.loader.load(main)
  }

  /** The exports of some files, and the values in exported objects such as `db` or `schema`. */
  exported(files = this.files): readonly object[] {
    const all = files.map((file) => this.loader.load(file))
    const named = all.flatMap(valuesOf)
    return [...new Set([...all, ...named, ...named.flatMap(valuesOf)])].filter(
      (value) => Object(value) === value,
    ) as object[]
  }
}
