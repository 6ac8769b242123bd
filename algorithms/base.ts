/** What every lock and commit protocol declares about itself. */

import type { AnyService, ServiceClients, ServiceName, ServerView, ServiceViews } from '#sim'
import type { ParameterDefinitions, ParameterValues } from './parameters.ts'

/** The guarantees that can be claimed. Listed here as text, because algorithms do not import checkers. */
export type ClaimedGuarantee =
  | 'exclusion/service'
  | 'exclusion/belief'
  | 'exclusion/validity'
  | 'exclusion/effect'
  | 'fencing'
  | 'lost-update'
  | 'deadlock-freedom'
  | 'ownership'
  | 'starvation'
  | 'fairness'
  | 'reentrancy'
  | 'availability'
  | 'once'
  | 'agreement'
  | 'commit-validity'
  | 'blocking'
  | 'termination'
  | 'invariant'
  | 'progress'

/** A guarantee, and the documentation or article that states it. */
export interface Claim {
  readonly guarantee: ClaimedGuarantee
  /** @deprecated The name of `guarantee` in release 7df8c2d. */
  readonly promise?: ClaimedGuarantee
  readonly from: string
  /** For `once`: the source only promises that due work is not done twice, so it may be missed. */
  readonly atMostOnce?: boolean
}

/** The assumptions about failures that a model can state. */
export const ASSUMPTION_NAMES = [
  'stable-storage',
  'no-restart',
  'lasting-sessions',
  'no-failover',
  'steady-clocks',
  'within-lease',
  'synchrony',
  'closed-connections',
] as const

/** One of these assumptions. */
export type AssumptionName = (typeof ASSUMPTION_NAMES)[number]

/** Servers of a service that is not built-in, or of a changed one. */
export interface OwnServers {
  readonly service: AnyService
  /** The number of servers. */
  readonly servers: number
}

/**
 * The services that the lock runs on, by name: the number of servers of a built-in one, e.g. `{ redis: 5 }`, or a service of its own,
 * e.g. `{ lockd: { service: lockd, servers: 1 } }`.
 *
 * A lock brings its service with it. If services were registered, two modules in one process could disturb each other, and every thread
 * would have to register them again.
 */
export type Needs = Readonly<Record<string, number | OwnServers | undefined>>

/** The typed client and the view of one needed service. */
type ServiceTypes<Need, Name> = Need extends { readonly service: infer Own }
  ? Own extends { client(...given: never): infer Client; view(...given: never): infer View }
    ? { client: Client; view: View }
    : never
  : Name extends ServiceName
    ? { client: ServiceClients[Name]; view: ServiceViews[Name] }
    : never

/** The typed clients of the services that a lock needs. */
export type ClientsOf<Needed extends Needs> = {
  readonly [Name in keyof Needed]: ServiceTypes<Needed[Name], Name>['client']
}

/** The servers' data, as `holders` gets them. */
export type Views<Needed extends Needs> = {
  readonly [Name in keyof Needed]: readonly ServerView<ServiceTypes<Needed[Name], Name>['view']>[]
}

/** Name, sources, claims, services and parameters of a lock or commit protocol. */
export interface AlgorithmBase<Needed extends Needs, Definitions extends ParameterDefinitions> {
  /**
   * The name in reports. It also selects the random streams, so moving the file does not change any
   * run. It consists of letters, digits, dots, hyphens and underscores, and cannot be the name of a
   * built-in lock with servers.
   */
  readonly name: string
  /**
   * The name that selects its random plans: its earlier name, or that of the model that it is a copy
   * of. Seeds and recorded verdicts then stay valid.
   */
  readonly drawnAs?: string
  /** One line for lists. */
  readonly summary: string
  /** The documentation, source code or articles that the steps follow, each with its version or date, e.g. `ShedLock 7.9 README`. */
  readonly sources: readonly string[]
  /** How it is acquired, held and released, one sentence per step, for the command `describe`. */
  readonly steps?: readonly string[]
  /** When to use it, and when not, in a sentence or two, for the command `describe`. */
  readonly useWhen?: string
  /**
   * The guarantees that it documents, each as `{ guarantee, from }` with its source. They are
   * required for the exit code 0, and `--guarantee` adds one for a run. If the list is empty,
   * `ownership` and `deadlock-freedom` are required. See docs/reference/json.md#exit-codes.
   */
  readonly claims: readonly Claim[]
  /**
   * What its claims take for granted: `stable-storage` (no server loses its data), `no-restart`,
   * `lasting-sessions` (a session lasts until its client ends it),
   * `no-failover`, `steady-clocks`, `within-lease` (a job and its requests end within the lease),
   * `synchrony` (every message arrives in time) or `closed-connections` (the server notices when a
   * client has died). Runs still break these assumptions, and count for the exit code. Reports then
   * say that the violation is outside the assumptions, and not that a claim is false.
   */
  readonly assumes?: readonly AssumptionName[]
  /**
   * Marks a built-in lock that is broken on purpose. The tests of locksim must find its violations
   * within a few runs.
   */
  readonly canary?: boolean
  /**
   * The number of servers of each service, such as `{ redis: 5 }`, or a service of your own: `{
   * lockd: { service: lockd, servers: 1 } }`.
   */
  readonly needs: Needed
  /**
   * The service whose number of servers `--servers` sets, if that can vary. Default: its one server
   * of Redis or SQL, which then gets a replica in a failover.
   */
  readonly scales?: string
  /** What `--set` can change, with defaults: `{ ttlMs: duration(3_000, 'TTL of the key') }`. */
  readonly parameters: Definitions
  /**
   * Service options that follow from the parameters, e.g. a restart delay of one TTL. `services` in a plan
   * overrides them.
   */
  services?(
    parameters: ParameterValues<Definitions>,
  ): Readonly<Record<string, Readonly<Record<string, unknown>>>>
  /**
   * Facts about your servers, as with `--service`: `{ persistence: 'always' }`. Scenarios and
   * random plans respect them.
   */
  readonly statedOptions?: Readonly<Record<string, number | boolean | string>>
}
