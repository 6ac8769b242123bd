/** Sessions that the server ends: after a timeout, at the request of another session, or in a shutdown. */

import type { Session, SqlState } from './memory.ts'
import { drop } from './session.ts'
import { cancel, pushTo } from '../../wire/sql/text/backend.ts'
import { SqlError, TERMINATED } from '../../wire/sql/text/errors.ts'

const IN_TRANSACTION = new SqlError(
  '25P03',
  'terminating connection due to idle-in-transaction timeout',
)
const IDLE = new SqlError('57P05', 'terminating connection due to idle-session timeout')
const TOO_LONG = new SqlError('25P04', 'terminating connection due to transaction timeout')
const CLIENT_LOST = new SqlError('08006', 'connection to client lost')

const interruptMsOf = ({ fatal, transactionEndMs, noticesCloseMs }: Session): number =>
  fatal === undefined ? Math.min(transactionEndMs, noticesCloseMs) : Infinity

/** Handles the timeouts that end a session even in the middle of a statement. */
export const interruptSessions = (state: SqlState): void => {
  for (const session of state.sessions.values()) {
    if (interruptMsOf(session) > state.nowMs) continue
    session.fatal = session.closed ? CLIENT_LOST : TOO_LONG
    cancel(state, session)
  }
}

const endMsOf = ({ execution, fatal, transaction, timeouts, lastActiveMs }: Session): number => {
  if (execution !== undefined) return Infinity
  if (fatal !== undefined) return lastActiveMs
  return lastActiveMs + (transaction === 'none' ? timeouts.idleMs : timeouts.idleInTransactionMs)
}

/** Ends the sessions whose time has come. */
export const endIdleSessions = (state: SqlState): void => {
  for (const session of state.sessions.values()) {
    if (endMsOf(session) > state.nowMs) continue
    const error = session.fatal ?? (session.transaction === 'none' ? IDLE : IN_TRANSACTION)
    pushTo(state, session, error.asAnswer('FATAL'))
    drop(state, session, 'session-ended')
    // The pooler closes the connection of its client by itself.
    if (state.pool === undefined) state.out.close(session.connection)
  }
}

/** When that is next the case. */
export const nextIdleEndMs = ({ sessions, nowMs }: SqlState): number => {
  let soonestMs = Infinity
  for (const session of sessions.values())
    soonestMs = Math.min(soonestMs, endMsOf(session), interruptMsOf(session))
  return Math.max(soonestMs, nowMs)
}

/** Tells every client that its session ends, also one whose statement waits. */
export const announceShutdown = (state: SqlState): void => {
  for (const session of state.sessions.values()) {
    pushTo(state, session, TERMINATED.asAnswer('FATAL'))
  }
}
