/** Sequences of ShedLock's JDBC provider: a time in a row, compared with the clock of a client or of the database. */

import { defineSequences } from './sequence.ts'
import type { SequencePlan } from './sequence.ts'
import { GRANTED, HOLDER_DIES, ONE_MS } from './timelines.ts'

/** The clock of the second node shows 12:03 when that of the first shows 12:00. */
const skewed = (time: 'client' | 'database'): SequencePlan => ({
  clients: 2,
  network: ONE_MS,
  parameters: { time, lockAtMostForMs: 120_000, lockAtLeastForMs: 120_000 },
  workload: { startMs: [0, 1_000], workMs: 10_000, retryMs: 10_000 },
  clocks: { 'client-2': { offsetMs: 180_000 } },
  horizonMs: 400_000,
  progressWithinMs: 150_000,
})

const longTask = (parameters: NonNullable<SequencePlan['parameters']>): SequencePlan => ({
  clients: 3,
  network: ONE_MS,
  parameters: { lockAtMostForMs: 30_000, ...parameters },
  workload: { startMs: [0, 20_000, 20_100], workMs: 31_000, retryMs: 100 },
})

/** The reply to one extension is lost. */
const failedExtension = (keepAliveGoesOn: boolean): SequencePlan => ({
  clients: 2,
  network: ONE_MS,
  parameters: { lockAtMostForMs: 30_000, keepAlive: true, keepAliveGoesOn },
  workload: { startMs: [0, 1_000], workMs: 80_000, retryMs: 500 },
  horizonMs: 300_000,
  faults: [
    {
      kind: 'message',
      from: 'database',
      to: 'client-1',
      operation: 'update',
      action: 'lose',
      at: GRANTED,
    },
  ],
})

const deadNode = (lockAtMostForMs: number): SequencePlan => ({
  clients: 2,
  network: ONE_MS,
  parameters: { lockAtMostForMs },
  workload: { startMs: [0, 1_000], workMs: 1_000, retryMs: 500 },
  faults: [HOLDER_DIES],
})

/** A task of 10 s every hour. The clock of the second node is 3 min behind. */
const behind = (parameters: NonNullable<SequencePlan['parameters']>): SequencePlan => ({
  clients: 2,
  network: ONE_MS,
  parameters: { time: 'database', lockAtMostForMs: 600_000, ...parameters },
  workload: { workMs: 10_000, due: { everyMs: 3_600_000 } },
  clocks: { 'client-2': { offsetMs: -180_000 } },
  horizonMs: 400_000,
})

/** A task every 30 min. */
const deadAtNine = (lockAtMostForMs: number): SequencePlan => ({
  clients: 2,
  rounds: 3,
  network: ONE_MS,
  parameters: { lockAtMostForMs, lockAtLeastForMs: 60_000 },
  workload: { startMs: [0, 50], workMs: 10_000, due: { everyMs: 1_800_000 } },
  faults: [HOLDER_DIES],
  horizonMs: 7_200_000,
  progressWithinMs: 3_600_000,
})

/** ShedLock's core and providers, its issues 74, 231 and 2583, and what follows from them. */
export const b13 = defineSequences('B13', 'ShedLock', [
  {
    row: 'B13.1',
    tells:
      'clocks differ by 3 min and lock_until is 2 min ahead: on the clock that is ahead, the lock has expired as soon as it is taken',
    lock: 'shedlock',
    plan: skewed('client'),
    shows: { 'exclusion/belief': 'violated', 'exclusion/effect': 'violated' },
    repaired: {
      how: 'one clock for all clients, with usingDbTime()',
      plan: skewed('database'),
      shows: { 'exclusion/belief': 'held', 'exclusion/effect': 'held' },
    },
    note: 'A task that ends before the other node wakes up runs twice, one run after the other: see B13.6.',
  },
  {
    row: 'B13.2',
    tells: 'lockAtMostFor is 30 s and the task takes 31 s: a second node starts at 30 s',
    lock: 'shedlock',
    plan: longTask({}),
    shows: { 'exclusion/belief': 'violated', 'exclusion/effect': 'violated', ownership: 'held' },
    repaired: {
      how: 'KeepAliveLockProvider extends the lock while the task runs',
      plan: longTask({ keepAlive: true }),
      shows: { 'exclusion/belief': 'held', 'exclusion/effect': 'held' },
    },
  },
  {
    row: 'B13.2b',
    tells:
      'the first node then unlocks without checking locked_by, and releases the second node’s lock',
    lock: 'shedlock',
    plan: longTask({ unlock: 'any' }),
    shows: { ownership: 'violated', 'exclusion/belief': 'violated' },
    repaired: {
      how: 'unlock only what this host has locked',
      plan: longTask({ unlock: 'own' }),
      shows: { ownership: 'held' },
    },
  },
  {
    row: 'B13.3',
    tells:
      'two processes have the same host name: the late unlock of the first releases the second’s lock',
    lock: 'shedlock',
    plan: longTask({ identity: 'shared' }),
    shows: { ownership: 'violated' },
    repaired: {
      how: 'a unique locked_by for each process',
      plan: longTask({ identity: 'unique' }),
      shows: { ownership: 'held' },
    },
  },
  {
    row: 'B13.4',
    tells:
      'one extension throws, the executor drops the timer, and the lock expires while the task runs',
    lock: 'shedlock',
    plan: failedExtension(false),
    shows: { 'exclusion/belief': 'violated' },
    repaired: {
      how: 'the timer continues after an error',
      plan: failedExtension(true),
      shows: { 'exclusion/belief': 'held' },
    },
  },
  {
    row: 'B13.5',
    tells: 'the holder crashes, and everybody waits for lockAtMostFor',
    lock: 'shedlock',
    plan: deadNode(2_400_000),
    shows: { 'deadlock-freedom': 'violated', 'exclusion/belief': 'held' },
    repaired: {
      how: 'a lockAtMostFor of 30 s',
      plan: deadNode(30_000),
      shows: { 'deadlock-freedom': 'held', 'exclusion/belief': 'held' },
    },
  },
  {
    row: 'B13.6',
    tells:
      'clocks differ by 3 min and lockAtLeastFor is 2 min: both nodes run the task of the same hour, one after the other',
    lock: 'shedlock',
    plan: behind({ lockAtLeastForMs: 120_000 }),
    shows: { once: 'violated' },
    repaired: {
      how: 'a lockAtLeastFor of 5 min',
      plan: behind({ lockAtLeastForMs: 300_000 }),
      shows: { once: 'held' },
    },
  },
  {
    row: 'B13.7',
    tells:
      'the holder crashes at 9:00, its lock lasts until 9:40, and nobody runs the task of 9:30',
    lock: 'shedlock',
    plan: deadAtNine(2_400_000),
    shows: { once: 'violated' },
    repaired: {
      how: 'a lockAtMostFor of 20 min',
      plan: deadAtNine(1_200_000),
      shows: { once: 'held', 'deadlock-freedom': 'held' },
    },
  },
])
