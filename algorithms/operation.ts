/** The interface of an operation: a job of an application, with an invariant on its data. */

import type { Process, StallPoints, TraceEvent } from '#sim'
import type { AnyAlgorithm, Client } from './algorithm.ts'
import type { Needs } from './base.ts'
import { isRealCode } from './real-code.ts'

/** One job as `invariant` gets it. */
export interface JobResult {
  /** Jobs are counted from 1, in the order in which they begin. */
  readonly n: number
  /** `failed`: it threw before any fault. `unknown`: it threw after one, was cut off, or never ended. */
  readonly outcome: 'ok' | 'failed' | 'unknown'
  /** What it returned, copied as JSON. */
  readonly value?: unknown
  /** The message of what it threw. */
  readonly error?: string
}

/** How a call of an export ended. */
export interface ExportResult {
  readonly hasReturned: boolean
  /** Its value as JSON, which is empty for undefined; or the message of its error. */
  readonly text: string
  /** The line that made the error, if it is known. */
  readonly source?: string
}

/** Calls an export of the module in one process. */
export type CallExport = (
  name: 'setup' | 'job' | 'invariant',
  ...given: readonly unknown[]
) => Process<ExportResult>

/** A request of a job in a run without faults. */
export interface ObservedRequest {
  /** Its position among the requests of its process, from 1. */
  readonly nth: number
  /** The time since the end of `setup`. */
  readonly atMs: number
  readonly to: string
  readonly text: string
  /** Where it can stall inside PostgreSQL. Known only from a full trace. */
  readonly stallPoints?: StallPoints | undefined
}

/** A job in a run in which one process does one job after the other. */
export interface ObservedJob extends ExportResult {
  readonly n: number
  /** The time since the end of `setup`. */
  readonly beganMs: number
  readonly requests: readonly ObservedRequest[]
}

/** What runs without faults have shown. */
export interface ObservedOperation {
  readonly jobs: readonly ObservedJob[]
  /** The longest time that one of them took. */
  readonly jobMs: number
  /** The shortest and the longest lease: declared, or the TTL of a key that a job sets and removes. */
  readonly leasesMs: readonly number[]
  /** The TTLs of the keys that a job sets and does not remove. */
  readonly keptKeysMs: readonly number[]
  /** Whether job 2 returns, both after job 1 and without it. */
  readonly secondReturns: boolean
  /** The Redis servers that `setup` fills or `invariant` reads. They never lose their data. */
  readonly dataServers: readonly string[]
  /** The servers to which jobs write, and which `invariant` does not read. */
  readonly unreadServers: readonly string[]
  /** Whether `invariant` sends a request, after jobs that have returned or after one that was cut off. */
  readonly readsData: boolean
  /** The times after which a lease or a timeout may be over, the shortest first. Long faults outlast them. */
  readonly waitsMs: readonly number[]
  /** Why the invariant fails if the only job is cut off before its first request; undefined if it holds. */
  readonly whyNotUntouched?: string | undefined
}

/** A run that violates a guarantee. */
export interface OperationFailure {
  /** Its name, such as `race`. */
  readonly ending: string
  readonly isStuck: boolean
  readonly forgetsUnknown: boolean
  readonly events: readonly TraceEvent[]
  /** The trace of as many jobs without faults, one after the other. */
  readonly calmEvents: readonly TraceEvent[]
}

export interface OperationParts {
  readonly hasSetup: boolean
  /** How many jobs must be able to run at once, if the module says so. */
  readonly clients?: number | undefined
  readonly observed: ObservedOperation
  /** Loads the module in the process of a client, unless it runs there already. */
  load(
    me: Pick<Client<Needs, undefined>, 'name' | 'machine' | 'origin' | 'jitterMs'>,
  ): Process<CallExport>
  /** Where `invariant` is defined, such as `bank.sim.ts:12`. */
  lineOfInvariant(): string | undefined
  /** What to change. The operation brings this, because browsers run no real code and need not load it. */
  repairOf(failure: OperationFailure): { readonly text: string; readonly brief: string }
  /** The same for a sentence on the errors of the jobs in a run, if they had any. */
  readonly errorNotesOf: (events: readonly TraceEvent[]) => readonly string[]
}

/**
 * The third kind beside locks and commit protocols. It has no `acquire`. It is no member of the union `AnyAlgorithm`, because programs
 * narrow that to a lock with `!isProtocol(…)`.
 */
export type Operation = AnyAlgorithm & OperationParts

/** Whether it was loaded from a module with `job` and `invariant`. */
export const isOperation = (algorithm: AnyAlgorithm): algorithm is Operation =>
  isRealCode(algorithm) && 'observed' in algorithm
