/** Row locks of InnoDB (storage/innobase/lock/lock0lock.cc). */

// Locks belong to index records: to the record itself, to the gap before it, or to both. Granted and waiting locks are in one queue per
// record, in order of arrival, and a waiting lock blocks those after it just as a granted one does. The session that releases a lock grants
// the next one, so no session can overtake a thread that is still waking up.

import type { Origin } from '../../kernel/index.ts'
import { remove } from './memory.ts'
import type { Session, SqlState, Table } from './memory.ts'
import { beginWait, circleOf, endWait, failWait } from './waits.ts'
import type { Obstacle, Wait } from './waits.ts'

/** The end of the index. A lock there covers the gap after the last record. */
export const END = '\uFFFF'

/** The key of a lock on the gap before a record. */
export const gapAt = (key: string): 'gap' | 'next-key' => (key === END ? 'next-key' : 'gap')

/** What a lock covers. `insert` waits for the gap locks of others and does not block any session. */
type Span = 'record' | 'gap' | 'next-key' | 'insert'

/** A lock that a session holds or waits for. */
export interface RecordLock {
  readonly session: Session
  readonly table: Table
  readonly key: string
  readonly exclusive: boolean
  /** PostgreSQL has four: `STRENGTH`. */
  readonly strength?: number
  readonly span: Span
  readonly origin: Origin
  /** Undefined once it is granted. */
  wait: Wait | undefined
}

/** The first record after `key`, or at it if `orEqual`. The record of a deleted row counts until it is purged. */
export const recordAfter = (
  { committed, pending, deleted }: Table,
  key: string,
  orEqual = false,
): string => {
  let next = END
  for (const records of [committed, pending, deleted]) {
    if (orEqual && records.has(key)) return key
    for (const other of records.keys()) if (other > key && other < next) next = other
  }
  return next
}

const mustWaitFor = (wanted: RecordLock, other: RecordLock): boolean => {
  if (wanted.session === other.session || !(wanted.exclusive || other.exclusive)) return false
  if (other.span === 'insert') return false
  if (wanted.span === 'insert') return other.span !== 'record'
  return wanted.span !== 'gap' && wanted.key !== END && other.span !== 'gap'
}

/** The first lock in the queue before `wanted` that blocks it. */
const conflictOf = (
  queue: readonly RecordLock[],
  wanted: RecordLock,
  onlyGranted = false,
): RecordLock | undefined => {
  for (const other of queue) {
    if (other === wanted && !onlyGranted) return undefined
    if (mustWaitFor(wanted, other) && (!onlyGranted || other.wait === undefined)) return other
  }
  return undefined
}

const has = (
  queue: readonly RecordLock[],
  { session, exclusive, span, key }: RecordLock,
): boolean =>
  queue.some(
    (lock) =>
      lock.session === session &&
      lock.wait === undefined &&
      (lock.exclusive || !exclusive) &&
      (lock.span === span || lock.span === 'next-key' || (key === END && lock.span !== 'insert')),
  )

const add = (lock: RecordLock): void => {
  const { table, key, session, exclusive, span } = lock
  const { structures } = session
  const queue = table.locks.get(key)
  const isShared =
    lock.wait === undefined &&
    !queue?.some(({ wait }) => wait !== undefined) &&
    structures.some(
      (each) =>
        each.table === table &&
        each.exclusive === exclusive &&
        each.span === span &&
        each.wait === undefined,
    )
  if (!isShared) structures.push(lock)
  session.locks.push(lock)
  if (queue === undefined) table.locks.set(key, [lock])
  else queue.push(lock)
}

/** A session that has written a record has it locked, but the lock is added to the queue only when another session needs the record. */
const showWriter = (table: Table, key: string): void => {
  const writer = table.pending.get(key)
  if (writer === undefined) return
  const { session } = writer
  // A session that deletes a committed row has locked it before. If it deletes its own new row, it has not.
  const version =
    writer.version ??
    session.writes.findLast((each) => each.table === table && each.key === key)?.before?.version
  if (version === undefined) return
  const lock: RecordLock = {
    session,
    table,
    key,
    exclusive: true,
    span: 'record',
    origin: version.origin,
    wait: undefined,
  }
  if (!has(table.locks.get(key) ?? [], lock)) add(lock)
}

/** Takes a lock unless another session blocks it. `had`: the session already has one that is as strong. */
export const tryLock = (wanted: RecordLock): 'new' | 'had' | 'taken' => {
  const { session, table, key, span } = wanted
  const isOwn = table.pending.get(key)?.session === session
  // A row that the session has written is locked already: the lock is created only when another session needs the record.
  if (isOwn && span === 'record') return 'had'
  if (!isOwn) showWriter(table, key)
  const queue = table.locks.get(key)
  if (queue !== undefined) {
    if (wanted.span !== 'insert' && has(queue, wanted)) return 'had'
    // If the session already has the record, waiting sessions do not block it.
    const isOwner = wanted.span === 'next-key' && has(queue, { ...wanted, span: 'record' })
    if (!isOwner && conflictOf(queue, wanted) !== undefined) return 'taken'
  }
  // An INSERT only checks whether it may proceed.
  if (wanted.span !== 'insert') add(wanted)
  return 'new'
}

/** Releases a lock. Its structure remains until the transaction ends. */
export const unlock = (state: SqlState, lock: RecordLock): void => {
  const { table, key, session } = lock
  remove(session.locks, lock)
  const queue = table.locks.get(key)
  if (queue === undefined) return
  remove(queue, lock)
  if (queue.length === 0) table.locks.delete(key)
  else grant(state, queue)
}

/** Grants the locks that are possible now, and checks for deadlocks again, because a waiting session may now wait for another one. */
const grant = (state: SqlState, queue: readonly RecordLock[]): void => {
  const isFair = state.options.grantOrder === 'fifo'
  for (;;) {
    const free = queue.filter(
      (lock) => lock.wait !== undefined && conflictOf(queue, lock, !isFair) === undefined,
    )
    const next = free[isFair || free.length < 2 ? 0 : state.chances.grant.pick(free.length)]
    if (next?.wait === undefined) break
    const { wait } = next
    next.wait = undefined
    endWait(state, wait, 'granted')
  }
  for (const { wait, session } of [...queue]) {
    if (wait !== undefined) breakCircles(state, session, false)
  }
}

class RecordWait implements Obstacle {
  private readonly lock: RecordLock

  constructor(lock: RecordLock) {
    this.lock = lock
  }

  blockerOf(): Session | undefined {
    const { table, key } = this.lock
    return conflictOf(table.locks.get(key) ?? [], this.lock)?.session
  }

  abandon(state: SqlState): void {
    remove(this.lock.session.structures, this.lock)
    unlock(state, this.lock)
  }
}

/** Adds a lock that could not be taken to the queue. */
export const waitForLock = (state: SqlState, lock: RecordLock): Wait => {
  const { session, table, key } = lock
  const wait = beginWait(state, session, new RecordWait(lock), table, key)
  lock.wait = wait
  add(lock)
  breakCircles(state, session, true)
  return wait
}

/**
 * Rolls back the session that has done the least work (`TRX_WEIGHT`). If there are several, it is the one that closed the cycle by its
 * wait; if a released lock closed the cycle, any of them.
 */
const breakCircles = (state: SqlState, session: Session, isClosing: boolean): void => {
  for (;;) {
    const circle = circleOf(state, session)
    if (circle === undefined) return
    const least = Math.min(...circle.map(weightOf))
    const lightest = circle.filter((each) => weightOf(each) === least)
    const isAny = lightest.length > 1 && !(isClosing && lightest[0] === session)
    const victim = lightest[isAny ? state.chances.grant.pick(lightest.length) : 0]
    failWait(state, victim?.wait as Wait, 'deadlock')
  }
}

const weightOf = ({ structures, writes }: Session): number => {
  let weight = structures.length
  for (const { isSame } of writes) if (!isSame) weight++
  return weight
}

/** A new record shares the gap before it with the next record, so it inherits the locks of that gap. */
export const divideGap = (table: Table, key: string): void => {
  const next = recordAfter(table, key)
  for (const lock of table.locks.get(next) ?? []) {
    if (lock.span === 'insert' || (lock.span === 'record' && next !== END)) continue
    inherit(lock, key)
  }
}

const inherit = (lock: RecordLock, key: string): void => {
  const gap: RecordLock = { ...lock, key, span: gapAt(key), wait: undefined }
  if (!has(lock.table.locks.get(key) ?? [], gap)) add(gap)
}

/**
 * The record was removed, because its INSERT was rolled back or it was purged. Its locks become locks of its gap, except for those of
 * UPDATE and DELETE at READ COMMITTED. Sessions that waited for it check again. `by` is rolling back.
 */
export const removeRecord = (state: SqlState, table: Table, key: string, by?: Session): void => {
  const queue = table.locks.get(key)
  if (queue === undefined) return
  const next = recordAfter(table, key)
  table.locks.delete(key)
  for (const lock of queue) {
    const { session, span, exclusive, wait } = lock
    remove(session.locks, lock)
    const isKept = session.isolation === 'repeatable read' || !exclusive
    if (session !== by && span !== 'insert' && isKept) inherit(lock, next)
    if (wait !== undefined) endWait(state, wait, 'granted')
  }
}

/** Releases all locks of a session whose transaction has ended. */
export const releaseRecords = (state: SqlState, session: Session): void => {
  for (let lock = session.locks.at(-1); lock !== undefined; lock = session.locks.at(-1)) {
    unlock(state, lock)
  }
  session.structures.length = 0
}
