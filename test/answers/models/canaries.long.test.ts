/** Canaries: locks that are wrong on purpose. If locksim does not detect them within a small budget, locksim is broken. */

import { describe, expect, it } from 'vitest'
import { algorithms, isProtocol } from '#algorithms'
import { drawPlan } from '../../../runs/plans/random/draw.ts'
import { algorithmNamed } from '../../../runs/engine/plan/resolve.ts'
import { run } from '../../../runs/engine/runner/runner.ts'
import { seeds } from '../../support/helpers/seeds.ts'

const BUDGET = 100

/** The first drawn plan under which the guarantee is violated. */
const firstBreak = (lock: string, guarantee: string): number | undefined => {
  for (let seed = 0; seed < BUDGET; seed++) {
    const { verdicts } = run(drawPlan(algorithmNamed(lock), seed))
    if (verdicts.some((each) => each.guarantee === guarantee && each.verdict === 'violated'))
      return seed
  }
  return undefined
}

describe('canaries', () => {
  const names = algorithms.filter(({ canary }) => canary === true).map(({ name }) => name)

  it('exist', () => {
    expect(names).toEqual(
      expect.arrayContaining(['no-lock', 'redis-blind-delete', 'majority-commit']),
    )
  })

  it.each(names)(`%s is caught within ${BUDGET} random plans`, (name) => {
    const guarantee = isProtocol(algorithmNamed(name)) ? 'agreement' : 'exclusion/effect'
    expect(firstBreak(name, guarantee)).toBeDefined()
  })

  it('redis-blind-delete deletes the lock of another client, redis-set-px never does', () => {
    expect(firstBreak('redis-blind-delete', 'ownership')).toBeDefined()
    expect(firstBreak('redis-set-px', 'ownership')).toBeUndefined()
  })
})

describe('no false alarm', () => {
  it('ZooKeeper’s lock with tokens checked by the store never violates exclusion/effect under drawn faults', () => {
    for (const seed of seeds(3 * BUDGET)) {
      const plan = drawPlan(algorithmNamed('zk-sequential'), seed)
      const { verdicts } = run({ ...plan, store: { fencing: 'all' } })
      for (const { guarantee, verdict } of verdicts) {
        if (guarantee === 'exclusion/belief') continue
        expect([seed, guarantee, verdict]).not.toEqual([seed, guarantee, 'violated'])
      }
    }
  })
})
