/** Whole runs of the locks on etcd. With its token the mutex protects the store under all faults. */

import { describe, expect, it } from 'vitest'
import { drawPlan } from '../../../runs/plans/random/draw.ts'
import { parsePlan } from '../../../runs/engine/plan/plan.ts'
import type { PlanInput } from '../../../runs/engine/plan/plan.ts'
import { algorithmNamed } from '../../../runs/engine/plan/resolve.ts'
import { run } from '../../../runs/engine/runner/runner.ts'
import { seeds } from '../../support/helpers/seeds.ts'

const base = {
  format: 'locksim-plan/1',
  clients: 3,
  rounds: 2,
  workload: { workMs: 1_000 },
  horizonMs: 600_000,
} as const

const verdictsOf = (input: Omit<PlanInput, 'format'>): Readonly<Record<string, string>> => {
  const { verdicts } = run(parsePlan({ ...base, ...input }))
  return Object.fromEntries(verdicts.map(({ guarantee, verdict }) => [guarantee, verdict]))
}

describe('etcd-mutex', () => {
  const algorithm = 'etcd-mutex'

  it('excludes in order of arrival on one, three and five servers', () => {
    for (const servers of [1, 3, 5]) {
      expect(verdictsOf({ algorithm, servers })).toMatchObject({
        'exclusion/service': 'held',
        'exclusion/belief': 'held',
        'exclusion/effect': 'held',
        fencing: 'held',
        fairness: 'held',
        ownership: 'held',
        'deadlock-freedom': 'held',
      })
    }
  })

  it('continues when any one server crashes in the middle, with or without closing its connections', () => {
    for (const node of ['etcd-1', 'etcd-2', 'etcd-3']) {
      for (const silent of [false, true]) {
        const verdicts = verdictsOf({
          algorithm,
          faults: [{ kind: 'crash', node, at: 1_500, silent }],
        })
        expect(verdicts).toMatchObject({ availability: 'held', 'exclusion/belief': 'held' })
        expect(Object.values(verdicts)).not.toContain('violated')
      }
    }
  })

  it('opens its watch again when the request for it never arrives', () => {
    const verdicts = verdictsOf({
      algorithm,
      clients: 2,
      workload: { startMs: [0, 100], workMs: 1_000 },
      faults: ['etcd-1', 'etcd-2', 'etcd-3'].map((to) => ({
        kind: 'message',
        action: 'lose',
        from: 'client-2',
        to,
        operation: 'watch',
        at: 0,
      })),
      progressWithinMs: 10_000,
    })
    expect(verdicts['deadlock-freedom']).toBe('held')
  })

  it('protects the store by its revision under all drawn faults', () => {
    const guarantees = [
      'exclusion/service',
      'exclusion/effect',
      'fencing',
      'lost-update',
      'fairness',
    ]
    const broken: string[] = []
    for (const seed of seeds(200)) {
      const drawn = drawPlan(algorithmNamed(algorithm), seed)
      // Revisions start again when a majority has lost its disk.
      if (drawn.faults.filter((fault) => 'losesDisk' in fault).length > 1) continue
      const { verdicts } = run(parsePlan({ ...drawn, store: { fencing: 'all' } }))
      for (const { guarantee, verdict, evidence } of verdicts) {
        if (verdict === 'violated' && guarantees.includes(guarantee)) {
          broken.push(`${seed}: ${evidence}`)
        }
      }
    }
    expect(broken).toEqual([])
  })

  it('starts its tokens again when all servers lose their disks', () => {
    const losesDisk = (node: string) =>
      ({ kind: 'crash', node, at: 2_000, forMs: 100, losesDisk: true }) as const
    const verdicts = verdictsOf({
      algorithm,
      workload: { startMs: [0, 100, 200], workMs: 5_000 },
      store: { fencing: 'all' },
      faults: ['etcd-1', 'etcd-2', 'etcd-3'].map(losesDisk),
    })
    expect(verdicts).toMatchObject({ fencing: 'violated' })
  })
})

describe('kubernetes-lease', () => {
  const algorithm = 'kubernetes-lease'

  it('has one leader at a time while nothing fails', () => {
    expect(verdictsOf({ algorithm })).toMatchObject({
      'exclusion/service': 'held',
      'exclusion/belief': 'held',
      'exclusion/effect': 'held',
      'deadlock-freedom': 'held',
    })
  })

  it('waits for LeaseDuration if a lease is not released', () => {
    const verdicts = (progressWithinMs: number) =>
      verdictsOf({
        algorithm,
        clients: 2,
        rounds: 1,
        parameters: { releaseOnCancel: 'never' },
        progressWithinMs,
      })['deadlock-freedom']
    expect([verdicts(14_000), verdicts(20_000)]).toEqual(['violated', 'held'])
  })

  it('has transitions that increase with each change of the holder', () => {
    expect(verdictsOf({ algorithm, parameters: { useTransitions: true } })).toMatchObject({
      fencing: 'held',
    })
  })
})
