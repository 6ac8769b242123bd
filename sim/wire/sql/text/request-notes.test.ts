/** Tests what happens inside a statement: stalls, the clock, locks of subqueries, and what the server notes about them. */

import { describe, expect, it } from 'vitest'
import { smallPostgres } from '../../../../test/support/helpers/small-postgres.ts'

const TABLES = `CREATE TABLE t (id int PRIMARY KEY, v int, at timestamptz DEFAULT now()); CREATE TABLE u (v int);
  INSERT INTO t VALUES (1, 1), (2, 2), (3, 3); INSERT INTO u VALUES (1), (9)`
const FREE = 'SELECT id FROM t ORDER BY id FOR UPDATE SKIP LOCKED'

describe('a statement that stalls', () => {
  it('keeps its snapshot, but checks the row that it locks again', () => {
    const { a, b, at, stallsMs } = smallPostgres(TABLES)
    stallsMs.snapshot.push(10)
    const reply = a.start('SELECT v, (SELECT count(*) FROM u) FROM t WHERE id = 1 FOR UPDATE')
    b('UPDATE t SET v = 7; DELETE FROM u')
    at(10)
    expect(reply()).toBe('7,2')
  })

  it('has locked only its first rows', () => {
    const { a, b, stallsMs } = smallPostgres(TABLES)
    stallsMs.lock.push(0, 10)
    expect([a('UPDATE t SET v = 0'), b(FREE)]).toEqual(['waits', '3'])
  })

  it('fails if its timeout has passed', () => {
    const { a, at, stallsMs } = smallPostgres(TABLES)
    stallsMs.lock.push(10)
    const reply = a.start('SET statement_timeout = 5; DELETE FROM t')
    at(10)
    expect([reply(), a(FREE)]).toEqual(['57014', '1 2 3'])
  })
})

describe('the clock of the server', () => {
  it('has microseconds, also in the first rows', () => {
    const { a } = smallPostgres(TABLES)
    expect(
      a("SELECT at = date_trunc('milliseconds', at), now() = now()::timestamptz(3) FROM t LIMIT 1"),
    ).toBe('f,f')
  })

  it('moves within a statement only for clock_timestamp()', () => {
    const { a } = smallPostgres(TABLES)
    expect(a('SELECT count(DISTINCT clock_timestamp()), count(DISTINCT now()) FROM t')).toBe('3,1')
  })
})

describe('a query within another', () => {
  it.each([
    ['WITH l AS (SELECT id FROM t ORDER BY id FOR UPDATE) SELECT EXISTS (SELECT 1 FROM l)', '2 3'],
    [
      'WITH l AS (SELECT id FROM t ORDER BY id FOR UPDATE) SELECT id FROM (SELECT id FROM l) m LIMIT 2',
      '3',
    ],
    ['WITH l AS (SELECT id FROM t FOR UPDATE) SELECT id FROM l WHERE id = 1', ''],
    ['SELECT id FROM (SELECT id FROM t FOR UPDATE) l WHERE id = 2', '1 3'],
    ['SELECT id FROM (SELECT id FROM t ORDER BY id LIMIT 2 FOR UPDATE) l WHERE id = 2', '3'],
  ])('locks only what is read: %s leaves "%s"', (sql, free) => {
    const { a, b } = smallPostgres(TABLES)
    a(`BEGIN; ${sql}`)
    expect(b(FREE)).toBe(free)
  })

  it('lets its readers wait, and gives them the same rows', () => {
    const { a, b } = smallPostgres(TABLES)
    a('BEGIN; UPDATE t SET v = 7 WHERE id = 2')
    const reply = b.start(
      'WITH l AS (SELECT v FROM t WHERE id < 3 FOR UPDATE) SELECT * FROM l, l m',
    )
    expect([reply(), a('COMMIT'), reply()]).toEqual(['waits', 'COMMIT', '1,1 1,7 7,1 7,7'])
  })
})

describe('the server notes', () => {
  const ONE = 'SELECT id FROM t LIMIT 1 FOR UPDATE'
  const lockedByName = (names: string) =>
    `SELECT id FROM t JOIN unnest(ARRAY[${names}]) AS name ON id = 2 ORDER BY name FOR UPDATE OF t`
  it.each([
    [`UPDATE t SET v = 0 WHERE id IN (${ONE})`, 'repeated-limit'],
    [`DELETE FROM t USING (${ONE}) o WHERE o.id = t.id`, 'repeated-limit'],
    [`UPDATE t SET v = 0 WHERE id = (${ONE})`, ''],
    [`UPDATE t SET v = 0 WHERE id = ANY (ARRAY(${ONE}))`, ''],
    [`WITH o AS (${ONE}) UPDATE t SET v = 0 FROM o WHERE o.id = t.id`, ''],
    [`WITH o AS (${ONE}) DELETE FROM t WHERE id IN (SELECT id FROM o LIMIT 1)`, ''],
    [
      'WITH l AS (SELECT id FROM t FOR UPDATE) DELETE FROM t WHERE id = 1 AND id IN (SELECT id FROM l)',
      'unused-locks',
    ],
    ['SELECT id FROM t WHERE pg_try_advisory_lock(id) LIMIT 1', 'lock-in-condition'],
    ['SELECT id FROM t WHERE id = 1 AND pg_try_advisory_lock(id)', ''],
    ['WITH o AS (SELECT id FROM t LIMIT 1) SELECT id FROM o WHERE pg_try_advisory_lock(id)', ''],
    [lockedByName("'ann', 'Bob', 'cy'"), 'collation'],
    [lockedByName("'a_b', 'a1', 'b'"), 'collation'],
    [lockedByName("'é', 'f', 'g'"), 'collation'],
    [lockedByName("'Bob', 'Ann', NULL"), ''],
    [`${lockedByName("'ann', 'Bob', 'cy'")} SKIP LOCKED`, ''],
    ['DELETE FROM t WHERE EXISTS (SELECT FROM u WHERE u.v = t.v)', 'stale-partner'],
    ['DELETE FROM t WHERE v IN (SELECT v FROM u)', 'stale-partner'],
    ['DELETE FROM t WHERE NOT EXISTS (SELECT FROM u WHERE u.v < t.v)', 'stale-partner'],
    ['SELECT w FROM t, LATERAL (SELECT t.v + 1 AS w) x FOR UPDATE OF t', 'stale-partner'],
    ['DELETE FROM t WHERE EXISTS (SELECT FROM u WHERE u.v = t.id)', ''],
  ])('for %s beside an update: "%s"', (sql, expected) => {
    const { a, b, answered } = smallPostgres(TABLES)
    a('BEGIN; UPDATE t SET v = 9 WHERE id = 1')
    const reply = b.start(sql)
    a('COMMIT')
    expect(reply()).not.toMatch(/^(?:waits|\d\w{4})$/)
    expect(
      answered()
        .flatMap(({ differences = [] }) => differences)
        .join(),
    ).toBe(expected)
  })

  it('the cycle of three sessions with different kinds of locks', () => {
    const { a, b, c, at, answered } = smallPostgres(TABLES)
    const locks = ['SELECT pg_advisory_xact_lock(7)', 'LOCK u', 'DELETE FROM t WHERE id = 2']
    for (const [index, one] of [a, b, c].entries()) one(`BEGIN; ${locks[index]}`)
    for (const [index, one] of [a, b, c].entries()) one(locks[(index + 1) % 3] as string)
    at(1_000)
    expect(answered().flatMap(({ deadlock = [] }) => deadlock)).toMatchObject([
      { hold: 'a#1', lock: 'the table u', statement: 'LOCK u' },
      { hold: 'b#1', lock: 'the row (id)=(2) of t' },
      { hold: 'c#1', lock: 'advisory lock 7' },
    ])
  })
})
