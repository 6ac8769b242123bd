/** The messages between the clients and servers of a ZooKeeper ensemble. */

import type { Origin } from '../../kernel/index.ts'

/** The metadata of a node (Stat.java). */
export interface Stat {
  /** Transaction that created the node. It increases with every change of the ensemble, so it is usable as a fencing token. */
  readonly czxid: number
  /** Transaction that last changed its data. */
  readonly mzxid: number
  /** Transaction that last changed its list of children. */
  readonly pzxid: number
  readonly version: number
  /** Number of created and deleted children. */
  readonly cversion: number
  /** The session with which the node is deleted; 0 if none. */
  readonly ephemeralOwner: number
  readonly numChildren: number
}

/** The type of a watch event (Watcher.Event.EventType). `None`: the state of the session changed, not a node. */
export type WatchType =
  | 'None'
  | 'NodeCreated'
  | 'NodeDeleted'
  | 'NodeDataChanged'
  | 'NodeChildrenChanged'

/** A watch event. */
export interface WatchEvent {
  readonly type: WatchType
  /** State of the session at that time (Watcher.Event.KeeperState). */
  readonly state: 'SyncConnected' | 'Disconnected' | 'Expired'
  /** The node, or '' for a session event. */
  readonly path: string
}

/** The paths that a client watches, in three kinds, as in SetWatches. */
export interface WatchedPaths {
  readonly data: readonly string[]
  /** Watched for their creation. */
  readonly exist: readonly string[]
  readonly child: readonly string[]
}

/** A change of one node. */
export type NodeChange =
  | {
      readonly op: 'create'
      readonly path: string
      readonly data: string
      readonly ephemeral: boolean
      readonly sequential: boolean
      /** The leader deletes it after its last child was deleted. */
      readonly container: boolean
    }
  | { readonly op: 'delete'; readonly path: string; readonly version: number }
  | {
      readonly op: 'setData'
      readonly path: string
      readonly data: string
      readonly version: number
    }

/** Part of a transaction: it fails if the node has another version. */
export interface Check {
  readonly op: 'check'
  readonly path: string
  readonly version: number
}

/** A change of the tree, as every server applies it. */
export type Change =
  | NodeChange
  /** All of these, or none. */
  | { readonly op: 'multi'; readonly parts: readonly (NodeChange | Check)[] }
  | { readonly op: 'deleteContainer'; readonly path: string }
  | { readonly op: 'createSession'; readonly timeoutMs: number }
  | { readonly op: 'closeSession'; readonly expired: boolean }
  /** Refused by the leader before it was applied. */
  | { readonly op: 'fail'; readonly code: string }

/** A change with its origin, and the server that has to answer it. */
export interface Command {
  readonly change: Change
  /** 0 if there is none yet. */
  readonly session: number
  readonly origin: Origin | undefined
  readonly server: number
  /** Number of the request on that server. */
  readonly request: number
}

/** One entry of the replicated log. */
export interface Entry {
  readonly zxid: number
  readonly command: Command
}

/** Reads, answered by the server that the client is connected to. */
type Read =
  | { readonly op: 'exists'; readonly path: string; readonly watch: boolean }
  | { readonly op: 'getData'; readonly path: string; readonly watch: boolean }
  | { readonly op: 'getChildren'; readonly path: string; readonly watch: boolean }

/** A request of a client. `xid` numbers the requests of one connection, so that a lost one is noticed as with TCP. */
export type Body = { readonly xid: number } & (
  | {
      readonly op: 'connect'
      /** 0 for a new session. */
      readonly session: number
      readonly timeoutMs: number
      /** The latest state that the client has seen: it must not go back to an older one. */
      readonly lastZxid: number
      readonly watches: WatchedPaths | undefined
    }
  /** Stays open as long as the connection. Its end shows the client that the connection was closed or reset. */
  | { readonly op: 'line' }
  | { readonly op: 'ping' }
  | { readonly op: 'close' }
  | { readonly op: 'sync' }
  | Read
  | NodeChange
  | Extract<Change, { readonly op: 'multi' }>
)

/** A request before the connection has numbered it. */
export type Ask = Body extends infer Each ? (Each extends Body ? Omit<Each, 'xid'> : never) : never

/** Every answer contains the state of the server, and the number of watch events that were sent before it. */
export interface Answer {
  readonly zxid: number
  readonly pushes: number
  /** A ZooKeeper error code, or undefined. */
  readonly code: string | undefined
  readonly value: unknown
}

/** A watch event, numbered for each connection. */
export interface Push {
  readonly number: number
  /** The last read that was answered before this event. */
  readonly after: number
  readonly type: WatchType
  readonly path: string
}

/** The channel of watch events. */
export const EVENTS = 'events'

/** A stream from leader to follower is one TCP connection: `join` identifies it, `sequence` numbers its messages. */
interface OnStream {
  readonly epoch: number
  readonly join: number
  readonly sequence: number
}
interface ToLeader {
  readonly epoch: number
  readonly join: number
}

/** The messages between servers. */
export type Peer =
  /** This server has no leader; this is the state of its log (FastLeaderElection.java). */
  | {
      readonly op: 'look'
      readonly acceptedEpoch: number
      readonly currentEpoch: number
      readonly zxid: number
    }
  /** The sender leads in this epoch (LEADERINFO); `won`: a majority has already promised to follow it. */
  | { readonly op: 'new-epoch'; readonly epoch: number; readonly won: boolean }
  /** The sender will not follow a leader of an older epoch (ACKEPOCH). */
  | (ToLeader & {
      readonly op: 'promise'
      readonly currentEpoch: number
      readonly zxid: number
      readonly committed: number
    })
  /** The log from entry `from` on (DIFF, TRUNC or SNAP, and NEWLEADER). */
  | (OnStream & {
      readonly op: 'history'
      readonly from: number
      readonly entries: readonly Entry[]
      readonly committed: number
      readonly established: boolean
    })
  | (OnStream & { readonly op: 'propose'; readonly entry: Entry })
  /** This number of entries is committed (COMMIT, UPTODATE). */
  | (OnStream & { readonly op: 'commit'; readonly committed: number })
  | (OnStream & { readonly op: 'ping' })
  /** Whether the session exists (REVALIDATE). */
  | (OnStream & {
      readonly op: 'revalidated'
      readonly request: number
      readonly timeoutMs: number
    })
  | (OnStream & { readonly op: 'synced'; readonly request: number; readonly length: number })
  /** The length of the sender's log on disk. */
  | (ToLeader & { readonly op: 'ack'; readonly length: number })
  /** The sessions that were active since the last ping. */
  | (ToLeader & { readonly op: 'pong'; readonly touched: readonly number[] })
  | (ToLeader & { readonly op: 'forward'; readonly command: Command })
  | (ToLeader & { readonly op: 'revalidate'; readonly session: number; readonly request: number })
  | (ToLeader & { readonly op: 'sync'; readonly request: number })
