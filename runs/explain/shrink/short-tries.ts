/** Gives up long tries: with a weaker plan, real code may stall and poll for hundreds of times as long as the run that is shrunk. */

import { isRealCode } from '#algorithms'
import { isLiveness } from '#checkers'
import type { Plan } from '../../engine/plan/plan.ts'
import type { Runner } from '../../engine/runner/runner.ts'
import { breaks } from './shrink-plan.ts'
import type { Fails } from './shrink-plan.ts'

/** A try may take so many times the events of the drawn run, and at least so many events. */
const TIMES = 4
const EVENTS_MIN = 3_000

/**
 * Whether a weaker plan is worth a whole run: it violates the guarantee about as soon as the drawn one. A wait shows only at its end, and
 * models are fast, so those always get one. A try that ends within the limit is recalled afterwards.
 */
export const failsAsSoonAs = (runner: Runner, guarantee: string, drawn: Plan): Fails => {
  if (!isRealCode(runner.algorithm) || isLiveness(guarantee)) return () => true
  const violates = breaks(runner, guarantee)
  const { events } = runner.run(drawn, 'facts', { checkers: [] }).result
  const eventsMax = Math.max(EVENTS_MIN, TIMES * events)
  return (plan) => plan.eventsMax <= eventsMax || violates({ ...plan, eventsMax })
}
