/** What decides the exit code of a run, and what must have been tested before it may be 0. */

import { describe, expect, it } from 'vitest'
import { commitCheckers, lockCheckers } from '#checkers'
import type { GuaranteeName, Verdict, VerdictName } from '#checkers'
import { parsePlan, PLAN_FORMAT } from '../plan/plan.ts'
import type { Plan, PlanInput } from '../plan/plan.ts'
import { algorithmNamed } from '../plan/resolve.ts'
import { checkersOf } from '../workloads/index.ts'
import { decides, outcomeOf, worstOf } from './outcome.ts'

const plan = parsePlan({ format: PLAN_FORMAT, algorithm: 'redlock' })

const lockThat = (...guarantees: readonly GuaranteeName[]) => ({
  claims: guarantees.map((guarantee) => ({ guarantee })),
})

/** Every guarantee held, but for those that are given. */
const outcome = (
  lock: ReturnType<typeof lockThat>,
  others: { readonly [Guarantee in GuaranteeName]?: VerdictName },
  asked?: GuaranteeName,
) => {
  const verdicts = lockCheckers.map(({ guarantee }): Verdict => ({
    guarantee,
    verdict: others[guarantee] ?? 'held',
    evidence: '',
    measures: {},
  }))
  return outcomeOf(lock, { plan, verdicts, landed: [] }, asked)
}

describe('a lock that documents nothing', () => {
  it('is held to exclusion at the store, to ownership, to letting somebody in, and to work that is due', () => {
    const held = lockCheckers.filter(({ guarantee }) => decides(lockThat(), guarantee))
    expect(held.map(({ guarantee }) => guarantee)).toEqual([
      'exclusion/effect',
      'deadlock-freedom',
      'ownership',
      'once',
    ])
    expect(outcome(lockThat(), { 'deadlock-freedom': 'violated' }).exitCode).toBe(1)
    expect(outcome(lockThat(), { ownership: 'violated' }).exitCode).toBe(1)
  })
})

describe('a lock that documents something', () => {
  it('is held to that, and to exclusion at the store', () => {
    const lock = lockThat('fairness')
    expect(outcome(lock, { fairness: 'violated' }).exitCode).toBe(1)
    expect(outcome(lock, { 'exclusion/effect': 'violated' }).exitCode).toBe(1)
    const other = outcome(lock, { 'deadlock-freedom': 'violated', ownership: 'violated' })
    expect(other.exitCode).toBe(0)
    expect(outcome(lock, { fairness: 'violated' })).toMatchObject({
      broken: [{ guarantee: 'fairness' }],
      undocumented: [],
      whyInconclusive: [],
    })
    expect(other.broken).toEqual([])
    expect(other.undocumented.map(({ guarantee }) => guarantee)).toEqual([
      'deadlock-freedom',
      'ownership',
    ])
  })

  it.each(['not offered', 'untested', 'inconclusive'] as const)(
    'does not pass where that is %s',
    (verdict) => {
      const { exitCode, whyInconclusive } = outcome(lockThat('fencing'), { fencing: verdict })
      expect(exitCode).toBe(4)
      expect(whyInconclusive).toEqual([`fencing is ${verdict}`])
    },
  )

  it('may pass where a guarantee that takes a run made for it is untested, unless it was asked for', () => {
    const lock = lockThat('fairness')
    expect(outcome(lock, { fairness: 'untested' }).exitCode).toBe(0)
    expect(outcome(lock, { fairness: 'not offered' }).exitCode).toBe(4)
    expect(outcome(lock, { fairness: 'untested' }, 'fairness').exitCode).toBe(4)
  })
})

describe('a guarantee that was asked for', () => {
  it('decides, whatever the lock documents', () => {
    const violated = { fairness: 'violated' } as const
    expect(outcome(lockThat('ownership'), violated).exitCode).toBe(0)
    expect(outcome(lockThat('ownership'), violated, 'fairness').exitCode).toBe(1)
    expect(outcome(lockThat(), violated, 'fairness').exitCode).toBe(1)
    expect(outcome(lockThat(), { fairness: 'not offered' }, 'fairness').exitCode).toBe(4)
  })
})

describe('a commit protocol', () => {
  it('is judged by checkers of its own, and held to agreement whatever it documents', () => {
    expect(checkersOf(algorithmNamed('two-phase-commit'))).toBe(commitCheckers)
    expect(checkersOf(algorithmNamed('redlock'))).toBe(lockCheckers)
    expect(decides(lockThat('termination'), 'agreement')).toBe(true)
  })
})

describe('faults that never took effect', () => {
  const pause = { kind: 'pause', node: 'client-1', at: 5, forMs: 10 } as const
  const crash = { kind: 'crash', node: 'redis-1', at: 5 } as const
  const struck = (fields: Partial<PlanInput>, ...landed: readonly number[]) => {
    const faulty = parsePlan({ format: PLAN_FORMAT, algorithm: 'redlock', ...fields })
    const { exitCode, whyInconclusive } = outcomeOf(lockThat(), {
      plan: faulty,
      verdicts: [],
      landed,
    })
    return [exitCode, ...whyInconclusive]
  }

  it('leave the run of a written plan inconclusive, each of them', () => {
    const faults = [pause, crash]
    expect(struck({ faults }, 0, 1)).toEqual([0])
    expect(struck({ faults }, 0)).toEqual([4, 'fault 1 (crash) never took effect'])
    expect(struck({ faults })).toEqual([
      4,
      'fault 0 (pause) never took effect',
      'fault 1 (crash) never took effect',
    ])
  })

  it('do so in a drawn run only if none of them took effect', () => {
    const drawn = { drawn: true, faults: [pause, crash] }
    expect(struck(drawn, 1)).toEqual([0])
    expect(struck(drawn)).toEqual([4, 'no fault took effect'])
    expect(struck({ drawn: true })).toEqual([0])
  })
})

describe('several questions at once', () => {
  it('come to the worst answer: a bug, bad input, a violation, doubt', () => {
    expect(worstOf([0, 4, 1, 2, 3])).toBe(3)
    expect(worstOf([0, 4, 1, 2])).toBe(2)
    expect(worstOf([0, 4, 1])).toBe(1)
    expect(worstOf([4, 0])).toBe(4)
    expect(worstOf([0, 0])).toBe(0)
  })
})

describe('a release that never comes back', () => {
  it('leaves a run inconclusive, whatever was held until then', () => {
    const remarks = [{ kind: 'never-released', node: 'client-1', atMs: 5, message: '' }] as const
    const { exitCode, whyInconclusive } = outcomeOf(lockThat(), {
      plan: parsePlan({ format: PLAN_FORMAT, algorithm: 'redlock' }),
      verdicts: [],
      landed: [],
      remarks,
    })
    expect([exitCode, ...whyInconclusive]).toEqual([4, 'the release of client-1 never returned'])
  })
})

describe('a run with random faults', () => {
  const crash = { kind: 'crash', node: 'redis-1', at: 0 } as const
  const failover = { kind: 'failover', to: 'redis-2', at: 0 } as const
  const drawn = parsePlan({
    format: PLAN_FORMAT,
    algorithm: 'redis-set-px',
    servers: 2,
    drawn: true,
    faults: [crash, failover],
  })
  const exitCodeWith = (landed: readonly number[]): number =>
    outcomeOf(lockThat(), { plan: drawn, verdicts: [], landed }).exitCode

  it('proves little if its failover never took effect, whatever else did', () => {
    expect(exitCodeWith([0])).toBe(4)
    expect(exitCodeWith([0, 1])).toBe(0)
  })
})

describe('a run that was cut off at its limit of events', () => {
  const crash = { kind: 'crash', node: 'redis-1', at: 5 } as const
  const ending = { plan: { ...plan, faults: [crash], eventsMax: 500 }, verdicts: [], landed: [] }
  const outcomeAt = (why: 'finished' | 'horizon' | 'event-budget') =>
    outcomeOf(lockThat(), { ...ending, why, endedAtMs: 1_500 })

  it('is inconclusive for that reason alone, since the rest of the plan was never run', () => {
    expect(outcomeAt('event-budget')).toMatchObject({
      exitCode: 4,
      cutOff: 'stopped early at 1,500 ms',
      whyInconclusive: ['the limit of 500 events was reached (eventsMax in the plan)'],
    })
  })

  it.each(['finished', 'horizon'] as const)(
    'is told apart from a run that ended otherwise: %s',
    (why) => {
      const { cutOff, whyInconclusive } = outcomeAt(why)
      expect([cutOff, ...whyInconclusive]).toEqual([undefined, 'fault 0 (crash) never took effect'])
    },
  )
})

describe('a written plan with the default time limit', () => {
  const reasons = (clients: number, rounds: number, rest: Partial<Plan> = {}) => {
    const long = { ...plan, clients, rounds, ...rest }
    return outcomeOf(lockThat(), { plan: long, verdicts: [], landed: [], why: 'horizon' })
      .whyInconclusive
  }

  it('is inconclusive if the work of all clients, or the rounds of one, take longer', () => {
    expect(reasons(100, 18)).toEqual([])
    expect(reasons(100, 19)).toEqual([
      '180,000 ms are too short for 19 rounds of 100 clients (horizonMs in the plan)',
    ])
    expect(reasons(1, 1_200)).toEqual([])
    expect(reasons(1, 1_201)).toHaveLength(1)
  })

  it('may be cut short on purpose, by a limit of its own or by the one that was drawn', () => {
    expect(reasons(100, 19, { horizonMs: 1_000 })).toEqual([])
    expect(reasons(100, 19, { drawn: true })).toEqual([])
  })
})
