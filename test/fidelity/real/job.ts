/** The messages between the main process and a client: its job, its requests and the answers. */

import type { Fact } from '#sim'
import type { Plan } from '../../../runs/engine/plan/plan.ts'

/** The job of one process. */
export interface Job {
  readonly clients: readonly { readonly name: string; readonly startMs: number }[]
  /** The module that exports the lock, with `#name` if it has several. */
  readonly file: string
  /** The name of the lock. To import it would load the simulator into each process. */
  readonly lock: string
  /** For each host that the module may connect to, the port on this machine that replaces it. */
  readonly hosts: Readonly<Record<string, number>>
  /** How far its wall clock is ahead. */
  readonly offsetMs: number
  readonly rounds: number
  readonly workload: Plan['workload']
}

/** A message from a client: its module is loaded, something happened, or it uses the store. Each gets an answer. */
export type Saying =
  | { readonly ready: true }
  | { readonly fact: Fact }
  | { readonly read: string }
  | { readonly write: string; readonly value: number }

/** With its client, and a number that identifies its answer. */
export type Numbered = Saying & { readonly client: string; readonly number: number }

/** An answer. For a read, it contains the counter. */
export interface Answer {
  readonly number: number
  readonly value: number
}
