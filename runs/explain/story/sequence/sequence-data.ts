/** A run as a sequence diagram with state, as plain data. The page, the terminal and Mermaid draw it. */

/** A node, or a host that real code calls. */
export interface SequenceLane {
  readonly name: string
  /** Its name in the plan, which differs for peers and jobs. */
  readonly node: string
  readonly role: 'client' | 'job' | 'server' | 'store'
}

/** What a lane is doing. `expired`: it still believes that it holds the lock. `doubt`: it has voted yes, and knows no decision. */
export type LaneStatus = 'idle' | 'waits' | 'holds' | 'expired' | 'doubt'

/** How a lane is drawn: its status, and the fault that stops it. */
export interface LaneMark {
  readonly status: LaneStatus
  readonly health: 'up' | 'cut' | 'paused' | 'down'
}

/** One field, key, row or belief of a node. */
export interface StateEntry {
  /** Its lane; -1 for what all servers say together. */
  readonly lane: number
  readonly name: string
  /** Left out if the entry is removed. */
  readonly value?: string
  /** The true time at which it expires. */
  readonly expiresAtMs?: number
  /** The client that has written it, or holds it. */
  readonly owner?: string
  /** The clients that wait for it, or watch it. */
  readonly waiters?: readonly string[]
  /** For a clock: it is `aheadMs` ahead of true time at `atMs`, and gains so many parts per million. */
  readonly clock?: { readonly atMs: number; readonly aheadMs: number; readonly driftPpm: number }
}

/** The same reply from some lanes. */
export interface StepReply {
  readonly from: readonly number[]
  readonly text: string
}

/** One row of the diagram. Lanes are named by their index. */
export interface SequenceStep {
  readonly atMs: number
  /** A `sent` message is still on its way, and a `lost` one does not arrive. A `reply` is one that its request does not show. */
  readonly kind: 'message' | 'sent' | 'lost' | 'reply' | 'note' | 'fault'
  /** The senders of a message, or the lanes that a note is about. */
  readonly from: readonly number[]
  readonly to: readonly number[]
  readonly text: string
  /** The replies that came right away. */
  readonly replies?: readonly StepReply[]
  /** What it caused, and what was unusual about it. */
  readonly remarks?: readonly string[]
  /** The lines of code that belong to it, such as `my-lock.ts:12`; first the one that sent the message, then its callers or the handler of its receiver. */
  readonly sources?: readonly string[]
  /** Set if it is one of the events that violate the guarantee. */
  readonly isHarm?: true
  readonly changes?: readonly StateEntry[]
  /** The lanes that are drawn differently from here on. */
  readonly marks?: readonly (readonly [lane: number, mark: LaneMark])[]
}

/** Consecutive retries or heartbeats, which one row stands for. */
export interface SequenceFold {
  readonly first: number
  readonly last: number
  readonly text: string
}

/** The lines of a file that the page shows, by their numbers. */
export type SourceLines = Readonly<Record<number, string>>

/** The diagram of a run. It does not change by `JSON.parse(JSON.stringify(sequence))`. */
export interface SequenceDiagram {
  readonly lanes: readonly SequenceLane[]
  readonly steps: readonly SequenceStep[]
  readonly folds: readonly SequenceFold[]
  /** The state before the first step. */
  readonly start: readonly StateEntry[]
  /** The step at which things go wrong: the request that causes the violation, or else the violation. */
  readonly opensAt: number
  /** The step at which the guarantee is violated; left out if none is. */
  readonly violatedAt?: number
  /** For a liveness failure: who waits for what at that step. */
  readonly waits: readonly string[]
  /** Set if the last line of a step is where its handler ends. Otherwise the further lines are callers. */
  readonly isOfPeers?: true
  /** The step of each row of the story. */
  readonly stepOfRow: readonly number[]
  /** Whether the state has the data of the servers, which a trace does not. */
  readonly hasServerData: boolean
  /** By the name of the file. */
  readonly sources: Readonly<Record<string, SourceLines>>
}
