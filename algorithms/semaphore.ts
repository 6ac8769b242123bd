/** What is known of a semaphore: how many clients it admits, and how to read its permits from the servers. */

import type { Origin } from '#sim'

/** A permit that has an entry of its own on the servers. */
export interface Permit {
  /** Stays the same when it is renewed. */
  readonly id: string
  /** The request that last wrote it. */
  readonly writer: Origin
  /** Changes when it is renewed. Without it, every request of its holder counts as a renewal. */
  readonly stamp?: string
  /** When its lease began, by the date in its entry. */
  readonly sinceMs?: number | undefined
}

/** The permits that are in use, or their number if the servers only count them. */
export type PermitsInUse = readonly Permit[] | number

/** Real code that admits several holders. */
export interface Semaphore {
  /** The number that its module declares. */
  readonly permits: number
  /** How many clients got in when they asked one after the other; Infinity if none was refused. */
  readonly admits: number
  /** The time between clients that should all get in; 0 if they can ask at the same instant. */
  readonly gapMs: number
  /** Whether all permits are in one key or row, whose expiry every client may move. */
  readonly isPooled: boolean
  inUse(views: never): PermitsInUse
  /** Permits whose date has passed. A server that was paused shows that only with its next request. */
  readonly expired?: ((views: never) => readonly Origin[]) | undefined
}
