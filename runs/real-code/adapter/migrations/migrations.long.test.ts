/** The setting `migrations`. */

import { describe, expect, it } from 'vitest'
import { realModule } from '../../../../test/support/helpers/real-module.ts'
import { smallPostgres } from '../../../../test/support/helpers/small-postgres.ts'
import '../../../user-code/load/node-host.ts'
import { theRealm } from '../backends/index.ts'
import { inspectModule } from '../module.ts'

type Files = Readonly<Record<string, string>>

const CREATE = 'CREATE TABLE t (a int)'
const ALTER = 'ALTER TABLE t ADD b int DEFAULT 2'

const inspected = (files: Files, settings = "migrations: './m'", head = '') => {
  const module = `${head}\nexport const locksim = { ${settings}, tables: 'INSERT INTO t VALUES (1)' }
export const acquire = () => true, release = () => {}`
  return inspectModule('./a', realModule({ 'a.ts': module, ...files }))
}

const databaseOf = (...given: Parameters<typeof inspected>) =>
  smallPostgres(inspected(...given).declared.tables ?? '').a

const migration = (
  number: number,
  body: string,
  head = '',
): string => `import { QueryRunner, Table, TableColumn } from 'typeorm'
${head}
export class Step170000000000${number} { async up(runner: QueryRunner) { ${body} } async down(runner) { await runner.query('DROP TABLE t') } }`

const sending = (sql: string): string => `await runner.query(\`${sql}\`);`

describe('migrations', () => {
  it.each<[string, Files]>([
    ['Prisma', { 'm/10_a/migration.sql': CREATE, 'm/9_b/migration.sql': ALTER }],
    [
      'Drizzle',
      {
        'm/meta/_journal.json': '{"entries":[{"tag":"b"},{"tag":"a"}]}',
        'm/a.sql': ALTER,
        'm/b.sql': CREATE,
        'm/c.sql': CREATE,
      },
    ],
    [
      'TypeORM',
      { 'm/a.ts': migration(2, sending(ALTER)), 'm/b.ts': migration(1, sending(CREATE)) },
    ],
    [
      'numbered files',
      {
        'm/9.up.sql': CREATE,
        'm/9.down.sql': 'DROP TABLE t',
        'm/10.sql': `${ALTER}; SET search_path = ''`,
      },
    ],
  ])('of %s are executed in their order, before `tables`', (_, files) => {
    expect(databaseOf(files)('SELECT * FROM t')).toBe('1,2')
  })

  it('of TypeORM get answers, and can use its methods and the mocks of the module', () => {
    const query = databaseOf(
      {
        'm/1.ts': migration(
          1,
          "await runner.createTable(new Table({ name: 't', columns: [{ name: 'a', type: 'int' }, { name: 'old', type: 'int' }] }))",
        ),
        'm/2.ts': migration(
          2,
          `const [{ n }] = await runner.query('SELECT $1::int AS n', [first])
if (await runner.hasColumn('t', 'old')) await runner.dropColumn('t', 'old')
await runner.addColumn('t', new TableColumn({ name: 'b', type: 'int', default: n + 1 }))`,
          "import { first } from 'config'",
        ),
      },
      "migrations: './m', mocks: { config: () => ({ first: 4 }) }",
      "import 'config'",
    )
    expect(query('SELECT * FROM t')).toBe('1,5')
  })

  it('of TypeORM that read an unknown result leave only the tables that they name unusable', () => {
    const query = databaseOf({
      'm/1.ts': migration(1, sending(`${CREATE}; CREATE TABLE u (a int)`)),
      'm/2.ts': migration(
        2,
        `if ((await runner.query('SELECT * FROM pg_am')).length) ${sending('ALTER TABLE u ADD UNIQUE (a)')}`,
      ),
    })
    expect(query('SELECT * FROM t')).toBe('1')
    expect(() => query('SELECT * FROM u')).toThrow(/the table "u" with .*from m\/2.ts/)
  })

  it('exist before a top-level await, and count as files of the lock', () => {
    const head =
      "import pg from 'pg'\nawait new pg.Pool({ connectionString: 'postgres://app@db/app' }).query('SELECT a FROM t')"
    const [, files] = theRealm().modules.withFiles(() =>
      databaseOf(
        { 'm/1.sql': CREATE, 'm/2.sql': CREATE },
        "migrations: ['./m', '!./m/2.sql']",
        head,
      ),
    )
    expect(files.filter((file) => file.endsWith('.sql'))).toEqual([
      expect.stringContaining('1.sql'),
    ])
  })

  it.each<[string, Files]>([
    ['does not exist; a path starts at the folder of the module', {}],
    ['is an archive of pg_dump, not SQL; convert it', { 'm/1.sql': 'PGDMP\u0001(' }],
    ['`\\i other.sql` is a command of psql', { 'm/1.sql': '\\i other.sql' }],
    [
      'ran with the part after "-- migrate:down"',
      { 'm/1.sql': `${CREATE};\n-- migrate:down\nDROP TABLE t` },
    ],
    ['has no migrations', { 'm/notes.txt': '' }],
    ['the migration m/1.sql fails: relation "t" does not exist', { 'm/1.sql': ALTER }],
    [
      'the migration m/1.ts fails: relation "t" does not exist',
      { 'm/1.ts': migration(1, sending(ALTER)) },
    ],
    ['it exports no class with the method `up`', { 'm/1.js': 'exports.up = () => {}' }],
  ])('are refused with "%s"', (text, files) => {
    expect(() => databaseOf(files)).toThrow(text)
  })
})

describe('a folder of migrations', () => {
  const DROP = 'DROP TABLE t;'
  const FIRST = { 'm/1.sql': CREATE }
  const second = (sql: string): Files => ({ ...FIRST, 'm/2.sql': sql })

  it.each<[string, Files]>([
    ['a name that ends in "down"', { ...FIRST, 'm/002_add_cool_down.sql': ALTER }],
    ['such a name beside "up"', { 'm/1_sign_up.sql': CREATE, 'm/2_sign_down.sql': ALTER }],
    ['a comment on the undo', second(`-- Down migration: none\n${ALTER}`)],
    [
      'marks in a file of Prisma',
      {
        'm/1/migration.sql': CREATE,
        'm/2/migration.sql': `-- Up\n-- Down\n${ALTER}`,
        'm/2/down.sql': DROP,
      },
    ],
    ['the undo first', second(`-- Down Migration\n${DROP}\n-- Up Migration\n${ALTER}`)],
    ['plain marks and CRLF', second(`-- Up\r\n${ALTER};\r\n-- Down\r\n${DROP}`)],
    ['marks of goose', second(`-- +goose Up\n${ALTER};\n-- +goose Down\n${DROP}`)],
    [
      'marks of dbmate',
      second(`-- migrate:up transaction:false\n${ALTER};\n-- migrate:down\n${DROP}`),
    ],
    [
      'several pairs of marks',
      second(`-- Up\n-- Down\n${DROP}\n-- Up\n${ALTER};\n-- Down\n${DROP}`),
    ],
    ['capital letters', { ...FIRST, 'm/2.SQL': ALTER }],
    ['a rollback', { ...FIRST, 'm/02_b.sql': ALTER, 'm/rollback_2.sql': DROP }],
    ['the files of Flyway', { 'm/V1__a.sql': CREATE, 'm/U1__b.sql': DROP, 'm/R__c.sql': ALTER }],
    ['a folder for each', { 'm/1/up.sql': CREATE, 'm/1/down.sql': DROP, 'm/2/up.sql': ALTER }],
    ['a setting of psql', second(`\\set ON_ERROR_STOP on\n${ALTER}`)],
    [
      'a dump first',
      {
        ...second(ALTER),
        'm/1.sql':
          "SELECT pg_catalog.set_config('search_path', '', false); CREATE TABLE public.t (a int)",
      },
    ],
  ])('runs exactly its two migrations if it has %s', (_what, files) => {
    const { declared, inputs, warnings } = inspected(files)
    expect(smallPostgres(declared.tables ?? '').a('SELECT * FROM t')).toBe('1,2')
    expect([...inputs, ...warnings]).toEqual(['2 migrations ran'])
  })

  it.each<[string, Files]>([
    ['not run as migrations: m/old/2.sql;', { ...FIRST, 'm/old/2.sql': DROP }],
    ['not run as migrations: m/run.js;', { ...FIRST, 'm/run.js': 'function up() {}' }],
    ['not run as migrations: m/2.sql;', { 'm/1/migration.sql': CREATE, 'm/2.sql': DROP }],
    ['m/2.down.sql ran, because no file', { ...FIRST, 'm/2.down.sql': ALTER }],
    [
      'ran without the part after "-- Down migration: none"',
      second(`-- Up\n-- Down migration: none\n${ALTER}`),
    ],
  ])('warns "%s"', (text, files) => {
    expect(inspected(files).warnings).toEqual([expect.stringContaining(text)])
  })

  it.each(['./m/old', '!./m/old'])('does not warn of files that are listed as %s', (path) => {
    const files = { ...FIRST, 'm/old/2.sql': ALTER }
    expect(inspected(files, `migrations: ['./m', '${path}']`).warnings).toEqual([])
  })
})
