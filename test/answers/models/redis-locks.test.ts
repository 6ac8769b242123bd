/** Whole runs of the Redis locks: the published failures occur, and their repairs work. */

import { describe, expect, it } from 'vitest'

import { algorithms } from '#algorithms'
import { parsePlan } from '../../../runs/engine/plan/plan.ts'
import type { PlanInput } from '../../../runs/engine/plan/plan.ts'
import { run } from '../../../runs/engine/runner/runner.ts'

/** Holds of a second, so that events right after a grant happen within it; client-1 begins. */
const base = {
  format: 'locksim-plan/1',
  rounds: 3,
  workload: { startMs: [0, 50], workMs: 1000 },
} as const

const verdictsOf = (input: Omit<PlanInput, 'format'>): Readonly<Record<string, string>> => {
  const { verdicts } = run(parsePlan({ ...base, ...input }))
  return Object.fromEntries(verdicts.map(({ guarantee, verdict }) => [guarantee, verdict]))
}

const firstGrant = { node: 'client-1', event: 'granted', nth: 1 } as const
const majority = ['redis-3', 'redis-4', 'redis-5']
const crashOf = (node: string) => ({ kind: 'crash', node, at: firstGrant, forMs: 10 }) as const

const sound = ['redis-blind-delete', 'redis-setnx-getset', 'redis-set-px', 'redlock']

describe('redis locks without faults', () => {
  it.each(sound)('%s excludes', (algorithm) => {
    expect(verdictsOf({ algorithm, clients: 3 })).toMatchObject({
      'exclusion/service': 'held',
      'exclusion/belief': 'held',
      'exclusion/effect': 'held',
      'lost-update': 'held',
      ownership: 'held',
    })
  })

  it.each(['no-lock', 'redis-setnx-getset-published'])('%s does not', (algorithm) => {
    expect(verdictsOf({ algorithm, clients: 3 })).toMatchObject({
      'exclusion/belief': 'violated',
      'exclusion/effect': 'violated',
      'lost-update': 'violated',
    })
  })

  it('are reproducible', () => {
    for (const { name } of algorithms.filter(({ needs }) => 'redis' in needs)) {
      const plan = parsePlan({ ...base, algorithm: name, clients: 3, seed: 7 })
      expect([name, run(plan).hash]).toEqual([name, run(plan).hash])
    }
  })
})

describe('a pause longer than the lease, between reading and writing', () => {
  const faults = [
    {
      kind: 'pause',
      node: 'client-1',
      at: { node: 'client-1', event: 'read-returned', nth: 1 },
      forMs: 15_000,
    } as const,
  ]

  it.each(sound)('lets the holder of %s overwrite the value of others', (algorithm) => {
    expect(verdictsOf({ algorithm, faults })).toMatchObject({ 'exclusion/effect': 'violated' })
  })

  it('violates no guarantee that redlock documents', () => {
    expect(verdictsOf({ algorithm: 'redlock', faults })).toMatchObject({
      'exclusion/validity': 'held',
      ownership: 'held',
    })
  })

  it('makes an unconditional delete remove the lock of another client', () => {
    // The pause falls between the last check of the lock and its release, while another client has it.
    const late = { node: 'client-1', event: 'write-acknowledged', nth: 1 } as const
    const pause = { kind: 'pause', node: 'client-1', at: late, forMs: 9_600 } as const
    expect(verdictsOf({ algorithm: 'redis-blind-delete', faults: [pause] })).toMatchObject({
      ownership: 'violated',
    })
    expect(verdictsOf({ algorithm: 'redis-set-px', faults: [pause] })).toMatchObject({
      ownership: 'held',
    })
  })
})

describe('a server that crashes right after the grant', () => {
  const plan = { algorithm: 'redis-set-px', faults: [crashOf('redis')] }
  const servers = (options: Record<string, string | number>) => ({ services: { redis: options } })

  it('grants the lock twice unless every write was on disk', () => {
    const service = (persistence: string) =>
      verdictsOf({ ...plan, ...servers({ persistence }) })['exclusion/service']
    expect([service('none'), service('everysec'), service('always')]).toEqual([
      'violated',
      'violated',
      'held',
    ])
  })

  it('does no harm if it stays down for a lease', () => {
    expect(verdictsOf({ ...plan, ...servers({ delayedRestartMs: 10_001 }) })).toMatchObject({
      'exclusion/effect': 'held',
    })
  })
})

describe('redlock', () => {
  it('grants twice when the clocks of a majority are set forward', () => {
    const faults = majority.map(
      (node) => ({ kind: 'clock', node, at: firstGrant, jumpMs: 10_001 }) as const,
    )
    expect(verdictsOf({ algorithm: 'redlock', faults })).toMatchObject({
      'exclusion/validity': 'violated',
    })
  })

  it('grants twice when a majority loses its data, but not with delayed restarts', () => {
    const plan = { algorithm: 'redlock', faults: majority.map(crashOf) }
    expect(verdictsOf(plan)).toMatchObject({ 'exclusion/validity': 'violated' })
    const services = { redis: { delayedRestartMs: 10_001 } }
    expect(verdictsOf({ ...plan, services })).toMatchObject({ 'exclusion/validity': 'held' })
  })

  it('works with two of five servers down, and with either clock', () => {
    const faults = ['redis-1', 'redis-2'].map((node) => ({ kind: 'crash', node, at: 0 }) as const)
    for (const clock of ['wall', 'monotonic']) {
      expect(verdictsOf({ algorithm: 'redlock', parameters: { clock }, faults })).toMatchObject({
        'exclusion/validity': 'held',
        'lost-update': 'held',
        contention: 'held',
      })
    }
  })

  it('gives tokens if it has a counter', () => {
    const plan = { algorithm: 'redlock', store: { fencing: 'all' as const } }
    expect(verdictsOf({ ...plan, parameters: { tokenCounter: true } })).toMatchObject({
      fencing: 'held',
    })
  })
})

describe('a failover to a replica that is behind', () => {
  const faults = [{ kind: 'failover', to: 'redis-2', at: firstGrant } as const]
  const redis = { replication: 'asynchronous', replicationDelayMs: 50 }

  it('grants the lock of redis-set-px twice', () => {
    expect(
      verdictsOf({ algorithm: 'redis-set-px', servers: 3, services: { redis }, faults }),
    ).toMatchObject({ 'exclusion/belief': 'violated' })
  })

  it('does not if the replica was up to date', () => {
    const later = faults.map((fault) => ({ ...fault, at: { ...firstGrant, afterMs: 100 } }))
    expect(
      verdictsOf({ algorithm: 'redis-set-px', servers: 3, services: { redis }, faults: later }),
    ).toMatchObject({ 'exclusion/service': 'held', 'exclusion/belief': 'held' })
  })
})

describe('redis-setnx-getset', () => {
  it('lets a client with a fast clock take a lock that is held', () => {
    const clocks = { 'client-2': { offsetMs: 11_000 } }
    expect(verdictsOf({ algorithm: 'redis-setnx-getset', clocks })).toMatchObject({
      'exclusion/belief': 'violated',
    })
  })
})

describe('an old master whose replicas were taken away', () => {
  const promoted = (at: number) => ({
    kind: 'failover' as const,
    at,
    to: 'redis-2',
    clients: ['client-2'],
    demote: false,
  })

  it.each(['redisson-lock', 'redisson-fair'])('grants %s without asking others', (algorithm) => {
    const verdicts = verdictsOf({
      algorithm,
      clients: 2,
      servers: 2,
      rounds: 1,
      workload: { startMs: [6000, 6010], workMs: 3000 },
      services: { redis: { replication: 'asynchronous' } },
      faults: [promoted(5000)],
    })
    expect(verdicts).toMatchObject({ 'exclusion/belief': 'violated' })
  })

  it('refuses to write with `min-replicas-to-write`', () => {
    const verdicts = verdictsOf({
      algorithm: 'redis-set-px',
      clients: 2,
      servers: 3,
      rounds: 1,
      workload: { startMs: [7000, 7005], workMs: 3000 },
      services: { redis: { replication: 'asynchronous', minReplicasToWrite: 1 } },
      faults: [promoted(5300)],
    })
    expect(verdicts).toMatchObject({ 'exclusion/belief': 'held' })
  })

  it('does not wait for a replica that was silent from the start', () => {
    const verdicts = verdictsOf({
      algorithm: 'redisson-lock',
      clients: 2,
      servers: 2,
      rounds: 1,
      workload: { startMs: [61_500, 76_000], workMs: 30_000 },
      services: { redis: { replication: 'asynchronous' } },
      faults: [
        { kind: 'partition', groups: [['redis-1'], ['redis-2']], at: 0, forMs: 100_000 },
        { kind: 'crash', node: 'redis-1', at: firstGrant, silent: true },
        { kind: 'failover', at: 75_500, to: 'redis-2' },
      ],
    })
    expect(verdicts).toMatchObject({ 'exclusion/belief': 'violated' })
  })
})
