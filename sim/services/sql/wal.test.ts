/** What survives a crash and a clean restart. The numbers are those of PostgreSQL 18. */

import { describe, expect, it } from 'vitest'
import { smallPostgres } from '../../../test/support/helpers/small-postgres.ts'

const TABLES =
  'CREATE SEQUENCE s; CREATE TABLE t (n int PRIMARY KEY); CREATE UNLOGGED TABLE u (n serial)'
const NEXT = "SELECT nextval('s')"

describe('after a crash, a sequence', () => {
  it.each([
    ['repeats a number that no commit has flushed', 'SELECT 1', '1'],
    ['skips 32 numbers if any transaction has committed a row', 'INSERT INTO t VALUES (1)', '34'],
    ['repeats a committed number whose record belongs to an open transaction', NEXT, '1'],
  ])('%s', (_, other, next) => {
    const { a, b, c, restart } = smallPostgres(TABLES)
    expect(a(`BEGIN; ${NEXT}`)).toBe('1')
    b(other)
    restart('crash')
    expect(c(NEXT)).toBe(next)
  })

  it('skips 32 numbers after the commit of a transaction that only called nextval', () => {
    const { a, b, restart } = smallPostgres(TABLES)
    a(NEXT)
    restart('crash')
    expect(b(NEXT)).toBe('34')
  })

  it('skips 32 numbers after the commit of a transaction that only locked a row', () => {
    const { a, b, c, restart } = smallPostgres(`${TABLES}; INSERT INTO t VALUES (1)`)
    a(`BEGIN; ${NEXT}`)
    b('SELECT FROM t FOR UPDATE')
    restart('crash')
    expect(c(NEXT)).toBe('34')
  })

  it('skips 32 numbers once the background writer has flushed the log', () => {
    const { a, b, at, restart } = smallPostgres(TABLES)
    a(`BEGIN; ${NEXT}`)
    at(15_000)
    restart('crash')
    expect(b(NEXT)).toBe('34')
  })

  it('can repeat its first number of the run, also if `tables` has used it', () => {
    const { a, b, restart } = smallPostgres(`${TABLES}; ${NEXT}`)
    expect(a(`BEGIN; ${NEXT}`)).toBe('2')
    restart('crash')
    expect(b(NEXT)).toBe('2')
  })
})

describe('a crash', () => {
  it.each([
    [599, '1'],
    [600, '3'],
  ])('%i ms after commits with synchronous_commit = off leaves the row %s', (ms, rows) => {
    const { a, b, at, restart } = smallPostgres(TABLES)
    a('INSERT INTO t VALUES (1)')
    a('SET synchronous_commit = off; UPDATE t SET n = 2')
    a('UPDATE t SET n = 3')
    at(ms)
    restart('crash')
    expect([b('SELECT n FROM t'), b(`INSERT INTO t VALUES (${rows})`)]).toEqual([rows, '23505'])
  })

  it('empties an unlogged table, and resets its sequence', () => {
    const { a, b, restart } = smallPostgres(TABLES)
    a('INSERT INTO u VALUES (DEFAULT), (DEFAULT); INSERT INTO t VALUES (1)')
    restart('crash')
    expect(b('INSERT INTO u VALUES (DEFAULT); SELECT n FROM u')).toBe('1')
  })
})

describe('a shutdown', () => {
  it('loses no row and skips no number', () => {
    const { a, b, restart } = smallPostgres(TABLES)
    a('SET synchronous_commit = off; INSERT INTO t VALUES (7); INSERT INTO u VALUES (8)')
    a(`BEGIN; ${NEXT}`)
    restart('shutdown')
    expect([b('SELECT n FROM t'), b('SELECT n FROM u'), b(NEXT)]).toEqual(['7', '8', '2'])
  })

  it('sends 57P01 to the holder and to a waiter, which does not get the lock', () => {
    const { a, b, pushed, restart } = smallPostgres('')
    a('SELECT pg_advisory_lock(1)')
    const wait = b.start('SELECT pg_advisory_lock(1)')
    restart('shutdown')
    expect(pushed).toMatchObject(['a', 'b'].map((client) => [client, { code: '57P01' }]))
    expect(wait()).toBe('waits')
  })
})
