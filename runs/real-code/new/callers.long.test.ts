/** `new --real` passes what the callers of a lock pass, and says if the answer rests on a guess. */

import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { afterAll, describe, expect, it } from 'vitest'
import { namesOf } from '../../../test/answers/answer-of.ts'
import { fixedAnswerOf, ONLY_DEFECTS } from '../../../test/answers/fixed-answer.ts'
import { newModule } from '../../../test/support/helpers/new-module.ts'
import { projectWith } from '../../../test/support/helpers/project-with.ts'
import { passedClients } from './draft/passed-clients.ts'
import { callersIn } from './source/callers.ts'
import { namedCodeIn } from './source/member-reader.ts'
import { parseFile } from '../../files/syntax-tree.ts'

const top = mkdtempSync(join(tmpdir(), 'locksim-callers-'))
afterAll(() => rmSync(top, { recursive: true, force: true }))

type Files = Readonly<Record<string, string>>

/** The path of `lock.ts` in a new project. */
const written = (files: Files): string => {
  const folder = projectWith(top, ['pg', 'postgres', 'kysely', 'knex', 'typeorm', 'ioredis'])
  for (const [name, text] of Object.entries({ 'package.json': '{}', ...files })) {
    mkdirSync(dirname(join(folder, name)), { recursive: true })
    writeFileSync(join(folder, name), text)
  }
  return join(folder, 'lock.ts')
}

/** The callers of the first parameter of the first `take` in `lock.ts`. */
const callersWith = (files: Files) => {
  const file = written({ 'lock.ts': 'export const take = (it) => it', ...files })
  const [, node] = namedCodeIn(parseFile(file)).find(([name]) => name === 'take') ?? []
  return callersIn({ file }, { file, node: node as NonNullable<typeof node> }).of(0, 'it')
}

const TAKE = `import { take } from './lock'\n`
const POOL = `import pg from 'pg'\nconst pool = new pg.Pool()\n`
const handlesWith = (files: Files) => passedClients(callersWith(files)).map(({ handle }) => handle)

describe('what a caller passes', () => {
  it.each([
    ['pool', `${POOL}take(pool)`],
    [
      'pool',
      `const { Pool } = require('pg')\nlet pool\nconst get = () => (pool ??= new Pool())\ntake(get())`,
    ],
    ['pool', `import knex from 'knex'\nconst run = ({ db }) => take(db)\nrun({ db: knex({}) })`],
    [
      'pool',
      `@Injectable() class Jobs { constructor(private db: Kysely) {} run() { take(this.db) } }`,
    ],
    ['pool', `export const run = (source: DataSource) => take(source.manager)`],
    ['connection', `${POOL}const run = async () => take(await pool.connect())`],
    ['connection', `export const run = (db) => db.connection().execute((one) => take(one))`],
    [
      'connection',
      `export const run = async (sql) => { const one = await sql.reserve(); take(one) }`,
    ],
    ['connection', `export const run = (source) => take(source.createQueryRunner().manager)`],
    [
      'connection',
      `import { drizzle } from 'drizzle-orm/node-postgres'\n${POOL}take(drizzle(await pool.connect()))`,
    ],
    ['transaction', `export const run = (prisma) => prisma.$transaction((tx) => take(tx))`],
    [
      'transaction',
      `export const run = (db) => db.transaction().setIsolationLevel('x').execute(step)\nconst step = (one) => take(one)`,
    ],
    ['transaction', `export const run = async (sequelize) => take(await sequelize.transaction())`],
    [
      'transaction',
      `${POOL}const inOne = async (fn) => { const c = await pool.connect(); await c.query('BEGIN'); await fn(c) }\ninOne((c) => take(c))`,
    ],
    [
      'transaction',
      `const step = (db, tx?) => take(tx ?? db)\nexport const run = (db) => db.transaction((tx) => step(db, tx))`,
    ],
    [undefined, `export const run = () => { let db; db = db.next(); take(db) }`],
    [undefined, `export const run = (context) => take(context.db)`],
  ])('is %s in: %s', (handle, code) => {
    expect(handlesWith({ 'job.ts': TAKE + code })).toEqual([handle])
  })

  it.each<[string, Files]>([
    [
      'an alias behind an index file',
      {
        'all.ts': `export { take as grab } from './lock'`,
        'a/job.ts': `import { grab as get } from '../all'\n${POOL}get(pool)`,
      },
    ],
    ['a namespace', { 'job.ts': `import * as locks from './lock.js'\n${POOL}locks.take(pool)` }],
    [
      'a default export',
      {
        'lock.ts': 'export default function take(it) {}',
        'job.ts': `import lock from './lock'\n${POOL}lock(pool)`,
      },
    ],
    [
      'CommonJS',
      {
        'lock.ts': 'exports.take = (it) => it',
        'job.js': `const locks = require('./lock')\n${POOL}locks.take(pool)`,
      },
    ],
    [
      'an injected service',
      {
        'lock.ts': 'export class Locks { take(it) {} }',
        'job.ts': `import { Locks } from './lock'\n${POOL}class Job { constructor(private locks: Locks) {} run() { this.locks.take(pool) } }`,
      },
    ],
    [
      'its interface',
      {
        'lock.ts': 'export class Locks implements Port { take(it) {} }',
        'job.ts': `${POOL}class Job { constructor(private locks: Port) {} run() { this.locks.take(pool) } }`,
      },
    ],
    [
      'the result of a factory',
      {
        'lock.ts': 'export const make = () => ({ take(it) {} })',
        'job.ts': `import { make } from './lock'\n${POOL}const { take } = make()\ntake(pool)`,
      },
    ],
  ])('is found through %s', (_what, files) => {
    expect(handlesWith(files)).toEqual(['pool'])
  })

  it('is not taken from tests, or from another function of that name', () => {
    const calling = `${POOL}take(pool)`
    expect(
      handlesWith({
        'job.spec.ts': TAKE + calling,
        'test/job.ts': `import { take } from '../lock'\n${calling}`,
        'other.ts': `const take = (it) => it\n${calling}`,
      }),
    ).toEqual([])
  })

  it.each([
    [300_000, 'const MINUTE = 60_000\ntake(5 * MINUTE)'],
    [30, 'take(Number(process.env.TTL ?? 30))'],
    [7, 'const settings = { lease: { ttl: 7 } } as const\ntake(settings.lease.ttl)'],
    [undefined, 'export const run = (ttl) => take(ttl)'],
  ])('is the constant %s in: %s', (value, code) => {
    expect(callersWith({ 'job.ts': TAKE + code }).constant?.value).toBe(value)
  })

  it.each([
    ['all', `take('worker')`],
    ['a process', 'const ID = crypto.randomUUID()\nconst run = () => take(ID)'],
    [
      'a process',
      `import { hostname } from 'node:os'\nconst run = () => take(\`\${hostname()}-\${process.pid}\`)`,
    ],
    ['a process', `const run = () => take(process.env.POD ?? 'local')`],
    ['nobody', 'const ID = crypto.randomUUID()\nconst run = () => take(`${ID}-${Date.now()}`)'],
    ['nobody', 'let count = 0\nconst run = () => take(`${process.pid}-${++count}`)'],
    [
      'nobody',
      `import { v4 } from 'uuid'\nconst newId = () => v4()\nconst run = () => take(newId())`,
    ],
  ])('is an owner that %s shares in: %s', (who, code) => {
    const { shared } = callersWith({ 'job.ts': TAKE + code })
    expect(shared === undefined ? 'nobody' : shared.value === undefined ? 'a process' : 'all').toBe(
      who,
    )
  })
})

const SESSION_LOCK = `import { sql } from 'kysely'
import type { Kysely } from 'kysely'
export const acquireLock = async (db: Kysely<any>, name: string) =>
  (await sql<any>\`SELECT pg_try_advisory_lock(hashtext(\${name})) AS got\`.execute(db)).rows[0].got
export const releaseLock = (db: Kysely<any>, name: string) =>
  sql\`SELECT pg_advisory_unlock(hashtext(\${name}))\`.execute(db)`
const REPORT = `import { acquireLock } from './lock'
export const report = (db) => db.connection().execute((one) => acquireLock(one, 'report'))`
const CREATE_DB = `import { Kysely, PostgresDialect } from 'kysely'
import pg from 'pg'
export const createDb = (url: string) =>
  new Kysely({ dialect: new PostgresDialect({ pool: new pg.Pool({ connectionString: url, idleTimeoutMillis: 0 }) }) })`

const moduleFor = async (files: Files) => {
  const made = await newModule({ what: written(files) })
  expect(made.problem).toBeUndefined()
  return made
}

const defectsOf = async (made: Awaited<ReturnType<typeof moduleFor>>) =>
  namesOf(
    fixedAnswerOf(await made.load(), { seed: 0, runs: 1, until: 'defect' }, ONLY_DEFECTS).defects,
  )

describe('a lock of a session', () => {
  it('has no defect if its callers keep a connection', async () => {
    const made = await moduleFor({ 'lock.ts': SESSION_LOCK, 'report.ts': REPORT })
    expect(made.text).not.toContain('onlyIf')
    expect(await defectsOf(made)).toEqual([])
  })

  it('has one that names the caller who passes the pool of the application', async () => {
    const made = await moduleFor({
      'lock.ts': SESSION_LOCK,
      'report.ts': REPORT,
      'db.ts': CREATE_DB,
      'sweep.ts': `import { createDb } from './db'\nimport { acquireLock } from './lock'
const db = createDb(process.env.DATABASE_URL)\nexport const sweep = () => acquireLock(db, 'sweep')`,
    })
    expect(made.text).toContain(`createDb('postgres://app@postgres/app')`)
    expect(made.text).toMatch(/onlyIf: \['`db` is a pool, as in \S*sweep\.ts, line 4'\]/)
    expect(await defectsOf(made)).not.toEqual([])
  })

  it('is released on the pool if a caller does that', async () => {
    const made = await moduleFor({
      'lock.ts': SESSION_LOCK,
      'report.ts': `${REPORT}\nimport { releaseLock } from './lock'\n${POOL}releaseLock(pool, 'report')`,
    })
    expect(made.text).toContain('await releaseLock(db, name)')
    expect(made.text).toMatch(/releaseLock gets a pool, as in \S*report\.ts, line 6/)
  })

  it('gets the only exported client, and a condition, if it has no callers', async () => {
    const { text } = await moduleFor({ 'lock.ts': SESSION_LOCK, 'db.ts': CREATE_DB })
    expect(text).toContain('createDb(')
    expect(text).toContain(
      '`db` is a pool (no caller was found); one connection keeps a second job out',
    )
  })

  it('is created for each job if its constructor gets the connection', async () => {
    const { text } = await moduleFor({
      'lock.ts': `import type { Sql } from 'postgres'
export class Mutex {
  constructor(private sql: Sql) {}
  async lock() { await this.sql\`SELECT pg_advisory_lock(7)\` }
  async unlock() { await this.sql\`SELECT pg_advisory_unlock(7)\` }
}`,
      'job.ts': `import { Mutex } from './lock'\nexport const run = async (sql) => new Mutex(await sql.reserve()).lock()`,
    })
    expect(text).toContain('await sql.reserve()\n  try {\n    const lock = new Mutex(connection)')
  })
})

describe('a lock of a transaction', () => {
  const lock = `import type { Knex } from 'knex'
export const lockCart = async (db: Knex) => { await db.raw('SELECT pg_advisory_xact_lock(7)') }`
  const calling = (code: string) =>
    `import knex from 'knex'\nimport { lockCart } from './lock'\nconst db = knex({})\n${code}`

  it('rests on a guess only without callers', async () => {
    expect((await moduleFor({ 'lock.ts': lock })).text).toContain(
      '`db` is a transaction (no caller',
    )
    const { text } = await moduleFor({
      'lock.ts': lock,
      'job.ts': calling('db.transaction((trx) => lockCart(trx))'),
    })
    expect(text).toContain('lockCart(tx)')
    expect(text).not.toContain('onlyIf')
  })

  it('has a defect if a caller passes the pool', async () => {
    const made = await moduleFor({ 'lock.ts': lock, 'job.ts': calling('lockCart(db)') })
    expect(made.text).toMatch(/`db` is a pool, as in \S*job\.ts, line 4/)
    expect(await defectsOf(made)).not.toEqual([])
  })
})

describe('a lock that passes its connection to the work', () => {
  it.each([
    ['(one) => one`SELECT 1`', true],
    ['() => sql`SELECT 1`', false],
  ])('with the work %s has worksInTransaction: %s', async (work, isSet) => {
    const { text } = await moduleFor({
      'lock.ts': `import type { Sql } from 'postgres'
export const withLock = (sql: Sql, work: (one: Sql) => Promise<void>) =>
  sql.begin(async (one) => { await one\`SELECT pg_advisory_xact_lock(7)\`; await work(one) })`,
      'job.ts': `import postgres from 'postgres'\nimport { withLock } from './lock'\nconst sql = postgres()\nwithLock(sql, ${work})`,
    })
    expect(text.includes('worksInTransaction: true')).toBe(isSet)
  })
})

describe('a lock on Redis', () => {
  it.each([
    ['a fixed interval', '30_000', 'withLease(name, 120, work)', true],
    ['a third of the lease', 'ttl * 333', 'withLease(name, 10, work)', false],
  ])(
    'that renews after %s rests on its made-up lease or not',
    async (_what, every, call, rests) => {
      const { text } = await moduleFor({
        'lock.ts': `import { Redis } from 'ioredis'\nconst redis = new Redis()
export const withLease = async (key: string, ttl: number, fn: () => Promise<void>) => {
  if (!(await redis.set(key, '1', 'EX', ttl, 'NX'))) return
  const timer = setInterval(() => redis.expire(key, ttl), ${every})
  await fn().finally(() => (clearInterval(timer), redis.del(key)))
}`,
      })
      expect(text).toContain(call)
      expect(text.includes('onlyIf')).toBe(rests)
    },
  )

  it('gets the client, the lease, the options and the owner of its caller', async () => {
    const { text } = await moduleFor({
      'lock.ts': `export const acquire = (redis, key, owner, ttl, { force = false, tries = 1 } = {}) =>
  force || redis.set('lock' + key, owner, 'EX', ttl + tries - 1, 'NX')
export const release = async (redis, key, owner) => (await redis.get('lock' + key)) === owner && redis.del('lock' + key)`,
      'redis.ts': `import { Redis } from 'ioredis'\nexport const cache = new Redis({ maxRetriesPerRequest: 1 })`,
      'job.ts': `import { acquire } from './lock'\nimport { cache } from './redis'\nconst ID = crypto.randomUUID()
export const run = () => acquire(cache, 'job', ID, 45, { tries: 3, force: true })
export const other = () => acquire(cache, 'job', ID, 45)`,
    })
    expect(text).toContain('\nconst owner = crypto.randomUUID()')
    expect(text).toContain('(cache, name, owner, 45, { tries: 3 })')
    expect(text).toContain('(cache, name, owner) }')
    expect(text).toMatch(
      /onlyIf: \['`owner` is the same for all jobs of a process, as in \S*job\.ts, line 4/,
    )
  })
})

describe('an object that the application wires by hand', () => {
  const files = {
    'lock.ts': `export class Booking {
  constructor(private seats: Seats) {}
  async book(seat: number) { await this.seats.put(seat) }
}`,
    'far/away/seats.ts': `export const seatsOn = (pool) => ({ put: (seat) => pool.query('SELECT $1::int', [seat]) })`,
  }
  const IMPORTS = `import pg from 'pg'
import { Booking } from './lock'
import { seatsOn } from './far/away/seats'\n`
  const jobWith = (wiring: string) =>
    newModule({
      what: `${written({ ...files, 'main.ts': IMPORTS + wiring })}#Booking.book`,
      isJob: true,
    })

  it.each([
    ['a factory', 'export const make = () => new Booking(seatsOn(new pg.Pool()))'],
    [
      'the variables of its start',
      `async function main() {
  const { pool } = await Promise.resolve({ pool: new pg.Pool() })
  const seats = seatsOn(pool)
  new Booking(seats)
}`,
    ],
    [
      'the caller of its factory',
      'const make = (seats) => new Booking(seats)\nmake(seatsOn(new pg.Pool()))',
    ],
  ])('gets its services from %s', async (_, wiring) => {
    const { problem, text, guesses } = await jobWith(wiring)
    expect(problem).toBeUndefined()
    expect(text).toContain('= seatsOn(')
    expect(guesses.join()).toMatch(/`seats` is copied from \S*main\.ts, line \d/)
  })

  it('leaves a service to the user if it depends on a parameter that nobody fills', async () => {
    const { problem } = await jobWith('export const make = (pool) => new Booking(seatsOn(pool))')
    expect(problem).toContain("replace missing('seats')")
  })
})
