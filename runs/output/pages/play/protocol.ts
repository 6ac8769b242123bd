/** The messages between the page and a simulator. */

// With `locksim play` the simulator is a Node process behind these addresses, relative to the page. Otherwise it is a worker that gets the
// same requests as messages.
//
// - `GET api/locks` → `LocksAnswer`
// - `POST api/simulate` with a `SimulateRequest` → a `PlayedRun` (`playRun` makes it), or status 400 with a `ErrorAnswer`
// - `POST api/find` with a `FindRequest` → one JSON document per line: any number of `FindLine`s with `progress`, then one with `found`
//   or `error`
// - `GET api/changes` → a stream with an event whenever the code of a lock has changed

import type { FindProgress, FindRequest, Found } from '../../../commands/play/find.ts'
import type { LockChoice } from '../../../commands/play/lock-menu.ts'
import type { Played, PlayedRun } from '../../../commands/play/play-run.ts'

export type { FindProgress, FindRequest, Found, Played, PlayedRun }

/** The locks that a simulator offers, the one to begin with first. */
export type LocksAnswer = readonly LockChoice[]

/** A request for a run. */
export type SimulateRequest = Played & {
  /** The plan will change in a moment: leave out what takes long. */
  readonly isDraft?: boolean
}

/** The reason why there is no result, as text. */
export interface ErrorAnswer {
  readonly error: string
}

/** A line of the answer to a search. */
export type FindLine = { readonly progress: FindProgress } | { readonly found: Found } | ErrorAnswer

/** What a worker is asked for. */
export type WorkerRequest =
  | { readonly kind: 'locks' }
  | { readonly kind: 'simulate'; readonly request: SimulateRequest }
  | { readonly kind: 'find'; readonly request: FindRequest }

/** A message of a worker: first that it is ready, then the answers to its requests, in their order. */
export type WorkerAnswer =
  | { readonly ready: true }
  | { readonly answer: unknown }
  | { readonly progress: FindProgress }
  | ErrorAnswer
