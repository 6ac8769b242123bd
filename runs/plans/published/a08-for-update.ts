/** Sequences of the row lock: SELECT … FOR UPDATE. */

import { defineSequences } from './sequence.ts'
import type { SequencePlan } from './sequence.ts'
import { HOLDER_LOSES_POWER, ONE_MS } from './timelines.ts'

const powerLoss = {
  faults: [HOLDER_LOSES_POWER],
  workload: { startMs: [0, 1_000], workMs: 5_000 },
} satisfies SequencePlan

const longCall = {
  workload: { startMs: [0, 1_000], workMs: 600_000 },
  services: { sql: { idleInTransactionTimeoutMs: 350_000 } },
  horizonMs: 2_000_000,
} satisfies SequencePlan

const smallPool = {
  workload: { startMs: [0, 500], workMs: 1_000 },
  progressWithinMs: 20_000,
} satisfies SequencePlan

const nested = {
  network: ONE_MS,
  workload: { startMs: [0, 10], nested: true },
} satisfies SequencePlan

const queueing = {
  clients: 6,
  rounds: 2,
  network: ONE_MS,
  workload: { startMs: [0, 10, 20, 30, 40, 50], workMs: 200 },
} satisfies SequencePlan

const busyQueue = {
  clients: 6,
  rounds: 20,
  network: ONE_MS,
  workload: { startMs: [0, 10, 20, 30, 40, 50], workMs: 20, thinkMs: 0 },
} satisfies SequencePlan

/** zhisheng (2018), "exclusive lock", and the manuals of MySQL and PostgreSQL. */
export const a08 = defineSequences('A8', 'SELECT … FOR UPDATE', [
  {
    row: 'A8.1',
    tells:
      'InnoDB: the row does not exist; both clients get a gap lock, and both enter, because the code ignores the empty result',
    lock: 'db-for-update',
    plan: { parameters: { flavour: 'innodb', rowExists: false, checkRow: false } },
    shows: { 'exclusion/belief': 'violated', 'exclusion/effect': 'violated' },
    repaired: {
      how: 'the row is created beforehand',
      plan: { parameters: { flavour: 'innodb', checkRow: false } },
      shows: { 'exclusion/belief': 'held', 'exclusion/effect': 'held' },
    },
  },
  {
    row: 'A8.1b',
    tells: 'PostgreSQL: the row does not exist, and nothing is locked',
    lock: 'db-for-update',
    plan: { parameters: { rowExists: false, checkRow: false } },
    shows: { 'exclusion/belief': 'violated', 'exclusion/effect': 'violated' },
  },
  {
    row: 'A8.2',
    tells: 'autocommit is on: the lock ends with the statement that took it',
    lock: 'db-for-update',
    plan: { parameters: { autocommit: true } },
    shows: { 'exclusion/belief': 'violated', 'exclusion/effect': 'violated' },
    repaired: {
      how: 'autocommit is off',
      plan: {},
      shows: { 'exclusion/belief': 'held', 'exclusion/effect': 'held' },
    },
  },
  {
    row: 'A8.3',
    tells:
      'InnoDB without a usable index: a long transaction that locks another name locks every row it scans, including this one',
    lock: 'db-for-update',
    plan: {
      rounds: 3,
      parameters: { flavour: 'innodb', indexed: false, neighbourMs: 150_000 },
    },
    shows: { 'deadlock-freedom': 'violated' },
    repaired: {
      how: 'an index on the name that the server uses',
      plan: { rounds: 3, parameters: { flavour: 'innodb', neighbourMs: 150_000 } },
      shows: { 'deadlock-freedom': 'held' },
    },
  },
  {
    row: 'A8.3b',
    tells:
      'the same at READ COMMITTED: SELECT … FOR UPDATE waits for every row it scans; only an UPDATE skips rows that do not match',
    lock: 'db-for-update',
    plan: {
      rounds: 3,
      parameters: { flavour: 'innodb', indexed: false, neighbourMs: 150_000 },
      services: { sql: { isolation: 'read committed' } },
    },
    shows: { 'deadlock-freedom': 'violated' },
  },
  {
    row: 'A8.4',
    tells:
      'the holder’s machine loses power and sends no FIN; the server keeps the lock until TCP keepalive gives up after two hours',
    lock: 'db-for-update',
    plan: powerLoss,
    shows: { 'deadlock-freedom': 'violated' },
    repaired: {
      how: 'a keepalive of 10 s',
      plan: { ...powerLoss, network: { keepaliveMs: 10_000 } },
      shows: { 'deadlock-freedom': 'held' },
    },
  },
  {
    row: 'A8.5',
    tells: 'InnoDB: a statement that "blocks until success" ends with an error after 50 s',
    lock: 'db-for-update',
    plan: {
      parameters: { flavour: 'innodb', statementTimeoutMs: 100_000 },
      workload: { startMs: [0, 1_000], workMs: 70_000 },
    },
    shows: { 'exclusion/belief': 'held', 'deadlock-freedom': 'held' },
    note: 'The waiter is refused 50 s after it asked and has to try again; no guarantee covers this error. InnoDB rolls back only the statement, so the code must end the transaction itself.',
  },
  {
    row: 'A8.6',
    tells:
      'the holder makes a ten-minute call while its connection is idle; the connection is closed at 350 s, another client gets the row, and both effects are applied',
    lock: 'db-for-update',
    plan: longCall,
    shows: { 'exclusion/belief': 'violated', 'exclusion/effect': 'violated' },
    repaired: {
      how: 'the holder pings on its connection every minute',
      plan: { ...longCall, parameters: { pingMs: 60_000 } },
      shows: { 'exclusion/belief': 'held', 'exclusion/effect': 'held' },
    },
  },
  {
    row: 'A8.7',
    tells:
      'the pool is exhausted: the holder needs a second connection, and its siblings occupy all others while they wait for the holder’s row',
    lock: 'db-for-update',
    plan: {
      ...smallPool,
      parameters: { poolSize: 3, siblings: 2, connectionsOfWork: 2, statementTimeoutMs: 120_000 },
    },
    shows: { 'deadlock-freedom': 'violated' },
    repaired: {
      how: 'a pool with enough connections for the waiters and the work together',
      plan: {
        ...smallPool,
        parameters: { poolSize: 4, siblings: 2, connectionsOfWork: 2, statementTimeoutMs: 120_000 },
      },
      shows: { 'deadlock-freedom': 'held' },
    },
    note: 'It ends when HikariCP gives up after 30 s; the plan allows 20 s.',
  },
  {
    row: 'A8.7b',
    tells: 'a pool of one connection: the holder waits for a connection that only it can return',
    lock: 'db-for-update',
    plan: { ...smallPool, parameters: { poolSize: 1, connectionsOfWork: 2 } },
    shows: { 'deadlock-freedom': 'violated' },
    repaired: {
      how: 'a pool of two',
      plan: { ...smallPool, parameters: { poolSize: 2, connectionsOfWork: 2 } },
      shows: { 'deadlock-freedom': 'held' },
    },
  },
  {
    row: 'A8.8',
    tells:
      'two clients take two locks in opposite order: the server rolls one back, and code that ignores the error continues without any lock',
    lock: 'db-for-update',
    plan: {
      network: ONE_MS,
      parameters: { flavour: 'innodb', rows: 'two-in-any-order', checkError: false },
    },
    shows: { 'exclusion/belief': 'violated', 'exclusion/effect': 'violated' },
    repaired: {
      how: 'all clients take the locks in the same order, and an error ends the attempt',
      plan: { network: ONE_MS, parameters: { flavour: 'innodb', rows: 'two-in-order' } },
      shows: { 'exclusion/belief': 'held', 'exclusion/effect': 'held' },
    },
    note: 'Code that checks the error is safe in any order: it is refused and tries again.',
  },
  {
    row: 'A8.9',
    tells:
      'the holder selects again on its own connection and commits: the first COMMIT releases the outer lock too',
    lock: 'db-for-update',
    plan: { ...nested, parameters: { reentry: 'same-connection' } },
    shows: { reentrancy: 'violated', 'exclusion/belief': 'violated' },
    repaired: {
      how: 'the client counts its holds and commits at the last release',
      plan: { ...nested, parameters: { reentry: 'counted' } },
      shows: { reentrancy: 'held', 'exclusion/belief': 'held' },
    },
  },
  {
    row: 'A8.9b',
    tells: 'the holder selects again on another connection of its pool and waits for itself',
    lock: 'db-for-update',
    plan: {
      ...nested,
      parameters: { flavour: 'innodb' },
    },
    shows: { reentrancy: 'not offered', 'exclusion/belief': 'held' },
    note: 'InnoDB ends the wait with an error after 50 s, as the story shows (reentering, then reentry-denied). The lock does not claim to be reentrant, so no guarantee is violated.',
  },
  {
    row: 'A8.10',
    tells:
      'the database fails over: row locks are not replicated, so the promoted replica grants the row again',
    lock: 'db-for-update',
    plan: {
      servers: 2,
      network: ONE_MS,
      workload: { startMs: [0, 150], workMs: 1_000 },
      services: { sql: { replication: 'asynchronous' } },
      faults: [
        { kind: 'crash', node: 'database-1', at: 100 },
        { kind: 'failover', to: 'database-2', at: 130 },
      ],
    },
    shows: { 'exclusion/belief': 'violated', 'exclusion/effect': 'violated' },
  },
  {
    row: 'A8.11',
    tells: 'the server grants the row to any waiter, not to the first',
    lock: 'db-for-update',
    plan: {
      ...queueing,
      parameters: { flavour: 'innodb' },
      services: { sql: { grantOrder: 'arbitrary' } },
    },
    shows: { fairness: 'violated' },
    repaired: {
      how: 'a server that grants in order of arrival',
      plan: { ...queueing, parameters: { flavour: 'innodb' } },
      shows: { fairness: 'held' },
    },
  },
  {
    row: 'A8.11b',
    tells: 'PostgreSQL: a newcomer takes the free row before the first waiter has woken up',
    lock: 'db-for-update',
    plan: busyQueue,
    shows: { fairness: 'violated' },
    repaired: {
      how: 'InnoDB, which assigns the row to the first waiter before that client wakes up',
      plan: { ...busyQueue, parameters: { flavour: 'innodb' } },
      shows: { fairness: 'held' },
    },
    note: 'This needs a thread that wakes up later than the next request arrives. With PostgreSQL 15 on two cores one thread in ten took more than 0.5 ms, and one in a hundred more than 8 ms.',
  },
])
