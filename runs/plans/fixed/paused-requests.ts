/** Plans that pause a client right before each request of its first acquire, and before that returns. */

import type { AnyAlgorithm } from '#algorithms'
import type { Plan } from '../../engine/plan/plan.ts'
import { isUpkeep } from '../../engine/requests/message-rows.ts'
import { tryTrial } from '../../engine/run/trial.ts'

const PAUSED = 'client-1'

/** An acquire that polls repeats itself. */
const REQUESTS_MAX = 12

/** One plan for each of these moments and each time at which the pause ends. */
export const pausedAtRequests = (
  lock: AnyAlgorithm,
  plan: Plan,
  endsMs: readonly number[],
): readonly Plan[] => {
  const moments = new Map<number, number>()
  let lastStep = 0
  let stage: 'before' | 'asking' | 'after' = 'before'
  tryTrial(lock, plan, {
    lines: 'none',
    until: () => stage === 'after',
    step(node, step) {
      if (node === PAUSED) lastStep = step
    },
    record(event) {
      if (event.node !== PAUSED || stage === 'after') return
      if (event.kind === 'acquiring') stage = 'asking'
      if (stage !== 'asking') return
      if (event.kind === 'granted' || event.kind === 'denied') stage = 'after'
      if (stage === 'after' || (event.kind === 'request-sent' && !isUpkeep(event.body)))
        moments.set(lastStep, event.atMs)
    },
  })
  return [...moments].slice(0, REQUESTS_MAX).flatMap(([step, atMs]) =>
    endsMs
      .filter((endMs) => endMs > atMs)
      .map((endMs) => ({
        ...plan,
        faults: [
          {
            kind: 'pause',
            node: PAUSED,
            at: { node: PAUSED, step },
            forMs: Math.ceil(endMs - atMs),
          } as const,
        ],
      })),
  )
}
