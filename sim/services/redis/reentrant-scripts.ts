/** Scripts for a hash that counts the holds of its owner. */

import { ok } from '../../kernel/reply.ts'
import type { Reply } from '../../kernel/reply.ts'
import type { Origin } from '../../kernel/trace.ts'
import { hexists, hincrby } from './hashes.ts'
import { lookUp } from './keys.ts'
import { publish } from './publish.ts'
import { NIL, ONE, ZERO } from './refusals.ts'
import { beforeWrite, call, defineScript, given } from './script.ts'
import type { RedisState } from './state.ts'
import { delOne, get, incr, pexpire, pttl, set } from './strings.ts'

const SOURCE = 'Redisson org/redisson/RedissonLock.java and RedissonBaseLock.java'

/** Whether the owner may take the hash: it is free, or the owner has it already. */
const isOpenTo = (state: RedisState, key: string, owner: string): boolean =>
  lookUp(state, key) === undefined || call(hexists(state, key, owner)) === 1

const enter = (
  state: RedisState,
  key: string,
  owner: string,
  leaseMs: number,
  origin: Origin,
): void => {
  beforeWrite(state)
  call(hincrby(state, key, owner, 1, origin))
  call(pexpire(state, { op: 'pexpire', key, pxMs: leaseMs }))
}

/** Returns the stored result of a repeated request: 0 or 1, null if the request is new. */
export const answeredBefore = (state: RedisState, latch: string): Reply<number> | undefined => {
  if (latch === '') return undefined
  const known = call(get(state, latch))
  return known === null ? undefined : ok(Number(known))
}

/** Stores the result of this request for a while. */
export const remember = (
  state: RedisState,
  latch: string,
  answer: string,
  pxMs: number,
  origin: Origin,
): void => {
  if (latch !== '') call(set(state, { op: 'set', key: latch, value: answer, pxMs }, origin))
}

/** The scripts of a reentrant lock. An empty latch name means that there is none. */
export const reentrantScripts = {
  /**
   * KEYS: lock, latch. ARGV: owner, lease in ms, lifetime of the latch in ms. Returns null if the owner has the lock now, else the
   * remaining lease. Redisson has no latch here; with one, a duplicated request is counted only once.
   */
  'reentrant-acquire': defineScript({
    source: SOURCE,
    run(state, { keys, args }, origin) {
      const [key, latch, owner] = [given(keys, 0), given(keys, 1), given(args, 0)]
      if (answeredBefore(state, latch) !== undefined) return NIL
      if (!isOpenTo(state, key, owner)) return pttl(state, key)
      enter(state, key, owner, Number(given(args, 1)), origin)
      remember(state, latch, '1', Number(given(args, 2)), origin)
      return NIL
    },
  }),
  /** The same with a counter as the second key. Returns [-1, count], or the remaining lease and -1. */
  'reentrant-acquire-and-count': defineScript({
    source: 'Redisson org/redisson/RedissonFencedLock.java',
    run(state, { keys, args }, origin) {
      const [key, owner] = [given(keys, 0), given(args, 0)]
      if (!isOpenTo(state, key, owner)) return ok([call(pttl(state, key)), -1])
      beforeWrite(state)
      const count = call(incr(state, given(keys, 1), origin))
      enter(state, key, owner, Number(given(args, 1)), origin)
      return ok([-1, count])
    },
  }),
  /** KEYS: lock. ARGV: owner, lease in ms. Returns 1 if the owner had the lock; the lease is then renewed. */
  'reentrant-renew': defineScript({
    source: SOURCE,
    run(state, { keys, args }) {
      const key = given(keys, 0)
      if (call(hexists(state, key, given(args, 0))) === 0) return ZERO
      beforeWrite(state, { needsMemory: false })
      call(pexpire(state, { op: 'pexpire', key, pxMs: Number(given(args, 1)) }))
      return ONE
    },
  }),
  /**
   * KEYS: lock, channel, latch. ARGV: owner, new lease of an outer hold in ms, lifetime of the latch in ms. Returns 1 if the lock is free,
   * 0 if the owner still has it, null if it did not have it.
   */
  'reentrant-release': defineScript({
    source: SOURCE,
    run(state, { keys, args }, origin, out) {
      const [key, channel, latch] = [given(keys, 0), given(keys, 1), given(keys, 2)]
      const owner = given(args, 0)
      const before = answeredBefore(state, latch)
      if (before !== undefined) return before
      if (call(hexists(state, key, owner)) === 0) return NIL
      beforeWrite(state)
      const stays = call(hincrby(state, key, owner, -1, origin)) > 0
      if (stays) {
        call(pexpire(state, { op: 'pexpire', key, pxMs: Number(given(args, 1)) }))
      } else {
        delOne(state, key)
        publish(state, channel, 'released', out)
      }
      remember(state, latch, stays ? '0' : '1', Number(given(args, 2)), origin)
      return stays ? ZERO : ONE
    },
  }),
}
