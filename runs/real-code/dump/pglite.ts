/** PostgreSQL in WebAssembly, from the packages of the user's project. It has one session, and no file or socket of the host. */

import { existsSync } from 'node:fs'
import { createRequire } from 'node:module'
import { dirname, join } from 'node:path'
import { statementsIn } from '#migrations'
import { InputError } from '../../engine/plan/errors.ts'
import { findImport } from '../../user-code/modules/resolve-import.ts'
import { PACKAGE_MANAGERS } from '../../commands/new/workflow-template.ts'
import { upwards } from '../../user-code/modules/package-file.ts'

const PGLITE = '@electric-sql/pglite'
const TOOLS = '@electric-sql/pglite-tools'
const PG_DUMP = `${TOOLS}/pg_dump`

/** What is needed of the class `PGlite`. */
export interface Pglite {
  exec(sql: string): Promise<unknown>
  query<Row>(sql: string): Promise<{ readonly rows: readonly Row[] }>
  execProtocolRaw(messages: Uint8Array): Promise<Uint8Array>
}

interface PgDump {
  pgDump(this: void, options: { pg: Pglite; args: readonly string[] }): Promise<Blob>
}

/** The contrib extensions that define types, functions or operators, as PGlite exports them. */
const CONTRIB = (
  'bloom btree_gin btree_gist citext cube dict_int earthdistance fuzzystrmatch hstore intarray isn lo ltree moddatetime ' +
  'pg_stat_statements pg_trgm pgcrypto seg tablefunc tcn tsm_system_rows tsm_system_time unaccent uuid_ossp'
).split(' ')

/** Extensions that have a package of their own. */
const PACKAGED: Readonly<Record<string, string>> = { vector: `${PGLITE}-pgvector` }

/** With the package manager whose lock file is nearest. */
export const installCommand = (module: string, packages: readonly string[]): string => {
  const [manager = PACKAGE_MANAGERS['package-lock.json']] = upwards(dirname(module)).flatMap(
    (folder) =>
      Object.entries(PACKAGE_MANAGERS).flatMap(([lockFile, one]) =>
        existsSync(join(folder, lockFile)) ? one : [],
      ),
  )
  return [manager.add, ...packages].join(' ')
}

/** The command that installs PGlite; undefined if the module can import it. */
export const missingPglite = (module: string): string | undefined =>
  [PGLITE, PG_DUMP].every((id) => findImport(id, module, false) !== undefined)
    ? undefined
    : installCommand(module, [PGLITE, TOOLS])

/** An extension cannot be added after the start, and an ORM creates some by itself, so it gets all that are installed. */
export const startPglite = async (module: string): Promise<Pglite> => {
  const require = createRequire(module)
  const extensions = [
    ...CONTRIB.map((name) => [name, `${PGLITE}/contrib/${name}`] as const),
    ...Object.entries(PACKAGED),
  ]
    .filter(([, id]) => findImport(id, module, false) !== undefined)
    .map(([name, id]) => [name, (require(id) as Record<string, unknown>)[name]] as const)
  const { PGlite } = require(PGLITE) as { PGlite: { create(options: object): Promise<Pglite> } }
  return PGlite.create({ extensions: Object.fromEntries(extensions) })
}

interface ServerError {
  readonly code?: string
  readonly message: string
  readonly routine?: string
}

/** "CREATE INDEX CONCURRENTLY cannot run inside a transaction block", and "unsafe use of new value" of an enum. */
const NEEDS_COMMIT = ['25001', '55P04']

/** The roles of the application's servers are created when a statement misses them. */
const execute = async (database: Pglite, sql: string, roles = new Set<string>()) => {
  try {
    await database.exec(sql)
  } catch (error) {
    await database.exec('ROLLBACK')
    const { code, message } = error as ServerError
    const [what, role = ''] = message.split('"')
    if (code !== '42704' || what !== 'role ' || roles.has(role)) throw error
    await database.exec(`CREATE ROLE "${role}"`)
    await execute(database, sql, roles.add(role))
  }
}

const executeFile = async (database: Pglite, sql: string): Promise<void> => {
  const statements = statementsIn(sql)
  if (statements.some((one) => one.startsWith('COPY ') && one.endsWith(' FROM stdin')))
    throw new Error('the rows of COPY are not read; write the file with `pg_dump --inserts`')
  try {
    await execute(database, statements.join('\n;'))
  } catch (error) {
    if (!NEEDS_COMMIT.includes((error as ServerError).code ?? '')) throw error
    for (const statement of statements) await execute(database, statement)
  }
  // A migration may begin a transaction that its tool commits.
  await database.exec('COMMIT')
}

/** The message of an error, with the package that has a missing extension. */
export const failureOf = (error: unknown, module: string): string => {
  const { message, text } = Object(error) as { message?: string; text?: string }
  const said = text ?? message ?? String(error)
  const [, id] =
    Object.entries(PACKAGED).find(([name]) => said.includes(`"${name}" is not available`)) ?? []
  return id === undefined ? said : `${said}; install it with \`${installCommand(module, [id])}\``
}

/**
 * Runs the SQL of one file, in one transaction if PostgreSQL allows that.
 *
 * @throws InputError with the name of the file
 */
export const runSql = (database: Pglite, module: string, name: string, sql: string) =>
  executeFile(database, sql).catch((error: unknown) => {
    throw new InputError(`the migration ${name} fails in PGlite: ${failureOf(error, module)}`)
  })

/** The tables and their rows, and the settings that a dump leaves out. */
export const dumpOf = async (database: Pglite, module: string) => {
  for (const sql of ['ROLLBACK', 'DISCARD ALL']) await database.exec(sql)
  const column = async (sql: string) =>
    (await database.query<{ text: string }>(sql)).rows.map(({ text }) => text)
  const tables = await column(
    `SELECT relname AS text FROM pg_class WHERE relkind IN ('r', 'p', 'v', 'm') AND relnamespace::regnamespace::text NOT IN ('pg_catalog', 'information_schema')`,
  )
  const settings = await column('SELECT unnest(setconfig) AS text FROM pg_db_role_setting')
  const { pgDump } = createRequire(module)(PG_DUMP) as PgDump
  const args = ['--no-owner', '--no-privileges', '--no-comments']
  const text = await (await pgDump({ pg: database, args })).text()
  // Without the comments of pg_dump, which have its version.
  return { tables, settings, sql: `${statementsIn(text).join(';\n\n')};\n` }
}
