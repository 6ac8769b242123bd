/** Sequences of the watchdog: a lease that a background thread renews. */

import { defineSequences } from './sequence.ts'
import { GRANTED } from './timelines.ts'

/** 分布式锁看这篇就够了 (zhisheng, 2018) on Redisson, with the numbers of Redisson's code: 30 s, renewed every 10 s. */
export const a13 = defineSequences('A13', 'a short lease that a watchdog renews', [
  {
    row: 'A13.1',
    tells:
      'the holder and its watchdog are paused for 34 s; the lease expires at 30 s, another client gets the lock, and the first one continues',
    lock: 'redisson-lock',
    plan: {
      workload: { startMs: [0, 1_000], workMs: 40_000 },
      faults: [
        { kind: 'pause', node: 'client-1', at: { ...GRANTED, afterMs: 1_000 }, forMs: 34_000 },
      ],
    },
    shows: { 'exclusion/belief': 'violated', 'exclusion/effect': 'violated', ownership: 'held' },
    repaired: {
      how: 'a paused process cannot be notified, but the store refuses its old fencing token',
      lock: 'redisson-fenced',
      plan: {
        workload: { startMs: [0, 1_000], workMs: 40_000 },
        faults: [
          { kind: 'pause', node: 'client-1', at: { ...GRANTED, afterMs: 1_000 }, forMs: 34_000 },
        ],
      },
      shows: { 'exclusion/belief': 'violated', 'exclusion/effect': 'held', fencing: 'held' },
    },
  },
  {
    row: 'A13.2',
    tells:
      'the holder is partitioned from 5 s to 60 s; its renewals fail, the lease expires at 30 s, another client gets the lock, and the first one is not notified',
    lock: 'redisson-lock',
    plan: {
      workload: { startMs: [0, 1_000], workMs: 65_000 },
      faults: [{ kind: 'partition', groups: [['client-1'], ['redis']], at: 5_000, forMs: 55_000 }],
    },
    shows: { 'exclusion/belief': 'violated', 'exclusion/effect': 'violated' },
    repaired: {
      how: 'the watchdog notifies the application once a lease has passed without a renewal, and the application checks before it writes',
      plan: {
        parameters: { onLost: 'tell' },
        workload: { startMs: [0, 1_000], workMs: 65_000, careful: true },
        faults: [
          { kind: 'partition', groups: [['client-1'], ['redis']], at: 5_000, forMs: 55_000 },
        ],
      },
      shows: { 'exclusion/belief': 'held', 'exclusion/effect': 'held' },
    },
    note: 'A single renewal, repeated after each timeout of 3 s, takes from 10 s to 26.5 s; the next one would be due at 36.5 s.',
  },
  {
    row: 'A13.3',
    tells:
      'the thread that should unlock has died, but its process lives: the watchdog renews the lock forever, and nobody else gets in',
    lock: 'redisson-lock',
    plan: { parameters: { releasedBy: 'nobody' }, workload: { startMs: [0, 1_000] } },
    shows: { 'deadlock-freedom': 'violated' },
    repaired: {
      how: 'set a lease, so that there is no watchdog and the lock expires',
      plan: {
        parameters: { releasedBy: 'nobody', leaseMs: 10_000 },
        workload: { startMs: [0, 1_000] },
      },
      shows: { 'deadlock-freedom': 'held', 'exclusion/belief': 'held' },
    },
  },
  {
    row: 'A13.4',
    tells:
      'without the replica check, the master crashes before its replica has received the lock, and the replica is promoted',
    lock: 'redisson-lock',
    plan: { scenario: 'failover', parameters: { syncedReplicas: 'off' } },
    shows: { 'exclusion/service': 'violated', 'exclusion/belief': 'violated' },
    repaired: {
      how: 'WAIT for the replica before the lock counts as taken (checkLockSyncedSlaves)',
      plan: { scenario: 'failover' },
      shows: { 'exclusion/service': 'held', 'exclusion/belief': 'held' },
    },
  },
])
