/** The lanes of a chart, from top to bottom: the lock, servers, clients, the data. */

import { keysShown } from '../../../explain/story/picture/job-spans.ts'
import { SHORT_WINDOW_MS } from '../../../explain/story/picture/scale.ts'
import { nodesShown, serversShown } from '../../../explain/story/picture/shown-nodes.ts'
import type { Picture } from '../../../explain/story/picture/picture.ts'

/** What a chart shows. */
export interface ChartView {
  readonly fromMs: number
  readonly toMs: number
  readonly clocks: boolean
}

export interface Lane {
  readonly kind: 'lock' | 'server' | 'client' | 'participant' | 'data' | 'key' | 'invariant'
  /** The node, or the name of the lane. */
  readonly name: string
  readonly top: number
  readonly height: number
}

/** Whether a lane is that of a node, which has a clock and can get faults. */
export const isOfNode = ({ kind }: Lane): boolean =>
  kind === 'client' || kind === 'server' || kind === 'participant'

/** Where everything is. */
export interface Layout {
  readonly lanes: readonly Lane[]
  /** Clients without a lane, because there are too many. */
  readonly clientsLeftOut: number
  readonly isNarrow: boolean
  /** Whether single messages and fractions of a ms matter. */
  readonly isShort: boolean
  /** The first and the last pixel of the time axis. */
  readonly left: number
  readonly right: number
  /** The bottom of the last lane. */
  readonly bottom: number
}

/** On a page narrower than this, names are above the lanes. */
const NARROW = 640
const CLIENTS_MAX = 8
/** With more clients than this, lanes are lower. */
const CROWDED = 3

const KEYS_MAX = 4

/** The lines below the lane of a client for the texts of its requests, and the height of each. */
export const labelLinesOf = ({ setup }: Picture): number =>
  setup.nodes.clients.length > CROWDED ? 3 : 4
export const LABEL_HEIGHT = 14

/** Whether a server takes part in the violation, or had granted the lock in a run in which another one took over. */
const isInvolved = ({ moments, votes, disturbances }: Picture, server: string): boolean =>
  moments.some(({ isClash, node }) => isClash && node === server) ||
  (disturbances.some(({ kind }) => kind === 'promoted') &&
    votes.some((vote) => vote.server === server))

/** The layout of a chart of this width. */
export const layoutOf = (picture: Picture, view: ChartView, width: number): Layout => {
  const isNarrow = width < NARROW
  const isLock = picture.about === 'lock'
  const lanes: Lane[] = []
  const name = isNarrow ? 20 : 0
  // The sign of a crash is higher than its lane.
  let top = isLock && !picture.setup.lock.peers ? 6 : 14
  const add = (kind: Lane['kind'], lane: string, height: number, gap: number): void => {
    top += name
    lanes.push({ kind, name: lane, top, height })
    top += height + gap
  }
  // Peers have no servers that grant the lock.
  if (isLock && !picture.setup.lock.peers)
    add('lock', 'lock', isNarrow ? 38 : 48, isNarrow ? 12 : 24)
  const { operation } = picture
  for (const key of operation ? keysShown(operation, KEYS_MAX) : []) add('key', key, 20, 16)
  if (isLock || operation) {
    const servers = serversShown(
      picture,
      (name) => view.clocks || hasOwnTime(picture, name) || isInvolved(picture, name),
    )
    for (const server of servers) {
      const hasClock = view.clocks || hasOwnTime(picture, server)
      add('server', server, 16, (hasClock ? 14 : 0) + 8)
    }
    if (servers.length > 0) top += isNarrow ? 0 : 8
  }
  const clients = nodesShown(picture.setup.nodes.clients, picture, CLIENTS_MAX)
  const isCrowded = clients.length > CROWDED
  for (const client of clients) {
    const hasClock = view.clocks || hasOwnTime(picture, client)
    // On a narrow page, "two at once" has a line of its own above the next name.
    const gap = isNarrow ? (isLock && client !== clients.at(-1) ? 28 : 14) : isCrowded ? 14 : 36
    if (operation)
      add('client', client, 24, 22 + LABEL_HEIGHT * (labelLinesOf(picture) + Number(hasClock)))
    else add('client', client, isNarrow || isCrowded ? 36 : 48, gap + (hasClock ? 14 : 0))
  }
  if (operation) add('invariant', 'invariant', 32, 0)
  else if (!isLock) {
    for (const node of picture.setup.nodes.servers.flatMap(({ nodes }) => nodes)) {
      add('participant', node, isNarrow ? 30 : 36, 16)
    }
  } else add('data', 'data', 32, 0)
  const last = lanes.at(-1) as Lane
  return {
    lanes,
    clientsLeftOut: picture.setup.nodes.clients.length - clients.length,
    isNarrow,
    isShort: view.toMs - view.fromMs <= SHORT_WINDOW_MS,
    left: isNarrow ? 2 : 118,
    right: width - (isNarrow ? 4 : 16),
    bottom: last.top + last.height,
  }
}

/** Whether the wall clock of a node was wrong or changed. It is then always shown. */
export const hasOwnTime = ({ plan, disturbances }: Picture, node: string): boolean =>
  plan.clocks?.[node] !== undefined ||
  disturbances.some((one) => one.kind === 'clock' && one.node === node)
