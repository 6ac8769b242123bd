/** Tests the guess that the client which wrote a lock is its holder. */

import type { FactEvent } from '#sim'
import { Runner } from '../../engine/runner/runner.ts'
import { STEADY_NETWORK, tryTrial } from '../../engine/runner/trial.ts'
import { realLock, withoutOwnWork } from './real-lock.ts'
import type { RealLock } from './real-lock.ts'

const WORK_MS = 200
/** Time for a client that polls to get its turn. */
const TURN_MS = 3_000
const EVENTS_MAX = 4_000

/** What the answer on such a lock cannot cover. */
export const UNSEEN_HOLDER =
  'its data do not show the holder, so a request that ends or renews the wrong lock may be missed unless two work at once'

/** Two clients ask at once, again after each release, and then one after the other. At last the first one works until it has renewed. */
const compete = (lock: RealLock, see: (fact: FactEvent) => void): void => {
  const { leaseMs, renews } = lock
  const workMs = Math.ceil(Math.min(WORK_MS, leaseMs / 4))
  const lastMs = renews && leaseMs < Infinity ? Math.ceil(leaseMs) : workMs
  const scripts = [
    [{ workMs }, { workMs }, { atMs: TURN_MS, workMs }, { atMs: 2 * TURN_MS, workMs: lastMs }],
    [{ workMs }, { workMs }, { atMs: TURN_MS + Math.ceil(workMs / 4), workMs }],
  ]
  const plan = {
    workload: { scripts, retryMs: workMs },
    network: STEADY_NETWORK,
    horizonMs: 3 * TURN_MS + lastMs,
    eventsMax: EVENTS_MAX,
  }
  tryTrial(new Runner(realLock(withoutOwnWork(lock))), plan, { fact: see })
}

/** The guess is refuted if the clients exclude each other, although it does not name the one that works. */
const testGuess = (lock: RealLock) => {
  /** The client of each hold that has written the lock. */
  const written = new Map<string, string>()
  const working = new Set<string>()
  let isContradicted = false
  /** Whether the grant of the last holder has ended without a rival, as when its work aborts its transaction. */
  let hasEnded = false
  let isElsewhere = false
  let overlaps = false
  let entries = 0
  compete(lock, (fact) => {
    if (fact.kind === 'crashed') working.clear()
    if (!('hold' in fact)) return
    const { kind, hold } = fact
    if (fact.kind === 'service-granted') {
      written.set(hold, fact.client)
      isContradicted ||= working.size > 0 && !working.has(hold) && !hasEnded
    } else if (fact.kind === 'service-revoked') {
      written.delete(hold)
      hasEnded ||= fact.cause !== 'request' || fact.by?.hold === hold
    } else if (kind === 'releasing' || kind === 'lost') working.delete(hold)
    // A TTL that is not the lease only collects garbage, so every client may set it.
    else if (kind === 'service-prolonged') isContradicted ||= lock.isLeaseMeasured === true
    else if (kind === 'granted') {
      entries++
      hasEnded = false
      isElsewhere ||= written.size === 0
      overlaps ||= working.add(hold).size > 1
      isContradicted ||= written.size !== 1 || ![...written.values()].includes(fact.node)
    }
  })
  return { isRefuted: isContradicted && !overlaps && entries > 1, isElsewhere }
}

/** The lock with the way in which its holder is found. Semaphores, schedulers and queues have grants of their own. */
export const observeHolder = (lock: RealLock): RealLock => {
  const isPlain = lock.form.loadsBroken === true && lock.semaphore === undefined
  if (!isPlain || lock.flaw?.rule === 'one-holder') return lock
  const { isRefuted, isElsewhere } = testGuess(lock)
  if (!isRefuted) return lock
  // If a client can have the lock without these data, their end does not end its hold either.
  const place = isElsewhere ? { ...lock.place, holders: () => [] } : lock.place
  return { ...lock, place, holderBy: 'told', flaw: undefined }
}
