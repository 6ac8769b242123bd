/** SERIALIZABLE: finds two conflicts in a row between concurrent readers and writers (src/backend/storage/lmgr/predicate.c, README-SSI). */

import type { Session, SqlState, Table } from '../../../../services/sql/memory.ts'
import { backendIn } from '../backend.ts'
import type { Running } from '../backend.ts'
import { raise } from '../errors.ts'

/** A row that a transaction has written. */
interface Written {
  readonly table: Table
  readonly key: string
  /** Whether this added entries to the indexes of the table. */
  readonly isIndexed: boolean
}

/**
 * What a scan has read. Without `keys` it is the whole table. An index scan locks the rows that it finds, and the pages of the index: a
 * table of locks has one, so any new entry conflicts.
 */
interface Read {
  readonly table: Table
  readonly keys: readonly string[] | undefined
}

export class SerialTransaction {
  readonly session: Session
  /** Times are positions in the order of all statements of the server. */
  readonly beganAt: number
  committedAt = Infinity
  /** When its changes became visible, which is after they are on disk. */
  visibleAt = Infinity
  isReadOnly: boolean
  isDoomed = false
  readonly reads: Read[] = []
  readonly writes: Written[] = []
  /** Those who have read what it has changed, and those who have changed what it has read. */
  readonly readers = new Set<SerialTransaction>()
  readonly writers = new Set<SerialTransaction>()

  constructor(state: SqlState, session: Session, isReadOnly: boolean) {
    this.session = session
    this.beganAt = state.arrivals++
    this.isReadOnly = isReadOnly
  }

  get isCommitted(): boolean {
    return this.committedAt !== Infinity
  }

  becomeVisible(state: SqlState): void {
    this.visibleAt = state.arrivals++
  }
}

export const notSerializable = (): never =>
  raise('40001', 'could not serialize access due to read/write dependencies among transactions')

const serialsOf = (state: SqlState) => state.serializable as readonly SerialTransaction[]

const isAborted = ({ sessions }: SqlState, transaction: SerialTransaction): boolean => {
  const { session, isCommitted } = transaction
  return (
    !isCommitted &&
    (backendIn(session)?.serial !== transaction || sessions.get(session.connection) !== session)
  )
}

const counts = (state: SqlState, transaction: SerialTransaction): boolean =>
  !transaction.isDoomed && !isAborted(state, transaction)

export const beginSerial = ({ state, session, backend }: Running, isReadOnly: boolean): void => {
  if (state.role === 'replica') raise('0A000', 'cannot use serializable mode in a hot standby')
  backend.serial = new SerialTransaction(state, session, isReadOnly)
  state.serializable.push(backend.serial)
}

/** Whether the last of three transactions committed first, and early enough for the first to be affected. */
const isDangerous = (
  first: SerialTransaction,
  pivot: SerialTransaction,
  last: SerialTransaction,
): boolean =>
  last.isCommitted &&
  last.committedAt <= Math.min(first.committedAt, pivot.committedAt) &&
  (!first.isReadOnly || last.committedAt <= first.beganAt)

const addConflict = (
  { state, backend }: Running,
  reader: SerialTransaction,
  writer: SerialTransaction,
): void => {
  if (reader.writers.has(writer)) return
  const fails =
    [...writer.writers].some((last) => isDangerous(reader, writer, last)) ||
    [...reader.readers].some((first) => counts(state, first) && isDangerous(first, reader, writer))
  if (fails && (writer === backend.serial || writer.isCommitted)) notSerializable()
  if (fails) writer.isDoomed = true
  reader.writers.add(writer)
  writer.readers.add(reader)
}

const concurrent = ({ state }: Running, own: SerialTransaction): readonly SerialTransaction[] => {
  if (own.isDoomed) notSerializable()
  return serialsOf(state).filter(
    (other) => other !== own && other.visibleAt > own.beganAt && counts(state, other),
  )
}

/** Records a scan. `keys` are the rows that an index has for the values asked for, visible or not. */
export const noteRead = (
  running: Running,
  table: Table,
  keys: readonly string[] | undefined,
): void => {
  const own = running.backend.serial
  if (own === undefined) return
  own.reads.push({ table, keys })
  // PostgreSQL checks at each row that it fetches, so even a doomed transaction goes on if there is none.
  if (keys?.length === 0) return
  for (const other of concurrent(running, own)) {
    const isMissed = other.writes.some(
      (each) => each.table === table && (keys?.includes(each.key) ?? true),
    )
    if (isMissed) addConflict(running, own, other)
  }
}

/** Records a change of a row, before it is made. */
export const noteWrite = (running: Running, written: Written): void => {
  const own = running.backend.serial
  if (own === undefined) return
  const { table, key, isIndexed } = written
  for (const other of concurrent(running, own)) {
    const wasRead = other.reads.some(
      (read) => read.table === table && (isIndexed || (read.keys?.includes(key) ?? true)),
    )
    if (wasRead) addConflict(running, other, own)
  }
  own.writes.push(written)
}

/** The check before a commit. It dooms the transactions that it would make the middle one of three. */
export const commitSerial = ({ state, backend: { serial: own } }: Running): void => {
  if (own === undefined) return
  if (own.isDoomed) notSerializable()
  const isOpen = (other: SerialTransaction): boolean => !other.isCommitted && counts(state, other)
  for (const pivot of [...own.readers].filter(isOpen)) {
    pivot.isDoomed = [...pivot.readers].some(
      (first) => first === own || (isOpen(first) && !first.isReadOnly),
    )
  }
  own.committedAt = state.arrivals++
  own.isReadOnly ||= own.writes.length === 0
}

/** After the end of a transaction: drops those that overlap with no open one. */
export const forgetSerial = ({ state, backend }: Running): void => {
  if (backend.serial === undefined) return
  backend.serial = undefined
  const left = serialsOf(state).filter((each) => !isAborted(state, each))
  const oldest = left.find(({ visibleAt }) => visibleAt === Infinity)?.beganAt ?? Infinity
  state.serializable = left.filter(({ visibleAt }) => visibleAt > oldest)
}
