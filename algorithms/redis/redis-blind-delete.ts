/** A Redis lock whose release deletes the key without checking who holds it. */

import { defineAlgorithm } from '../algorithm.ts'
import { duration } from '../parameters.ts'
import { ownersOf } from './redis-holders.ts'

const CLAIMED_BY = 'nobody: it is broken on purpose'

/**
 * Canary: a correct SET NX PX, but an unconditional DEL. A holder that takes longer than its lease releases the
 * lock of the next holder.
 */
export const redisBlindDelete = defineAlgorithm({
  name: 'redis-blind-delete',
  summary: 'canary: SET NX PX, released by an unconditional DEL',
  sources: ['Redis documentation (2025), distributed-locks.md, which warns of it'],
  steps: [
    'Acquire: SET lock name NX PX ttl. OK means that we have the lock.',
    'Release: DEL lock, even if another client has it by then.',
  ],
  useWhen: 'Never: it is broken on purpose, to test the checkers.',
  claims: [
    { guarantee: 'exclusion/effect', from: CLAIMED_BY },
    { guarantee: 'ownership', from: CLAIMED_BY },
  ],
  canary: true,
  needs: { redis: 1 },
  scales: 'redis',
  parameters: { ttlMs: duration(10_000, 'TTL of the key') },
  gives: () => ({ token: false, validity: false }),
  leaseMs: ({ ttlMs }) => ttlMs,
  ttlParameter: () => ({ name: 'ttlMs' }),

  *acquire(me, { ttlMs }) {
    const stored = yield* me.services.redis.primary.setIfAbsent(me.lock, me.name, ttlMs)
    return stored.ok && stored.value ? {} : undefined
  },

  *release(me) {
    const deleted = yield* me.services.redis.primary.del(me.lock)
    if (!deleted.ok) return deleted.why === 'refused' ? 'not-held' : 'unknown'
    return deleted.value === 1 ? 'ok' : 'not-held'
  },

  holders: ({ redis }, lock) => ownersOf(redis, lock),
})
