/** What a client of PostgreSQL asks, and what the server answers (manual, protocol-message-formats), as plain data. */

import type { LockWait } from '../../kernel/trace.ts'
import type { StallPoint } from '../service.ts'

/** A value as text. One in binary format is written like a `bytea`: `\x00ff`. */
export type Cell = string | null

/** A message of the client. `formats` has no entry for text, one for all values, or one for each: 0 is text, 1 binary. */
export type FrontendMessage =
  | { readonly type: 'query'; readonly sql: string }
  | {
      readonly type: 'parse'
      readonly name: string
      readonly sql: string
      /** The OIDs of the parameters; 0 or none if the server is to infer it. */
      readonly types: readonly number[]
    }
  | {
      readonly type: 'bind'
      readonly portal: string
      readonly name: string
      readonly parameters: readonly Cell[]
      readonly formats: readonly number[]
      readonly resultFormats: readonly number[]
    }
  | {
      readonly type: 'describe' | 'close'
      readonly of: 'statement' | 'portal'
      readonly name: string
    }
  /** `most`: the number of rows to send; 0 for all. */
  | { readonly type: 'execute'; readonly portal: string; readonly most: number }
  | { readonly type: 'sync' }

/** Whether the value at this position is in binary format. */
export const isBinary = (formats: readonly number[], position: number): boolean =>
  formats[formats.length === 1 ? 0 : position] === 1

/** All messages up to one for which the client waits. */
export interface Query {
  readonly kind: 'query'
  /** Their SQL text, for people. */
  readonly statement: string
  readonly messages: readonly FrontendMessage[]
}

/** A request about the connection. */
export type SessionRequest = { readonly kind: 'session' } & (
  | { readonly about: 'ssl' | 'terminate' }
  | {
      readonly about: 'startup'
      readonly settings: Readonly<Record<string, string>>
      readonly endpoint?: string | undefined
    }
  | { readonly about: 'cancel'; readonly pid: number }
)

export type ClientRequest = Query | SessionRequest

/** FATAL ends the connection. WARNING and NOTICE do not end the statement. */
export type Severity = 'FATAL' | 'ERROR' | 'WARNING' | 'NOTICE'

/** The fields of an error besides its code and text (manual, protocol-error-fields). */
export interface ErrorDetails {
  readonly detail?: string
  readonly table?: string
  readonly column?: string
  readonly constraint?: string
}

/** A column of a result. */
interface Field {
  readonly name: string
  readonly oid: number
}

/** A message of the server. */
export type Answer =
  | { readonly type: 'greeting'; readonly pid: number }
  | { readonly type: 'parsed' | 'bound' | 'closed' | 'empty' | 'no data' | 'suspended' }
  | { readonly type: 'parameters'; readonly oids: readonly number[] }
  | {
      readonly type: 'fields'
      readonly fields: readonly Field[]
      readonly formats: readonly number[]
    }
  | { readonly type: 'row'; readonly cells: readonly Cell[]; readonly formats: readonly number[] }
  | { readonly type: 'complete'; readonly tag: string }
  | ({
      readonly type: 'report'
      readonly severity: Severity
      readonly code: string
      readonly text: string
    } & ErrorDetails)
  | {
      readonly type: 'notification'
      readonly pid: number
      readonly channel: string
      readonly payload: string
    }
  /** Idle, in a transaction, or in one that has failed. */
  | { readonly type: 'ready'; readonly status: 'I' | 'T' | 'E' }

/** The error with which the server ends a session. */
export type Fatal = Extract<Answer, { type: 'report' }>

export const fatalError = (code: string, text: string): Fatal => ({
  type: 'report',
  severity: 'FATAL',
  code,
  text,
})

export const TERMINATED = fatalError('57P01', 'terminating connection due to administrator command')

/** How often a request has passed each kind of point at which it could have stalled. */
export type StallPoints = Readonly<Record<StallPoint, number>>

/** Where a real server may lock, change or return other rows than the model. */
export type IntendedDifference =
  | 'repeated-limit'
  | 'unused-locks'
  | 'stale-partner'
  | 'lock-in-condition'
  | 'collation'
  | 'applied-at-once'

/** The reply to a request, also if a statement has failed. */
export interface Answered {
  /** For people: the SQLSTATE, the only value, or the tag of the command. */
  readonly summary: string
  readonly answers: readonly Answer[]
  /** The rest is for locksim, and no client gets it. This is left out if a stall would be no more than a late reply. */
  readonly stallPoints?: StallPoints
  readonly differences?: readonly IntendedDifference[]
  readonly deadlock?: readonly LockWait[]
}

/** The channel for what the server sends unasked. */
export const PUSHES = 'backend'

/** The release whose answers are modelled. */
export const SERVER_VERSION = '15.18'
