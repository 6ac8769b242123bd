/** The moves at the end of an attempt: who asks next, and when. */

import type { AttemptSite } from '../search/sites.ts'
import { amend, arrive, followWith, leaf, MANY_HOLDS, moveOf } from './move.ts'
import type { Move, ParentRun } from './move.ts'

export function* endMoves(
  attempt: AttemptSite,
  { times, sites, scene }: ParentRun,
): Generator<Move> {
  const { leaseMs, shortMs, usualMs, fullMs, idleMs } = times
  const { left, enteredMs, job } = attempt
  const lastMs = Math.max(...sites.attempts.map((one) => one.left?.atMs ?? one.askedMs))
  /** An earlier attempt must leave nothing that harms a later one of the same client. */
  const againAt = (atMs: number) => [
    followWith(attempt, { atMs, workMs: fullMs }),
    arrive({ atMs: atMs + usualMs / 2 }),
  ]
  yield moveOf('after-expiry', 4, arrive({ atMs: lastMs + 3 * leaseMs, workMs: shortMs }))
  if (left === undefined || (enteredMs === undefined && job.once !== true)) return
  yield moveOf('again-now', 1, ...againAt(left.atMs))
  yield moveOf('again-later', 2, ...againAt(lastMs + 0.4 * leaseMs))
  yield leaf(moveOf('after-timeouts', 8, ...againAt(lastMs + idleMs)))
  const many = Array.from({ length: MANY_HOLDS - 1 }, () => ({}))
  yield leaf(moveOf('again-often', 8, followWith(attempt, ...many)))
  if (scene.faults !== undefined) return
  const next = arrive({ atMs: left.atMs + 2 * shortMs, workMs: shortMs })
  yield leaf(moveOf('same-tick', 5, amend({ isHasty: true }), followWith(attempt, {}), next))
}
