/** An example of each kind of fault, for the reference. */

import type { AnyFaultPlan } from '#sim'
import type { FaultKindName } from '../../../runs/plans/random/kinds.ts'
import type { PlanInput } from '../../../runs/engine/plan/plan.ts'

interface Example {
  readonly story: string
  /** The rest of a plan in which all these faults take effect. */
  readonly plan: Omit<PlanInput, 'format' | 'faults'>
  readonly faults: readonly AnyFaultPlan[]
}

const GRANTED = { node: 'client-1', event: 'granted' } as const

export const FAULT_EXAMPLES: Readonly<Record<FaultKindName, Example>> = {
  pause: {
    story: 'client-1 is paused for 15 s, half a second after it has read the store.',
    plan: { algorithm: 'redlock', workload: { workMs: 1000 } },
    faults: [
      {
        kind: 'pause',
        node: 'client-1',
        at: { node: 'client-1', event: 'read-returned', afterMs: 500 },
        forMs: 15000,
      },
    ],
  },
  suspend: {
    story: 'the machine of client-1 sleeps for 15 s as soon as it has the lock.',
    plan: { algorithm: 'redlock' },
    faults: [{ kind: 'suspend', node: 'client-1', at: GRANTED, forMs: 15000 }],
  },
  crash: {
    story:
      'one server crashes and is back after 200 ms. Another also loses its disk. A client loses power and never returns.',
    plan: { algorithm: 'redlock' },
    faults: [
      { kind: 'crash', node: 'redis-3', at: 50, forMs: 200 },
      { kind: 'crash', node: 'redis-4', at: 60, forMs: 200, losesDisk: true },
      { kind: 'crash', node: 'client-1', at: GRANTED, silent: true },
    ],
  },
  partition: {
    story: 'client-1 cannot reach two of the servers for half a second.',
    plan: { algorithm: 'redlock' },
    faults: [
      { kind: 'partition', groups: [['client-1'], ['redis-4', 'redis-5']], at: 0, forMs: 500 },
    ],
  },
  message: {
    story:
      'the reply to the first `SET` of client-2 is lost, so it does not know the result. The write of client-1 is 30 s late.',
    plan: { algorithm: 'redis-set-px' },
    faults: [
      { kind: 'message', from: 'redis', to: 'client-2', operation: 'set', at: 0, action: 'lose' },
      {
        kind: 'message',
        from: 'client-1',
        to: 'store',
        operation: 'write',
        at: 0,
        action: 'delay',
        byMs: 30000,
      },
    ],
  },
  clock: {
    story:
      'the wall clock of one server jumps ahead by 9 s. The clocks of another run 2 % fast for 5 s.',
    plan: { algorithm: 'redlock' },
    faults: [
      { kind: 'clock', node: 'redis-3', at: 20, jumpMs: 9000 },
      { kind: 'clock', node: 'redis-4', at: 20, driftPpm: 20000, forMs: 5000 },
    ],
  },
  failover: {
    story: 'the replica redis-2 becomes the primary, even if it lacks the last writes.',
    plan: {
      algorithm: 'redis-set-px',
      servers: 2,
      services: { redis: { replication: 'asynchronous' } },
    },
    faults: [{ kind: 'failover', to: 'redis-2', at: 20 }],
  },
  disk: {
    story: 'an fsync of the first leader hangs for 12 s.',
    plan: { algorithm: 'etcd-mutex' },
    faults: [{ kind: 'disk', node: 'etcd-1', at: GRANTED, forMs: 12000 }],
  },
  stop: {
    story:
      'client-1 gets SIGTERM while it works, and is killed if it still runs after 10 s. A new process starts a second after its end.',
    plan: { algorithm: 'redlock' },
    faults: [{ kind: 'stop', node: 'client-1', at: GRANTED, graceMs: 10000, restartMs: 1000 }],
  },
  refuse: {
    story:
      'Redis answers the next write of client-1 with `OOM`. Later it refuses all writes for 2 s.',
    plan: { algorithm: 'redis-set-px' },
    faults: [
      { kind: 'refuse', node: 'redis', error: 'OOM', at: 0, from: 'client-1' },
      { kind: 'refuse', node: 'redis', error: 'READONLY', at: 50, forMs: 2000 },
    ],
  },
  evict: {
    story: 'Redis evicts all keys with a TTL while client-1 has the lock.',
    plan: { algorithm: 'redis-set-px', services: { redis: { eviction: 'volatile-lru' } } },
    faults: [{ kind: 'evict', node: 'redis', at: GRANTED }],
  },
  stall: {
    story: 'the first `SELECT … FOR UPDATE` of client-1 stalls for 40 ms before it locks its row.',
    plan: { algorithm: 'db-for-update' },
    faults: [
      { kind: 'stall', node: 'database', from: 'client-1', at: 0, after: 'snapshot', byMs: 40 },
    ],
  },
  lag: {
    story: 'the replica applies nothing for 2 s.',
    plan: {
      algorithm: 'db-insert',
      servers: 2,
      services: { sql: { replication: 'asynchronous' } },
    },
    faults: [{ kind: 'lag', node: 'database-2', at: 0, forMs: 2000 }],
  },
  shutdown: {
    story: 'PostgreSQL is down for 2 s while client-1 has the lock.',
    plan: { algorithm: 'postgres-advisory' },
    faults: [{ kind: 'shutdown', node: 'database', at: GRANTED, forMs: 2000 }],
  },
}
