/** The interface of a lock: how a client acquires and releases it, which services it needs, and what it claims. */

import type { Machine, Origin, Process } from '#sim'
import type { AlgorithmBase, ClientsOf, Needs, Views } from './base.ts'
import type { ParameterDefinitions, ParameterValues } from './parameters.ts'
import type { PeerMachine } from './peers.ts'
import type { AnyProtocol } from './protocol.ts'
import type { EarlierMembers, RealCode } from './real-code.ts'
import type { PlannedJob } from './work.ts'

export * from './base.ts'

/** What `acquire` returns when the client gets the lock. A lock may add its own fields, for `release`. */
export interface Grant {
  /**
   * The fencing token: a number that grows with each grant. If `gives` returns `token: true`, the
   * store can refuse late writes. See docs/guides/fencing.md.
   */
  readonly token?: number
  /** When the hold expires, as the client computed it on its own clock. */
  readonly validUntilMs?: number
  /** The clock of `validUntilMs`: `wall` (the default) or `monotonic`. */
  readonly validityClock?: 'wall' | 'monotonic'
}

/** The grant of a read/write lock. */
export interface SharedGrant extends Grant {
  /**
   * Whether other shared grants may exist beside it. Its holder then only reads. This counts only
   * if `gives` returns `shared: true`.
   */
  readonly shared?: boolean
}

/** Any grant, including one with only its own fields, such as `{ key: 'a' }`, which is not assignable to `Grant`. */
export type AnyGrant = Grant & object

/** What a lock's grants contain. */
export interface Gives {
  /** Whether a grant has a fencing `token`. */
  readonly token: boolean
  /** Whether a grant has an end, `validUntilMs`. */
  readonly validity: boolean
  /**
   * Whether the holder may acquire the lock again; default false. With `workload.nested` in a plan,
   * a client calls `acquire` again while it holds the lock, and releases the inner grant first.
   * Count the entries where the real lock does: in `me.session`, or at the server.
   */
  readonly reentry?: boolean
  /** Whether a grant is for one due time only, so that the next one is granted even while this hold lasts; default false. */
  readonly perDueTime?: boolean
  /**
   * Whether it is a read/write lock, whose grants for readers have `shared: true`; default false.
   * See docs/guides/write-a-model.md#readwrite-locks.
   */
  readonly shared?: boolean
}

/** When work is due. */
export interface Due {
  /** Work is due whenever the wall clock of a client reaches a multiple of this. */
  readonly everyMs: number
  /**
   * How a client asks for the lock: `once` for each due time (the default), again `until-done` by any client, or `always`, so that only
   * the lock can tell that the work is done.
   */
  readonly asks?: 'once' | 'until-done' | 'always' | undefined
}

/** What the protected store checks; see the plan's `store.fencing`. */
export type Fencing = 'off' | 'writes' | 'all' | 'compare'

/** Result of `release`: the lock was released, this client no longer held it, or no answer came. */
export type ReleaseOutcome = 'ok' | 'not-held' | 'unknown'

/** The client that runs the lock's code: the first argument of `acquire` and `release`. */
export interface Client<Needed extends Needs, Session> {
  /** Name of the client's node, e.g. `client-1`. */
  readonly name: string
  /** Name of the lock. */
  readonly lock: string
  /** Clients of the services in `needs`, e.g. `services.redis`. */
  readonly services: ClientsOf<Needed>
  /** The machine it runs on, for code that implements a service's wire protocol itself. */
  readonly machine: Machine
  /** What `open` returned. */
  readonly session: Session
  /** If work is due at certain times: the due time for which it asks, by its wall clock, and the time between two. */
  readonly due?: { readonly atMs: number; readonly everyMs: number } | undefined
  /** For a read/write lock: whether this client only reads, and so wants a shared grant. The plan decides that. */
  readonly reads: boolean
  /** @internal For real code: its current job. */
  readonly job?: PlannedJob | undefined
  /** The client and hold that it acts for. Requests carry it for the checkers; it does not affect the servers. */
  origin(): Origin
  /** A new unique value, e.g. `client-1.3`. No time passes. */
  token(): string
  /**
   * A random integer from 0 to `maxMs`, which the seed repeats. No time passes.
   *
   * It comes from the stream `jitter:<client>`.
   */
  jitterMs(maxMs: number): number
  /** Tells the application that the lock is lost: the client no longer believes that it holds it. */
  lost(why: string): Process
  /** Whether its process has got SIGTERM. The client then completes its attempt and its work, and begins no other. */
  readonly stopping: boolean
  /** Waits for SIGTERM, like a shutdown hook. Later requests of the caller count as those of the client's current hold. */
  untilStopping(): Process
}

/** A client that has no session yet, or a background process. */
export type Outsider<Needed extends Needs> = Omit<Client<Needed, undefined>, 'session'>

/**
 * A background process of the lock, such as one that deletes expired rows. It has its own node, which faults can
 * target.
 */
export interface Job<Needed extends Needs, Definitions extends ParameterDefinitions> {
  /** Name of its node. */
  readonly name: string
  /** Starts with the run, and again after each restart of the node. */
  run(me: Outsider<Needed>, parameters: ParameterValues<Definitions>): Process
}

/** The queue of a lock that serves clients in order: a client that joins later must not get the lock first. */
export interface Doorway<Needed extends Needs, Definitions extends ParameterDefinitions> {
  /** When a client has joined the queue, e.g. `the sequential node is committed`. */
  readonly name: string
  /**
   * The clients in the queue according to the servers' data, in any order. The holder may be among them. For
   * checkers only, like `holders`. The time at which a client sent its request would not do, because the request may
   * still be on its way.
   */
  waiting(
    views: Views<Needed>,
    lock: string,
    parameters: ParameterValues<Definitions>,
  ): readonly Origin[]
}

/** The parameter that is the TTL of a lock. */
export interface TtlParameter {
  /** The name of the parameter. */
  readonly name: string
  /** How many ms one unit of it is: 1,000 if it counts seconds; default 1. */
  readonly unitMs?: number
  /** The shortest TTL that the lock or its servers accept, in ms. */
  readonly leastMs?: number
  /** The parameter that says how often the lease is renewed, in ms, if that does not follow from the TTL. */
  readonly renewal?: string
}

/** A lock. At each `yield*` the simulated world may change: other clients act, and faults happen. */
export interface Algorithm<
  Needed extends Needs,
  Definitions extends ParameterDefinitions,
  Session,
  Held extends AnyGrant,
> extends AlgorithmBase<Needed, Definitions> {
  /** What its grants contain, such as `{ token: false, validity: true }`. */
  gives(parameters: ParameterValues<Definitions>): Gives
  /**
   * How long the servers keep the lock for a holder that no longer responds, in ms: its TTL or
   * session timeout; Infinity if there is none. Scenarios and random faults scale their times by
   * it.
   */
  leaseMs(parameters: ParameterValues<Definitions>): number
  /**
   * The parameter that sets the lease, for `--ttl` and `limit --pause`: `() => ({ name:
   * 'expireSeconds', unitMs: 1_000 })`. A parameter named `ttlMs`, `leaseMs` or `sessionTimeoutMs`
   * needs no declaration, and is the one that `--ttl` sets.
   */
  ttlParameter?(parameters: ParameterValues<Definitions>): TtlParameter
  /**
   * How long a holder can work if no fault occurs, in ms, if that is not `leaseMs`: Infinity for a lock that renews
   * its lease. Work in random plans takes no longer. If left out, a trial run shows whether it renews.
   */
  holdMaxMs?(parameters: ParameterValues<Definitions>): number
  /**
   * How long a client waits for one answer before it retries, in ms. Random plans count a wait for
   * a free lock as a deadlock after about three leases, and at least a minute. With this field,
   * they also allow for two such timeouts.
   */
  answerTimeoutMs?(parameters: ParameterValues<Definitions>): number
  /** What the protected store checks unless the plan says otherwise; default `off`. */
  fencing?(parameters: ParameterValues<Definitions>): Fencing
  /**
   * Whether it reacts to SIGTERM, so that its random plans have the fault `stop`. If left out, a trial run shows whether it uses
   * `me.stopping` or `me.untilStopping`.
   */
  readonly reactsToStop?: boolean
  /**
   * Whether it tells a holder that has lost the lock, by `me.lost`. It must then do so after every
   * loss. If left out, trial runs show whether it ever calls `me.lost`.
   */
  readonly reportsLoss?: boolean
  /** Whether the lock is meant to stay after the release until it expires, as a throttle does. */
  readonly staysAfterRelease?: boolean
  /** The known limitations that do not fail `fuzz`, such as `['late']`. See docs/reference/rules.md#known-limitations. */
  readonly accepts?: readonly string[]
  /**
   * For a scheduler: when its work is due, such as `{ everyMs: 60_000 }`, in every plan that does
   * not say otherwise.
   */
  readonly due?: Due | undefined
  /** Whether a scheduler is also an ordinary lock. Then only half of its random plans have due times, and no other plan gets them. */
  readonly worksWithoutDue?: boolean
  /** The parameter that keeps the lock for some ms even if the work ends sooner. It is tried as a repair for work that runs twice. */
  readonly keepParameter?: string
  /** The date that its code reads when a wall clock shows 0, in ms; default 0. Due times are multiples of their period by this date. */
  readonly epochMs?: number
  /**
   * Whether clients in one process share its code and memory. Random plans then put several clients into
   * one process.
   */
  readonly sharesProcess?: boolean
  /** The queue, for a lock that serves clients in order. Without it, `fairness` is not offered. */
  readonly doorway?: Doorway<Needed, Definitions>
  /**
   * Background processes, such as a sweeper. Each has a node of its own, which faults can pause or
   * crash by name.
   */
  readonly jobs?: readonly Job<Needed, Definitions>[]
  /**
   * Runs each time a client's process starts, to connect, create a session or start a heartbeat.
   * `me.session` is what it returns.
   */
  open?(me: Outsider<Needed>, parameters: ParameterValues<Definitions>): Process<Session>
  /**
   * Tries to get the lock in each round of a client, and may wait for it. It returns a grant, or
   * undefined if it did not get the lock. The client then tries again later.
   */
  acquire(
    me: Client<Needed, Session>,
    parameters: ParameterValues<Definitions>,
  ): Process<Held | undefined>
  /**
   * What a holder does instead of the usual read, work and write. Its requests to the store are checked in the same
   * way.
   */
  work?(me: Client<Needed, Session>, held: Held, parameters: ParameterValues<Definitions>): Process
  /**
   * For a lock in an SQL transaction: whether the usual work reads and writes a row in that
   * transaction instead of the protected store. Its grants then need the field `connection`, and
   * `release` must return `'ok'` only if it has committed.
   */
  worksInTransaction?(parameters: ParameterValues<Definitions>): boolean
  /**
   * Releases the lock. `held` is what `acquire` returned. It returns `'ok'`, `'not-held'` if the
   * client no longer held the lock, or `'unknown'` if no answer came.
   */
  release(
    me: Client<Needed, Session>,
    held: Held,
    parameters: ParameterValues<Definitions>,
  ): Process<ReleaseOutcome>
  /**
   * Who holds the lock according to the servers' data, by this lock's own rule: the owner of the
   * key, the lowest node, the majority. For checkers only: it sees all servers at the same instant,
   * which no client can. Two entries mean that the servers have granted the lock twice. It must not
   * change anything. The usual rules are exported as functions. See
   * docs/reference/exports.md#who-holds-the-lock.
   */
  holders(
    views: Views<Needed>,
    lock: string,
    parameters: ParameterValues<Definitions>,
  ): readonly Origin[]
  /**
   * A condition on the servers' data, which is checked after each step of a server. It fails by
   * returning false or a message, or by throwing an error, as an assertion does. Like `holders`, it
   * must not change anything. See docs/guides/own-service.md#state-an-invariant.
   */
  invariant?(
    views: Views<Needed>,
    lock: string,
    parameters: ParameterValues<Definitions>,
  ): boolean | string | undefined | void
  /** @internal Set by locksim for a lock that it has made of a Node program. A model leaves it out. */
  readonly realCode?: RealCode<Client<Needed, Session>, Held, Views<Needed>>
  /** @internal Set by `definePeers`: the state machine that each client's node runs. */
  readonly peers?: PeerMachine
}

/** Defines a lock. Checks its type, and infers the types of `me`, `held` and `parameters` in its methods. */
export const defineAlgorithm = <
  const Needed extends Needs,
  Definitions extends ParameterDefinitions,
  Session = undefined,
  Held extends AnyGrant = Grant,
>(
  algorithm: Algorithm<Needed, Definitions, Session, Held>,
): Algorithm<Needed, Definitions, Session, Held> => algorithm

/** Any lock, whatever the types of its parameters and grants. */
export type AnyLock = Algorithm<Needs, ParameterDefinitions, unknown, AnyGrant> & EarlierMembers

/** What only some locks declare. A commit protocol declares none of it. */
type Undeclared = {
  readonly [
    Field in Exclude<keyof AnyLock, keyof AnyProtocol> as undefined extends AnyLock[Field]
      ? Field
      : never
  ]?: undefined
}

/** Anything that a plan can name as its `algorithm`: a lock or a commit protocol. */
export type AnyAlgorithm = AnyLock | (AnyProtocol & Undeclared)

/** Whether it is a commit protocol. */
export const isProtocol = (algorithm: AnyAlgorithm): algorithm is AnyProtocol =>
  'coordinate' in algorithm

export const isLock = (algorithm: AnyAlgorithm): algorithm is AnyLock => 'acquire' in algorithm

/** Whether it is a lock that states an invariant on the data of its servers. Peers always have one: their handlers must not fail. */
export const hasInvariant = (algorithm: AnyAlgorithm): boolean =>
  isLock(algorithm) && (algorithm.invariant ?? algorithm.peers) !== undefined

/** What its grants contain; nothing if it gives no grants. */
export const givesOf = (algorithm: AnyAlgorithm, parameters: object): Gives =>
  isLock(algorithm) ? algorithm.gives(parameters as never) : { token: false, validity: false }

/** Whether its work reads and writes in the transaction that has the lock. */
export const worksInTransaction = (algorithm: AnyAlgorithm, parameters: object): boolean =>
  algorithm.realCode?.hooks.transaction !== undefined ||
  algorithm.worksInTransaction?.(parameters as never) === true

/** Its lease; Infinity if it has none. */
export const leaseMsOf = (algorithm: AnyAlgorithm, parameters: object): number =>
  isProtocol(algorithm) ? Infinity : algorithm.leaseMs(parameters as never)
