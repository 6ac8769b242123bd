/** The defects of a lock in the systematic runs and some drawn plans, to see whether another setting really repairs it. */

import type { AnyAlgorithm } from '#algorithms'
import { SimulationError } from '#sim'
import { planDrawer } from '../../plans/random/draw.ts'
import type { PlanOptions } from '../../plans/random/draw.ts'
import { examineLock } from '../examine/examine-lock.ts'
import type { Plan } from '../../engine/plan/plan.ts'
import { isDefect } from '../../engine/endings/endings.ts'
import type { EndingName } from '../../engine/endings/endings.ts'
import { settingsIn } from '../../engine/plan/workload-settings.ts'
import type { Runner } from '../../engine/runner/runner.ts'
import { confirmFailure, runForFailures } from '../diagnosis/hold-failures.ts'

/** Plans are drawn until their runs had so many events: some hundred plans, in about a second. */
const EVENTS = 400_000
const PLANS_MAX = 1_000

/** A defect, or `undefined` for a run in which the lock's own code failed. */
type SearchHit = EndingName | undefined

function* defectsWith(runner: Runner, options: PlanOptions): Generator<SearchHit, void, void> {
  const found = new Set(
    examineLock(runner, { ...options, effort: 0 }).defects.map(({ ending }) => ending),
  )
  yield* found
  const draw = planDrawer(runner.algorithm, options) as (seed: number) => Plan
  for (let seed = 0, spent = 0; seed < PLANS_MAX && spent < EVENTS; seed++) {
    try {
      const { failures, events } = runForFailures(runner, draw(seed))
      spent += events
      for (const failure of failures) {
        const { ending } = failure
        if (!isDefect(ending) || found.has(ending)) continue
        if (confirmFailure(runner, failure)?.ending !== ending) continue
        found.add(ending)
        yield ending
      }
    } catch (error) {
      if (!(error instanceof SimulationError)) throw error
      yield undefined
    }
  }
}

/** The searches that were finished, by their options: each defect of a lock tries the same settings. */
const finished = new WeakMap<AnyAlgorithm, Map<string, readonly SearchHit[]>>()

/** Each defect with the settings of this plan once, as it is found. */
export function* searchDefects(
  runner: Runner,
  { parameters, statedOptions: service = {}, workload }: Plan,
): Generator<SearchHit, void, void> {
  const { algorithm: lock } = runner
  const options = { parameters, service, ...settingsIn(workload) }
  const key = JSON.stringify(options)
  const hits: SearchHit[] = []
  for (const hit of finished.get(lock)?.get(key) ?? defectsWith(runner, options)) {
    hits.push(hit)
    yield hit
  }
  if (!runner.deadline.hasPassed()) finished.set(lock, new Map(finished.get(lock)).set(key, hits))
}
