/** The probes: for each kind of fault, a plan that aims it at the grant, and the ending that it looks for. */

import { evictingServers } from '#sim'
import { isDefect } from '../../endings/endings.ts'
import type { LockNature } from '../../endings/failed-run.ts'
import { WORST_POLICY } from '../../plan/eviction-policy.ts'
import type { Probe } from '../workload.ts'

const GRANTED = { node: 'client-1', event: 'granted' } as const

/** Work that needs several renewals, and a second client that waits. */
const longWork = (leaseMs: number) => ({
  startMs: [0, leaseMs / 10],
  workMs: leaseMs * 3,
  retryMs: leaseMs / 4,
})

const renewals: Probe['aimed'] = {
  name: 'renewals',
  plan: ({ leaseMs }) => ({ rounds: 2, workload: longWork(leaseMs) }),
}

const lostRenewal: Probe['aimed'] = {
  name: 'lost-renewal',
  plan: ({ leaseMs, servers }) => ({
    workload: longWork(leaseMs),
    faults: servers.map((from) => ({
      kind: 'message',
      action: 'lose',
      from,
      to: 'client-1',
      at: GRANTED,
    })),
  }),
}

const cutOff: Probe['aimed'] = {
  name: 'cut-off',
  plan: ({ leaseMs, servers }) => ({
    workload: longWork(leaseMs),
    faults: [
      { kind: 'partition', groups: [['client-1'], [...servers]], at: GRANTED, forMs: leaseMs * 3 },
    ],
  }),
}

/** The holder resumes, renews and releases while the next client still has the lock. */
const overtaken: Probe['aimed'] = {
  name: 'overtaken',
  plan: ({ leaseMs }) => ({
    workload: { startMs: [0, leaseMs / 10], workMs: leaseMs * 0.6, retryMs: leaseMs / 20 },
    faults: [
      { kind: 'pause', node: 'client-1', at: { ...GRANTED, afterMs: leaseMs / 4 }, forMs: leaseMs },
    ],
  }),
}

const powerLoss: Probe['aimed'] = {
  name: 'power-loss',
  plan: ({ leaseMs }) => ({
    workload: { startMs: [0, leaseMs / 10], retryMs: leaseMs / 2 },
    faults: [{ kind: 'crash', node: 'client-1', at: GRANTED, silent: true }],
  }),
}

/** A handler that releases the lock and then exits lets the work go on until it has the reply. */
const signalWithSlowReply: Probe['aimed'] = {
  name: 'signal-with-slow-reply',
  plan: ({ leaseMs, servers }) => {
    const workMs = leaseMs / 10
    const at = { ...GRANTED, afterMs: workMs / 2 }
    return {
      workload: { startMs: [0, workMs / 10], workMs, retryMs: workMs / 10 },
      faults: [
        ...servers.map(
          (from) =>
            ({ kind: 'message', action: 'delay', from, to: 'client-1', at, byMs: workMs }) as const,
        ),
        { kind: 'stop', node: 'client-1', at },
      ],
    }
  },
}

const BRIEF_WORK_MS = 400
const LATENCY_MAX_MS = 25

/** The same without a second fault: the signal comes just before the write, on a network with jitter. About one seed in ten shows it. */
const signalBeforeWrite: Probe['aimed'] = {
  name: 'signal-before-write',
  plan(setup) {
    if (setup.algorithm.observedWork !== undefined || setup.leaseMs < 4 * BRIEF_WORK_MS) {
      return { skip: 'its work cannot take this time' }
    }
    const afterMs = BRIEF_WORK_MS - LATENCY_MAX_MS
    const at = { node: 'client-1', event: 'read-returned', afterMs } as const
    return {
      clients: 3,
      network: { latencyMs: { minMs: 0.5, maxMs: LATENCY_MAX_MS } },
      workload: { startMs: [0, BRIEF_WORK_MS / 2], workMs: BRIEF_WORK_MS, retryMs: 1 },
      faults: [{ kind: 'stop', node: 'client-1', at, graceMs: 4 * BRIEF_WORK_MS }],
    }
  },
}

/** A pooler gives the session that has the lock to the next client. */
const pooled: Probe['aimed'] = {
  name: 'pooler',
  plan: ({ algorithm }) =>
    algorithm.realCode?.mayHavePooler !== true
      ? { skip: 'its servers have no pooler' }
      : {
          services: { sql: { pooler: 'transaction' } },
          workload: { startMs: [0, 100], workMs: 500 },
        },
}

/** The second client asks after the eviction, because one that waits already may not be woken. */
const evicted: Probe['aimed'] = {
  name: 'eviction',
  plan: (setup) => ({
    services: { redis: { eviction: WORST_POLICY } },
    workload: { startMs: [0, setup.leaseMs / 10], workMs: setup.leaseMs / 4 },
    faults: evictingServers(setup).map((node) => ({ kind: 'evict', node, at: GRANTED })),
  }),
}

const reacts = ({ reactsToStop }: LockNature): boolean => reactsToStop
const renews = (nature: LockNature): boolean => nature.renews
const hasNoLease = ({ carrier }: LockNature): boolean => carrier !== 'lease'

/** The first probe that shows a limit tells its story, so the pause is first. */
export const PROBES: readonly Probe[] = [
  { finds: 'late', under: 'client-pause', aimed: 'gc-pause' },
  { finds: 'late', under: 'client-suspend' },
  { finds: 'late', under: 'late-message', aimed: 'late-write' },
  { finds: 'cut-off', under: 'partition', aimed: cutOff, affects: renews },
  { finds: 'cut-off', under: 'server-disk', affects: renews },
  { finds: 'connection', under: 'server-crash', aimed: 'crash-restart', affects: hasNoLease },
  { finds: 'connection', under: 'partition', affects: hasNoLease },
  { finds: 'forgets', under: 'server-loss', aimed: 'crash-restart' },
  { finds: 'evicted', under: 'eviction', aimed: evicted },
  { finds: 'failover', under: 'failover', aimed: 'failover' },
  { finds: 'clock', under: 'clock-jump', aimed: 'clock-jump' },
  { finds: 'stuck', under: 'client-crash', aimed: powerLoss, affects: hasNoLease },
  { finds: 'setting', under: 'none', aimed: pooled, affects: hasNoLease, isSetting: true },
  {
    finds: 'stops-early',
    under: 'client-stop',
    aimed: signalBeforeWrite,
    seeds: 40,
    affects: reacts,
  },
]

/** For workloads that are not examined. */
export const PROBES_WITH_DEFECTS: readonly Probe[] = [
  ...PROBES.filter(({ finds }) => !isDefect(finds)),
  { finds: 'not-renewed', under: 'none', aimed: renewals, seeds: 8, affects: renews },
  { finds: 'not-renewed', under: 'lost-reply', aimed: lostRenewal, affects: renews },
  { finds: 'ends-other', under: 'client-pause', aimed: overtaken },
  { finds: 'stops-early', under: 'client-stop', aimed: 'rolling-deploy', affects: reacts },
  { finds: 'stops-early', under: 'client-stop', aimed: signalWithSlowReply, affects: reacts },
  ...PROBES.filter(({ finds }) => isDefect(finds)),
]
