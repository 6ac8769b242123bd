/** Sequences of Redisson's RFencedLock. */

import { defineSequences } from './sequence.ts'
import type { SequencePlan } from './sequence.ts'
import { ONE_MS } from './timelines.ts'

const cutThenPromoted: NonNullable<SequencePlan['faults']> = [
  { kind: 'partition', groups: [['redis-1'], ['redis-2']], at: 5_030, forMs: 10_000 },
  {
    kind: 'crash',
    node: 'redis-1',
    at: { node: 'client-1', event: 'granted', nth: 2 },
    silent: true,
  },
  { kind: 'failover', to: 'redis-2', at: 6_000 },
]

const replicaCutOff: SequencePlan = {
  servers: 2,
  workload: { startMs: [0, 3_000], workMs: 5_000, retryMs: 1_000 },
  network: ONE_MS,
  progressWithinMs: 20_000,
  faults: [{ kind: 'partition', groups: [['redis-1'], ['redis-2']], at: 0, forMs: 1_500 }],
}

/** org/redisson/RedissonFencedLock.java. */
export const b04d = defineSequences('B4d', 'Redisson RFencedLock', [
  {
    row: 'B4d.1',
    tells:
      'lockAndGetToken with a lease of 10 s ignores the lease and starts a watchdog: a lock that nobody releases is held forever',
    lock: 'redisson-fenced',
    plan: {
      parameters: { leaseMs: 10_000, releasedBy: 'nobody' },
      workload: { startMs: [0, 1_000] },
    },
    shows: { 'deadlock-freedom': 'violated' },
    repaired: {
      how: 'pass the lease on',
      plan: {
        parameters: { leaseMs: 10_000, releasedBy: 'nobody', ignoresLease: false },
        workload: { startMs: [0, 1_000] },
      },
      shows: { 'deadlock-freedom': 'held', fencing: 'held' },
    },
  },
  {
    row: 'B4d.2',
    tells:
      'with checkLockSyncedSlaves switched off, an acquisition does not wait for replicas: a promoted replica has no record of the lock',
    lock: 'redisson-fenced',
    plan: { scenario: 'failover', parameters: { syncedReplicas: 'off' } },
    shows: { 'exclusion/service': 'violated', 'exclusion/belief': 'violated' },
    repaired: {
      how: 'the replica check, which is on by default',
      plan: { scenario: 'failover' },
      shows: { 'exclusion/service': 'held', 'exclusion/belief': 'held' },
    },
  },
  {
    row: 'B4d.3',
    tells:
      'without the replica check, the last increment of the counter is lost in a failover; the next holder gets the same token, and the store accepts both',
    lock: 'redisson-fenced',
    plan: {
      servers: 2,
      rounds: 2,
      parameters: { syncedReplicas: 'off' },
      workload: { startMs: [0, 6_500], workMs: 5_000 },
      network: ONE_MS,
      faults: cutThenPromoted,
    },
    shows: { fencing: 'violated', 'exclusion/effect': 'violated' },
    repaired: {
      how: 'the acquisition waits for the replica, as it does by default; a check of the token cannot tell two equal tokens apart',
      plan: {
        servers: 2,
        rounds: 2,
        workload: { startMs: [0, 6_500], workMs: 5_000 },
        network: ONE_MS,
        faults: cutThenPromoted,
      },
      shows: { fencing: 'held', 'exclusion/effect': 'held' },
    },
  },
  {
    row: 'B4d.3b',
    tells:
      'the replica does not confirm an acquisition in time; the call fails but does not release the lock, so the next attempt counts as a re-entry, and after its unlock nobody gets the lock for a whole lease',
    lock: 'redisson-fenced',
    plan: replicaCutOff,
    shows: { 'deadlock-freedom': 'violated' },
    repaired: {
      how: 'release the lock and try again, as RLock does',
      lock: 'redisson-lock',
      plan: replicaCutOff,
      shows: { 'deadlock-freedom': 'held' },
    },
  },
])
