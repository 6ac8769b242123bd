/** The contract of a service: a passive, deterministic state machine `(state, input, its own clock) → outputs`. */

import type {
  Choice,
  CommitFact,
  Effect,
  Mailbox,
  Origin,
  Process,
  Reply,
  RevokeCause,
  StoreFact,
  Task,
} from '../kernel/index.ts'
import type { Wire } from './machine.ts'
import type { ServerLog } from './server-log.ts'
import type { Content } from './contents.ts'

/**
 * One connection of one client process to one server. Compared by identity. A client that restarts after a crash has new connections; a
 * client may have several (a pool).
 */
export interface Connection {
  readonly client: string
  /** 0 for the default connection of every client; others are opened by `Port.connect`. */
  readonly number: number
}

/** A request as a server gets it. It is also the address for the reply. */
export interface RequestInput<Body> {
  readonly kind: 'request'
  readonly connection: Connection
  readonly body: Body
  /** Stored with the changes of the request, for the checkers; must not influence any answer. */
  readonly origin: Origin
  /** @internal Its number in the trace; must not influence any answer either. */
  readonly number?: number
}

/** The inputs of a service. */
export type Input<Body, PeerBody = never> =
  | RequestInput<Body>
  /** The server has noticed that a connection ended (FIN, RST, or its keepalive gave up). */
  | { readonly kind: 'closed'; readonly connection: Connection }
  /** The machine of a client has answered a `ping`; its process need not be alive. */
  | { readonly kind: 'alive'; readonly client: string }
  /** The time that the service set with `wakeAtMs` has come on its own clock, or that clock was changed. */
  | { readonly kind: 'tick' }
  /** A message from another server of the same group. */
  | { readonly kind: 'peer'; readonly from: number; readonly body: PeerBody }
  /** The process of another server of the group crashed, and its connections were reset. Not sent after a power loss. */
  | { readonly kind: 'peer-closed'; readonly from: number }
  /** The server's process crashed: its memory is lost. It cannot send any output. */
  | { readonly kind: 'crash' }
  /**
   * The server's process has restarted with the data of its disk. `leader`: the leader of the group according to an external authority
   * (Sentinel, an operator); missing in table tests without promotions.
   */
  | { readonly kind: 'restart'; readonly leader?: number }
  /** An external authority (Sentinel, an operator) makes this server the leader of its group, or demotes it. */
  | { readonly kind: 'promote' }
  | { readonly kind: 'demote'; readonly leader: number }

/** Takes the outputs of a service. They are sent in this order, at the time of the input. */
export interface Outbox {
  /** Answers a request, once. A service may answer at a later input (BLPOP, a row lock). */
  reply(request: RequestInput<unknown>, reply: Reply<unknown>): void
  /**
   * Pushes a message (a watch event, a published message) to the mailbox that the client registered under `channel`. It is delivered in
   * order, after earlier replies on the same link. `isLast`: the server closes the connection next, and the client reads this before the end.
   */
  push(connection: Connection, channel: string, body: unknown, isLast?: boolean): void
  /** Sends a message to another server of the group, by its index. It may be lost or delayed. */
  peer(to: number, body: unknown): void
  /**
   * Checks whether a client's machine is reachable. An agent on that machine answers (`alive`); it shares only the power and the network
   * with the client. In table tests, where there are no machines, there is no answer.
   */
  ping?(client: string): void
  /** Closes a connection from the server's side: outstanding calls on it end as `connection reset`. */
  close(connection: Connection): void
  /** Closes all byte streams of real code without notice. The connections of models are not affected. */
  closeStreams?(): void
  /**
   * Sets the TCP keepalive of one connection: the server notices a dead or unreachable client after `afterMs` in total (the idle time and
   * all probes). `undefined` restores the plan's `network.keepaliveMs`. `unacknowledgedMs`: it also gives up if its own data are not
   * acknowledged for this long (TCP_USER_TIMEOUT).
   */
  keepAlive?(connection: Connection, afterMs: number | undefined, unacknowledgedMs?: number): void
  /**
   * States that the holders of locks may have changed, and why: `request`, `expired`, `session-ended` or `lost`. `by` is the origin of the request that caused it. The run then reads the
   * service's view again. A changed copy of a built-in service must call it, or checkers miss the change.
   */
  changed(cause: RevokeCause, by?: Origin): void
  /**
   * Comes between two commands that one input applies, as when a server catches up with its leader. The run reads the view here too, so
   * that each change is attributed to its own request.
   */
  nextCommand?(): void
  /**
   * States that a request gave more time to data that other clients wrote. `without` is the server's view without these data: it shows
   * whether a grant depends on them.
   */
  prolonged?(by: Origin, without: unknown): void
  /** States that the server will end a session after this time, even if it is in use. The search lets work last that long. */
  deadline?(afterMs: number): void
  /** Ends the server's process after this input, with a reason for the trace. It stays down until a fault restarts it. */
  exit?(why: string): void
  /** States a fact. Only the protected store and the participants of a commit protocol use it. */
  fact(fact: StoreFact | CommitFact): void
}

/**
 * Whether the fault `refuse` wants this error for the current request of a connection. Ask only where the real server can give the error,
 * and give it if the answer is true. `isState`: the request only reads that the server refuses others, so it needs a fault that lasts.
 */
export type Refuses = (error: string, connection: Connection, isState?: boolean) => boolean

/** A place inside a statement at which others can overtake it. */
export type StallPoint = 'snapshot' | 'lock'

/** For how long the fault `stall` holds up the current request of a connection at this point; mostly 0. */
export type Stalls = (point: StallPoint, connection: Connection) => number

/** The settings of a server when it is created. */
export interface ServerConfig<Options> {
  /** This server's index in its group. */
  readonly index: number
  /** The number of servers in the group. */
  readonly size: number
  /** The options of the service, with those that the plan sets. */
  readonly options: Options
  /** The random streams of this server, e.g. for the jitter of an election. Most services need none. */
  readonly choice: Choice
  /** Reads the server's wall clock, for a service whose timers use the monotonic clock; always 0 if left out. */
  readonly wallMs?: (() => number) | undefined
  /**
   * Starts a write to the disk and returns how much longer than usual it takes: 0 without the fault `disk`. For a server that waits in the
   * middle of a request; `disk.written` does not count such writes.
   */
  readonly writeMs?: (() => number) | undefined
  /** For a service with `refusals`; never true if left out. */
  readonly refuses?: Refuses | undefined
  /** @internal Always 0 if left out. */
  readonly stalls?: Stalls | undefined
  /** @internal Set while a run is explained. */
  readonly serverLog?: ServerLog | undefined
}

/** The client's end of a connection to one server. The typed client of a service uses it. */
export interface Port {
  /** Name of the server node, e.g. `redis-3`. */
  readonly server: string
  /** Sends a request and waits at most `timeoutMs` for its reply. */
  call<Value>(body: unknown, timeoutMs?: number): Effect<Reply<Value>>
  /**
   * Opens another connection to the same server (a pool, a subscriber). `reopens`: the client library reconnects if it breaks, as with the
   * default connection; otherwise later calls on it are refused.
   */
  connect(reopens?: boolean): Port
  /** Closes this connection; the server sees it one network delay later. */
  disconnect(): Effect<void>
  /** The mailbox that receives what the server pushes to `channel` on this connection. */
  channel<Message>(channel: string): Mailbox<Message>
}

/** The functions of the client node that the typed client of a service can use besides its ports. */
export interface StubEnvironment {
  readonly client: string
  /** The options of the service in this run, of which some may describe its client library. */
  readonly options?: Readonly<Record<string, unknown>>
  /** A random integer in [0, count), from the client's stream of this name. */
  pick(stream: string, count: number): number
  /** A new mailbox of this node. */
  mailbox<Message>(): Mailbox<Message>
  /**
   * Index of the group's leader as this client knows it from its directory (Sentinel, DNS, a virtual IP). The `failover` fault changes it,
   * not necessarily for all clients at once.
   */
  leader(): number
  /** Starts a background process of the client library (a session's heartbeat). */
  spawn(name: string, body: Process<unknown>): Effect<Task>
}

/** What a server writes to its disk before it answers. The fault `disk` delays such writes. */
export interface Disk<State> {
  /**
   * A number that changes with each write to the disk. What the server sends in the same step waits until the write is on disk. `slowForMs`: how
   * long the disk has been slow, for a server that first tolerates it.
   */
  written(state: State, slowForMs: number): number
  /** Whether the whole process waits for its writes; otherwise it handles other inputs in the meantime. */
  readonly blocks?: boolean
  /** Whether these writes go to other machines, so that they survive the loss of its own disk. */
  readonly isRemote?: boolean
}

/** A service: the behaviour of its servers, its typed client, and the state that checkers can read. */
export interface Service<State, Body, PeerBody, Options, Client, View> {
  /** The name under which a lock needs it. The names of built-in services are taken. */
  readonly name: string
  /** One line for lists. */
  readonly summary: string
  /** Where the modelled behaviour is documented, each source with its version or date, e.g. `PostgreSQL 15 manual`. */
  readonly sources: readonly string[]
  /**
   * The name of its servers in plans: `lockd` or, if there are several, `lockd-1`, `lockd-2` and so
   * on.
   */
  readonly nodeName: string
  /**
   * For a service whose servers elect their leader, the index of the leader at the start. Such a server cannot be promoted from outside.
   */
  firstLeader?(size: number): number
  /** The clock that the real server uses for leases and timers: `monotonic` or `wall`. */
  readonly clock: 'wall' | 'monotonic'
  /** The clock, if it depends on an option. It takes precedence over `clock`. */
  clockWith?(options: Options): 'wall' | 'monotonic'
  /** The options under which its servers are a leader and replicas, one of which can be promoted; missing if there are none. */
  readonly replicas?: Readonly<Record<string, unknown>>
  /**
   * Gets the states of a replica and of its leader, which may be down, before a `failover`. It
   * returns whether the replica may be promoted. Without it, any replica is promoted with the data
   * that it has.
   */
  takeOver?(state: State, leader: State): boolean
  /** @internal A lagging replica has received this message, and will handle it later. */
  receiveEarly?(state: State, body: never): void
  /** The reason, if its disk cannot be lost. Random faults then never remove it. */
  readonly keepsDisk?: string
  /** Whether its one node stands for a service that its provider replicates. `describe` then does not judge its availability. */
  readonly isManaged?: boolean
  /** What waits during the fault `disk` on a server with these options; undefined if nothing does. */
  disk?(options: Options): Disk<State> | undefined
  /**
   * The errors that the fault `refuse` may name. Ask `config.refuses(error, connection)` wherever
   * the real server can give one.
   */
  refusals?(options: Options): readonly string[]
  /** The fault `evict`: other data fill its memory. Returns whether it has anything to evict, which it does at the `tick` that follows. */
  fillMemory?(state: State): boolean
  /** The fault `shutdown`: its process is about to end cleanly. A last `tick` follows, in which it can still send, and then `crash`. */
  shutDown?(state: State): void
  /**
   * @internal Whether a request would have the same effect now on a new connection. A driver retries only on a new one, so the fault
   * `message` duplicates no other request. Without it, every request can be duplicated.
   */
  isRepeatable?(state: State, request: RequestInput<Body>): boolean
  /** Options with their defaults; a plan may set any of them. */
  readonly options: Options
  /** The allowed values of each option that is a word. */
  readonly optionWords?: Readonly<Record<string, readonly string[]>>
  /**
   * Returns the state of a new server. `config` has the `options`, the `index` of the server and
   * the `size` of its group.
   */
  create(config: ServerConfig<Options>): State
  /**
   * Handles one input. It may change `state` in place, and must keep all data in it. It answers a
   * request with `out.reply(input, ok(value))` or `out.reply(input, refused(code))`, now or at a
   * later input.
   */
  step(state: State, input: Input<Body, PeerBody>, nowMs: number, out: Outbox): void
  /** When it needs the next `tick`, on the server's own clock; Infinity for never. Called after each step. */
  wakeAtMs(state: State): number
  /**
   * Like `wakeAtMs` on the wall clock, for a service whose `clock` is the monotonic one and whose
   * data contain times.
   */
  wakeAtWallMs?(state: State): number
  /**
   * When the lease of this hold ends on the server's own clock unless it is renewed; Infinity if it
   * never does, undefined if the server does not know. Pictures show it, and `ownership` needs it
   * to see that a client renews the lock of another.
   */
  leaseEndMs?(state: State, hold: string): number | undefined
  /** Like `leaseEndMs` on the wall clock, for a service whose `clock` is the monotonic one. */
  leaseEndWallMs?(state: State, hold: string): number | undefined
  /**
   * Whether the end of a lease is compared before and after each request of another client, to see who renews a lock that is not its own.
   * By default only for a service that is not built-in. Not needed if leases belong to sessions, or if the service states `prolonged`.
   */
  readonly comparesLeaseEnds?: boolean
  /**
   * Returns the object that a lock calls. It gets a port for each server, and `port.call(body)`
   * sends a request.
   */
  client(ports: readonly [Port, ...Port[]], environment: StubEnvironment): Client
  /** The protocol that real client libraries speak on a port, if any is modelled. */
  readonly wire?: (port: number) => Wire
  /**
   * A read-only view of one server's data, for `holders`. It is created once and must show later
   * changes.
   */
  view(state: State): View
  /**
   * What one server stores, for the state pane of a page. It must not change the state. Without it,
   * the pane lists the fields of the state.
   */
  contents?(state: State): readonly Content[]
}

/** Defines a service; the compiler checks its shape and keeps its types. */
export const defineService = <State, Body, PeerBody, Options, Client, View>(
  service: Service<State, Body, PeerBody, Options, Client, View>,
): Service<State, Body, PeerBody, Options, Client, View> => service

/** A service of any type. The state of a service is passed only to that service. */
export type AnyService = Service<unknown, unknown, unknown, unknown, unknown, unknown>

/** A server as checkers and the `holders` of a lock see it. */
export interface ServerView<View> {
  readonly node: string
  /** False while the server is down. */
  readonly up: boolean
  readonly data: View
}
