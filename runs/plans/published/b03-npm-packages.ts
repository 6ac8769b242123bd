/** Sequences of the npm packages redlock and redis-semaphore. */

import { defineSequences } from './sequence.ts'
import type { SequencePlan } from './sequence.ts'
import { GRANTED, ONE_MS } from './timelines.ts'

const OTHERS_ASK_OFTEN = { retryCount: 2_000, retryDelayMs: 5, retryJitterMs: 0 }

/** This server's next reply to a lock request of client-1 takes 1.5 s longer. */
const lateAnswer = (from: string) =>
  ({
    kind: 'message',
    action: 'delay',
    from,
    to: 'client-1',
    operation: 'set',
    at: 0,
    byMs: 1_500,
  }) as const

/** The next lock request on this link is overtaken by the other client's. */
const overtaken = (from: string, to: string) =>
  ({ kind: 'message', action: 'delay', from, to, operation: 'set', at: 0, byMs: 2 }) as const

/** Three servers and a lease of 1 s; client-2 tries when the keys have expired and client-1 still waits for replies. */
const lateAnswers = {
  clients: 2,
  servers: 3,
  parameters: { ttlMs: 1_000 },
  workload: { startMs: [0, 1_200], workMs: 600 },
  faults: [lateAnswer('redis-1'), lateAnswer('redis-2')],
} satisfies SequencePlan

/** Servers 2 and 3 extend the lock, but their replies to client-1 are late. */
const unheardExtension = {
  clients: 2,
  parameters: { version: '4.2.0', ttlMs: 5_000, autoExtend: true, commandTimeoutMs: 50 },
  workload: { startMs: [0, 100], workMs: 12_000, retryMs: 20 },
  faults: ['redis-2', 'redis-3'].map((from) => ({
    kind: 'message',
    action: 'delay',
    byMs: 1_000,
    from,
    to: 'client-1',
    at: { ...GRANTED, afterMs: 4_400 },
  })),
} satisfies SequencePlan

/** One server is down; each client gets one of the other two, and keeps its key there between attempts. */
const ownMinority = {
  clients: 2,
  network: ONE_MS,
  progressWithinMs: 1_500,
  faults: [
    { kind: 'crash', node: 'redis-3', at: 0 },
    overtaken('client-1', 'redis-2'),
    overtaken('client-2', 'redis-1'),
  ],
} satisfies SequencePlan

/** Of four servers each client gets two. */
const evenSplit = {
  clients: 2,
  servers: 4,
  network: ONE_MS,
  faults: [
    overtaken('client-1', 'redis-3'),
    overtaken('client-1', 'redis-4'),
    overtaken('client-2', 'redis-1'),
    overtaken('client-2', 'redis-2'),
  ],
} satisfies SequencePlan

const usingParameters = { ttlMs: 5_000, autoExtend: true }

/** client-1 is cut off from all servers right before its extension. */
const cutOff = {
  clients: 2,
  parameters: { ...usingParameters, commandTimeoutMs: 10 },
  workload: { startMs: [0, 4_700], workMs: 10_000, retryMs: 20 },
  faults: [
    {
      kind: 'partition',
      groups: [['client-1'], ['redis-1', 'redis-2', 'redis-3']],
      at: { ...GRANTED, afterMs: 4_400 },
    },
  ],
} satisfies SequencePlan

/** client-1's event loop is blocked for 600 ms right before its timer. */
const blockedLoop = {
  clients: 2,
  parameters: { ...usingParameters, ...OTHERS_ASK_OFTEN },
  workload: { startMs: [0, 4_700], workMs: 10_000 },
  faults: [{ kind: 'pause', node: 'client-1', at: { ...GRANTED, afterMs: 4_430 }, forMs: 600 }],
} satisfies SequencePlan

/** The server restarts, with all its data, when the refresh is due. Without a timeout ioredis would send the refresh again. */
const failedRefresh = {
  clients: 2,
  parameters: { commandTimeoutMs: 50 },
  services: { redis: { persistence: 'always' } },
  workload: { startMs: [0, 100], workMs: 20_000 },
  faults: [{ kind: 'crash', node: 'redis', at: 7_900, forMs: 200 }],
} satisfies SequencePlan

/** client-1's event loop is blocked for 2.1 s right before its timer. */
const lateRefresh = {
  clients: 2,
  workload: { startMs: [0, 100], workMs: 20_000 },
  faults: [{ kind: 'pause', node: 'client-1', at: { ...GRANTED, afterMs: 7_950 }, forMs: 2_100 }],
} satisfies SequencePlan

/** node-redlock 4.2.0, 5.0.0-beta.2 and main; redis-semaphore 5.7.0. */
export const b03 = defineSequences('B3', 'npm packages: redlock and redis-semaphore', [
  {
    row: 'B3a.1',
    tells:
      'the replies to an extension are late; version 4 then unlocks all servers, and no later extension can succeed',
    lock: 'node-redlock',
    plan: unheardExtension,
    shows: { 'exclusion/belief': 'violated' },
    repaired: {
      how: 'version 5 leaves the keys alone and tries again',
      plan: {
        ...unheardExtension,
        parameters: { ...unheardExtension.parameters, version: 'main' },
      },
      shows: { 'exclusion/belief': 'held' },
    },
  },
  {
    row: 'B3a.2',
    tells: 'retryCount 0 is treated as not set, and version 4 tries eleven times',
    lock: 'node-redlock',
    plan: {
      clients: 2,
      parameters: { version: '4.2.0', retryCount: 0 },
      workload: { startMs: [0, 100], workMs: 1_000 },
    },
    shows: { 'exclusion/belief': 'held', 'deadlock-freedom': 'held' },
    note: 'No guarantee is violated: client-2 gets the lock in a call that should have failed at once, as the story shows.',
  },
  {
    row: 'B3a.3',
    tells: 'releasing an expired lock is an error',
    lock: 'node-redlock',
    plan: { scenario: 'slow-holder', parameters: { version: '4.2.0' } },
    shows: { ownership: 'held', 'exclusion/belief': 'violated' },
    note: 'The story shows released: not-held, which the package throws as an exception.',
  },
  {
    row: 'B3b.1',
    tells: 'version 5 returns a lock whose expiration is in the past',
    lock: 'node-redlock',
    plan: { ...lateAnswers, workload: { startMs: [0, 3_000], workMs: 100 } },
    shows: { 'exclusion/validity': 'held', 'exclusion/belief': 'held' },
    note: 'client-1 is granted a lock at 1,500 ms that expired at 988 ms, as the story shows. In B3b.7 a second client has taken it by then.',
  },
  {
    row: 'B3b.2',
    tells:
      'keys that an attempt leaves on a minority block the next attempt, even of the same client',
    lock: 'node-redlock',
    plan: ownMinority,
    shows: { 'deadlock-freedom': 'violated' },
    repaired: {
      how: 'version 4 unlocks after each attempt; it waits for all servers, so commands need a timeout',
      plan: { ...ownMinority, parameters: { version: '4.2.0', commandTimeoutMs: 50 } },
      shows: { 'deadlock-freedom': 'held' },
    },
    note: 'The plan allows 1.5 s. Only the last of eleven attempts, after some 2 s, cleans up.',
  },
  {
    row: 'B3b.3',
    tells: 'with four servers each client gets two votes, and version 5 waits forever',
    lock: 'node-redlock',
    plan: evenSplit,
    shows: { 'deadlock-freedom': 'violated' },
    repaired: {
      how: 'an odd number of servers',
      plan: { ...evenSplit, servers: 5 },
      shows: { 'deadlock-freedom': 'held' },
    },
  },
  {
    row: 'B3b.4',
    tells: 'an extension is refused because the lock has expired, and the application is notified',
    lock: 'node-redlock',
    plan: {
      clients: 2,
      parameters: { autoExtend: true },
      workload: { startMs: [0, 11_000], workMs: 1_000, careful: true },
      faults: [
        {
          kind: 'pause',
          node: 'client-1',
          at: { node: 'client-1', event: 'read-returned' },
          forMs: 15_000,
        },
      ],
    },
    shows: { 'exclusion/belief': 'violated', 'exclusion/effect': 'held' },
    note: 'A careful client checks the expiration when it resumes, and does not write.',
  },
  {
    row: 'B3b.5',
    tells:
      'using() aborts only after all attempts to extend have failed, long after the lock has expired',
    lock: 'node-redlock',
    plan: cutOff,
    shows: { 'exclusion/belief': 'violated' },
    repaired: {
      how: 'without retries extend is called repeatedly until the lock expires, and the abort comes in time',
      plan: { ...cutOff, parameters: { ...cutOff.parameters, retryCount: 0 } },
      shows: { 'exclusion/belief': 'held' },
    },
  },
  {
    row: 'B3b.5b',
    tells: 'if calls hang instead of failing, the abort never comes',
    lock: 'node-redlock',
    plan: { ...cutOff, parameters: { ...usingParameters, retryCount: 0 } },
    shows: { 'exclusion/belief': 'violated' },
    repaired: {
      how: 'a timeout for commands',
      plan: { ...cutOff, parameters: { ...cutOff.parameters, retryCount: 0 } },
      shows: { 'exclusion/belief': 'held' },
    },
  },
  {
    row: 'B3b.6',
    tells: 'the event loop is blocked when the timer is due, and the extension comes too late',
    lock: 'node-redlock',
    plan: blockedLoop,
    shows: { 'exclusion/belief': 'violated' },
    repaired: {
      how: 'a threshold of 2 s',
      plan: {
        ...blockedLoop,
        parameters: { ...blockedLoop.parameters, automaticExtensionThresholdMs: 2_000 },
      },
      shows: { 'exclusion/belief': 'held' },
    },
  },
  {
    row: 'B3b.7',
    tells: 'the replies arrive after the keys have expired, and version 5 does not check',
    lock: 'node-redlock',
    plan: lateAnswers,
    shows: {
      'exclusion/belief': 'violated',
      'exclusion/effect': 'violated',
      'exclusion/validity': 'held',
    },
    repaired: {
      how: 'version 4 checks the clock before it returns the lock',
      plan: { ...lateAnswers, parameters: { ttlMs: 1_000, version: '4.2.0' } },
      shows: { 'exclusion/belief': 'held', 'exclusion/effect': 'held' },
    },
    note: 'The validity time that it reports has already ended, so exclusion/validity holds: a caller that checks `expiration` is safe. expirationCheck (#369) repairs version 5 in the same way.',
  },
  {
    row: 'B3b.8',
    tells: 'the process is paused after the check, in any version',
    lock: 'node-redlock',
    plan: { scenario: 'pause-after-check', parameters: { version: '4.2.0' } },
    shows: { 'exclusion/effect': 'violated', 'exclusion/validity': 'held' },
  },
  {
    row: 'B3c.1',
    tells: 'one refresh fails, and the next comes six seconds after the lock has expired',
    lock: 'redis-semaphore',
    plan: failedRefresh,
    shows: { 'exclusion/belief': 'violated', 'exclusion/effect': 'violated' },
    repaired: {
      how: 'refresh four times as often, so that one may fail',
      plan: { ...failedRefresh, parameters: { commandTimeoutMs: 50, refreshMs: 2_000 } },
      shows: { 'exclusion/belief': 'held' },
    },
  },
  {
    row: 'B3c.2',
    tells: 'RedlockMutex counts votes that arrive after the keys have expired',
    lock: 'redis-semaphore',
    plan: {
      ...lateAnswers,
      parameters: { kind: 'redlock-mutex', ttlMs: 1_000, refreshMs: 800 },
    },
    shows: { 'exclusion/belief': 'violated' },
    repaired: {
      how: 'the elapsed time must be less than the lease (step 3)',
      plan: {
        ...lateAnswers,
        parameters: { kind: 'redlock-mutex', ttlMs: 1_000, refreshMs: 800, elapsedCheck: true },
      },
      shows: { 'exclusion/belief': 'held' },
    },
  },
  {
    row: 'B3c.3',
    tells: 'the event loop is blocked when the refresh is due',
    lock: 'redis-semaphore',
    plan: lateRefresh,
    shows: { 'exclusion/belief': 'violated' },
    repaired: {
      how: 'refresh at a quarter of the lease',
      plan: { ...lateRefresh, parameters: { refreshMs: 2_500 } },
      shows: { 'exclusion/belief': 'held' },
    },
  },
])
