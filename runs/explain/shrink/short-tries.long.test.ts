/** Which weaker plans get a whole run. */

import { describe, expect, it } from 'vitest'
import type { AnyAlgorithm } from '#algorithms'
import { lockNamed } from '../../../test/answers/answer-of.ts'
import { parsePlan, PLAN_FORMAT } from '../../engine/plan/plan.ts'
import { Runner } from '../../engine/runner/runner.ts'
import { failsAsSoonAs } from './short-tries.ts'
import { breaks } from './shrink-plan.ts'

const guarantee = 'exclusion/effect'

/** The second client polls until the lease of the paused first one has ended. */
const pollingEvery = (retryMs: number, { name }: AnyAlgorithm) =>
  parsePlan({
    format: PLAN_FORMAT,
    algorithm: name,
    workload: { startMs: [0, 100], retryMs },
    faults: [
      {
        kind: 'pause',
        node: 'client-1',
        at: { node: 'client-1', event: 'read-returned' },
        forMs: 50_000,
      },
    ],
  })

describe('a try that fails only after many times the events of the drawn run', () => {
  it('is given up for real code, unless the violation is a wait', async () => {
    const lock = await lockNamed('pg-rows.sim.mjs#lease')
    const [drawn, long] = [pollingEvery(2_000, lock), pollingEvery(2, lock)]
    expect(breaks(new Runner(lock), guarantee)(long)).toBe(true)
    expect(
      [pollingEvery(500, lock), long].map(failsAsSoonAs(new Runner(lock), guarantee, drawn)),
    ).toEqual([true, false])
    expect(failsAsSoonAs(new Runner(lock), guarantee, long)(long)).toBe(true)
    expect(failsAsSoonAs(new Runner(lock), 'deadlock-freedom', drawn)(long)).toBe(true)
  })

  it('is made for a model', async () => {
    const lock = await lockNamed('redis-set-px')
    expect(
      failsAsSoonAs(new Runner(lock), guarantee, pollingEvery(2_000, lock))(pollingEvery(2, lock)),
    ).toBe(true)
  })
})
