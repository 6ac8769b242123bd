/** Faults that can be added, each at a moment at which it matters in the run that is shown. */

import type { Picture } from '../../../explain/story/picture/picture.ts'
import type { At, Fault } from './edit-plan.ts'
import { toTick } from './edit-plan.ts'

/** What a new fault depends on. */
interface Where {
  readonly node: string
  readonly at: At
  readonly leaseMs: number
  /** The nodes that it needs, or that need it. */
  readonly others: readonly string[]
  /** Whether it is a client. Without its servers no lock works for long. */
  readonly isClient: boolean
  /** The stores that it uses in this run. A scheduler that is always refused uses none. */
  readonly stores: readonly string[]
}

/** A kind of fault in the menu. */
export interface NewFault {
  readonly name: string
  /** Whether it can happen to this kind of node. */
  readonly of: 'any' | 'clients' | 'servers'
  readonly make: (where: Where) => Fault
}

/** Lengths in leases: too long for a client, and survivable for a server. */
const LATE = 1.5
const SHORT = 0.5
/** Long enough for a lease to expire before the process is killed. */
const GRACE = 3

/** What happens most often. */
export const PAUSE: NewFault = {
  name: 'Pause',
  of: 'any',
  make: ({ node, at, leaseMs }) => ({ kind: 'pause', node, at, forMs: toTick(LATE * leaseMs) }),
}

export const NEW_FAULTS: readonly NewFault[] = [
  PAUSE,
  {
    name: 'Crash',
    of: 'any',
    make: ({ node, at, leaseMs, isClient }) => ({
      kind: 'crash',
      node,
      at,
      ...(isClient ? {} : { forMs: toTick(SHORT * leaseMs) }),
    }),
  },
  {
    name: 'Stop (SIGTERM)',
    of: 'clients',
    make: ({ node, at, leaseMs }) => ({
      kind: 'stop',
      node,
      at,
      graceMs: toTick(GRACE * leaseMs),
      restartMs: toTick(SHORT * leaseMs),
    }),
  },
  {
    name: 'Partition',
    of: 'any',
    make: ({ node, at, leaseMs, others, isClient }) => ({
      kind: 'partition',
      groups: [[node], [...others]],
      at,
      forMs: toTick((isClient ? LATE : SHORT) * leaseMs),
    }),
  },
  {
    name: 'Clock jump',
    of: 'any',
    make: ({ node, at, leaseMs }) => ({ kind: 'clock', node, at, jumpMs: toTick(leaseMs) }),
  },
  {
    name: 'Stalled disk',
    of: 'servers',
    make: ({ node, at, leaseMs }) => ({ kind: 'disk', node, at, forMs: toTick(LATE * leaseMs) }),
  },
  {
    name: 'Suspended machine',
    of: 'clients',
    make: ({ node, at, leaseMs }) => ({ kind: 'suspend', node, at, forMs: toTick(LATE * leaseMs) }),
  },
  {
    name: 'Delayed message',
    of: 'clients',
    make: ({ node, at, leaseMs, others, stores }) => ({
      kind: 'message',
      from: node,
      to: (stores[0] ?? others[0]) as string,
      at,
      action: 'delay',
      byMs: toTick(LATE * leaseMs),
    }),
  },
]

const LEASE_FOR_EVER_MS = 10_000

/** While a client works, or when it asks for work that is due, or else while any client holds the lock. */
const momentOf = ({ beliefs, operations, doubts, endMs, setup }: Picture, node: string): At => {
  const read = operations.find(({ kind, client }) => kind === 'read' && client === node)
  const hold = beliefs.find((belief) => belief.hold === read?.hold)
  const next = operations.find(({ kind, hold: of }) => kind !== 'read' && of === read?.hold)
  if (read !== undefined && hold !== undefined) {
    const untilMs = Math.min(hold.toMs, next?.sentMs ?? hold.toMs)
    const afterMs = Math.floor((untilMs - read.atMs) / 2)
    return { node, event: 'read-returned', ...(afterMs > 0 ? { afterMs } : {}) }
  }
  if (setup.due !== undefined && setup.nodes.clients.includes(node))
    return { node, event: 'acquiring' }
  const { fromMs, toMs } = beliefs[0] ?? doubts[0] ?? { fromMs: 0, toMs: endMs / 2 }
  return Math.floor(fromMs + Math.min(toMs - fromMs, LEASE_FOR_EVER_MS) / 2)
}

/** The nodes that a fault of this kind can happen to. */
export const nodesFor = ({ of }: NewFault, { setup }: Picture): readonly string[] => {
  const { clients, jobs } = setup.nodes
  const servers = setup.nodes.servers.flatMap(({ nodes }) => nodes)
  return of === 'clients' ? clients : of === 'servers' ? servers : [...clients, ...servers, ...jobs]
}

/** A new fault of a node: at this time, or else at a moment at which it matters. */
export const newFault = (
  kind: NewFault,
  node: string,
  picture: Picture,
  at = momentOf(picture, node),
): Fault => {
  const { nodes, lock, due } = picture.setup
  const isClient = nodes.clients.includes(node)
  const servers = nodes.servers.flatMap((group) => group.nodes)
  const needed = servers.length === 0 ? nodes.stores : servers
  return kind.make({
    node,
    at,
    leaseMs: Math.min(lock.leaseMs ?? LEASE_FOR_EVER_MS, due?.everyMs ?? Infinity),
    others: isClient ? needed : [...nodes.clients, ...servers].filter((name) => name !== node),
    isClient,
    stores: picture.operations.some(({ client }) => client === node) ? nodes.stores : [],
  })
}
