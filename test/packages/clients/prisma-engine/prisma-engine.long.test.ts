/** The default clients of Prisma 5 and 6, whose native engine locksim replaces. */

import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { importsOf } from '../../../../runs/user-code/load/imports.ts'
import { loadRealLock } from '../../../../runs/real-code/adapter/load-real-lock.ts'
import { Runner } from '../../../../runs/engine/runner/runner.ts'
import { trialPlan } from '../../../../runs/engine/runner/trial.ts'
import { runJobs } from '../../../support/helpers/jobs-in-a-process.ts'
import { newModule } from '../../../support/helpers/new-module.ts'
import { simulate } from '../../../support/helpers/program.ts'
import { generatedProject, writeIn } from './generate.ts'

const top = mkdtempSync(join(tmpdir(), 'locksim-prisma-'))
afterAll(() => rmSync(top, { recursive: true, force: true }))

const SCHEMA = `
generator usual {
  provider = "prisma-client-js"
}
generator copied {
  provider = "prisma-client-js"
  output   = "./copied"
}
generator binary {
  provider   = "prisma-client-js"
  output     = "./binary"
  engineType = "binary"
}
datasource db {
  provider = "postgresql"
  url      = env("LOCKS_URL")
}
enum State {
  new
  busy
}
model Lock {
  name  String   @id
  state State    @default(new)
  tags  String[]
  doc   Json?
  at    DateTime @default(now())
  day   DateTime? @db.Date
  big   BigInt?
  price Decimal?
  bytes Bytes?
  id    String   @default(uuid()) @db.Uuid
}
`

const ESM_GENERATOR =
  'generator esm {\nprovider = "prisma-client"\noutput = "./esm"\nmoduleFormat = "esm"\n}'

const TABLES = `CREATE TYPE "State" AS ENUM ('new', 'busy');
CREATE TABLE "Lock" (name text PRIMARY KEY, state "State" NOT NULL, tags text[], doc jsonb, at timestamp(3) NOT NULL,
  day date, big bigint, price numeric(65, 30), bytes bytea, id uuid NOT NULL);
CREATE SCHEMA other; CREATE TABLE other."Lock" (name text PRIMARY KEY); INSERT INTO other."Lock" VALUES ('other')`

const START = `import { PrismaClient } from '@prisma/client'
import { setTimeout as sleep } from 'node:timers/promises'
export const locksim = { tables: ${JSON.stringify(TABLES)}, env: { LOCKS_URL: 'postgresql://app@db/app?connection_limit=2' } }
const prisma = new PrismaClient()
const at = (query) => new PrismaClient({ datasourceUrl: 'postgresql://app@db/app?' + query })
const codeOf = (promise) => promise.then(() => 'ok', (error) => error.code ?? error.errorCode ?? error.message)`

/** What each expression gives with the native engine, according to Prisma's documentation and source. */
const BEHAVIOUR: readonly (readonly [name: string, code: string, result: string])[] = [
  [
    'reads what it wrote',
    `const data = { name: 'a', state: 'busy', tags: ['a b', '"'], doc: { a: [1, null] }, at: new Date(1500), day: new Date('2030-01-02'), big: 2n ** 62n, price: '1.5', bytes: Buffer.from([0, 255]) }
    await prisma.lock.create({ data })
    const { id, ...row } = await prisma.lock.findFirst({ where: { tags: { has: '"' }, at: { lte: data.at }, state: { in: ['busy'] } } })
    return JSON.stringify(Object.values({ ...row, big: String(row.big), bytes: [...row.bytes] }))`,
    String.raw`["a","busy",["a b","\""],{"a":[1,null]},"1970-01-01T00:00:01.500Z","2030-01-02T00:00:00.000Z","4611686018427387904","1.5",[0,255]]`,
  ],
  [
    'names a duplicate key',
    `return prisma.lock.create({ data: { name: 'a' } }).catch((error) => error.code + ' ' + error.meta.target)`,
    'P2002 name',
  ],
  [
    'declares the types of raw parameters',
    'return prisma.$executeRaw`SELECT pg_advisory_xact_lock(${1}, ${2})`.catch((error) => error.code + " " + error.meta.code)',
    'P2010 42883',
  ],
  [
    'reads raw results',
    'const [row] = await prisma.$queryRaw`SELECT ${1} AS n, ${1.5} AS f, ${true} AS b, ${new Date(5)} AS d, ${"x"} = ANY (${["x"]}) AS a`\n' +
      'return [typeof row.n, row.f, row.b, row.d.getTime(), row.a].join()',
    'bigint,1.5,true,5,true',
  ],
  [
    'cannot read void',
    "return prisma.$queryRaw`SELECT pg_advisory_xact_lock(5)`.catch((error) => error.code + ' ' + error.message.includes(\"type 'void'\"))",
    'P2010 true',
  ],
  [
    'rolls a transaction back after its timeout',
    `const code = await codeOf(prisma.$transaction(async (tx) => { await tx.lock.create({ data: { name: 'b' } }); await sleep(200) }, { timeout: 100 }))
    return code + ' ' + (await prisma.lock.count({ where: { name: 'b' } }))`,
    'P2028 0',
  ],
  [
    'rolls a batch back',
    `const code = await codeOf(prisma.$transaction(['c', 'a'].map((name) => prisma.lock.create({ data: { name } }))))
    return code + ' ' + (await prisma.lock.count())`,
    'P2002 1',
  ],
  [
    'keeps its connections after maxWait',
    `const three = async () => (await Promise.all([1, 2, 3].map(() => codeOf(prisma.$transaction(() => sleep(300), { maxWait: 200 }))))).join()
    return (await three()) + ' ' + (await three())`,
    'ok,ok,P2028 ok,ok,P2028',
  ],
  [
    'stops waiting for the pool',
    `const small = at('connection_limit=1&pool_timeout=1')
    return small.$transaction(() => codeOf(small.lock.count()))`,
    'P2024',
  ],
  [
    'reports a conflict of serializable transactions',
    `const one = (name) => codeOf(prisma.$transaction(async (tx) => { await tx.lock.count(); await sleep(50); await tx.lock.create({ data: { name } }); await sleep(50) }, { isolationLevel: 'Serializable' }))
    return (await Promise.all([one('d'), one('e')])).sort().join()`,
    'P2034,ok',
  ],
  [
    'uses the schema of its URL',
    'const other = at(\'schema=other\')\nreturn (await other.lock.findFirst({ select: { name: true } })).name + (await other.$queryRaw`SELECT name FROM "Lock"`)[0].name',
    'otherother',
  ],
  [
    'ends its sessions when it disconnects, and connects again',
    `const own = at(''), take = async (client) => (await client.$queryRaw\`SELECT pg_try_advisory_lock(7) AS ok\`)[0].ok
    const before = [await take(own), await take(prisma)]
    await own.$disconnect()
    await sleep(100)
    return [...before, await take(prisma), await take(own)].join()`,
    'true,false,true,false',
  ],
  [
    'has extensions and subclasses',
    `class Service extends PrismaClient { one() { return this.lock.findUnique({ where: { name: 'a' } }) } }
    const extended = prisma.$extends({ model: { lock: { one: () => new Service().one() } } })
    return (await extended.lock.one()).name`,
    'a',
  ],
]

const lockOn = (client: string): string => `import { PrismaClient } from '${client}'
const prisma = new PrismaClient()
let jobs = 0
export const withLock = async (name, work) => {
  const job = 'job-' + ++jobs
  await prisma.$executeRaw\`SELECT \${job}\`
  await prisma.$transaction(async (tx) => {
    await tx.$executeRaw\`SELECT pg_advisory_xact_lock(1), \${job}\`
    await work()
  })
}`

describe.each(['prisma5', 'prisma6'])('%s', (prisma) => {
  const hasEsm = prisma === 'prisma6'
  let folder = ''
  const fileWith = (name: string, text: string): string => {
    writeIn(folder, { [name]: text })
    return join(folder, name)
  }
  beforeAll(() => {
    folder = generatedProject(top, prisma, SCHEMA + (hasEsm ? ESM_GENERATOR : ''))
    // The usual client becomes what Prisma writes when it has the engine. The others stay as `--no-engine` leaves them.
    const usual = join(folder, 'node_modules/.prisma/client/index.js')
    writeFileSync(
      usual,
      readFileSync(usual, 'utf8').replace('"copyEngine": false', '"copyEngine": true'),
    )
  }, 120_000)

  it('behaves as with its native engine', () => {
    const steps = BEHAVIOUR.map(
      ([name, code]) => `console.log('${name}:', await (async () => { ${code} })().catch(String))`,
    )
    const file = fileWith(
      'steps.sim.mjs',
      `${START}\nexport const release = () => undefined\nexport const acquire = async () => {\n${steps.join('\n')}\n}`,
    )
    expect(simulate(file, 20_000, [], TABLES).lines).toEqual(
      BEHAVIOUR.map(([name, , result]) => `${name}: ${result}`),
    )
  })

  it('reports a server that is down, and a connection that it has lost', () => {
    const file = fileWith(
      'down.sim.mjs',
      `${START}\nexport const release = () => undefined
export const acquire = async () => {
  for (const _ of [1, 2, 3, 4]) { console.log(await codeOf(prisma.lock.count())); await sleep(1000) }
}`,
    )
    const crash = { kind: 'crash', node: 'database', at: 500, forMs: 2_000 }
    expect(simulate(file, 20_000, [crash], TABLES).lines).toEqual(['ok', 'P1017', 'P1001', 'ok'])
  })

  it.each([
    '@prisma/client',
    './copied/index.js',
    hasEsm ? './esm/client.js' : './binary/index.js',
  ])('sends each request of the client %s for its own job', (client) => {
    expect(
      runJobs(fileWith(`jobs-${client.length}${client[2]}.sim.mjs`, lockOn(client))),
    ).toMatchObject({
      writers: ['client-1', 'client-2', 'client-3'],
      verdicts: { 'exclusion/effect': 'held' },
      areOwn: Array.from({ length: 6 }, () => true),
    })
  })

  it('is the driver for the data of a job, also as the base of a class', async () => {
    const job = `import { PrismaClient } from './copied/index.js'
export class Service extends PrismaClient {}
const prisma = new Service()
export const count = async () => prisma.$executeRaw\`UPDATE counter SET n = \${1}\``
    fileWith('migrations/1_a/migration.sql', 'CREATE TABLE counter (n int NOT NULL)')
    const made = await newModule({ what: `${fileWith('job.ts', job)}#count`, isJob: true })
    expect(made.problem).toBeUndefined()
    expect(made.text).toContain('own.$queryRawUnsafe')
    expect(importsOf(join(folder, 'job.ts')).files.join()).not.toContain('runtime')
  })

  it('gets no warning about time zones for a lease in a DateTime, which it sends in UTC', () => {
    const file = fileWith(
      'lease.sim.mjs',
      `${START}
export const acquire = async (name) => {
  await prisma.lock.deleteMany({ where: { name, at: { lt: new Date() } } })
  return prisma.lock.create({ data: { name, at: new Date(Date.now() + 30_000) } }).catch(() => undefined)
}
export const release = ({ name, id }) => prisma.lock.deleteMany({ where: { name, id } })`,
    )
    const observed = JSON.stringify(loadRealLock(file, file))
    expect(observed).toContain('in the future')
    expect(observed).not.toContain('time zone')
  })

  it('gives each statement its own line, even if another function awaits it', () => {
    const file = fileWith(
      'lines.sim.mjs',
      `${START}
export const acquire = (name) => prisma.$transaction(async (tx) => {
  if (await tx.lock.findUnique({ where: { name } })) return undefined
  return tx.lock.create({ data: { name } })
})
export const release = ({ name }) => prisma.$executeRaw\`DELETE FROM "Lock" WHERE name = \${name}\``,
    )
    const { lock } = loadRealLock(file, file)
    const { events } = new Runner(lock).run(trialPlan(lock, { clients: 1, rounds: 1 }), 'trace')
    const lines = events.flatMap((event) => (event.kind === 'request-sent' && event.source) || [])
    // BEGIN, SELECT, INSERT, COMMIT and DELETE.
    expect(lines.slice(-5)).toEqual([7, 8, 9, 7, 11].map((line) => `lines.sim.mjs:${line}`))
  })

  it('is passed to a lock without an adapter', async () => {
    const lock = `import type { PrismaClient } from '@prisma/client'
export const withLock = (prisma: PrismaClient, key: string, work: () => Promise<void>) =>
  prisma.$transaction(async (tx) => { await tx.$executeRaw\`SELECT pg_advisory_xact_lock(hashtext(\${key}))\`; await work() })`
    const made = await newModule({ what: fileWith('lock.ts', lock) })
    expect(made.problem).toBeUndefined()
    expect(made.text).toContain('new PrismaClient({ datasourceUrl:')
  })
})

it('a client for another database is a stub beside a lock on Redis, and is named if the lock needs it', async () => {
  const folder = generatedProject(
    top,
    'prisma5',
    'generator a {\nprovider = "prisma-client-js"\n}\ndatasource db {\nprovider = "mysql"\nurl = env("A")\n}\nmodel A {\nid Int @id\n}',
  )
  writeIn(folder, {
    'clients.ts': `import { PrismaClient } from '@prisma/client'
import { Redis } from 'ioredis'
export const prisma = new PrismaClient(), redis = new Redis()
void prisma.$connect()`,
    'cache.ts': `import { redis } from './clients'
export const tryLock = (key: string) => redis.set(key, 'a', 'PX', 10_000, 'NX')
export const unlock = (key: string) => redis.del(key)`,
    'rows.ts': `import { prisma } from './clients'
export const withLock = (work: () => Promise<void>) =>
  prisma.$transaction(async (tx) => { await tx.$executeRaw\`SELECT 1 FROM A FOR UPDATE\`; await work() })`,
  })
  const onRedis = await newModule({ what: join(folder, 'cache.ts') })
  expect(onRedis.problem).toBeUndefined()
  expect(onRedis.text).toContain("'@prisma/client': 'stub'")
  const onRows = await newModule({ what: join(folder, 'rows.ts') })
  expect(onRows.toChange).toEqual([])
  expect(onRows.problem).toContain(
    'the package @prisma/client needs its native engine, which cannot run in a simulated process. locksim replaces it only for PostgreSQL, and the schema has "mysql"',
  )
})
