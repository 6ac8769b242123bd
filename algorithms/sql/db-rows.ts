/** Shared by the database locks: their table, statements on pooled connections, and the owner of a row. */

import { refused } from '#sim'
import type {
  Effect,
  Origin,
  Process,
  Reply,
  ServerView,
  ServiceClients,
  ServiceViews,
  SqlConnection,
  SqlPool,
} from '#sim'

export type Sql = ServiceClients['sql']

type Servers = readonly ServerView<ServiceViews['sql']>[]

/** The table of locks: its primary key is the name of the lock. */
export const TABLE = 'method_lock'
/** The article that describes the database locks. */
export const ARTICLE = 'zhisheng, 分布式锁看这篇就够了 (2018)'

const NO_CONNECTION: Reply<never> = refused('no connection came free')

/** Returns a connection to the pool, or discards it if its state is uncertain after the last answer. */
export function* putBack(
  sql: Sql,
  pool: SqlPool,
  connection: SqlConnection,
  reply: Reply<unknown>,
): Process {
  if (reply.ok || sql.isDuplicate(reply)) pool.give(connection)
  else yield* pool.discard(connection)
}

/** Runs one statement, with autocommit on, on a connection of the pool. */
export function* runStatement<Value>(
  sql: Sql,
  pool: SqlPool,
  statement: (connection: SqlConnection) => Effect<Reply<Value>>,
): Process<Reply<Value>> {
  const connection = yield* pool.take()
  if (connection === undefined) return NO_CONNECTION
  const reply = yield* statement(connection)
  yield* putBack(sql, pool, connection, reply)
  return reply
}

type Row = NonNullable<ReturnType<ServiceViews['sql']['row']>>

/**
 * The owner of a row on each primary that is up. `isHeld` says whether an existing row means that the lock is taken,
 * e.g. because its lease has not expired by the server's wall clock. Name the column with the time of expiry in the
 * option `expiryColumn`, so that the checkers look at the row again at that time.
 */
export const ownersOfRow = (
  servers: Servers,
  table: string,
  key: string,
  isHeld: (columns: Row['columns'], wallMs: number) => boolean = () => true,
): readonly Origin[] => {
  const owners: Origin[] = []
  for (const { up, data } of servers) {
    const row = up && data.role === 'primary' ? data.row(table, key) : undefined
    if (row === undefined || owners.some(({ hold }) => hold === row.origin.hold)) continue
    if (isHeld(row.columns, data.wallMs)) owners.push(row.origin)
  }
  return owners
}

/** The same for the table of the built-in locks, in which every row is a taken lock. */
export const rowOwners = (servers: Servers, key: string): readonly Origin[] =>
  ownersOfRow(servers, TABLE, key)

/** The clients whose sessions hold an advisory lock (`pg_advisory_lock`, `GET_LOCK`), on each server that is up. */
export const advisoryOwners = (servers: Servers, key: string): readonly Origin[] =>
  servers.flatMap(({ up, data }) => (up ? data.advisoryHolders(key) : []))
