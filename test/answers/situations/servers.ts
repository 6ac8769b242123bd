/** Clocks that jump or drift, failovers, and servers that are down for long. */

import type { AnyFaultPlan } from '#sim'
import { after, crash, cut, failover, IN_SECTION, pause, setClock } from './faults.ts'
import type { Situation } from './situation.ts'

const REDLOCK_SERVERS = ['redis-1', 'redis-2', 'redis-3', 'redis-4', 'redis-5']
const allFastBy = (driftPpm: number) =>
  Object.fromEntries(REDLOCK_SERVERS.map((node) => [node, { driftPpm }]))

const SET_BACK_AND_PAUSED = [
  setClock('client-1', IN_SECTION, -9_000),
  pause('client-1', after('client-1 read-returned', 8_500), 4_000),
]

export const clocks: readonly Situation[] = [
  {
    when: 'the clock of Redis jumps ahead by more than the lease',
    violated: ['exclusion/belief', 'exclusion/effect', 'lost-update'],
    because: 'Redis lets the key expire by its own clock',
    exits: 1,
    workload: { workMs: 5_000 },
    faults: [setClock('redis', IN_SECTION, 11_000)],
    shows: ['client-1 service-revoked', 'client-2 store-read', 'client-1 store-written'],
  },
  {
    when: 'the clock of one of five Redlock servers jumps ahead',
    held: ['exclusion/belief', 'exclusion/validity', 'exclusion/effect'],
    because: 'the other four still have the key',
    lock: 'redlock',
    workload: { workMs: 5_000 },
    faults: [setClock('redis-1', IN_SECTION, 11_000)],
    shows: ['redis-1 clock-changed', 'client-2 denied', 'client-1 store-written'],
  },
  {
    when: 'the clocks of three of five Redlock servers jump ahead',
    violated: ['exclusion/validity', 'exclusion/effect'],
    because: 'three servers free the lock at once, and that is a majority',
    exits: 1,
    lock: 'redlock',
    workload: { workMs: 5_000 },
    faults: REDLOCK_SERVERS.slice(0, 3).map((node) => setClock(node, IN_SECTION, 11_000)),
    shows: ['redis-3 clock-changed', 'client-2 store-read', 'client-1 store-written'],
  },
  {
    when: 'the clock of a client jumps, and only the server counts the lease',
    held: ['exclusion/belief', 'exclusion/effect'],
    because: 'no clock of a client matters to this lock',
    workload: { workMs: 5_000 },
    faults: [setClock('client-1', IN_SECTION, 3_600_000)],
    shows: ['client-1 clock-changed', 'client-1 store-written', 'client-2 granted'],
  },
  {
    when: 'the end of the lease is a stamp, and the next client’s clock is ahead',
    violated: ['exclusion/belief', 'exclusion/effect'],
    because: 'by its clock the lease expired long ago',
    lock: 'redis-setnx-getset',
    workload: { workMs: 5_000 },
    clocks: { 'client-2': { offsetMs: 15_000 } },
    shows: ['client-1 store-read', 'client-2 store-read', 'client-1 store-written'],
  },
  {
    when: 'the end of the lease is a stamp, all clocks agree, and the holder has crashed',
    held: ['ownership', 'deadlock-freedom', 'exclusion/effect'],
    because:
      'replacing a stamp that has expired is how this lock is taken over, and nobody alive loses anything',
    lock: 'redis-setnx-getset',
    faults: [crash('client-1', IN_SECTION)],
    shows: ['client-1 crashed', 'client-1 service-revoked', 'client-2 store-written'],
  },
  {
    when: 'a holder’s wall clock is set back, then it is paused past its lease, and it looks at that clock before it writes',
    violated: ['exclusion/validity', 'exclusion/effect'],
    because: 'by its clock the lease is valid long after it has expired at the servers',
    lock: 'redlock',
    workload: { workMs: 9_000, careful: true },
    faults: SET_BACK_AND_PAUSED,
    shows: ['client-1 clock-changed', 'client-2 store-read', 'client-1 store-written'],
  },
  {
    when: 'a holder’s wall clock is set back, then it is paused past its lease, and it looks at its monotonic clock before it writes',
    held: ['exclusion/validity', 'exclusion/effect'],
    because: 'nobody can set that clock, so the holder sees the end of its lease',
    lock: 'redlock',
    parameters: { clock: 'monotonic' },
    workload: { workMs: 9_000, careful: true },
    faults: SET_BACK_AND_PAUSED,
    shows: ['client-1 clock-changed', 'client-2 store-read', 'client-1 write-skipped'],
  },
  {
    when: 'the clock of Redis runs half as fast again as it should',
    violated: ['exclusion/belief', 'exclusion/effect'],
    because: 'the lease of 10 s ends after 6.7 s, and the work takes 8 s',
    workload: { workMs: 8_000 },
    clocks: { redis: { driftPpm: 500_000 } },
    shows: ['client-1 service-revoked', 'client-2 store-read', 'client-1 store-written'],
  },
  {
    when: 'the clocks of all Redlock servers run 0.5 % fast',
    held: ['exclusion/belief', 'exclusion/validity', 'exclusion/effect'],
    because: 'the lock allows for 1 %',
    lock: 'redlock',
    workload: { workMs: 9_800, retryMs: 10 },
    clocks: allFastBy(5_000),
    shows: ['client-2 denied', 'client-1 store-written', 'client-2 granted'],
  },
  {
    when: 'the clocks of all Redlock servers run 10 % fast',
    violated: ['exclusion/validity', 'exclusion/effect'],
    because: 'the keys expire before the time that the holder computed with an allowance of 1 %',
    exits: 1,
    lock: 'redlock',
    workload: { workMs: 9_800, retryMs: 10 },
    clocks: allFastBy(100_000),
    shows: ['client-1 service-revoked', 'client-2 store-read', 'client-1 store-written'],
  },
]

/** The promoted replica has received nothing since the start. */
const onAStaleReplica = (how: Parameters<typeof failover>[2] = {}) => ({
  servers: 2,
  services: { redis: { replication: 'asynchronous' } },
  workload: { workMs: 5_000 },
  faults: [
    cut(['redis-1'], ['redis-2'], 0, { forMs: 20_000 }),
    failover('redis-2', IN_SECTION, how),
  ] satisfies AnyFaultPlan[],
})

export const failovers: readonly Situation[] = [
  {
    when: 'a replica is promoted before it has heard of the lock',
    violated: ['exclusion/service', 'exclusion/belief', 'exclusion/effect'],
    because: 'the new master has no key and gives the lock to the next client',
    ...onAStaleReplica(),
    shows: ['redis-2 promoted', 'client-2 store-read', 'client-1 store-written'],
  },
  {
    when: 'a replica is promoted that has the key',
    held: ['exclusion/belief', 'exclusion/effect'],
    because: 'it refuses the next client just as the old master did',
    ...onAStaleReplica(),
    faults: [failover('redis-2', IN_SECTION)],
    shows: ['redis-2 promoted', 'client-2 denied', 'client-1 store-written', 'client-2 granted'],
  },
  {
    when: 'a database fails over while a transaction holds a row lock',
    violated: ['exclusion/belief', 'exclusion/effect'],
    because: 'row locks are not replicated, so the new primary knows of none',
    lock: 'db-for-update',
    servers: 2,
    services: { sql: { replication: 'asynchronous' } },
    workload: { startMs: [0, 1_000], workMs: 5_000 },
    faults: [failover('database-2', IN_SECTION)],
    shows: ['database-2 promoted', 'client-2 store-read', 'client-1 store-written'],
  },
  {
    when: 'one client is sent to the new master while the old one goes on serving the other',
    violated: ['exclusion/service', 'exclusion/belief', 'exclusion/effect'],
    because: 'two masters have the key, each with another owner',
    ...onAStaleReplica({ clients: ['client-2'], demote: false }),
    shows: ['redis-2 promoted', 'client-2 store-read', 'client-1 store-written'],
  },
  {
    when: 'one of three etcd servers is down',
    held: ['availability', 'deadlock-freedom', 'exclusion/belief', 'exclusion/effect'],
    because: 'two of three are a majority',
    lock: 'etcd-mutex',
    faults: [crash('etcd-1', IN_SECTION, { forMs: 20_000 })],
    shows: ['etcd-1 crashed', 'client-1 released', 'client-2 store-written'],
  },
  {
    when: 'the only Redis server is down for 70 s',
    violated: ['availability'],
    held: ['deadlock-freedom'],
    because:
      'nobody gets a lock meanwhile, but soon after the server is back somebody does, which is all that deadlock freedom asks',
    exits: 0,
    faults: [crash('redis', after('client-1 released'), { forMs: 70_000 })],
    shows: ['redis crashed', 'redis restarted', 'client-2 granted'],
  },
  {
    when: 'two of three etcd servers are down for 70 s',
    untested: ['availability'],
    held: ['deadlock-freedom'],
    because: 'the guarantee is about one failed server, and here there are two',
    lock: 'etcd-mutex',
    faults: ['etcd-1', 'etcd-2'].map((node) =>
      crash(node, after('client-1 released'), { forMs: 70_000 }),
    ),
    shows: ['etcd-1 crashed', 'etcd-2 crashed', 'etcd-2 restarted', 'client-2 granted'],
  },
]
