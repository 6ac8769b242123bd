/** The steps of a session with two connections, and what is recorded of them. */

export type Side = 0 | 1

/** As a parameter: the process number of the other connection. */
export const OTHER_PID = '<pid of the other>'

/** The causes of errors that a third session can provoke, with their codes. */
export const REFUSALS = {
  'a cancelled statement': '57014',
  'a concurrent update': '40001',
  'write skew': '40001',
  'a deadlock': '40P01',
  'a terminated backend': '57P01',
} as const

export type Refusal = keyof typeof REFUSALS

export interface Query {
  readonly client: Side
  readonly sql: string
  /** `hex` is sent in binary format. */
  readonly values?: readonly (string | null | { readonly hex: string })[]
  /** Of a prepared statement. */
  readonly name?: string
  /** What ends the step, where a timer or a signal causes it. Otherwise it ends when the statement is answered or waits for a lock. */
  readonly until?: 'answered' | 'closed' | 'other closed'
  /** Why it fails. The real server is made to fail it in this way; the model is only given the code, as by the fault `refuse`. */
  readonly refused?: Refusal
}

/** A query, or a request to cancel the one that waits. */
export type Step = Query | { readonly client: Side; readonly cancels: true }

export interface Sequence {
  /** Settings of `pg` that it sends when it connects. */
  readonly startup?: Readonly<Record<string, string | number>>
  readonly steps: readonly Step[]
}

/** For each connection, the messages that it got during a step. */
export type Heard = readonly (readonly string[])[]

export interface Recording extends Sequence {
  readonly steps: readonly (Step & { readonly heard: Heard })[]
}

/** A session that waits checks for a deadlock once, after this time. */
export const DEADLOCK_TIMEOUT_MS = 2

/** Passes after a session begins to wait, so that the victim of a deadlock is the one that closes the cycle. */
export const AFTER_WAIT_MS = 30
