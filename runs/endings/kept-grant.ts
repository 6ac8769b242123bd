/** Why nobody got in: which grant the servers kept although no client used it, and why. */

import type { Witness } from '#checkers'
import { endingBy } from './endings.ts'
import type { Ending, WayName } from './endings.ts'
import { hindrancesOf } from './hindrances.ts'
import { holdRecordsAt, isGranted } from './hold-records.ts'
import type { HoldRecord } from './hold-records.ts'
import type { FailedRun } from './lost-grant.ts'
import { isStoppingAt } from './stopped-hold.ts'

const NOT_RELEASED = {
  ok: 'still-counted',
  'not-held': 'release-missed',
  unknown: 'release-failed',
} as const

/** Why the servers kept the grant of a hold that no client used. */
const whyKept = (run: FailedRun, hold: HoldRecord): WayName => {
  const { nature } = run
  const { client, askedMs, left, isCrashed = false } = hold
  const isHindered = hindrancesOf(run, client, askedMs, left?.atMs ?? Infinity).length > 0
  if (nature.carrier === 'connection' && isCrashed) return 'dead-connection'
  if (nature.carrier === 'connection' && isHindered) return 'half-open'
  const isStopping = left !== undefined && isStoppingAt(run, client, left.atMs)
  if (nature.carrier === 'nothing' && (isHindered || isStopping)) return 'no-lease'
  if (isCrashed && left?.kind !== 'released') {
    return nature.carrier === 'lease' ? 'outlives-lease' : 'no-lease'
  }
  if (left?.kind === 'released') return NOT_RELEASED[left.outcome]
  return hold.releasingMs === undefined ? 'attempt-left-it' : 'release-failed'
}

/** The checker counts a wait from when a message is held up. Counted from its arrival, the wait may be allowed. */
const isDelayedOnly = ({ plan, spans }: FailedRun, endMs: number): boolean => {
  const arrivals = spans.flatMap(({ what, overAfterMs, fromMs, toMs }) =>
    what === 'messages' && overAfterMs !== undefined && toMs > fromMs ? [toMs] : [],
  )
  return arrivals.length > 0 && endMs - Math.max(...arrivals) < plan.progressWithinMs
}

/** The hold that had its grant in the middle of a wait. At its end, the servers may have granted the lock to the next one. */
const blockerOf = ({ plan, facts }: FailedRun, endMs: number): HoldRecord | undefined => {
  const atMs = endMs - plan.progressWithinMs / 2
  const name = [...holdRecordsAt(facts, atMs).values()].find(isGranted)?.name
  return name === undefined ? undefined : holdRecordsAt(facts, endMs).get(name)
}

/** Why clients waited for too long. */
export const whyBlocked = (run: FailedRun, { events }: Witness): Ending => {
  const waitingMs = Math.max(...events.map(({ atMs }) => atMs))
  const grantMs = run.facts.find(({ kind, atMs }) => kind === 'granted' && atMs >= waitingMs)?.atMs
  if (isDelayedOnly(run, grantMs ?? run.plan.horizonMs)) return endingBy('slow-takeover')
  const hold = blockerOf(run, grantMs ?? Infinity)
  if (hold === undefined)
    return endingBy(run.whyUnused?.(grantMs !== undefined) ?? 'nobody-gets-it')
  const { client, prolongedBy: by, isCrashed = false } = hold
  if (by !== undefined) return endingBy('renews-other', { client, by })
  const hasExpired = grantMs !== undefined && isCrashed && run.nature.carrier === 'lease'
  return endingBy(hasExpired ? 'slow-takeover' : whyKept(run, hold), { client })
}
