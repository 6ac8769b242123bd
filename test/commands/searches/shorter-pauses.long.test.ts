/** The limits in docs/guides/choose-a-ttl.md: `limit` gives them, and no random shorter pause breaks their locks. */

import { readFileSync } from 'node:fs'
import { describe, expect, inject, it } from 'vitest'
import { randomChoice } from '#sim'
import { parsePlan } from '../../../runs/engine/plan/plan.ts'
import type { Plan } from '../../../runs/engine/plan/plan.ts'
import { loadAlgorithms } from '../../../runs/user-code/load/load-locks.ts'
import { locksim } from '../../support/helpers/on-a-page.ts'
import { breaksAt, pausedStep, stepsIn } from '../../support/helpers/pause-grid.ts'
import { randomRuns } from '../../support/runner/search/random-runs.ts'

const [, table = ''] = readFileSync('docs/guides/choose-a-ttl.md', 'utf8').split('<!-- limits -->')
const ROWS = [...table.matchAll(/^\| `([^`…]+)` +\| +([^|]+) \|/gm)].map(
  ([, line = '', cell = '']) => [line, cell],
)

/** The random shorter pauses that break the lock. Half of their values are near those of the result, where it is most likely. */
const refuting = (
  plan: Plan,
  belowMs: number,
  longestWorkMs: number,
  { pauses, seed }: { pauses: number; seed: number },
) => {
  const stream = randomChoice(seed).stream('refuting')
  const either = (one: number, other: number): number => (stream.pick(2) === 0 ? one : other)
  const steps = stepsIn(plan)
  const [firstMs = 0, secondMs = 0] = plan.workload.startMs
  const points = Array.from({ length: pauses }, () => {
    const beginMs = either(firstMs, stream.pick(4_000))
    const laterMs = either(stream.pick(belowMs + 10_000), secondMs - firstMs - 5 + stream.pick(10))
    const { workMs, careful } = plan.workload
    return {
      step: either(1 + stream.pick(steps), pausedStep(plan) ?? 1 + stream.pick(steps)),
      forMs: belowMs - 1 - stream.pick(either(3, belowMs - 1)),
      startMs: [beginMs, Math.max(0, beginMs + laterMs)],
      workMs: careful ? either(workMs - 5 + stream.pick(10), stream.pick(longestWorkMs)) : workMs,
    }
  })
  return points.filter((point) => breaksAt(plan, point))
}

/** For each row. */
const pauses = randomRuns({ ci: 25, search: 1_000 })

describe('the table of limits', () => {
  it('is found in the page', () => expect(ROWS.length).toBeGreaterThan(15))

  it.each(ROWS)('limit %s gives %s, and no random shorter pause breaks it', async (line, cell) => {
    const { algorithm, answer, result } = JSON.parse((await locksim(`limit ${line} --json`)).out)
    expect(answer).toContain(
      cell.startsWith('none')
        ? `${cell.replace('none', 'no pause')} `
        : `a pause of ${cell} breaks`,
    )
    await loadAlgorithms([algorithm])
    const calm = { format: 'locksim-plan/1', algorithm, workload: { startMs: [0, 5] } }
    const belowMs = result.shortestMs ?? result.longestMs + 1
    expect(
      refuting(parsePlan(result.plan ?? calm), belowMs, result.workMs, {
        pauses,
        seed: inject('seed'),
      }),
    ).toEqual([])
  })

  it('would be refuted by these random pauses if it were 1 ms too high', async () => {
    const { result } = JSON.parse((await locksim('limit redis-set-px --json')).out)
    expect(
      refuting(parsePlan(result.plan), result.shortestMs + 1, result.workMs, {
        pauses: 1_000,
        seed: 1,
      }),
    ).not.toEqual([])
  })
})
