/** A Lease object of the Kubernetes API: clients get it, create it, and update it if nobody else has in the meantime. */

// The API server keeps objects in etcd: their resourceVersion is the key's ModRevision, and an update is a transaction
// that compares it. The model has no node for the API server: its clients send these requests to etcd themselves.

import { monotonic } from '#sim'
import type { EtcdClient, Process } from '#sim'

/** The election record in the object (resourcelock.LeaderElectionRecord). */
export interface LeaseRecord {
  /** Empty after a release. */
  readonly holderIdentity: string
  readonly leaseDurationSeconds: number
  /** Times by the writer's wall clock. */
  readonly acquireTimeMs: number
  readonly renewTimeMs: number
  readonly leaderTransitions: number
}

/** The object as a client last saw it. */
export interface Lease {
  readonly record: LeaseRecord
  /** Its resourceVersion. */
  readonly version: number
}

/** A client of the API server, with the context of its requests. */
export interface Api {
  readonly etcd: EtcdClient
  /** How long one request may take. */
  readonly timeoutMs: number
  /** When the context ends, by the local monotonic clock: no request is sent or awaited after it. */
  readonly deadlineMs: number
}

/** The object's key in etcd. */
export const keyOfLease = (lock: string): string => `/registry/leases/${lock}`

/** Reads the object's text. */
export const readRecord = (text: string): LeaseRecord => JSON.parse(text) as LeaseRecord

/** The client for the next request; undefined after the deadline. */
function* inTime({ etcd, timeoutMs, deadlineMs }: Api): Process<EtcdClient | undefined> {
  const leftMs = deadlineMs === Infinity ? Infinity : deadlineMs - (yield* monotonic())
  return leftMs > 0 ? etcd.within(Math.min(timeoutMs, leftMs)) : undefined
}

/** Gets the object. `unknown`: an error, or no answer in time. */
export function* getLease(api: Api, key: string): Process<Lease | 'not-found' | 'unknown'> {
  const etcd = yield* inTime(api)
  const found = etcd && (yield* etcd.get({ key }))
  if (found?.ok !== true) return 'unknown'
  const [object] = found.value.kvs
  if (object === undefined) return 'not-found'
  return { record: readRecord(object.value), version: object.modRevision }
}

/**
 * Stores the text, if there is one, provided that the object has this version, which is 0 if it does not exist.
 * @returns the object's version after that
 */
function* write(
  api: Api,
  key: string,
  version: number,
  value: string | undefined,
): Process<number | 'conflict' | 'unknown'> {
  const etcd = yield* inTime(api)
  if (etcd === undefined) return 'unknown'
  const written = yield* etcd.txn({
    compare: [{ key, target: 'modRevision', is: '=', to: version }],
    success: value === undefined ? [] : [{ op: 'put', key, value, lease: 0 }],
    failure: [],
  })
  if (!written.ok) return 'unknown'
  if (!written.value.succeeded) return 'conflict'
  return value === undefined ? version : written.value.revision
}

const isValid = (record: LeaseRecord): boolean => record.leaseDurationSeconds > 0

/** Creates the object. */
export function* createLease(
  api: Api,
  key: string,
  record: LeaseRecord,
): Process<Lease | 'already-exists' | 'invalid' | 'unknown'> {
  if (!isValid(record)) return 'invalid'
  const version = yield* write(api, key, 0, JSON.stringify(record))
  if (version === 'conflict') return 'already-exists'
  return version === 'unknown' ? version : { record, version }
}

/**
 * Replaces the record, if the object is still the one that was seen. The version is checked before the record. The
 * same record again is not stored, so the version stays.
 */
export function* updateLease(
  api: Api,
  key: string,
  seen: Lease,
  record: LeaseRecord,
): Process<Lease | 'conflict' | 'invalid' | 'unknown'> {
  const text = JSON.stringify(record)
  const isStored = isValid(record) && text !== JSON.stringify(seen.record)
  const version = yield* write(api, key, seen.version, isStored ? text : undefined)
  if (typeof version === 'string') return version
  return isValid(record) ? { record, version } : 'invalid'
}
