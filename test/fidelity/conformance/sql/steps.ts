/** Sequences for relational servers: requests of three clients, drawn or written by hand. */

import type { Isolation, Statement } from '../../../../sim/services/sql/statements.ts'

/** Statements that a client sends as one message. The answer is that of the last one, or the first error. */
export interface Request {
  readonly client: number
  readonly statements: readonly Statement[]
}

/** One step with named clients. It ends when every client is answered or waits for a lock. */
export type NamedStep =
  /** Several requests are sent at the same time. The server decides which one arrives first. */
  | { readonly requests: readonly Request[] }
  /** The connection of a client is cut; its next request has a new one. */
  | { readonly closes: number }
  /** Time passes until every timer of the server has fired. */
  | { readonly passes: true }

/** A drawn step. `holder` is sent by the client that was answered last, which has the lock. */
export type Step = NamedStep | { readonly holder: readonly Statement[] }

/** Settings of the server's sessions, and the initial rows of the table. */
export interface Setting {
  readonly isolation: Isolation
  /** How long a statement waits for a row; 0 is forever in PostgreSQL. */
  readonly lockWaitMs: number
  /** Whether a WHERE by key can use the index. */
  readonly indexed: boolean
  readonly rows: readonly string[]
}

export interface Sequence extends Setting {
  readonly steps: readonly Step[]
}

export const TABLE = 'locks'
export const CLIENTS = [0, 1, 2] as const
export const KEYS = ['a', 'b', 'c', 'd'] as const
