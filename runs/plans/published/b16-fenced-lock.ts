/** Sequences of Hazelcast's FencedLock: re-entry, calls with an unknown outcome, and the fence. */

import { defineSequences } from './sequence.ts'
import type { SequencePlan } from './sequence.ts'
import { ONE_MS, READ } from './timelines.ts'

/** A tenth of Hazelcast's default, so that the faults can be short. */
const SHORT_SESSION = { sessionTtlMs: 30_000 } as const

const nested: SequencePlan = {
  clients: 2,
  network: ONE_MS,
  workload: { startMs: [0, 50], workMs: 200, nested: true },
}

/** All replies to the first lock call are late. */
const lostAnswer = (retryUid: 'same' | 'new'): SequencePlan => ({
  clients: 2,
  network: ONE_MS,
  parameters: { ...SHORT_SESSION, retryUid },
  workload: { startMs: [0, 1_000], workMs: 1_000 },
  progressWithinMs: 20_000,
  faults: ['hazelcast-1', 'hazelcast-2', 'hazelcast-3'].map((from) => ({
    kind: 'message',
    from,
    to: 'client-1',
    operation: 'lock',
    action: 'delay',
    byMs: 15_000,
    count: 1,
    at: 0,
    forMs: 5_000,
  })),
})

/** While client-1 works for 5 s, client-2 waits for 2 s, is interrupted, and tries again later. */
const interrupted = (unlockOnInterrupt: boolean): SequencePlan => ({
  clients: 3,
  network: ONE_MS,
  parameters: { ...SHORT_SESSION, interruptMs: 2_000, unlockOnInterrupt },
  // client-3 tries when client-1 is done, and finds the lock granted to a client that has left.
  workload: { startMs: [0, 1_000, 6_000], workMs: 5_000, retryMs: 4_000 },
  progressWithinMs: 10_000,
})

const paused: SequencePlan = {
  parameters: SHORT_SESSION,
  clients: 2,
  network: ONE_MS,
  workload: { startMs: [0, 1_000], workMs: 1_000 },
  faults: [{ kind: 'pause', node: 'client-1', at: READ, forMs: 45_000 }],
}

/** The wall clock of the leading member jumps ahead by more than the TTL. */
const clockJump: SequencePlan = {
  parameters: SHORT_SESSION,
  clients: 2,
  network: ONE_MS,
  workload: { startMs: [0, 500], workMs: 10_000 },
  faults: [{ kind: 'clock', node: 'hazelcast-1', at: 3_000, jumpMs: 60_000 }],
}

/** The leader and the holder are in the minority for 90 s. */
const minority: SequencePlan = {
  parameters: SHORT_SESSION,
  clients: 2,
  network: ONE_MS,
  workload: { startMs: [0, 1_000], workMs: 1_000 },
  rounds: 2,
  faults: [
    {
      kind: 'partition',
      groups: [
        ['hazelcast-1', 'client-1'],
        ['hazelcast-2', 'hazelcast-3', 'client-2'],
      ],
      at: READ,
      forMs: 90_000,
    },
  ],
}

/** The first lock call is on its way for longer than the client waits on a silent connection. */
const overtaken: SequencePlan = {
  clients: 1,
  rounds: 3,
  network: ONE_MS,
  workload: { workMs: 470 },
  faults: ['hazelcast-1', 'hazelcast-2', 'hazelcast-3'].map((to) => ({
    kind: 'message',
    from: 'client-1',
    to,
    operation: 'lock',
    action: 'delay',
    byMs: 61_000,
    at: 0,
    forMs: 1_000,
  })),
}

/** Hazelcast's documentation and sources, and Jepsen's tests of its predecessor. */
export const b16 = defineSequences('B16', 'Hazelcast FencedLock', [
  {
    row: 'B16.1',
    tells:
      'the holder takes the lock again inside its section: it gets the same fence, and the first unlock releases nothing',
    lock: 'hazelcast-fenced-lock',
    plan: { ...nested, store: { fencing: 'all' } },
    shows: { reentrancy: 'held', fencing: 'held', 'exclusion/effect': 'held' },
  },
  {
    row: 'B16.2',
    tells:
      'the lock call is applied but its reply is late; repeated as a new call it counts twice, and one unlock is not enough',
    lock: 'hazelcast-fenced-lock',
    plan: lostAnswer('new'),
    shows: { 'deadlock-freedom': 'violated' },
    repaired: {
      how: 'wait for the reply; if the connection is closed, the client repeats the same call, which the servers recognise by its uid',
      plan: lostAnswer('same'),
      shows: { 'deadlock-freedom': 'held', ownership: 'held' },
    },
  },
  {
    row: 'B16.3',
    tells:
      'a waiting caller is interrupted and leaves; its call stays in the queue and gets the lock for nobody (hazelcast/hazelcast#15513)',
    lock: 'hazelcast-fenced-lock',
    plan: interrupted(false),
    shows: { 'deadlock-freedom': 'violated' },
    repaired: {
      how: 'unlock after an interrupted call, which cancels the wait',
      plan: interrupted(true),
      shows: { 'deadlock-freedom': 'held' },
    },
    note: 'If the caller tries again, it re-enters a hold that it did not know of, and unlocks once too few. The session is then not in use and sends no heartbeats, so the lock becomes free when the session’s TTL expires: 30 s here, 300 s by default.',
  },
  {
    row: 'B16.4',
    tells: 'the holder is paused for longer than its session lives, and writes when it resumes',
    lock: 'hazelcast-fenced-lock',
    plan: paused,
    shows: { 'exclusion/belief': 'violated', 'exclusion/effect': 'violated', fencing: 'held' },
    repaired: {
      how: 'check the fence at the store, as the documentation requires',
      plan: { ...paused, store: { fencing: 'all' } },
      shows: { 'exclusion/effect': 'held', fencing: 'held' },
    },
  },
  {
    row: 'B16.5',
    tells:
      'the wall clock of the leading member jumps ahead: it treats all sessions as expired, and a live holder loses its lock',
    lock: 'hazelcast-fenced-lock',
    plan: clockJump,
    shows: { 'exclusion/belief': 'violated', 'exclusion/effect': 'violated' },
    repaired: {
      how: 'check the fence at the store',
      plan: { ...clockJump, store: { fencing: 'all' } },
      shows: { 'exclusion/effect': 'held', fencing: 'held' },
    },
    note: 'RaftSessionRegistry compares expiry times with Clock.currentTimeMillis of the leader.',
  },
  {
    row: 'B16.6',
    tells:
      'a partition leaves the leader and the holder in the minority: only the majority grants the lock, while ILock granted it on both sides (Jepsen)',
    lock: 'hazelcast-fenced-lock',
    plan: minority,
    shows: { 'exclusion/service': 'held', 'deadlock-freedom': 'held' },
  },
  {
    row: 'B16.7',
    tells:
      'a lock call is late, and is repeated after 60 s; the first attempt arrives during a later hold and counts as a re-entry, so the next hold gets the same fence',
    lock: 'hazelcast-fenced-lock',
    plan: overtaken,
    shows: { fencing: 'violated' },
    note: 'The servers forget the uids of a hold when it ends (Lock.java). This follows from the source; it was not tried with a real cluster.',
  },
])
