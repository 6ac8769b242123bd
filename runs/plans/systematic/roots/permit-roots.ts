/** The roots of a semaphore in which its holders differ. In all others, copies of one client take all permits. */

import { progressOf } from '../../random/draw.ts'
import { RACE_MS } from '../../../engine/endings/hindrances.ts'
import type { LockSetup } from '../../../engine/plan/lock-setup.ts'
import type { ScriptTurn } from '../../../engine/plan/plan.ts'
import type { SearchedLock } from '../moves/move.ts'
import { FIRST } from '../scene.ts'
import type { Scene, SceneTimes } from '../scene.ts'
import type { SearchRoot } from './root.ts'

/** A race for the last permit, a release beside other holders, and a dead holder among live ones. */
function* permitScenes(times: SceneTimes, setup: LockSetup): Generator<Scene> {
  const { permits } = setup.algorithm.realCode?.observed.semaphore ?? {}
  if (permits === undefined) return
  const { leaseMs, readyMs, heldMs, shortMs, usualMs } = times
  const inTurn = (length: number, fromMs: number): ScriptTurn[][] =>
    Array.from({ length }, (_, index) => [
      { atMs: fromMs + (index * RACE_MS) / 2, workMs: usualMs },
    ])
  const others = inTurn(permits - 1, readyMs)
  const atMs = heldMs + permits * RACE_MS
  const last = [{ atMs, workMs: shortMs }]
  yield { isComplete: true, scripts: inTurn(permits + 1, readyMs) }
  yield { isComplete: true, scripts: [...others, last, last] }
  yield { isComplete: true, scripts: [...others, last, ...inTurn(2, atMs + 2 * shortMs)] }

  // A client that keeps coming may keep the key alive, and with it the permit of the dead one.
  const visits = Math.ceil(progressOf(setup, leaseMs) / usualMs) + 1
  const regular = Array.from({ length: visits }, (_, index) => ({
    atMs: heldMs + index * usualMs,
  }))
  yield {
    isComplete: true,
    scripts: [[{ atMs: readyMs }], regular, ...inTurn(permits, heldMs + visits * usualMs)],
    faults: [{ kind: 'crash', node: FIRST, at: { node: FIRST, event: 'granted' } }],
  }
}

export const permitRoots = ({ times, setup }: SearchedLock): readonly SearchRoot[] =>
  [...permitScenes(times, setup)].map((scene) => ({
    name: 'permits',
    scene,
    ...(scene.faults === undefined && { first: {} }),
  }))
