import { describe, expect, it } from 'vitest'
import type { AnyAlgorithm, AnyLock } from '#algorithms'
import { breaksAt, pausedStep, range, stepsIn } from '../../../test/support/helpers/pause-grid.ts'
import { changedLock } from '../../engine/plan/changed-lock.ts'
import { algorithmNamed } from '../../engine/plan/resolve.ts'
import { Runner } from '../../engine/runner/runner.ts'
import { answerPause } from './answer-pause.ts'
import type { PauseQuestion } from './answer-pause.ts'
import { pauseExitCode } from './pause-answer.ts'
import type { BreakingPause } from './pause-answer.ts'

const findingOf = (name: string, question: PauseQuestion = {}) =>
  answerPause(new Runner(algorithmNamed(name)), question).finding

const shortestOf = (name: string, question: PauseQuestion = {}) =>
  findingOf(name, question).shortest as BreakingPause

/** The shortest harmful pause among those near the result, at every step, with every start of client-2 near the one that was found. */
const onGrid = ({ ms, plan }: BreakingPause) => {
  const [beginMs = 0, otherMs = 0] = plan.workload.startMs
  const steps = range(1, stepsIn(plan))
  return range(ms - 3, ms + 1).find((forMs) =>
    steps.some((step) =>
      range(otherMs - 4, otherMs + 4).some((startMs) =>
        breaksAt(plan, { step, forMs, startMs: [beginMs, startMs] }),
      ),
    ),
  )
}

describe('the shortest pause', () => {
  it.each([
    ['redis-set-px', 9_899],
    ['redlock', 9_899],
    ['redis-semaphore', 1_999],
    ['redisson-lock', 19_999],
  ])('of %s is the same as on a grid of 1 ms', (name, ms) => {
    const shortest = shortestOf(name)
    expect([shortest.ms, onGrid(shortest)]).toEqual([ms, ms])
  })

  it('is found if it harms only while the other client works', () => {
    const shortest = shortestOf('redlock', {
      parameters: { tokenCounter: true },
      fencing: 'writes',
    })
    const late = { step: pausedStep(shortest.plan) ?? 0, forMs: 60_000, startMs: [0, 11_000] }
    expect(breaksAt(shortest.plan, late)).toBe(false)
    expect(shortest.ms).toBeLessThan(10_000)
  })

  it('is tried with other random delays before a narrow result counts as held', () => {
    const { ms, plan } = shortestOf('zk-sequential', { longestMs: 20_900 })
    expect(ms).toBeLessThan(20_900)
    expect(plan.seed).toBeGreaterThan(0)
  })

  it('of a careful client is found with work that ends before the first renewal', () => {
    const { ms, plan } = shortestOf('dynamodb-lease', { careful: true })
    expect(ms).toBeLessThanOrEqual(15_048)
    expect(plan.workload.workMs).toBeLessThan(5_000)
  })

  it('is found if it depends on when the second client looks at the holder', () => {
    expect(shortestOf('kubernetes-lease', { careful: true }).ms).toBeLessThanOrEqual(13_092)
  })

  it('is found if it takes more than two clients', () => {
    const shortest = shortestOf('zk-sequential-published')
    expect(shortest.plan.clients).toBe(4)
    expect(shortest.ms).toBeLessThan(1_000)
  })

  it('uses two leases of work for a lock that renews without declaring it', () => {
    const question = { parameters: { renews: true, expireAfterMs: 3_000 } }
    expect(findingOf('spring-redis-lock', question)).toMatchObject({ renews: true, workMs: 6_000 })
  })
})

describe('a lock that only its first client gets', () => {
  const real = algorithmNamed('postgres-advisory') as AnyLock
  const lock = changedLock(real, {
    *acquire(me, parameters) {
      return me.name === 'client-1' ? yield* real.acquire(me, parameters) : undefined
    },
  })

  it.each([[{}], [{ wantsTtl: true, longestMs: 20_000 }]])('is untested with %j', (question) => {
    const answer = answerPause(new Runner(lock), question)
    expect(answer.finding.untested).toBe('no second client got the lock')
    expect(pauseExitCode(answer)).toBe(4)
  })
})

describe('the TTL of a lock in which no parameter sets it', () => {
  /** The lock with fixed parameters, as real code has them. */
  const fixed = (name: string, given = {}) => {
    const lock = algorithmNamed(name)
    const defaults = Object.entries(lock.parameters).map(([key, one]) => [key, one.default])
    const values = { ...Object.fromEntries(defaults), ...given }
    const methods = Object.entries(lock)
      .filter(([key, value]) => typeof value === 'function' && key !== 'ttlParameter')
      .map(([key, method]) => [key, (...words: unknown[]) => method(...words.slice(0, -1), values)])
    return { ...lock, ...Object.fromEntries(methods), parameters: {}, ttlParameter: undefined }
  }
  const ttlOf = (lock: AnyAlgorithm, question: PauseQuestion) =>
    answerPause(new Runner(lock), { wantsTtl: true, longestMs: 20_000, ...question }).ttl

  it.each([
    ['redis-set-px', { workMs: 5_000 }],
    ['redis-set-px', { workMs: 12_000 }],
    ['redlock', { workMs: 30_000, careful: true }],
    ['redis-semaphore', { parameters: { refreshMs: 8_000 } }],
  ])('is calculated for %s with %j as it is found by running', (name, question: PauseQuestion) => {
    const found = ttlOf(algorithmNamed(name), question)
    const calculated = ttlOf(fixed(name, question.parameters), { ...question, parameters: {} })
    const ttlMs = found?.outcome === 'found' ? found.enough.ttlMs : 'not found'
    expect(calculated).toMatchObject({ outcome: 'calculated', ttlMs })
  })

  it('is not calculated if the lock gives up before its lease ends', () => {
    expect(ttlOf(fixed('etcd-mutex'), {})?.outcome).toBe('untested')
  })
})
