/** What makes a version of a lock worse: found by a whole comparison, or confirmed with the plan that such a comparison has saved. */

import { inject } from 'vitest'
import type { GuaranteeName } from '#checkers'
import { worseHere } from '../../runs/commands/diff/diff-here.ts'
import type { Versions } from '../../runs/commands/diff/compare.ts'
import { confirmDifference } from '../../runs/commands/diff/difference.ts'
import { currentHost } from '../../runs/engine/plan/host.ts'
import { Runner } from '../../runs/engine/runner/runner.ts'
import type { Counterexample } from '../../runs/explain/shrink/counterexample.ts'
import { counterexampleOf } from '../../runs/explain/shrink/explain.ts'
import { isSaving, restoredPlan, savedFile, savedPlanOf } from './saved-file.ts'
import type { SavedPlan } from './saved-file.ts'

/** A way to get a run in which only the new version violates a guarantee. */
type RegressionOf = (versions: Versions, guarantee: GuaranteeName) => Counterexample | undefined

/** The first plans are prepared ones, which show most defects. */
const RUNS = 100

/** A saved plan has been confirmed with hundreds of similar ones, so CI repeats only the first of them. */
export const FEW_SIMILAR_PLANS = { near: 20, far: 10 }

/** Compares the versions. With UPDATE=1, it saves what `savedRegressions` needs. */
const searchedRegressions =
  (topic: string): RegressionOf =>
  (versions, guarantee) => {
    const { found } = worseHere(versions, { seed: 0, runs: RUNS, guarantee })
    const plans = found.map(({ counterexample }) => savedPlanOf(counterexample.plan))
    if (isSaving) savedFile(topic).write(`${versions.after.name} ${guarantee}`, plans)
    return found[0]?.counterexample
  }

/** Examines the saved plan as `diff` examines a suspect. */
const savedRegressions =
  (topic: string): RegressionOf =>
  ({ before, after }, guarantee) => {
    const [saved] = savedFile<SavedPlan>(topic).read(`${after.name} ${guarantee}`)
    if (saved === undefined) return undefined
    const contrast = {
      failing: new Runner(after),
      other: new Runner(before),
      guarantee,
      thorough: FEW_SIMILAR_PLANS,
    }
    const difference = currentHost().guarded(() =>
      confirmDifference(contrast, restoredPlan(saved, after)),
    )
    return difference && counterexampleOf({ runner: new Runner(after), guarantee, ...difference })
  }

/** Whole comparisons in a search, and their saved plans in CI. */
export const regressionsOn = inject('isSearch') ? searchedRegressions : savedRegressions
