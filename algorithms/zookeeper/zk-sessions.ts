/** Shared by the ZooKeeper locks: sessions that report their end, and reliable deletion of nodes. */

import { receive, spawn } from '#sim'
import type { Process, Reply, ServiceClients } from '#sim'
import type { TtlParameter } from '../algorithm.ts'
import { duration } from '../parameters.ts'

/** The client of an ensemble. */
type ZooKeeper = ServiceClients['zookeeper']
export type Session = ReturnType<ZooKeeper['connect']> extends Process<infer Made> ? Made : never
/** A mailbox for watch events. */
export type Watcher = ReturnType<ZooKeeper['watcher']>

/** A client that needs ZooKeeper. */
export interface Connecting {
  readonly services: { readonly zookeeper: ZooKeeper }
  lost(why: string): Process
}

/** The state of a lock with one session per client. */
export interface Connected {
  zookeeper: Session
}

/** The session timeout, a parameter of all these locks. */
export const sessionTimeout = duration(
  30_000,
  'session timeout requested from the servers, which limit it to 2 to 20 ticks',
)

/** It is their TTL. The servers grant at least 2 ticks of 2 s. */
export const SESSION_TTL: TtlParameter = { name: 'sessionTimeoutMs', leastMs: 4_000 }

interface SessionValues {
  readonly sessionTimeoutMs: number
  readonly stopOnDisconnect: boolean
}

/** Whether the reply says that the session has expired. */
export const isOver = (reply: Reply<unknown>): boolean =>
  !reply.ok && reply.code === 'SESSIONEXPIRED'

function* listen(me: Connecting, watcher: Watcher, stopOnDisconnect: boolean): Process {
  for (;;) {
    const event = yield* receive(watcher)
    if (event?.type !== 'None') continue
    // A disconnected client is not told that its session has expired. To be safe, it must stop here.
    if (event.state === 'Disconnected' && stopOnDisconnect) yield* me.lost('disconnected')
    if (event.state === 'Expired') {
      yield* me.lost('session expired')
      return
    }
  }
}

/** Creates a session, and a listener that tells the application when it can no longer rely on its lock. */
export function* connect(
  me: Connecting,
  sessionTimeoutMs: number,
  stopOnDisconnect: boolean,
): Process<Session> {
  const watcher = me.services.zookeeper.watcher()
  const session = yield* me.services.zookeeper.connect({ sessionTimeoutMs, watcher })
  yield* spawn('session listener', listen(me, watcher, stopOnDisconnect))
  return session
}

/** The current session, or a new one if that has expired. */
export function* livingSession(
  me: Connecting & { readonly session: Connected },
  { sessionTimeoutMs, stopOnDisconnect }: SessionValues,
): Process<Session> {
  const { session } = me
  if (session.zookeeper.state === 'expired') {
    session.zookeeper = yield* connect(me, sessionTimeoutMs, stopOnDisconnect)
  }
  return session.zookeeper
}

/** Deletes a node, with retries until it is known to be gone. Only for a node with a unique name. */
export function* remove(session: Session, path: string): Process<'ok' | 'not-held'> {
  let mayBeGone = false
  for (;;) {
    const deleted = yield* session.delete(path)
    if (deleted.ok) return 'ok'
    if (deleted.code === 'NONODE') return mayBeGone ? 'ok' : 'not-held'
    if (isOver(deleted)) return 'not-held'
    if (deleted.why === 'timeout') mayBeGone = true
  }
}

/** Deletes all nodes with this prefix: a create without an answer may have created more than one. */
export function* removeAll(session: Session, directory: string, prefix: string): Process {
  for (;;) {
    const synced = yield* session.sync()
    const listed = synced.ok ? yield* session.getChildren(directory) : synced
    if (listed.ok) {
      for (const name of listed.value ?? []) {
        if (name.startsWith(prefix)) yield* remove(session, `${directory}/${name}`)
      }
      return
    }
    if (isOver(listed) || listed.code === 'NONODE') return
  }
}
