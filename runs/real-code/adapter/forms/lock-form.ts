/** The form of a lock with `acquire` and `release`, observed with clients in one process. */

import type { FactEvent } from '#sim'
import type { PlanInput } from '../../../engine/plan/plan.ts'
import { Runner } from '../../../engine/runner/runner.ts'
import { tryTrial } from '../../../engine/runner/trial.ts'
import type { Declared } from '../module-exports.ts'
import { realLock } from '../real-lock.ts'
import type { ModuleForm, RealLock } from '../real-lock.ts'
import { measureLease } from '../takeover.ts'
import { acquiringClient } from './acquiring-client.ts'

const CLIENTS = 3
const WORK_MS = 2
/** A day after the first run, because some keys have the date in their name. */
const START_MS = 86_400_000
const LENGTH_MS = 5_000

/** The result of the run. */
interface SharedProcess {
  /** Whether requests seem to come from the wrong client, because the clients share a queue. */
  readonly isQueued: boolean
  /** Whether the servers granted the lock under the expected key. */
  readonly isSeen: boolean
}

const watchClients = (permits = 1) => {
  const holding = new Set<string>()
  const releasing = new Set<string>()
  const served = new Set<string>()
  let grants = 0
  let misplaced = 0
  let overlaps = 0
  return {
    see(event: FactEvent): void {
      switch (event.kind) {
        case 'service-granted':
          served.add(event.hold)
          break
        case 'granted':
          grants++
          holding.add(event.hold)
          if (holding.size > permits) overlaps++
          if (!served.has(event.hold)) misplaced++
          break
        case 'releasing':
          holding.delete(event.hold)
          releasing.add(event.hold)
          break
        case 'released':
          releasing.delete(event.hold)
          break
        case 'service-revoked':
          // A client's own release frees its lock, even if another one seems to have sent the request.
          if (releasing.has(event.hold) && event.by?.hold !== event.hold) misplaced++
          break
        default:
      }
    },
    // If two clients hold the lock at once, the code has a bug that separate processes would hide.
    end: (): SharedProcess => ({
      isQueued: misplaced > 0 && overlaps === 0,
      isSeen: grants === 0 || served.size > 0,
    }),
  }
}

/** Runs the lock with several clients in one process. */
export const observeShared = (
  lock: RealLock,
  { clients = CLIENTS, rounds = 4, startMs = START_MS } = {},
): SharedProcess => {
  const watch = watchClients(lock.semaphore?.permits)
  const plan: Partial<PlanInput> = {
    clients,
    rounds,
    workload: {
      clientsPerProcess: clients,
      startMs: [startMs],
      workMs: WORK_MS,
      retryMs: WORK_MS,
    },
    horizonMs: startMs + LENGTH_MS,
  }
  tryTrial(new Runner(realLock({ ...lock, sharesProcess: true })), plan, {
    fact: (event) => watch.see(event),
  })
  return watch.end()
}

/** Adds what a run with several clients shows. */
const withSharing = (lock: RealLock, declared: Declared): RealLock => {
  const { isQueued, isSeen } = observeShared(lock)
  const place = isSeen ? undefined : lock.place.widened?.()
  if (place !== undefined) return withSharing({ ...lock, place }, declared)
  return { ...lock, sharesProcess: declared.sharesProcess ?? !isQueued }
}

/** The time that a new process gets to take a lock. */
const PROMPT_MS = 40

/** A key may keep its deadline in its value. Its lease is then shorter than its TTL. */
export const withMeasuredLease = (lock: RealLock, declared: Declared): RealLock => {
  if (lock.ttlMs === undefined || lock.skipsFirstLock === true || declared.leaseMs !== undefined)
    return lock
  const leaseMs = measureLease(lock, {
    grantMs: PROMPT_MS / 4,
    promptMs: PROMPT_MS,
    ttlMs: lock.ttlMs,
  })
  return leaseMs === undefined ? lock : { ...lock, leaseMs, isLeaseMeasured: true }
}

/** A lock that the application acquires and releases. See docs/real-code/setup.md. */
export const lockForm: ModuleForm = {
  synopsis: ['a lock', 'acquire(name), release(held)'],
  needed: [
    /**
     * `acquire(name, lost)` takes the lock. A falsy result or an error means that it was not
     * acquired. Call `lost(why)` if the library reports that the lock is lost.
     */
    ['acquire', '(name) => lock.acquire(name)'],
    /** `release(held)` releases the lock. `held` is what `acquire` returned. */
    ['release', '(held) => lock.release(held)'],
  ],
  client: acquiringClient,
  whyNoGrant: (isDenied) =>
    isDenied ? 'acquire did not get the lock, which was free,' : 'acquire did not return',
  loadsBroken: true,
  observe: (lock, declared) => withSharing(withMeasuredLease(lock, declared), declared),
}
