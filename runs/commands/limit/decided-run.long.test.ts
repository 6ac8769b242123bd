/** A run that ends as soon as it is decided has the verdict of the whole run. */

import { describe, expect, it } from 'vitest'
import { lockCheckers } from '#checkers'
import { randomChoice } from '#sim'
import { seeds } from '../../../test/support/helpers/seeds.ts'
import { parsePlan } from '../../engine/plan/plan.ts'
import type { Plan } from '../../engine/plan/plan.ts'
import { run } from '../../engine/runner/runner.ts'
import { untilDecided } from './decided-run.ts'

const checkers = lockCheckers.filter(({ guarantee }) => guarantee === 'exclusion/effect')

/** Two or four clients with one round each. The first is paused for about as long as its lease. */
const planOf = (lock: object, seed: number): Plan => {
  const stream = randomChoice(seed).stream('plan')
  const startMs = Array.from(
    { length: 2 + 2 * stream.pick(2) },
    (_, index) => index * stream.pick(1_000),
  )
  const at = { node: 'client-1', step: 1 + stream.pick(8) }
  return parsePlan({
    format: 'locksim-plan/1',
    ...lock,
    seed,
    clients: startMs.length,
    rounds: 1,
    workload: { startMs, workMs: stream.pick(1_200), retryMs: 100, careful: stream.pick(2) === 0 },
    faults: [{ kind: 'pause', node: 'client-1', at, forMs: 1 + stream.pick(2_500) }],
  })
}

const outcomeOf = (plan: Plan, until?: ReturnType<typeof untilDecided>) => {
  const { verdicts, events } = run(plan, { checkers, ...(until && { until }) })
  return { isViolated: verdicts[0]?.verdict === 'violated', events }
}

const eventsOf = (runs: readonly { events: number }[]) =>
  runs.reduce((sum, { events }) => sum + events, 0)

describe('a run that ends when it is decided', () => {
  const parameters = { ttlMs: 1_000 }
  const withTokens = { algorithm: 'redlock', parameters: { ...parameters, tokenCounter: true } }

  it.each([
    [{ algorithm: 'redis-set-px', parameters }],
    [{ algorithm: 'redis-semaphore', parameters: { ...parameters, refreshMs: 300 } }],
    [{ ...withTokens, store: { fencing: 'writes' } }],
  ])('saves events, and is violated exactly if the whole run is: %j', (lock) => {
    const plans = seeds(600).map((seed) => planOf(lock, seed))
    const whole = plans.map((plan) => outcomeOf(plan))
    const early = plans.map((plan) => outcomeOf(plan, untilDecided(plan.clients)))
    const violations = whole.map(({ isViolated }) => isViolated)
    expect(early.map(({ isViolated }) => isViolated)).toEqual(violations)
    expect(new Set(violations).size).toBe(2)
    expect(eventsOf(early)).toBeLessThan(eventsOf(whole))
  })
})
