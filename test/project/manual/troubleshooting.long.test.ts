/** Each message in docs/real-code/troubleshooting.md occurs, and the module starts after the advice of the page. */

import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, it } from 'vitest'
import { loadAlgorithms } from '../../../runs/user-code/load/load-locks.ts'
import { commandIn } from '../../support/helpers/command-in.ts'
import { newModule } from '../../support/helpers/new-module.ts'
import { keyLock, realModule } from '../../support/helpers/real-module.ts'

/** The first one is given to locksim. */
type Files = Readonly<Record<string, string>>

const page = readFileSync(
  join(import.meta.dirname, '../../../docs/real-code/troubleshooting.md'),
  'utf8',
)

const REDIS = "import { Redis } from 'ioredis'\nconst redis = new Redis('redis://redis')"
const settings = (text: string) => `export const locksim = { ${text} }`
const STUB = settings("mocks: { './app.js': 'stub' }")
const CALLS_APP = keyLock("import * as app from './app.js'").replace(
  'const token',
  'await app.before?.(redis); $&',
)

/** A lock that imports `app.ts` and calls its `before`; then the same with one more line in its module. */
const withApp = (app: string, remedy: string, more: Files = {}): [Files, Files] => [
  { 'a.sim.ts': CALLS_APP, 'app.ts': app, ...more },
  { 'a.sim.ts': `${CALLS_APP}\n${remedy}` },
]

/** A module; then the same with a part replaced. */
const edited = (module: string, part: string, remedy: string, more: Files = {}): [Files, Files] => [
  { 'a.sim.ts': module, ...more },
  { 'a.sim.ts': module.replace(part, remedy) },
]

const querying = (sql: string) => `import { Pool } from 'pg'
export const before = () => new Pool({ host: 'postgres' }).query('${sql}')`

/** For each message: the files that cause it, and those that the advice changes. */
const LOADED: Readonly<Record<string, readonly [Files, Files?]>> = {
  'lacks these environment variables': withApp(
    'new URL(process.env.REDIS_URL)',
    settings("env: { REDIS_URL: 'redis://redis' }"),
  ),
  'cannot find … which it imports': withApp(
    "import '@acme/metrics'",
    settings("mocks: { '@acme/metrics': 'stub' }"),
  ),
  'error while loading': withApp("throw new Error('no licence')", STUB),
  'is a native addon': withApp("require('./hash.node')", STUB, { 'hash.node': '' }),
  'JSX is not supported': withApp("import './mail.js'", STUB, {
    'mail.tsx': 'export default <p />',
  }),
  'is not a module for locksim': [{ 'lock.ts': `${REDIS}\nexport class Lock {}` }],
  'a standard decorator needs': [
    { 'a.sim.ts': keyLock('const Injectable = () => {}\n@Injectable class Service {}') },
    { 'tsconfig.json': '{ "compilerOptions": { "experimentalDecorators": true } }' },
  ],
  'nothing imports': edited(`${CALLS_APP}\n${STUB.replace('./', './src/')}`, './src/', './', {
    'app.ts': '',
  }),
  'is needed before the imports run': edited(
    keyLock(`${settings('')}\nlocksim.env = {}`),
    '}\nlocksim.env = {}',
    'env: {} }',
  ),
  'A module exports one of these forms': edited(
    keyLock().replace('release', 'unlock'),
    'unlock',
    'release',
  ),
  'did not get the lock, which was free': edited(
    `${REDIS}
    const lock = async () => { if (!(await redis.set('lock', 1, 'PX', 1000, 'NX'))) throw new Error('taken') }
    export const acquire = () => lock()
    export const release = () => redis.del('lock')`,
    'lock()',
    'lock().then(() => true)',
  ),
  'the table … does not exist': withApp(
    querying('SELECT * FROM tenants'),
    settings("tables: 'CREATE TABLE tenants (id int)'"),
  ),
  'the job threw': edited(
    `${REDIS}
    export const setup = () => undefined
    export const job = async () => JSON.parse(await redis.get('account')).balance
    export const invariant = async () => { await redis.get('account') }`,
    'undefined',
    "redis.set('account', '{}')",
  ),
  'the invariant failed': edited(
    `${REDIS}
    let count = 0
    export const job = async () => { count = await redis.incr('count') }
    export const invariant = async (jobs) => { if (Number(count) < jobs.length) throw new Error('lost') }`,
    '(count)',
    "(await redis.get('count'))",
  ),
  'acquire did not return': withApp(
    `export let start
    const started = new Promise((resolve) => { start = resolve })
    export const before = () => started`,
    'app.start()',
  ),
  'no service answers there': withApp(
    "export const before = () => fetch('http://flags/locks')",
    'export const services = { flags: () => ({ status: 200 }) }',
  ),
  'sent a value from the stub': edited(
    `${CALLS_APP.replace('randomUUID()', 'app.newId()')}\n${STUB}`,
    "'stub'",
    '() => ({ newId: () => crypto.randomUUID() })',
  ),
  'it is not clear which': edited(
    `${REDIS}
    export const locksim = {}
    export const acquire = async () => (await redis.set('owner', 1, 'NX')) && redis.set('since', 1)
    export const release = () => redis.del('owner', 'since')`,
    '{}',
    "{ key: 'owner' }",
  ),
  'which locksim does not model': edited(
    keyLock().replace("Redis('redis://redis')", "Redis.Cluster(['redis://redis'])"),
    ".Cluster(['redis://redis'])",
    "('redis://redis')",
  ),
  'PostgreSQL does not model': withApp(querying('SELECT row_number() OVER w'), STUB),
  'outside of the simulation': withApp(
    "import { execSync } from 'node:child_process'\nexport const before = () => execSync('true')",
    STUB,
  ),
  'not simulated for real code': [
    {
      'a.sim.ts': `import { mkdirSync, rmdirSync } from 'node:fs'
        export const acquire = (name) => mkdirSync(name) ?? name
        export const release = (name) => rmdirSync(name)`,
    },
  ],
}

/** A file for `new`, and the replacements that complete its module. */
interface NewCase {
  readonly source: string
  readonly isJob?: boolean
  readonly edits?: readonly (readonly [RegExp, string])[]
}

const wrapperOn = (client: string, parameter = '', first = '') => `
export async function withLock(${parameter}key: string, work: () => Promise<void>) {
  ${first}
  if ((await ${client}.set(key, crypto.randomUUID(), 'PX', 1000, 'NX')) !== 'OK') return
  try { await work() } finally { await ${client}.del(key) }
}`

const INVARIANT = [/export const invariant[^]*/, 'export const invariant = () => {}'] as const

const WRITTEN: Readonly<Record<string, NewCase>> = {
  'could not build': {
    source: `import type { Cache } from 'cache-manager'${wrapperOn('cache.raw()', 'cache: Cache, ')}`,
    edits: [
      [/^/, `${REDIS}\n`],
      [/\(stub,/g, '({ raw: () => redis },'],
    ],
  },
  'replace missing(': {
    source: `import type { Ledger } from 'ledger'
      ${REDIS}
      export const book = async (ledger: Ledger) => ledger.book(await redis.incr('count'))`,
    isJob: true,
    edits: [[/missing\('ledger'\)/g, '{ book() {} }'], INVARIANT],
  },
  'sent no request to Redis': {
    source: REDIS + wrapperOn('redis', '', "if (process.env.ROLE !== 'worker') return"),
    edits: [[/export const locksim = \{[^]*?\n\}|$/, settings("env: { ROLE: 'worker' }")]],
  },
  'no public function of … took a lock': { source: 'export const sum = () => 1' },
  'found no row': {
    source: `import pg from 'pg'
      const pool = new pg.Pool()
      export const TABLE = 'CREATE TABLE seats (id text PRIMARY KEY, guest text)'
      export const lock = async (id: string, guest: string) =>
        (await pool.query('UPDATE seats SET guest = $2 WHERE id = $1 AND guest IS NULL', [id, guest])).rowCount
      export const unlock = (id: string) => pool.query('UPDATE seats SET guest = NULL WHERE id = $1', [id])`,
    edits: [
      [/-- TODO.*/g, "INSERT INTO seats VALUES ('a')"],
      [/id = TODO/g, "id = 'a'"],
      [/guest = TODO/g, 'guest = crypto.randomUUID()'],
      [/\(TODO/g, '(!value'],
    ],
  },
  'withLock threw': {
    source: `import type { Cache } from 'cache-manager'${wrapperOn('cache.store.raw', 'cache: Cache, ')}`,
    edits: [[/store: redis/g, 'store: { raw: redis }']],
  },
  'the invariant is not written yet': {
    source: `${REDIS}\nexport const book = () => redis.incr('count')`,
    isJob: true,
    edits: [INVARIANT],
  },
}

/** The message for a module that does not start. */
const problemOf = (file: string): Promise<string | undefined> =>
  loadAlgorithms([file]).then(() => undefined, String)

const patternOf = (quote: string): RegExp =>
  new RegExp(quote.replaceAll('(', '\\(').replaceAll('…', '.+'))

describe('the page for a module that does not start', () => {
  it('quotes exactly the messages that are provoked here', () => {
    const quotes = page.replaceAll(/\s+/g, ' ').match(/(?<=“).+?(?=”)/g)
    expect(quotes).toEqual(Object.keys({ ...WRITTEN, ...LOADED }))
  })

  it.each(Object.entries(WRITTEN))(
    'explains "%s" after new',
    async (quote, { source, isJob = false, edits }) => {
      const what = realModule({ 'app.ts': source }) + (isJob ? '#book' : '')
      const { file, text, problem } = await newModule({ what, isJob })
      expect(problem ?? (await problemOf(file))).toMatch(patternOf(quote))
      if (edits === undefined) return
      const completed = edits.reduce((now, [part, remedy]) => now.replace(part, remedy), text)
      expect(
        await problemOf(realModule({ 'app.sim.ts': completed, 'app.ts': source })),
      ).toBeUndefined()
    },
  )

  it.each(Object.entries(LOADED))('explains "%s"', async (quote, [files, remedy]) => {
    expect(await problemOf(realModule(files))).toMatch(patternOf(quote))
    if (remedy === undefined) return
    expect(await problemOf(realModule({ ...files, ...remedy }))).toBeUndefined()
  })

  it('is named at the end of the output for real code, but not for other bad input', async () => {
    const { locksim } = commandIn({
      'a.sim.ts': 'export const acquire = () => true',
      'sum.ts': 'export const sum = () => 1',
    })
    const pointer = /\nsee \S*docs\/real-code\/troubleshooting\.md\n$/
    expect((await locksim('run ./a.sim.ts')).err).toMatch(pointer)
    expect((await locksim('new --real ./sum.ts')).out).toMatch(pointer)
    expect((await locksim('run ./b.sim.ts')).err).toMatch(/no such file\n$/)
  })
})
