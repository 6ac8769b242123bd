/** The defects of a lock in some drawn plans, to see whether another setting really repairs it. */

import type { AnyAlgorithm } from '#algorithms'
import { SimulationError } from '#sim'
import { planDrawer } from '../draw/draw.ts'
import type { Plan } from '../plan/plan.ts'
import { isDefect } from '../endings/endings.ts'
import type { EndingName } from '../endings/endings.ts'
import { settingsIn } from '../plan/workload-settings.ts'
import { confirmFailure, runForFailures } from './hold-failures.ts'

/** Plans are drawn until their runs had so many events: some hundred plans, in about a second. */
const EVENTS = 400_000
const PLANS_MAX = 1_000

/** Each defect with the settings of this plan once, as it is found. `undefined` stands for a run in which the lock's own code failed. */
export function* searchDefects(
  lock: AnyAlgorithm,
  { parameters, statedOptions: service = {}, workload }: Plan,
): Generator<EndingName | undefined, void, void> {
  const draw = planDrawer(lock, { parameters, service, ...settingsIn(workload) }) as (
    seed: number,
  ) => Plan
  const found = new Set<EndingName>()
  for (let seed = 0, spent = 0; seed < PLANS_MAX && spent < EVENTS; seed++) {
    try {
      const { failures, events } = runForFailures(lock, draw(seed))
      spent += events
      for (const failure of failures) {
        const { ending } = failure
        if (!isDefect(ending) || found.has(ending)) continue
        if (confirmFailure(lock, failure)?.ending !== ending) continue
        found.add(ending)
        yield ending
      }
    } catch (error) {
      if (!(error instanceof SimulationError)) throw error
      yield undefined
    }
  }
}
