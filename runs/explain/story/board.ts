/** The board of a story: at each instant, what each client believes, what the servers say, and the state of each node. */

import { faults } from '#sim'
import type { TraceEvent } from '#sim'
import type { Plan } from '../../engine/plan/plan.ts'

/**
 * The belief of a client: nothing, that it holds the lock, or the same after its lease has expired. For a participant,
 * whether it is in doubt about a transaction.
 */
type Belief = 'none' | 'holds' | 'expired' | 'doubt'
/** The state of a node. A paused node may also be partitioned; the worst is shown. */
type Health = 'up' | 'cut' | 'paused' | 'down' | 'gone'

/** A node at one instant. */
export interface NodeState {
  readonly node: string
  readonly belief: Belief
  readonly health: Health
}

/** The board at one instant, as plain data. */
export interface Snapshot {
  /** Nodes that believe something or are not up. Missing nodes believe nothing, and are up. */
  readonly nodes: readonly NodeState[]
  /** Clients to which the servers have granted the lock. */
  readonly granted: readonly string[]
  /** The decisions of all nodes on the transaction that was decided last: more than one if they disagree. */
  readonly decided: readonly string[]
}

/** The belief and the state of a node at one instant. */
export const stateAt = ({ nodes }: Snapshot, node: string): NodeState =>
  nodes.find((state) => state.node === node) ?? { node, belief: 'none', health: 'up' }

interface Place {
  belief: Belief
  pauses: number
  cuts: number
  down: boolean
  finished: boolean
  isReader?: boolean
  /** Transactions on which it has voted yes and whose decision it does not know. */
  readonly doubts: Set<string>
}

/** Follows the events of a run. */
export interface Board {
  see(event: TraceEvent): void
  snapshot(): Snapshot
  healthOf(node: string): Health
  /** Clients that believe that they hold the lock at the moment. */
  believers(): readonly string[]
  /** Whether the last grant of this client was shared. */
  isReader(node: string): boolean
}

/** Creates a board. */
export const startBoard = (plan: Plan): Board => {
  const places = new Map<string, Place>()
  const granted = new Map<string, string>()
  const decisions = new Map<string, readonly string[]>()
  // Most events do not change it.
  let current: Snapshot | undefined
  const place = (node: string): Place => {
    let found = places.get(node)
    if (found === undefined) {
      const doubts = new Set<string>()
      found = { belief: 'none', pauses: 0, cuts: 0, down: false, finished: false, doubts }
      places.set(node, found)
    }
    return found
  }
  const cutOff = (fault: number, by: number): void => {
    const faultPlan = plan.faults[fault]
    if (faultPlan === undefined || faults[faultPlan.kind].effect !== 'cut') return
    for (const node of faults[faultPlan.kind].nodes(faultPlan)) place(node).cuts += by
  }
  const healthAt = ({ down, pauses, cuts, finished }: Place): Health =>
    down ? 'down' : pauses > 0 ? 'paused' : cuts > 0 ? 'cut' : finished ? 'gone' : 'up'

  return {
    see(event) {
      switch (event.kind) {
        case 'granted':
          place(event.node).belief = 'holds'
          place(event.node).isReader = event.shared === true
          break
        case 'validity-ended':
          if (place(event.node).belief === 'holds') place(event.node).belief = 'expired'
          break
        case 'releasing':
        case 'lost':
          place(event.node).belief = 'none'
          break
        case 'finished':
          place(event.node).finished = true
          break
        case 'voted':
          if (event.vote === 'yes') place(event.node).doubts.add(event.hold)
          break
        case 'decided': {
          place(event.node).doubts.delete(event.hold)
          const known = decisions.get(event.hold) ?? []
          decisions.delete(event.hold)
          decisions.set(
            event.hold,
            known.includes(event.decision) ? known : [...known, event.decision],
          )
          break
        }
        case 'service-granted':
          granted.set(event.hold, event.client)
          break
        case 'service-revoked':
          granted.delete(event.hold)
          break
        case 'paused':
          place(event.node).pauses++
          break
        case 'resumed':
          place(event.node).pauses--
          break
        case 'crashed':
          place(event.node).down = true
          place(event.node).belief = 'none'
          break
        case 'restarted':
          place(event.node).down = false
          break
        case 'fault-began':
          cutOff(event.fault, 1)
          break
        case 'fault-ended':
          cutOff(event.fault, -1)
          break
        default:
          return
      }
      current = undefined
    },
    snapshot() {
      current ??= {
        nodes: [...places].flatMap(([node, at]) => {
          const belief = at.doubts.size > 0 ? 'doubt' : at.belief
          const health = healthAt(at)
          return belief === 'none' && health === 'up' ? [] : [{ node, belief, health }]
        }),
        granted: [...granted.values()],
        decided: [...decisions.values()].at(-1) ?? [],
      }
      return current
    },
    healthOf: (node) => healthAt(place(node)),
    isReader: (node) => place(node).isReader === true,
    believers: () =>
      [...places].filter(([, { belief }]) => belief !== 'none').map(([node]) => node),
  }
}
