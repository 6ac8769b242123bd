/** One run for an interactive page: a plan or the options of `locksim run` in, everything that the page shows out. */

import { withAnswer } from '../../explain/answer/run-answer.ts'
import { planFor } from '../../plans/random/request.ts'
import { InputError } from '../../engine/plan/errors.ts'
import { parsePlan } from '../../engine/plan/plan.ts'
import type { Plan } from '../../engine/plan/plan.ts'
import { repeatLine, situationIn } from '../../engine/plan/repeat.ts'
import type { RunRequest } from '../../engine/plan/repeat.ts'
import { algorithmNamed } from '../../engine/plan/resolve.ts'
import type { ExitCode } from '../../engine/run/outcome.ts'
import { runInspected } from '../../explain/story/inspected.ts'
import { runPageOf } from './run-page.ts'
import type { RunPage } from './run-page.ts'
import { controlsOf } from './controls.ts'
import type { Controls } from './controls.ts'
import { EVENTS_MAX, refuseCutRun, refuseLargePlan } from './limits.ts'

/** Options of a run, as `locksim run` has them. */
export interface PlayRequest extends Omit<RunRequest, 'plan'> {
  readonly lock: string
}

/** What to run: a plan, which may come from anywhere, or a request. */
export type Played = { readonly plan: unknown } | { readonly request: PlayRequest }

/** A run with everything that an interactive page shows. */
export interface PlayedRun extends RunPage {
  readonly hash: string
  readonly exitCode: ExitCode
  readonly controls: Controls
}

const planOf = (played: Played): { readonly plan: Plan; readonly repeat?: string } => {
  if ('plan' in played) return { plan: parsePlan(played.plan) }
  const { lock, ...request } = played.request
  const algorithm = algorithmNamed(lock)
  const plan = planFor(algorithm, request)
  if ('skip' in plan) {
    throw new InputError(`${situationIn(request)} does not apply to ${lock}: ${plan.skip}`)
  }
  return { plan, repeat: repeatLine(plan, request) }
}

/**
 * Runs it.
 *
 * @param isDraft whether the plan will change in a moment, so that a large run needs no repair
 * @throws InputError for a plan that is not valid, or too large for a page
 * @throws SimulationError if the lock's own code broke the rules of the simulation
 */
export const playRun = (played: Played, isDraft = false): PlayedRun => {
  const { plan, repeat } = planOf(played)
  refuseLargePlan(plan)
  const algorithm = algorithmNamed(plan.algorithm)
  const eventsMax = Math.min(plan.eventsMax, EVENTS_MAX)
  const { result, shown } = runInspected(algorithm, { ...plan, eventsMax })
  refuseCutRun(plan, result.why)
  const { setup, hash, landed } = result
  // A repair takes some twenty runs. Small drafts get it too, so that the page does not jump.
  const effort = isDraft && result.events > EVENTS_MAX / 20 ? 'none' : 'repair'
  const answered = withAnswer({ ...result, ...shown, plan }, { effort })
  return {
    ...runPageOf(answered, { repeat }),
    hash,
    exitCode: answered.answer.exitCode,
    controls: controlsOf(algorithm, plan, setup, landed),
  }
}
