/** Sequences of the Redis lock with SETNX and EXPIRE. */

import { defineSequences } from './sequence.ts'
import type { SequencePlan } from './sequence.ts'
import { lost } from './timelines.ts'

/** client-1 crashes after SETNX and before EXPIRE. */
export const crashBetween = {
  clients: 2,
  workload: { startMs: [0, 100] },
  faults: [{ kind: 'crash', node: 'client-1', at: { node: 'redis', event: 'service-granted' } }],
} satisfies SequencePlan

/** The key is set, but the reply to SETNX is lost. */
export const lostSetnx = {
  clients: 2,
  workload: { startMs: [0, 100] },
  faults: [lost('setnx', 'redis', 'client-1')],
} satisfies SequencePlan

/** All clients work longer than the lease, so each release comes while the next client holds the lock. */
export const slowWorkers = {
  clients: 3,
  workload: { startMs: [0, 100, 200], workMs: 12_000 },
} satisfies SequencePlan

/** All clients want the lock all the time, and retry once a second. */
export const rushHour = {
  clients: 3,
  rounds: 60,
  workload: { workMs: 1_000, thinkMs: 0, retryMs: 1_000 },
  progressWithinMs: 10_000,
} satisfies SequencePlan

/** zhisheng, 分布式锁看这篇就够了 (2018): RedisLockUtil.lock(key, expire) and unLock1. */
export const a09 = defineSequences('A9', 'Redis SETNX and EXPIRE', [
  {
    row: 'A9.1',
    tells: 'the holder crashes between SETNX and EXPIRE, so the key never expires',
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
    row: 'A9.2',
    tells: 'the reply to SETNX is lost: nobody owns the key, and it never expires',
    lock: 'redis-setnx-expire',
    plan: lostSetnx,
    shows: { 'deadlock-freedom': 'violated', 'exclusion/belief': 'untested' },
    repaired: {
      how: 'one command, so that a lost reply costs at most one lease',
      plan: {
        clients: 2,
        workload: { startMs: [0, 100] },
        parameters: { atomic: true },
        faults: [lost('set', 'redis', 'client-1')],
      },
      shows: { 'deadlock-freedom': 'held' },
    },
  },
  {
    row: 'A9.3',
    tells: 'the holder is paused for longer than its TTL, and another client takes the lock',
    lock: 'redis-setnx-expire',
    plan: { scenario: 'gc-pause' },
    shows: { 'exclusion/belief': 'violated', 'exclusion/effect': 'violated' },
  },
  {
    row: 'A9.4',
    tells: 'a late holder deletes the next holder’s key, and a third client gets in',
    lock: 'redis-setnx-expire',
    plan: slowWorkers,
    shows: { ownership: 'violated', 'exclusion/belief': 'violated' },
    repaired: {
      how: 'a unique value in each key, compared before the delete; the holders still overlap',
      plan: { ...slowWorkers, parameters: { release: 'compare-and-delete' } },
      shows: { ownership: 'held', 'exclusion/belief': 'violated' },
    },
  },
  {
    row: 'A9.5',
    tells: 'the master crashes before it has replicated the key, and its replica is promoted',
    lock: 'redis-setnx-expire',
    plan: { scenario: 'failover' },
    shows: { 'exclusion/service': 'violated', 'exclusion/belief': 'violated' },
    repaired: {
      how: 'a majority of independent servers',
      lock: 'redlock',
      plan: { scenario: 'calm' },
      shows: { 'exclusion/service': 'held', 'exclusion/belief': 'held' },
    },
  },
  {
    row: 'A9.6',
    tells: 'clients retry in no particular order, and some are passed over',
    lock: 'redis-setnx-expire',
    plan: rushHour,
    shows: { starvation: 'violated', fairness: 'not offered' },
    repaired: {
      how: 'a queue in the server (BLPOP)',
      lock: 'redis-token-list',
      plan: rushHour,
      shows: { starvation: 'held', fairness: 'held' },
    },
  },
  {
    row: 'A9.7',
    tells: 'the holder tries to take the lock again and is refused because of its own key',
    lock: 'redis-setnx-expire',
    plan: { clients: 2, workload: { nested: true } },
    shows: { reentrancy: 'not offered', 'exclusion/belief': 'held' },
    note: 'The article asks for a reentrant lock; this one does not identify its owner, so there is nothing to check. The story shows that the holder is refused.',
  },
])
