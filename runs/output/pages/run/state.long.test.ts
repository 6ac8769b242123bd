/** What the page of a run shows at first. */

import { describe, expect, it } from 'vitest'
import { runPageOf } from '../../../api/core.ts'
import type { RunPage } from '../../../api/core.ts'
import { planFor } from '../../../plans/random/request.ts'
import { algorithmNamed } from '../../../engine/plan/resolve.ts'
import { Runner } from '../../../engine/runner/runner.ts'
import { choicesIn, hashOf } from './state.ts'

const pageWith = (clients: number, rounds: number): RunPage => {
  const algorithm = algorithmNamed('redlock')
  const plan = planFor(algorithm, { scenario: 'gc-pause', clients, rounds })
  if ('skip' in plan) throw new Error(plan.skip)
  const { result, events } = new Runner(algorithm).run(plan, 'trace')
  return runPageOf({ ...result, events })
}

describe('a page without a window in its address', () => {
  it('shows the whole of a short run', () => {
    const { picture, sequence } = pageWith(2, 1)
    expect(hashOf(choicesIn('', picture, sequence), picture)).toBe('')
  })

  it('shows the part of a long run in which the violation happens', () => {
    const { picture, sequence } = pageWith(12, 5)
    const { fromMs, toMs } = choicesIn('', picture, sequence)
    expect(toMs - fromMs).toBeLessThan(picture.endMs / 3)
    const clash = picture.moments.filter(({ isClash }) => isClash)
    expect(clash.length).toBeGreaterThan(0)
    expect(clash.every(({ atMs }) => atMs >= fromMs && atMs <= toMs)).toBe(true)
  })
})
