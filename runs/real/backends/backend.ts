/** The contract of a backend for real code: how its servers are reached, and where on them a lock can be. */

import type { Machine, Origin, ServerView, ServiceViews, TraceEvent } from '#sim'
import type { StoredGrant } from '../queue-grants.ts'

/** The services that real code can use. */
export type BackendService = 'redis' | 'sql'

/** The servers of each backend in a run. A backend that the code does not use has no entry. */
export type BackendViews = {
  readonly [Service in BackendService]: readonly ServerView<ServiceViews[Service]>[]
}

/** The addresses to which the code connects, e.g. `redis-1:6379`, in the order of the servers. */
export type Endpoints = Readonly<Record<BackendService, readonly string[]>>

type Options = Readonly<Record<string, string | number>>

/** The servers of a backend. */
export interface Backend {
  /** Number of independent servers behind these endpoints. A single one may have replicas. */
  serversFor(endpoints: readonly string[]): number
  /** The options of its service. `tables` is the setting of the module. */
  options(tables: string): Options
  /**
   * Index of the server behind an endpoint; undefined if there is none.
   *
   * @param isComplete whether `endpoints` has all of them: otherwise they are still being observed
   */
  serverAt(
    machine: Machine,
    host: string,
    endpoint: string,
    endpoints: readonly string[],
    isComplete: boolean,
  ): number | undefined
}

/** Where a lock is, and how to read its holders. */
export interface LockPlace {
  readonly service: BackendService
  /** Its name in the setting `key`. */
  readonly name: string
  /** Completes "The lock is …". */
  readonly text: string
  /** Options that its servers need, so that the checkers see it expire. */
  readonly options?: Options
  holders(views: BackendViews): readonly Origin[]
  /** The requests that wrote it, whether or not they got the lock. */
  writers(views: BackendViews): readonly Origin[]
  /** Whether a server has it. */
  exists(views: BackendViews): boolean
  /** For a job queue: what the servers backend of the grant. */
  stored?(views: BackendViews): readonly StoredGrant[]
  /** The same for a lock whose name changes over time; missing if it covers such names already. */
  widened?(): LockPlace
}

/** What observation has found out about the lock. */
export interface FoundPlace {
  readonly place: LockPlace
  /** How long it stays granted without a sign of life from its holder. */
  readonly leaseMs: number
  readonly endpoints: Endpoints
}

/** Something that existed when `acquire` had returned, and so may be the lock. */
export interface PlaceCandidate {
  /** Its name in the setting `key`. */
  readonly name: string
  /** Whether it still existed after the release. */
  readonly isLeft: boolean
  /** Whether it is named like a lock. */
  readonly isNamedLock: boolean
  readonly expires: boolean
  /** Takes it as the lock. This may need further runs. */
  choose(): FoundPlace
}

/** Follows the servers of one backend through a run without faults. */
export interface BackendWatch {
  /** Called after each change of the servers. */
  look(views: BackendViews, nowMs: number): void
  see(event: TraceEvent): void
}

/** The watch of the first such run. */
export interface CandidateWatch extends BackendWatch {
  /** @param endpoints all that the run has connected to */
  candidates(endpoints: Endpoints): readonly PlaceCandidate[]
  /** Whether data besides the lock changed while it was held. */
  changedBesides(place: LockPlace): boolean
}
