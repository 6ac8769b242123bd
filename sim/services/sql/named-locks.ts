/** Locks by name, with modes and a queue: advisory locks and the locks of tables (src/backend/storage/lmgr/lock.c, proc.c). */

import type { Origin } from '../../kernel/index.ts'
import { linkOf } from './deadlocks.ts'
import type { Session, SqlState } from './memory.ts'
import { beginWait, circleOf, endWait, failWait, untilEnded } from './waits.ts'
import type { Ending, Execution, Obstacle, Wait } from './waits.ts'

/** The modes that statements use by themselves, with their numbers in PostgreSQL. */
export const MODE = {
  accessShare: 1,
  rowShare: 2,
  rowExclusive: 3,
  shareUpdateExclusive: 4,
  share: 5,
  shareRowExclusive: 6,
  exclusive: 7,
  accessExclusive: 8,
} as const

/** For each mode, those that conflict with it (manual, explicit-locking, table 13.2). */
const CONFLICTS = ['', '8', '78', '5678', '45678', '34678', '345678', '2345678', '12345678']

const conflict = (one: number, other: number): boolean =>
  CONFLICTS[one]?.includes(String(other)) === true

/** What a session asks for. */
export interface LockRequest {
  readonly mode: number
  /** Whose end releases it. */
  readonly scope: 'session' | 'transaction'
  readonly origin: Origin
}

/** One grant. A session that takes a lock twice has two. */
export interface LockGrant extends LockRequest {
  readonly session: Session
  readonly lock: NamedLock
}

interface Waiter {
  readonly grant: LockGrant
  readonly wait: Wait
}

const excludes = (one: LockGrant, other: LockGrant): boolean =>
  one.session !== other.session && conflict(one.mode, other.mode)

/** A lock that is held or waited for. */
export class NamedLock implements Obstacle {
  readonly name: string
  readonly grants: LockGrant[] = []
  readonly waiters: Waiter[] = []
  private readonly all: Map<string, NamedLock>

  constructor(all: Map<string, NamedLock>, name: string) {
    this.all = all
    this.name = name
    all.set(name, this)
  }

  /** The origins that hold it in a mode that only one session can have. There may be several for one session. */
  soleHolders(): readonly Origin[] {
    const holders: Origin[] = []
    for (const { mode, origin } of this.grants) {
      if (conflict(mode, mode) && !holders.some(({ hold }) => hold === origin.hold))
        holders.push(origin)
    }
    return holders
  }

  blockerOf(wait: Wait): Session | undefined {
    return this.holdersAgainst(wait)[0]
  }

  holdersAgainst(wait: Wait): readonly Session[] {
    const grant = this.askedBy(wait)
    return this.grants.filter((each) => excludes(each, grant)).map(({ session }) => session)
  }

  get waits(): readonly Wait[] {
    return this.waiters.map(({ wait }) => wait)
  }

  areInConflict(one: Wait, other: Wait): boolean {
    return excludes(this.askedBy(one), this.askedBy(other))
  }

  reorder(state: SqlState, order: readonly Wait[]): void {
    this.waiters.sort((one, other) => order.indexOf(one.wait) - order.indexOf(other.wait))
    this.handOver(state)
  }

  abandon(state: SqlState, wait: Wait): void {
    this.waiters.splice(this.positionOf(wait), 1)
    this.handOver(state)
  }

  /** Whether neither a holder nor one of the first `ahead` waiters is in the way. */
  admits(grant: LockGrant, ahead: number): boolean {
    return (
      !this.grants.some((each) => excludes(each, grant)) &&
      !this.waiters.some((each, index) => index < ahead && excludes(each.grant, grant))
    )
  }

  add(grant: LockGrant): 'granted' {
    this.grants.push(grant)
    grant.session.grants.push(grant)
    return 'granted'
  }

  /** Grants it to the waiters that can have it. They hold it from now on, although their threads are still waking up. */
  handOver(state: SqlState): void {
    for (const { grant, wait } of [...this.waiters]) {
      const position = this.positionOf(wait)
      if (!this.admits(grant, position)) continue
      this.waiters.splice(position, 1)
      endWait(state, wait, this.add(grant))
    }
    if (this.grants.length === 0) this.all.delete(this.name)
  }

  private askedBy(wait: Wait): LockGrant {
    return (this.waiters[this.positionOf(wait)] as Waiter).grant
  }

  private positionOf(wait: Wait): number {
    return this.waiters.findIndex((each) => each.wait === wait)
  }
}

/** Takes a lock, or waits for it; `busy` if it is taken and the statement does not wait. */
export function* takeNamed(
  state: SqlState,
  session: Session,
  [all, name]: readonly [Map<string, NamedLock>, string],
  { mode, scope, origin }: LockRequest,
  patienceMs?: number,
): Execution<Ending | 'busy'> {
  const lock = all.get(name) ?? new NamedLock(all, name)
  const grant: LockGrant = { mode, scope, origin, session, lock }
  const { waiters } = lock
  const own = lock.grants.filter((each) => each.session === session)
  const same = own.filter((each) => each.mode === mode)
  // The end of the transaction releases all its grants at once, so one is enough.
  if (scope === 'transaction' && same.some((each) => each.scope === scope)) return 'granted'
  if (same.length > 0 || lock.admits(grant, waiters.length)) return lock.add(grant)
  // A holder goes before the first session that waits for it, since PostgreSQL 17 also if it would not wait.
  const first = waiters.findIndex((each) => own.some((held) => excludes(held, each.grant)))
  const position = first < 0 ? waiters.length : first
  if (lock.admits(grant, position)) return lock.add(grant)
  if (patienceMs === 0) return 'busy'
  const overtaken = waiters[first]?.grant.session
  if (lock.grants.some((each) => each.session === overtaken && excludes(each, grant))) {
    const { wait: other } = waiters[first] as Waiter
    session.deadlock = [{ ...other, session }, other].map(linkOf)
    return 'deadlock'
  }
  const wait = beginWait(state, session, lock, undefined, name, patienceMs)
  waiters.splice(position, 0, { grant, wait })
  // MySQL checks for a deadlock at once. The session that closes the cycle is the victim.
  if (state.options.flavour === 'innodb' && circleOf(state, session) !== undefined) {
    failWait(state, wait, 'deadlock')
  }
  return yield* untilEnded(wait)
}

/** Releases some grants of a session; false if it has none of them. */
export const release = (
  state: SqlState,
  { grants }: Session,
  isReleased: (grant: LockGrant) => boolean,
): boolean => {
  if (grants.length === 0) return false
  const released = grants.filter(isReleased)
  for (const grant of released) {
    grants.splice(grants.indexOf(grant), 1)
    grant.lock.grants.splice(grant.lock.grants.indexOf(grant), 1)
  }
  for (const { lock } of released) lock.handOver(state)
  return released.length > 0
}

/** Releases the locks that were taken only for the transaction, but for those that are `kept`: a savepoint had them already. */
export const endTransactionLocks = (
  state: SqlState,
  session: Session,
  kept?: readonly LockGrant[],
): void =>
  void release(state, session, (grant) => grant.scope === 'transaction' && !kept?.includes(grant))

/** Whether it is a lock that every statement takes on its tables. Checkers need not hear of those. */
export const isOrdinary = ({ mode }: LockGrant): boolean => mode <= MODE.rowExclusive
