/** Runs migrations that are programs, each with the object that its tool passes to `up`. */

import { readCode } from '../../files/read-text.ts'
import { InputError } from '../../engine/plan/errors.ts'
import { findImport, resolveImport } from '../../user-code/modules/resolve-import.ts'
import type { Application } from './application.ts'
import { failureOf } from './pglite.ts'

type Exports = Readonly<Record<string, unknown>>
type Up = (...given: readonly unknown[]) => unknown
type Class<Instance> = new (...given: readonly unknown[]) => Instance
/** Creates the client of a tool, and returns the function that runs one `up` with it. */
type Connect = (load: (id: string) => Exports) => (up: Up, exports: Exports) => unknown

const URL = 'postgres://postgres@postgres/postgres'

/** By the package of the tool; `words` are those that its migrations contain. */
const TOOLS: Readonly<Record<string, { readonly words: string[]; readonly connect: Connect }>> = {
  knex: {
    words: ['knex'],
    connect(load) {
      const knex = (load('knex') as unknown as Up)({ client: 'pg', connection: URL }) as {
        transaction: Up
      }
      return (up, { config }) =>
        (config as Exports | undefined)?.['transaction'] === false ? up(knex) : knex.transaction(up)
    },
  },
  kysely: {
    words: ['kysely'],
    connect(load) {
      const { Kysely, PostgresDialect } = load('kysely') as Record<string, Class<object>> & {
        Kysely: Class<object>
        PostgresDialect: Class<object>
      }
      const Pool = load('pg')['Pool'] as Class<object>
      const pool = new Pool({ connectionString: URL })
      const db = new Kysely({ dialect: new PostgresDialect({ pool }) })
      return (up) => up(db)
    },
  },
  sequelize: {
    words: ['sequelize', 'queryinterface'],
    connect(load) {
      const Sequelize = load('sequelize')['Sequelize'] as Class<{ getQueryInterface(): object }>
      const queryInterface = new Sequelize(URL, { logging: false }).getQueryInterface()
      // Umzug passes it as `context`.
      return (up) => up(Object.assign(queryInterface, { context: queryInterface }), Sequelize)
    },
  },
}

const hasUp = (value: unknown): value is Exports & { readonly up: Up } =>
  typeof (value as Exports | undefined)?.['up'] === 'function'

interface Runner {
  initialize(): Promise<unknown>
  runMigrations(options: object): Promise<unknown>
  readonly migrations: readonly object[]
  query(sql: string): Promise<readonly { readonly name: string }[]>
}

/** TypeORM orders its migrations itself, and records them, so that `migrationsRun` finds nothing to do. */
const runTypeOrm = async (
  { process, loader }: Application,
  classes: ReadonlyMap<Class<object>, string>,
  during: (file: string) => void,
): Promise<void> => {
  const [from = ''] = classes.values()
  const source = await process.call(() => {
    const { DataSource } = loader.load(resolveImport('typeorm', from, false)) as Exports
    const migrations = [...classes.keys()]
    return new (DataSource as Class<Runner>)({ type: 'postgres', url: URL, migrations })
  })
  await process.call(() => source.initialize())
  for (const migration of source.migrations.filter(hasUp)) {
    const up = migration.up.bind(migration)
    Object.assign(migration, {
      up: (runner: object) => {
        during(classes.get(migration.constructor as Class<object>) ?? from)
        return up(runner)
      },
    })
  }
  await process.call(() => source.runMigrations({ transaction: 'each' }))
}

const toolOf = (files: readonly string[]): Connect => {
  const text = files.map(readCode).join().toLowerCase()
  const installed = Object.entries(TOOLS).filter(([name]) =>
    findImport(name, files[0] ?? '', false),
  )
  const [, tool] = installed.find(([, { words }]) => words.some((one) => text.includes(one))) ?? []
  if (tool !== undefined) return tool.connect
  throw new InputError(
    'it is not one of TypeORM, knex, Kysely or Sequelize, or that package is not installed. For other tools, name the output of `pg_dump --schema-only` in `migrations`',
  )
}

/** @throws InputError with the name of the file that fails */
export const runPrograms = async (
  application: Application,
  files: readonly string[],
  nameOf: (file: string) => string,
): Promise<void> => {
  const { process, loader, module } = application
  const classes = new Map<Class<object>, string>()
  let [current = ''] = files
  let run: ReturnType<Connect> | undefined
  try {
    for (const file of files) {
      current = file
      const exports = await process.call(() => loader.load(file) as Exports)
      const migration = [exports, exports['default']].find(hasUp)
      if (migration === undefined)
        for (const value of [exports, ...Object.values(exports)])
          void (
            typeof value === 'function' &&
            hasUp(value.prototype) &&
            classes.set(value as Class<object>, file)
          )
      else {
        const connect = toolOf(files)
        await process.call(() => {
          run ??= connect((id) => loader.load(resolveImport(id, file, false)) as Exports)
          return run(migration.up.bind(migration), migration)
        })
      }
    }
    if (classes.size > 0) await runTypeOrm(application, classes, (file) => void (current = file))
  } catch (error) {
    throw new InputError(
      `the migration ${nameOf(current)} fails in PGlite: ${failureOf(error, module)}`,
    )
  }
}
