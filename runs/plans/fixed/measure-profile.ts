/** Measures the profile of a lock, by when a second client gets in. */

import { majorityOf } from '#sim'
import { LONG_WORK_LEASES, renewalsIn } from './lock-intent.ts'
import type { LockIntent, LockNature } from '../../engine/endings/failed-run.ts'
import { RACE_MS } from '../../engine/endings/hindrances.ts'
import { holdRecordsAt } from '../../engine/endings/hold-records.ts'
import type { HoldRecord } from '../../engine/endings/hold-records.ts'
import { given } from '../../engine/plan/defaults.ts'
import { effectOf } from '../../engine/requests/deciding-requests.ts'
import type { TracedRun } from '../../engine/requests/traced-requests.ts'
import { votersIn } from './call-requests.ts'
import type { LockProfile } from './profile.ts'
import { FIRST, SECOND } from './scene.ts'
import type { Scene, SceneTimes } from './scene.ts'

/** Runs a scene with a full trace. */
export type TraceScene = (scene: Scene) => TracedRun

/** The profile, with the runs from which the sweep takes its requests. */
export interface Measured {
  readonly profile: LockProfile
  readonly times: SceneTimes
  /** A brief job without a rival, and a long one. */
  readonly alone: TracedRun
  readonly long: TracedRun
}

/** A second client asks so often within a lease. That is the precision of the profile. */
const POLLS = 50

const SHORT_MAX_MS = 1_000

const holdOf = ({ facts }: TracedRun, client: string): HoldRecord | undefined =>
  [...holdRecordsAt(facts, Infinity).values()].find(
    (one) => one.client === client && one.enteredMs !== undefined,
  )

/** Two digits: a further request must not change a record. Less than a race is at once. */
const rounded = (ms: number): number => (ms < RACE_MS ? 0 : Number(ms.toPrecision(2)))

/** The time until the second client got in: null if never, undefined if the run was cut off. */
const entryAfter = (traced: TracedRun, sinceMs: number | undefined) => {
  const enteredMs = holdOf(traced, SECOND)?.enteredMs
  if (sinceMs === undefined) return undefined
  if (enteredMs !== undefined) return rounded(enteredMs - sinceMs)
  return traced.result.why === 'event-budget' ? undefined : null
}

/** Kills the holder. Its lease is over when its grant ends, even if the next client asks later. */
const killedAt = (trace: TraceScene, { leaseMs, readyMs }: SceneTimes, atMs: number) => {
  const at = Math.ceil(atMs)
  const traced = trace({
    scripts: [[{ atMs: readyMs, workMs: at + leaseMs / 2 }], [{ atMs: at + 5 }]],
    faults: [{ kind: 'crash', node: FIRST, at }],
    polls: POLLS,
  })
  const entryMs = entryAfter(traced, at)
  const { revoked, grantedMs } = holdOf(traced, FIRST) ?? {}
  const { realCode } = traced.result.algorithm
  // A holder that had no lock at that time shows nothing of the lease.
  if (
    realCode?.expiresOnServer === true &&
    (grantedMs === undefined || (revoked?.cause === 'request' && revoked.atMs < at))
  )
    return { entryMs, leaseMs: undefined }
  if (revoked === undefined) return { entryMs, leaseMs: entryMs }
  const isWithProcess = revoked.cause !== 'expired' && revoked.atMs - at < RACE_MS
  const lastedMs = Math.max(1, revoked.atMs - at + RACE_MS / 2)
  return { entryMs, leaseMs: isWithProcess ? 0 : Number(lastedMs.toPrecision(2)) }
}

const lossIn = (long: TracedRun) => {
  const { enteredMs = 0, toldMs = Infinity, releasingMs, isCrashed } = holdOf(long, FIRST) ?? {}
  const lostMs = Math.min(toldMs, holdOf(long, SECOND)?.enteredMs ?? Infinity)
  if (lostMs < (releasingMs ?? Infinity)) return rounded(lostMs - enteredMs)
  return releasingMs === undefined && isCrashed !== true ? undefined : null
}

const survivesMinority = (
  trace: TraceScene,
  { heldMs, leaseMs }: SceneTimes,
  voters: readonly string[],
) => {
  if (voters.length < 3) return undefined
  const down = { kind: 'crash', at: Math.ceil(heldMs), forMs: 2 * leaseMs } as const
  const faults = voters.slice(majorityOf(voters.length)).map((node) => ({ ...down, node }))
  const traced = trace({ scripts: [[{ atMs: heldMs + RACE_MS }]], faults, keepsData: true })
  return (holdOf(traced, FIRST)?.enteredMs ?? Infinity) < down.forMs
}

/** The profile; undefined if a client that is alone does not get the lock, or its work hangs. */
export const measureProfile = (
  trace: TraceScene,
  nature: LockNature,
  intent: LockIntent,
): Measured | undefined => {
  const { scaleMs: leaseMs, renewal, workMaxMs } = intent
  const shortMs = Math.round(Math.min(leaseMs / 10, workMaxMs / 2, SHORT_MAX_MS))
  // Some locks refuse until they are connected.
  const start = trace({ scripts: [[{ workMs: shortMs }]], polls: POLLS })
  const readyMs = Math.ceil(holdOf(start, FIRST)?.askedMs ?? 0)
  const brief = [{ atMs: readyMs, workMs: shortMs }]
  const alone = readyMs === 0 ? start : trace({ scripts: [brief], polls: POLLS })
  const { enteredMs, releasingMs = 0, left } = holdOf(alone, FIRST) ?? {}
  const hangs = releasingMs === 0 && alone.facts.some(({ kind }) => kind === 'work-blocked')
  if (enteredMs === undefined || hangs) return undefined
  const lasts = renewal !== 'none' || nature.carrier !== 'lease'
  const longWorkMs = Math.max(LONG_WORK_LEASES * leaseMs, intent.ownWorkMs)
  const usualMs = 0.7 * Math.min(leaseMs, workMaxMs)
  // In a semaphore, the copies of the first client take the other permits.
  const filled = alone.facts.findLast(({ kind, atMs }) => kind === 'granted' && atMs < releasingMs)
  const heldMs = (filled?.atMs ?? enteredMs) + RACE_MS / 2
  const times = {
    leaseMs,
    readyMs,
    heldMs,
    shortMs,
    usualMs,
    lasts,
    fullMs: lasts ? longWorkMs : 1.2 * usualMs,
  }

  trace({ scripts: [brief, [{ atMs: heldMs, workMs: shortMs }]] })
  const releasedMs = left?.atMs ?? releasingMs
  const released = trace({ scripts: [brief, [{ atMs: releasedMs + 5 }]], polls: POLLS })
  const long = trace({
    scripts: [[{ atMs: readyMs, workMs: longWorkMs }], [{ atMs: heldMs, workMs: shortMs }]],
    polls: POLLS / 2,
  })
  const killed = killedAt(trace, times, heldMs)
  const renewals = renewal === 'none' ? [] : renewalsIn(long)
  const first =
    renewals.find((one) => effectOf(one) !== 'none') ?? (nature.renews ? renewals[0] : undefined)
  const profile = given({
    firstLeaseMs: alone.result.algorithm.realCode?.measuredLeaseMs ?? killed.leaseMs,
    renewedLeaseMs: first && killedAt(trace, times, first.atMs + RACE_MS / 2).leaseMs,
    renewsAfterMs: first && rounded(first.atMs - enteredMs),
    lostAfterMs: lossIn(long),
    afterReleaseMs: entryAfter(released, releasedMs),
    afterCrashMs: killed.entryMs,
    survivesMinority: survivesMinority(trace, times, votersIn(alone, readyMs)),
    takesLost: alone.result.algorithm.realCode?.takesLost,
  })
  return { profile: { ...profile, longWorkMs }, times, alone, long }
}
