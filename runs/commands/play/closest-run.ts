/** The closest run that did not fail, as it is shown below the run that did. */

import type { AnyAlgorithm } from '#algorithms'
import { Runner } from '../../engine/runner/runner.ts'
import { withAnswer } from '../../explain/answer/run-answer.ts'
import { closestHeld } from '../../explain/shrink/closest.ts'
import type { Closest } from '../../explain/shrink/closest.ts'
import { firstDifferenceMs } from '../../explain/story/first-difference.ts'
import type { PictureInput } from '../../explain/story/picture/picture.ts'
import { pictureOf } from './run-page.ts'
import type { ClosestRun } from './run-page.ts'

/** The closest run, once it is found. */
export const closestRunFrom = (
  { asked, events }: PictureInput,
  { plan, difference }: Closest,
  algorithm: AnyAlgorithm,
): ClosestRun => {
  const other = new Runner(algorithm).run(plan, 'trace')
  const differsFromMs = firstDifferenceMs(events, other.events)
  // Without the lock, the picture needs no further runs. They would only improve its headline, which is not shown.
  const { algorithm: _lock, ...result } = other.result
  return {
    picture: pictureOf({ ...result, events: other.events, asked }),
    difference,
    ...(differsFromMs === undefined ? {} : { firstDifferenceMs: differsFromMs }),
  }
}

/** The closest run without the main violation of this one; undefined if nothing was violated, or no similar run holds the guarantee. */
export const closestRunOf = (
  input: PictureInput,
  algorithm: AnyAlgorithm,
): ClosestRun | undefined => {
  const [violated] = withAnswer(input, { effort: 'none' }).answer.findings
  if (violated === undefined) return undefined
  const closest = closestHeld(algorithm, input.plan, violated.guarantee)
  return closest && closestRunFrom(input, closest, algorithm)
}
