/** Published locks and their repairs, without the search of `diff`. */

import { describe, expect, it } from 'vitest'
import type { EndingName } from '../../runs/endings/endings.ts'
import { worseHere } from '../../runs/diff/diff-here.ts'
import { explainJob } from '../../runs/diff/diff-jobs.ts'
import { sortedDifferences } from '../../runs/diff/diff-outcome.ts'
import { lockNamed } from './answer-of.ts'
import { PAIRS, savedRepairs } from './repair-pairs.ts'
import { restoredPlan } from './saved-file.ts'

describe.each(PAIRS)('$published and its repair', ({ published, repaired, defect }) => {
  it('is worse without the repair, by its saved plan', async () => {
    const [before, after] = [await lockNamed(repaired), await lockNamed(published)]
    const group = {
      failing: 'after',
      about: defect,
      ending: defect as EndingName,
      suspects: [],
    } as const
    const differences = savedRepairs.read(published).flatMap(({ guarantee, plan }) => {
      const own = { guarantee, plan: restoredPlan(plan, after) }
      return (
        explainJob.work(after, { ...group, own, options: { seed: 0 }, timeMs: undefined }, [
          before,
        ]) ?? []
      )
    })
    expect(sortedDifferences(differences, { before, after }).found).toMatchObject([
      { ending: { name: defect } },
    ])
  })

  it('is no worse with the repair in the first plans', async () => {
    const versions = { before: await lockNamed(published), after: await lockNamed(repaired) }
    expect(worseHere(versions, { seed: 0, runs: 50 }).found).toEqual([])
  })
})
