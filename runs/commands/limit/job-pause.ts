/** A run of the sweep in which a job is paused, with the two times that the search for the shortest pause changes. */

import type { Operation } from '#algorithms'
import { FIRST } from '../../plans/systematic/scene.ts'
import type { ScenarioPlan } from '../../engine/plan/plan.ts'
import type { PauseKind } from './pause-answer.ts'

export interface JobPause {
  readonly scene: ScenarioPlan
  /** When the paused job begins. */
  readonly beganMs: number
  readonly ms: number
  /** How much later the other jobs begin. */
  readonly rivalsMs: number
}

/** The pause of the first client in a scene; undefined if it has none. */
export const jobPauseIn = ({ observed }: Operation, scene: ScenarioPlan): JobPause | undefined => {
  const pause = scene.faults?.find((one) => one.kind === 'pause' && one.node === FIRST)
  if (pause?.kind !== 'pause') return undefined
  const [own = [], rival = []] = scene.workload?.scripts ?? []
  const beganMs = Math.ceil(observed.jobs[own.length - 1]?.beganMs ?? 0)
  return { scene, beganMs, ms: pause.forMs, rivalsMs: (rival[0]?.atMs ?? 0) - beganMs }
}

/** The scene with these times. No other job is paused for longer than the first. */
export const sceneOf = (
  { scene, beganMs, ms, rivalsMs }: JobPause,
  kind: PauseKind,
): ScenarioPlan => {
  const [own = [], ...rivals] = scene.workload?.scripts ?? []
  const scripts = [own, ...rivals.map((turns) => turns.with(0, { atMs: beganMs + rivalsMs }))]
  const faults = (ms === 0 ? [] : (scene.faults ?? [])).map((one) =>
    one.kind === 'pause'
      ? { ...one, kind, forMs: one.node === FIRST ? ms : Math.min(ms, one.forMs) }
      : one,
  )
  return { ...scene, workload: { ...scene.workload, scripts }, faults }
}

/** A pause of another length, whose rivals begin as long before its end as they did. */
export const resized = (pause: JobPause, ms: number): JobPause => ({
  ...pause,
  ms,
  rivalsMs: Math.max(1, pause.rivalsMs + ms - pause.ms),
})

/** Bisects for the least whole number that fails, given one that does. */
const leastFailing = (most: number, fails: (ms: number) => boolean): number => {
  if (fails(0)) return 0
  let [held, failed] = [0, Math.ceil(most)]
  while (failed - held > 1) {
    const middle = Math.floor((held + failed) / 2)
    if (fails(middle)) failed = middle
    else held = middle
  }
  return failed
}

/** Moves the rivals and the end of a harmful pause together, until they come as the lease ends. Then it moves only the end. */
export const shortened = (pause: JobPause, fails: (pause: JobPause) => boolean): JobPause => {
  const early = resized(
    pause,
    leastFailing(pause.ms, (ms) => fails(resized(pause, ms))),
  )
  return { ...early, ms: leastFailing(early.ms, (ms) => fails({ ...early, ms })) }
}

/** The times at which a scene may beat the shortest pause so far: with earlier rivals, or with an earlier end. */
export const challengersOf = (pause: JobPause, best: JobPause): readonly JobPause[] => {
  const earlierMs = pause.ms - pause.rivalsMs + best.rivalsMs - 1
  return [
    { ...pause, ms: best.ms - 1, rivalsMs: best.rivalsMs },
    resized(pause, best.ms - 1),
    ...(best.rivalsMs > 1 && earlierMs >= best.ms ? [resized(pause, earlierMs)] : []),
  ]
}
