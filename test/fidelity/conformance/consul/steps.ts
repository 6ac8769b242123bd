/** The steps of sequences for Consul, and their recordings. */

import type { ReadMode, SessionOptions } from '../../../../sim/services/consul/requests.ts'

/** One of the sessions of a sequence, counted from 1; 0 for an empty id. A higher number is one that does not exist. */
export type SessionNumber = number

export type Request =
  | ({ readonly op: 'session-create' } & SessionOptions)
  | { readonly op: 'session-renew' | 'session-destroy'; readonly session: SessionNumber }
  | {
      readonly op: 'acquire' | 'release'
      readonly key: string
      readonly value: string
      readonly session: SessionNumber
    }
  | { readonly op: 'put'; readonly key: string; readonly value: string }
  | { readonly op: 'delete'; readonly key: string }
  | { readonly op: 'get'; readonly key: string; readonly mode: ReadMode }

/** A blocking read with the index that the last `get` of its key returned. */
export interface Watch {
  readonly op: 'watch'
  readonly key: string
  readonly mode: ReadMode
  readonly waitMs: number
  /** Sent while the read waits. Only directly after the `get`: if the read does not block, the two would race. */
  readonly meanwhile?: Request
}

/** Waits until this long after the last session was created, renewed or destroyed. */
interface Wait {
  readonly op: 'wait'
  readonly untilMs: number
}

export type Step = Request | Watch | Wait

export interface Sequence {
  /** The index of a missing key is that of the last write to any key, so it can be compared only on a server without other sequences. */
  readonly hasOwnServer: boolean
  readonly steps: readonly Step[]
}

/** The answer to a read. The indices are those of the server that gave it. */
export interface Found {
  readonly index: number
  readonly pair?: {
    readonly value: string
    /** 0 for none. */
    readonly session: SessionNumber
    readonly lockIndex: number
    readonly modifyIndex: number
  }
}

/** A new session is answered with its number. */
export type Answer = boolean | SessionNumber | Found | { readonly error: string }

/** The server handled the request at some time between these two, which count from the start of the sequence. */
export interface Result {
  readonly answer: Answer
  readonly sentMs: number
  readonly repliedMs: number
}

export type RecordedRequest = Request & Result
export type RecordedWatch = Omit<Watch, 'meanwhile'> &
  Result & { readonly meanwhile?: RecordedRequest }
export type RecordedStep = RecordedRequest | RecordedWatch

export interface Recording {
  readonly hasOwnServer: boolean
  /** The longest time during the sequence in which the server confirmed no write: how late its timers may have been. */
  readonly stallMs: number
  readonly steps: readonly RecordedStep[]
}

export const isFound = (answer: Answer | undefined): answer is Found =>
  typeof answer === 'object' && 'index' in answer
