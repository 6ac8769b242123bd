/** Sequences of Curator's InterProcessMutex: its listener, its local re-entry, its protected creates and its deletes. */

import type { SequencePlan } from './sequence.ts'
import { defineSequences, withParameters } from './sequence.ts'
import { GRANTED } from './timelines.ts'

const lock = 'curator-mutex'
const SERVERS = ['zookeeper-1', 'zookeeper-2', 'zookeeper-3']

/** Session 15 s, tick 2 s: SUSPENDED after 10 s without a reply, the session expires after 15 to 17 s. */
const cutHolder: SequencePlan = {
  parameters: { sessionTimeoutMs: 15_000, stopOn: 'lost' },
  workload: { startMs: [0, 1_000], workMs: 40_000 },
  faults: [{ kind: 'partition', groups: [['client-1'], SERVERS], at: GRANTED, forMs: 60_000 }],
}

const sleepsBeforeReentry: SequencePlan = {
  parameters: { token: true },
  workload: { nested: true, startMs: [0, 1_000], workMs: 1_000 },
  faults: [
    {
      kind: 'pause',
      node: 'client-1',
      at: { node: 'client-1', event: 'read-returned' },
      forMs: 33_000,
    },
  ],
}

const cutRelease: SequencePlan = {
  workload: { startMs: [0, 1_000], workMs: 5_000 },
  faults: [
    {
      kind: 'partition',
      groups: [['client-1'], SERVERS],
      at: { node: 'client-1', event: 'releasing' },
      forMs: 14_000,
    },
  ],
  progressWithinMs: 10_000,
}

const adopted: SequencePlan = {
  clients: 2,
  servers: 1,
  parameters: { sessionTimeoutMs: 14_000, lostAfterPercent: 10, checksSession: false },
  workload: { startMs: [14_000, 1_000], workMs: 10_000 },
  faults: [
    {
      kind: 'message',
      from: 'zookeeper',
      to: 'client-2',
      operation: 'create',
      at: 0,
      nth: 3,
      action: 'delay',
      byMs: 15_000,
    },
    { kind: 'partition', groups: [['client-2'], ['zookeeper']], at: 2_000, forMs: 12_000 },
  ],
}

/** The follower is paused, so the leader, to which client-1 is connected, cannot commit anything for 20 s. */
const staleList: SequencePlan = {
  servers: 2,
  rounds: 2,
  parameters: { sessionTimeoutMs: 12_000 },
  services: { zookeeper: { syncLimit: 20 } },
  workload: { startMs: [0, 15_000] },
  faults: [
    { kind: 'partition', groups: [['client-1'], ['zookeeper-1']], at: 0, forMs: 10_000 },
    {
      kind: 'pause',
      node: 'zookeeper-1',
      at: { node: 'client-1', event: 'acquiring', nth: 2 },
      forMs: 20_000,
    },
  ],
  progressWithinMs: 20_000,
}

/** curator-recipes and curator-framework; apache/curator issues; what follows from them. */
export const b05 = defineSequences('B5', 'Curator InterProcessMutex', [
  {
    row: 'B5.1',
    tells:
      'the holder is paused until its session has expired, and writes before its event thread receives SUSPENDED',
    lock,
    plan: { scenario: 'gc-pause' },
    shows: {
      'exclusion/service': 'held',
      'exclusion/belief': 'violated',
      'exclusion/effect': 'violated',
    },
    repaired: {
      how: 'the ID of the transaction that created the node is a token that the store checks',
      plan: { scenario: 'gc-pause', parameters: { token: true }, store: { fencing: 'all' } },
      shows: { 'exclusion/effect': 'held', fencing: 'held' },
    },
  },
  {
    row: 'B5.2',
    tells:
      'the holder is cut off and receives SUSPENDED at 10 s and LOST at 25 s, but its session ends at 15 to 17 s',
    lock,
    plan: cutHolder,
    shows: { 'exclusion/service': 'held', 'exclusion/belief': 'violated' },
    repaired: {
      how: 'stop on SUSPENDED',
      plan: withParameters(cutHolder, { stopOn: 'suspended' }),
      shows: { 'exclusion/belief': 'held' },
    },
  },
  {
    row: 'B5.3',
    tells:
      'the session has expired unnoticed, and the same thread re-enters from its own map, without a request to ZooKeeper',
    lock,
    plan: sleepsBeforeReentry,
    shows: { 'exclusion/belief': 'violated', 'exclusion/effect': 'violated' },
    repaired: {
      how: 'the store checks the token, which re-entry returns unchanged',
      plan: { ...sleepsBeforeReentry, store: { fencing: 'all' } },
      shows: { 'exclusion/effect': 'held', fencing: 'held' },
    },
    note: 'Re-entry is granted as always, 33 s after the first acquisition: no server is asked.',
  },
  {
    row: 'B5.4',
    tells: 'the delete of a release fails, and is repeated in the background until it succeeds',
    lock,
    plan: cutRelease,
    shows: { 'deadlock-freedom': 'held', 'exclusion/belief': 'held' },
  },
  {
    row: 'B5.5',
    tells:
      'four clients take turns in the order of their nodes, and nobody loses a turn when a waiter crashes',
    lock,
    plan: {
      clients: 4,
      rounds: 3,
      workload: { workMs: 1_000, thinkMs: 10 },
      faults: [{ kind: 'crash', node: 'client-3', at: 2_500 }],
    },
    shows: { fairness: 'held', 'exclusion/belief': 'held' },
  },
  {
    row: 'B5.6',
    tells:
      'the interface has no token: by default the store cannot tell an old holder from a new one',
    lock,
    plan: { scenario: 'gc-pause' },
    shows: { fencing: 'not offered', 'exclusion/effect': 'violated' },
    repaired: {
      how: 'read the ID of the node’s transaction after acquire, and use it as the token',
      plan: { scenario: 'gc-pause', parameters: { token: true }, store: { fencing: 'all' } },
      shows: { fencing: 'held', 'exclusion/effect': 'held' },
    },
  },
  {
    row: 'B5.D12',
    tells:
      'the same partition as in B5.2, with LOST after a whole session timeout, and after a third of it',
    lock,
    plan: cutHolder,
    shows: { 'exclusion/belief': 'violated' },
    repaired: {
      how: 'with simulatedSessionExpirationPercent 33 LOST comes at 15 s, before any server ends the session',
      plan: withParameters(cutHolder, { lostAfterPercent: 33 }),
      shows: { 'exclusion/belief': 'held' },
    },
  },
  {
    row: 'B5.D32',
    tells:
      'no listener at all: the partition lasts longer than the session, and the holder’s thread is never interrupted',
    lock,
    plan: withParameters(cutHolder, { stopOn: 'nothing' }),
    shows: { 'exclusion/belief': 'violated', 'exclusion/effect': 'violated' },
    repaired: {
      how: 'a listener that stops on SUSPENDED, and a worker that checks before it writes',
      plan: {
        ...withParameters(cutHolder, { stopOn: 'suspended' }),
        workload: { startMs: [0, 1_000], workMs: 40_000, careful: true },
      },
      shows: { 'exclusion/belief': 'held', 'exclusion/effect': 'held' },
    },
  },
  {
    row: 'B5.D33',
    tells:
      'the delete of a release fails, and the process ends before the background has repeated it: the node lives as long as the session',
    lock,
    plan: {
      ...cutRelease,
      faults: [
        ...(cutRelease.faults ?? []),
        {
          kind: 'crash',
          node: 'client-1',
          at: { node: 'client-1', event: 'releasing', afterMs: 1_000 },
        },
      ],
    },
    shows: { 'deadlock-freedom': 'violated' },
    repaired: {
      how: 'the process keeps running, and so does the background delete',
      plan: cutRelease,
      shows: { 'deadlock-freedom': 'held' },
    },
  },
  {
    row: 'B5.D34',
    tells:
      'a client that has lost its session finds the node of the old one by its GUID and adopts it; then the servers delete the node',
    lock,
    plan: adopted,
    shows: { 'exclusion/service': 'held', 'exclusion/belief': 'violated' },
    repaired: {
      how: 'a node of an earlier session is deleted, not adopted (CURATOR-498)',
      plan: withParameters(adopted, { checksSession: true }),
      shows: { 'exclusion/belief': 'held' },
    },
    note: 'LOST after 10 % of the session timeout leaves time between the new session and the end of the old one.',
  },
  {
    row: 'B5.X1',
    tells:
      'a retry looks for its GUID in a list that is older than its create: one owner has two nodes and waits for itself',
    lock,
    plan: staleList,
    shows: { 'deadlock-freedom': 'violated' },
    repaired: {
      how: 'sync before looking',
      plan: withParameters(staleList, { syncsFirst: true }),
      shows: { 'deadlock-freedom': 'held' },
    },
    note: 'Not in the collection: found by random plans. It is CURATOR-264 (apache/curator#784), seen in leader election.',
  },
])
