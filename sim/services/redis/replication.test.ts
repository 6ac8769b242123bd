/** Redis replication: cut links, promotion, WAIT, and which replicas count as connected. */

import { describe, expect, it } from 'vitest'

import { connectionOf, redisOnATable } from '../../../test/support/helpers/redis-on-a-table.ts'
import type { RedisRequest } from './requests.ts'

const set = (key: string): RedisRequest => ({ op: 'set', key, value: 'x', pxMs: 60_000 })
const lock = (value: string): RedisRequest => ({
  op: 'set',
  key: 'lock',
  value,
  condition: 'NX',
  pxMs: 10_000,
})

describe('redis replication', () => {
  const group = (options = {}) => redisOnATable({ replication: 'asynchronous', ...options }, 3)

  it('sends absolute stamps of the master’s clock and strips the condition', () => {
    const { ask, underway, clockMs } = group()
    clockMs[0] = 100
    ask(lock('a'))
    ask(lock('b'))
    expect(underway.map(({ to }) => to)).toEqual([1, 2])
    expect(underway[0]?.body).toMatchObject({
      kind: 'stream',
      from: 0,
      items: [{ key: 'lock', entry: { value: 'a', expiresAtMs: 10_100 } }],
    })
  })

  it('has replicas refuse writes, and hide what is over by their own clock without deleting it', () => {
    const { ask, deliver, clockMs, view } = group()
    ask(lock('a'))
    deliver()
    expect(ask(set('y'), undefined, 1)).toBe(
      "READONLY You can't write against a read only replica.",
    )
    expect(ask({ op: 'get', key: 'lock' }, undefined, 1)).toBe('a')
    clockMs[1] = 20_000
    expect(ask({ op: 'get', key: 'lock' }, undefined, 1)).toBeNull()
    expect(view(1).size()).toBe(1)
  })

  it('has a replica run scripts, and refuse them where they write', () => {
    const { ask, deliver } = group()
    const release = (token: string): RedisRequest => ({
      op: 'eval',
      script: 'compare-and-delete',
      keys: ['lock'],
      args: [token],
    })
    ask(lock('a'))
    deliver()
    expect(ask(release('b'), undefined, 1)).toBe(0)
    expect(ask(release('a'), undefined, 1)).toMatch(/^READONLY/)
    expect(ask(release('a'))).toBe(1)
  })

  it('replicates an expiry', () => {
    const { ask, deliver, pass, view } = group()
    ask(lock('a'))
    deliver()
    pass(10_001)
    deliver()
    expect([view(0).size(), view(1).size(), view(2).size()]).toEqual([0, 0, 0])
  })

  it('lets a promoted replica that was behind grant the lock again', () => {
    const { ask, feed, underway, deliver, causes, view } = group()
    expect(ask(lock('a'))).toBe('OK')
    underway.length = 0
    feed({ kind: 'crash' })
    feed({ kind: 'promote' }, 1)
    expect(causes.at(-1)).toEqual(['lost', undefined])
    feed({ kind: 'demote', leader: 1 }, 2)
    deliver()
    expect(ask(lock('b'), undefined, 1)).toBe('OK')
    deliver()
    expect(ask({ op: 'get', key: 'lock' }, undefined, 2)).toBe('b')
    expect([view(1).role(), view(2).role()]).toEqual(['master', 'replica'])
  })

  it('goes by the promoted server’s own clock from then on', () => {
    const { ask, feed, deliver, clockMs, causes } = group()
    clockMs[1] = 20_000
    ask(lock('a'))
    deliver()
    feed({ kind: 'promote' }, 1)
    expect(causes.slice(-2)).toEqual([
      ['lost', undefined],
      ['expired', undefined],
    ])
    expect(ask(lock('b'), undefined, 1)).toBe('OK')
  })

  it('has a demoted master refuse writes, and keep its data until it has those of the new one', () => {
    const { ask, feed, deliver, underway, view } = group()
    ask(lock('a'))
    underway.length = 0
    feed({ kind: 'promote' }, 1)
    ask(lock('b'), undefined, 1)
    expect(view(0).peek('lock')?.value).toBe('a')
    feed({ kind: 'demote', leader: 1 }, 0)
    expect(view(0).granted('lock')).toBeUndefined()
    expect(ask({ op: 'get', key: 'lock' })).toBe('a')
    expect(ask(lock('c'))).toMatch(/^READONLY/)
    deliver()
    expect(ask({ op: 'get', key: 'lock' })).toBe('b')
  })

  it('has a former master that comes back go on as one until Sentinel corrects it', () => {
    const { ask, feed, deliver, pass, view } = redisOnATable(
      { replication: 'asynchronous', persistence: 'always' },
      3,
    )
    ask(lock('a'))
    feed({ kind: 'crash' })
    feed({ kind: 'promote' }, 1)
    deliver()
    feed({ kind: 'restart', leader: 1 })
    deliver()
    pass(7_999)
    expect(ask({ op: 'get', key: 'lock' })).toBe('a')
    expect(view(0).role()).toBe('master')
    pass(1)
    expect(view(0).role()).toBe('replica')
  })

  it('empties the replicas of a master that restarts empty', () => {
    const { ask, feed, deliver, pass, view } = group()
    ask(lock('a'))
    deliver()
    feed({ kind: 'crash' })
    feed({ kind: 'restart' })
    pass(1_000)
    deliver()
    expect([view(1).size(), view(2).size()]).toEqual([0, 0])
  })

  it('lets a restarted replica ask again if its master has missed the first request', () => {
    const { ask, feed, deliver, pass, underway, view, wakeAtMs } = group()
    ask(set('a'))
    deliver()
    feed({ kind: 'crash' }, 1)
    feed({ kind: 'restart' }, 1)
    underway.length = 0
    expect(wakeAtMs(1)).toBe(1_000)
    pass(1_000)
    deliver()
    expect(view(1).size()).toBe(1)
  })

  it('notices a lost message and copies everything', () => {
    const { ask, deliver, underway, view, pass } = group()
    ask(set('a'))
    underway.length = 0
    ask(set('b'))
    deliver()
    expect(view(1).size()).toBe(2)
    ask(set('c'))
    underway.length = 0
    // No later item shows the gap, so the acknowledgements of the replicas must.
    pass(2000)
    deliver()
    expect(view(1).size()).toBe(3)
  })

  it('gathers writes for the replication delay', () => {
    const { ask, pass, underway, wakeAtMs } = group({ replicationDelayMs: 5 })
    ask(set('a'))
    ask(set('b'))
    expect(underway).toHaveLength(0)
    expect(wakeAtMs()).toBe(5)
    pass(5)
    expect(underway.filter(({ from }) => from === 0)).toHaveLength(2)
    expect(underway[0]?.body).toMatchObject({ items: [{ key: 'a' }, { key: 'b' }] })
  })
})

describe('redis INFO replication', () => {
  const info = { op: 'info-replication' } as const

  it('returns the number of connected replicas on a master, and none on a replica', () => {
    const { ask } = redisOnATable({ replication: 'asynchronous' }, 3)
    expect([ask(info), ask(info, undefined, 1)]).toEqual([2, 0])
  })

  it('does not count crashed replicas, and after a promotion only those that have connected', () => {
    const { ask, feed, deliver } = redisOnATable({ replication: 'asynchronous' }, 3)
    feed({ kind: 'peer-closed', from: 2 })
    expect(ask(info)).toBe(1)
    feed({ kind: 'crash' })
    feed({ kind: 'promote' }, 1)
    expect(ask(info, undefined, 1)).toBe(0)
    feed({ kind: 'demote', leader: 1 }, 2)
    deliver()
    expect(ask(info, undefined, 1)).toBe(1)
  })

  it('does not count a replica that was promoted, once it has closed its connection', () => {
    const { ask, feed, deliver } = redisOnATable({ replication: 'asynchronous' }, 2)
    feed({ kind: 'promote' }, 1)
    expect(ask(info)).toBe(1)
    deliver()
    expect(ask(info)).toBe(0)
  })

  it('learns that a replica has left once a cut link heals', () => {
    const { ask, feed, deliver, pass, underway } = redisOnATable({ replication: 'asynchronous' }, 2)
    feed({ kind: 'promote' }, 1)
    pass(1_000)
    underway.length = 0
    pass(2_000)
    deliver()
    expect(ask(info)).toBe(0)
  })

  it('does not count a replica that was silent for a minute, even from the start', () => {
    const { ask, clockMs } = redisOnATable({ replication: 'asynchronous' }, 2)
    clockMs[0] = 60_001
    expect(ask(info)).toBe(0)
  })
})

describe('redis WAIT', () => {
  const wait = { op: 'wait', replicas: 2, timeoutMs: 100 } as const

  it('answers once enough replicas have acknowledged', () => {
    const { ask, send, deliver, answerTo } = redisOnATable({ replication: 'asynchronous' }, 3)
    ask(lock('a'))
    const waiting = send(wait)
    expect(answerTo(waiting)).toBeUndefined()
    deliver()
    expect(answerTo(waiting)).toEqual({ ok: true, value: 2 })
  })

  it('answers with fewer when time is up, and undoes nothing', () => {
    const { ask, send, pass, underway, answerTo } = redisOnATable(
      { replication: 'asynchronous' },
      3,
    )
    ask(lock('a'))
    const waiting = send(wait)
    underway.length = 0
    pass(100)
    expect(answerTo(waiting)).toEqual({ ok: true, value: 0 })
    expect(ask({ op: 'get', key: 'lock' })).toBe('a')
  })

  it('counts what was written up to the last command of the calling connection', () => {
    const { ask, underway } = redisOnATable({ replication: 'asynchronous' }, 3)
    const [early, late] = [connectionOf('client-2'), connectionOf('client-3')]
    ask({ op: 'get', key: 'lock' }, early)
    ask(lock('a'))
    ask({ op: 'get', key: 'lock' }, late)
    underway.length = 0
    expect(ask(wait, early)).toBe(2)
    expect(ask(wait, late)).toBe('no answer yet')
  })
})

describe('redis min-replicas-to-write', () => {
  it('refuses writes once too few replicas have spoken lately', () => {
    const { ask, pass, deliver, clockMs } = redisOnATable(
      { replication: 'asynchronous', minReplicasToWrite: 1, minReplicasMaxLagMs: 10_000 },
      2,
    )
    expect(ask(lock('a'))).toBe('OK')
    pass(5000)
    deliver()
    clockMs[0] = 15_000
    expect(ask(set('x'))).toBe('OK')
    clockMs[0] = 15_001
    expect(ask(set('x'))).toBe('NOREPLICAS Not enough good replicas to write.')
  })
})
