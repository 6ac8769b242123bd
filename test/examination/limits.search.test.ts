/** The limits of a correct lock must not depend on the number of its random runs, unless they need several faults. */

import { expect, inject, it } from 'vitest'
import { makeFreshRuns } from '../../runs/commands/check/check-lock.ts'
import { failingRunsIn } from '../../runs/commands/fuzz/choose-causes.ts'
import { Runner } from '../../runs/engine/runner/runner.ts'
import type { FailingRun } from '../../runs/explain/diagnosis/failing-run.ts'
import { lockNamed } from '../answers/answer-of.ts'
import { KNOWN_LOCKS } from '../answers/known/index.ts'
import { isBrokenLock } from '../answers/known/truth.ts'

/** The hold must begin right before a request of the reaper, and no move aims at a background process. */
const KNOWN_MISSES: Readonly<Record<string, string>> = { 'sidekiq-reaper.mjs#repaired': 'clock' }

it.each(KNOWN_LOCKS.filter(([, truth]) => truth.limits !== undefined && !isBrokenLock(truth)))(
  '500 random runs of %s show no failure with one fault that the first level lacks',
  async (_title, { lock, parameters = {} }) => {
    const budget = { seed: inject('seed'), runs: 500, effort: 0, parameters, service: {} }
    const runs = makeFreshRuns(new Runner(await lockNamed(lock)), { budget, files: [] })
    const fixed = runs.examined.limits.map(({ ending }) => ending)
    expect(fixed).not.toEqual([])
    expect(fixed).not.toContain(KNOWN_MISSES[lock])
    const needsSeveralFaults = (failure: FailingRun): boolean => {
      const found = runs.explain(failure)
      return 'counterexample' in found && (found.counterexample.plan.faults?.length ?? 0) > 1
    }
    const lacking = failingRunsIn(runs.sum, runs.planOf)
      .filter(({ ending }) => !fixed.includes(ending) && ending !== KNOWN_MISSES[lock])
      .filter((one) => !needsSeveralFaults(one))
    expect(lacking.map(({ guarantee, ending, run }) => ({ guarantee, ending, run }))).toEqual([])
  },
)
