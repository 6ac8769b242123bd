/** Plans drawn at random: valid, the same for the same seed, and of all kinds. */

import { describe, expect, it } from 'vitest'
import { algorithms } from '#algorithms'
import { randomChoice } from '#sim'
import { lockSetupOf, resolvePlan } from '../../engine/run/resolve-plan.ts'
import { faultClassNamed } from './classes/index.ts'
import { drawPlan } from './draw.ts'
import { DRAWN_KINDS, isForGood } from './kinds.ts'
import { isClient } from '../../engine/plan/lock-setup.ts'
import { algorithmNamed, parametersOf } from '../../engine/plan/resolve.ts'

const SEEDS = Array.from({ length: 300 }, (_, seed) => seed)

describe('a drawn plan', () => {
  it.each(algorithms.map((algorithm) => [algorithm.name, algorithm] as const))(
    'for %s names only what exists',
    (_name, algorithm) => {
      for (const seed of SEEDS) expect(() => resolvePlan(drawPlan(algorithm, seed))).not.toThrow()
    },
  )

  it('is the same for the same seed, and another for another seed or lock', () => {
    const redlock = algorithmNamed('redlock')
    expect(SEEDS.map((seed) => drawPlan(redlock, seed))).toEqual(
      SEEDS.map((seed) => drawPlan(redlock, seed)),
    )
    const shapes = SEEDS.map((seed) => JSON.stringify({ ...drawPlan(redlock, seed), seed: 0 }))
    expect(new Set(shapes).size).toBeGreaterThan(250)
    const [one, other] = ['redlock', 'redis-set-px'].map((name) =>
      drawPlan(algorithmNamed(name), 5),
    )
    expect({ ...one, algorithm: '' }).not.toEqual({ ...other, algorithm: '' })
  })

  it('gives a client that must watch a record the time for three attempts of a lease each', () => {
    for (const seed of SEEDS) {
      const { progressWithinMs, workload } = drawPlan(algorithmNamed('dynamodb-lease'), seed)
      expect(progressWithinMs).toBeGreaterThanOrEqual(3 * (20_000 + 2 * workload.retryMs))
    }
  })

  it('leaves a leader down for good only if nothing can undo the promotion of its replica', () => {
    const lock = algorithmNamed('redis-set-px')
    const plans = Array.from({ length: 2_000 }, (_, seed) => drawPlan(lock, seed))
    const lasting = plans.filter(({ faults }) => faults.some(isForGood))
    expect(lasting.length).toBeGreaterThan(0)
    for (const { faults } of lasting) {
      const nodes = faults.flatMap((one) => (one.kind === 'crash' ? [one.node] : []))
      expect(nodes.filter((node) => !isClient(node))).toEqual(['redis-1'])
      expect(faults.filter(({ kind }) => kind === 'failover')).toHaveLength(1)
    }
  })

  it('gives a lock with a long timeout the time to try again', () => {
    const lock = algorithmNamed('mysql-get-lock')
    const classPlan = drawPlan(lock, 0, {
      under: 'partition',
      parameters: { statementTimeoutMs: 300_000 },
    })
    expect(classPlan).toMatchObject({ progressWithinMs: 600_000 })
    expect(drawPlan(lock, 0).progressWithinMs).toBe(120_000)
    expect(drawPlan(algorithmNamed('redis-set-px'), 0).progressWithinMs).toBe(60_000)
  })

  it('has every kind of fault in some runs, several at once in some, and none in some', () => {
    const lists = ['redlock', 'redis-set-px', 'no-lock'].flatMap((name) =>
      SEEDS.map((seed) => drawPlan(algorithmNamed(name), seed).faults),
    )
    const kinds = new Set(lists.flatMap((list) => list.map(({ kind }) => kind)))
    expect([...kinds].sort()).toEqual([...DRAWN_KINDS].sort())
    expect(lists.some((list) => list.length === 0)).toBe(true)
    expect(lists.some((list) => list.length > 2)).toBe(true)
  })

  it('has a slow disk only if that is asked for', () => {
    const etcd = algorithmNamed('etcd-mutex')
    const kindsIn = (options: Parameters<typeof drawPlan>[2] & { readonly under?: string }) =>
      new Set(
        SEEDS.flatMap((seed) => {
          const plan = drawPlan(etcd, seed, options)
          return 'skip' in plan ? [] : plan.faults.map(({ kind }) => kind)
        }),
      )
    expect([...kindsIn({})]).not.toContain('disk')
    expect([...kindsIn({ faults: ['disk'] })]).toEqual(['disk'])
    expect([...kindsIn({ under: 'disk' })]).toEqual(['disk'])
  })

  it('has no fault that cannot happen to the lock, and each that it is made for', () => {
    const under = (name: string, faultClass: string) =>
      drawPlan(algorithmNamed(name), 1, { under: faultClass })
    expect(under('dynamodb-lease', 'server-loss')).toEqual({
      skip: expect.stringContaining('do not lose their disks') as string,
    })
    const switched = under('db-two-way-sync', 'failover')
    expect('skip' in switched ? [] : switched.faults.map(({ kind }) => kind)).toContain('failover')
  })

  it('has exact clocks in most cases, and not in all', () => {
    const exact = SEEDS.filter(
      (seed) => Object.keys(drawPlan(algorithmNamed('redlock'), seed).clocks).length === 0,
    )
    expect(exact.length / SEEDS.length).toBeGreaterThan(0.5)
    expect(exact.length / SEEDS.length).toBeLessThan(0.85)
  })
})

it('a class of faults accepts its targets as programs of release c393ce7e pass them', () => {
  const redlock = algorithmNamed('redlock')
  const setup = lockSetupOf(redlock, parametersOf(redlock, {}))
  const targets = { setup, clients: ['client-7'], stores: ['store'], leaseMs: 1_000, spanMs: 50 }
  const faults = SEEDS.flatMap((seed) => {
    const drawn = faultClassNamed('server-loss').draw(randomChoice(seed).stream('faults'), targets)
    return 'skip' in drawn ? [] : drawn.faults
  })
  expect(new Set(faults.map((fault) => 'node' in fault && fault.node))).toEqual(
    new Set(setup.servers),
  )
  const moments = faults.map(({ at }) => (typeof at === 'number' ? at <= 50 : at.node))
  expect(new Set(moments)).toEqual(new Set([true, 'client-7']))
})
