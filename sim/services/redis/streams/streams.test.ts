/** Streams with faults: clocks, crashes and replicas. The answers of one server are compared in test/fidelity/conformance. */

import { describe, expect, it } from 'vitest'
import { connectionOf, redisOnATable } from '../../../../test/support/helpers/redis-on-a-table.ts'
import type { RedisRequest } from '../requests.ts'
import type { StreamValue } from './stream-nodes.ts'

const ADD: RedisRequest = { op: 'xadd', key: 'x', fields: ['a', '1'] }
const ALL: RedisRequest = { op: 'xrange', key: 'x', min: '-', max: '+' }
const NEXT: RedisRequest = { op: 'xread-block', keys: ['x'], ids: ['$'], timeoutMs: 0 }
const entries = (...ids: readonly string[]) => ids.map((id) => [id, ['a', '1']])

const reader = connectionOf('client-2')

describe('a stream', () => {
  it('takes its IDs from the date of the server, and they increase if the clock is set back', () => {
    const { ask, clockMs } = redisOnATable({ epochMs: 1_000 })
    const ids = [-2_000, 5.5, 5.875, 2, 9_000].map((ms) => {
      clockMs[0] = ms
      return ask(ADD)
    })
    expect(ids).toEqual(['0-1', '1005-0', '1005-1', '1005-2', '10000-0'])
  })

  it('has the entries up to the last fsync after a crash', () => {
    const { ask, clockMs, feed } = redisOnATable({ persistence: 'everysec' })
    clockMs[0] = 500
    ask(ADD)
    clockMs[0] = 1_000
    ask(ADD)
    feed({ kind: 'crash' })
    feed({ kind: 'restart' })
    expect(ask(ALL)).toEqual(entries('500-0'))
  })

  it('continues on a promoted replica after the last entry that has arrived there', () => {
    const { ask, clockMs, deliver, feed } = redisOnATable({ replication: 'asynchronous' }, 2)
    clockMs[0] = 500
    ask(ADD)
    deliver()
    ask({ ...ADD, id: '600' })
    expect(ask(ADD, undefined, 1)).toMatch(/^READONLY/)
    feed({ kind: 'promote' }, 1)
    ask(ADD, undefined, 1)
    expect(ask(ALL, undefined, 1)).toEqual(entries('500-0', '500-1'))
    expect(ask(ALL)).toEqual(entries('500-0', '600-0'))
  })

  it('shares its full nodes with earlier values, so appending does not copy all entries', () => {
    const { ask, view } = redisOnATable()
    const firstNode = (): unknown => (view().peek('x')?.value as StreamValue | undefined)?.nodes[0]
    for (let count = 0; count < 100; count++) ask(ADD)
    const full = firstNode()
    ask(ADD)
    expect(full).toBeDefined()
    expect(firstNode()).toBe(full)
  })
})

describe('a client that waits for entries', () => {
  it('is answered by a replica when they arrive there', () => {
    const { answerTo, ask, deliver, send } = redisOnATable({ replication: 'asynchronous' }, 2)
    const request = send(NEXT, reader, 1)
    ask(ADD)
    expect(answerTo(request)).toBeUndefined()
    deliver()
    expect(answerTo(request)).toEqual({ ok: true, value: [['x', entries('0-1')]] })
  })

  it('is not in a queue for the checkers, because it takes nothing from others', () => {
    const { send, view } = redisOnATable()
    send(NEXT, reader)
    expect(view().waiting('x')).toEqual([])
  })
})
