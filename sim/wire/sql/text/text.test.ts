/** SQL text on the relational server: what locks depend on. test/fidelity/conformance compares single answers with PostgreSQL. */

import { describe, expect, it } from 'vitest'
import { smallPostgres } from '../../../../test/support/helpers/small-postgres.ts'

const LOCKS =
  'CREATE TABLE locks (name text PRIMARY KEY, owner text, token bigserial, until timestamptz)'
const WITH_ROWS = `${LOCKS}; INSERT INTO locks (name) VALUES ('x'), ('y')`
const TAKE = `INSERT INTO locks AS l (name, owner, until) VALUES ($1, $2, now() + $3 * interval '1 ms')
  ON CONFLICT (name) DO UPDATE SET owner = excluded.owner, until = excluded.until, token = l.token + 1
  WHERE l.until < now() RETURNING token, until`

describe('a lease in a row', () => {
  it('is taken over only after it has expired', () => {
    const { a, b, at } = smallPostgres(LOCKS)
    expect(a(TAKE, ['x', 'a', '1500'])).toBe('1,2023-11-14 22:13:21.500017+00')
    expect(b(TAKE, ['x', 'b', '1500'])).toBe('')
    at(1_501)
    expect(b(TAKE, ['x', 'b', '1500'])).toBe('2,2023-11-14 22:13:23.001017+00')
  })

  it('goes to one of two who wait for the same row, because the second checks the new version', () => {
    const { a, b, c } = smallPostgres(WITH_ROWS)
    a("BEGIN; SELECT 1 FROM locks WHERE name = 'x' FOR UPDATE")
    const take = "UPDATE locks SET owner = $1 WHERE name = 'x' AND owner IS NULL"
    const tries = [b.start(take, ['b']), c.start(take, ['c'])]
    expect(tries.map((reply) => reply())).toEqual(['waits', 'waits'])
    a('COMMIT')
    expect(tries.map((reply) => reply())).toEqual(['UPDATE 1', 'UPDATE 0'])
  })

  it('keeps its writer when another client moves a time that is in the future', () => {
    const { a, b, view } = smallPostgres(LOCKS, { expiryColumn: 'until' })
    a(TAKE, ['x', 'a', '1500'])
    b("UPDATE locks SET until = now() + interval '1 hour'")
    const [row] = view.rows('locks').values()
    expect([row?.origin.client, row?.writers?.['until']?.origin.client]).toEqual(['b', 'a'])
  })
})

describe('a unique index', () => {
  it.each([
    ['COMMIT', '23505'],
    ['ROLLBACK', 'INSERT 0 1'],
  ])('makes a second INSERT wait for the %s of the first', (end, reply) => {
    const { a, b } = smallPostgres(
      `${LOCKS}; CREATE UNIQUE INDEX ON locks (owner) WHERE until IS NULL`,
    )
    a("BEGIN; INSERT INTO locks (name, owner) VALUES ('x', 'o')")
    expect(b("INSERT INTO locks (name, owner, until) VALUES ('z', 'o', now())")).toBe('INSERT 0 1')
    const second = b.start("INSERT INTO locks (name, owner) VALUES ('y', 'o')")
    expect(second()).toBe('waits')
    a(end)
    expect(second()).toBe(reply)
  })

  it('of the catalog fails the second of two CREATE TABLE IF NOT EXISTS', () => {
    const { a, b } = smallPostgres('')
    a('BEGIN; CREATE TABLE IF NOT EXISTS t (n int)')
    const second = b.start('CREATE TABLE IF NOT EXISTS t (n int)')
    a('COMMIT')
    expect(second()).toBe('23505')
  })
})

describe('a subquery', () => {
  it('with SKIP LOCKED gives each session another row', () => {
    const { a, b, c } = smallPostgres(WITH_ROWS)
    const take = `BEGIN; UPDATE locks SET owner = 'me' WHERE name =
      (SELECT name FROM locks WHERE owner IS NULL ORDER BY name DESC LIMIT 1 FOR UPDATE SKIP LOCKED) RETURNING name`
    expect([a(take), b(take), c(take)]).toEqual(['y', 'x', ''])
  })

  it('does not see what was committed while its statement waited for an advisory lock', () => {
    const { a, b } = smallPostgres('CREATE TABLE t (n int)')
    const insert =
      'WITH l AS (SELECT pg_advisory_xact_lock(1)) INSERT INTO t SELECT 1 FROM l WHERE NOT EXISTS (SELECT 1 FROM t)'
    a(`BEGIN; ${insert}`)
    const second = b.start(insert)
    a('COMMIT')
    expect([second(), a(insert)]).toEqual(['INSERT 0 1', 'INSERT 0 0'])
  })
})

describe('a rollback to a savepoint', () => {
  it('releases the locks that were taken after it, and no others', () => {
    const { a, b, c } = smallPostgres(WITH_ROWS)
    const lock = (name: string): string =>
      `SELECT name FROM locks WHERE name = '${name}' FOR UPDATE`
    a(`BEGIN; ${lock('x')}; SAVEPOINT s; ${lock('y')}; SELECT pg_advisory_xact_lock(1)`)
    const [x, y] = [b.start(lock('x')), c.start(lock('y'))]
    expect(a('SELECT 1 / 0')).toBe('22012')
    expect([x(), y(), c('SELECT pg_try_advisory_lock(1)')]).toEqual(['waits', 'y', 't'])
    expect([a('SELECT 1'), a('ROLLBACK TO s'), a('SELECT 1')]).toEqual(['25P02', 'ROLLBACK', '1'])
  })
})

describe('shared locks', () => {
  it('are not granted past a session that waits for the exclusive one', () => {
    const { a, b, c } = smallPostgres('')
    a('SELECT pg_advisory_lock_shared(1)')
    const exclusive = b.start('SELECT pg_advisory_lock(1)')
    expect(c('SELECT pg_try_advisory_lock_shared(1)')).toBe('f')
    a('SELECT pg_advisory_unlock_shared(1)')
    expect(exclusive()).toBe('')
  })

  it('of a row end in a deadlock if both sessions then update it', () => {
    const { a, b, at } = smallPostgres(WITH_ROWS)
    for (const session of [a, b]) session('BEGIN; SELECT 1 FROM locks FOR SHARE')
    const updates = [a, b].map((session) => session.start("UPDATE locks SET owner = 'me'"))
    at(1_000)
    expect(updates.map((reply) => reply())).toEqual(['40P01', 'UPDATE 2'])
  })

  it('overtake in a queue if only its order makes a cycle', () => {
    const { a, b, c, at } = smallPostgres('')
    a('SELECT pg_advisory_lock_shared(1)')
    c('SELECT pg_advisory_lock(2)')
    const waits = [
      b.start('SELECT pg_advisory_lock(1)'),
      a.start('SELECT pg_advisory_lock(2)'),
      c.start('SELECT pg_advisory_lock_shared(1)'),
    ]
    at(1_000)
    expect(waits.map((reply) => reply())).toEqual(['waits', 'waits', ''])
  })
})

describe('a statement that has waited for a table', () => {
  it.each([
    ["DELETE FROM locks WHERE name = 'x'", 'y'],
    ['DROP TABLE locks', '42P01'],
  ])('sees the effect of %s', (change, reply) => {
    const { a, b, view } = smallPostgres(WITH_ROWS)
    a('BEGIN; LOCK TABLE locks')
    const read = b.start('SELECT name FROM locks')
    expect(view.tableHolders('locks').map(({ client }) => client)).toEqual(['a'])
    a(`${change}; COMMIT`)
    expect(read()).toBe(reply)
  })
})

describe('checking first and inserting then', () => {
  it.each([
    ['REPEATABLE READ', 'COMMIT'],
    ['SERIALIZABLE', '40001'],
  ])('at %s ends with %s for the second session', (level, reply) => {
    const { a, b } = smallPostgres(LOCKS)
    for (const session of [a, b])
      session(`BEGIN ISOLATION LEVEL ${level}; SELECT count(*) FROM locks`)
    a("INSERT INTO locks (name) VALUES ('a')")
    b("INSERT INTO locks (name) VALUES ('b')")
    expect([a('COMMIT'), b('COMMIT')]).toEqual(['COMMIT', reply])
  })
})

describe('a wait', () => {
  it.each([
    ['lock_timeout', '55P03'],
    ['statement_timeout', '57014'],
  ])('ends after the %s of its session', (setting, code) => {
    const { a, b, at } = smallPostgres('')
    a('SELECT pg_advisory_lock(1)')
    b.ask({ kind: 'session', about: 'startup', settings: { options: `-c ${setting}=2s` } })
    const wait = b.start('SELECT pg_advisory_lock(1)')
    at(1_999)
    expect(wait()).toBe('waits')
    at(2_000)
    expect(wait()).toBe(code)
  })

  it('ends when another connection cancels it', () => {
    const { a, b } = smallPostgres('')
    const pid = Number(a('SELECT pg_backend_pid()'))
    const sleep = a.start('SELECT pg_sleep(60)')
    b.ask({ kind: 'session', about: 'cancel', pid })
    expect([sleep(), a('SELECT 1')]).toEqual(['57014', '1'])
  })
})

describe('a session', () => {
  it('loses its locks after its own idle_in_transaction_session_timeout, and gets the error 25P03', () => {
    const { a, b, at, pushed, closed } = smallPostgres('')
    a("SET idle_in_transaction_session_timeout = '5s'; BEGIN; SELECT pg_advisory_xact_lock(1)")
    at(4_999)
    expect(b('SELECT pg_try_advisory_lock(1)')).toBe('f')
    at(5_000)
    expect(b('SELECT pg_try_advisory_lock(1)')).toBe('t')
    expect([pushed, closed]).toMatchObject([[['a', { severity: 'FATAL', code: '25P03' }]], ['a']])
  })

  it('is notified at the commit, once for equal notifications', () => {
    const { a, b, pushed } = smallPostgres('')
    a('LISTEN free')
    b("BEGIN; NOTIFY free, 'x'; SELECT pg_notify('free', 'x')")
    expect(pushed).toEqual([])
    b('COMMIT')
    expect(pushed).toMatchObject([['a', { channel: 'free', payload: 'x' }]])
  })

  it('is notified also if the payload is NULL', () => {
    const { a, b, pushed } = smallPostgres('')
    a('LISTEN free')
    b("SELECT pg_notify('free', $1)", [null])
    expect(pushed).toMatchObject([['a', { channel: 'free', payload: '' }]])
  })

  it('shares its advisory locks with other clients behind a pooler in transaction mode', () => {
    const { a, b } = smallPostgres('', { pooler: 'transaction' })
    expect([a, b].map((session) => session('SELECT pg_try_advisory_lock(1)'))).toEqual(['t', 't'])
  })
})

describe('what is not modelled', () => {
  it.each([
    ['SELECT pg_current_snapshot()', 'the function pg_current_snapshot()'],
    ['SELECT 1::money', 'the type money'],
    ["SELECT '{}'::jsonb @? 'a'", 'the operator @?'],
    ['SET datestyle = german', "SET datestyle = 'german'"],
    ['SELECT * FROM pg_stat_wal', 'pg_stat_wal'],
  ])('ends the run at %s', (text, what) => {
    expect(() => smallPostgres('').a(text)).toThrow(
      `it uses ${what}, which locksim's PostgreSQL does not model`,
    )
  })

  it.each([
    ['CREATE TABLE t (n txet)', /the type txet, .* or the name is misspelled/],
    ['SELECT pg_advisory_lok(1)', /pg_advisory_lok\(\), .* or the name is misspelled/],
    ['CREATE TABEL t (n text)', /a syntax error or an unknown form at "TABEL"/],
  ])('may be a typing mistake in %s', (text, message) => {
    expect(() => smallPostgres('').a(text)).toThrow(message)
  })

  it('is not confused with an error in the option `tables`', () => {
    expect(() => smallPostgres('INSERT INTO t VALUES (1)')).toThrow(
      'the SQL in `tables` fails: relation "t" does not exist',
    )
  })
})
