/** `new --real` chooses by what the code does, builds what it takes, and says what it has guessed. */

import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { afterAll, describe, expect, it } from 'vitest'
import { newModule } from '../../../test/support/helpers/new-module.ts'
import { projectWith } from '../../../test/support/helpers/project-with.ts'
import { useRealThreads } from '../../../test/support/runner/warm-thread.ts'
import { createRealLock } from './create-real.ts'
import { hurryWatch } from '../../../test/support/runner/shortcuts/shortcuts.ts'

const top = mkdtempSync(join(tmpdir(), 'locksim-behaviour-'))
afterAll(() => rmSync(top, { recursive: true, force: true }))

type Files = Readonly<Record<string, string>>

const PACKAGES =
  'ioredis redis pg knex postgres typeorm sequelize kysely drizzle-orm redlock @upstash/redis @nestjs/common @nestjs/config'.split(
    ' ',
  )
const PROJECT = {
  'package.json': '{}',
  'tsconfig.json': '{ "compilerOptions": { "experimentalDecorators": true } }',
}

/** The path of the first of these files in a new project. */
const written = (source: string | Files): string => {
  const files = typeof source === 'string' ? { 'lock.ts': source } : source
  const folder = projectWith(top, PACKAGES)
  for (const [name, text] of Object.entries({ ...PROJECT, ...files })) {
    mkdirSync(dirname(join(folder, name)), { recursive: true })
    writeFileSync(join(folder, name), text)
  }
  return join(folder, Object.keys(files)[0] as string)
}

const moduleFor = (source: string | Files, chosen = '') =>
  newModule({ what: written(source) + chosen })

const expectModule = async (_what: string, source: string | Files, ...parts: readonly string[]) => {
  const { problem, text } = await moduleFor(source)
  for (const part of parts) expect(text).toContain(part)
  expect(problem).toBeUndefined()
}

type Case = [what: string, source: string | Files, ...parts: string[]]

const REDIS = `import { Redis } from 'ioredis'\nconst redis = new Redis()\n`
const PAIR = `${REDIS}
export const grab = async (key: string) => (await redis.set(key, '1', 'EX', 10, 'NX')) === 'OK'
export const letGo = (key: string) => redis.del(key)
`
const GUARDED = `${PAIR}
export const guarded = async (key: string, section: () => Promise<void>) => {
  if (!(await grab(key))) return
  try { await section() } finally { await letGo(key) }
}
`
/** The body of a wrapper with the parameters `key` and `fn`. */
const around = (client: string, options = `'EX', 10, 'NX'`): string =>
  `{ if (await ${client}.set(key, '1', ${options})) await fn().finally(() => ${client}.del(key)) }`
const KEY_AND_WORK = 'key: string, fn: () => Promise<void>'

describe('the function that new --real tests', () => {
  it.each<Case>([
    ['has any name', PAIR, 'await grab(name)', '() => letGo(name)'],
    ['is the wrapper around a public pair', GUARDED, 'return guarded(name, work)'],
    [
      'is the outermost wrapper',
      `${GUARDED}export const forUser = (id: number, job: () => Promise<void>) => guarded('user:' + id, job)`,
      'return forUser(4242, work)',
    ],
    [
      'is the wrapper even if it does not wait for its lock',
      GUARDED.replace('await grab', 'grab'),
      'return guarded(',
    ],
    [
      'is the wrapper even if its waiting clients hang',
      GUARDED.replace('guarded', 'withLock').replace('return', 'return new Promise(() => {})'),
      'return ownWithLock(',
    ],
    [
      'may come from a factory that needs the start of its application',
      `import { Redis } from 'ioredis'
let shared: Redis
export const initRedis = () => { shared = new Redis() }
export const createLocks = () => { const redis = shared.duplicate(); return { run: async (${KEY_AND_WORK}) => ${around('redis')} } }`,
      'await initRedis()\n  const lock = createLocks()',
    ],
    [
      'is the lock inside a cache, which runs its work only once',
      `${GUARDED}export const cached = async (key: string, load: () => Promise<void>) =>
  (await redis.get('c:' + key)) ?? guarded(key, async () => { await load(); await redis.set('c:' + key, 1) })`,
      'return guarded(name, work)',
      'cached was tried first, but did not run as a lock',
    ],
    [
      'is not a command of a service that merely sets a key',
      `${REDIS}export class Cache {
  put(key: string, text: string) { return redis.set(key, text) }
  count(key: string) { return redis.incr(key) }
  reserve(key: string) { return redis.set('r:' + key, '1', 'EX', 10, 'NX') }
  remove(key: string) { return redis.del(key) }
  finish(key: string) { return redis.del('r:' + key) }
}`,
      'await lock.reserve(name)',
      '() => lock.finish(name)',
      'Not tested: put, count, remove.',
    ],
    [
      'may be curried',
      `import type { Redis } from 'ioredis'
export const locked = (redis: Redis) => (key: string) => async (fn: () => Promise<void>) => ${around('redis')}`,
      'const locks = locked(redis)',
      '  const lock = locks(name)\n  return lock(work)',
    ],
    [
      'may return its work with a lock around it',
      `${REDIS}export const exclusive = (${KEY_AND_WORK}) => async () => ${around('redis')}`,
      'const lock = exclusive(name, work)\n  return lock()',
    ],
    [
      'may belong to a singleton',
      `${REDIS}export class Locks {
  private static one?: Locks
  private constructor() {}
  static getInstance() { return (Locks.one ??= new Locks()) }
  async run(${KEY_AND_WORK}) ${around('redis')}
}`,
      'const lock = Locks.getInstance()',
    ],
    [
      'belongs to one service for all jobs, even if that remembers its key',
      `${REDIS}const Injectable = () => () => {}
@Injectable() export class Locks {
  private key = ''
  lock(key: string) { return redis.set((this.key = key), '1', 'EX', 10, 'NX') }
  unlock() { return redis.del(this.key) }
}`,
      '\nconst lock = new Locks()',
    ],
    [
      'may belong to the default export',
      `${REDIS}class Locks { redis = redis; async run(${KEY_AND_WORK}) ${around('this.redis')} }
export default new Locks()`,
      'theLock.run(name, work)',
    ],
    [
      'may elect a leader, and call back',
      `${REDIS}export const startElection = (options: { onElected(): void; onDemoted?: () => void }) => {
  const timer = setInterval(async () => { if (await redis.set('leader', '1', 'EX', 10, 'NX')) options.onElected() }, 500)
  return { stop: () => { clearInterval(timer); return redis.del('leader') } }
}`,
      'startElection({ onElected: elected, onDemoted: deposed })',
      'value.stop()',
    ],
    [
      'gets a HOSTNAME for its owner',
      PAIR.replace(`'1'`, `process.env.HOSTNAME || 'server'`),
      'HOSTNAME: crypto.randomUUID()',
    ],
    [
      'may end like the name of a value',
      `${PAIR.replace('grab', 'lockOrderById')}export const lockKey = (id: string) => 'order:' + id
export const lockNews = (id: string) => redis.set('news:' + id, '1', 'EX', 10, 'NX')`,
      'await lockOrderById(name)',
      'as in #lockNews.',
    ],
    ['may have no release', PAIR.replace(/.*letGo.*/, ''), 'staysAfterRelease: true'],
  ])('%s', (...row) => expectModule(...row))

  it('is the one after #', async () => {
    const { text, guesses } = await moduleFor(GUARDED, '#grab')
    expect(text).toContain('await grab(name)')
    expect(guesses).toContain('Not tested: guarded.')
  })

  it('must exist, if the user names it', async () => {
    await expect(moduleFor(GUARDED, '#garded')).rejects.toThrow(
      /no public function "garded".*mean guarded.*it has grab, letGo, guarded/,
    )
  })

  it('keeps a release that frees nothing, although another function would', async () => {
    const { text, problem } = await moduleFor(
      `${PAIR}export const releaseLock = (key: string) => redis.del('other' + key)`,
    )
    expect(text).toContain('() => releaseLock(name)')
    expect(problem).toContain('release did not delete it')
  })
})

describe('the arguments', () => {
  const FREE = `export const undo = async (b: string, a: string) => (await redis.get(b)) === a && redis.del(b)`
  const taking = (lease: string): string =>
    `${REDIS}export const take = (a: string, c: number, b: string) => redis.set(b, a, ${lease}, 'NX')\n${FREE}`

  it.each<Case>([
    [
      'follow from where they arrive, with PX',
      taking(`'PX', c`),
      'take(a, 10_000, name)',
      'undo(name, a)',
    ],
    [
      'follow from where they arrive, with EX',
      taking(`'EX', c`),
      'take(a, 10, name)',
      'const a = crypto.randomUUID()',
    ],
    [
      'may be the age at which a row is taken over',
      {
        'lock.ts': `import type { Pool } from 'pg'
export const claim = async (pool: Pool, job: string, by: string, age: number) => (await pool.query(
  'INSERT INTO runs VALUES ($1, $2, now()) ON CONFLICT (job) DO UPDATE SET who = $2, at = now() WHERE runs.at < now() - make_interval(secs => $3)',
  [job, by, age])).rowCount === 1
export const done = (pool: Pool, job: string, by: string) => pool.query('DELETE FROM runs WHERE job = $1 AND who = $2', [job, by])`,
        'schema.sql': 'CREATE TABLE runs (job text PRIMARY KEY, who text, at timestamptz)',
      },
      'claim(pool, name, by, 10)',
    ],
    ['may count minutes', taking(`'EX', c * 60`), 'take(a, 1, name)', 'in minutes'],
    ['may be limited by the lock', taking(`'EX', Math.min(c, 300)`), 'take(a, 10, name)'],
    [
      'leave defaults alone',
      `${REDIS}export const run = async (key: string, ttl = 300, fn: () => Promise<void>, tries = 1) => ${around('redis', `'EX', ttl, 'NX'`)}`,
      'run(name, undefined, work)',
      'Left to their defaults: ttl, tries.',
    ],
    [
      'are the fields of a type in another file',
      {
        'lock.ts': `${REDIS}import type { Request } from './types'
export const run = async ({ key, ttl, fn }: Request) => ${around('redis', `'EX', ttl, 'NX'`)}`,
        'types/index.ts': `export * from './request'`,
        'types/request.ts': `enum Key { Mail = 'mail' }
interface Base { key: Key; note?: string }
export interface Request extends Base { ttl: number; fn: () => Promise<void> }`,
      },
      `run({ ttl: 10, fn: work, key: 'mail' as never })`,
    ],
    [
      'include an optional token of the release',
      `${REDIS}export const lock = async (key: string) => {
  const token = crypto.randomUUID()
  return (await redis.set(key, token, 'EX', 10, 'NX')) ? { status: 'mine', token } : { status: 'held_by_other', token }
}
export const unlock = async (key: string, token?: string) => (!token || (await redis.get(key)) === token) && redis.del(key)`,
      `if (value?.status !== 'mine') return undefined`,
      'unlock(name, value.token)',
    ],
  ])('%s', (...row) => expectModule(...row))

  it.each(['lock.ts', 'lock.cjs'])(
    'of %s do not depend on comments and line breaks',
    async (name) => {
      const code = `class Lock {
  constructor(redis) { this.redis = redis }
  acquire(key, ttlMs) { return this.redis.set(key, '1', 'PX', ttlMs, 'NX') }
  release(key) { return this.redis.del(key) }
}
${name.endsWith('ts') ? 'export default' : 'module.exports ='} Lock`
      const comment = ` // withLock(name, work): import 'pg', process.env.DB_URL, pg_advisory_lock\n /* don't, ) */ `
      const commented = await moduleFor({ [name]: code.replace(/[,({]/g, `$&${comment}`) })
      expect(commented.problem).toBeUndefined()
      expect(commented.text).toBe((await moduleFor({ [name]: code })).text)
    },
  )
})

const XACT = 'SELECT pg_advisory_xact_lock(7)'

describe('what a lock takes', () => {
  it.each<Case>([
    [
      'is a service with its configuration, a logger and metrics',
      {
        'lock.ts': `import { Inject, Injectable } from '@nestjs/common'
import type { Logger } from 'pino'
import { Metrics, RedisService } from './services'
@Injectable()
export class Locks {
  constructor(private store: RedisService, @Inject(Locks.name) private logger: Logger, private metrics: Metrics) { logger.child({}).info('up'); metrics.up() }
  async run(${KEY_AND_WORK}) ${around('this.store.client')}
}`,
        'services.ts': `import { ConfigService } from '@nestjs/config'
import { Redis } from 'ioredis'
export class UserStore {}
export class Metrics { constructor() { throw new Error('no registry') } up() {} }
export class RedisService {
  client!: Redis
  constructor(private config: ConfigService, private users: UserStore) {}
  report() { return this.users }
  onModuleInit() { this.client = new Redis({ host: this.config.getOrThrow('redis.host'), db: this.config.get('DB', 0) }) }
}`,
      },
      `new RedisService(new ConfigService({ 'redis.host': 'redis' })`,
      'await redisService.onModuleInit()',
      'Stubs that do nothing: users, logger, metrics.',
    ],
    [
      'is the class that implements its interface',
      {
        'lock.ts': `export interface Store { claim(key: string): Promise<unknown>; drop(key: string): Promise<unknown> }
export const withLock = async (store: Store, ${KEY_AND_WORK}) => (await store.claim(key)) && fn().finally(() => store.drop(key))`,
        'redis-store.ts': `${REDIS}export class RedisStore {
  claim(key: string) { return redis.set(key, '1', 'EX', 10, 'NX') }
  drop(key: string) { return redis.del(key) }
}`,
      },
      'const redisStore = new RedisStore()',
    ],
    [
      'is a client that the application connects when it starts',
      {
        'lock.ts': `import { client } from './redis'
export const withLock = async (${KEY_AND_WORK}) => ${around('client', '{ NX: true, EX: 10 }')}`,
        'redis.ts': `import { createClient } from 'redis'
export const client = createClient()
export const connectRedis = async () => { await Function('id', 'return import(id)')('node:os'); await client.connect() }`,
      },
      'await connectRedis()',
    ],
    [
      'is the client whose arguments it uses',
      `export const withLock = async (client, key, fn) => ${around('client', '{ NX: true, EX: 10 }')}`,
      `import { createClient } from 'redis'`,
    ],
    [
      'is Upstash',
      `import type { Redis } from '@upstash/redis'
export const withLock = async (kv: Redis, ${KEY_AND_WORK}) => ${around('kv', '{ nx: true, ex: 10 }')}`,
      'https://redis.upstash.io',
    ],
    [
      'is Redlock',
      `import type Redlock from 'redlock'
export const withLock = (locks: Redlock, ${KEY_AND_WORK}) => locks.using([key], 10_000, fn)`,
      'new Redlock([redis])',
    ],
    [
      'is a pool even if the lock would need a transaction',
      `import type { Pool } from 'pg'
export const withLock = (db: Pool, fn: () => Promise<void>) => db.query('${XACT}').then(() => fn())`,
      'return ownWithLock(pool, work)',
    ],
    [
      'is the transaction that it passes to its work',
      `import type { Sql } from 'postgres'
export const withLock = (sql: Sql, fn: (tx: unknown) => Promise<void>) => sql.begin(async (tx) => { await tx\`${XACT}\`; await fn(tx) })`,
      'worksInTransaction: true',
    ],
    [
      'is a transaction of the application’s own Drizzle',
      {
        'lock.ts': `import type { Tx } from './db'
export const tryLock = async (tx: Tx) => (await tx.execute('SELECT pg_try_advisory_xact_lock(7) AS ok')).rows[0].ok`,
        'db.ts': `import { drizzle } from 'drizzle-orm/node-postgres'
export const db = drizzle(process.env.DATABASE_URL!)
export type Tx = Parameters<Parameters<typeof db.transaction>[0]>[0]`,
      },
      `import { db } from './db.js'`,
      'return db.transaction(async (tx)',
      'if (!value) throw',
    ],
  ])('%s', (...row) => expectModule(...row))

  it.each([
    ['typeorm', 'EntityManager', `query('${XACT}')`],
    ['typeorm', 'QueryRunner', `query('${XACT}')`],
    ['knex', 'Knex', `raw('${XACT}')`],
    ['postgres', 'TransactionSql', `unsafe('${XACT}')`],
    ['drizzle-orm/postgres-js', 'PostgresJsDatabase', `execute('${XACT}')`],
    ['drizzle-orm/pg-core', 'PgTransaction', `execute('${XACT}')`],
    [
      'kysely',
      'Transaction',
      `selectNoFrom((eb) => eb.fn('pg_advisory_xact_lock', [eb.lit(7)]).as('a')).execute()`,
    ],
    ['sequelize', 'Transaction', `sequelize.query('${XACT}', { transaction: tx })`],
  ])('is the caller’s transaction of %s, as %s', (from, type, call) =>
    expectModule(
      type,
      `import type { ${type} } from '${from}'\nexport const lockCart = async (tx: ${type}) => { await tx.${call} }`,
      'await lockCart(tx)',
      'worksInTransaction: true',
    ),
  )

  it('is not a client that would drop its arguments', async () => {
    const { problem } = await moduleFor(
      `export const withLock = async (cache, key, fn) => ${around('cache', '5000')}`,
    )
    expect(problem).toContain('the server answered: ERR syntax error')
  })
})

describe('a lock that does not start', () => {
  it('is reported with its line, and with the line of the module', async () => {
    const { problem, toChange, text } =
      await moduleFor(`${REDIS}export const withLock = async (${KEY_AND_WORK}) => {
  await redis.ping()
  throw new Error('no tenant')
}`)
    expect(problem).toMatch(/^withLock threw no tenant \(\S*lock\.ts, line 5\)$/)
    expect(toChange.map(({ line }) => text.split('\n')[line - 1])).toEqual([
      '  return ownWithLock(name, work)',
    ])
  })

  it('is reported with the error that it has swallowed', async () => {
    const { problem } = await moduleFor(`const send = async () => { throw new Error('bad date') }
export const withLock = (${KEY_AND_WORK}) => send().then(fn, () => false)`)
    expect(problem).toMatch(/the last error was: bad date \(\S*lock\.ts, line 1\)$/)
  })

  it.each([
    [
      'that locksim refuses',
      `await pool.query('SELECT 1'); require('node:child_process').exec('ls')`,
    ],
    ['that has none', `await pool.query('SELECT 1')`],
  ])('gets no error from an earlier attempt at a run %s', async (_what, body) => {
    const { problem } = await moduleFor(`import { Pool } from 'pg'
const pool = new Pool({ host: 'db' })
export const withLock = async (${KEY_AND_WORK}) => { ${body} }`)
    expect(problem).toBeDefined()
    expect(problem).not.toContain('the last error')
  })

  it('is not replaced by the pair inside it', async () => {
    const { problem } = await moduleFor(
      `${PAIR}export const withLock = (${KEY_AND_WORK}) => grab(tenant + key).then(fn)`,
    )
    expect(problem).toMatch(/^withLock threw tenant is not defined \(.*\); #grab after the file/)
  })

  it('asks for the row that it locks', async () => {
    const { problem, toChange } = await moduleFor({
      'lock.ts': `export const withLock = (knex, id, fn) => knex.transaction((trx) => trx('carts').where({ id }).forUpdate().then(() => fn()))`,
      'schema.sql': 'CREATE TABLE carts (id text PRIMARY KEY)',
    })
    expect(problem).toContain(`add it with \`tables: 'INSERT INTO carts …'\``)
    expect(toChange[0]?.code).toContain('INSERT INTO carts')
  })

  it('names the argument that locksim could not build', async () => {
    const { problem } = await moduleFor(`import type { Cache } from 'cache-manager'
export const withLock = async (cache: Cache, key: string, fn: () => Promise<void>) => (await cache.get(key)) ?? fn()`)
    expect(problem).toContain('locksim could not build `cache`')
  })

  it('leaves its module if it never returns', async () => {
    hurryWatch()
    useRealThreads()
    const what = written('export const acquireLock = () => { for (;;); }')
    const { problem, file } = await createRealLock({ what, javascript: false })
    expect(problem).toContain('endless loop')
    expect(readFileSync(file, 'utf8')).toContain('await acquireLock()')
  })
})
