/** Asynchronous replication: roles, acknowledgements, resynchronisation, promotion. */

import type { Outbox } from '../service.ts'
import { catchUp } from './durable-log.ts'
import { KeySpace } from './key-space.ts'
import { assign, assignLibraries } from './keys.ts'
import { rewriteJournal } from './persistence.ts'
import { wake } from './lists.ts'
import { deliver } from './publish.ts'
import { isThere, newFollowers } from './replicas.ts'
import type { Change, RedisState } from './state.ts'
import { append, GET_ACKNOWLEDGEMENT, itemsAfter } from './stream.ts'
import type { PeerMessage, Replication, StreamItem } from './stream.ts'

/** Replicas acknowledge their offset once per second (replication.c, replicationCron). */
const ACKNOWLEDGE_EVERY_MS = 1000

/** How long Sentinel waits, at least, before it corrects the role of a restarted server (sentinel.c, `+convert-to-slave`). */
const CORRECTION_MS = 8000

const CLOSED: PeerMessage = { kind: 'closed' }
/** TCP retransmits the end of a connection after 200 ms, 400 ms and so on, and gives up after 102 s. */
const FIRST_RESEND_MS = 200
const LAST_RESEND_MS = 51_200

/** A group at its start: server 0 is the master, the others are connected to it. */
export const newReplication = (index: number, size: number, nowMs: number): Replication => ({
  role: index === 0 ? 'master' : 'replica',
  master: 0,
  history: 'first',
  formerHistory: '',
  formerOffset: 0,
  offset: 0,
  backlog: [],
  sentOffset: 0,
  sendAtMs: Infinity,
  wantsAcknowledgement: false,
  followers: newFollowers(size, index === 0, nowMs),
  lastOffset: new Map(),
  acknowledgeAtMs: index === 0 ? Infinity : nowMs,
  left: undefined,
  correction: undefined,
  replacedBy: undefined,
  inherited: undefined,
})

/** A new, unique replication ID. The real one is random. */
const newHistory = ({ index, clockMs }: RedisState): string => `${index} at ${clockMs}`

/** The connection to a replica ended. */
export const disconnectReplica = ({ replication }: RedisState, from: number): void => {
  const replica = replication?.followers[from]
  if (replica !== undefined) replica.isConnected = false
}

/** Sends the new items to the replicas. */
const send = (state: RedisState, replication: Replication, out: Outbox): void => {
  if (replication.wantsAcknowledgement) append(replication, GET_ACKNOWLEDGEMENT)
  const { history, sentOffset: from } = replication
  replication.sentOffset = replication.offset
  replication.sendAtMs = Infinity
  replication.wantsAcknowledgement = false
  const items = itemsAfter(replication, from) ?? []
  const message: PeerMessage = { kind: 'stream', after: history, history, from, items }
  replication.followers.forEach((each, index) => {
    if (index !== state.index && isThere(each, state.clockMs)) out.peer(index, message)
  })
}

const acknowledge = (
  replication: Replication,
  resumes: boolean,
  out: Outbox,
  isSynced = false,
): void => {
  const { history, offset } = replication
  out.peer(replication.master, {
    kind: 'acknowledge',
    history,
    offset,
    resumes,
    ...(isSynced && { isSynced }),
  })
}

/** Closes the connection to a master. A cut link delays this, but not forever. */
const leave = (
  state: RedisState,
  replication: Replication,
  master: number,
  waitMs: number,
  out: Outbox,
): void => {
  out.peer(master, CLOSED)
  const again = { master, againAtMs: state.clockMs + waitMs, waitMs: waitMs * 2 }
  replication.left = waitMs > LAST_RESEND_MS ? undefined : again
}

const nextAcknowledgementMs = ({ clockMs }: RedisState): number =>
  (Math.floor(clockMs / ACKNOWLEDGE_EVERY_MS) + 1) * ACKNOWLEDGE_EVERY_MS

/** Sends everything that is due. Called at the end of every input. */
export const pump = (state: RedisState, out: Outbox): void => {
  const { replication } = state
  if (replication === undefined) return
  const { left } = replication
  if (left !== undefined && left.againAtMs <= state.clockMs) {
    leave(state, replication, left.master, left.waitMs, out)
  }
  if (replication.role === 'replica') {
    const nextMs = nextAcknowledgementMs(state)
    const isSynced = state.options.persistence === 'everysec' && state.unsynced.length === 0
    if (replication.acknowledgeAtMs <= state.clockMs) acknowledge(replication, false, out, isSynced)
    // A clock that was set back must not silence the replica until it has caught up.
    else if (replication.acknowledgeAtMs <= nextMs) return
    replication.acknowledgeAtMs = nextMs
    return
  }
  if (replication.sentOffset === replication.offset && !replication.wantsAcknowledgement) return
  const latestMs = state.clockMs + state.options.replicationDelayMs
  if (replication.sendAtMs > latestMs) replication.sendAtMs = latestMs
  if (replication.sendAtMs <= state.clockMs) send(state, replication, out)
}

/** PSYNC: the missing items if the replica has the same history and the backlog reaches back far enough, else a full copy. */
const resynchronise = (
  state: RedisState,
  replication: Replication,
  to: number,
  after: string,
  from: number,
  out: Outbox,
): void => {
  const { history, formerHistory, formerOffset, sentOffset } = replication
  const isOurs = after === history || (after === formerHistory && from <= formerOffset)
  const items = isOurs ? itemsAfter(replication, from) : undefined
  if (items !== undefined) {
    out.peer(to, { kind: 'stream', after, history, from, items })
    return
  }
  const entries: Change[] = state.keys.all().map(([key, entry]) => ({ key, entry }))
  const { libraries } = state.keys
  if (libraries.length > 0) entries.push({ libraries })
  out.peer(to, { kind: 'copy', history, offset: sentOffset, entries })
}

const receiveAcknowledgement = (
  state: RedisState,
  replication: Replication,
  from: number,
  { history, offset, resumes, isSynced }: Extract<PeerMessage, { kind: 'acknowledge' }>,
  out: Outbox,
): void => {
  const replica = replication.followers[from]
  if (replica === undefined) return
  const isCurrent = history === replication.history && offset <= replication.offset
  const isWhole = isCurrent && offset >= replica.sentWhenHeard && isThere(replica, state.clockMs)
  replica.isConnected = true
  replica.heardAtMs = state.clockMs
  replica.sentWhenHeard = replication.sentOffset
  replica.acknowledged = isCurrent ? offset : -1
  if (isSynced === true) replica.synced = replica.acknowledged
  if (resumes || !isWhole) resynchronise(state, replication, from, history, offset, out)
}

/** Takes over a key from the master. Clients of a replica can wait for it with XREAD. */
const copyKey = (state: RedisState, change: Change): void => {
  if ('libraries' in change) return assignLibraries(state, change.libraries)
  const { key, entry } = change
  assign(state, key, entry)
  wake(state, key)
}

const receiveItem = (
  state: RedisState,
  replication: Replication,
  item: StreamItem,
  out: Outbox,
): void => {
  if (item === GET_ACKNOWLEDGEMENT) acknowledge(replication, false, out)
  else if ('channel' in item) deliver(state, item.channel, item.message, out)
  else copyKey(state, item)
  append(replication, item)
}

/** A replica that changes to another history closes the connections of its own replicas, if it has any. */
const changeHistory = (state: RedisState, replication: Replication, history: string): void => {
  if (history === replication.history) return
  replication.history = history
  replication.followers = newFollowers(state.size, false, state.clockMs)
}

const receiveCopy = (
  state: RedisState,
  replication: Replication,
  { history, offset, entries }: Extract<PeerMessage, { kind: 'copy' }>,
  out: Outbox,
): void => {
  state.keys = new KeySpace()
  state.firstExpiryMs = Infinity
  for (const change of entries) copyKey(state, change)
  rewriteJournal(state)
  state.changes++
  changeHistory(state, replication, history)
  replication.offset = offset
  replication.backlog = []
  acknowledge(replication, false, out)
}

/** Handles a message of another server of the group. */
export const receiveFromPeer = (
  state: RedisState,
  from: number,
  message: PeerMessage,
  out: Outbox,
): void => {
  const { replication } = state
  if (replication === undefined) return
  if (message.kind === 'closed') return disconnectReplica(state, from)
  if (message.kind === 'acknowledge') {
    if (replication.role === 'master') {
      receiveAcknowledgement(state, replication, from, message, out)
    }
    return
  }
  // Data for a connection that this server has closed: the sender gets a reset.
  if (replication.role === 'master' || from !== replication.master) return out.peer(from, CLOSED)
  if (message.kind === 'copy') return receiveCopy(state, replication, message, out)
  if (message.after !== replication.history || message.from > replication.offset) {
    return acknowledge(replication, true, out)
  }
  changeHistory(state, replication, message.history)
  const news = message.items.slice(replication.offset - message.from)
  for (const item of news) receiveItem(state, replication, item, out)
}

/** REPLICAOF NO ONE, as sent by Sentinel: this server's data are now the valid ones, however old they are. */
export const promote = (state: RedisState, replication: Replication, out: Outbox): void => {
  leave(state, replication, replication.master, FIRST_RESEND_MS, out)
  replication.role = 'master'
  replication.master = state.index
  replication.formerHistory = replication.history
  replication.formerOffset = replication.offset
  replication.history = newHistory(state)
  replication.sentOffset = replication.offset
  replication.acknowledgeAtMs = Infinity
  replication.correction = undefined
  replication.followers = newFollowers(state.size, false, state.clockMs)
  state.firstExpiryMs = NaN
  catchUp(state, replication)
}

/**
 * REPLICAOF `leader`. A former master keeps its data until the new one has sent its own (`replica-serve-stale-data`), but no longer grants
 * locks.
 */
export const follow = (
  state: RedisState,
  replication: Replication,
  leader: number,
  out: Outbox,
): void => {
  replication.correction = undefined
  replication.replacedBy = undefined
  if (replication.role === 'replica') {
    if (replication.master === leader) return
    leave(state, replication, replication.master, FIRST_RESEND_MS, out)
  }
  if (replication.left?.master === leader) replication.left = undefined
  replication.role = 'replica'
  replication.master = leader
  replication.sendAtMs = Infinity
  replication.wantsAcknowledgement = false
  acknowledge(replication, true, out)
}

/** The process crashed: its state of the replication stream is lost. Its role is in its configuration file. */
export const forgetStream = (state: RedisState, replication: Replication): void => {
  replication.history = ''
  replication.formerHistory = ''
  replication.offset = 0
  replication.sentOffset = 0
  replication.backlog = []
  replication.sendAtMs = Infinity
  replication.wantsAcknowledgement = false
  replication.left = undefined
  replication.followers = newFollowers(state.size, false, state.clockMs)
  replication.lastOffset.clear()
  replication.acknowledgeAtMs = Infinity
}

/**
 * After a restart a replica requests a full copy from its master. So do the replicas of a restarted master, which get an empty one if it
 * had no persistence (docs/management/replication.md warns of exactly this). `leader` is the master that Sentinel knows: it corrects a
 * server with another role, but only after a while.
 */
export const rejoin = (
  state: RedisState,
  replication: Replication,
  leader: number | undefined,
  out: Outbox,
): void => {
  if (replication.role === 'replica') {
    acknowledge(replication, true, out)
    // Its master may be down, too, so it keeps trying.
    replication.acknowledgeAtMs = nextAcknowledgementMs(state)
  } else replication.history = newHistory(state)
  if (leader === undefined || leader === replication.master) return
  replication.correction = { leader, atMs: state.clockMs + CORRECTION_MS }
}
