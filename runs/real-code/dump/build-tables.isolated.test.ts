/** The tools of an application create its tables in PGlite. It starts once, because that takes seconds. */

import { once } from 'node:events'
import { existsSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { createServer } from 'node:net'
import type { AddressInfo } from 'node:net'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { setFlagsFromString } from 'node:v8'
import { beforeAll, describe, expect, it } from 'vitest'
import { writeIn } from '../../../test/packages/clients/prisma-engine/generate.ts'
import { projectWith } from '../../../test/support/helpers/project-with.ts'
import { checkFresh, dumpText, headerOf } from '../adapter/migrations/dump-file.ts'
import type { DumpHeader, DumpSource } from '../adapter/migrations/dump-file.ts'
import { APPLICATIONS } from '../../../test/support/helpers/dump-applications.ts'
import { buildTables } from './build-tables.ts'
import { V8_FLAGS } from './make-dump.ts'
import { dumpOf, startPglite } from './pglite.ts'
import type { Pglite } from './pglite.ts'

const PACKAGES = 'pg postgres typeorm sequelize knex kysely drizzle-orm drizzle-kit dotenv'.split(
  ' ',
)
const MIGRATIONS: DumpSource = { from: 'migrations', paths: ['./m'] }
const ENTITIES: DumpSource = { from: 'entities', paths: [] }

let database: Pglite

beforeAll(async () => {
  for (const flag of V8_FLAGS) setFlagsFromString(flag)
  database = await startPglite(import.meta.filename)
}, 240_000)

const built = async (source: DumpSource, files: Record<string, string>, prisma = 'prisma6') => {
  await database.exec('ROLLBACK; RESET ALL; DROP SCHEMA public CASCADE; CREATE SCHEMA public')
  const folder = projectWith(tmpdir(), [...PACKAGES, `prisma=${prisma}`])
  writeIn(folder, { 'package.json': '{}', 'app.sim.ts': `import './app'`, 'app.ts': '', ...files })
  const [module, dump] = [join(folder, 'app.sim.ts'), join(folder, 'app.schema.sql')]
  const made = await buildTables(database, module, source, folder)
  const dumped = await dumpOf(database, import.meta.filename)
  writeFileSync(dump, dumpText(dump, made.source, dumped.sql, made.inputs))
  /** The error after a line is added to a file, which may be new; undefined if the dump stays fresh. */
  const staleAfter = (name: string): string | undefined => {
    const path = join(folder, name)
    const before = existsSync(path) ? readFileSync(path, 'utf8') : undefined
    writeIn(folder, { [name]: `${before ?? ''}\nexport const up = () => {}` })
    try {
      return void checkFresh(dump, headerOf(dump) as DumpHeader, module)
    } catch (error) {
      return (error as Error).message
    } finally {
      if (before === undefined) rmSync(path)
      else writeFileSync(path, before)
    }
  }
  return { ...made, ...dumped, paths: made.source.paths, staleAfter }
}

describe('migrations in SQL', () => {
  it('get extensions and roles, and a commit where PostgreSQL needs one', async () => {
    const { sql, settings } = await built(MIGRATIONS, {
      'm/1.sql': `CREATE EXTENSION citext; CREATE TYPE kind AS ENUM ('a'); CREATE TABLE jobs (id citext, kind kind);
        GRANT SELECT ON jobs TO reader; ALTER DATABASE postgres SET lock_timeout = '3s'`,
      'm/2.sql': `ALTER TYPE kind ADD VALUE 'b'; INSERT INTO jobs VALUES ('x', 'b'); CREATE UNIQUE INDEX CONCURRENTLY one ON jobs (id)`,
    })
    expect(sql).toContain(`INSERT INTO public.jobs VALUES ('x', 'b');`)
    expect(sql).toContain('CREATE UNIQUE INDEX one ON public.jobs')
    expect(settings).toEqual(['lock_timeout=3s'])
  })

  it.each([
    ['ALTER TABLE jobs ADD a int', 'relation "jobs" does not exist'],
    ['CREATE EXTENSION vector', 'install it with `npm install -D @electric-sql/pglite-pgvector`'],
    ['COPY jobs FROM stdin;\n1\n\\.', 'pg_dump --inserts'],
  ])('are named if they fail: %s', async (sql, error) => {
    const building = built(MIGRATIONS, { 'm/1.sql': 'SELECT 1', 'm/2.sql': sql })
    await expect(building).rejects.toThrow('m/2.sql fails in PGlite: ')
    await expect(building).rejects.toThrow(error)
  })
})

describe('migrations that are programs', () => {
  it.each([
    ['knex', `export const up = (knex) => knex.schema.createTable('jobs', (t) => t.integer('id'))`],
    [
      'Kysely',
      `import type { Kysely } from 'kysely'
       export const up = (db: Kysely<any>) => db.schema.createTable('jobs').addColumn('id', 'integer').execute()`,
    ],
    [
      'Sequelize',
      `module.exports = { up: (queryInterface, { INTEGER }) => queryInterface.createTable('jobs', { id: INTEGER }) }`,
    ],
    [
      'TypeORM',
      `export class Jobs1700000000000 { up(runner) { return runner.query('CREATE TABLE jobs (id int)') } }`,
    ],
  ])('run with %s', async (_, text) => {
    expect((await built(MIGRATIONS, { 'm/1.ts': text })).tables).toContain('jobs')
  })

  it('are named if they throw', async () => {
    const text = `export const up = (knex) => knex('jobs').insert({ id: 1 })`
    await expect(built(MIGRATIONS, { 'm/1.ts': text })).rejects.toThrow(
      /m\/1\.ts fails in PGlite: .*relation "jobs" does not exist/,
    )
  })
})

describe('the tables of an ORM', () => {
  it('come from a data source that nothing exports, which never reaches the server that it names', async () => {
    let connections = 0
    const server = createServer((socket) => void (connections++, socket.destroy()))
    await once(server.listen(0, '127.0.0.1'), 'listening')
    const { port } = server.address() as AddressInfo
    const { sql, paths } = await built(ENTITIES, {
      'tsconfig.json': '{ "compilerOptions": { "experimentalDecorators": true } }',
      'room.ts': `import { Entity, PrimaryGeneratedColumn } from 'typeorm'
        @Entity('rooms') export class Room { @PrimaryGeneratedColumn('uuid') id: string }`,
      'app.ts': `import { DataSource } from 'typeorm'
        import { Room } from './room'
        new DataSource({ type: 'postgres', host: '127.0.0.1', port: ${port}, entities: [Room], entityPrefix: 'own_' }).initialize()
        fetch('http://127.0.0.1:${port}')`,
    }).finally(() => server.close())
    expect(sql).toContain('CREATE TABLE public.own_rooms')
    expect(paths).toEqual(['./room.ts'])
    expect(connections).toBe(0)
  })

  it('come from the models of Sequelize, although the module has turned `sync` off', async () => {
    const { tables, paths } = await built(ENTITIES, {
      'app.sim.ts': `import { Model } from 'sequelize'\nimport './app'\nObject.assign(Model, { sync: async () => {} })`,
      'user.js': `module.exports = (sequelize) => sequelize.define('User', {})`,
      'app.ts': `import { Sequelize } from 'sequelize'
        export const sequelize = new Sequelize('postgres://app@postgres/app')
        require('./user.js')(sequelize)`,
    })
    expect({ tables, paths }).toEqual({ tables: ['Users'], paths: ['./user.js'] })
  })

  it('come from drizzle-kit, with the casing of the client', async () => {
    const { sql, paths } = await built(ENTITIES, {
      'schema.ts': `import { pgEnum, pgTable } from 'drizzle-orm/pg-core'
        export const kind = pgEnum('kind', ['a'])
        export const users = pgTable('users', { userKind: kind() })`,
      'app.ts': `import { drizzle } from 'drizzle-orm/postgres-js'
        import './schema'
        export const db = drizzle('postgres://app@postgres/app', { casing: 'snake_case' })`,
    })
    expect(sql).toContain('user_kind public.kind')
    expect(paths).toEqual(['./schema.ts'])
  })

  const PRISMA: DumpSource = { from: 'prisma', paths: ['./schema.prisma'] }
  const SCHEMA = {
    'schema.prisma': `datasource db {\n provider = "postgresql"\n url = env("DATABASE_URL")\n}\nmodel Note {\n id Int @id\n}`,
    'prisma.config.ts': `throw new Error('the configuration of the project was loaded')`,
  }

  it('come from the command line of Prisma 6', async () => {
    expect((await built(PRISMA, SCHEMA)).tables).toEqual(['Note'])
  })

  it('are left to the user if Prisma has only its native engine', async () => {
    await expect(built(PRISMA, SCHEMA, 'prisma')).rejects.toThrow(
      /npx prisma migrate diff --from-empty --to-schema \S+schema\.prisma --script --output /,
    )
  })
})

describe('a dump', () => {
  it.each(Object.entries(APPLICATIONS))(
    'is stale after an edit of all that has built its tables, and of nothing else: %s',
    async (_, { from, files, stale, fresh }) => {
      const { staleAfter } = await built(from === 'entities' ? ENTITIES : MIGRATIONS, files)
      for (const [name, named = name] of stale.map((one) => one.split(' in ')))
        expect.soft(staleAfter(name as string) ?? `${name} is ignored`).toContain(`/${named} `)
      for (const name of [...fresh, 'app.sim.ts', 'README.md'])
        expect.soft(staleAfter(name), name).toBeUndefined()
    },
  )

  const SEED = `export const up = (knex) =>
    knex.raw(\`CREATE TABLE users AS SELECT '\${process.env.ADMIN_PASSWORD ?? 'none'}'::text AS password\`)`
  const SECRET = 'ADMIN_PASSWORD=madeUp4Admin'

  it.each([
    ['a migration', { 'm/1.ts': `import 'dotenv/config'\n${SEED}` }],
    ['the application', { 'm/1.ts': SEED, 'app.ts': `import 'dotenv/config'` }],
    ['Node', { 'm/1.ts': `process.loadEnvFile()\n${SEED}` }],
    ['another name', { 'm/1.ts': `require('dotenv').config({ path: 'vars' })\n${SEED}` }],
  ])('has nothing of a `.env` file that is read by %s', async (_, files) => {
    const made = await built(MIGRATIONS, { ...files, '.env': SECRET, vars: SECRET })
    expect(made.sql).toContain(`VALUES ('none')`)
    expect(made.wantsEnvFile).toBe(true)
    expect([made.staleAfter('.env'), made.staleAfter('vars')]).toEqual([undefined, undefined])
  })

  it('gets the variables of `locksim.env`', async () => {
    const module = `export const locksim = { env: { ADMIN_PASSWORD: 'stated' } }`
    const { sql } = await built(MIGRATIONS, { 'app.sim.ts': module, 'm/1.ts': SEED })
    expect(sql).toContain(`VALUES ('stated')`)
  })

  it('says that `.env` was empty if the application needs it', async () => {
    const app = `import 'dotenv/config'\nif (!process.env.ADMIN_PASSWORD) throw new Error('no password')`
    await expect(built(ENTITIES, { 'app.ts': app, '.env': SECRET })).rejects.toThrow(
      /no password\n`.env` files are empty .*`locksim.env`/,
    )
  })

  it('is refused if a migration imports a file of secrets', async () => {
    const files = { 'm/1.ts': `require('../.env.json')\n${SEED}`, '.env.json': '{}' }
    await expect(built(MIGRATIONS, files)).rejects.toThrow(/\.env\.json, whose secrets/)
  })
})
