/** What a Redis server has after a crash: persistence, and delayed restarts. */

import { describe, expect, it } from 'vitest'

import { redisOnATable } from '../../../test/support/helpers/redis-on-a-table.ts'
import type { RedisRequest } from './requests.ts'

const set = (key: string): RedisRequest => ({ op: 'set', key, value: 'x', pxMs: 60_000 })
const lock = (value: string): RedisRequest => ({
  op: 'set',
  key: 'lock',
  value,
  condition: 'NX',
  pxMs: 10_000,
})

describe('redis persistence', () => {
  const afterCrash = (persistence: 'none' | 'everysec' | 'always') => {
    const table = redisOnATable({ persistence })
    table.clockMs[0] = 500
    table.ask(set('old'))
    table.clockMs[0] = 1000
    table.ask(set('new'))
    table.clockMs[0] = 1999
    table.feed({ kind: 'crash' })
    table.causes.length = 0
    table.feed({ kind: 'restart' })
    return { left: table.ask({ op: 'exists', keys: ['old', 'new'] }), causes: table.causes }
  }

  it('loses everything without any', () => {
    expect(afterCrash('none')).toEqual({ left: 0, causes: [['lost', undefined]] })
  })

  it('loses what the last fsync did not cover with everysec', () => {
    expect(afterCrash('everysec')).toEqual({ left: 1, causes: [['lost', undefined]] })
  })

  it('loses nothing with always', () => {
    expect(afterCrash('always')).toEqual({ left: 2, causes: [] })
  })

  it('lets the time run on while it is down', () => {
    const { ask, feed, clockMs } = redisOnATable({ persistence: 'always' })
    ask(lock('a'))
    feed({ kind: 'crash' })
    clockMs[0] = 10_001
    feed({ kind: 'restart' })
    expect(ask({ op: 'get', key: 'lock' })).toBeNull()
  })

  it('keeps a restarted server out for as long as its own clock says', () => {
    const { ask, feed, clockMs } = redisOnATable({ delayedRestartMs: 10_000 })
    expect(ask(lock('a'))).toBe('OK')
    feed({ kind: 'crash' })
    feed({ kind: 'restart' })
    clockMs[0] = 9_999
    expect(ask(lock('b'))).toBe('connection refused')
    // Measured by the server's own clock, even if that was set forward.
    clockMs[0] = 10_000
    expect(ask(lock('b'))).toBe('OK')
  })
})
