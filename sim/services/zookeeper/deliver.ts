/** Applies committed log entries on one server, and notifies its clients. */

import type { Reply } from '../../kernel/index.ts'
import { CONNECTION_RESET, ok } from '../../kernel/index.ts'
import type { Connection, Outbox, RequestInput } from '../service.ts'
import { answerLocally, isLocal, respond } from './answers.ts'
import type { Body, Entry, Push, WatchType } from './protocol.ts'
import { EVENTS } from './protocol.ts'
import type { ClientState, ZooKeeperState } from './state.ts'
import { applyEntry } from './tree.ts'
import { dropWatches, fireWatches, resetWatches } from './watches.ts'

const push = (client: ClientState, type: WatchType, path: string, out: Outbox): void => {
  const event: Push = { number: ++client.pushes, after: client.read, type, path }
  out.push(client.connection, EVENTS, event)
}

/** Removes a connection that has ended, or that this server closes. */
export const forget = (state: ZooKeeperState, client: ClientState, out: Outbox): void => {
  const { connection, session, line } = client
  state.clients.delete(connection)
  if (state.sessions.get(session) === client) state.sessions.delete(session)
  dropWatches(state.watches, connection)
  // Requests that were sent to the ensemble are answered when they are committed.
  for (const request of client.unanswered)
    if (isLocal(request)) out.reply(request, CONNECTION_RESET)
  client.unanswered.length = 0
  if (line !== undefined) out.reply(line, CONNECTION_RESET)
}

/** Closes a connection from the server's side. */
export const hangUp = (state: ZooKeeperState, client: ClientState, out: Outbox): void => {
  out.close(client.connection)
  forget(state, client, out)
}

/** Answers a connect request: the session now uses this connection, or (0) it has ended. */
export const attach = (
  state: ZooKeeperState,
  client: ClientState,
  request: RequestInput<Body>,
  session: number,
  timeoutMs: number,
  out: Outbox,
): void => {
  const { body } = request
  if (session !== 0) {
    const before = state.sessions.get(session)
    if (before !== undefined && before !== client) hangUp(state, before, out)
    client.session = session
    state.sessions.set(session, client)
  }
  respond(state, client, request, ok({ session, timeoutMs }), out)
  if (session === 0) hangUp(state, client, out)
  else if (body.op === 'connect' && body.watches !== undefined) {
    const fired = (type: WatchType, path: string): void => push(client, type, path, out)
    resetWatches(state.watches, state.tree, client.connection, body.watches, body.lastZxid, fired)
  }
}

/** Removes a request that waited for the ensemble, if its connection still exists. */
export const takePending = (
  state: ZooKeeperState,
  number: number,
  out: Outbox,
): { readonly request: RequestInput<Body>; readonly client: ClientState } | undefined => {
  const request = state.pending.get(number)
  if (request === undefined) return undefined
  state.pending.delete(number)
  const client = state.clients.get(request.connection)
  if (client === undefined) {
    out.reply(request, CONNECTION_RESET)
    return undefined
  }
  return { request, client }
}

/** Answers a request that needed the ensemble, and the reads that waited behind it. */
const settle = (
  state: ZooKeeperState,
  client: ClientState,
  request: RequestInput<Body>,
  result: Reply<unknown>,
  out: Outbox,
): void => {
  const { unanswered } = client
  respond(state, client, request, result, out)
  unanswered.shift()
  for (let next = unanswered[0]; next !== undefined && isLocal(next); next = unanswered[0]) {
    unanswered.shift()
    answerLocally(state, client, next, out)
  }
}

const answerSyncs = (state: ZooKeeperState, out: Outbox): void => {
  const due = state.syncs.filter((wait) => wait.length <= state.committed)
  if (due.length === 0) return
  state.syncs = state.syncs.filter((wait) => wait.length > state.committed)
  for (const { request } of due) {
    const waiting = takePending(state, request, out)
    if (waiting === undefined) continue
    settle(state, waiting.client, waiting.request, ok(undefined), out)
  }
}

/** Answers a sync as soon as this server has applied `length` entries. */
export const syncAt = (
  state: ZooKeeperState,
  request: number,
  length: number,
  out: Outbox,
): void => {
  state.syncs.push({ request, length })
  answerSyncs(state, out)
}

const deliver = (state: ZooKeeperState, entry: Entry, out: Outbox): void => {
  out.nextCommand?.()
  const { command } = entry
  const { change } = command
  const tell = (type: WatchType, path: string): void => {
    const watchers: Iterable<Connection> | undefined = fireWatches(state.watches, type, path)
    if (watchers === undefined) return
    for (const connection of watchers) {
      const client = state.clients.get(connection)
      if (client !== undefined) push(client, type, path, out)
    }
  }
  if (change.op === 'closeSession' && change.expired) {
    // The events of the session's own end are still in the server's buffer when the connection is closed.
    const expired = state.sessions.get(command.session)
    if (expired !== undefined) hangUp(state, expired, out)
  }
  const result = applyEntry(state.tree, entry, tell)
  if (result.ok) {
    if (change.op === 'create' || change.op === 'delete' || change.op === 'multi') {
      out.changed('request', command.origin)
    } else if (change.op === 'closeSession') {
      if (change.expired) out.changed('expired')
      else out.changed('session-ended', command.origin)
    }
  }
  if (command.server === state.index) {
    const waiting = takePending(state, command.request, out)
    if (waiting !== undefined) {
      const { request, client } = waiting
      if (change.op === 'createSession') {
        attach(state, client, request, result.ok ? entry.zxid : 0, change.timeoutMs, out)
      } else if (change.op === 'fail') {
        // Otherwise a late connect request could lock the client out of its session for ever (ZOOKEEPER-710).
        hangUp(state, client, out)
        out.reply(request, CONNECTION_RESET)
      } else {
        settle(state, client, request, result, out)
      }
    }
  }
  if (change.op === 'closeSession') {
    const client = state.sessions.get(command.session)
    if (client !== undefined) hangUp(state, client, out)
  }
}

/** Applies the log up to entry `committed`. */
export const commitTo = (state: ZooKeeperState, committed: number, out: Outbox): void => {
  const end = Math.min(committed, state.log.length)
  while (state.committed < end) {
    const entry = state.log[state.committed++] as Entry
    deliver(state, entry, out)
  }
  if (state.syncs.length > 0) answerSyncs(state, out)
}

/** Closes all client connections, as a server does that has lost its leader or its majority. */
export const hangUpAll = (state: ZooKeeperState, out: Outbox): void => {
  for (const client of [...state.clients.values()]) hangUp(state, client, out)
  state.pending.clear()
  state.syncs = []
}

/** Clears the memory after a crash. */
export const loseMemory = (state: ZooKeeperState): void => {
  state.clients.clear()
  state.sessions.clear()
  state.watches.data.clear()
  state.watches.child.clear()
  state.pending.clear()
  state.syncs = []
}
