/** Keyspace notifications where the real server's depend on chance or configuration. Their order is in test/fidelity/conformance. */

import { describe, expect, it } from 'vitest'
import { connectionOf, redisOnATable } from '../../../test/support/helpers/redis-on-a-table.ts'

const listener = connectionOf('listener')
const EXPIRED = '__keyevent@0__:expired'

describe('keyspace notifications', () => {
  it('tell a client that waits for a lock when its lease has expired', () => {
    const { ask, pass, pushed } = redisOnATable()
    ask({ op: 'subscribe', channel: EXPIRED }, listener)
    ask({ op: 'set', key: 'lock', value: 'a', pxMs: 100 })
    pass(100)
    expect(pushed).toEqual([])
    pass(1)
    expect(pushed).toEqual([{ to: 'listener', channel: EXPIRED, body: 'lock' }])
  })

  it('are switched on by a subscription, unless the client has configured something else', () => {
    const { ask, pushed } = redisOnATable()
    ask({ op: 'subscribe', channel: 'news' }, listener)
    expect(ask({ op: 'session', about: 'config get' })).toMatchObject({ notifications: '' })
    ask({ op: 'psubscribe', pattern: '__keyspace@*__:lock' }, listener)
    expect(ask({ op: 'session', about: 'config get' })).toMatchObject({ notifications: 'AKE' })
    ask({ op: 'session', about: 'config set', notifications: 'xE' })
    ask({ op: 'set', key: 'lock', value: 'a' })
    expect(pushed).toEqual([])
  })

  it('have to be asked for again when the server has restarted', () => {
    const { ask, feed, pushed } = redisOnATable()
    ask({ op: 'subscribe', channel: EXPIRED }, listener)
    feed({ kind: 'crash' })
    feed({ kind: 'restart' })
    expect(ask({ op: 'session', about: 'config get' })).toMatchObject({ notifications: '' })
    ask({ op: 'set', key: 'lock', value: 'a' })
    expect(pushed).toEqual([])
  })

  it('are not modelled on a replica', () => {
    const { ask } = redisOnATable({ replication: 'asynchronous' }, 2)
    expect(() => ask({ op: 'subscribe', channel: EXPIRED }, listener, 1)).toThrow(
      `${EXPIRED} on a replica, which locksim does not model`,
    )
  })
})
