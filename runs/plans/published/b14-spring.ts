/** Sequences of Spring Integration's lock registries: one ID per registry, a local lock, and the clients' clocks. */

import { defineSequences } from './sequence.ts'
import type { SequencePlan } from './sequence.ts'
import { ONE_MS } from './timelines.ts'

const threads = (registry: 'own' | 'shared'): SequencePlan => ({
  clients: 2,
  network: ONE_MS,
  parameters: { registry },
  workload: { startMs: [0, 50], workMs: 200 },
})

const fastClock = (ttlMs: number): SequencePlan => ({
  clients: 2,
  network: ONE_MS,
  parameters: { ttlMs },
  workload: { startMs: [0, 100], workMs: 2_000 },
  clocks: { 'client-2': { offsetMs: 10_000 } },
})

/** Two rounds of 70 s of work with a key that expires after 60 s. */
const overrun = (localRelease: 'always' | 'if-unlocked'): SequencePlan => ({
  rounds: 2,
  network: ONE_MS,
  parameters: { localRelease },
  workload: { startMs: [0, 1_000], workMs: 70_000 },
  horizonMs: 600_000,
})

/** spring-integration's DefaultLockRepository, JdbcLockRegistry and RedisLockRegistry, and what follows from them. */
export const b14 = defineSequences('B14', 'spring-integration lock registries', [
  {
    row: 'B14.1',
    tells:
      'the local lock was evicted and created again: two threads of one registry both find their ID in the row',
    lock: 'spring-jdbc-lock',
    plan: threads('shared'),
    shows: { 'exclusion/belief': 'violated', 'exclusion/effect': 'violated' },
    repaired: {
      how: 'a registry, and so an ID, for each client',
      plan: threads('own'),
      shows: { 'exclusion/belief': 'held', 'exclusion/effect': 'held' },
    },
  },
  {
    row: 'B14.2',
    tells:
      'the key expires during the work, unlock throws before it releases the local lock, and this process never gets the lock again (#1888, #2660)',
    lock: 'spring-redis-lock',
    plan: overrun('if-unlocked'),
    shows: { 'deadlock-freedom': 'violated', ownership: 'held' },
    repaired: {
      how: 'always release the local lock',
      plan: overrun('always'),
      shows: { 'deadlock-freedom': 'held', ownership: 'held' },
    },
    note: 'According to its source of 2016, JdbcLockRegistry releases its local lock in a finally block.',
  },
  {
    row: 'B14.3',
    tells: 'one host’s clock is ahead by the TTL, so every row looks expired to it',
    lock: 'spring-jdbc-lock',
    plan: fastClock(10_000),
    shows: { 'exclusion/belief': 'violated' },
    repaired: {
      how: 'a TTL much longer than the difference between the clocks',
      plan: fastClock(60_000),
      shows: { 'exclusion/belief': 'held' },
    },
  },
])
