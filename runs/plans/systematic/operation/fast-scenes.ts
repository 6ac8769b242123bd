/** The scenes with a network as fast as that within one machine, so that successive writes fall into the same millisecond. */

import type { Operation } from '#algorithms'
import { timesIn } from '../../../engine/requests/shared-time.ts'
import { busyScene } from './job-scenes.ts'
import type { JobScenes } from './job-scenes.ts'

/** The shortest step of simulated time. */
const STEP_MS = 0.125

/** Whether a collision happens depends on where in its millisecond a write falls, so the scene is repeated with other latencies. */
const SEEDS = 8

/** Enough for `setup`, after which the times of jobs begin. */
const SETUP_MS = 5_000

/** A time with microseconds. */
const FINE_TIME = /:\d\d\.\d{3}(?!000)\d|\b17\d{11}\.?\d/

/** Where a time can decide something: in SQL, only as a version or a cursor. */
const decidingPartOf = ({ to, text }: { readonly to: string; readonly text: string }): string =>
  to.startsWith('database') ? (/(?: where |…).*/i.exec(text)?.[0] ?? '') : text

export function* fastScenes({ observed }: Operation): JobScenes {
  const network = (minMs: number) => ({ latencyMs: { minMs, maxMs: STEP_MS } })
  yield { ...busyScene(0, [], 2), network: network(STEP_MS) }
  const parts = observed.jobs.flatMap(({ requests }) => requests.map(decidingPartOf))
  // Only times that the jobs have just read from a clock can collide.
  const endMs = (observed.jobs.at(-1)?.beganMs ?? 0) + observed.jobMs + SETUP_MS
  if (parts.flatMap(timesIn).every((ms) => ms > endMs)) return
  // A round trip that takes no time would give two writes the same microsecond, which no real one does.
  const minMs = parts.some((text) => FINE_TIME.test(text)) ? STEP_MS : 0
  for (let seed = 0; seed < SEEDS; seed++)
    yield { ...busyScene(0, [], 3), seed, network: network(minMs) }
}
