/** Measures the profile of a lock, by when a second client gets in. */

import { givesOf } from '#algorithms'
import { majorityOf } from '#sim'
import { LONG_WORK_LEASES, renewalsIn } from '../../engine/runner/measure-lock.ts'
import { RACE_MS } from '../../engine/endings/hindrances.ts'
import { holdRecordsAt } from '../../engine/endings/hold-records.ts'
import type { HoldRecord } from '../../engine/endings/hold-records.ts'
import { given } from '../../engine/plan/defaults.ts'
import type { LockSetup, MeasuredLock } from '../../engine/plan/lock-setup.ts'
import { hasOwnService, isPlainLock, workMaxMsOf } from '../../engine/plan/lock-setup.ts'
import { effectOf } from '../../engine/requests/deciding-requests.ts'
import type { TracedRun } from '../../engine/requests/traced-requests.ts'
import { AIMED } from '../../engine/workloads/aimed-faults.ts'
import type { LockProfile } from './profile.ts'
import { declaredTimes, FIRST, SECOND } from './scene.ts'
import type { Scene, SceneTimes } from './scene.ts'

/** Runs a scene with a full trace. */
type TraceScene = (scene: Scene) => TracedRun

/** When a read/write lock gives shared grants: to clients that are `asked` to read, by its `own` choice, or `never`. */
export type Sharing = 'asked' | 'own' | 'never'

/** What the roots of the search depend on, as clients show it that do not compete. */
export interface SeenAlone {
  /** The servers that vote on a free lock, and all that get any request. */
  readonly voters: readonly string[]
  readonly asked: readonly string[]
  /** Undefined unless it is a read/write lock. */
  readonly sharing: Sharing | undefined
}

/** The profile, with what the search needs to know of the lock. */
interface Measured extends SeenAlone {
  readonly profile: LockProfile
  readonly times: SceneTimes
}

/** A second client asks so often within a lease. That is the precision of the profile. */
const POLLS = 50

/** Longer than the usual timeouts of sessions, proxies and keys. */
const DAYS_MS = 8 * 86_400_000
/** The events that such a time may cost. */
const PATIENT_EVENTS = 600
/** Work may cost so many times as much to reach a deadline that a server has set. */
const DEADLINE_FACTOR = 40

const votersIn = ({ requests }: TracedRun): readonly string[] => {
  const taking = requests.filter(({ client, stage }) => client === FIRST && stage === 'acquire')
  const vote = taking.find((one) => effectOf(one) === 'takes')
  return [...new Set(taking.flatMap(({ shape, to }) => (shape === vote?.shape ? to : [])))]
}

/** How long a scene can take, from the events that it gains if it takes twice as long. */
const affordableMs = (trace: TraceScene, ms: number, sceneFor: (ms: number) => Scene): number => {
  const [once = 0, twice = 0] = [ms, 2 * ms].map((one) => trace(sceneFor(one)).result.events)
  return Math.min(
    DAYS_MS,
    Number(((PATIENT_EVENTS * ms) / Math.max(0, twice - once)).toPrecision(1)),
  )
}

const holdOf = ({ facts }: TracedRun, client: string): HoldRecord | undefined =>
  [...holdRecordsAt(facts, Infinity).values()].find(
    (one) => one.client === client && one.enteredMs !== undefined,
  )

/** Two digits: a further request must not change a record. Less than a race is at once. */
const rounded = (ms: number): number => (ms < RACE_MS ? 0 : Number(ms.toPrecision(2)))

/** Two readers show nothing of a lease. A model that chooses its readers itself may have made both clients one. */
const areReaders = (traced: TracedRun): boolean =>
  [FIRST, SECOND].every((client) => holdOf(traced, client)?.isShared === true)

/** The time until the second client got in: null if never, undefined if the run was cut off. */
const entryAfter = (traced: TracedRun, sinceMs: number | undefined) => {
  const enteredMs = holdOf(traced, SECOND)?.enteredMs
  if (sinceMs === undefined || areReaders(traced)) return undefined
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
    realCode?.observed.expiresOnServer === true &&
    (grantedMs === undefined || (revoked?.cause === 'request' && revoked.atMs < at))
  )
    return { entryMs, leaseMs: undefined }
  if (revoked === undefined) return { entryMs, leaseMs: entryMs }
  const isWithProcess = revoked.cause !== 'expired' && revoked.atMs - at < RACE_MS
  const lastedMs = Math.max(1, revoked.atMs - at + RACE_MS / 2)
  return { entryMs, leaseMs: isWithProcess ? 0 : Number(lastedMs.toPrecision(2)) }
}

/** So many holders are killed between two sweeps. */
const SWEEP_SAMPLES = 8

/** If a job removes old locks, a lease ends at the next sweep. One sample would depend on where in the period its holder dies. */
const leasesAt = (trace: TraceScene, times: SceneTimes, setup: LockSetup, atMs: number) => {
  const first = killedAt(trace, times, atMs)
  const { leaseMs } = first
  if (setup.algorithm.jobs === undefined || typeof leaseMs !== 'number' || leaseMs === 0)
    return { ...first, longestMs: undefined }
  const periodMs = setup.leaseMs - Math.min(setup.leaseMs, workMaxMsOf(setup)) || setup.leaseMs
  const all = Array.from({ length: SWEEP_SAMPLES }, (_, index) => {
    const laterMs = Math.round((index * periodMs) / SWEEP_SAMPLES)
    const later = { ...times, readyMs: times.readyMs + laterMs }
    return (index === 0 ? leaseMs : killedAt(trace, later, atMs + laterMs).leaseMs) ?? leaseMs
  })
  return { ...first, leaseMs: Math.min(...all), longestMs: Math.max(...all) }
}

const lossIn = (long: TracedRun) => {
  if (areReaders(long)) return undefined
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

/** All servers restart with their disks while the first client works. */
const survivesRestart = (trace: TraceScene, times: SceneTimes, setup: LockSetup) => {
  if (!hasOwnService(setup)) return undefined
  const { readyMs, heldMs, usualMs, shortMs } = times
  const at = Math.ceil(heldMs)
  const traced = trace({
    scripts: [[{ atMs: readyMs, workMs: usualMs }], [{ atMs: at + 2 * RACE_MS, workMs: shortMs }]],
    faults: AIMED.restart({ client: FIRST, servers: setup.servers, at, forMs: RACE_MS }),
  })
  const { releasingMs } = holdOf(traced, FIRST) ?? {}
  if (releasingMs === undefined || areReaders(traced)) return undefined
  return (holdOf(traced, SECOND)?.enteredMs ?? Infinity) >= releasingMs
}

const CLIENTS_OF_SHARING = 4

const sharingOf = (trace: TraceScene, { algorithm, parameters }: LockSetup, times: SceneTimes) => {
  if (givesOf(algorithm, parameters).shared !== true) return undefined
  const scripts = Array.from({ length: CLIENTS_OF_SHARING }, () => [
    { atMs: times.readyMs, workMs: times.shortMs },
  ])
  const shares = (scene: Scene): boolean =>
    trace(scene).facts.some((one) => one.kind === 'granted' && one.shared === true)
  if (shares({ scripts })) return 'own'
  return shares({ scripts, readers: [1] }) ? 'asked' : 'never'
}

/** The profile; undefined if a client that is alone does not get the lock, or its work hangs. */
export const measureProfile = (
  trace: TraceScene,
  setup: LockSetup,
  measured: MeasuredLock,
): Measured | undefined => {
  if (!isPlainLock(measured)) return undefined
  const declared = declaredTimes(setup, measured, 0, 0)
  const { leaseMs, shortMs } = declared
  // Some locks refuse until they are connected.
  const start = trace({ scripts: [[{ workMs: shortMs }]], polls: POLLS })
  const readyMs = Math.ceil(holdOf(start, FIRST)?.askedMs ?? 0)
  const brief = [{ atMs: readyMs, workMs: shortMs }]
  const alone = readyMs === 0 ? start : trace({ scripts: [brief], polls: POLLS })
  const { enteredMs, releasingMs = 0, left } = holdOf(alone, FIRST) ?? {}
  const hangs = releasingMs === 0 && alone.facts.some(({ kind }) => kind === 'work-blocked')
  if (enteredMs === undefined || hangs) return undefined
  const longWorkMs = Math.max(LONG_WORK_LEASES * leaseMs, measured.work?.ms ?? 0)
  // In a semaphore, the copies of the first client take the other permits.
  const filled = alone.facts.findLast(({ kind, atMs }) => kind === 'granted' && atMs < releasingMs)
  const heldMs = (filled?.atMs ?? enteredMs) + RACE_MS / 2
  const times = { ...declared, readyMs, heldMs, settleMs: heldMs - enteredMs }
  const voters = votersIn(alone)

  trace({ scripts: [brief, [{ atMs: heldMs, workMs: shortMs }]] })
  const releasedMs = left?.atMs ?? releasingMs
  const released = trace({ scripts: [brief, [{ atMs: releasedMs + 5 }]], polls: POLLS })
  const long = trace({
    scripts: [[{ atMs: readyMs, workMs: longWorkMs }], [{ atMs: heldMs, workMs: shortMs }]],
    polls: POLLS / 2,
  })
  const killed = leasesAt(trace, times, setup, heldMs)
  const renewals = measured.renewal === 'none' ? [] : renewalsIn(long)
  const first =
    renewals.find((one) => effectOf(one) !== 'none') ?? (setup.renews ? renewals[0] : undefined)
  const { realCode } = alone.result.algorithm
  const profile = given({
    firstLeaseMs:
      realCode?.observed.whyOutlastsRuns === undefined
        ? (realCode?.observed.measuredLeaseMs ?? killed.leaseMs)
        : setup.ttlMs,
    renewedLeaseMs: first && leasesAt(trace, times, setup, first.atMs + RACE_MS / 2).leaseMs,
    longestLeaseMs: killed.longestMs,
    renewsAfterMs: first && rounded(first.atMs - enteredMs),
    lostAfterMs: lossIn(long),
    afterReleaseMs: entryAfter(released, releasedMs),
    afterCrashMs: killed.entryMs,
    survivesMinority: survivesMinority(trace, times, voters),
    survivesRestart: survivesRestart(trace, times, setup),
    takesLost: measured.takesLost,
    endsProcessOnLoss: measured.endsProcessOnLoss,
  })
  const patientMs = times.lasts
    ? affordableMs(trace, longWorkMs, (workMs) => ({ scripts: [[{ atMs: readyMs, workMs }]] }))
    : 0
  const endlessMs = Math.max(
    patientMs,
    Math.min(alone.deadlineMs + 2 * leaseMs, DEADLINE_FACTOR * patientMs),
  )
  const idleMs = affordableMs(trace, longWorkMs, (atMs) => ({ scripts: [[...brief, { atMs }]] }))
  const { renewsAfterMs } = profile
  return {
    profile: { ...profile, longWorkMs },
    times: { ...times, renewsAfterMs, endlessMs, idleMs },
    voters,
    asked: [...new Set(alone.requests.map(({ to }) => to))],
    sharing: sharingOf(trace, setup, times),
  }
}
