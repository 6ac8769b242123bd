/** Redis, one server: the view of checkers, its ticks, and invariants. */

// That commands answer as the real ones do is tested with recordings, in `test/fidelity/conformance/redis`.

import fc from 'fast-check'
import { describe, expect, it } from 'vitest'

import { connectionOf, redisOnATable } from '../../../test/support/helpers/redis-on-a-table.ts'

const L = 'lock'

describe('redis commands', () => {
  it('answer a boolean to clients that were promised one', () => {
    const { ask } = redisOnATable()
    const take = { op: 'set', key: L, value: 'a', condition: 'NX', asBoolean: true } as const
    expect([ask(take), ask(take)]).toEqual([true, false])
  })

  it('keeps the owner beside the key, and a losing GETSET does not take it over', () => {
    const { ask, view } = redisOnATable()
    ask({ op: 'setnx', key: L, value: '10' }, connectionOf('client-1'))
    ask({ op: 'getset', key: L, value: '20', ownedIf: '9' }, connectionOf('client-2'))
    expect(view().peek(L)).toMatchObject({ value: '20', origin: { client: 'client-1' } })
    ask({ op: 'getset', key: L, value: '30', ownedIf: '20' }, connectionOf('client-2'))
    expect(view().peek(L)).toMatchObject({ value: '30', origin: { client: 'client-2' } })
    ask({ op: 'getset', key: L, value: '40', ownedIfBelow: 30 }, connectionOf('client-1'))
    expect(view().peek(L)).toMatchObject({ value: '40', origin: { client: 'client-2' } })
    ask({ op: 'getset', key: L, value: '50', ownedIfBelow: 41 }, connectionOf('client-1'))
    expect(view().peek(L)).toMatchObject({ value: '50', origin: { client: 'client-1' } })
    ask({ op: 'pexpire', key: L, pxMs: 5 }, connectionOf('client-3'))
    expect(view().peek(L)).toMatchObject({ origin: { client: 'client-1' }, expiresAtMs: 5 })
  })
})

describe('redis expiry', () => {
  it('asks for a tick at the first instant past the stamp and says that the key expired', () => {
    const { send, pass, wakeAtMs, causes, view } = redisOnATable()
    send({ op: 'set', key: 'later', value: 'x', pxMs: 50 })
    send({ op: 'set', key: L, value: 'x', pxMs: 10 })
    expect(wakeAtMs()).toBe(11)
    pass(10.875)
    expect(view().size()).toBe(2)
    pass(0.125)
    expect(view().size()).toBe(1)
    expect(causes.at(-1)).toEqual(['expired', undefined])
    expect(wakeAtMs()).toBe(51)
    send({ op: 'del', keys: ['later'] })
    expect(wakeAtMs()).toBe(Infinity)
  })

  it('goes by the wall clock: forward kills, backward prolongs', () => {
    const { ask, feed, clockMs } = redisOnATable()
    ask({ op: 'set', key: L, value: 'x', pxMs: 10_000 })
    clockMs[0] = -3_600_000
    expect(ask({ op: 'pttl', key: L })).toBe(3_610_000)
    clockMs[0] = 10_001
    feed({ kind: 'tick' })
    clockMs[0] = 0
    expect(ask({ op: 'get', key: L })).toBeNull()
  })

  it('never has two winners of SET NX PX while the key lives, and always one after', () => {
    const attempt = fc.record({ waitMs: fc.nat(300), pxMs: fc.integer({ min: 1, max: 200 }) })
    fc.assert(
      fc.property(fc.array(attempt, { minLength: 1, maxLength: 40 }), (attempts) => {
        const { ask, clockMs } = redisOnATable()
        let now = 0
        let blockedThroughMs = -1
        for (const { waitMs, pxMs } of attempts) {
          now += waitMs / 8
          clockMs[0] = now
          const won = ask({ op: 'set', key: L, value: 'x', condition: 'NX', pxMs }) === 'OK'
          expect(won).toBe(Math.floor(now) > blockedThroughMs)
          if (won) blockedThroughMs = Math.floor(now) + pxMs
        }
      }),
    )
  })

  it('always knows its next expiry', () => {
    const key = fc.constantFrom('a', 'b', 'c')
    const deed = fc.oneof(
      fc.record({ op: fc.constant('set' as const), key, pxMs: fc.integer({ min: 1, max: 60 }) }),
      fc.record({
        op: fc.constant('pexpire' as const),
        key,
        pxMs: fc.integer({ min: 0, max: 60 }),
      }),
      fc.record({ op: fc.constant('del' as const), key, pxMs: fc.constant(0) }),
    )
    fc.assert(
      fc.property(fc.array(deed, { maxLength: 30 }), (deeds) => {
        const { send, view, wakeAtMs, pass } = redisOnATable()
        for (const { op, key: at, pxMs } of deeds) {
          if (op === 'set') send({ op, key: at, value: 'x', pxMs })
          else if (op === 'pexpire') send({ op, key: at, pxMs })
          else send({ op, keys: [at] })
          const stamps = ['a', 'b', 'c'].map((each) => view().peek(each)?.expiresAtMs ?? Infinity)
          expect(wakeAtMs()).toBe(Math.min(...stamps) + 1)
          pass(3)
        }
      }),
    )
  })
})

describe('redis BLPOP', () => {
  const blpop = { op: 'blpop', keys: ['q'], timeoutMs: 0 } as const

  it('answers null at its deadline, and reads on only then from that connection', () => {
    const { send, pass, answerTo, wakeAtMs } = redisOnATable()
    const waiting = send({ ...blpop, timeoutMs: 100 })
    const behind = send({ op: 'incr', key: 'n' })
    expect(answerTo(behind)).toBeUndefined()
    expect(wakeAtMs()).toBe(100)
    pass(100)
    expect(answerTo(waiting)).toEqual({ ok: true, value: null })
    expect(answerTo(behind)).toEqual({ ok: true, value: 1 })
  })

  it('forgets a client whose end it has noticed, but loses the element to one it has not', () => {
    const { send, feed, ask } = redisOnATable()
    const gone = connectionOf('client-1')
    send(blpop, gone)
    feed({ kind: 'closed', connection: gone })
    send({ op: 'rpush', key: 'q', elements: ['a'] })
    expect(ask({ op: 'llen', key: 'q' })).toBe(1)
    ask({ op: 'lpop', key: 'q' })
    send(blpop, gone)
    send({ op: 'rpush', key: 'q', elements: ['a'] }, connectionOf('client-2'))
    expect(ask({ op: 'llen', key: 'q' }, connectionOf('client-2'))).toBe(0)
  })
})

describe('redis pub/sub', () => {
  it('reaches the current subscribers only', () => {
    const { ask, feed, pushed } = redisOnATable()
    const listener = connectionOf('client-2', 7)
    expect(ask({ op: 'publish', channel: 'c', message: 'early' })).toBe(0)
    ask({ op: 'subscribe', channel: 'c' }, listener)
    expect(ask({ op: 'publish', channel: 'c', message: 'heard' })).toBe(1)
    feed({ kind: 'closed', connection: listener })
    expect(ask({ op: 'publish', channel: 'c', message: 'lost' })).toBe(0)
    expect(pushed).toEqual([{ to: 'client-2', channel: 'c', body: 'heard' }])
  })
})
