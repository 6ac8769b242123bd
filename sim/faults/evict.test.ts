/** Tests when Redis evicts a lock, when campaigns try that, and how the failure is named. */

import { describe, expect, it } from 'vitest'
import { diagnose } from '../../runs/explain/diagnosis/diagnose.ts'
import { parsePlan } from '../../runs/engine/plan/plan.ts'
import { algorithmNamed } from '../../runs/engine/plan/resolve.ts'
import { run, Runner } from '../../runs/engine/runner/runner.ts'
import { examine } from '../../runs/explain/examine/examine.ts'

const EVICT = { kind: 'evict', node: 'redis', at: 50 }

const planOf = (algorithm: string, eviction: string, faults: readonly object[] = [EVICT]) =>
  parsePlan({
    format: 'locksim-plan/1',
    algorithm,
    workload: { workMs: 1_000 },
    services: { redis: { eviction } },
    faults,
  })

const endingOf = (...input: Parameters<typeof planOf>) =>
  diagnose(
    { runner: new Runner(algorithmNamed(input[0])), guarantee: 'exclusion/effect' },
    planOf(...input),
  )?.ending.name

describe('an eviction', () => {
  it('takes a lock with a TTL under every policy but noeviction', () => {
    expect(endingOf('redis-set-px', 'volatile-ttl')).toBe('evicted')
    expect(endingOf('redis-set-px', 'noeviction')).toBeUndefined()
  })

  it('takes a lock without a TTL only under a policy for all keys', () => {
    expect(endingOf('redis-setnx-getset', 'allkeys-lfu')).toBe('evicted')
    expect(endingOf('redis-setnx-getset', 'volatile-lfu')).toBeUndefined()
  })

  it('is not blamed if a restart loses the lock anyway', () => {
    const crash = { kind: 'crash', node: 'redis', at: 60, forMs: 10 }
    expect(endingOf('redis-set-px', 'volatile-lru', [EVICT, crash])).toBe('forgets')
  })

  it('is an input error on a node that is no Redis server', () => {
    const plan = planOf('redis-set-px', 'allkeys-lru', [{ ...EVICT, node: 'store' }])
    expect(() => run(plan)).toThrow('"evict" is for Redis servers')
  })

  it.each([
    [{}, false],
    [{ service: { eviction: 'volatile-lru' } }, true],
    [{ faults: ['evict'] }, true],
    [{ faults: ['evict'], service: { eviction: 'noeviction' } }, false],
  ] as const)('is found by the systematic runs with %j: %s', (options, isFound) => {
    const { limits } = examine(new Runner(algorithmNamed('redis-set-px')), {
      ...options,
      effort: 0,
    })
    expect(limits.some(({ ending }) => ending === 'evicted')).toBe(isFound)
  })
})
