/** The published timelines as roots without children. With them, a limit of a model gets the story that people know. */

import type { AnyAlgorithm } from '#algorithms'
import type { EndingName } from '../../../engine/endings/endings.ts'
import { drawPlan } from '../../random/draw.ts'
import { overridesIn, planScenario, scenarioNamed } from '../../scenarios/index.ts'
import type { ClassOverrides } from '../../scenarios/index.ts'
import { fixedEventsOf } from '../scene.ts'
import type { FixedRun } from '../search/fixed-run.ts'

const TIMELINES: readonly (readonly [scenario: string, seeks: EndingName])[] = [
  ['gc-pause', 'late'],
  ['late-write', 'late'],
  ['crash-restart', 'forgets'],
  ['failover', 'failover'],
  ['clock-jump', 'clock'],
]

/** A timeline lasts for so many of the longest allowed waits. */
const HORIZON_WAITS = 3

export const timelineRuns = (lock: AnyAlgorithm, options: ClassOverrides): readonly FixedRun[] => {
  const overrides = overridesIn(options)
  // Clients may wait for as long as in the random runs.
  const { progressWithinMs } = drawPlan(lock, 0, overrides)
  const bounds = {
    progressWithinMs,
    horizonMs: HORIZON_WAITS * progressWithinMs,
    eventsMax: fixedEventsOf(lock),
  }
  return TIMELINES.flatMap(([name, seeks]) => {
    const plan = planScenario(scenarioNamed(name), lock, 0, overrides)
    return 'skip' in plan ? [] : { plan: { ...plan, ...bounds }, seeks }
  })
}
