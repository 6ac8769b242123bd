/** Work that differs from round to round: how it is read, run, drawn and shrunk. */

import { describe, expect, it } from 'vitest'
import { stop } from '#sim'
import type { FactEvent } from '#sim'
import { renewingLock } from '../../examples/renewing-lock.ts'
import { drawPlan } from '../../../runs/plans/random/draw.ts'
import { run, Runner } from '../../../runs/engine/runner/runner.ts'
import { breaks, shrink } from '../../../runs/explain/shrink/shrink-plan.ts'
import { withMoreWork } from '../../../runs/engine/plan/defaults.ts'
import { parsePlan, PLAN_FORMAT } from '../../../runs/engine/plan/plan.ts'
import type { Plan, PlanInput } from '../../../runs/engine/plan/plan.ts'
import { algorithmNamed } from '../../../runs/engine/plan/resolve.ts'
import { sparsePlan } from '../../../runs/engine/plan/sparse.ts'
import { longestWorkMs, totalWorkMs, withEachWork } from '../../../runs/engine/plan/work.ts'

const planWith = (input: Partial<PlanInput>): Plan =>
  parsePlan({ format: PLAN_FORMAT, algorithm: 'redis-set-px', ...input })

const hadLock = new WeakSet<object>()

/** Only the first hold of each client is renewed. */
const renewedOnce = {
  ...renewingLock,
  *acquire(me, parameters) {
    const held = yield* renewingLock.acquire(me, parameters)
    if (held === undefined) return undefined
    if (hadLock.has(me)) yield* stop(held.renewal)
    hadLock.add(me)
    return held
  },
} satisfies typeof renewingLock

describe('roundsWorkMs', () => {
  const plan = planWith({
    clients: 1,
    rounds: 3,
    workload: { workMs: 30, roundsWorkMs: [10, 2_000] },
  })

  it('is the work of the first rounds, and workMs that of the others', () => {
    const times: number[] = []
    const fact = ({ kind, atMs }: FactEvent): void => {
      if (kind === 'read-returned') times.push(atMs)
      if (kind === 'write-sent') times.push(atMs - (times.pop() ?? 0))
    }
    run(plan, { fact })
    expect(times).toEqual([10, 2_000, 30])
  })

  it('counts for the longest and the total work, and changes with workMs', () => {
    expect(longestWorkMs(plan.workload)).toBe(2_000)
    expect(longestWorkMs({ workMs: 30, roundsWorkMs: [10] })).toBe(30)
    expect([1, 4].map((rounds) => totalWorkMs(plan.workload, rounds))).toEqual([10, 2_070])
    expect(withEachWork(plan.workload, (ms) => 2 * ms)).toMatchObject({
      workMs: 60,
      roundsWorkMs: [20, 4_000],
    })
  })

  it('gets its time for each further client', () => {
    expect(withMoreWork(plan, { clients: 100 }).horizonMs).toBeGreaterThan(
      plan.horizonMs + 100 * 2_040,
    )
  })

  it('is written only if the plan has it', () => {
    expect(sparsePlan(plan).workload).toEqual({ workMs: 30, roundsWorkMs: [10, 2_000] })
    expect(planWith({}).workload).not.toHaveProperty('roundsWorkMs')
  })

  it.each([
    [100, 'workload.roundsWorkMs: found 100, expected a list of ms'],
    [
      [],
      'workload.roundsWorkMs: found an empty list, expected a list of at least one number of ms',
    ],
    [[1, -1], 'workload.roundsWorkMs.1: found -1, expected a number of ms, 0 or more'],
  ])('must not be %j', (roundsWorkMs, message) => {
    expect(() => planWith({ workload: { roundsWorkMs } as never })).toThrow(message)
  })

  it('is shrunk to a plain workMs if that is enough', () => {
    const lock = algorithmNamed('redis-set-px')
    const long = planWith({ rounds: 3, workload: { roundsWorkMs: [10, 10, 45_000] } })
    const { plan: small } = shrink(
      new Runner(lock),
      long,
      breaks(new Runner(lock), 'exclusion/effect'),
    )
    expect(small.rounds).toBe(1)
    expect(small.workload).not.toHaveProperty('roundsWorkMs')
  })

  it('is drawn, so that a renewal that stops after the first hold is found without a fault', () => {
    const found = (lock: typeof renewingLock): number =>
      Array.from({ length: 200 }, (_, seed) => drawPlan(lock, seed, { faults: [] })).filter(
        breaks(new Runner(lock), 'exclusion/effect'),
      ).length
    expect(found(renewedOnce)).toBeGreaterThan(2)
    expect(found(renewingLock)).toBe(0)
  })
})
