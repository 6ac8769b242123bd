/** Work that hangs in a run without faults: a deadlock, although its client is alive. */

import type { FactEvent } from '#sim'
import type { RunEnd, Witness } from './checker.ts'
import { inMs } from './words.ts'

/** The first work that was blocked until its timeout, or to the end of the run and for longer than the bound. */
export const blockedWorkIn = (
  facts: readonly FactEvent[],
  end: RunEnd,
  boundMs: number,
): Witness | undefined => {
  for (const blocked of facts) {
    if (blocked.kind !== 'work-blocked') continue
    const { node, hold, on, timedOut, atMs } = blocked
    const hasEnded = facts.some(
      (one) =>
        one.node === node &&
        one.atMs >= atMs &&
        (one.kind === 'releasing' || one.kind === 'crashed'),
    )
    if (!timedOut && (hasEnded || (end.idle !== true && end.atMs - atMs < boundMs))) continue
    const grants = facts.filter((one) => one.kind === 'granted' && one.hold === hold)
    return {
      events: [...grants, blocked],
      proof: [
        ...grants.map((grant) => `${node} got the lock at ${inMs(grant.atMs)}.`),
        `The work of ${node} waited for ${on} until ${timedOut ? 'its timeout' : 'the end of the run'}.`,
      ],
    }
  }
  return undefined
}
