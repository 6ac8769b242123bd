/** PgBouncer in front of the server: many clients share a few backends, each for a session or for one transaction. */

import type { Connection } from '../service.ts'
import { releaseAdvisory } from './advisory.ts'
import { error, newSession, remove } from './memory.ts'
import type { Request, Session, SqlState } from './memory.ts'
import { timeoutsOf } from './options.ts'
import { closeSession, drop, start } from './session.ts'
import { rollback } from './transactions.ts'

export interface PoolClient {
  readonly connection: Connection
  backend: Session | undefined
  /** Whether one of its statements is being executed. */
  busy: boolean
  /** Requests that wait for the previous one, or for a backend. */
  readonly queue: Request[]
  /** Its named statements, which the pooler prepares on any backend (max_prepared_statements, on by default since 1.24). */
  readonly statements: Map<string, unknown>
  /** Since when it has been waiting for a backend. */
  waitsSinceMs: number
  lastActiveMs: number
}

/** The pooler. Its backends are the server's sessions. */
export interface Pool {
  readonly clients: Map<Connection, PoolClient>
  /** The time zone of each client. */
  readonly zones: WeakMap<Connection, string>
  /** Idle backends; the one used last is at the end. */
  readonly idle: Session[]
  readonly waiting: PoolClient[]
  /** Backends whose statement was answered, or that have ended, since the last check. */
  readonly touched: Session[]
  opened: number
}

export const emptyPool = (): Pool => ({
  clients: new Map(),
  zones: new WeakMap(),
  idle: [],
  waiting: [],
  touched: [],
  opened: 0,
})

/** Handles a request of a client: at once, or when its previous statement has ended or a backend becomes free. */
export const takePooled = (state: SqlState, pool: Pool, request: Request): void => {
  const { connection } = request
  let client = pool.clients.get(connection)
  if (client === undefined) {
    if (state.ended.has(connection)) {
      state.out.reply(request, error(state, 'connectionEnded'))
      return
    }
    client = {
      connection,
      backend: undefined,
      busy: false,
      queue: [],
      statements: new Map(),
      waitsSinceMs: 0,
      lastActiveMs: state.nowMs,
    }
    pool.clients.set(connection, client)
  }
  client.lastActiveMs = state.nowMs
  client.queue.push(request)
  if (!client.busy && !pool.waiting.includes(client)) next(state, pool, client)
}

/** Executes the next request of a client, if it has a backend or gets one. */
const next = (state: SqlState, pool: Pool, client: PoolClient): void => {
  if (client.queue.length === 0) return
  client.backend ??= freeBackend(state, pool)
  const { backend } = client
  if (backend === undefined) {
    client.waitsSinceMs = state.nowMs
    pool.waiting.push(client)
    return
  }
  backend.user = client
  client.busy = true
  start(state, backend, client.queue.shift() as Request)
}

/** Whether another connection to the server is allowed. The server may still be busy with one that the pooler has closed. */
const canOpen = ({ sessions, options }: SqlState): boolean => {
  let open = 0
  for (const { closed } of sessions.values()) if (!closed) open++
  return open < options.poolerBackends
}

const freeBackend = (state: SqlState, pool: Pool): Session | undefined => {
  // A new connection to the server is opened only if none is idle.
  const idle = state.options.poolerPicks === 'last' ? pool.idle.pop() : pool.idle.shift()
  if (idle !== undefined || !canOpen(state)) return idle
  const session = newSession(state, { client: 'pgbouncer', number: ++pool.opened })
  state.sessions.set(session.connection, session)
  return session
}

/**
 * Handles the backends whose statements have ended: if the transaction is over, the next client gets the backend. Returns whether there was
 * any.
 */
export const attend = (state: SqlState, pool: Pool): boolean => {
  const session = pool.touched.shift()
  if (session === undefined) return false
  const client = session.user
  if (session.closed || !state.sessions.has(session.connection)) {
    remove(pool.idle, session)
    session.user = undefined
    if (client !== undefined) disconnect(state, pool, client)
    serve(state, pool)
    return true
  }
  if (client === undefined || session.execution !== undefined) return true
  client.busy = false
  client.lastActiveMs = state.nowMs
  if (state.options.pooler === 'transaction' && session.transaction === 'none') {
    client.backend = undefined
    giveBack(state, pool, session)
  }
  next(state, pool, client)
  return true
}

const giveBack = (state: SqlState, pool: Pool, session: Session): void => {
  session.user = undefined
  pool.idle.push(session)
  serve(state, pool)
}

const serve = (state: SqlState, pool: Pool): void => {
  const isFree = pool.idle.length > 0 || canOpen(state)
  const first = isFree ? pool.waiting.shift() : undefined
  if (first !== undefined) next(state, pool, first)
}

/** The server has closed the connection of a backend: the client's connection is closed too. */
const disconnect = (state: SqlState, pool: Pool, client: PoolClient): void => {
  pool.clients.delete(client.connection)
  remove(pool.waiting, client)
  state.ended.add(client.connection)
  state.out.close(client.connection)
}

/**
 * A client has disconnected. During a transaction its backend is closed too ("unclean server"). Otherwise, in session mode, DISCARD ALL
 * resets the backend, which releases its advisory locks.
 */
export const closeClient = (state: SqlState, pool: Pool, connection: Connection): void => {
  const client = pool.clients.get(connection)
  if (client === undefined) return
  pool.clients.delete(connection)
  remove(pool.waiting, client)
  const { backend } = client
  if (backend === undefined) return
  backend.user = undefined
  if (client.busy || backend.transaction !== 'none') {
    closeSession(state, backend.connection)
    pool.touched.push(backend)
    return
  }
  releaseAdvisory(state, backend, 'session-ended')
  rollback(state, backend, 'session-ended')
  backend.backend = undefined
  backend.synchronousCommit = 'on'
  backend.timeouts = timeoutsOf(state.options)
  giveBack(state, pool, backend)
}

/** Removes all clients and backends after a crash of the machine. */
export const leavePool = ({ pool, ended }: SqlState): void => {
  if (pool === undefined) return
  for (const connection of pool.clients.keys()) ended.add(connection)
  pool.clients.clear()
  pool.idle.length = 0
  pool.waiting.length = 0
  pool.touched.length = 0
}

/** Closes backends that were idle for too long, and disconnects clients that have waited too long for a backend. */
export const closeIdle = (state: SqlState): void => {
  const { nowMs, pool } = state
  const { idleConnectionTimeoutMs, poolerBackendIdleMs, poolerQueryWaitMs } = state.options
  if (pool === undefined) {
    if (idleConnectionTimeoutMs === Infinity) return
    for (const session of state.sessions.values()) {
      if (session.execution !== undefined) continue
      if (session.lastActiveMs + idleConnectionTimeoutMs > nowMs) continue
      drop(state, session, 'session-ended')
      state.out.close(session.connection)
    }
    return
  }
  for (const session of [...pool.idle]) {
    if (session.lastActiveMs + poolerBackendIdleMs <= nowMs) drop(state, session, 'session-ended')
  }
  for (const client of [...pool.waiting]) {
    if (client.waitsSinceMs + poolerQueryWaitMs > nowMs) continue
    for (const request of client.queue) {
      state.out.reply(request, error(state, 'queryWaitTimeout'))
    }
    disconnect(state, pool, client)
  }
  for (const client of [...pool.clients.values()]) {
    if (client.busy || client.lastActiveMs + idleConnectionTimeoutMs > nowMs) continue
    if (pool.waiting.includes(client)) continue
    closeClient(state, pool, client.connection)
    state.ended.add(client.connection)
    state.out.close(client.connection)
  }
}

/** When the next of these timeouts is due. */
export const nextPoolTimeoutMs = (state: SqlState): number => {
  const { pool } = state
  const { idleConnectionTimeoutMs, poolerBackendIdleMs, poolerQueryWaitMs } = state.options
  let soonestMs = Infinity
  if (pool === undefined) {
    if (idleConnectionTimeoutMs === Infinity) return soonestMs
    for (const { execution, lastActiveMs } of state.sessions.values()) {
      if (execution !== undefined) continue
      soonestMs = Math.min(soonestMs, lastActiveMs + idleConnectionTimeoutMs)
    }
    return soonestMs
  }
  for (const { lastActiveMs } of pool.idle) {
    soonestMs = Math.min(soonestMs, lastActiveMs + poolerBackendIdleMs)
  }
  for (const { waitsSinceMs } of pool.waiting) {
    soonestMs = Math.min(soonestMs, waitsSinceMs + poolerQueryWaitMs)
  }
  if (idleConnectionTimeoutMs !== Infinity) {
    for (const client of pool.clients.values()) {
      if (client.busy || pool.waiting.includes(client)) continue
      soonestMs = Math.min(soonestMs, client.lastActiveMs + idleConnectionTimeoutMs)
    }
  }
  return soonestMs
}
