/** dead-holder: if the holder dies or can no longer release the lock, the lock becomes free by itself. */

import { roundedDuration } from '../../plan/fault-words.ts'
import { byTheEnd, isStoppingAt } from '../failed-run.ts'
import type { FailedRun } from '../failed-run.ts'
import { HINTS } from '../hints.ts'
import { wasHindered } from '../kept-grant.ts'
import { ownRequests } from './rule.ts'
import type { Rule } from './rule.ts'

const leftText = (
  { cutOffMs, measured }: FailedRun,
  client: string,
  endMs: number | undefined,
): string => {
  const lock = `the lock that ${client} leaves behind`
  if (endMs !== undefined) return `${lock} keeps the others out until ${roundedDuration(endMs)}`
  // A connection may still be found dead after the end of the run.
  return cutOffMs === undefined || measured.carrier === 'nothing'
    ? `nothing ends ${lock}`
    : `${lock} is still there ${byTheEnd(cutOffMs)}`
}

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
      const text = leftText(run, client, endMs)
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
