/** Sequences of Redisson's RFairLock. */

import { defineSequences } from './sequence.ts'

/** org/redisson/RedissonFairLock.java. */
export const b04c = defineSequences('B4c', 'Redisson RFairLock', [
  {
    row: 'B4c.1',
    tells:
      'a client whose clock is six minutes ahead removes all waiters whenever it locks or unlocks, and always goes first',
    lock: 'redisson-fair',
    plan: {
      rounds: 200,
      workload: { startMs: [0, 100], workMs: 500, thinkMs: 0 },
      clocks: { 'client-1': { offsetMs: 360_000 } },
    },
    shows: { starvation: 'violated' },
    repaired: {
      how: 'clocks that agree',
      plan: { rounds: 200, workload: { startMs: [0, 100], workMs: 500, thinkMs: 0 } },
      shows: { starvation: 'held', fairness: 'held' },
    },
    note: 'A removed client is no longer in the queue, so fairness, which is counted from the queue, does not cover it.',
  },
  {
    row: 'B4c.2',
    tells:
      'the first client in the queue has crashed: everybody behind it waits until its five minutes are over',
    lock: 'redisson-fair',
    plan: {
      clients: 3,
      workload: { startMs: [0, 500, 1_000], workMs: 3_000 },
      faults: [{ kind: 'crash', node: 'client-2', at: 2_000 }],
      horizonMs: 600_000,
    },
    shows: { 'deadlock-freedom': 'violated', 'exclusion/belief': 'held' },
    repaired: {
      how: 'the 5 s of the documentation, in addition to the holder’s lease',
      plan: {
        clients: 3,
        parameters: { threadWaitMs: 5_000 },
        workload: { startMs: [0, 500, 1_000], workMs: 3_000 },
        faults: [{ kind: 'crash', node: 'client-2', at: 2_000 }],
        horizonMs: 600_000,
      },
      shows: { 'deadlock-freedom': 'held', 'exclusion/belief': 'held' },
    },
  },
  {
    row: 'B4c.3',
    tells:
      'the holder works for six minutes; a waiter is removed after five and still waits for a message on its own channel (#3004)',
    lock: 'redisson-fair',
    plan: {
      parameters: { waitsFor: 'estimate' },
      workload: { startMs: [0, 1_000], workMs: 360_000 },
      horizonMs: 1_200_000,
    },
    shows: { 'deadlock-freedom': 'violated' },
    repaired: {
      how: 'wait at most until the holder’s lease ends, and queue again',
      plan: {
        workload: { startMs: [0, 1_000], workMs: 360_000 },
        horizonMs: 1_200_000,
      },
      shows: { 'deadlock-freedom': 'held' },
    },
    note: 'The estimate of the remaining time becomes negative after the first lease, and lock() takes a negative value for "forever".',
  },
  {
    row: 'B4c.D6',
    tells:
      'waiters that give up leave their waiting time to those behind them; after two minutes of this, one that crashes blocks the lock for minutes (#1104, #2099)',
    lock: 'redisson-fair',
    plan: {
      clients: 5,
      parameters: { waitMs: 2_000, shiftsTimes: false },
      workload: { startMs: [0, 100, 200, 300, 400], workMs: 120_000, retryMs: 10 },
      faults: [{ kind: 'crash', node: 'client-5', at: 119_000 }],
      horizonMs: 400_000,
    },
    shows: { 'deadlock-freedom': 'violated' },
    repaired: {
      how: 'a client that leaves the queue takes its waiting time with it',
      plan: {
        clients: 5,
        parameters: { waitMs: 2_000 },
        workload: { startMs: [0, 100, 200, 300, 400], workMs: 120_000, retryMs: 10 },
        faults: [{ kind: 'crash', node: 'client-5', at: 119_000 }],
        horizonMs: 400_000,
      },
      shows: { 'deadlock-freedom': 'held' },
    },
  },
])
