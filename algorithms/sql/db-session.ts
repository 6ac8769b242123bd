/** State of a client whose lock belongs to a database session: its connection, and a periodic check of that. */

import { sleep, spawn, stop } from '#sim'
import type { Process, ServiceClients, SqlConnection, SqlPool, Task } from '#sim'
import type { Outsider } from '../algorithm.ts'

/** The state of one client process. */
export interface DbSession {
  readonly pool: SqlPool
  /** The connection that carries the lock. */
  connection: SqlConnection | undefined
  /** How often the lock was acquired and not yet released. */
  depth: number
  watch: Task | undefined
}

/** The state of a client without a lock. */
export const newDbSession = (sql: ServiceClients['sql'], poolSize: number): DbSession => ({
  pool: sql.pool(poolSize),
  connection: undefined,
  depth: 0,
  watch: undefined,
})

function* checkConnection(
  me: Pick<Outsider<{ sql: 1 }>, 'services' | 'lost'>,
  session: DbSession,
  { checkMs, timeoutMs, reconnect }: { checkMs: number; timeoutMs: number; reconnect: boolean },
): Process {
  for (;;) {
    yield* sleep(checkMs)
    const { connection } = session
    if (connection === undefined) return
    const reply = yield* connection.ping(timeoutMs)
    if (reply.ok) continue
    if (!reconnect) {
      yield* me.lost(`the connection that carries it: ${reply.code}`)
      return
    }
    session.connection = me.services.sql.connect()
  }
}

/**
 * Checks the connection of the lock every `checkMs`, and reports the lock as lost when the connection has ended; 0
 * disables the check. `reconnect`: opens another connection instead, without a report.
 */
export function* watchConnection(
  me: Pick<Outsider<{ sql: 1 }>, 'services' | 'lost'>,
  session: DbSession,
  checkMs: number,
  timeoutMs: number,
  reconnect = false,
): Process {
  if (checkMs === 0) return
  session.watch = yield* spawn(
    'connection check',
    checkConnection(me, session, { checkMs, timeoutMs, reconnect }),
  )
}

/** Stops the periodic check. */
export function* stopWatching(session: DbSession): Process {
  const { watch } = session
  session.watch = undefined
  if (watch !== undefined) yield* stop(watch)
}
