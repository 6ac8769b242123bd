/** dead-holder: the lock of a client that is dead, or can no longer release it, ends by itself. */

import { isStoppingAt } from '../failed-run.ts'
import { HINTS } from '../hints.ts'
import { wasHindered } from '../kept-grant.ts'
import { ownRequests } from './rule.ts'
import type { Rule } from './rule.ts'

export const deadHolder: Rule = {
  name: 'dead-holder',
  demand: 'the lock of a dead client must end by itself',
  longWait(run, { blocker, endMs }) {
    if (blocker === undefined) return undefined
    const { carrier } = run.measured
    const { client, left, enteredMs, renewedMs = 0, isCrashed = false } = blocker
    const isStopping = left !== undefined && isStoppingAt(run, client, left.atMs)
    const isGone =
      (isCrashed && left?.kind !== 'released') ||
      (carrier === 'nothing' && (wasHindered(run, blocker) || isStopping))
    if (!isGone) return undefined
    const stage = carrier === 'lease' && renewedMs > (enteredMs ?? Infinity) ? 'work' : 'acquire'
    const found = { name: 'never-expires', ...ownRequests(blocker, stage, endMs) } as const
    if (carrier !== 'lease') {
      const text = `nothing ends the lock that ${client} leaves behind`
      return {
        ...found,
        way: 'no-lease',
        text,
        hint: HINTS.expire,
      }
    }
    const text = `the lock of ${client} outlives its lease after a crash`
    return { ...found, way: 'outlives-lease', text }
  },
}
