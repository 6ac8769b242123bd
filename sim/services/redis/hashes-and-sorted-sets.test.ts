/** Redis hashes, sorted sets and the scripts for them: the view of checkers, crashes and failovers. */

import { describe, expect, it } from 'vitest'

import { connectionOf, redisOnATable } from '../../../test/support/helpers/redis-on-a-table.ts'
import type { EvalRequest, RedisRequest } from './requests.ts'

const L = 'lock'
const script = (
  name: EvalRequest['script'],
  keys: readonly string[],
  ...args: readonly string[]
): RedisRequest => ({ op: 'eval', script: name, keys, args })

const acquire = (owner: string, ms = 30_000) => script('reentrant-acquire', [L], owner, `${ms}`)
const release = (owner: string, latch = '') =>
  script('reentrant-release', [L, 'channel', latch], owner, '30000', '18000')

const QUEUE = [L, 'queue', 'times'] as const
const queued = (owner: string, nowMs: number, waits = 'ttl') =>
  script('queued-acquire', QUEUE, owner, '30000', '300000', `${nowMs}`, waits)
const leave = (owner: string, nowMs: number) =>
  script('queued-release', [...QUEUE, 'channel', ''], owner, '30000', '18000', `${nowMs}`)

describe('redis hashes, sorted sets and their scripts', () => {
  it('tell the channel when the lock is free, and only the next of a queue', () => {
    const { ask, pushed } = redisOnATable()
    const listener = connectionOf('client-2')
    for (const channel of ['channel', 'channel:b', 'channel:c']) {
      ask({ op: 'subscribe', channel }, listener)
    }
    ask(acquire('a'))
    ask(acquire('a'))
    ask(release('a'))
    expect(pushed).toEqual([])
    ask(release('a'))
    expect(pushed.map(({ channel }) => channel)).toEqual(['channel'])
    for (const owner of ['a', 'b', 'c']) ask(queued(owner, 0))
    ask(leave('a', 0))
    expect(pushed.map(({ channel }) => channel)).toEqual(['channel', 'channel:b'])
  })

  it('show the checkers the hold that entered last, and the queue', () => {
    const { ask, view } = redisOnATable()
    ask(queued('a', 0), connectionOf('client-1'))
    ask(queued('b', 0), connectionOf('client-2'))
    ask(queued('c', 0), connectionOf('client-3'))
    expect(view().granted(L)?.origin.client).toBe('client-1')
    expect(
      view()
        .pushed('queue')
        .map(({ client }) => client),
    ).toEqual(['client-2', 'client-3'])
    expect(view().taken('queue')).toEqual([])
    ask(script('reentrant-renew', [L], 'a', '9000'), connectionOf('client-9'))
    expect(view().granted(L)?.origin.client).toBe('client-1')
  })

  it.each(['none', 'everysec', 'always'] as const)(
    'come back from the disk (%s)',
    (persistence) => {
      const { ask, feed } = redisOnATable({ persistence })
      ask(queued('a', 0))
      ask(queued('b', 0))
      feed({ kind: 'crash' })
      feed({ kind: 'restart' })
      const isKept = persistence === 'always'
      expect(ask({ op: 'hexists', key: L, field: 'a' })).toBe(isKept ? 1 : 0)
      expect(ask({ op: 'zrange', key: 'times' })).toEqual(isKept ? ['b'] : [])
    },
  )

  it('reach the replicas, which refuse the scripts until they are promoted', () => {
    const { ask, deliver, feed } = redisOnATable({ replication: 'asynchronous' }, 2)
    ask(queued('a', 0))
    ask(queued('b', 0))
    deliver()
    expect(ask(acquire('a'), undefined, 1)).toMatch(/^READONLY/)
    expect(ask({ op: 'zrange', key: 'times' }, undefined, 1)).toEqual(['b'])
    ask({ op: 'hincrby', key: L, field: 'a', by: 1 })
    feed({ kind: 'promote' }, 1)
    expect(ask({ op: 'hget', key: L, field: 'a' }, undefined, 1)).toBe('1')
    expect(ask(queued('b', 0), undefined, 1)).toBe(30_000)
  })
})
