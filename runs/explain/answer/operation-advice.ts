/** The advice on a failure of an operation, from its run and from the same jobs without faults. */

import type { Operation } from '#algorithms'
import { isLiveness } from '#checkers'
import type { Ending, Repair } from '../../engine/endings/endings.ts'
import { jobScene, planJobScene } from '../../plans/systematic/operation/job-scenes.ts'
import type { Plan } from '../../engine/plan/plan.ts'
import { jobsIn } from '../../engine/requests/job-requests.ts'
import type { Runner } from '../../engine/runner/runner.ts'

/** Work that a job has not awaited ends before the next job begins, so that its requests count as its own. */
const APART_MS = 1_000

export const adviseOperation = (
  runner: Runner,
  guarantee: string,
  plan: Plan,
  { name, forgetsUnknown }: Ending,
): Repair => {
  const operation = runner.algorithm as Operation
  const eventsOf = (one: Plan) => runner.run(one, 'trace', { lines: 'none' }).events
  const events = eventsOf(plan)
  const scene = jobScene(Math.max(1, jobsIn(events).length), [])
  const calm = { ...scene, workload: { ...scene.workload, thinkMs: APART_MS } }
  return operation.repairOf({
    ending: name,
    isStuck: isLiveness(guarantee),
    forgetsUnknown: forgetsUnknown === true,
    events,
    calmEvents: eventsOf(planJobScene(operation, calm, plan.statedOptions ?? {})),
  })
}
