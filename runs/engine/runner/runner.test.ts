/** A runner returns the same run in any detail, and shares no state with other runners. */

import { describe, expect, it } from 'vitest'
import { examine } from '../../explain/examine/examine.ts'
import { drawPlan } from '../../plans/random/draw.ts'
import { algorithmNamed } from '../plan/resolve.ts'
import { run, Runner } from './runner.ts'
import { makeProgress, readProgress } from './task-progress.ts'

const algorithm = algorithmNamed('redis-set-px')
const plan = drawPlan(algorithm, 1)

describe('a runner', () => {
  it.each(['facts', 'trace', 'requests', 'log'] as const)(
    'gives the hash and the verdicts of a plain run with the detail %s',
    (detail) => {
      const { result, facts } = new Runner(algorithm).run(plan, detail)
      const { hash, verdicts } = run(plan)
      expect(result).toMatchObject({ hash, verdicts })
      expect(facts.map(({ kind }) => kind)).toContain('granted')
    },
  )

  it('ends only its own search at its deadline, even if another one runs meanwhile', () => {
    let other: ReturnType<typeof examine> | undefined
    const hasPassed = (): boolean => {
      other ??= examine(new Runner(algorithm), { effort: 0, faults: ['pause'] })
      return true
    }
    const late = new Runner(algorithm, { deadline: { hasPassed, isFinite: true } })
    expect(examine(late, { effort: 0 }).whyIncomplete).toBe('not all systematic runs were made')
    expect(other?.whyIncomplete).toBeUndefined()
    expect(other?.limits.map(({ ending }) => ending)).toContain('late')
  })

  it('reports the runs of a search to its progress', () => {
    const progress = makeProgress()
    const { runs } = examine(new Runner(algorithm, { progress }), { effort: 0, faults: ['crash'] })
    expect(runs).toBeGreaterThan(0)
    expect(readProgress(progress, 'runs')).toBe(runs)
  })
})
