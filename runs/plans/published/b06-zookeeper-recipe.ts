/** Sequences of ZooKeeper's recipe page and of the WriteLock that comes with ZooKeeper. */

import type { SequencePlan } from './sequence.ts'
import { defineSequences, withParameters } from './sequence.ts'
import { ONE_MS, lost } from './timelines.ts'

const lock = 'zk-writelock'

const goneBeforeWatch: SequencePlan = {
  servers: 1,
  network: ONE_MS,
  workload: { startMs: [0, 2_000], workMs: 4_000 },
  faults: [
    {
      kind: 'pause',
      node: 'client-2',
      at: { node: 'client-2', event: 'acquiring', afterMs: 9.5 },
      forMs: 5_000,
    },
  ],
}

const overflow: SequencePlan = {
  clients: 3,
  services: { zookeeper: { sequenceStart: 2_147_483_646 } },
  workload: { startMs: [0, 1_000, 40_000], workMs: 60_000 },
  faults: [{ kind: 'crash', node: 'client-2', at: 2_000 }],
}

const lostCreate: SequencePlan = {
  servers: 1,
  workload: { startMs: [0, 1_000], workMs: 5_000 },
  faults: [lost('create', 'zookeeper', 'client-2')],
}

const lostDelete: SequencePlan = {
  servers: 1,
  workload: { startMs: [0, 1_000], workMs: 5_000 },
  faults: [lost('delete', 'client-1', 'zookeeper')],
}

/** zookeeper recipes.md; zookeeper-recipes-lock WriteLock.java; what follows from them. */
export const b06 = defineSequences('B6', 'ZooKeeper’s recipe page and its WriteLock', [
  {
    row: 'B6.1',
    tells:
      'the node before the client’s own disappears between getChildren and exists: WriteLock logs this, and the client is never woken',
    lock,
    plan: goneBeforeWatch,
    shows: { 'deadlock-freedom': 'violated' },
    repaired: {
      how: 'check again if exists() finds nothing',
      plan: withParameters(goneBeforeWatch, { loopsOnNull: true }),
      shows: { 'deadlock-freedom': 'held', 'exclusion/belief': 'held' },
    },
    note: 'Also reported as apache/helix#44 and shayhatsor/zookeeper#26.',
  },
  {
    row: 'B6.2',
    tells: 'the parent’s counter overflows, and the newcomer’s number sorts before the holder’s',
    lock,
    plan: overflow,
    shows: { 'exclusion/belief': 'violated' },
    repaired: {
      how: 'parse the sign, and compare with wrap-around',
      plan: withParameters(overflow, { readsSign: true }),
      shows: { 'exclusion/belief': 'held' },
    },
    note: 'ZNodeName subtracts ints, which would be right with wrap-around; but it takes the sign for the separator, finds 2147483648 too large for an int, and uses -1. Against 2147483647 itself that difference overflows, and each is less than the other: a crashed waiter has that number here.',
  },
  {
    row: 'B6.X1',
    tells:
      'the reply to create is lost; the client finds its node again, but without the directory, and never notices that it is first',
    lock,
    plan: lostCreate,
    shows: { 'deadlock-freedom': 'violated' },
    repaired: {
      how: 'store the full path',
      plan: withParameters(lostCreate, { fullPath: true }),
      shows: { 'deadlock-freedom': 'held', 'exclusion/belief': 'held' },
    },
  },
  {
    row: 'B6.X2',
    tells:
      'the page says that two clients never think at the same time that they hold the lock; a pause longer than the session shows that they can',
    lock: 'zk-sequential',
    plan: { scenario: 'gc-pause' },
    shows: { 'exclusion/service': 'held', 'exclusion/belief': 'violated' },
    repaired: {
      how: 'no lock can guarantee this; a token can guarantee the effect',
      plan: { scenario: 'gc-pause', store: { fencing: 'all' } },
      shows: { 'exclusion/effect': 'held', fencing: 'held' },
    },
  },
  {
    row: 'B6.X3',
    tells:
      'unlock sends its delete only once, because the end of the session would delete the node too; the delete is lost, and the session stays alive',
    lock,
    plan: lostDelete,
    shows: { 'deadlock-freedom': 'violated' },
    repaired: {
      how: 'a delete that is repeated until it has succeeded, as in Curator',
      lock: 'curator-mutex',
      plan: lostDelete,
      shows: { 'deadlock-freedom': 'held', 'exclusion/belief': 'held' },
    },
    note: 'Not in the collection: found by random plans. The comment in the code assumes that the client is closing, but unlock does not close it.',
  },
])
