/** Sequences of Redisson's RLock. */

import { defineSequences } from './sequence.ts'
import type { SequencePlan } from './sequence.ts'
import { GRANTED, ONE_MS, lost } from './timelines.ts'

const cutOffAfter5s: NonNullable<SequencePlan['faults']> = [
  {
    kind: 'partition',
    groups: [['client-1'], ['redis']],
    at: { ...GRANTED, afterMs: 5_000 },
    forMs: 55_000,
  },
]

/** The reply to the first acquisition is lost. */
const firstReplyLost: NonNullable<SequencePlan['faults']> = [lost('eval', 'redis', 'client-1')]

const releaseMessageLost: SequencePlan = {
  workload: { startMs: [0, 100], workMs: 1_000 },
  network: ONE_MS,
  faults: [
    {
      kind: 'message',
      from: 'redis',
      to: 'client-2',
      at: { node: 'client-1', event: 'releasing' },
      action: 'lose',
    },
  ],
}

/** org/redisson/*.java and the issues named in the rows. */
export const b04a = defineSequences('B4a', 'Redisson RLock', [
  {
    row: 'B4a.1',
    tells:
      'asynchronous code unlocks on another thread: the owner is the client and its thread, so the lock stays, and its watchdog keeps renewing it',
    lock: 'redisson-lock',
    plan: { parameters: { releasedBy: 'another-thread' }, workload: { startMs: [0, 1_000] } },
    shows: { 'deadlock-freedom': 'violated' },
    repaired: {
      how: 'unlock on the thread that locked, as often as it locked',
      plan: { workload: { startMs: [0, 1_000], workMs: 2_000, nested: true } },
      shows: { 'deadlock-freedom': 'held', reentrancy: 'held' },
    },
  },
  {
    row: 'B4a.2',
    tells:
      'a holder that resumes long after its lease has expired unlocks, but does not release anybody else’s lock',
    lock: 'redisson-lock',
    plan: { scenario: 'gc-pause' },
    shows: { ownership: 'held', 'exclusion/belief': 'violated' },
  },
  {
    row: 'B4a.3',
    tells:
      'the holder is cut off 5 s after it locked, and continues after its lease has expired; every renewal fails, and the application is not notified',
    lock: 'redisson-lock',
    plan: { workload: { startMs: [0, 1_000], workMs: 65_000 }, faults: cutOffAfter5s },
    shows: { 'exclusion/belief': 'violated', 'exclusion/effect': 'violated' },
    repaired: {
      how: 'the watchdog notifies the application when a lease has passed without a renewal',
      plan: {
        parameters: { onLost: 'tell' },
        workload: { startMs: [0, 1_000], workMs: 65_000 },
        faults: cutOffAfter5s,
      },
      shows: { 'exclusion/belief': 'held' },
    },
  },
  {
    row: 'B4a.4',
    tells:
      'two of three replicas acknowledge the lock; the third has just been attached and lags, and it is the one that is promoted',
    lock: 'redisson-lock',
    plan: {
      servers: 4,
      workload: { startMs: [0, 3_000], workMs: 20_000 },
      faults: [
        { kind: 'partition', groups: [['redis-1'], ['redis-4']], at: 0, forMs: 5_000 },
        { kind: 'crash', node: 'redis-1', at: GRANTED, silent: true },
        { kind: 'failover', to: 'redis-4', at: 6_000 },
      ],
    },
    shows: { 'exclusion/service': 'violated', 'exclusion/belief': 'violated' },
    repaired: {
      how: 'all replicas must acknowledge, so that the lock cannot be taken while one of them lags',
      plan: {
        servers: 4,
        parameters: { syncedReplicas: 'all' },
        workload: { startMs: [0, 3_000], workMs: 20_000 },
        faults: [
          { kind: 'partition', groups: [['redis-1'], ['redis-4']], at: 0, forMs: 5_000 },
          { kind: 'crash', node: 'redis-1', at: GRANTED, silent: true },
          { kind: 'failover', to: 'redis-4', at: 20_000 },
        ],
      },
      shows: { 'exclusion/service': 'held', 'exclusion/belief': 'held' },
    },
    note: 'The code requires at least one replica ("None of slaves were synced"); the description of the option speaks of the actual number of replicas.',
  },
  {
    row: 'B4a.5',
    tells: 'waiters race for the lock after the release message: there is no order',
    lock: 'redisson-lock',
    plan: { clients: 4, rounds: 5, workload: { thinkMs: 0 } },
    shows: { fairness: 'not offered', 'exclusion/belief': 'held' },
    repaired: {
      how: 'RFairLock keeps a queue',
      lock: 'redisson-fair',
      plan: { clients: 4, rounds: 5, workload: { thinkMs: 0 } },
      shows: { fairness: 'held', 'exclusion/belief': 'held' },
    },
  },
  {
    row: 'B4a.6',
    tells:
      'the message of the release is lost, and a waiter that sleeps without a limit never checks again (#1763, #5761)',
    lock: 'redisson-lock',
    plan: { parameters: { waitsAtMostTtl: false }, ...releaseMessageLost },
    shows: { 'deadlock-freedom': 'violated' },
    repaired: {
      how: 'sleep at most for the remaining lease that the server reported',
      plan: releaseMessageLost,
      shows: { 'deadlock-freedom': 'held' },
    },
  },
  {
    row: 'B4a.7',
    tells:
      'another thread has left its lease of 5 s in a field that all users of the object share: the hold with a watchdog gets 5 s, but is renewed only after 10 s (#3484)',
    lock: 'redisson-lock',
    plan: {
      parameters: { sharedLeaseMs: 5_000 },
      workload: { startMs: [0, 1_000], workMs: 12_000 },
    },
    shows: { 'exclusion/belief': 'violated', 'exclusion/effect': 'violated' },
    repaired: {
      how: 'a lease for each call',
      plan: { workload: { startMs: [0, 1_000], workMs: 12_000 } },
      shows: { 'exclusion/belief': 'held', 'exclusion/effect': 'held' },
    },
    note: 'Clients have one thread each here; the value left by the other thread is a parameter.',
  },
  {
    row: 'B4a.D3',
    tells:
      'one renewal fails while the server restarts, and the watchdog does not try again (#775)',
    lock: 'redisson-lock',
    plan: {
      parameters: { afterError: 'stop' },
      services: { redis: { persistence: 'always' } },
      workload: { startMs: [0, 1_000], workMs: 40_000 },
      faults: [{ kind: 'crash', node: 'redis', at: 9_900, forMs: 300 }],
    },
    shows: { 'exclusion/belief': 'violated' },
    repaired: {
      how: 'try again one period later',
      plan: {
        services: { redis: { persistence: 'always' } },
        workload: { startMs: [0, 1_000], workMs: 40_000 },
        faults: [{ kind: 'crash', node: 'redis', at: 9_900, forMs: 300 }],
      },
      shows: { 'exclusion/belief': 'held', 'deadlock-freedom': 'held' },
    },
  },
  {
    row: 'B4a.D4',
    tells:
      'the watchdog of a lost hold stays in the list, so the next hold of the same client gets none and expires after 30 s (#2515, #3194, #3712)',
    lock: 'redisson-lock',
    plan: {
      parameters: { keepsDeadEntry: true },
      rounds: 2,
      workload: { startMs: [0, 50_000], workMs: 45_000 },
      faults: [
        { kind: 'pause', node: 'client-1', at: { ...GRANTED, afterMs: 1_000 }, forMs: 40_000 },
      ],
      horizonMs: 400_000,
    },
    shows: { 'exclusion/belief': 'violated' },
    repaired: {
      how: 'a watchdog that ends is removed from the list, and so is one whose unlock failed',
      plan: {
        rounds: 2,
        workload: { startMs: [0, 50_000], workMs: 45_000 },
        faults: [
          { kind: 'pause', node: 'client-1', at: { ...GRANTED, afterMs: 1_000 }, forMs: 40_000 },
        ],
        horizonMs: 400_000,
      },
      shows: { 'exclusion/belief': 'held' },
    },
  },
  {
    row: 'B4a.D61',
    tells:
      'the reply to an acquisition is lost; the request is sent again and counted twice, so one unlock leaves a hold that nobody owns (#6025)',
    lock: 'redisson-lock',
    plan: {
      parameters: { resends: true, retryDelay: 'constant' },
      workload: { startMs: [0, 1_000] },
      faults: firstReplyLost,
      progressWithinMs: 20_000,
    },
    shows: { 'deadlock-freedom': 'violated' },
    repaired: {
      how: 'the server recognises the repeated request, as it does for a release',
      plan: {
        parameters: { resends: true, retryDelay: 'constant', acquireLatch: true },
        workload: { startMs: [0, 1_000] },
        faults: firstReplyLost,
        progressWithinMs: 20_000,
      },
      shows: { 'deadlock-freedom': 'held' },
    },
    note: 'Not sending it again, as Redisson does since 3.37, only moves the problem: an application that tries again on the same thread is counted twice as well. The hold ends with its lease, because its watchdog ended at the unlock.',
  },
])
