/** Observes in runs without faults what a module does not declare: the servers, the place and the lease of its lock, and renewal. */

import { SimulationError } from '#sim'
import { InputError } from '../plan/errors.ts'
import { calmFailure } from './calm-failure.ts'
import { runCalm } from './calm-run.ts'
import { choosePlace, NotFreed } from './choose-place.ts'
import { observeShared } from './observe-shared.ts'
import { workIn } from './observe-work.ts'
import { observeTakeover, observeTwoJobs } from './observe-queue.ts'
import { isQueueModule } from './module.ts'
import type { Declared } from './module.ts'
import type { RealLock } from './real-lock.ts'
import { watchPostgres } from './backends/postgres/postgres-watch.ts'
import type { BackendViews, BackendWatch } from './backends/backend.ts'
import { keyPlace } from './backends/redis/redis-places.ts'
import { watchRedis } from './backends/redis/redis-watch.ts'

/** Renewal is not observed for longer leases. */
const LEASE_MAX_MS = 600_000

/** Later than the next due time of a job that is due at least once a month, and at another time of the day. */
const LATER_MS = 32 * 86_400_000 + 3_661_000

/** Adds what a run with several clients shows. */
const withSharing = (lock: RealLock, declared: Declared): RealLock => {
  const { isQueued, isSeen } = observeShared(lock)
  const place = isSeen ? undefined : lock.place.widened?.()
  if (place !== undefined) return withSharing({ ...lock, place }, declared)
  return { ...lock, sharesProcess: declared.sharesProcess ?? !isQueued }
}

/** Adds what runs with two workers show. The lease of a key without a TTL is the time after which its job is taken over. */
const withWorkers = (path: string, lock: RealLock): RealLock => {
  const jobs = observeTwoJobs(lock)
  if (jobs !== undefined) {
    throw new InputError(
      `${path}: the jobs ${jobs.join(' and ')} ran at the same time without any fault, but locksim checks one job; let \`add\` give each job the same id or group, or add none while there is one`,
    )
  }
  const jobQueue = observeTakeover(lock)
  if (jobQueue === undefined) {
    throw new InputError(
      `${path}: the worker that was to crash never got the job, so locksim cannot measure a takeover; let \`register\` start a worker that takes jobs in every process`,
    )
  }
  const leaseMs = Number.isFinite(lock.leaseMs) ? lock.leaseMs : jobQueue.takeoverMs
  // The key may contain the number of the job.
  const widened = /\d/.test(lock.place.name) ? lock.place.widened?.() : undefined
  return { ...lock, jobQueue, leaseMs, sharesProcess: false, place: widened ?? lock.place }
}

/** Works for one and a half leases: the lock still exists only if the lease was renewed. Its own work may be shorter. */
const isRenewed = (lock: RealLock): boolean => {
  let views: BackendViews = { redis: [], sql: [] }
  let exists = false
  const watch: BackendWatch = {
    look(now) {
      views = now
    },
    see({ kind }) {
      if (kind === 'releasing') exists = lock.place.exists(views)
    },
  }
  const functions = new Set([...lock.functions].filter((name) => name !== 'work'))
  const workMs = Math.ceil(lock.leaseMs * 1.5)
  const { events } = runCalm({ ...lock, functions }, () => [watch], { workMs })
  // A queue that has given up on the job may have begun it again.
  return exists && events.filter(({ kind }) => kind === 'granted').length === 1
}

/** The beginning of an error message from a run: the lock, the node and the time. */
const PLACE = /^.*? at [\d.]+ ms(?: \(effect .*?\))?: /

/** Turns errors of the simulation into errors for the user, because there is no run to report yet. */
const refusing = <Result>(path: string, body: () => Result): Result => {
  try {
    return body()
  } catch (error) {
    if (!(error instanceof SimulationError)) throw error
    throw new InputError(`${path}: ${error.message.replace(PLACE, '')}`)
  }
}

/** Each client of a scheduler is a process. Its key may have another name at each due time. */
const asScheduler = (lock: RealLock, stays: boolean, declared: Declared): RealLock => {
  const isRenamed = !observeShared(lock, { clients: 1, rounds: 1, startMs: LATER_MS }).isSeen
  const widened = isRenamed ? lock.place.widened?.() : undefined
  return {
    ...lock,
    place: widened ?? lock.place,
    sharesProcess: declared.sharesProcess ?? false,
    perDueTime: isRenamed || (stays && lock.leaseMs === Infinity),
    ...(stays ? { freesLate: false } : {}),
  }
}

/** Finds the place of the lock, and what its own work does. */
const withPlace = (path: string, unknown: RealLock, declared: Declared): RealLock => {
  const isQueue = isQueueModule(unknown)
  const watch = () =>
    [watchRedis(declared.field, isQueue), watchPostgres(unknown, declared)] as const
  const calm = refusing(path, () => runCalm(unknown, watch))
  if (!calm.events.some(({ kind }) => kind === 'granted')) throw calmFailure(path, calm, isQueue)
  // A release that does not wait gets its second look first.
  const mayStay =
    unknown.periodMs !== undefined &&
    (unknown.freesLate === true || !unknown.functions.has('release'))
  const { stays, ...found } = refusing(path, () =>
    choosePlace(path, calm, declared, { isQueue, mayStay }),
  )
  const [redis, postgres] = calm.watches
  const observedWork = unknown.functions.has('work')
    ? workIn(calm.events, {
        changesRedis: redis.changedBesides(found.place),
        ...(postgres.changedBesides(found.place) ? { changesDatabase: true } : {}),
      })
    : undefined
  const lock = { ...unknown, ...found, leaseMs: declared.leaseMs ?? found.leaseMs, observedWork }
  return unknown.periodMs !== undefined ? asScheduler(lock, stays, declared) : lock
}

/** The same, with a second look for a `release` that does not wait, such as `client.release(true)` of `pg`. */
const withPlaceOrLate = (path: string, unknown: RealLock, declared: Declared): RealLock => {
  try {
    return withPlace(path, unknown, declared)
  } catch (error) {
    if (!(error instanceof NotFreed)) throw error
    return withPlace(path, { ...unknown, freesLate: true }, declared)
  }
}

/**
 * Completes the settings of a module with observed values.
 *
 * @throws InputError with the line to add, if the observation is ambiguous
 */
export const observe = (
  path: string,
  file: string,
  declared: Declared,
  base: Pick<RealLock, 'name' | 'functions' | 'exportName' | 'periodMs'>,
): RealLock => {
  const isQueue = isQueueModule(base)
  const { key = '', field, tables = '' } = declared
  const unknown: RealLock = {
    ...base,
    file,
    endpoints: { redis: [], sql: [] },
    tables,
    place: keyPlace({ key, field, endpoints: [], voters: 0 }),
    leaseMs: declared.leaseMs ?? Infinity,
    renews: declared.renews ?? false,
    sharesProcess: declared.sharesProcess ?? true,
    claims: declared.claims as RealLock['claims'],
  }
  const seen = withPlaceOrLate(path, unknown, declared)
  const known = isQueue
    ? refusing(path, () => withWorkers(path, seen))
    : seen.periodMs !== undefined
      ? seen
      : withSharing(seen, declared)
  if (declared.renews !== undefined || known.leaseMs > LEASE_MAX_MS) return known
  return { ...known, renews: refusing(path, () => isRenewed(known)) }
}
