/** Sequences of the primary-key lock: INSERT to take it, DELETE to free it. */

import { defineSequences } from './sequence.ts'
import type { SequencePlan } from './sequence.ts'
import { GRANTED, HOLDER_DIES, ONE_MS } from './timelines.ts'

const crashed = {
  workload: { startMs: [0, 50] },
  faults: [HOLDER_DIES],
} satisfies SequencePlan

const insertUnanswered = {
  network: ONE_MS,
  workload: { startMs: [0, 500], retryMs: 500 },
  faults: [
    {
      kind: 'message',
      action: 'lose',
      from: 'database',
      to: 'client-1',
      operation: 'insert',
      at: 0,
      count: 1,
    },
  ],
} satisfies SequencePlan

const deleteTwice = {
  clients: 3,
  network: ONE_MS,
  workload: { startMs: [0, 120, 130], workMs: 100, retryMs: 20 },
  faults: [
    {
      kind: 'message',
      action: 'delay',
      byMs: 1_000,
      from: 'database',
      to: 'client-1',
      operation: 'delete',
      at: 0,
      count: 1,
    },
  ],
} satisfies SequencePlan

const failedOver = {
  servers: 2,
  workload: { startMs: [0, 200], workMs: 1_000 },
  services: { sql: { replication: 'asynchronous', replicationLagMs: 100 } },
  faults: [
    { kind: 'crash', node: 'database-1', at: { ...GRANTED, afterMs: 50 } },
    { kind: 'failover', to: 'database-2', at: { ...GRANTED, afterMs: 100 } },
  ],
} satisfies SequencePlan

/** zhisheng (2018), "database table" lock; the rows that are marked as derived are not in the article. */
export const a01 = defineSequences('A1', 'primary-key insert', [
  {
    row: 'A1.1',
    tells: 'the holder crashes; its row stays, and every later INSERT fails',
    lock: 'db-insert',
    plan: crashed,
    shows: { 'deadlock-freedom': 'violated' },
    repaired: {
      how: 'a background process deletes old rows',
      lock: 'db-insert-sweeper',
      plan: crashed,
      shows: { 'deadlock-freedom': 'held' },
    },
  },
  {
    row: 'A1.2',
    tells:
      'the reply to an INSERT is lost; the client takes this for a refusal, and its own row then blocks it',
    lock: 'db-insert',
    plan: insertUnanswered,
    shows: { 'deadlock-freedom': 'violated' },
    repaired: {
      how: 'the row stores its owner, and the client deletes it when an INSERT gets no reply',
      plan: { ...insertUnanswered, parameters: { ownerColumn: true, onUnknown: 'delete' } },
      shows: { 'deadlock-freedom': 'held' },
    },
  },
  {
    row: 'A1.3',
    tells:
      'the reply to a DELETE is late; the client repeats the DELETE, which deletes the next holder’s row, and a third client gets in',
    lock: 'db-insert',
    plan: { ...deleteTwice, parameters: { retryRelease: true, statementTimeoutMs: 50 } },
    shows: { ownership: 'violated', 'exclusion/belief': 'violated' },
    repaired: {
      how: 'DELETE checks the owner',
      plan: {
        ...deleteTwice,
        parameters: { retryRelease: true, statementTimeoutMs: 50, ownerColumn: true },
      },
      shows: { ownership: 'held', 'exclusion/belief': 'held' },
    },
  },
  {
    row: 'A1.4',
    tells:
      'the INSERT is part of the business transaction: the second client waits for the first instead of being refused, and gets in when the holder crashes',
    lock: 'db-insert',
    plan: {
      parameters: { inTransaction: true, statementTimeoutMs: 60_000 },
      workload: { workMs: 5_000 },
      faults: [{ kind: 'crash', node: 'client-1', at: { ...GRANTED, afterMs: 1_000 } }],
    },
    shows: { 'deadlock-freedom': 'held', 'exclusion/service': 'held' },
    note: 'No guarantee covers "does not wait". The run shows the other effect: nobody is refused, and the row of a crashed holder is rolled back instead of staying forever. InnoDB ends the wait after 50 s.',
  },
  {
    row: 'A1.5',
    tells:
      'InnoDB: two clients wait for a third’s uncommitted row with shared locks; when it is rolled back, both request exclusive locks, and one becomes the deadlock victim',
    lock: 'db-insert',
    plan: {
      clients: 3,
      parameters: { inTransaction: true, statementTimeoutMs: 60_000 },
      services: { sql: { flavour: 'innodb' } },
      workload: { startMs: [0, 100, 200], workMs: 1_000 },
      faults: [{ kind: 'crash', node: 'client-1', at: { ...GRANTED, afterMs: 500 } }],
    },
    shows: { 'deadlock-freedom': 'held', 'exclusion/belief': 'held' },
    note: 'InnoDB resolves the deadlock at once with an error; the victim is refused and tries again. This costs an error but violates no guarantee. The story shows which client is the victim.',
  },
  {
    row: 'A1.6',
    tells:
      'the database fails over to a replica that has not received the row, and a second client inserts it',
    lock: 'db-insert',
    plan: failedOver,
    shows: { 'exclusion/belief': 'violated', 'exclusion/service': 'violated' },
    repaired: {
      how: 'one database without a replica, for which clients wait until it is back with its disk',
      plan: {
        parameters: { retryRelease: true, ownerColumn: true },
        workload: failedOver.workload,
        faults: [{ kind: 'crash', node: 'database', at: { ...GRANTED, afterMs: 50 }, forMs: 500 }],
      },
      shows: { 'exclusion/belief': 'held', 'deadlock-freedom': 'held' },
    },
  },
  {
    row: 'A1.6b',
    tells: 'the database is restored from a backup that is older than the row',
    lock: 'db-insert',
    plan: {
      workload: { startMs: [0, 200], workMs: 1_000 },
      faults: [
        {
          kind: 'crash',
          node: 'database',
          at: { ...GRANTED, afterMs: 50 },
          forMs: 50,
          losesDisk: true,
        },
      ],
    },
    shows: { 'exclusion/belief': 'violated' },
  },
  {
    row: 'A1.7',
    tells:
      'a client that tries again right after each release keeps winning against one that tries once a second',
    lock: 'db-insert',
    plan: {
      rounds: 200,
      network: ONE_MS,
      workload: { startMs: [0, 500], workMs: 1_000, thinkMs: 0, retryMs: 1_000 },
      progressWithinMs: 20_000,
      horizonMs: 60_000,
    },
    shows: { starvation: 'violated', fairness: 'not offered' },
    repaired: {
      how: 'a queue table, in which the waiting client is first',
      lock: 'db-queue',
      plan: {
        parameters: { orderBy: 'number' },
        rounds: 20,
        network: ONE_MS,
        workload: { startMs: [0, 500], workMs: 1_000, thinkMs: 0, retryMs: 1_000 },
        progressWithinMs: 20_000,
      },
      shows: { starvation: 'held', fairness: 'held' },
    },
  },
])
