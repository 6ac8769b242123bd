/** `new --real` for differently written locks on PostgreSQL. */

import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { afterAll, describe, expect, it } from 'vitest'
import { projectWith } from '../../../test/support/helpers/project-with.ts'
import { newModule } from '../../../test/support/helpers/new-module.ts'

const top = mkdtempSync(join(tmpdir(), 'locksim-postgres-'))
afterAll(() => rmSync(top, { recursive: true, force: true }))

type Files = Readonly<Record<string, string>>

/** Writes the module for `lock.ts`, or for a package. */
const create = async (what: Files | string, packages = ['pg', 'knex', 'advisory-lock']) => {
  const folder = projectWith(top, packages)
  const files = { 'package.json': '{}', ...(typeof what === 'string' ? {} : what) }
  for (const [name, text] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, name)), { recursive: true })
    writeFileSync(join(folder, name), text)
  }
  const { file, problem } = await newModule({
    what: typeof what === 'string' ? what : join(folder, 'lock.ts'),
    folder,
  })
  return { problem, text: readFileSync(file, 'utf8') }
}

const LEASE = `export class Lease {
  constructor(private readonly db, private readonly table = 'leases') {}
  async acquire(name: string, owner: string) {
    const { rowCount } = await this.db.query(
      \`INSERT INTO \${this.table} AS l VALUES ($1, $2, now() + interval '10 seconds')
       ON CONFLICT (name) DO UPDATE SET owner = $2, until = excluded.until WHERE l.until < now()\`,
      [name, owner],
    )
    return rowCount === 1
  }
  release(name: string, owner: string) {
    return this.db.query(\`DELETE FROM \${this.table} WHERE name = $1 AND owner = $2\`, [name, owner])
  }
}`
const COLUMNS = '(name text PRIMARY KEY, owner text, until timestamptz)'
const withMethod = (method: string): string => LEASE.replace('  async acquire', `${method}\n$&`)

const LOCKS: readonly (readonly [what: string, files: Files, written: string])[] = [
  [
    'a class that takes a pool, and returns the client that it has checked out',
    {
      'lock.ts': `import type { Pool, PoolClient } from 'pg'
export class Advisory {
  constructor(private readonly pool: Pool) {}
  async acquire(name: string) {
    const client = await this.pool.connect()
    await client.query('SELECT pg_advisory_lock(hashtext($1))', [name])
    return client
  }
  async release(client: PoolClient, name: string) {
    await client.query('SELECT pg_advisory_unlock(hashtext($1))', [name])
    client.release()
  }
}`,
    },
    'lock.release(value, name)',
  ],
  [
    'functions that take a connected client and a number',
    {
      'lock.ts': `export const tryLock = async (db, lockId: number) =>
  (await db.query('SELECT pg_try_advisory_lock($1) AS ok', [lockId])).rows[0].ok
export const unlock = (db, lockId: number) => db.query('SELECT pg_advisory_unlock($1)', [lockId])`,
    },
    'tryLock(client, 4242)',
  ],
  [
    'a class that takes a connection string',
    {
      'lock.ts': `import { Client } from 'pg'
export class Mutex {
  constructor(private readonly connectionString: string) {}
  async withLock(work: () => Promise<void>) {
    const client = new Client({ connectionString: this.connectionString })
    await client.connect()
    await client.query('SELECT pg_advisory_lock(7)')
    await work().finally(() => client.end())
  }
}`,
    },
    `new Mutex('postgres://app@postgres/app')`,
  ],
  [
    'a class that creates its pool from a configuration',
    {
      'lock.ts': `import pg from 'pg'
${withMethod(`setup() { return this.db.query('CREATE TABLE leases ${COLUMNS}') }`).replace(
  /private readonly db(.*)\{\}/,
  'config$1{ this.db = new pg.Pool(config) }',
)}`,
    },
    `new Lease({ connectionString: 'postgres://app@postgres/app' })`,
  ],
  [
    'a class whose table is in the migrations',
    {
      'lock.ts': LEASE,
      'migrations/1.sql': `-- Up Migration\n-- Don't copy this one.\nCREATE TABLE users (id int);
CREATE TABLE leases ${COLUMNS};\n-- Down Migration\nDROP TABLE leases;`,
    },
    `migrations: './migrations'`,
  ],
  [
    'a class whose table is in a single file, with an enum and a sequence',
    {
      'lock.ts': LEASE,
      'db/schema.sql': `CREATE TYPE kind AS ENUM ('a'); CREATE SEQUENCE numbers;
CREATE TABLE leases ${COLUMNS.replace(')', `, kind kind DEFAULT 'a', n int DEFAULT nextval('numbers'))`)}`,
    },
    `migrations: './db/schema.sql'`,
  ],
  [
    'a class whose table is in a script for psql that creates its database',
    {
      'lock.ts': LEASE,
      'init.sql': `CREATE DATABASE app;\n\\connect app\nCREATE TABLE public."leases" ${COLUMNS}`,
    },
    `migrations: './init.sql'`,
  ],
  [
    'a class whose table gets its key in the second of two numbered files',
    {
      'lock.ts': LEASE,
      'db/01-tables.sql': `CREATE TABLE leases ${COLUMNS.replace(' PRIMARY KEY', '')}`,
      'db/02-keys.sql': 'ALTER TABLE leases ADD PRIMARY KEY (name)',
    },
    `migrations: './db'`,
  ],
  [
    'a class whose source creates its table, and the table to which that refers',
    {
      'lock.ts': `${LEASE}
export const SCHEMA = 'CREATE TABLE teams (id int PRIMARY KEY); CREATE TABLE leases ${COLUMNS.replace(')', ', team int REFERENCES teams)')}'`,
    },
    'CREATE TABLE teams',
  ],
  [
    'a class that overwrites the row of the holder, which is for `fuzz` to report',
    {
      'lock.ts': LEASE.replace(' WHERE l.until < now()', ''),
      'schema.sql': `CREATE TABLE leases ${COLUMNS}`,
    },
    'if (!value) return undefined',
  ],
  [
    'the one of two locks that the project calls, and offers the other',
    {
      'lock.ts': `export const lockKeyFor = (name: string) => name.length
export const withOldLock = (knex, work) => knex.transaction((trx) => trx.raw('SELECT pg_advisory_xact_lock(1)').then(() => work()))
export const withNewLock = (knex, work) => knex.transaction((trx) => trx.raw('SELECT pg_advisory_xact_lock(2)').then(() => work()))`,
      'app.ts': `import { withNewLock } from './lock'\nexport const run = (knex) => withNewLock(knex, async () => {})`,
    },
    'as in #withOldLock',
  ],
  [
    'a class whose method builds the statement for its table',
    {
      'lock.ts': withMethod(
        `migrate() { return this.db.query(['CREATE TABLE IF NOT EXISTS', 'leases', '${COLUMNS}'].join(' ')) }`,
      ),
    },
    'lock.migrate()',
  ],
  [
    'a function that takes knex',
    {
      'lock.ts': `export const withLock = (knex, name: string, work) =>
  knex.transaction(async (trx) => {
    await trx.raw('SELECT pg_advisory_xact_lock(hashtext(?))', [name])
    return work()
  })`,
    },
    'ownWithLock(db, name, work)',
  ],
]

describe('new --real for a lock on PostgreSQL', () => {
  it.each(LOCKS)('writes a module that runs for %s', async (_what, files, written) => {
    const { problem, text } = await create(files)
    expect(text).toContain(written)
    expect(text).not.toContain('TODO')
    expect(problem).toBeUndefined()
  })

  it('names a table that it cannot find, and marks its place', async () => {
    const { problem, text } = await create({ 'lock.ts': LEASE })
    expect(text).toContain('-- TODO: CREATE TABLE leases (…);')
    expect(problem).toContain('the table leases does not exist; create it with')
  })

  it.each([
    ['migrations that do not load', 'migrations/1.sql', 'DROP TABLE users;'],
    ['a script for psql that includes another', 'init.sql', '\\i users.sql\n'],
  ])('asks for a dump, and copies no statement, from %s', async (_what, file, start) => {
    const sql = `${start}CREATE TABLE leases ${COLUMNS}`
    const { problem, text } = await create({ 'lock.ts': LEASE, [file]: sql })
    expect(text).toContain('-- TODO: CREATE TABLE leases (…);')
    expect(problem).toContain('a dump needs PGlite')
  })

  it('says that a query found no row, and leaves gaps for what no run could show', async () => {
    const { problem, text } = await create({
      'lock.ts': `export const lockSeat = async (pool, seat, guest) =>
  (await pool.query('UPDATE seats SET guest = $2 WHERE id = $1 AND guest IS NULL', [seat, guest])).rowCount === 1
export const unlockSeat = (pool, seat) => pool.query('UPDATE seats SET guest = NULL WHERE id = $1', [seat])`,
      'schema.sql': 'CREATE TABLE seats (id serial PRIMARY KEY, guest text)',
    })
    expect(problem).toContain(`found no row in seats. If the lock needs one, add it with \`tables:`)
    expect(text).toContain('-- TODO: INSERT INTO seats (…) VALUES (…);')
    expect(text).toContain('const guest = TODO')
    expect(text).toContain('unlockSeat(pool, seat)')
  })

  it('asks for the file with the lock in place of the client itself', async () => {
    await expect(create('pg')).rejects.toThrow('pg is a client of PostgreSQL, not a lock')
  })

  it('asks for pg if the lock takes a pool', async () => {
    expect((await create({ 'lock.ts': LEASE }, [])).problem).toContain('npm install pg')
  })
})
