/** The client of the CP Subsystem: the calls of a lock, and the session behind them. */

import { monotonic, sleep } from '../../kernel/index.ts'
import type { Process, Reply, Task } from '../../kernel/index.ts'
import type { Port, StubEnvironment } from '../service.ts'
import { Invoker } from './invoker.ts'
import { NOT_OWNER, SESSION_EXPIRED, WAIT_CANCELLED } from './requests.ts'
import type { Ownership, SessionResponse } from './requests.ts'

/** The CP Subsystem as a lock proxy uses it. Each client has one thread. */
export interface HazelcastClient {
  /**
   * `acquireSession`: uses the session of this client once more, and creates it if there is none. It sends heartbeats as long as it is used.
   * @returns its id
   */
  acquireSession(): Process<Reply<number>>
  /** `releaseSession`: uses the session once less. */
  releaseSession(session: number): void
  /** `invalidateSession`: forgets a session that has ended according to the servers. */
  invalidateSession(session: number): void
  /**
   * The current session.
   * @returns its id, or undefined if there is none
   */
  session(): number | undefined
  /**
   * `FencedLock.tryLockAndGetFence`: acquires a lock, and waits for it up to `waitMs`, forever if that is -1. `uid` names the attempt: a
   * call that is repeated with the same one acquires the lock once.
   * @returns the fencing token, or 0 if the lock was not free in time or was acquired too often
   */
  lock(name: string, session: number, uid: string, waitMs: number): Process<Reply<number>>
  /**
   * `FencedLock.unlock`: releases a lock once.
   * @returns whether this client still holds it, because it had acquired it several times
   */
  unlock(name: string, session: number, uid: string): Process<Reply<boolean>>
  /**
   * `FencedLock.getLockCountIfLockedBy` and its relatives: reads who holds a lock.
   * @returns the holder, or undefined
   */
  ownership(name: string): Process<Reply<Ownership | undefined>>
  /** Whether a call was refused because the session has ended. */
  readonly isSessionExpired: (reply: Reply<unknown>) => boolean
  /** Whether an unlock was refused because the caller did not hold the lock. */
  readonly isNotOwner: (reply: Reply<unknown>) => boolean
  /** Whether a call was refused because a later one of the same client has replaced it. */
  readonly isCancelled: (reply: Reply<unknown>) => boolean
}

/** The only thread of the caller. */
const THREAD = 1

const isAbout =
  (code: string) =>
  (reply: Reply<unknown>): boolean =>
    !reply.ok && reply.code === code

/** The session of a client (AbstractProxySessionManager.java). */
class SessionManager {
  private readonly invoker: Invoker
  private readonly environment: StubEnvironment
  private current: { readonly id: number; uses: number; readonly untilMs: number } | undefined
  private heartbeats: Task | undefined

  constructor(invoker: Invoker, environment: StubEnvironment) {
    this.invoker = invoker
    this.environment = environment
  }

  *acquire(): Process<Reply<number>> {
    const nowMs = yield* monotonic()
    const { current } = this
    if (current !== undefined && (current.uses > 0 || nowMs <= current.untilMs)) {
      current.uses++
      return { ok: true, value: current.id }
    }
    const made = yield* this.invoker.invoke<SessionResponse>({ op: 'create-session' })
    if (!made.ok) return made
    const { session, ttlMs, heartbeatMs } = made.value
    // Counted from its creation: an idle session is not reused for longer than it lives without a heartbeat.
    this.current = { id: session, uses: 1, untilMs: nowMs + ttlMs }
    this.heartbeats ??= yield* this.environment.spawn('cp heartbeats', this.beat(heartbeatMs))
    return { ok: true, value: session }
  }

  release(session: number): void {
    if (this.current?.id === session) this.current.uses--
  }

  invalidate(session: number): void {
    if (this.current?.id === session) this.current = undefined
  }

  id(): number | undefined {
    return this.current?.id
  }

  private *beat(everyMs: number): Process {
    for (;;) {
      yield* sleep(everyMs)
      const { current } = this
      if (current === undefined || current.uses === 0) continue
      // The next heartbeat does not wait for the answer to this one.
      yield* this.environment.spawn('cp heartbeat', this.beatOnce(current.id, everyMs))
    }
  }

  private *beatOnce(session: number, patienceMs: number): Process {
    const beaten = yield* this.invoker.invoke<true>({ op: 'heartbeat', session }, patienceMs)
    if (isAbout(SESSION_EXPIRED)(beaten)) this.invalidate(session)
  }
}

/** The typed client of a group. */
export const hazelcastClient = (
  ports: readonly Port[],
  environment: StubEnvironment,
): HazelcastClient => {
  const invoker = new Invoker(ports, environment)
  const sessions = new SessionManager(invoker, environment)
  return {
    acquireSession: () => sessions.acquire(),
    releaseSession: (session) => sessions.release(session),
    invalidateSession: (session) => sessions.invalidate(session),
    session: () => sessions.id(),
    lock: (lock, session, uid, waitMs) =>
      invoker.invoke<number>({ op: 'lock', lock, session, thread: THREAD, uid, waitMs }),
    unlock: (lock, session, uid) =>
      invoker.invoke<boolean>({ op: 'unlock', lock, session, thread: THREAD, uid }),
    ownership: (lock) => invoker.invoke<Ownership | undefined>({ op: 'ownership', lock }),
    isSessionExpired: isAbout(SESSION_EXPIRED),
    isNotOwner: isAbout(NOT_OWNER),
    isCancelled: isAbout(WAIT_CANCELLED),
  }
}
