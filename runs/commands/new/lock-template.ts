/** The lock that `locksim new` writes: a complete lock with a lease on one Redis key, to start from. */

import type { Names } from './new-names.ts'

/** The text of the file. It is valid as TypeScript and as JavaScript. */
export const lockTemplate = ({ name, variable }: Names): string => `/**
 * My lock: a lease on one Redis key.
 *
 * Each \`yield*\` calls the simulator: to send a request to a server, to read a clock, to sleep. Faults, such as a pause, a
 * crash or a delayed message, can occur at each \`yield*\`, and only there.
 */

import { defineAlgorithm, duration, redisOwners } from 'locksim'

export const ${variable} = defineAlgorithm({
  name: '${name}',
  summary: 'one Redis key with a random value and a time to live; compare-and-delete',
  // The origin of the steps: an article, a manual, your own code. Name the version or date of each.
  sources: ['Redis documentation (2025), Distributed Locks with Redis'],
  steps: [
    'Acquire: SET lock value NX PX ttl with a random value. OK means acquired, nil means that another client has the lock.',
    'Release: a script deletes the key if it still has this value.',
  ],

  // The guarantees that the lock documents. If one of them is violated, the run fails. For a list: npx --no locksim list checkers
  claims: [
    { guarantee: 'exclusion/effect', from: 'its users' },
    { guarantee: 'deadlock-freedom', from: 'its users' },
    { guarantee: 'ownership', from: 'its users' },
  ],

  // One Redis server. With --servers 3, a primary with two replicas.
  needs: { redis: 1 },
  scales: 'redis',

  // Parameters, with their defaults. To change one: npx --no locksim run ... --set ttlMs=2000
  parameters: {
    ttlMs: duration(10_000, 'TTL of the key'),
  },

  // Whether acquire returns a fencing token, and the end of the lease. This lock returns only { value }.
  gives: () => ({ token: false, validity: false }),

  // How long the lock stays taken after its holder has crashed. The duration of faults depends on it.
  leaseMs: ({ ttlMs }) => ttlMs,

  // Returns the data that release needs, or undefined if another client has the lock. Then the client retries later.
  *acquire(me, { ttlMs }) {
    const { primary } = me.services.redis
    const value = me.token()
    const stored = yield* primary.setIfAbsent(me.lock, value, ttlMs)
    // Timeout: the key may have been set. This lock lets it expire.
    if (!stored.ok) return undefined
    return stored.value ? { value } : undefined
  },

  // 'ok': released. 'not-held': this client did not have the lock any more. 'unknown': no response.
  *release(me, { value }) {
    const { primary } = me.services.redis
    const deleted = yield* primary.deleteIfEquals(me.lock, value)
    if (!deleted.ok) return deleted.why === 'refused' ? 'not-held' : 'unknown'
    return deleted.value === 1 ? 'ok' : 'not-held'
  },

  // The holders according to the data of the servers. Only the checkers call this; clients cannot.
  holders: ({ redis }, lock) => redisOwners(redis, lock),
})
`
