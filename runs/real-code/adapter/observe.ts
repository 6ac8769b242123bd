/** Observes in runs without faults what a module does not declare: the servers, the place and the lease of its lock, and renewal. */

import { membersOf } from '#checkers'
import { SimulationError } from '#sim'
import { HINTS } from '../../engine/endings/hints.ts'
import { InputError } from '../../engine/plan/errors.ts'
import { STORE } from '../../engine/plan/lock-setup.ts'
import { byService } from './backends/backend.ts'
import { backends, theRealm } from './backends/index.ts'
import { calmFailure } from './calm-failure.ts'
import { runCalm } from './calm-run.ts'
import { choosePlace, NotFreed } from './choose-place.ts'
import type { Declared } from './module-exports.ts'
import { withNeededServers } from './needed-servers.ts'
import { workIn } from './observe-work.ts'
import { observePermits } from './permits/observe-permits.ts'
import { withoutOwnWork } from './real-lock.ts'
import type { RealLock } from './real-lock.ts'
import type { BackendViews, BackendWatch } from './backends/backend.ts'
import { keyPlace } from './backends/redis/redis-places.ts'
import { COUNTER_TABLE, transactionStore } from './backends/postgres/transaction-store.ts'
import type { CalmResult } from './calm-run.ts'
import { isUpkeep } from '../../engine/requests/message-rows.ts'
import { observeHolder } from './observe-holder.ts'

/** Renewal is not observed for longer leases. */
const LEASE_MAX_MS = 600_000

/** Works for one and a half leases: the lock still exists only if the lease was renewed. Its own work may be shorter. */
const isRenewed = (lock: RealLock): boolean => {
  let views: BackendViews = byService(backends, () => [])
  let exists = false
  const watch: BackendWatch = {
    look(now) {
      views = now
    },
    see({ kind }) {
      if (kind === 'releasing') exists = lock.place.exists(views)
    },
  }
  const workMs = Math.ceil(lock.leaseMs * 1.5)
  const { events } = runCalm(withoutOwnWork(lock), () => [watch], { workMs })
  const [fromMs = 0, toMs = 0] = events.flatMap(({ kind, atMs }) =>
    kind === 'granted' || kind === 'releasing' ? atMs : [],
  )
  // A key with a deadline in its value outlasts its lease without any request.
  const isActive = events.some(
    (one) =>
      one.kind === 'request-sent' && one.to !== STORE && one.atMs > fromMs && one.atMs < toMs,
  )
  // A queue that has given up on the job may have begun it again.
  return exists && isActive && events.filter(({ kind }) => kind === 'granted').length === 1
}

/** The beginning of an error message from a run: the lock, the node and the time. */
const PLACE = /^.*? at [\d.]+ ms(?: \(effect .*?\))?: /

/** Turns errors of the simulation into errors for the user, because there is no run to report yet. */
export const refusing = <Result>(path: string, body: () => Result): Result => {
  try {
    return body()
  } catch (error) {
    if (!(error instanceof SimulationError)) throw error
    throw new InputError(`${path}: ${error.message.replace(PLACE, '')}`)
  }
}

const FIRST_CALL = {
  rule: 'one-holder',
  hint: HINTS.waitUntilReady,
}

/** Whether the client worked without having sent any request for the lock. */
const isGrantUnasked = ({ events }: CalmResult): boolean =>
  !events
    .slice(
      0,
      events.findIndex(({ kind }) => kind === 'releasing'),
    )
    .some((one) => one.kind === 'request-sent' && one.to !== STORE && !isUpkeep(one.body))

/** Finds the place of the lock, what its own work does, and what its form needs to know. */
const withPlace = (path: string, unknown: RealLock, declared: Declared): RealLock => {
  const watch = () =>
    Object.values(backends).map((backend) => ({ ...backend.watch(unknown, declared), backend }))
  const calm = runCalm(unknown, watch)
  const isGranted = calm.events.some(({ kind }) => kind === 'granted')
  const equipped = withNeededServers(unknown, declared, calm, isGranted)
  if (equipped !== undefined) return withPlace(path, equipped, declared)
  if (!isGranted) throw calmFailure(path, calm, unknown.form)
  if (
    unknown.skipsFirstLock !== true &&
    unknown.form.loadsBroken === true &&
    isGrantUnasked(calm)
  ) {
    const later = { ...unknown, skipsFirstLock: true, flaw: FIRST_CALL }
    if (!isGrantUnasked(runCalm(later, () => []))) return withPlace(path, later, declared)
  }
  const { stays, ...found } =
    observePermits(path, calm, declared, unknown) ?? choosePlace(path, calm, declared, unknown)
  const changes = calm.watches.map((one) => one.changesBesides(found.place))
  const observedWork = unknown.functions.has('work')
    ? workIn(calm.events, Object.assign({}, ...changes))
    : undefined
  const lock = { ...unknown, ...found, leaseMs: declared.leaseMs ?? found.leaseMs, observedWork }
  return lock.form.observe(lock, declared, stays)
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

type Exported = Pick<
  RealLock,
  'name' | 'functions' | 'exportName' | 'form' | 'settings' | 'timeZone'
>

/** A lock of which only the exports are known. */
export const unobservedLock = (file: string, declared: Declared, base: Exported): RealLock => {
  const { key = '', field, tables = '' } = declared
  return {
    ...base,
    file,
    realm: theRealm(),
    backends,
    endpoints: byService(backends, () => []),
    tables,
    readReplicas: declared.readReplicas,
    ...(declared.worksInTransaction === true && {
      tables: `${COUNTER_TABLE}; ${tables}`,
      transaction: transactionStore,
    }),
    place: keyPlace({ key, field, endpoints: [], voters: 0 }),
    leaseMs: declared.leaseMs ?? Infinity,
    renews: declared.renews ?? false,
    endsProcessOnLoss: declared.endsProcessOnLoss,
    sharesProcess: declared.sharesProcess ?? true,
    claims: declared.claims.flatMap(({ guarantee, from }) =>
      membersOf(guarantee).map((name) => ({ guarantee: name, from })),
    ) as RealLock['claims'],
  }
}

/**
 * Completes the settings of a module with observed values.
 *
 * @throws InputError with the line to add, if the observation is ambiguous
 */
export const observeLock = (
  path: string,
  file: string,
  declared: Declared,
  base: Exported,
): RealLock => {
  const unknown = unobservedLock(file, declared, base)
  if (base.form.hasNoLock === true)
    return refusing(path, () => base.form.observe(unknown, declared, false))
  const known = refusing(path, () => withPlaceOrLate(path, unknown, declared))
  const renews =
    declared.renews ?? (known.leaseMs <= LEASE_MAX_MS && refusing(path, () => isRenewed(known)))
  return observeHolder({ ...known, renews })
}
