/** The queue table of the database lock: how clients join it, its order, and how crashed clients' rows are removed. */

import { clock } from '#sim'
import type { Origin, Process, ServerView, ServiceViews, SqlConnection, SqlPool } from '#sim'
import type { Client } from '../algorithm.ts'
import { runStatement, TABLE } from './db-rows.ts'

/** The table of waiting clients. */
export const QUEUE = 'lock_queue'

/** A place in the queue. */
export interface Place {
  /** Key of the queue row. */
  readonly key: string
  /** Sort value: the lowest is first. */
  readonly order: number
}

/** Parameters of the queue. */
export interface Queueing {
  readonly orderBy: 'client-clock' | 'client-seconds' | 'number'
  readonly rule: 'smallest' | 'lock-row'
  readonly inTransaction: boolean
  readonly removeAfterMs: number
  readonly pollMs: number
  readonly statementTimeoutMs: number
}

/** A client of the queue. */
export type Me = Client<{ sql: 1 }, SqlPool>

/** The queue according to the primary's data. */
export const queueOf = (
  servers: readonly ServerView<ServiceViews['sql']>[],
  lock: string,
): readonly { readonly order: number; readonly origin: Origin }[] => {
  const found: { order: number; origin: Origin }[] = []
  for (const { up, data } of servers) {
    if (!up || data.role !== 'primary') continue
    for (const { columns, origin } of data.rows(QUEUE).values()) {
      if (columns['lock'] === lock)
        found.push({ order: Number(columns[ORDER] ?? columns['id']), origin })
    }
  }
  return found
}

/** The column that the queue is ordered by, unless that is the row's number. */
export const ORDER = 'createdMs'

/** Joins the queue; undefined if that failed or no answer came. */
export function* enqueue(me: Me, parameters: Queueing): Process<Place | undefined> {
  const { orderBy, statementTimeoutMs } = parameters
  const { sql } = me.services
  const columns = { lock: me.lock, seenMs: sql.now() }
  if (orderBy === 'number') {
    const order = yield* numbered(me, columns, parameters)
    return order === undefined ? undefined : { key: sql.keyOf(order), order }
  }
  const key = me.token()
  const nowMs = yield* clock()
  const order = orderBy === 'client-clock' ? nowMs : Math.floor(nowMs / 1_000) * 1_000
  const inserted = yield* runStatement(sql, me.session, (connection) =>
    connection.insert(QUEUE, key, { ...columns, [ORDER]: order }, statementTimeoutMs),
  )
  return inserted.ok ? { key, order } : undefined
}

/**
 * Inserts a row with a number from the table. The number is assigned at the INSERT; others see the row only after
 * the COMMIT.
 */
function* numbered(
  me: Me,
  columns: Parameters<SqlConnection['insertNumbered']>[1],
  { inTransaction, statementTimeoutMs }: Queueing,
): Process<number | undefined> {
  const connection = yield* me.session.take()
  if (connection === undefined) return undefined
  const begun = inTransaction ? yield* connection.begin(undefined, statementTimeoutMs) : undefined
  if (begun?.ok !== false) {
    const inserted = yield* connection.insertNumbered(QUEUE, columns, statementTimeoutMs)
    const ended =
      inserted.ok && inTransaction ? yield* connection.commit(statementTimeoutMs) : inserted
    if (inserted.ok && ended.ok) {
      me.session.give(connection)
      return inserted.value
    }
  }
  yield* me.session.discard(connection)
  return undefined
}

/** Renews a row's timestamp, to show that its owner is alive. Returns how many rows there were. */
export function* renewTimestamp(
  me: Me,
  table: string,
  key: string,
  { statementTimeoutMs }: Queueing,
): Process<number | undefined> {
  const { sql } = me.services
  const dated = yield* runStatement(sql, me.session, (connection) =>
    connection.renew(table, key, { seenMs: sql.now() }, undefined, statementTimeoutMs),
  )
  return dated.ok ? dated.value : undefined
}

/** Deletes the rows whose timestamp is too old. */
export function* removeDead(me: Me, { removeAfterMs, statementTimeoutMs }: Queueing): Process {
  const { sql } = me.services
  const where = { seenMs: sql.is('<=', sql.now(-removeAfterMs)) }
  for (const table of [QUEUE, TABLE]) {
    yield* runStatement(sql, me.session, (connection) =>
      connection.deleteAll(table, where, statementTimeoutMs),
    )
  }
}
