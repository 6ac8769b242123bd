/** Turns a search into its result: the harmful pause in words, or why the runs show nothing. */

import type { Verdict } from '#checkers'
import type { FactEvent } from '#sim'
import { harmOf } from '../../explain/shrink/cause.ts'
import type { BreakingPause, PauseFinding } from './pause-answer.ts'
import type { PauseRuns } from './pause-runs.ts'
import type { HarmfulPause } from './shortest-pause.ts'

/** The share of a lease that does not count when times are compared with it: servers round, and messages take time. */
const SLACK = 0.1

/** The facts about the hold that lost the lock during its work, and when the next hold began. */
const grantsIn = ({ witness }: Verdict, facts: readonly FactEvent[]) => {
  const holds = (witness?.events ?? []).flatMap((event) => ('hold' in event ? [event.hold] : []))
  const ofHolds = facts.filter((fact) => 'hold' in fact && holds.includes(fact.hold))
  const [first, next] = ofHolds.filter((fact) => fact.kind === 'granted')
  const ofFirst = ofHolds.filter((fact) => 'hold' in fact && fact.hold === first?.hold)
  return { ofFirst, nextMs: next?.atMs ?? Infinity }
}

/** How the lock got from one client to another. */
const handOver = (
  runs: PauseRuns,
  harmful: HarmfulPause,
  { ofFirst, nextMs }: ReturnType<typeof grantsIn>,
): Pick<BreakingPause, 'how' | 'told' | 'renewedLeaseMs'> => {
  const { leaseMs, renews } = runs.setup
  const { pauseMs, workMs, moment } = harmful
  const grantedMs = ofFirst.find(({ kind }) => kind.endsWith('granted'))?.atMs ?? nextMs
  const revoked = ofFirst.find((fact) => fact.kind === 'service-revoked')
  if (revoked === undefined || revoked.atMs > nextMs) return { how: 'other' }
  const mostOfLeaseMs = (1 - SLACK) * leaseMs
  // Some locks let another client end a lease.
  if (revoked.cause !== 'expired' && nextMs - grantedMs < mostOfLeaseMs) return { how: 'other' }
  const usedMs = renews ? runs.renewalMs : workMs
  if (pauseMs === 0 || usedMs + pauseMs >= mostOfLeaseMs) return { how: 'expired' }
  const renewedMs = ofFirst.findLast(
    ({ kind, atMs }) => kind === 'service-renewed' && atMs < revoked.atMs,
  )?.atMs
  const renewedLeaseMs = Number((revoked.atMs - (renewedMs ?? -Infinity)).toPrecision(3))
  if (renewedLeaseMs < mostOfLeaseMs) return { how: 'expired', renewedLeaseMs }
  const hasRunOut = renews && usedMs + nextMs - (moment?.atMs ?? 0) >= mostOfLeaseMs
  const told = ofFirst.find((fact) => fact.kind === 'lost')?.why
  return hasRunOut ? { how: 'given-up', told } : { how: 'cut-short' }
}

const explained = (runs: PauseRuns, harmful: HarmfulPause): BreakingPause => {
  const { pauseMs, moment } = harmful
  const facts: FactEvent[] = []
  const plan = runs.planAt(harmful, pauseMs)
  const verdict = runs.verdictOf(plan, { fact: (fact) => facts.push(fact) })
  return {
    ms: pauseMs,
    action: pauseMs === 0 ? undefined : moment?.action,
    harm: harmOf(verdict),
    ...handOver(runs, harmful, grantsIn(verdict, facts)),
    plan,
  }
}

const whyUntested = (runs: PauseRuns, harmful: HarmfulPause | undefined): string | undefined => {
  if (runs.isCutOff) {
    return 'the search reached its limit of events; try less work, a shorter TTL or shorter pauses'
  }
  if (harmful !== undefined || runs.hasHeld) return undefined
  if (runs.holdersMax === 0) return 'no client got the lock'
  return runs.holdersMax === 1
    ? 'no second client got the lock'
    : 'no run had two clients that competed and used the store'
}

/** The result of a search that has ended with this pause, or with none. */
export const findingOf = (runs: PauseRuns, harmful: HarmfulPause | undefined): PauseFinding => {
  const { leaseMs, renews, workMs, longestMs } = runs.setup
  return {
    leaseMs,
    renews,
    workMs,
    longestMs,
    shortest: harmful && explained(runs, harmful),
    untested: whyUntested(runs, harmful),
    moments: runs.moments,
  }
}
