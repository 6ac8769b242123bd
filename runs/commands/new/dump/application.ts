/** The user's module, loaded with its `env` and `mocks` in a process that PGlite serves. */

import type { Node } from '@babel/types'
import { nameIn, nodesIn, parseFile } from '../../../files/syntax-tree.ts'
import { isScript } from '../../../engine/plan/reference.ts'
import { isPackageFile } from '../../../user-code/node/loader/package-file.ts'
import { findImport } from '../../../user-code/node/loader/resolve-import.ts'
import { theRealm } from '../../../user-code/real/backends/index.ts'
import type { Pglite } from './pglite.ts'
import { ServedProcess } from './served-process.ts'

/** An export may be a getter that throws. */
const valuesOf = (value: unknown): readonly unknown[] => {
  try {
    return typeof value === 'object' && value !== null ? Object.values(value) : []
  } catch {
    return []
  }
}

/** The name of the class that a node declares, or of the model that it defines. */
const definedBy = (node: Node): string | undefined => {
  if (node.type === 'ClassDeclaration') return nameIn(node.id)
  if (node.type !== 'CallExpression' || node.callee.type !== 'MemberExpression') return undefined
  return nameIn(node.callee.property) === 'define' ? nameIn(node.arguments[0]) : undefined
}

export class Application {
  readonly database: Pglite
  readonly module: string
  readonly process: ServedProcess
  readonly loader = theRealm().modules.loader()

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

  /** The files that export one of these values, or define a class or a model with one of these names. */
  filesWith(values: readonly unknown[], names: readonly string[]): readonly string[] {
    return this.files.filter((file) => {
      const exports = this.loader.load(file)
      return (
        [exports, ...valuesOf(exports)].some((value) => values.includes(value)) ||
        nodesIn(parseFile(file)).some((node) => names.includes(definedBy(node) ?? ''))
      )
    })
  }
}
