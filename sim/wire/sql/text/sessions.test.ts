/** Timeouts of sessions, queues with four of them, and a pooler: what the comparison with two connections cannot show. */

import { describe, expect, it } from 'vitest'
import { smallPostgres } from '../../../../test/support/helpers/small-postgres.ts'

const TRY = 'SELECT pg_try_advisory_lock(1)'

describe('transaction_timeout', () => {
  it('ends a holder although it sends statements, and even if it raises the timeout', () => {
    const { a, b, at, pushed } = smallPostgres('')
    a("SET transaction_timeout = '5s'")
    at(10_000)
    a('BEGIN; SELECT pg_advisory_xact_lock(1)')
    at(14_999)
    expect([a("SET transaction_timeout = '1h'"), b(TRY)]).toEqual(['SET', 'f'])
    at(15_000)
    expect([b(TRY), pushed]).toMatchObject(['t', [['a', { code: '25P04' }]]])
  })
})

describe('a waiter whose client has disconnected', () => {
  it.each([
    ['keeps its other locks by default', 0, 'f'],
    ['ends at the next client_connection_check_interval', 2_000, 't'],
  ])('%s', (_, everyMs, isFree) => {
    const { a, b, at } = smallPostgres('')
    a('SELECT pg_advisory_lock(2)')
    b(`SET client_connection_check_interval = ${everyMs}; ${TRY}`)
    b.start('SELECT pg_advisory_lock(2)')
    at(2_500)
    b.close()
    at(3_999)
    expect(a(TRY)).toBe('f')
    at(4_000)
    expect(a(TRY)).toBe(isFree)
  })
})

describe('a cycle that another order of a queue breaks', () => {
  const TABLES = 'CREATE TABLE x (n int); CREATE TABLE y (n int)'
  const lock = (table: string, mode: string): string => `BEGIN; LOCK ${table} IN ${mode} MODE`

  it('lets the last session of the cycle overtake, as in the isolation test deadlock-soft', () => {
    const { a, b, c, d, at } = smallPostgres(TABLES)
    a(lock('x', 'ACCESS SHARE'))
    b(`SET deadlock_timeout = 10; ${lock('y', 'ACCESS SHARE')}`)
    c.start(lock('x', 'ACCESS EXCLUSIVE'))
    d.start(lock('y', 'ACCESS EXCLUSIVE'))
    const waits = [a.start(lock('y', 'ACCESS SHARE')), b.start(lock('x', 'ACCESS SHARE'))]
    at(10)
    expect(waits.map((reply) => reply())).toEqual(['LOCK TABLE', 'waits'])
  })

  it('lets a session overtake two others, as in deadlock-soft-2', () => {
    const { a, b, c, d, at } = smallPostgres(TABLES)
    a(lock('x', 'SHARE UPDATE EXCLUSIVE'))
    b(lock('y', 'ACCESS SHARE'))
    const waits = [
      b.start(lock('x', 'SHARE UPDATE EXCLUSIVE')),
      ...[c, d].map((session) => session.start(lock('y', 'ACCESS EXCLUSIVE'))),
      a.start(lock('y', 'SHARE UPDATE EXCLUSIVE')),
    ]
    at(1_000)
    expect(waits.map((reply) => reply())).toEqual(['waits', 'waits', 'waits', 'LOCK TABLE'])
  })
})

describe('behind a pooler, a named statement', () => {
  it('belongs to its client, and follows it to another backend', () => {
    const { a, b, c } = smallPostgres('', { pooler: 'transaction' })
    const name = 'take'
    for (const [index, { ask }] of [a, b].entries()) {
      const parse = { type: 'parse', name, sql: `SELECT ${index}`, types: [] } as const
      expect(ask({ kind: 'query', statement: '', messages: [parse, { type: 'sync' }] })()).toBe(
        'ok',
      )
    }
    c('BEGIN')
    const messages = [
      { type: 'bind', portal: '', name, parameters: [], formats: [], resultFormats: [] },
      { type: 'execute', portal: '', most: 0 },
      { type: 'sync' },
    ] as const
    const replies = [a, b, c].map(({ ask }) => ask({ kind: 'query', statement: '', messages })())
    expect(replies).toEqual(['0', '1', '26000'])
  })
})

describe('statement_timestamp()', () => {
  it('is the same for all statements of one message', () => {
    const { a, at } = smallPostgres('')
    const reply = a.start('SELECT pg_sleep(2); SELECT clock_timestamp() - statement_timestamp()')
    at(2_000)
    expect(reply()).toBe('00:00:02')
  })
})
