/** Sequences of the primary-key lock with a job (the sweeper) that deletes old rows. */

import { defineSequences } from './sequence.ts'
import type { SequencePlan } from './sequence.ts'
import { GRANTED, HOLDER_DIES, ONE_MS } from './timelines.ts'

const longWork = {
  workload: { startMs: [0, 5_000], workMs: 45_000, retryMs: 200 },
} satisfies SequencePlan

const deletesAnothers = {
  clients: 3,
  network: ONE_MS,
  workload: { startMs: [0, 5_000, 42_000], workMs: 45_000, retryMs: 200 },
} satisfies SequencePlan

const slowClock = {
  clocks: { 'client-1': { offsetMs: -60_000 } },
  workload: { startMs: [0, 1_000], workMs: 15_000, retryMs: 200 },
} satisfies SequencePlan

const fastClock = {
  clocks: { 'client-1': { offsetMs: 3_600_000 } },
  workload: { startMs: [0, 50] },
  faults: [HOLDER_DIES],
} satisfies SequencePlan

const lateDelete = {
  clients: 3,
  network: ONE_MS,
  workload: { startMs: [1_000, 40_100, 40_300], workMs: 5_000, retryMs: 50 },
  faults: [
    // client-1 holds for longer than its lease, so the sweeper finds an old row, but releases before the next client arrives.
    { kind: 'pause', node: 'client-1', at: { ...GRANTED, afterMs: 100 }, forMs: 38_950 },
    {
      kind: 'message',
      action: 'delay',
      from: 'sweeper',
      to: 'database',
      operation: 'delete',
      at: 39_000,
      count: 1,
      byMs: 400,
    },
  ],
} satisfies SequencePlan

/** zhisheng (2018): "a scheduled job that removes timed-out rows". The article does not say who runs it, by whose clock and how. */
export const a02 = defineSequences('A2', 'primary-key insert with a sweeper', [
  {
    row: 'A2.1',
    tells:
      'the holder works longer than its lease; the sweeper deletes its row, and another client inserts one',
    lock: 'db-insert-sweeper',
    plan: longWork,
    shows: { 'exclusion/belief': 'violated', 'exclusion/effect': 'violated' },
    repaired: {
      how: 'the holder renews the timestamp of its row while it works',
      plan: { ...longWork, parameters: { renew: true } },
      shows: { 'exclusion/belief': 'held', 'exclusion/effect': 'held' },
    },
    note: 'Renewal helps a holder that works for long. A paused holder renews nothing: see the scenario gc-pause.',
  },
  {
    row: 'A2.2',
    tells:
      'a holder whose row was swept deletes the next holder’s row without checking the owner, and a third client gets in',
    lock: 'db-insert-sweeper',
    plan: deletesAnothers,
    shows: { ownership: 'violated', 'exclusion/belief': 'violated' },
    repaired: {
      how: 'DELETE checks the owner',
      plan: { ...deletesAnothers, parameters: { checkOwner: true } },
      shows: { ownership: 'held', 'exclusion/belief': 'violated' },
    },
    note: 'The repair stops the wrong deletes; the first holder still overlaps with the second.',
  },
  {
    row: 'A2.3',
    tells:
      'the row gets its timestamp from a client whose clock is a minute behind: the first sweep deletes it as too old',
    lock: 'db-insert-sweeper',
    plan: slowClock,
    shows: { 'exclusion/belief': 'violated' },
    repaired: {
      how: 'the database sets the timestamp',
      plan: { ...slowClock, parameters: { stampedBy: 'database' } },
      shows: { 'exclusion/belief': 'held' },
    },
  },
  {
    row: 'A2.4',
    tells:
      'the row gets its timestamp from a client whose clock is an hour ahead, and this client crashes',
    lock: 'db-insert-sweeper',
    plan: fastClock,
    shows: { 'deadlock-freedom': 'violated' },
    repaired: {
      how: 'the database sets the timestamp',
      plan: { ...fastClock, parameters: { stampedBy: 'database' } },
      shows: { 'deadlock-freedom': 'held' },
    },
  },
  {
    row: 'A2.5',
    tells:
      'the sweeper finds an old row and deletes it by key a moment later, when the row is already the next holder’s',
    lock: 'db-insert-sweeper',
    plan: { ...lateDelete, parameters: { checkOwner: true } },
    shows: { 'exclusion/belief': 'violated', ownership: 'violated' },
    repaired: {
      how: 'the sweeper checks the age in the DELETE itself',
      plan: { ...lateDelete, parameters: { checkOwner: true, sweep: 'one-statement' } },
      shows: { 'exclusion/belief': 'held' },
    },
  },
  {
    row: 'A2.6',
    tells: 'the sweeper has crashed, so no lease expires: the row of a crashed holder stays',
    lock: 'db-insert-sweeper',
    plan: {
      workload: { startMs: [0, 50] },
      faults: [{ kind: 'crash', node: 'sweeper', at: 1_000 }, HOLDER_DIES],
    },
    shows: { 'deadlock-freedom': 'violated' },
    repaired: {
      how: 'the sweeper is restarted',
      plan: {
        workload: { startMs: [0, 50] },
        faults: [{ kind: 'crash', node: 'sweeper', at: 1_000, forMs: 30_000 }, HOLDER_DIES],
      },
      shows: { 'deadlock-freedom': 'held' },
    },
  },
])
