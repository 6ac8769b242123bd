/** The requests to a member of Hazelcast's CP Subsystem, and the commands in its log. */

/** One call of one thread, identified by `uid`: the same call may arrive more than once. */
export interface Invocation {
  readonly lock: string
  readonly session: number
  readonly thread: number
  readonly uid: string
}

/** The commands in the log. */
export type HazelcastCommand =
  | { readonly op: 'create-session' }
  | { readonly op: 'heartbeat'; readonly session: number }
  | { readonly op: 'close-session'; readonly session: number }
  /** Ends sessions that had no heartbeat since they had these versions. */
  | {
      readonly op: 'expire-sessions'
      readonly sessions: readonly { readonly id: number; readonly version: number }[]
    }
  /** `waitMs`: 0 for no wait, -1 forever. */
  | ({ readonly op: 'lock'; readonly waitMs: number } & Invocation)
  | ({ readonly op: 'unlock' } & Invocation)
  | { readonly op: 'expire-waits'; readonly lock: string; readonly uids: readonly string[] }

/** The requests of clients. */
export type HazelcastRequest =
  | Exclude<HazelcastCommand, { readonly op: 'expire-sessions' | 'expire-waits' }>
  /** The replicated owner of the lock. */
  | { readonly op: 'ownership'; readonly lock: string }
  /** Shows that the connection works. */
  | { readonly op: 'ping' }

/** No fence: the lock was not acquired. */
export const INVALID_FENCE = 0

/** The owner of a lock, and how often it has acquired it. */
export interface Ownership {
  readonly fence: number
  readonly lockCount: number
  readonly session: number
  readonly thread: number
}

/** The settings of a new session. */
export interface SessionResponse {
  readonly session: number
  readonly ttlMs: number
  readonly heartbeatMs: number
}

/** The error code for a session that has ended. */
export const SESSION_EXPIRED = 'SessionExpiredException'
/** The error code for an unlock by a client that does not hold the lock. */
export const NOT_OWNER = 'IllegalMonitorStateException'
/** The error code for a call that was cancelled by a later one of the same caller. */
export const WAIT_CANCELLED = 'WaitKeyCancelledException'

export interface HazelcastOptions {
  readonly sessionTtlMs: number
  readonly sessionHeartbeatMs: number
  /** How often a holder may acquire a lock; 0 for no limit, 1 for a lock that is not reentrant. */
  readonly lockAcquireLimit: number
  readonly leaderHeartbeatMs: number
  readonly missedHeartbeatsMax: number
  readonly leaderElectionMs: number
}
