/** The contract of a backend for real code: its servers and their client libraries. */

import type { AnswerNotes, ObservedWork, ReplyWatch } from '#algorithms'
import type { Machine, Origin, ServerView, ServiceViews, TraceEvent } from '#sim'
import type { ClientLibraries } from '../../node/patches/library-patch.ts'
import type { StoredGrant } from '../forms/queue-grants.ts'
import type { Declared } from '../module-exports.ts'
import type { PermitSource } from '../permits/permit-source.ts'
import type { RealLock } from '../real-lock.ts'

/** The services that real code can use. */
export type BackendService = 'redis' | 'sql'

/** The servers of each backend in a run. A backend that the code does not use has no entry. */
export type BackendViews = {
  readonly [Service in BackendService]: readonly ServerView<ServiceViews[Service]>[]
}

/** The addresses to which the code connects, e.g. `redis-1:6379`, in the order of the servers. */
export type Endpoints = Readonly<Record<BackendService, readonly string[]>>

type Options = Readonly<Record<string, string | number>>

/** The messages if nothing behaves like a lock, or more than one thing. */
export interface Complaints {
  /** These two are also the hints for a lock that is broken in this way. */
  readonly none: string
  stays(name: string): string
  several(names: readonly string[]): string
  unknown(key: string, names: readonly string[]): string
}

/** The lines of a module that create clients, and their import. */
export interface ClientLines {
  readonly imported: string
  readonly made: string
}

/** The module that `new --real` writes for a known package. Types are enclosed in «…». */
export interface PackageTemplate {
  readonly name: string
  /** Undefined if all versions are used in the same way. */
  readonly major?: number
  /** The client libraries of which it needs one beside it, the usual one first. */
  readonly libraries?: readonly string[]
  /** The packages that it needs all of. */
  readonly needs?: readonly string[]
  readonly text: (library: string) => string
}

/** The backends, by the service that simulates each and speaks its protocol. */
export type Backends = Readonly<Record<BackendService, Backend>>

/** A value for each backend. */
export const byService = <Value>(backends: Backends, valueOf: (service: BackendService) => Value) =>
  Object.fromEntries(
    Object.values(backends).map(({ service }) => [service, valueOf(service)]),
  ) as Record<BackendService, Value>

/** A kind of server on which real code keeps its lock. */
export interface Backend {
  readonly name: string
  readonly service: BackendService
  /** Recognise a connection by its endpoint or first bytes. The first backend gets all others. */
  ownsEndpoint?(endpoint: string): boolean
  ownsGreeting?(bytes: Buffer): boolean
  /** Follows the first run, to find what may be the lock. */
  watch(lock: RealLock, declared: Declared): CandidateWatch
  /** Whether it can hand out a lock by itself, as to the workers of a job queue. */
  readonly handsOut: boolean
  readonly complaints: Complaints
  /** What the module lacks, if the replies of a run show that. */
  missingIn?(events: readonly TraceEvent[]): string | undefined
  /** A likely reason why no client got the lock, if the requests of a run show one. */
  whyRefused?(events: readonly TraceEvent[]): string | undefined
  /** Why a run that has taken no exclusive lock cannot be judged, if it has taken a shared one. */
  whyShared?(events: readonly TraceEvent[]): string | undefined
  /** For how many replicas the requests of a run have waited. */
  replicasAwaitedIn?(events: readonly TraceEvent[]): number
  readonly libraries: ClientLibraries
  readonly advice?: Omit<AnswerNotes, 'errorHints' | 'warnings'>
  providerAt?(endpoints: readonly string[]): AnswerNotes['provider']
  /** Hints for errors that end a process. One with a package is only for code that uses it. */
  readonly errorHints?: readonly (readonly [error: RegExp, hint: string, onlyWith?: string])[]
  readonly templates: readonly PackageTemplate[]
  /** Number of independent servers behind these endpoints. A single one may have replicas. */
  serversFor(endpoints: readonly string[]): number
  /** The index of the server behind an endpoint that `readReplicas` names. Missing if the backend has no such replicas. */
  replicaAt?(endpoint: string, readReplicas: RealLock['readReplicas']): number | undefined
  readonly watchReplies?: (
    readReplicas: RealLock['readReplicas'],
    mask: (text: string) => string,
  ) => ReplyWatch
  /** What the verdicts on code that uses it do not cover. */
  warningsOn?(lock: RealLock): readonly string[]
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
  /** Those whose entry is still there, with a date that has passed. */
  expired?(views: BackendViews): readonly Origin[]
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
  /** The TTL of its key, if it is one. */
  readonly ttlMs?: number
  readonly isLeaseMeasured?: boolean
  /** What would break it in other surroundings, and what breaks it already. */
  readonly placeWarnings?: readonly string[]
  readonly flaw?: AnswerNotes['flaw']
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
  /** The same for the permits of a semaphore, the most likely first. */
  permitSources(lock: RealLock): readonly PermitSource[]
  /** Whether data besides the lock changed while it was held. */
  changesBesides(place: LockPlace): Partial<ObservedWork>
}
