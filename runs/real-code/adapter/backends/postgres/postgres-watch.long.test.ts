/** Real code on PostgreSQL: what is observed of its lock, what is said if that is unclear, and whose its requests are. */

import { describe, expect, it } from 'vitest'
import { fuzzHere } from '../../../../commands/fuzz/fuzz-campaign.ts'
import type { AnyLock } from '#algorithms'
import type { FactEvent } from '#sim'
import { keyLock, realModule } from '../../../../../test/support/helpers/real-module.ts'
import { examine } from '../../../../explain/examine/examine.ts'
import { parsePlan } from '../../../../engine/plan/plan.ts'
import type { PlanInput } from '../../../../engine/plan/plan.ts'
import { run, Runner } from '../../../../engine/runner/runner.ts'
import '../../../../user-code/load/node-host.ts'
import { loadRealLock } from '../../load-real-lock.ts'

interface Code {
  /** The columns of the table `locks`, which may be followed by further statements. */
  readonly table?: string
  readonly take: string
  readonly free: string
  readonly settings?: string
  readonly pool?: string
}

const loaded = (text: string): AnyLock => {
  const file = realModule({ 'mine.sim.ts': text })
  return loadRealLock('mine.sim.ts', file).lock
}

/** A lock on a pool. Its statements are template strings that may use `me`; the first one must change or return a row. */
const lockOf = ({ table, take, free, settings = '', pool = "host: 'db'" }: Code): AnyLock =>
  loaded(`import pg from 'pg'
const pool = new pg.Pool({ ${pool} })
export const locksim = { ${table === undefined ? '' : `tables: \`CREATE TABLE locks ${table}\`,`} ${settings} }
export const acquire = async () => {
  const me = crypto.randomUUID()
  return [await pool.query(\`${take}\`)].flat().at(-1).rowCount > 0 && me
}
export const release = (me) => pool.query(\`${free}\`)`)

const play = (algorithm: AnyLock, input: Partial<PlanInput>) => {
  const facts: FactEvent[] = []
  const plan = parsePlan({ format: 'locksim-plan/1', algorithm: algorithm.name, ...input })
  const { verdicts } = run(plan, { algorithm, fact: (event) => facts.push(event) })
  const held = verdicts.filter(({ verdict }) => verdict === 'held').map((one) => one.guarantee)
  return { facts, held }
}

const SAFE = expect.arrayContaining([
  'exclusion/service',
  'exclusion/effect',
  'ownership',
]) as unknown

const EXISTS: Code = {
  table: '(id serial PRIMARY KEY, name text UNIQUE, owner text)',
  take: "INSERT INTO locks (name, owner) VALUES ('a', '${me}') ON CONFLICT DO NOTHING",
  free: "DELETE FROM locks WHERE owner = '${me}'",
}

const dated = (type: string, value: string, condition: string): Code => ({
  table: `(name text PRIMARY KEY, owner text, at ${type}); INSERT INTO locks (name) VALUES ('a')`,
  take: `UPDATE locks SET owner = '\${me}', at = ${value} WHERE owner IS NULL OR ${condition}`,
  free: "UPDATE locks SET owner = NULL WHERE owner = '${me}'",
})

const SECONDS = '${Math.floor(Date.now() / 1000)}'
const ROW = "the row of locks with name = 'a'"
const LEASED = `${ROW} (while owner is set and at is in the future), which expires after 20,000 ms`
const AGED = dated('timestamptz', 'now()', "at < now() - interval '45 s'")

describe('the lock of real code on PostgreSQL', () => {
  it.each<readonly [string, Code, string]>([
    ['a row that exists', EXISTS, `${ROW}, which never expires`],
    [
      'a flag in a table whose key is generated',
      {
        table: '(id serial PRIMARY KEY, taken integer); INSERT INTO locks (taken) VALUES (0)',
        take: 'UPDATE locks SET taken = 1 WHERE taken = 0',
        free: 'UPDATE locks SET taken = 0',
      },
      'any row of locks (while taken is not 0), which never expires',
    ],
    [
      'a new row for each hold, which stays',
      {
        ...EXISTS,
        table:
          "(id serial PRIMARY KEY, name text, owner text, state text DEFAULT 'on'); CREATE UNIQUE INDEX ON locks (name) WHERE state = 'on'",
        free: "UPDATE locks SET state = 'off' WHERE owner = '${me}'",
      },
      `${ROW} (while state is 'on'), which never expires`,
    ],
    ['a timestamp', dated('timestamptz', "now() + interval '20 s'", 'at < now()'), LEASED],
    [
      'a date as text',
      dated('text', "'${new Date(Date.now() + 20_000).toISOString()}'", 'at::timestamptz < now()'),
      LEASED,
    ],
    [
      'a date in JSON',
      dated(
        'jsonb',
        "jsonb_build_object('from', now(), 'to', now() + interval '20 s')",
        "(at->>'to')::timestamptz < now()",
      ),
      LEASED,
    ],
    ['ms since 1970', dated('bigint', '${Date.now() + 20_000}', 'at < ${Date.now()}'), LEASED],
    ['seconds since 1970', dated('bigint', `${SECONDS} + 20`, `at < ${SECONDS}`), LEASED],
    [
      'the age of a row',
      AGED,
      `${ROW} (while owner is set and at is less than 45,000 ms ago), which expires after 45,000 ms`,
    ],
    [
      'a date that nothing checks',
      dated('timestamptz', "now() + interval '20 s'", 'false'),
      `${ROW} (while owner is set), which never expires`,
    ],
    [
      'a server on another port',
      { ...EXISTS, pool: "host: 'db', port: 25060" },
      `${ROW}, which never expires`,
    ],
    ['a Unix socket', { ...EXISTS, pool: "host: '/run/db'" }, `${ROW}, which never expires`],
  ])('is observed with %s', (_, code, text) => {
    const lock = lockOf(code)
    expect(lock.steps).toContain(`The lock is ${text}.`)
    expect(lock.needs).toEqual({ sql: 1 })
    expect(play(lock, { clients: 3, rounds: 2 }).held).toEqual(SAFE)
  })

  it.each([
    ['it is free', 'o.owner IS NULL OR l.at < now()'],
    ['its lease has expired', 'l.owner IS NULL OR o.at < now()'],
  ])('has a defect if one statement reads from its snapshot that %s', (_, condition) => {
    const take = `UPDATE locks l SET owner = '\${me}', at = now() + interval '20 s' FROM locks o WHERE ${condition}`
    const { defects } = examine(new Runner(lockOf({ ...AGED, take })), {
      faults: ['disk', 'crash'],
      endsAtDefect: true,
    })
    expect(defects.map(({ ending }) => ending)).toEqual(['ends-other'])
  })

  it('expires before it is taken over at its age', () => {
    const { facts } = play(lockOf(AGED), {
      workload: { startMs: [0, 100], retryMs: 1_000 },
      faults: [{ kind: 'crash', node: 'client-1', at: { node: 'client-1', event: 'granted' } }],
    })
    const ends = facts.filter((fact) => fact.kind === 'service-revoked')
    expect(ends.map(({ cause }) => cause)).toEqual(['expired', 'request'])
  })

  it('belongs to the right job if several share one connection of a pool', () => {
    const lock = lockOf({ ...EXISTS, pool: "host: 'db', max: 1" })
    expect(lock.sharesProcess).toBe(true)
    const workload = { clientsPerProcess: 3, startMs: [0, 0, 0], retryMs: 1, workMs: 2 }
    expect(play(lock, { clients: 3, rounds: 4, workload }).held).toEqual(SAFE)
  })

  it.each([
    ['closes its connection', 'client.release(true)'],
    [
      'sends an unlock',
      "void client.query('SELECT pg_advisory_unlock(1)').then(() => client.release())",
    ],
  ])('is observed if its release only %s', (_, release) => {
    const lock = loaded(`import pg from 'pg'
const pool = new pg.Pool()
export const acquire = async () => {
  const client = await pool.connect()
  await client.query('SELECT pg_advisory_lock(1)')
  return client
}
export const release = (client) => ${release}`)
    expect(lock.steps).toContain('Its release returns before the lock is free.')
    expect(play(lock, { clients: 3, rounds: 2 }).held).toEqual(SAFE)
  })

  it('may be on Redis, while the code also uses the database', () => {
    const text = keyLock("import pg from 'pg'\nconst pool = new pg.Pool()")
    const lock = loaded(
      text.replace('const token =', "await pool.query('SELECT 1')\nconst token ="),
    )
    expect(Object.keys(lock.needs)).toEqual(['redis', 'sql'])
    expect(play(lock, { clients: 3 }).held).toEqual(SAFE)
  })
})

describe('the error for real code on PostgreSQL', () => {
  const TWO: Code = {
    take: 'SELECT pg_advisory_lock(1), pg_advisory_lock(2)',
    free: 'SELECT pg_advisory_unlock_all()',
  }

  it.each<readonly [string, Code, string]>([
    [
      'a missing table',
      { take: EXISTS.take, free: EXISTS.free },
      "the table locks does not exist; create it with `export const locksim = { tables: 'CREATE TABLE locks (…)' }`",
    ],
    [
      'wrong tables',
      { ...EXISTS, table: '(name text,)' },
      'the SQL in `tables` fails: it uses SQL with a syntax error',
    ],
    [
      'two locks',
      TWO,
      "advisory lock 1; advisory lock 2. Name it, for example with `export const locksim = { key: 'advisory lock 1' }`",
    ],
  ])('says what to do about %s', (_, code, message) => {
    expect(() => lockOf(code)).toThrow(message)
  })

  it.each<readonly [string, Code, string]>([
    [
      'a row that stays',
      { ...EXISTS, free: 'SELECT 1' },
      'acquire took locks[name=a], but release did not free it',
    ],
    [
      'a lock without a transaction',
      { take: 'SELECT pg_advisory_xact_lock(1)', free: 'COMMIT' },
      'send BEGIN first',
    ],
  ])('is a finding for %s', (_, code, message) => {
    const { found } = fuzzHere(lockOf(code), { runs: 1, seed: 0, until: 'defect' })
    expect(found[0]?.repair?.text).toContain(message)
  })

  it('is gone with the line that it names', () => {
    const { steps } = lockOf({ ...TWO, settings: "key: 'advisory lock 2'" })
    expect(steps).toContain('The lock is the advisory lock 2, which never expires.')
  })
})
