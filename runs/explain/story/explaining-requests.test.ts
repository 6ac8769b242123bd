/** The short form of a story has the requests whose replies explain a violation. */

import { describe, expect, it } from 'vitest'
import { defineAlgorithm } from '#algorithms'
import type { AnyAlgorithm } from '#algorithms'
import { sleep } from '#sim'
import type { Process } from '#sim'
import { ownersOf } from '../../../algorithms/redis/redis-holders.ts'
import { parsePlan, PLAN_FORMAT } from '../../engine/plan/plan.ts'
import type { PlanInput } from '../../engine/plan/plan.ts'
import { algorithmNamed } from '../../engine/plan/resolve.ts'
import { highlightsOf } from './highlights.ts'
import { runForStory } from './rerun.ts'

/** A lock whose key does not expire in a run. Its release and the clean-up after a failed attempt delete `released`. */
const lockThatDeletes = (released: (lock: string) => string) =>
  defineAlgorithm({
    name: 'lasting-key',
    summary: 'one Redis key that does not expire',
    sources: ['this test'],
    claims: [],
    needs: { redis: 1 },
    parameters: {},
    gives: () => ({ token: false, validity: false }),
    leaseMs: () => Infinity,
    *acquire(me): Process<object | undefined> {
      const { primary } = me.services.redis
      const stored = yield* primary.setIfAbsent(me.lock, me.token(), 1e9)
      if (stored.ok) return stored.value ? {} : undefined
      yield* sleep(5)
      yield* primary.del(released(me.lock))
      return undefined
    },
    *release(me) {
      const deleted = yield* me.services.redis.primary.del(released(me.lock))
      return deleted.ok ? 'ok' : 'unknown'
    },
    holders: ({ redis }, lock) => ownersOf(redis, lock),
  })

const wrongKey = lockThatDeletes((lock) => `${lock}-other`)
const rightKey = lockThatDeletes((lock) => lock)

const linesOf = (
  algorithm: AnyAlgorithm,
  guarantee: string,
  input: Partial<PlanInput>,
  rowsMax = 1,
): readonly string[] => {
  const plan = parsePlan({
    format: PLAN_FORMAT,
    algorithm: algorithm.name,
    progressWithinMs: 3_000,
    horizonMs: 30_000,
    ...input,
  })
  const story = runForStory(plan, algorithm, guarantee)
  expect(story.clashes).toHaveLength(1)
  return highlightsOf(story, guarantee, rowsMax).rows.map(({ actor, text }) => `${actor} ${text}`)
}

describe('the shortest story of a grant that was left behind', () => {
  it('has the request of the release, and the reply that nothing was deleted', () => {
    expect(linesOf(wrongKey, 'deadlock-freedom', {})).toContain('client-1 del → redis: 0')
  })

  it('has the request of a release that was lost', () => {
    const lines = linesOf(rightKey, 'deadlock-freedom', {
      faults: [
        { kind: 'message', from: 'client-1', to: 'redis', operation: 'del', action: 'lose', at: 0 },
      ],
    })
    expect(lines).toContain('client-1 del → redis: no reply')
  })

  it('has the first and the last request of an attempt that failed', () => {
    const lines = linesOf(wrongKey, 'deadlock-freedom', {
      faults: [{ kind: 'message', from: 'redis', to: 'client-1', action: 'lose', at: 0 }],
    })
    expect(lines).toContain(
      'client-1 requests the lock: set NX → redis: true, but the reply is lost',
    )
    expect(lines).toContain('client-1 del → redis: 0')
  })

  it('has no request of a holder that crashed before its release', () => {
    const at = { node: 'client-1', event: 'granted' } as const
    const lines = linesOf(rightKey, 'deadlock-freedom', {
      faults: [{ kind: 'crash', node: 'client-1', at }],
    })
    expect(lines.filter((line) => line.startsWith('client-1 ') && line.includes('→'))).toEqual([])
  })
})

describe('the story of a hold that another client ended', () => {
  const blind = algorithmNamed('redis-blind-delete')
  const late = {
    clients: 3,
    rounds: 3,
    workload: { workMs: 3_000 },
    faults: [
      {
        kind: 'pause',
        node: 'client-1',
        at: { node: 'client-1', event: 'releasing' },
        forMs: 8_000,
      },
    ],
  } satisfies Partial<PlanInput>

  it('has the request and its reply before the removal, however short it is', () => {
    expect(linesOf(blind, 'ownership', late).slice(-2)).toEqual([
      'client-1 del → redis: 1',
      expect.stringContaining('client-1 removes the lock of'),
    ])
  })

  it('has them also if it explains another violation', () => {
    expect(linesOf(blind, 'exclusion/effect', late, 12)).toContain('client-1 del → redis: 1')
  })
})

describe('the shortest story of a lease that another client renewed', () => {
  it('has the request and its reply before the renewal', () => {
    const renewing = defineAlgorithm({
      ...rightKey,
      *release(me) {
        yield* me.services.redis.primary.del(me.lock)
        yield* sleep(500)
        yield* me.services.redis.primary.pexpire(me.lock, 2e9)
        return 'ok' as const
      },
    })
    expect(linesOf(renewing, 'ownership', { workload: { workMs: 1_000 } }).slice(-2)).toEqual([
      'client-1 pexpire → redis: 1',
      'client-1 renews the lock of client-2',
    ])
  })
})
