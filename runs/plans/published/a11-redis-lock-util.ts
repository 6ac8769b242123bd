/** Sequences of every defect of the class RedisLockUtil (R) and of its usage example (U). */

import { crashBetween, lostSetnx, rushHour, slowWorkers } from './a09-setnx-expire.ts'
import {
  betweenGetAndDel,
  heldUp,
  lateRelease,
  milliseconds,
  shortenedLease,
  skewed,
} from './a10-setnx-getset.ts'
import { defineSequences } from './sequence.ts'
import type { SequencePlan } from './sequence.ts'
import { HOLDER_DIES, ONE_MS, lost } from './timelines.ts'

const SECONDS = { unitMs: 1_000 }

const lostExpire = {
  clients: 2,
  workload: { startMs: [0, 100] },
  faults: [lost('expire', 'client-1', 'redis')],
} satisfies SequencePlan

/** client-1 (SETNX and EXPIRE) has a lease of 60 s; client-2 (timestamp) tries while client-1 works. */
const mixed = {
  clients: 2,
  workload: { startMs: [0, 1_000], workMs: 5_000 },
} satisfies SequencePlan

/** client-1 (SETNX and EXPIRE) crashes with the lock, client-2 (timestamp) takes it over and crashes, too; client-3 is like client-1. */
const timeToLiveErased = {
  clients: 3,
  parameters: { expire: 10 },
  workload: { startMs: [0, 100, 5_000] },
  faults: [
    HOLDER_DIES,
    { kind: 'crash', node: 'client-2', at: { node: 'client-2', event: 'granted' } },
  ],
} satisfies SequencePlan

/** client-2 (timestamp, no TTL) crashes with the lock; only client-1 (SETNX and EXPIRE) is left. */
const stampLeft = {
  clients: 2,
  workload: { startMs: [1_000, 0] },
  faults: [{ kind: 'crash', node: 'client-2', at: { node: 'client-2', event: 'granted' } }],
} satisfies SequencePlan

/** client-2's clock is a minute ahead; client-1's DEL arrives between its GET and its GETSET. */
const deletedBeforeGetset = {
  clients: 2,
  network: ONE_MS,
  parameters: { ...SECONDS, expire: 60 },
  workload: { startMs: [0, 1_005], workMs: 1_000, retryMs: 70_000 },
  clocks: { 'client-2': { offsetMs: 61_000 } },
  progressWithinMs: 10_000,
} satisfies SequencePlan

/** zhisheng, 分布式锁看这篇就够了 (2018): the class and its usage example. */
export const a11 = defineSequences('A11', 'every defect of RedisLockUtil and of its use', [
  {
    row: 'A11.R1',
    tells: 'SETNX and EXPIRE are two commands, and the holder crashes between them',
    lock: 'redis-setnx-expire',
    plan: crashBetween,
    shows: { 'deadlock-freedom': 'violated' },
    repaired: {
      how: 'SET with NX and EX in one command',
      plan: { ...crashBetween, parameters: { atomic: true } },
      shows: { 'deadlock-freedom': 'held' },
    },
  },
  {
    row: 'A11.R2',
    tells: 'EXPIRE fails and throws, and the key stays without a TTL',
    lock: 'redis-setnx-expire',
    plan: lostExpire,
    shows: { 'deadlock-freedom': 'violated' },
    repaired: {
      how: 'delete the key before throwing',
      plan: { ...lostExpire, parameters: { onExpireFailure: 'delete' } },
      shows: { 'deadlock-freedom': 'held' },
    },
    note: 'With onExpireFailure=ignore the caller gets the lock anyway, and if it then crashes, the key stays forever.',
  },
  {
    row: 'A11.R2b',
    tells:
      'EXPIRE fails and the error is ignored: the caller holds a lock without a TTL, and crashes',
    lock: 'redis-setnx-expire',
    plan: {
      clients: 2,
      workload: { startMs: [0, 100] },
      parameters: { onExpireFailure: 'ignore' },
      faults: [...lostExpire.faults, HOLDER_DIES],
    },
    shows: { 'deadlock-freedom': 'violated' },
  },
  {
    row: 'A11.R3',
    tells: 'the reply to SETNX is lost: the call throws, and the key belongs to nobody',
    lock: 'redis-setnx-expire',
    plan: lostSetnx,
    shows: { 'deadlock-freedom': 'violated' },
    repaired: {
      how: 'a TTL in the same command, and a check whether the value is the client’s own',
      lock: 'redis-set-px',
      plan: {
        clients: 2,
        workload: { startMs: [0, 100] },
        parameters: { onUnknown: 'read-back' },
        faults: [lost('set', 'redis', 'client-1')],
      },
      shows: { 'deadlock-freedom': 'held', 'exclusion/belief': 'held' },
    },
  },
  {
    row: 'A11.R4',
    tells: 'all clients store the same value, so a release cannot tell whose lock it is',
    lock: 'redis-setnx-expire',
    plan: slowWorkers,
    shows: { ownership: 'violated' },
    repaired: {
      how: 'a unique value for each hold, compared at the release',
      plan: { ...slowWorkers, parameters: { release: 'compare-and-delete' } },
      shows: { ownership: 'held' },
    },
  },
  {
    row: 'A11.R5',
    tells: 'unLock1 deletes the key without checking the owner, and releases another client’s lock',
    lock: 'redis-setnx-expire',
    plan: slowWorkers,
    shows: { ownership: 'violated', 'exclusion/belief': 'violated' },
    repaired: {
      how: 'compare and delete',
      plan: { ...slowWorkers, parameters: { release: 'compare-and-delete' } },
      shows: { ownership: 'held' },
    },
  },
  {
    row: 'A11.R6',
    tells: 'lock2 adds seconds to milliseconds: the lease is a thousandth of the requested one',
    lock: 'redis-setnx-getset-published',
    plan: milliseconds,
    shows: { 'exclusion/belief': 'violated' },
    repaired: {
      how: 'the correct unit',
      plan: { ...milliseconds, parameters: SECONDS },
      shows: { 'exclusion/belief': 'held' },
    },
  },
  {
    row: 'A11.R7',
    tells:
      'the second scheme reads a lock of the first as a timestamp from 1970, and takes it at once',
    lock: 'redis-setnx-published',
    plan: mixed,
    shows: { 'exclusion/belief': 'violated' },
    repaired: {
      how: 'one scheme for all clients',
      lock: 'redis-setnx-expire',
      plan: mixed,
      shows: { 'exclusion/belief': 'held' },
    },
  },
  {
    row: 'A11.R7b',
    tells: 'the takeover with GETSET removes the TTL that the first scheme has set on the key',
    lock: 'redis-setnx-published',
    plan: timeToLiveErased,
    shows: { 'deadlock-freedom': 'violated' },
    repaired: {
      how: 'one scheme for all clients',
      lock: 'redis-setnx-expire',
      plan: { ...timeToLiveErased, parameters: {} },
      shows: { 'deadlock-freedom': 'held' },
    },
  },
  {
    row: 'A11.R8',
    tells: 'the second scheme leaves a key without a TTL, and the first never checks the timestamp',
    lock: 'redis-setnx-published',
    plan: stampLeft,
    shows: { 'deadlock-freedom': 'violated' },
    repaired: {
      how: 'one scheme for all clients',
      lock: 'redis-setnx-expire',
      plan: stampLeft,
      shows: { 'deadlock-freedom': 'held' },
    },
  },
  {
    row: 'A11.R9',
    tells: 'the same number means seconds in one scheme and milliseconds in the other',
    lock: 'redis-setnx-getset-published',
    plan: { ...milliseconds, parameters: { expire: 60 } },
    shows: { 'exclusion/belief': 'violated' },
    repaired: {
      how: 'the same 60 in the first scheme',
      lock: 'redis-setnx-expire',
      plan: { ...milliseconds, parameters: { expireSeconds: 60 } },
      shows: { 'exclusion/belief': 'held' },
    },
  },
  {
    row: 'A11.R10',
    tells: 'timestamps from the clocks of different hosts are compared',
    lock: 'redis-setnx-getset-published',
    plan: skewed,
    shows: { 'exclusion/belief': 'violated' },
    repaired: {
      how: 'the server’s clock decides (SET with PX)',
      lock: 'redis-set-px',
      plan: { ...skewed, parameters: {} },
      shows: { 'exclusion/belief': 'held' },
    },
  },
  {
    row: 'A11.R11',
    tells:
      'the key disappears between GET and GETSET; the null reply cannot be parsed, and nobody owns the new key',
    lock: 'redis-setnx-getset-published',
    plan: deletedBeforeGetset,
    shows: { 'deadlock-freedom': 'violated' },
    repaired: {
      how: 'SET with NX and PX instead of GETSET',
      lock: 'redis-set-px',
      plan: {
        ...deletedBeforeGetset,
        parameters: { ttlMs: 60_000 },
        workload: { ...deletedBeforeGetset.workload, retryMs: 100 },
      },
      shows: { 'deadlock-freedom': 'held' },
    },
    note: 'The other window, between SETNX and GET, is A10.8. Here only a client whose clock is ahead reaches GETSET.',
  },
  {
    row: 'A11.R12',
    tells: 'a GETSET that loses the race overwrites the winner’s timestamp',
    lock: 'redis-setnx-getset-published',
    plan: shortenedLease,
    shows: { 'exclusion/belief': 'violated' },
    repaired: {
      how: 'SET with NX and PX instead of GETSET',
      lock: 'redis-set-px',
      plan: { ...shortenedLease, parameters: { ttlMs: 60_000 } },
      shows: { 'exclusion/belief': 'held' },
    },
  },
  {
    row: 'A11.R13',
    tells: 'unLock2 deletes the key if any lock is alive, no matter whose',
    lock: 'redis-setnx-getset-published',
    plan: lateRelease,
    shows: { ownership: 'violated' },
    repaired: {
      how: 'delete only the client’s own timestamp',
      plan: {
        ...lateRelease,
        parameters: { ...lateRelease.parameters, release: 'compare-and-delete' },
      },
      shows: { ownership: 'held' },
    },
  },
  {
    row: 'A11.R14',
    tells: 'unLock2 checks and deletes in two steps',
    lock: 'redis-setnx-getset-published',
    plan: betweenGetAndDel,
    shows: { ownership: 'violated' },
    repaired: {
      how: 'one step',
      plan: {
        ...betweenGetAndDel,
        parameters: { ...betweenGetAndDel.parameters, release: 'compare-and-delete' },
        faults: [heldUp('eval')],
      },
      shows: { ownership: 'held' },
    },
  },
  {
    row: 'A11.R15',
    tells:
      'unLock2 goes by the timestamp in the key, not by the client’s own clock as the article says',
    lock: 'redis-setnx-getset-published',
    plan: lateRelease,
    shows: { ownership: 'violated' },
    repaired: {
      how: 'step 5 of the article',
      plan: { ...lateRelease, parameters: { ...lateRelease.parameters, release: 'own-elapsed' } },
      shows: { ownership: 'held' },
    },
    note: 'Step 5 still takes two steps: in the situation of A10.6, own-elapsed deletes another client’s key, too.',
  },
  {
    row: 'A11.R15b',
    tells: 'step 5 of the article also checks the clock and deletes in two steps',
    lock: 'redis-setnx-getset-published',
    plan: {
      ...betweenGetAndDel,
      parameters: { ...betweenGetAndDel.parameters, release: 'own-elapsed' },
    },
    shows: { ownership: 'violated' },
  },
  {
    row: 'A11.R16',
    tells: 'with a lease of 60 ms every release comes too late, and the key stays forever',
    lock: 'redis-setnx-getset-published',
    plan: { clients: 2, workload: { startMs: [0, 5_000], workMs: 500 } },
    shows: { 'deadlock-freedom': 'held', ownership: 'held' },
    note: 'This leaves garbage, one key for each user of the article, but violates no guarantee: any client may take over an expired timestamp. The story shows released: not-held.',
  },
  {
    row: 'A11.R17',
    tells: 'nothing renews the lock, and a slow holder is not notified when it expires',
    lock: 'redis-setnx-expire',
    plan: { scenario: 'slow-holder' },
    shows: { 'exclusion/belief': 'violated', fencing: 'not offered' },
    repaired: {
      how: 'a lock that is refreshed while its holder works',
      lock: 'redis-semaphore',
      plan: { scenario: 'slow-holder' },
      shows: { 'exclusion/belief': 'held' },
    },
  },
  {
    row: 'A11.R18',
    tells:
      'a holder that tries again after its lease has expired takes over its own lock, and the inner release deletes it',
    lock: 'redis-setnx-getset-published',
    plan: {
      clients: 2,
      network: ONE_MS,
      parameters: { expire: 6 },
      workload: { startMs: [0, 40], nested: true, workMs: 200 },
    },
    shows: { 'exclusion/belief': 'violated', reentrancy: 'not offered' },
    note: 'The lease is 6 ms, so that it has expired when the holder tries again; with 60 ms the holder is refused like any other client.',
  },
  {
    row: 'A11.R19',
    tells: 'the call returns yes or no: clients that want to wait have to retry, in no order',
    lock: 'redis-setnx-expire',
    plan: rushHour,
    shows: { starvation: 'violated', fairness: 'not offered' },
  },
  {
    row: 'A11.R20',
    tells: 'a single Redis with an asynchronous replica loses the lock in a failover',
    lock: 'redis-setnx-getset-published',
    plan: { scenario: 'failover', parameters: { expire: 10, unitMs: 1_000 } },
    shows: { 'exclusion/service': 'violated', 'exclusion/belief': 'violated' },
  },
  {
    row: 'A11.R21',
    tells: 'a value that is not a number makes every caller throw as long as it is there',
    lock: 'redis-setnx-published',
    plan: {
      clients: 2,
      parameters: { firstValue: 'unique' },
      workload: { startMs: [0, 100] },
      faults: [
        { kind: 'crash', node: 'client-1', at: { node: 'redis', event: 'service-granted' } },
      ],
    },
    shows: { 'deadlock-freedom': 'violated' },
  },
  {
    row: 'A11.R22',
    tells: 'a key that has lost its TTL never gets one again',
    lock: 'redis-setnx-expire',
    plan: crashBetween,
    shows: { 'deadlock-freedom': 'violated' },
    repaired: {
      how: 'a refused client sets a TTL on a key that has none (redis-py#818)',
      plan: { ...crashBetween, parameters: { readdTtl: true } },
      shows: { 'deadlock-freedom': 'held' },
    },
  },
  {
    row: 'A11.U2',
    tells:
      'the exception for a refused caller is created but not thrown, and the caller continues without the lock',
    lock: 'redis-setnx-getset-published',
    plan: {
      clients: 2,
      parameters: { ...SECONDS, loserGoesOn: true },
      workload: { startMs: [0, 100], workMs: 1_000 },
    },
    shows: { 'exclusion/belief': 'violated', 'lost-update': 'violated' },
    repaired: {
      how: 'throw it',
      plan: {
        clients: 2,
        parameters: SECONDS,
        workload: { startMs: [0, 100], workMs: 1_000 },
      },
      shows: { 'exclusion/belief': 'held', 'lost-update': 'held' },
    },
  },
  {
    row: 'A11.U3',
    tells: 'the usage example passes 60 and means seconds',
    lock: 'redis-setnx-getset-published',
    plan: milliseconds,
    shows: { 'exclusion/belief': 'violated' },
    repaired: {
      how: '60,000',
      plan: { ...milliseconds, parameters: { expire: 60_000 } },
      shows: { 'exclusion/belief': 'held' },
    },
  },
  {
    row: 'A11.U4',
    tells: 'lock2 throws before the try block, so no finally cleans up',
    lock: 'redis-setnx-getset-published',
    plan: deletedBeforeGetset,
    shows: { 'deadlock-freedom': 'violated' },
  },
  {
    row: 'A11.U5',
    tells:
      'a mutex is used where a "done" marker is needed: the same request arrives again and is processed again',
    lock: 'redis-setnx-getset-published',
    plan: {
      clients: 2,
      rounds: 2,
      parameters: SECONDS,
      workload: { workMs: 500 },
    },
    shows: { 'exclusion/belief': 'held', 'lost-update': 'held', 'exclusion/effect': 'held' },
    note: 'All guarantees of a lock hold, and the counter goes up four times: "at most once" is not one of them.',
  },
])
