/** The scenes in which work fails, or many jobs share a process. They need no fault. */

import type { AnyAlgorithm } from '#algorithms'
import { WORK_FAILURES } from '../../engine/plan/plan.ts'
import type { TraceScene } from './measure-profile.ts'
import type { Scene, SceneTimes } from './scene.ts'
import type { TracedRun } from '../../engine/requests/traced-requests.ts'

/** The work throws. What it leaves behind meets the next client, and the next job of its own. */
export function* failureScenes(times: SceneTimes, { workControl }: AnyAlgorithm): Generator<Scene> {
  // With `acquire` and `release`, it is locksim that releases the lock.
  if (workControl?.fail === undefined) return
  const { leaseMs, readyMs: atMs, heldMs, shortMs, usualMs, fullMs } = times
  for (const fails of WORK_FAILURES) {
    const later = { atMs: heldMs + usualMs + fullMs + leaseMs, workMs: shortMs }
    yield {
      scripts: [[{ atMs, workMs: usualMs / 2, fails }, later], [{ atMs: heldMs, workMs: fullMs }]],
    }
  }
  // Each failure may take a connection out of a pool.
  const failing = Array.from({ length: MANY_HOLDS }, () => ({ fails: WORK_FAILURES[0] }))
  yield { scripts: [[...failing, {}]] }
}

/** More than a pool has connections by default. */
export const MANY_HOLDS = 12
/** PostgreSQL accepts 100 connections by default. */
const CROWDS = [MANY_HOLDS, 32, 96]

/** The number of jobs that have got a connection and still use it when the first work ends. */
const connectedIn = ({ facts, requests }: TracedRun): number => {
  const endMs = facts.find(({ kind }) => kind === 'releasing' || kind === 'denied')?.atMs ?? 0
  const isRefused = facts.some(({ kind, atMs }) => kind === 'denied' && atMs === endMs)
  return isRefused
    ? 0
    : new Set(requests.flatMap(({ atMs, hold }) => (atMs < endMs ? hold : []))).size
}

/** Runs more and more jobs at once in one process, until they have fewer connections than jobs. */
export const traceCrowds = (
  { readyMs }: SceneTimes,
  lock: AnyAlgorithm,
  trace: TraceScene,
): void => {
  if (lock.isRealCode !== true || lock.sharesProcess !== true) return
  for (const length of CROWDS) {
    const scripts = Array.from({ length }, () => [{ atMs: readyMs, workMs: 10, once: true }])
    const traced = trace({ scripts, isCrowded: true })
    // Clients of Redis share one connection.
    if (!('sql' in lock.needs) || connectedIn(traced) < length) return
  }
}
