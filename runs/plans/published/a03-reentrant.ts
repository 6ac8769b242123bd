/** Sequences of the primary-key lock with host and thread in the row. */

import { defineSequences } from './sequence.ts'
import type { SequencePlan } from './sequence.ts'
import { GRANTED, ONE_MS, late } from './timelines.ts'

const nested = {
  network: ONE_MS,
  workload: { startMs: [0, 10], nested: true, retryMs: 10 },
} satisfies SequencePlan

const restarted = {
  clients: 1,
  workload: { workMs: 1_000 },
  faults: [{ kind: 'crash', node: 'client-1', at: GRANTED, forMs: 50 }],
} satisfies SequencePlan

const reentryAtTheEnd = {
  network: ONE_MS,
  workload: { startMs: [0, 5_000], workMs: 3_000, nested: true, retryMs: 50 },
  faults: [
    // The read of the store is so slow that the second acquire comes right before the sweep.
    late('read', 'store', 'client-1', 9_900),
  ],
} satisfies SequencePlan

const staleReplica = {
  servers: 2,
  rounds: 2,
  network: ONE_MS,
  services: { sql: { replication: 'asynchronous', replicationLagMs: 500 } },
  workload: { startMs: [0, 50], workMs: 600, thinkMs: 100, retryMs: 20 },
} satisfies SequencePlan

/** zhisheng (2018): record host and thread, and check them before inserting. */
export const a03 = defineSequences('A3', 'primary-key insert with host and thread', [
  {
    row: 'A3.1',
    tells:
      'holds are not counted: the inner unlock deletes the row while the outer section still runs',
    lock: 'db-insert-reentrant',
    plan: nested,
    shows: {
      reentrancy: 'violated',
      'exclusion/belief': 'violated',
      'exclusion/effect': 'violated',
    },
    repaired: {
      how: 'the row counts its holds',
      plan: { ...nested, parameters: { holdCount: true } },
      shows: { reentrancy: 'held', 'exclusion/belief': 'held', 'exclusion/effect': 'held' },
    },
  },
  {
    row: 'A3.2',
    tells: 'two processes have the same host name and thread, and each takes the row for its own',
    lock: 'db-insert-reentrant',
    plan: { parameters: { identity: 'shared' }, workload: { startMs: [0, 20] } },
    shows: { 'exclusion/belief': 'violated', 'exclusion/service': 'held' },
    repaired: {
      how: 'a unique name for each process',
      plan: { parameters: { identity: 'process' }, workload: { startMs: [0, 20] } },
      shows: { 'exclusion/belief': 'held' },
    },
  },
  {
    row: 'A3.3',
    tells:
      'the holder crashes; the restarted process has the same host and thread, and is let in as a re-entry',
    lock: 'db-insert-reentrant',
    plan: restarted,
    shows: { reentrancy: 'violated', ownership: 'violated' },
    repaired: {
      how: 'a unique name for each process, and a sweeper that deletes the row of the crashed one',
      plan: { ...restarted, parameters: { identity: 'process', leaseMs: 10_000 } },
      shows: { reentrancy: 'untested', ownership: 'held', 'deadlock-freedom': 'held' },
    },
    note: 'The published form has one advantage here: with unique names but no sweeper, the row stays forever.',
  },
  {
    row: 'A3.4',
    tells:
      'the SELECT finds the holder’s own row, then the sweeper deletes it; the holder continues as re-entered while another client inserts',
    lock: 'db-insert-reentrant',
    plan: { ...reentryAtTheEnd, parameters: { leaseMs: 10_000 } },
    shows: { 'exclusion/belief': 'violated', reentrancy: 'violated' },
    repaired: {
      how: 're-entry is one UPDATE, which renews the row or finds it gone',
      plan: { ...reentryAtTheEnd, parameters: { leaseMs: 10_000, holdCount: true } },
      shows: { 'exclusion/belief': 'held', reentrancy: 'held' },
    },
  },
  {
    row: 'A3.5',
    tells: 'the SELECT reads from a replica that still shows the old row after its deletion',
    lock: 'db-insert-reentrant',
    plan: { ...staleReplica, parameters: { readsFrom: 'replica', checkOwner: true } },
    shows: { 'exclusion/belief': 'violated' },
    repaired: {
      how: 'the SELECT reads from the primary',
      plan: { ...staleReplica, parameters: { readsFrom: 'primary', checkOwner: true } },
      shows: { 'exclusion/belief': 'held' },
    },
  },
])
