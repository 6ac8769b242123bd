import { describe, expect, it } from 'vitest'
import { original, repaired, withRoundTrip } from '../../../test/support/helpers/edited-locks.ts'
import { parsePlan, PLAN_FORMAT } from '../../engine/plan/plan.ts'
import type { Plan, PlanInput } from '../../engine/plan/plan.ts'
import { algorithmNamed } from '../../engine/plan/resolve.ts'
import { Runner } from '../../engine/runner/runner.ts'
import { breaks } from '../../explain/shrink/shrink-plan.ts'
import { confirmDifference } from './difference.ts'
import { similarPlans } from '../../explain/shrink/similar-plans.ts'

const planWith = (rest: Partial<PlanInput>): Plan =>
  parsePlan({ format: PLAN_FORMAT, algorithm: original.name, ...rest })

/** The reply to a request takes about 2 ms, so it is on its way. */
const pausedAt = (atMs: number): Plan =>
  planWith({ faults: [{ kind: 'pause', node: 'client-1', at: atMs, forMs: 15_000 }] })

const guarantee = 'exclusion/effect'

describe('confirmDifference', () => {
  it('is the smallest plan with which only one version violates the guarantee', () => {
    const contrast = {
      failing: new Runner(original),
      other: new Runner(repaired),
      guarantee,
    } as const
    const found = confirmDifference(contrast, pausedAt(50))
    expect(found?.plan.faults).toHaveLength(1)
    expect(found?.minimal).toBe(true)
    expect(found?.similar.violated).toBeGreaterThan(30)
  })

  it('shows the defect, and not the failure that both versions have', () => {
    const plan = planWith({ workload: { workMs: 12_000 }, rounds: 2 })
    const [failing, other] = [
      new Runner(algorithmNamed('redis-blind-delete')),
      new Runner(original),
    ]
    const found = confirmDifference({ failing, other, guarantee: 'ownership' }, plan)
    expect(found?.plan.faults).toEqual([])
    expect(found?.plan.workload.workMs).toBeGreaterThan(10_000)
  })

  it('is none if only one request less decides what a pause meets', () => {
    const [failing, other] = [new Runner(original), new Runner(withRoundTrip)]
    // At one of these moments the reply that grants the lock is on its way to only one of the versions.
    const plans = Array.from({ length: 40 }, (_, index) => pausedAt(index / 8))
    const onlyOne = plans.filter(
      (plan) => breaks(failing, guarantee)(plan) && !breaks(other, guarantee)(plan),
    )
    expect(onlyOne.length).toBeGreaterThan(0)
    for (const plan of onlyOne) {
      expect(confirmDifference({ failing, other, guarantee }, plan)).toBeUndefined()
    }
  })
})

describe('similarPlans', () => {
  it('meets the clients at the same action, whatever happened before', () => {
    const { near } = similarPlans(pausedAt(50), new Runner(original), { near: 40, far: 0 })
    const [first, ...others] = near
    expect(first?.faults[0]?.at).toMatchObject({ node: 'client-1', event: 'read-returned' })
    const events = others.flatMap(({ faults: [fault] }) =>
      typeof fault?.at === 'object' && 'event' in fault.at ? [fault.at.event] : [],
    )
    expect(new Set(events)).toEqual(new Set(['read-returned']))
  })

  it.each([
    ['client-1', 'redis'],
    ['redis', 'client-1'],
  ])('affects the same message from %s to %s', (from, to) => {
    const at = { node: 'client-1', event: 'acquiring', nth: 2 } as const
    const plan = planWith({
      rounds: 3,
      faults: [{ kind: 'message', action: 'delay', from, to, at, nth: 1, byMs: 20 }],
    })
    const { near } = similarPlans(plan, new Runner(original), { near: 1, far: 0 })
    expect(near[0]?.faults).toMatchObject([{ from, to, at, nth: 1 }])
  })

  it('moves all faults together, so that they still add up', () => {
    const faults = [100, 130].map((at) => ({
      ...{ kind: 'pause', node: 'redis', forMs: 10, at },
    })) as Plan['faults']
    const { far } = similarPlans(planWith({ faults }), new Runner(original), { near: 0, far: 40 })
    const starts = far.map((plan) => plan.faults.map(({ at }) => Number(at)))
    expect(new Set(starts.map(([first = 0]) => first)).size).toBeGreaterThan(3)
    for (const [first = 0, second = 0] of starts) expect(second - first).toBe(30)
  })

  it('is the same for the same plan', () => {
    const draw = () => similarPlans(pausedAt(50), new Runner(original), { near: 10, far: 10 })
    expect(draw()).toEqual(draw())
  })
})
