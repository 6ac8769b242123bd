/** The state of one server of an ensemble, on disk and in memory. */

import { majorityOf } from '../quorum.ts'
import type { Connection, RequestInput, ServerConfig } from '../service.ts'
import type { Body, Entry } from './protocol.ts'
import type { SessionTracker } from './sessions.ts'
import { newTracker } from './sessions.ts'
import type { Tree } from './tree.ts'
import { newTree } from './tree.ts'
import type { Watches } from './watches.ts'
import { newWatches } from './watches.ts'

// An alias, because an interface is no Record<string, unknown>.
/** Settings of zoo.cfg, with the defaults of zookeeperAdmin.md, and the version of the client library. */
export type ZooKeeperOptions = {
  /** The unit of all times of the server. */
  readonly tickTimeMs: number
  /** Ticks within which a majority must follow a new leader. */
  readonly initLimit: number
  /** Ticks without a message after which leader and follower disconnect. */
  readonly syncLimit: number
  /** How often the leader deletes empty containers (znode.container.checkIntervalMs). */
  readonly containerCheckMs: number
  /**
   * Sequence number of the first sequential child of every node. A high start shows the overflow of the 32-bit counter, for which a run is
   * too short.
   */
  readonly sequenceStart: number
  /**
   * Whether a client that has reached no server for 4/3 of its session timeout expires the session itself, as the Java client does since
   * 3.9.3. A server without a leader counts as reached. By that time the next client usually has the lock, so a holder must still stop
   * when it is disconnected.
   */
  readonly clientExpiry: boolean
}

/** One client connection. */
export interface ClientState {
  readonly connection: Connection
  /** 0 until the connect request is answered. */
  session: number
  /** Number of the last request. */
  xid: number
  /** Watch events sent. */
  pushes: number
  /** Number of the last read that was answered. */
  read: number
  /** Requests from the oldest one that waits for the ensemble: a session gets its answers in order. */
  readonly unanswered: RequestInput<Body>[]
  /** The open request whose answer tells the client that the connection has ended. */
  line: RequestInput<Body> | undefined
}

/** A follower, as its leader knows it. */
export interface FollowerState {
  readonly join: number
  /** The log up to here is certainly that of the leader. */
  readonly from: number
  sequence: number
  /** The number of entries that it has on disk; -1 until it has the leader's log. */
  acked: number
  sent: boolean
  heardAtMs: number
}

/** The vote of a server that looks for a leader. */
export interface Vote {
  readonly currentEpoch: number
  readonly zxid: number
  readonly acceptedEpoch: number
  readonly atMs: number
}

/** The state of a server without a leader. */
export interface Looking {
  readonly role: 'looking'
  readonly votes: Map<number, Vote>
  nextLookMs: number
  /** When the best candidate stops to wait for better ones. */
  finalizeAtMs: number
}

/** The state of a follower. */
export interface Following {
  readonly role: 'following'
  readonly leader: number
  readonly epoch: number
  readonly join: number
  sequence: number
  synced: boolean
  serving: boolean
  deadlineMs: number
  /** Sessions that were active since the last ping. */
  readonly touched: Set<number>
}

/** The state of a leader. */
export interface Leading {
  readonly role: 'leading'
  readonly epoch: number
  /** The phases: promises, synchronisation of the log, service. */
  phase: 'promises' | 'history' | 'serving'
  /** Number of transactions of this epoch. */
  counter: number
  readonly followers: Map<number, FollowerState>
  readonly tracker: SessionTracker
  nextPingMs: number
  /** When it checks for empty containers; used only if there are containers. */
  nextContainerCheckMs: number
  deadlineMs: number
}

/** A sync that waits until the log is applied up to an entry. */
interface SyncWait {
  readonly length: number
  readonly request: number
}

export interface ZooKeeperState {
  readonly index: number
  readonly size: number
  readonly options: ZooKeeperOptions

  // On disk. The tree follows from the committed part of the log, so it is kept as well.
  acceptedEpoch: number
  /** The server to which `acceptedEpoch` was promised: an epoch has one leader. */
  acceptedFrom: number
  currentEpoch: number
  log: Entry[]
  committed: number
  readonly tree: Tree
  /** Counters of streams and requests. Numbers are never reused, so late messages are recognised as old. */
  joins: number
  requests: number

  // In memory.
  up: boolean
  mode: Looking | Following | Leading
  readonly clients: Map<Connection, ClientState>
  readonly sessions: Map<number, ClientState>
  readonly watches: Watches
  /** Requests that wait for the ensemble. */
  readonly pending: Map<number, RequestInput<Body>>
  syncs: SyncWait[]
}

/** Ids of transactions: the epoch in the upper half, a counter in the lower (zookeeperInternals.md). */
export const zxidOf = (epoch: number, counter: number): number => epoch * 4_294_967_296 + counter

/** The last transaction in the log, committed or not. */
export const lastZxid = (state: ZooKeeperState): number =>
  state.log[state.log.length - 1]?.zxid ?? 0

/** The time without a message after which leader and follower disconnect. */
export const syncLimitMs = ({ options }: ZooKeeperState): number =>
  options.syncLimit * options.tickTimeMs

/** The requirements for a new leader to win a majority. */
export const initLimitMs = ({ options }: ZooKeeperState): number =>
  options.initLimit * options.tickTimeMs

/** Whether this number of servers is a majority. */
export const isMajority = (state: ZooKeeperState, count: number): boolean =>
  count >= majorityOf(state.size)

/** Whether clients are served: this server is an established leader, or up to date with one. */
export const isServing = ({ mode }: ZooKeeperState): boolean =>
  mode.role === 'following' ? mode.serving : mode.role === 'leading' && mode.phase === 'serving'

const initialMode = (
  index: number,
  size: number,
  { tickTimeMs, syncLimit, containerCheckMs }: ZooKeeperOptions,
): Following | Leading => {
  const leader = size - 1
  if (index !== leader) {
    return {
      role: 'following',
      leader,
      epoch: 1,
      join: 0,
      sequence: 0,
      synced: true,
      serving: true,
      deadlineMs: syncLimit * tickTimeMs,
      touched: new Set(),
    }
  }
  const followers = new Map<number, FollowerState>()
  for (let other = 0; other < leader; other++) {
    followers.set(other, { join: 0, from: 0, sequence: 0, acked: 0, sent: true, heardAtMs: 0 })
  }
  return {
    role: 'leading',
    epoch: 1,
    phase: 'serving',
    counter: 0,
    followers,
    tracker: newTracker(tickTimeMs),
    nextPingMs: tickTimeMs / 2,
    nextContainerCheckMs: containerCheckMs,
    deadlineMs: Infinity,
  }
}

/** An ensemble that has just elected its last server and serves clients. */
export const createState = ({
  index,
  size,
  options,
}: ServerConfig<ZooKeeperOptions>): ZooKeeperState => ({
  index,
  size,
  options,
  acceptedEpoch: 1,
  acceptedFrom: size - 1,
  currentEpoch: 1,
  log: [],
  committed: 0,
  tree: newTree(options.sequenceStart),
  joins: 0,
  requests: 0,
  up: true,
  mode: initialMode(index, size, options),
  clients: new Map(),
  sessions: new Map(),
  watches: newWatches(),
  pending: new Map(),
  syncs: [],
})
