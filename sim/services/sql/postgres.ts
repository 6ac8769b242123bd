/** How PostgreSQL locks rows (src/backend/access/heap/heapam.c, README.tuplock). */

// A transaction locks a row by marking it. Another session that finds the mark takes the lock of the row version, which has a queue, and
// then waits for the end of the transaction. But only waiting sessions use the queue: a new session that finds the row free takes it, even
// if the first in the queue has been granted the lock and is still waking up.

import type { Reply } from '../../kernel/index.ts'
import { error } from './memory.ts'
import type { Session, SqlState, Table, Version, Write } from './memory.ts'
import { Queue } from './queue.ts'
import type { RecordLock } from './record-locks.ts'
import { change, newestOf, sortRows, visible } from './rows.ts'
import type { Turn } from './rows.ts'
import type { FoundRow, IfLocked, LockingStatement, Selection } from './statements.ts'
import { matches } from './values.ts'
import { afterOthers, beginWait, endWait, stalled, untilEnded } from './waits.ts'
import type { Ending, Execution, Obstacle, Wait } from './waits.ts'

/** Waits for the end of a transaction. All waiting sessions are released at once, and continue in the order in which they wake up. */
class TransactionEnd implements Obstacle {
  private readonly owner: Session

  constructor(owner: Session) {
    this.owner = owner
  }

  blockerOf(): Session {
    return this.owner
  }

  abandon(_state: SqlState, wait: Wait): void {
    const { followers } = this.owner
    followers.splice(followers.indexOf(wait), 1)
  }
}

/** Waits for the transaction that has written or locked a row. */
export function* waitForEndOf(
  owner: Session,
  { state, session, table }: Turn,
  key: string,
): Execution<Ending> {
  const wait = beginWait(state, session, new TransactionEnd(owner), table, key)
  owner.followers.push(wait)
  return yield* untilEnded(wait)
}

const unlock = (lock: RecordLock): void => {
  const { locks } = lock.table
  const ofRow = locks.get(lock.key) ?? []
  if (ofRow.length <= 1) locks.delete(lock.key)
  else ofRow.splice(ofRow.indexOf(lock), 1)
}

/** Unlocks the rows that a session has locked since a savepoint, and wakes those who wait for them or for the `undone` changes. */
export const releaseRowsSince = (
  state: SqlState,
  session: Session,
  count: number,
  undone: readonly Write[],
): void => {
  const released = session.locks.splice(count)
  for (const lock of released) unlock(lock)
  const rows = [...released, ...undone]
  for (const wait of session.followers.splice(0)) {
    const isFreed = rows.some(({ table, key }) => table === wait.table && key === wait.key)
    if (isFreed) endWait(state, wait, 'granted')
    else session.followers.push(wait)
  }
}

/** Unlocks all rows of a session whose transaction has ended. */
export const releaseRows = (state: SqlState, session: Session): void => {
  for (const lock of session.locks) unlock(lock)
  session.locks.length = 0
  for (const wait of session.followers) endWait(state, wait, 'granted')
  session.followers.length = 0
}

const NO_LOCKS: readonly RecordLock[] = []

/** The modes of row locks. Two conflict if their sum is at least `update` (manual, explicit-locking, table 13.3). */
export const STRENGTH = { keyShare: 0, share: 1, noKeyUpdate: 2, update: 3 }

/** Whether the session has locked a row at least so strongly. */
export const hasLocked = ({ session, table }: Turn, key: string, strength: number): boolean =>
  (table.locks.get(key) ?? NO_LOCKS).some(
    (each) => each.session === session && (each.strength ?? 0) >= strength,
  )

/** Locks a row that no other session has locked in a way that conflicts. */
export const takeRow = (turn: Turn, key: string, strength = STRENGTH.update): void => {
  if (hasLocked(turn, key, strength)) return
  const { session, request, table } = turn
  const others = table.locks.get(key) ?? NO_LOCKS
  const { origin } = request
  const lock: RecordLock = {
    session,
    table,
    key,
    exclusive: strength >= STRENGTH.noKeyUpdate,
    strength,
    span: 'record',
    origin,
    wait: undefined,
  }
  table.locks.set(key, [...others, lock])
  session.locks.push(lock)
}

/** Locks the key of a new row. Checks again after each wait, because another session may have been faster. */
export function* insertInPostgres(turn: Turn, key: string): Execution<Reply<never> | undefined> {
  const { state, session, table } = turn
  for (;;) {
    const writer = table.pending.get(key)?.session
    if (writer === undefined || writer === session) break
    const ending = yield* waitForEndOf(writer, turn, key)
    if (ending !== 'granted') return error(state, ending)
  }
  if (newestOf(table, key, session) !== undefined) return error(state, 'duplicate')
  takeRow(turn, key)
  return undefined
}

/** How a statement locks rows. */
export interface RowLocking {
  readonly ifLocked: IfLocked
  readonly strength: number
  readonly isSelect: boolean
}

/** The result of an attempt to lock a row. */
type Locked = 'locked' | 'changed' | 'skipped' | Reply<never>

/**
 * Locks a version of a row, unless it is no longer the newest. A SELECT that has waited for a change also waits for the sessions that have
 * locked the new version in the meantime, before it reads it (heap_lock_updated_tuple).
 */
export function* lockVersion(
  turn: Turn,
  key: string,
  version: Version,
  { ifLocked, strength, isSelect }: RowLocking,
): Execution<Locked> {
  const { state, session, table } = turn
  let queue: Queue | undefined
  let isChanging = false
  for (;;) {
    const locks = table.locks.get(key) ?? NO_LOCKS
    const owner = locks.find(
      (each) => each.session !== session && strength + (each.strength ?? 0) >= STRENGTH.update,
    )?.session
    const newest = newestOf(table, key, session)
    // FOR KEY SHARE does not notice changes that have kept the keys.
    const isNewest =
      strength === STRENGTH.keyShare
        ? newest !== undefined && newest.header?.keyChanges === version.header?.keyChanges
        : newest === version
    const isFree = owner === undefined
    if (isFree || !(isNewest || (isSelect && isChanging))) {
      leave(turn, version, queue)
      if (isNewest) takeRow(turn, key, strength)
      return isNewest ? 'locked' : 'changed'
    }
    if (ifLocked === 'nowait') return error(state, 'lockTimeout')
    if (ifLocked === 'skip locked') return 'skipped'
    if (isNewest) isChanging = table.pending.get(key)?.session === owner
    let ending: Ending
    // A session that shares the lock does not join the queue, because the first in it waits for that session.
    if (queue === undefined && !locks.some((each) => each.session === session)) {
      queue = queueOf(table, version)
      ending = queue.holder === undefined ? enter(queue, session) : yield* lineUp(turn, key, queue)
    } else ending = yield* waitForEndOf(owner, turn, key)
    if (ending !== 'granted') {
      leave(turn, version, queue)
      return error(state, ending)
    }
  }
}

const queueOf = ({ turns }: Table, version: Version): Queue => {
  const queue = turns.get(version) ?? new Queue()
  turns.set(version, queue)
  return queue
}

const enter = (queue: Queue, session: Session): Ending => {
  queue.holder = session
  return 'granted'
}

function* lineUp({ state, session, table }: Turn, key: string, queue: Queue): Execution<Ending> {
  const wait = beginWait(state, session, queue, table, key)
  queue.waits.push(wait)
  return yield* untilEnded(wait)
}

const leave = ({ state, session, table }: Turn, version: Version, queue?: Queue): void => {
  if (queue?.holder !== session) return
  if (queue.handOver(state) === undefined) table.turns.delete(version)
}

/**
 * Locks a row that the statement has found. If it was changed in the meantime, READ COMMITTED locks the newest version, for which the
 * caller evaluates its condition again; the lock remains even if that is no longer true. REPEATABLE READ fails (manual, transaction-iso).
 */
export function* lockRow(
  turn: Turn,
  key: string,
  seen: Version,
  locking: RowLocking,
): Execution<Version | 'skipped' | Reply<never>> {
  const { state, session, table } = turn
  let version = seen
  for (;;) {
    const locked = yield* lockVersion(turn, key, version, locking)
    if (locked === 'locked') return version
    if (locked !== 'changed') return locked
    if (session.isolation === 'repeatable read') return error(state, 'serialization')
    const newest = table.committed.get(key)
    if (newest?.row !== seen.row) return 'skipped'
    version = newest
    yield* afterOthers(state, session)
  }
}

/** Locks the matching rows and changes each at once. The rows are those that existed when the statement began. */
export function* lockInPostgres(
  turn: Turn,
  statement: LockingStatement,
): Execution<readonly FoundRow[] | Reply<never>> {
  const { state, table, session } = turn
  const { where, limit = Infinity }: Selection = statement
  const isSelect = statement.kind === 'select for update'
  const ifLocked = isSelect ? statement.ifLocked : 'wait'
  const locking: RowLocking = { ifLocked, strength: STRENGTH.update, isSelect }
  const found: FoundRow[] = []
  const rows = visible(turn, statement)
  if (isSelect) sortRows(rows, statement.orderBy)
  yield* stalled(state, session, 'snapshot')
  for (const { key, version: seen } of rows) {
    if (found.length >= limit) break
    const isOwn = table.pending.get(key)?.version === seen
    const version = isOwn ? seen : yield* lockRow(turn, key, seen, locking)
    if (version === 'skipped') continue
    if ('ok' in version) return version
    if (version !== seen && !matches(version.columns, where, session.nowMs)) continue
    found.push(change(turn, statement, key, version))
    yield* stalled(state, session, 'lock')
  }
  return found
}
