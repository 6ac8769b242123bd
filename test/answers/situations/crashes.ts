/** Clients and servers that crash, with their disks and without. */

import { after, crash, IN_SECTION, message } from './faults.ts'
import { withoutTimeToLive } from './locks.ts'
import type { Situation } from './situation.ts'

const EMPTY = { forMs: 100, losesDisk: true } as const

export const crashes: readonly Situation[] = [
  {
    when: 'a holder crashes for good',
    held: ['deadlock-freedom', 'exclusion/belief', 'exclusion/effect'],
    because: 'its lease expires and the next client gets the lock',
    exits: 0,
    faults: [crash('client-1', IN_SECTION)],
    shows: ['client-1 crashed', 'client-1 service-revoked', 'client-2 store-written'],
  },
  {
    when: 'a holder crashes for good, and its key has no time to live',
    violated: ['deadlock-freedom'],
    untested: ['exclusion/effect'],
    because:
      'only the dead client would have deleted the key, and nobody else ever reaches the store',
    exits: 1,
    lock: withoutTimeToLive,
    faults: [crash('client-1', IN_SECTION)],
    shows: ['client-1 crashed', 'client-2 denied'],
    never: ['client-2 granted'],
  },
  {
    when: 'a holder of a PostgreSQL advisory lock loses power',
    violated: ['deadlock-freedom'],
    because:
      'nobody closes its connection, and the server waits two hours before it gives the session up',
    exits: 1,
    lock: 'postgres-advisory',
    faults: [crash('client-1', IN_SECTION, { silent: true })],
    shows: ['client-1 crashed', 'client-2 denied'],
    never: ['client-2 granted'],
  },
  {
    when: 'a holder of a PostgreSQL advisory lock crashes while its machine runs on',
    held: ['deadlock-freedom'],
    because: 'the machine closes the connection, and the server frees the lock at once',
    lock: 'postgres-advisory',
    faults: [crash('client-1', IN_SECTION)],
    shows: ['client-1 crashed', 'client-1 service-revoked', 'client-2 granted'],
  },
  {
    when: 'a holder of a ZooKeeper lock loses power',
    held: ['deadlock-freedom', 'exclusion/effect'],
    because: 'its session expires, and its node with it',
    lock: 'zk-sequential',
    faults: [crash('client-1', IN_SECTION, { silent: true })],
    shows: ['client-1 crashed', 'client-1 service-revoked', 'client-2 store-written'],
  },
  {
    when: 'Redis restarts with its data while somebody holds the lock',
    held: ['exclusion/belief', 'exclusion/effect'],
    because: 'the key is on the disk, so the next client is refused as before',
    services: { redis: { persistence: 'always' } },
    workload: { workMs: 5_000 },
    faults: [crash('redis', IN_SECTION, { forMs: 100 })],
    shows: ['redis restarted', 'client-2 denied', 'client-1 store-written', 'client-2 granted'],
  },
  {
    when: 'Redis restarts without its data while somebody holds the lock',
    violated: ['exclusion/service', 'exclusion/belief', 'exclusion/effect', 'lost-update'],
    because: 'the server has forgotten the key and gives the lock to the next client',
    exits: 1,
    workload: { workMs: 5_000 },
    faults: [crash('redis', IN_SECTION, EMPTY)],
    shows: ['redis restarted', 'client-2 store-read', 'client-1 store-written'],
  },
  {
    when: 'one of five Redlock servers restarts without its data',
    held: ['exclusion/belief', 'exclusion/validity', 'exclusion/effect'],
    because: 'four of five servers still have the holder’s key, and one free server is no majority',
    lock: 'redlock',
    workload: { workMs: 5_000 },
    faults: [crash('redis-3', IN_SECTION, EMPTY)],
    shows: ['redis-3 restarted', 'client-2 denied', 'client-1 store-written', 'client-2 granted'],
  },
  {
    when: 'three of five Redlock servers restart without their data',
    violated: ['exclusion/belief', 'exclusion/validity', 'exclusion/effect'],
    because: 'three free servers are a majority',
    exits: 1,
    lock: 'redlock',
    workload: { workMs: 5_000 },
    faults: ['redis-1', 'redis-2', 'redis-3'].map((node) => crash(node, IN_SECTION, EMPTY)),
    shows: ['redis-3 restarted', 'client-2 store-read', 'client-1 store-written'],
  },
  {
    when: 'the server that counts the tokens loses its disk between two grants',
    violated: ['fencing'],
    because: 'it counts from 1 again, so that the second token is not higher than the first',
    lock: 'redlock',
    parameters: { tokenCounter: true },
    faults: [crash('redis-1', after('client-1 released'), EMPTY)],
    shows: ['client-1 granted', 'redis-1 restarted', 'client-2 granted'],
  },
  {
    when: 'the server that counts the tokens forgets a higher number, and the store refuses the next holder',
    violated: ['fencing'],
    held: ['exclusion/effect'],
    because:
      'the new token is lower than one that the store has seen; to refuse too much does no harm at the store',
    lock: 'redlock',
    parameters: { tokenCounter: true },
    store: { fencing: 'writes' },
    rounds: 2,
    workload: { startMs: [0, 1_500] },
    faults: [crash('redis-1', { node: 'client-1', event: 'released', nth: 2 }, EMPTY)],
    shows: ['client-1#2 store-written', 'redis-1 restarted', 'client-2 store-refused'],
  },
  {
    when: 'a client crashes right after it has sent its write',
    held: ['exclusion/effect', 'lost-update'],
    because: 'the write arrives at once, long before the next holder reads',
    faults: [crash('client-1', after('client-1 write-sent', 0.25), { forMs: 500 })],
    shows: ['client-1 crashed', 'client-1 store-written', 'client-2 store-read'],
  },
  {
    when: 'a client crashes, returns under its name and takes the lock again, and then the write from before the crash arrives',
    violated: ['exclusion/effect', 'lost-update'],
    because:
      'the process that returned is a new holder, and the old write undoes what it has written',
    exits: 1,
    clients: 1,
    rounds: 3,
    faults: [
      message('delay', 'client-1 write store', 15_000),
      crash('client-1', after('client-1 write-sent', 1), { forMs: 500 }),
    ],
    shows: ['client-1 restarted', 'client-1 write-acknowledged', 'client-1#1 store-written'],
  },
  {
    when: 'a client crashes while it asks for the lock',
    held: ['deadlock-freedom'],
    because: 'the key that it may have set expires like any other',
    faults: [crash('client-1', after('client-1 acquiring', 0.25))],
    shows: ['client-1 crashed', 'client-1 service-granted', 'client-2 denied', 'client-2 granted'],
    never: ['client-1 granted'],
  },
]
