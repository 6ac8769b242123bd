/** Scripts for a hash with an owner, a list of waiting clients, and a sorted set with the timeout of each. */

import { ok } from '../../kernel/reply.ts'
import type { Origin } from '../../kernel/trace.ts'
import type { Outbox } from '../service.ts'
import { hexists, hincrby, hset } from './hashes.ts'
import { lookUp } from './keys.ts'
import { lindex, lrange, lrem, push } from './lists.ts'
import { publish } from './publish.ts'
import { answeredBefore, remember } from './reentrant-scripts.ts'
import { NIL, ONE, ZERO } from './refusals.ts'
import { beforeWrite, call, defineScript, given } from './script.ts'
import { zadd, zincrby, zrange, zrem, zscore } from './sorted-sets.ts'
import type { RedisState } from './state.ts'
import { delOne, pexpire, pttl } from './strings.ts'

const SOURCE = 'Redisson org/redisson/RedissonFairLock.java'

const firstOf = (state: RedisState, queue: string): string | null => call(lindex(state, queue, 0))

/** Removes the clients at the head whose timeout has passed by the caller's clock. The other timeouts are not changed. */
const prune = (
  state: RedisState,
  queue: string,
  times: string,
  nowMs: number,
  origin: Origin,
): void => {
  for (;;) {
    const first = firstOf(state, queue)
    const timeMs = first === null ? null : call(zscore(state, times, first))
    if (first === null || timeMs === null || timeMs > nowMs) return
    beforeWrite(state, { needsMemory: false })
    zrem(state, times, first)
    lrem(state, queue, 1, first, origin)
  }
}

const callNext = (state: RedisState, queue: string, channel: string, out: Outbox): void => {
  const next = firstOf(state, queue)
  if (next !== null) publish(state, `${channel}:${next}`, 'released', out)
}

/** The scripts of a lock with a queue. */
export const queueScripts = {
  /**
   * KEYS: lock, queue, times. ARGV: owner, lease in ms, timeout of a waiting client in ms, the caller's clock, `estimate` to get the
   * position in the queue and the remaining time. Returns null if the owner has the lock now, else how long to wait.
   */
  'queued-acquire': defineScript({
    source: SOURCE,
    run(state, { keys, args }, origin) {
      const [key, queue, times] = [given(keys, 0), given(keys, 1), given(keys, 2)]
      const owner = given(args, 0)
      const leaseMs = Number(given(args, 1))
      const waitMs = Number(given(args, 2))
      const nowMs = Number(given(args, 3))
      prune(state, queue, times, nowMs, origin)

      const first = firstOf(state, queue)
      if (lookUp(state, key) === undefined && (first === null || first === owner)) {
        beforeWrite(state, { needsMemory: false })
        lrem(state, queue, 1, owner, origin)
        zrem(state, times, owner)
        for (const member of call(zrange(state, { key: times }))) {
          zincrby(state, times, member, -waitMs, origin)
        }
        hset(state, key, owner, '1', origin)
        pexpire(state, { op: 'pexpire', key, pxMs: leaseMs })
        return NIL
      }
      if (call(hexists(state, key, owner)) === 1) {
        beforeWrite(state)
        call(hincrby(state, key, owner, 1, origin))
        pexpire(state, { op: 'pexpire', key, pxMs: leaseMs })
        return NIL
      }

      const leftMs = call(pttl(state, key))
      const ownTimeMs = call(zscore(state, times, owner))
      if (ownTimeMs !== null) {
        return ok(given(args, 4) === 'estimate' ? ownTimeMs - waitMs - nowMs : Math.max(0, leftMs))
      }
      const last = call(lindex(state, queue, -1))
      const lastTimeMs = last === null ? null : call(zscore(state, times, last))
      const ttlMs = lastTimeMs === null ? leftMs : lastTimeMs - nowMs
      const score = ttlMs + waitMs + nowMs
      const timed = { op: 'zadd', key: times, member: owner, score } as const
      beforeWrite(state)
      if (zadd(state, timed, origin) === ONE) {
        push(state, 'right', queue, [owner], origin)
      }
      return ok(ttlMs)
    },
  }),
  /**
   * KEYS: lock, queue, times, channel, latch. ARGV: owner, new lease of an outer hold in ms, lifetime of the latch in ms, the caller's
   * clock. Returns 1 if the lock is free and the next client in the queue was notified, 0 if the owner still has it, null if another client
   * has it.
   */
  'queued-release': defineScript({
    source: SOURCE,
    run(state, { keys, args }, origin, out) {
      const [key, queue, times] = [given(keys, 0), given(keys, 1), given(keys, 2)]
      const [channel, latch, owner] = [given(keys, 3), given(keys, 4), given(args, 0)]
      const latchMs = Number(given(args, 2))
      const before = answeredBefore(state, latch)
      if (before !== undefined) return before
      prune(state, queue, times, Number(given(args, 3)), origin)

      if (lookUp(state, key) !== undefined) {
        if (call(hexists(state, key, owner)) === 0) return NIL
        beforeWrite(state)
        if (call(hincrby(state, key, owner, -1, origin)) > 0) {
          pexpire(state, { op: 'pexpire', key, pxMs: Number(given(args, 1)) })
          remember(state, latch, '0', latchMs, origin)
          return ZERO
        }
        delOne(state, key)
      }
      if (latch !== '') beforeWrite(state)
      remember(state, latch, '1', latchMs, origin)
      callNext(state, queue, channel, out)
      return ONE
    },
  }),
  /** KEYS: queue, times. ARGV: owner, ms by which the timeouts of the later clients are reduced. Removes the owner from the queue. */
  'queued-leave': defineScript({
    source: SOURCE,
    run(state, { keys, args }, origin) {
      const [queue, times, owner] = [given(keys, 0), given(keys, 1), given(args, 0)]
      const byMs = Number(given(args, 1))
      const everybody = call(lrange(state, queue, 0, -1))
      const place = everybody.indexOf(owner)
      const behind = place < 0 || byMs === 0 ? [] : everybody.slice(place + 1)
      beforeWrite(state, { needsMemory: behind.length > 0 })
      for (const member of behind) zincrby(state, times, member, -byMs, origin)
      zrem(state, times, owner)
      lrem(state, queue, 0, owner, origin)
      return NIL
    },
  }),
}
