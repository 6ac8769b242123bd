/** Observes a semaphore: which data on its servers follow its holders, and how long a permit lasts. */

import type { Semaphore } from '#algorithms'
import { InputError } from '../../../engine/plan/errors.ts'
import type { CandidateWatch } from '../backends/backend.ts'
import type { CalmResult } from '../calm-run.ts'
import type { Declared } from '../module-exports.ts'
import type { RealLock } from '../real-lock.ts'
import { measureLease } from '../takeover.ts'
import { askInTurn, IN_TURN_MS, measureAdmitted } from './admitted-clients.ts'
import { placeOfSource } from './permit-source.ts'
import type { PermitSource } from './permit-source.ts'

type RealSemaphore = RealLock & { readonly semaphore: Semaphore }

const withSource = (lock: RealSemaphore, source: PermitSource): RealSemaphore => ({
  ...lock,
  place: placeOfSource(source),
  semaphore: {
    ...lock.semaphore,
    isPooled: source.isPooled,
    inUse: source.inUse,
    expired: source.expired,
  },
})

/** Whether the source shows a permit for every holder, and none after their releases. */
const fitOf = (lock: RealSemaphore) => {
  const [served, working] = [new Set<string>(), new Set<string>()]
  let showsHolders = true
  for (const fact of askInTurn(lock, lock.semaphore.permits)) {
    if (fact.kind === 'service-granted') served.add(fact.hold)
    else if (fact.kind === 'service-revoked') served.delete(fact.hold)
    else if (fact.kind === 'releasing') working.clear()
    else if (fact.kind === 'granted')
      showsHolders &&= [...working.add(fact.hold)].every((hold) => served.has(hold))
  }
  return { showsHolders, isFreed: served.size === 0 }
}

const chooseSource = (lock: RealSemaphore, sources: readonly PermitSource[]) => {
  let leaking: PermitSource | undefined
  for (const source of sources) {
    const { showsHolders, isFreed } = fitOf(withSource(lock, source))
    if (showsHolders && isFreed) return source
    if (showsHolders) leaking ??= source
  }
  return leaking
}

/** An optimistic semaphore refuses some of the clients that ask at the same instant. */
const gapOf = (lock: RealLock, clients: number): number => {
  const times = askInTurn(lock, clients, 0).filter(
    ({ kind }) => kind === 'granted' || kind === 'denied',
  )
  const isRefused = times.some(({ kind, atMs }) => kind === 'denied' && atMs > 0)
  return isRefused ? Math.ceil(times.find(({ kind }) => kind === 'granted')?.atMs ?? 0) : 0
}

/** A date in whole seconds makes a lease shortest if it begins just before a full second. */
const BEFORE_SECOND_MS = 1_000 - IN_TURN_MS / 2

const leaseOfPermit = (lock: RealSemaphore, { ttlMs = Infinity }: PermitSource): number =>
  measureLease(lock, {
    grantMs: IN_TURN_MS,
    promptMs: IN_TURN_MS,
    ttlMs,
    fromMs: BEFORE_SECOND_MS,
  }) ?? ttlMs

/**
 * What `choosePlace` finds for a lock, for a module that declares more than one permit; otherwise undefined.
 *
 * @throws InputError if nothing on the servers follows its holders
 */
export const observePermits = (
  path: string,
  { watches, endpoints }: CalmResult<readonly CandidateWatch[]>,
  { permits = 1, key, leaseMs }: Declared,
  unknown: RealLock,
) => {
  if (permits === 1) return undefined
  if (unknown.settings !== undefined || unknown.form.isHandedOut === true)
    throw new InputError(
      `${path}: locksim.permits is not for a scheduler or a job queue; remove it`,
    )
  const connected = { ...unknown, endpoints }
  const admits = measureAdmitted(connected, permits) || permits
  // The runs that observe it fill the permits that it has, whatever it declares.
  const filled = admits === Infinity ? permits : admits
  const gapMs = gapOf(connected, filled)
  const full = {
    ...connected,
    semaphore: { permits: filled, admits, gapMs, isPooled: true, inUse: () => 0 },
  }
  const all = watches.flatMap((watch) => watch.permitSources(full))
  const source = chooseSource(
    full,
    all.filter(({ name }) => name === (key ?? name)),
  )
  if (source === undefined) {
    const names = [...new Set(all.map(({ name }) => name))].join(', ') || 'nothing'
    throw new InputError(
      `${path}: found no permit for each of ${filled} holders${key === undefined ? '' : ` in ${key}`}; acquire left ${names} on the servers. Each holder needs a key, an element, a row or an advisory lock of its own, or one step of a counter`,
    )
  }
  const found = withSource(full, source)
  return {
    ...found,
    semaphore: { ...found.semaphore, permits },
    leaseMs: leaseMs ?? source.leaseMs ?? leaseOfPermit(found, source),
    stays: false,
  }
}
