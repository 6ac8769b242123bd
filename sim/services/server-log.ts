/** What a server reports about its requests when a run is explained. None of it enters the trace or its hash. */

import type { Origin, Reply } from '../kernel/index.ts'
import type { Connection } from './service.ts'

/** The content of a key or a row. */
export interface StoredValue {
  /** By field or column, without those that identify a row. */
  readonly values: Readonly<Record<string, string>>
  readonly writer: Origin
}

/** What one command did to one key, or a statement to one row. */
export interface KeyAccess {
  readonly key: string
  readonly table?: string
  /** In Redis: the command, which may be part of a script or of MULTI, and its reply. */
  readonly command?: unknown
  readonly reply?: Reply<unknown>
  readonly before: StoredValue | undefined
  readonly after: StoredValue | undefined
  readonly hasWritten: boolean
}

/** A promise for which real code waits. */
export interface CodeWait {
  /** The innermost line of the user's code, and the package that it has called, if the wait is in there. */
  readonly line: string
  readonly inPackage: string | undefined
  /** The same for the waits of a function and of its callers, which begin together, the innermost first. */
  readonly stretch: number
}

/** Each function gets the number of a request in the trace. */
export interface ServerLog {
  accessed(request: number | undefined, access: KeyAccess): void
  /** The request waits for locks that these connections have, or will get first. */
  waits(request: number | undefined, blockers: readonly Connection[]): void
  /** A job of real code cannot send its request, because it waits for this. */
  queues(job: Origin, what: string): void
  /** A call of real code begins to wait. The result is called when that wait ends. */
  awaits(job: Origin, wait: CodeWait): () => void
  /** Real code sets a timer. `lines` are those of the user's code on the stack, the innermost first. */
  timer(job: Origin, ms: number, lines: readonly string[]): (end: 'fired' | 'cleared') => void
  /** An error in a background task of real code ends its process. */
  uncaught(error: UncaughtError): void
}

/** An error that no caller could catch. */
export interface UncaughtError {
  /** The call that has started its task. */
  readonly origin: Origin
  readonly isRejection: boolean
  /** The line of the user's code that has made the error. */
  readonly madeAt: string | undefined
  /** The line that has started the promise. */
  readonly startedAt: string | undefined
}

/** The code that waits for the reply to a request. */
export interface Caller {
  /** The error that its client library gave it before the reply came. */
  readonly error?: string | undefined
}
