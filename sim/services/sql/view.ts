/** The state of a relational server that checkers can read. */

import type { Origin } from '../../kernel/index.ts'
import { advisoryHolders, advisoryQueue } from './advisory.ts'
import { rowsWhere } from './history.ts'
import type { RowTest } from './history.ts'
import type { Session, SqlState, Version } from './memory.ts'
import type { RecordLock } from './record-locks.ts'
import type { Columns } from './values.ts'
import { sqlSlot } from './wire-slot.ts'

/** A table that SQL text has created. The keys of its rows have no meaning. */
export interface DefinedTable {
  readonly name: string
  readonly columns: readonly {
    readonly name: string
    readonly type: string
    readonly isSerial: boolean
  }[]
  /** The columns of each unique index. */
  readonly keys: readonly (readonly string[])[]
}

/** A row that an open transaction has inserted, or locked exclusively. */
export interface LockedRow {
  readonly columns: Columns
  readonly origin: Origin
}

/** The state of one server that checkers can read. */
export interface SqlView {
  /** Whether it is the primary. */
  readonly role: 'primary' | 'replica'
  /** The committed rows of a table, by key. With `test`, only those that pass it: it is called once per version, so use the same function each time. */
  rows(table: string, test?: RowTest): ReadonlyMap<string, Version>
  /** The committed row. */
  row(table: string, key: string): Version | undefined
  /** The origin of the open transaction that has the exclusive lock of an existing row. */
  lockHolder(table: string, key: string): Origin | undefined
  /** The origins for which sessions hold an advisory lock (pg_advisory_lock, GET_LOCK). */
  advisoryHolders(key: string): readonly Origin[]
  /** The origins that hold an advisory lock or wait for it, in order of arrival. */
  advisoryQueue(key: string): readonly Origin[]
  /** The server's wall clock. */
  readonly wallMs: number
  /** The origins of statements that wait for the lock of a row, in order of arrival. */
  lockWaiters(table: string, key: string): readonly Origin[]
  /** The names of the advisory locks that are held. */
  advisoryNames(): readonly string[]
  /** The committed tables that SQL text has created. */
  tables(): readonly DefinedTable[]
  /** The rows of a table that open transactions have inserted, or locked exclusively. */
  lockedRows(table: string): readonly LockedRow[]
  /** The origins that have locked a table in a mode that only one session can have. */
  tableHolders(table: string): readonly Origin[]
}

const isHeld = ({ exclusive, span, wait }: RecordLock): boolean =>
  exclusive && wait === undefined && (span === 'record' || span === 'next-key')

const NO_ROWS: ReadonlyMap<string, Version> = new Map()
const NOBODY: readonly Origin[] = []

export class View implements SqlView {
  private readonly state: SqlState

  constructor(state: SqlState) {
    this.state = state
  }

  get role(): 'primary' | 'replica' {
    return this.state.role
  }

  get wallMs(): number {
    return this.state.wallMs()
  }

  rows(name: string, test?: RowTest): ReadonlyMap<string, Version> {
    const table = this.state.tables.get(name)
    if (table === undefined) return NO_ROWS
    return test === undefined ? table.committed : rowsWhere(table, test)
  }

  row(table: string, key: string): Version | undefined {
    return this.state.tables.get(table)?.committed.get(key)
  }

  lockHolder(name: string, key: string): Origin | undefined {
    const table = this.state.tables.get(name)
    if (table === undefined) return undefined
    const pending = table.pending.get(key)
    if (pending === undefined && !table.committed.has(key)) return undefined
    const lock = table.locks.get(key)?.find(isHeld)
    return lock?.origin ?? pending?.version?.origin
  }

  lockWaiters(name: string, key: string): readonly Origin[] {
    const { waits, resuming, options, tables } = this.state
    if (waits.length === 0 && resuming.length === 0) return NOBODY
    const table = tables.get(name)
    const waiting: Session[] = []
    for (const session of this.state.sessions.values()) {
      const { wait } = session
      if (wait?.table !== table || wait?.key !== key) continue
      // In PostgreSQL a session that has been granted the lock holds the row only when it takes it.
      if (
        wait.ending === undefined ||
        (wait.ending === 'granted' && options.flavour === 'postgres')
      ) {
        waiting.push(session)
      }
    }
    waiting.sort((left, right) => left.arrival - right.arrival)
    return waiting.flatMap(({ request }) => request?.origin ?? [])
  }

  advisoryHolders(key: string): readonly Origin[] {
    return advisoryHolders(this.state, key)
  }

  advisoryQueue(key: string): readonly Origin[] {
    return advisoryQueue(this.state, key)
  }

  advisoryNames(): readonly string[] {
    return [...this.state.advisory.keys()]
  }

  tables(): readonly DefinedTable[] {
    // While the slot is empty, no SQL text can have created one.
    return sqlSlot.part?.tablesOf(this.state) ?? []
  }

  lockedRows(name: string): readonly LockedRow[] {
    const table = this.state.tables.get(name)
    const rows: LockedRow[] = []
    for (const [key, locks] of table?.locks ?? []) {
      const version = table?.pending.get(key)?.version ?? table?.committed.get(key)
      const origin = locks.find(isHeld)?.origin
      if (version !== undefined && origin !== undefined)
        rows.push({ columns: version.columns, origin })
    }
    return rows
  }

  tableHolders(name: string): readonly Origin[] {
    return this.state.tableLocks.get(name)?.soleHolders() ?? NOBODY
  }
}
