/** Sequences of the optimistic version column. */

import { defineSequences } from './sequence.ts'
import { late } from './timelines.ts'

/** zhisheng (2018): optimistic lock. It is a compare-and-set at the resource and excludes nobody. */
export const a07 = defineSequences('A7', 'optimistic version column', [
  {
    row: 'A7.1',
    tells:
      'with a pause, a clock jump and a delayed write no increment of the row is lost, although all clients are inside at once',
    lock: 'db-version',
    plan: {
      clients: 3,
      rounds: 3,
      faults: [
        { kind: 'pause', node: 'client-1', at: 60, forMs: 5_000 },
        { kind: 'clock', node: 'client-2', at: 100, jumpMs: 60_000 },
        late('write', 'client-3', 'store', 2_000),
      ],
    },
    shows: { 'lost-update': 'held', 'exclusion/belief': 'violated' },
    repaired: {
      how: 'the same without the column, for comparison',
      lock: 'no-lock',
      plan: { clients: 3, rounds: 3 },
      shows: { 'lost-update': 'violated' },
    },
    note: 'A weaker form of exclusion/effect holds: the sections that took effect can be put in a sequence. The strict form is violated, because the reads of the losers fall between those of the winners.',
  },
  {
    row: 'A7.2',
    tells: 'a client that works ten times as long as the others loses every race',
    lock: 'db-version',
    plan: {
      clients: 3,
      rounds: 5_000,
      // A machine on which everything takes ten times as long: 10 ms of work take 100 ms.
      clocks: { 'client-1': { driftPpm: -900_000 } },
      workload: { workMs: 10, thinkMs: 0, retryMs: 0 },
      horizonMs: 20_000,
    },
    shows: { 'lost-update': 'held' },
    note: 'The slow client writes nothing in 20 s, while the others write more than a thousand times. The starvation checker does not see this: it counts grants, and this lock grants at once.',
  },
])
