/** Sequences of the recipe with ephemeral sequential nodes: one for each published claim. */

import { defineSequences } from './sequence.ts'
import { GRANTED, HOLDER_LOSES_POWER } from './timelines.ts'

const SERVERS = ['zookeeper-1', 'zookeeper-2', 'zookeeper-3']

/** zhisheng 2018; zookeeper recipes.md. If its third step is followed, all claims but one hold. */
export const a15 = defineSequences('A15', 'ZooKeeper, ephemeral sequential nodes', [
  {
    row: 'A15.1',
    tells:
      'claimed to be fair: four clients take turns in the order of their nodes, even when one of them crashes',
    lock: 'zk-sequential',
    plan: {
      clients: 4,
      rounds: 3,
      workload: { workMs: 1_000, thinkMs: 10 },
      faults: [{ kind: 'crash', node: 'client-3', at: 2_500 }],
    },
    shows: { fairness: 'held', 'exclusion/belief': 'held' },
  },
  {
    row: 'A15.2',
    tells: 'claimed to have no herd effect: a release wakes only the client that watches the node',
    lock: 'zk-sequential',
    plan: { clients: 8, workload: { workMs: 1_000 } },
    shows: { fairness: 'held', 'deadlock-freedom': 'held' },
    note: 'Compare the wake-ups with those of A14.1.',
  },
  {
    row: 'A15.3',
    tells: 'claimed to have no single point of failure: the leader crashes while the lock is held',
    lock: 'zk-sequential',
    plan: {
      clients: 3,
      rounds: 2,
      workload: { workMs: 2_000 },
      faults: [{ kind: 'crash', node: 'zookeeper-3', at: GRANTED }],
    },
    shows: { availability: 'held', 'exclusion/belief': 'held', 'deadlock-freedom': 'held' },
  },
  {
    row: 'A15.4',
    tells: 'claimed to be reentrant: the holder tries again and queues behind itself',
    lock: 'zk-sequential-published',
    plan: {
      parameters: { awaitResult: 'obeyed' },
      workload: { nested: true, startMs: [0, 100] },
      progressWithinMs: 20_000,
    },
    shows: { reentrancy: 'violated' },
    repaired: {
      how: 'a count in the client, as in Curator',
      lock: 'curator-mutex',
      plan: { workload: { nested: true, startMs: [0, 100] }, progressWithinMs: 20_000 },
      shows: { reentrancy: 'held', 'exclusion/belief': 'held' },
    },
    note: 'The recipe itself does not mention re-entry; zk-sequential does not offer it.',
  },
  {
    row: 'A15.5',
    tells:
      'claimed to be blocking: a waiter gets the lock as soon as it is free, without asking again',
    lock: 'zk-sequential',
    plan: { clients: 4, workload: { workMs: 5_000 }, progressWithinMs: 1_000 },
    shows: { 'deadlock-freedom': 'held' },
  },
  {
    row: 'A15.6',
    tells:
      'claimed never to stay locked: the holder loses power, and its node is removed with its session',
    lock: 'zk-sequential',
    plan: {
      workload: { startMs: [0, 1_000] },
      faults: [HOLDER_LOSES_POWER],
      progressWithinMs: 35_000,
    },
    shows: { 'deadlock-freedom': 'held', 'exclusion/belief': 'held' },
  },
  {
    row: 'A15.7',
    tells:
      'exclusive only until the session expires: the holder is paused for longer, and then writes',
    lock: 'zk-sequential',
    plan: { scenario: 'gc-pause' },
    shows: { 'exclusion/belief': 'violated', 'exclusion/effect': 'violated' },
    repaired: {
      how: 'the ID of the transaction that created the node is a token that the store checks',
      plan: { scenario: 'gc-pause', store: { fencing: 'all' } },
      shows: { 'exclusion/effect': 'held', fencing: 'held' },
    },
  },
  {
    row: 'A15.8',
    tells:
      'the holder is cut off from all servers; nobody can notify it that its session has expired, and it still believes that it has the lock',
    lock: 'zk-sequential',
    plan: {
      parameters: { stopOnDisconnect: false },
      workload: { startMs: [0, 1_000], workMs: 45_000 },
      faults: [
        {
          kind: 'partition',
          groups: [['client-1'], SERVERS],
          at: { ...GRANTED, afterMs: 1_000 },
          forMs: 60_000,
        },
      ],
    },
    shows: { 'exclusion/service': 'held', 'exclusion/belief': 'violated' },
    repaired: {
      how: 'stop when the connection is lost, at two thirds of the session timeout',
      plan: {
        workload: { startMs: [0, 1_000], workMs: 45_000 },
        faults: [
          {
            kind: 'partition',
            groups: [['client-1'], SERVERS],
            at: { ...GRANTED, afterMs: 1_000 },
            forMs: 60_000,
          },
        ],
      },
      shows: { 'exclusion/belief': 'held' },
    },
  },
])
