/** Sessions that the server ends: after a timeout, at the request of another session, or in a shutdown. */

import type { Session, SqlState } from './memory.ts'
import { drop } from './session.ts'
import { fatalError, PUSHES, TERMINATED } from './client-requests.ts'
import type { Answer } from './client-requests.ts'

const IN_TRANSACTION = fatalError(
  '25P03',
  'terminating connection due to idle-in-transaction timeout',
)
const IDLE = fatalError('57P05', 'terminating connection due to idle-session timeout')
const TOO_LONG = fatalError('25P04', 'terminating connection due to transaction timeout')
const CLIENT_LOST = fatalError('08006', 'connection to client lost')

/** Sends a message that the client has not asked for. It is lost if the session belongs to a pooler and has no client now. */
export const pushTo = (state: SqlState, session: Session, answer: Answer): void => {
  const connection = state.pool === undefined ? session.connection : session.user?.connection
  if (connection !== undefined && session.backend !== undefined)
    state.out.push(connection, PUSHES, answer, answer.type === 'report')
}

/** Cancels the statement of a session, if one is in progress. */
export const cancel = (state: SqlState, session: Session): void => {
  if (session.execution === undefined || session.backend === undefined) return
  session.deadlineMs = state.nowMs
  session.backend.isCancelled = true
}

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
    pushTo(state, session, error)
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
    pushTo(state, session, TERMINATED)
  }
}
