/** The client of the relational server: connections, and a connection pool for each application process. */

import { receive } from '../../kernel/index.ts'
import type { Effect, Mailbox, Process, Reply } from '../../kernel/index.ts'
import type { Port, StubEnvironment } from '../service.ts'
import { isDeadlock, isDuplicate, isLockTimeout, keyOf } from './statements.ts'
import type { FoundRow, IfLocked, Isolation, Selection, Statement } from './statements.ts'
import { column, greatest, is, now } from './values.ts'
import type { Settings, Where } from './values.ts'

/** Whether an advisory lock belongs to the session or to the transaction. */
type AdvisoryScope = 'session' | 'transaction'

/**
 * One connection to the server that was the primary when it was opened. It executes one statement at a time. Without `timeoutMs`, a
 * statement times out after 1 s. Tables need no definition: each has a primary key, and the columns that statements set.
 *
 * It is a class because every statement without an answer creates a new one, and each would have thirty closures.
 */
export class SqlConnection {
  private readonly port: Port

  constructor(port: Port) {
    this.port = port
  }

  /** Name of the server. */
  get server(): string {
    return this.port.server
  }

  /**
   * `BEGIN`, or `START TRANSACTION`: begins a transaction.
   * @returns nothing
   */
  begin(isolation?: Isolation, timeoutMs?: number): Effect<Reply<void>> {
    return this.say({ kind: 'begin', isolation }, timeoutMs)
  }

  /**
   * `COMMIT`: ends a transaction and makes its changes visible.
   * @returns nothing
   */
  commit(timeoutMs?: number): Effect<Reply<void>> {
    return this.say({ kind: 'commit' }, timeoutMs)
  }

  /**
   * `ROLLBACK`: ends a transaction and undoes its changes.
   * @returns nothing
   */
  rollback(timeoutMs?: number): Effect<Reply<void>> {
    return this.say({ kind: 'rollback' }, timeoutMs)
  }

  /**
   * `SET autocommit = 1` or `0`: whether from now on each statement is a transaction of its own, as at first.
   * @returns nothing
   */
  autocommit(on: boolean, timeoutMs?: number): Effect<Reply<void>> {
    return this.say({ kind: 'autocommit', on }, timeoutMs)
  }

  /**
   * `INSERT INTO table`: inserts a row. If the key exists, it is refused, see `isDuplicate`; if another transaction has inserted it and is
   * still open, it waits.
   * @returns 1
   */
  insert(
    table: string,
    key: string,
    columns: Settings = {},
    timeoutMs?: number,
  ): Effect<Reply<number>> {
    return this.say({ kind: 'insert', table, key, columns }, timeoutMs)
  }

  /**
   * `INSERT INTO table`: inserts a row whose key the table generates (`AUTO_INCREMENT`, a sequence). `keyOf` converts the number to the
   * key.
   * @returns the generated number
   */
  insertNumbered(table: string, columns: Settings = {}, timeoutMs?: number): Effect<Reply<number>> {
    return this.say({ kind: 'insert', table, columns }, timeoutMs)
  }

  /**
   * `DELETE FROM table WHERE key …`: deletes a row. `where` may add conditions.
   * @returns the number of deleted rows: 0 or 1
   */
  delete(table: string, key: string, where?: Where, timeoutMs?: number): Effect<Reply<number>> {
    return this.say({ kind: 'delete', table, key, where }, timeoutMs)
  }

  /**
   * `DELETE FROM table WHERE …`: deletes all rows that match.
   * @returns the number of deleted rows
   */
  deleteAll(table: string, where?: Where, timeoutMs?: number): Effect<Reply<number>> {
    return this.say({ kind: 'delete', table, where }, timeoutMs)
  }

  /**
   * `UPDATE table SET … WHERE key …`: changes a row. `where` may add conditions. For the checkers, the row then belongs to this client: use
   * it to acquire a lock.
   * @returns the number of changed rows: 0 or 1
   */
  update(
    table: string,
    key: string,
    set: Settings,
    where?: Where,
    timeoutMs?: number,
  ): Effect<Reply<number>> {
    return this.say({ kind: 'update', table, key, set, where }, timeoutMs)
  }

  /**
   * `UPDATE table SET … WHERE key …`: the same, but for the checkers the row keeps its owner: use it to renew or release a lock.
   * @returns the number of changed rows: 0 or 1
   */
  renew(
    table: string,
    key: string,
    set: Settings,
    where?: Where,
    timeoutMs?: number,
  ): Effect<Reply<number>> {
    return this.say({ kind: 'update', table, key, set, where, keepsOrigin: true }, timeoutMs)
  }

  /**
   * `UPDATE table SET … WHERE …`: changes all rows that match.
   * @returns the number of changed rows
   */
  updateAll(
    table: string,
    set: Settings,
    where?: Where,
    timeoutMs?: number,
  ): Effect<Reply<number>> {
    return this.say({ kind: 'update', table, set, where }, timeoutMs)
  }

  /**
   * `SELECT * FROM table WHERE key …`: reads a row, or without a key all that match. Never waits and never locks.
   * @returns the rows
   */
  select(
    table: string,
    key?: string,
    where?: Where,
    timeoutMs?: number,
  ): Effect<Reply<readonly FoundRow[]>> {
    return this.say({ kind: 'select', table, key, where }, timeoutMs)
  }

  /**
   * `SELECT * FROM table WHERE … ORDER BY … LIMIT …`: reads rows in order. Never waits and never locks.
   * @returns the rows
   */
  selectAll(
    table: string,
    selection: Selection,
    timeoutMs?: number,
  ): Effect<Reply<readonly FoundRow[]>> {
    return this.say({ kind: 'select', table, ...selection }, timeoutMs)
  }

  /**
   * `SELECT … FOR UPDATE`: reads a row and locks it until the transaction ends. If it is locked: `wait`, `nowait` (refused, see
   * `isLockTimeout`) or `skip locked`.
   * @returns the row in a list, which is empty if there is none or it was skipped
   */
  selectForUpdate(
    table: string,
    key: string,
    ifLocked: IfLocked = 'wait',
    timeoutMs?: number,
  ): Effect<Reply<readonly FoundRow[]>> {
    return this.say({ kind: 'select for update', table, key, ifLocked }, timeoutMs)
  }

  /**
   * `SELECT … WHERE … ORDER BY … LIMIT … FOR UPDATE`: the same for all rows that match.
   * @returns the rows
   */
  selectAllForUpdate(
    table: string,
    selection: Selection,
    ifLocked: IfLocked = 'wait',
    timeoutMs?: number,
  ): Effect<Reply<readonly FoundRow[]>> {
    return this.say({ kind: 'select for update', table, ifLocked, ...selection }, timeoutMs)
  }

  /**
   * PostgreSQL `pg_advisory_lock(key)`, or `pg_advisory_xact_lock(key)` for the scope `transaction`: waits for a lock.
   * @returns nothing
   */
  advisoryLock(
    key: string,
    scope: AdvisoryScope = 'session',
    timeoutMs?: number,
  ): Effect<Reply<void>> {
    return this.say({ kind: 'advisory lock', key, scope, ifLocked: 'wait' }, timeoutMs)
  }

  /**
   * PostgreSQL `pg_try_advisory_lock(key)`, or `pg_try_advisory_xact_lock(key)`: acquires a lock if it is free.
   * @returns whether it was acquired
   */
  tryAdvisoryLock(
    key: string,
    scope: AdvisoryScope = 'session',
    timeoutMs?: number,
  ): Effect<Reply<boolean>> {
    return this.say({ kind: 'advisory lock', key, scope, ifLocked: 'nowait' }, timeoutMs)
  }

  /**
   * PostgreSQL `pg_advisory_unlock(key)`: releases a lock of the session.
   * @returns false, with a warning, if the session does not hold it
   */
  advisoryUnlock(key: string, timeoutMs?: number): Effect<Reply<boolean>> {
    return this.say({ kind: 'advisory unlock', key }, timeoutMs)
  }

  /**
   * MySQL `GET_LOCK(key, waitMs)`: waits for a lock, forever if `waitMs` is negative.
   * @returns 1, or 0 if it was not free in time
   */
  getLock(key: string, waitMs: number, timeoutMs?: number): Effect<Reply<number>> {
    return this.say({ kind: 'get lock', key, timeoutMs: waitMs }, timeoutMs)
  }

  /**
   * MySQL `RELEASE_LOCK(key)`: releases a lock.
   * @returns 1, or 0 if another session holds it, or null if none does
   */
  releaseLock(key: string, timeoutMs?: number): Effect<Reply<number | null>> {
    return this.say({ kind: 'release lock', key }, timeoutMs)
  }

  /**
   * `SELECT 1`: checks whether the connection still works.
   * @returns nothing of interest
   */
  ping(timeoutMs?: number): Effect<Reply<unknown>> {
    return this.say({ kind: 'select', table: 'dual', limit: 1 }, timeoutMs)
  }

  /** Closes the connection. An open transaction is rolled back when the server notices. */
  close(): Effect<void> {
    return this.port.disconnect()
  }

  private say<Value>(body: Statement, timeoutMs: number | undefined): Effect<Reply<Value>> {
    return this.port.call<Value>(body, timeoutMs)
  }
}

/** A connection pool of limited size, which one application process shares. */
export interface SqlPool {
  /**
   * Takes a connection, and waits for a free one if necessary.
   * @returns the connection, or undefined if none became free in time
   */
  take(): Process<SqlConnection | undefined>
  /** Returns a connection to the pool. Its transaction must have ended. */
  give(connection: SqlConnection): void
  /** Closes a connection whose state is unknown, e.g. after a statement without an answer. The pool opens another one when it is needed. */
  discard(connection: SqlConnection): Process
}

/** Opens connections and pools to the primary of a group of servers. */
export interface SqlClient {
  /**
   * Opens a connection to the current primary, or to the server with this index. If it breaks, it stays closed: open another one.
   * @returns the connection
   */
  connect(server?: number): SqlConnection
  /**
   * Creates a connection pool. `poolTimeoutMs`: how long to wait for a free connection, by default 30 s, as in HikariCP. `server`: the index
   * of the server for all connections, by default the current primary.
   * @returns the pool
   */
  pool(size: number, poolTimeoutMs?: number, server?: number): SqlPool
  /** `now()` of the server, plus a number of ms, for a statement: `{ expires: sql.now(ttlMs) }`. */
  readonly now: typeof now
  /** A column of the same row, plus a number, for a statement: `{ fence: sql.column('fence', 1) }`. */
  readonly column: typeof column
  /** The greatest of several expressions, for a statement. */
  readonly greatest: typeof greatest
  /** A comparison for `where`: `{ expires: sql.is('<=', sql.now()) }`. */
  readonly is: typeof is
  /** The key of a row with this generated number. */
  readonly keyOf: (id: number) => string
  /** Whether an INSERT was refused because its key exists. */
  readonly isDuplicate: (reply: Reply<unknown>) => boolean
  /** Whether the server gave up waiting for a row lock, or `nowait` was set. */
  readonly isLockTimeout: (reply: Reply<unknown>) => boolean
  /** Whether the server chose this transaction as the victim of a deadlock and rolled it back. */
  readonly isDeadlock: (reply: Reply<unknown>) => boolean
}

/** The typed client of the group. */
export const sqlClient = (ports: readonly Port[], environment: StubEnvironment): SqlClient => {
  const connect = (server = environment.leader()): SqlConnection => {
    const port = ports[server] ?? (ports[0] as Port)
    return new SqlConnection(port.connect())
  }
  return {
    connect,
    pool: (size, poolTimeoutMs = 30_000, server) =>
      new Pool(size, poolTimeoutMs, () => connect(server), environment),
    now,
    column,
    greatest,
    is,
    keyOf,
    isDuplicate,
    isLockTimeout,
    isDeadlock,
  }
}

class Pool implements SqlPool {
  private readonly size: number
  private readonly timeoutMs: number
  private readonly connect: () => SqlConnection
  private readonly environment: StubEnvironment
  private readonly idle: SqlConnection[] = []
  /** A mailbox has one reader, so each waiting process creates its own. */
  private readonly queue: Mailbox<SqlConnection>[] = []
  private opened = 0

  constructor(
    size: number,
    timeoutMs: number,
    connect: () => SqlConnection,
    environment: StubEnvironment,
  ) {
    this.size = size
    this.timeoutMs = timeoutMs
    this.connect = connect
    this.environment = environment
  }

  *take(): Process<SqlConnection | undefined> {
    const free = this.idle.pop()
    if (free !== undefined) return free
    if (this.opened < this.size) {
      this.opened++
      return this.connect()
    }
    const mailbox = this.environment.mailbox<SqlConnection>()
    this.queue.push(mailbox)
    const given = yield* receive(mailbox, this.timeoutMs)
    if (given !== undefined) return given
    const position = this.queue.indexOf(mailbox)
    if (position >= 0) this.queue.splice(position, 1)
    // It may have come at the very instant of the timeout.
    return mailbox.take()
  }

  give(connection: SqlConnection): void {
    const first = this.queue.shift()
    if (first === undefined) this.idle.push(connection)
    else first.put(connection)
  }

  *discard(connection: SqlConnection): Process {
    yield* connection.close()
    if (this.queue.length > 0) this.give(this.connect())
    else this.opened--
  }
}
