/** A candidate of a Kubernetes leader election: what it remembers of the record, and when it writes a new one. */

// client-go tools/leaderelection/leaderelection.go, resourcelock/leaselock.go.

import { clock, monotonic } from '#sim'
import type { EtcdClient, Process } from '#sim'
import type { ReleaseOutcome } from '../algorithm.ts'
import { createLease, getLease, keyOfLease, updateLease } from './kubernetes-api.ts'
import type { Api, Lease, LeaseRecord } from './kubernetes-api.ts'

/** The configuration of a candidate. */
export interface ElectorConfig {
  readonly leaseDurationMs: number
  /** Whether an observer waits for the duration in the record, or for its own. */
  readonly observerUses: 'record' | 'own'
}

/** One candidate, and what it last saw of the object. */
export interface Elector {
  readonly key: string
  readonly identity: string
  observed: LeaseRecord
  observedText: string
  /** By the local monotonic clock. */
  observedAtMs: number
  /** The object that it would update. */
  lease: Lease | undefined
}

const NOBODY: LeaseRecord = {
  holderIdentity: '',
  leaseDurationSeconds: 0,
  acquireTimeMs: 0,
  renewTimeMs: 0,
  leaderTransitions: 0,
}

/**
 * LeaseDuration as client-go writes it into the record: cut to whole seconds. The API server refuses 0, so with less
 * than a second nobody would ever lead. The model takes one second then, so that plans with such a value still run.
 */
export const recordedSeconds = (leaseDurationMs: number): number =>
  Math.max(1, Math.floor(leaseDurationMs / 1_000))

/** A candidate that has seen nothing yet. */
export const newElector = (lock: string, identity: string): Elector => ({
  key: keyOfLease(lock),
  identity,
  observed: NOBODY,
  observedText: '',
  observedAtMs: 0,
  lease: undefined,
})

/** Whether the last record that it saw names this candidate. */
const isLeader = ({ observed, identity }: Elector): boolean => observed.holderIdentity === identity

/** The text in which an observer looks for a change. Its times are whole seconds (metav1.Time as JSON). */
const textOf = (record: LeaseRecord): string =>
  JSON.stringify({
    ...record,
    acquireTimeMs: Math.floor(record.acquireTimeMs / 1_000) * 1_000,
    renewTimeMs: Math.floor(record.renewTimeMs / 1_000) * 1_000,
  })

function* observe(elector: Elector, record: LeaseRecord): Process {
  elector.observed = record
  elector.observedAtMs = yield* monotonic()
}

/** Gets the record, and keeps the object for the next write. */
function* fetch(api: Api, elector: Elector): Process<LeaseRecord | 'not-found' | 'unknown'> {
  const found = yield* getLease(api, elector.key)
  if (found === 'unknown') return found
  elector.lease = found === 'not-found' ? undefined : found
  return found === 'not-found' ? found : found.record
}

/** Updates the object that it saw last, or creates it if there was none. */
function* write(
  api: Api,
  elector: Elector,
  record: LeaseRecord,
): Process<'written' | 'conflict' | 'failed'> {
  const { key, lease } = elector
  const written =
    lease === undefined
      ? yield* createLease(api, key, record)
      : yield* updateLease(api, key, lease, record)
  if (typeof written === 'string') return written === 'conflict' ? written : 'failed'
  elector.lease = written
  yield* observe(elector, record)
  return 'written'
}

/** Acquires or renews the lease, if that is possible now (tryAcquireOrRenew). */
export function* tryAcquireOrRenew(
  api: Api,
  elector: Elector,
  { leaseDurationMs, observerUses }: ElectorConfig,
): Process<boolean> {
  const nowMs = yield* monotonic()
  const wallMs = yield* clock()
  const isValid = (): boolean => {
    const { observed, observedAtMs } = elector
    const recordedMs = observed.leaseDurationSeconds * 1_000
    return observedAtMs + (observerUses === 'record' ? recordedMs : leaseDurationMs) > nowMs
  }
  const recordWith = (acquireTimeMs: number, leaderTransitions: number): LeaseRecord => ({
    holderIdentity: elector.identity,
    leaseDurationSeconds: recordedSeconds(leaseDurationMs),
    acquireTimeMs,
    renewTimeMs: wallMs,
    leaderTransitions,
  })

  // A leader assumes that the version it saw last is the current one, which is usually true.
  if (isLeader(elector) && isValid()) {
    const { acquireTimeMs, leaderTransitions } = elector.observed
    const renewed = yield* write(api, elector, recordWith(acquireTimeMs, leaderTransitions))
    if (renewed === 'written') return true
  }

  const found = yield* fetch(api, elector)
  if (found === 'unknown') return false
  if (found === 'not-found')
    return (yield* write(api, elector, recordWith(wallMs, 0))) === 'written'
  const text = textOf(found)
  if (text !== elector.observedText) {
    yield* observe(elector, found)
    elector.observedText = text
  }
  if (found.holderIdentity !== '' && isValid() && !isLeader(elector)) return false

  const record = isLeader(elector)
    ? recordWith(found.acquireTimeMs, found.leaderTransitions)
    : recordWith(wallMs, found.leaderTransitions + 1)
  return (yield* write(api, elector, record)) === 'written'
}

/** The configuration of a release. */
export interface ReleaseConfig {
  readonly renewDeadlineMs: number
  readonly requestTimeoutMs: number
  readonly releaseLooks: boolean
  readonly releaseRetries: boolean
}

/**
 * Releases the lease, so that others can acquire it at once (release, tryRelease). As published it reads the newest
 * version of the object, but only checks its own memory to see who holds it. After a conflict it starts again at once,
 * any number of times. All requests together have one RenewDeadline.
 */
export function* giveBack(
  etcd: EtcdClient,
  elector: Elector,
  { renewDeadlineMs, requestTimeoutMs, releaseLooks, releaseRetries }: ReleaseConfig,
): Process<ReleaseOutcome> {
  const deadlineMs = (yield* monotonic()) + renewDeadlineMs
  const api: Api = { etcd, timeoutMs: requestTimeoutMs, deadlineMs }
  do {
    const found = yield* fetch(api, elector)
    if (typeof found === 'string') return 'unknown'
    if (releaseLooks) yield* observe(elector, found)
    if (!isLeader(elector)) return 'not-held'
    const wallMs = yield* clock()
    const written = yield* write(api, elector, {
      holderIdentity: '',
      leaseDurationSeconds: 1,
      acquireTimeMs: wallMs,
      renewTimeMs: wallMs,
      leaderTransitions: found.leaderTransitions,
    })
    if (written !== 'conflict') return written === 'written' ? 'ok' : 'unknown'
  } while (releaseRetries)
  return 'not-held'
}
