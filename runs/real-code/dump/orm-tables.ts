/** Lets the ORM of an application create its tables. Each function returns their entities, unless that ORM is not loaded. */

import { createRequire } from 'node:module'
import type { Node } from '@babel/types'
import { nameIn } from '../../files/syntax-tree.ts'
import { InputError } from '../../engine/plan/errors.ts'
import { findImport } from '../../user-code/modules/resolve-import.ts'
import { theRealm } from '../adapter/backends/index.ts'
import { messageOf } from '../adapter/running-module.ts'
import type { Application } from './application.ts'
import { failureOf, installCommand, runSql } from './pglite.ts'
import { codeOfEntities } from './table-code.ts'
import type { Entities } from './table-code.ts'

const isOption = (node: Node, ...names: readonly string[]): boolean =>
  node.type === 'ObjectProperty' && names.includes(nameIn(node.key) ?? '')

interface Target {
  readonly target: { readonly name: string } | string
}

interface DataSource {
  readonly options: { readonly type: string; readonly entities?: object }
  readonly entityMetadatas: readonly { readonly schema?: string }[]
  readonly driver: { createSchemaBuilder(): { build(): Promise<void> } }
  initialize(): Promise<unknown>
}

interface TypeOrm {
  readonly DataSource: (new (options: object) => DataSource) & { readonly prototype: object }
  readonly EntitySchema: new () => object
  getMetadataArgsStorage(): Record<'tables' | 'columns' | 'relations', readonly Target[]>
}

/** Only `synchronize` is wanted of a data source, and the module may have replaced that method. */
const ONLY_CONNECTS = { synchronize: false, dropSchema: false, migrationsRun: false, cache: false }

/** Collects the options of data sources that nothing exports, such as those of NestJS, when they have connected. */
const watchDataSources = (application: Application, seen: Set<DataSource>): void => {
  const prototype = (application.loadedPackage('typeorm') as TypeOrm | undefined)?.DataSource
    ?.prototype as { buildMetadatas(this: DataSource): unknown } | undefined
  if (prototype === undefined) return
  const { buildMetadatas } = prototype
  prototype.buildMetadatas = function () {
    seen.add(this)
    return buildMetadatas.call(this)
  }
}

const ofTypeOrm = async (application: Application, started: readonly DataSource[]) => {
  const { process, database } = application
  const typeOrm = await process.call(() => application.loadedPackage('typeorm') as TypeOrm)
  if (typeOrm?.DataSource === undefined) return undefined
  const exported = await process.call(() => application.exported())
  const schemas = exported.filter((value) => value instanceof typeOrm.EntitySchema)
  const storage = await process.call(() => typeOrm.getMetadataArgsStorage())
  const classesOf = (rows: readonly Target[]) =>
    rows.flatMap(({ target }) => (typeof target === 'string' ? [] : [target]))
  const synchronize = async (options: object): Promise<number> => {
    const source = await process.call(
      () => new typeOrm.DataSource({ ...options, ...ONLY_CONNECTS }),
    )
    await process.call(() => source.initialize())
    for (const { schema } of source.entityMetadatas)
      if (schema !== undefined) await database.exec(`CREATE SCHEMA IF NOT EXISTS "${schema}"`)
    await process.call(() => source.driver.createSchemaBuilder().build())
    return source.entityMetadatas.length
  }
  const all = [...new Set([...started, ...exported])]
    .filter((value): value is DataSource => value instanceof typeOrm.DataSource)
    .map(({ options }) => options)
    .filter(({ type }) => type === 'postgres')
  let count = 0
  for (const options of all) count += await synchronize(options)
  const entities = [...classesOf(storage.tables), ...schemas]
  if (count === 0) await synchronize({ ...all[0], type: 'postgres', entities })
  const classes = classesOf([...storage.tables, ...storage.columns, ...storage.relations])
  const names = classes.map(({ name }) => name)
  const shapesTables = (node: Node): boolean => isOption(node, 'namingStrategy', 'entityPrefix')
  return { values: [...classes, ...schemas], names, shapesTables }
}

interface Sequelize {
  readonly models: Readonly<Record<string, object>>
  getDialect(): string
  sync(): Promise<unknown>
}

const isSequelize = (value: unknown): value is Sequelize =>
  Object.hasOwn(Object(value) as object, 'modelManager') &&
  (value as Sequelize).getDialect() === 'postgres'

const CHANGES_MODEL = ['belongsTo', 'belongsToMany', 'hasMany', 'hasOne', 'removeAttribute']

/** Other libraries have `init` and `define`, too, but with one argument, or with a callback. */
const shapesModels = (node: Node): boolean => {
  if (node.type !== 'CallExpression' || node.callee.type !== 'MemberExpression')
    return isOption(node, 'define')
  const [method = '', second] = [nameIn(node.callee.property), node.arguments[1]]
  const isDefinition =
    ['init', 'define'].includes(method) && second !== undefined && !second.type.includes('Function')
  return isDefinition || CHANGES_MODEL.includes(method)
}

const ofSequelize = async (application: Application) => {
  const { process, module } = application
  const all = await process.call(() => [
    ...new Set(
      application
        .exported()
        .map((value) => Object.getOwnPropertyDescriptor(value, 'sequelize')?.value ?? value)
        .filter(isSequelize),
    ),
  ])
  const models = Object.assign({}, ...all.map((one) => one.models)) as Sequelize['models']
  const main = findImport('sequelize', module, false)
  if (all.length === 0 || main === undefined) return undefined
  await process.call(() => {
    // The module may have replaced this method, so it comes from a second copy of the package.
    const { Model } = theRealm().modules.loader().load(main) as { Model: { sync: unknown } }
    for (const model of Object.values(models)) Object.assign(model, { sync: Model.sync })
  })
  for (const sequelize of all) await process.call(() => sequelize.sync())
  return { values: Object.values(models), names: Object.keys(models), shapesTables: shapesModels }
}

interface DrizzleKit {
  generateDrizzleJson(exports: object, id?: string, schemas?: string[], casing?: string): object
  generateMigration(before: object, after: object): Promise<readonly string[]>
}

const DRIZZLE_KIND = Symbol.for('drizzle:entityKind')
const DRIZZLE_ENUM = Symbol.for('drizzle:isPgEnum')

const kindInDrizzle = (value: object): unknown =>
  Object.hasOwn(value, DRIZZLE_ENUM)
    ? 'PgEnum'
    : Object.getOwnPropertyDescriptor(Object(value.constructor), DRIZZLE_KIND)?.value

/** drizzle-kit only turns the definitions into SQL. It reads no configuration, and does not connect. */
const ofDrizzle = async (application: Application) => {
  const { process, database, module } = application
  const exported = await process.call(() => application.exported())
  const [definitions, dialects] = await process.call(() => [
    exported.filter((value) =>
      ['PgTable', 'PgEnum', 'PgSchema', 'PgSequence'].includes(kindInDrizzle(value) as string),
    ),
    exported.filter((value) => kindInDrizzle(value) === 'PgDialect'),
  ])
  if (definitions.length === 0) return undefined
  const api = findImport('drizzle-kit/api', module, false)
  if (api === undefined)
    throw new InputError(
      `the tables of Drizzle need drizzle-kit 0.x: ${installCommand(module, ['drizzle-kit'])}`,
    )
  const kit = createRequire(module)(api) as DrizzleKit
  const convert = (dialects[0] as { casing?: { convert?: (name: string) => string } } | undefined)
    ?.casing?.convert
  const [before = {}, after = {}] = await process.call(() => {
    const casing = { a_b: 'snake_case', aB: 'camelCase' }[convert?.('a b') ?? '']
    return [{}, Object.fromEntries(definitions.entries())].map((exports) =>
      kit.generateDrizzleJson(exports, undefined, undefined, casing),
    )
  })
  const statements = await kit.generateMigration(before, after)
  await runSql(database, module, 'of drizzle-kit', statements.join('\n;'))
  return { values: definitions, names: [], shapesTables: (node: Node) => isOption(node, 'casing') }
}

/**
 * Returns the files that export or define the entities, and all code on which these depend.
 *
 * @throws InputError if an ORM fails, or the module loads none
 */
export const createOrmTables = async (application: Application) => {
  const seen = new Set<DataSource>()
  const failure = await application.start(() => watchDataSources(application, seen))
  if (failure !== undefined) throw new InputError(`the module does not load: ${messageOf(failure)}`)
  const started = [...seen]
  const found: ReturnType<typeof codeOfEntities>[] = []
  application.used.isBuilding = true
  for (const [name, create] of [
    ['`synchronize` of TypeORM', () => ofTypeOrm(application, started)],
    ['`sync` of Sequelize', () => ofSequelize(application)],
    ['drizzle-kit', () => ofDrizzle(application)],
  ] as const) {
    try {
      const entities: Entities | undefined = await create()
      if (entities !== undefined)
        found.push(await application.process.call(() => codeOfEntities(application, entities)))
    } catch (error) {
      if (error instanceof InputError) throw error
      throw new InputError(`${name} fails in PGlite: ${failureOf(error, application.module)}`)
    }
  }
  const sources = [...new Set(found.flatMap((one) => one.sources))].toSorted()
  if (sources.length === 0)
    throw new InputError('the module loads no entities of TypeORM, Sequelize or Drizzle')
  return { sources, code: new Set(found.flatMap((one) => one.code)) }
}
