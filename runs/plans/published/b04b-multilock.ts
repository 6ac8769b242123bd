/** Sequences of Redisson's RedLock and MultiLock. */

import { defineSequences } from './sequence.ts'
import type { SequencePlan } from './sequence.ts'
import { ONE_MS, late } from './timelines.ts'

/** The second server grants the lock at once, but its reply is 2.4 s late. */
const secondReplyLate: NonNullable<SequencePlan['faults']> = [
  late('eval', 'redis-2', 'client-1', 2_400),
]

const pausedAfterLastLock: SequencePlan = {
  workload: { startMs: [0, 1_000], workMs: 3_000 },
  network: ONE_MS,
  faults: [
    { kind: 'crash', node: 'redis-3', at: 0 },
    { kind: 'pause', node: 'client-1', at: 5, forMs: 5_000 },
  ],
}

/** org/redisson/RedissonMultiLock.java, RedissonRedLock.java. */
export const b04b = defineSequences('B4b', 'Redisson RedLock and MultiLock (deprecated)', [
  {
    row: 'B4b.1',
    tells:
      'with one of three servers down, the client pauses after its last lock for longer than the temporary lease, and its PEXPIRE then extends another client’s locks',
    lock: 'redisson-multilock',
    plan: { parameters: { waitMs: 2_000 }, ...pausedAfterLastLock },
    shows: { 'exclusion/belief': 'violated', 'exclusion/effect': 'violated' },
    repaired: {
      how: 'PEXPIRE only the client’s own locks, and count the replies',
      plan: { parameters: { waitMs: 2_000, finalExpire: 'owned' }, ...pausedAfterLastLock },
      shows: { 'exclusion/belief': 'held', 'exclusion/effect': 'held' },
    },
  },
  {
    row: 'B4b.2',
    tells:
      'the reply of the second server takes longer than the lease of 2 s; meanwhile another client gets all the locks; the first one fails at the third server and succeeds with two expired locks (#624)',
    lock: 'redisson-multilock',
    plan: {
      parameters: { leaseMs: 2_000, waitMs: 3_000, collectingLease: 'lease' },
      workload: { startMs: [0, 1_500], workMs: 1_900 },
      network: ONE_MS,
      faults: secondReplyLate,
    },
    shows: { 'exclusion/belief': 'violated', 'exclusion/effect': 'violated' },
    repaired: {
      how: 'use twice the waiting time as the lease while collecting, and set the real lease at the end',
      plan: {
        parameters: { leaseMs: 2_000, waitMs: 3_000 },
        workload: { startMs: [0, 1_500], workMs: 1_900 },
        network: ONE_MS,
        faults: secondReplyLate,
      },
      shows: { 'exclusion/belief': 'held', 'exclusion/effect': 'held' },
    },
    note: 'In the issue the second lock is contended instead; if all clients ask the servers in the same order, that alone does not give both of them a majority.',
  },
  {
    row: 'B4b.D2',
    tells:
      'without a waiting time, the temporary lease is -2 ms: PEXPIRE deletes each lock as soon as it is taken, and everybody gets in (#2172)',
    lock: 'redisson-multilock',
    plan: {
      parameters: { waitMs: 0, collectingLease: 'always-twice-the-wait' },
      workload: { startMs: [0, 10], workMs: 1_000 },
    },
    shows: { 'exclusion/belief': 'violated', 'exclusion/effect': 'violated' },
    repaired: {
      how: 'without a waiting time, use the lease itself while collecting',
      plan: { parameters: { waitMs: 0 }, workload: { startMs: [0, 10], workMs: 1_000 } },
      shows: { 'exclusion/belief': 'held', 'exclusion/effect': 'held' },
    },
  },
])
