/** Published locks and their repairs, without the search of `diff`. */

import { describe, expect, it } from 'vitest'
import type { EndingName } from '../../runs/engine/endings/endings.ts'
import { worseHere } from '../../runs/commands/diff/diff-here.ts'
import { confirmOwnEnding } from '../../runs/commands/diff/own-ending.ts'
import { currentHost } from '../../runs/engine/plan/host.ts'
import { Runner } from '../../runs/engine/runner/runner.ts'
import { failsComparison } from '../../runs/plans/systematic/profile.ts'
import { lockNamed } from './answer-of.ts'
import { PAIRS, savedRepairs } from './repair-pairs.ts'
import { FEW_SIMILAR_PLANS } from './saved-differences.ts'
import { restoredPlan } from './saved-file.ts'

describe.each(PAIRS)('$published and its repair', ({ published, repaired, defect }) => {
  it('is worse without the repair, by its saved plan', async () => {
    const [before, after] = [await lockNamed(repaired), await lockNamed(published)]
    const versions = {
      failing: new Runner(after),
      other: new Runner(before),
      thorough: FEW_SIMILAR_PLANS,
    }
    const confirmed = savedRepairs.read(published).map(({ guarantee, plan }) => {
      const contrast = { ...versions, guarantee, ending: defect as EndingName }
      return currentHost().guarded(() => confirmOwnEnding(contrast, restoredPlan(plan, after)))
    })
    expect(confirmed).toMatchObject([{ ending: { name: defect }, wasHidden: false }])
  })

  it('is no worse with the repair in the first plans', async () => {
    const versions = { before: await lockNamed(published), after: await lockNamed(repaired) }
    const result = worseHere(versions, { seed: 0, runs: 50, effort: 0 })
    expect(result.found).toEqual([])
    expect(result.profileChanges.filter(failsComparison)).toEqual([])
  })
})
