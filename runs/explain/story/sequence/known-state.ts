/** The state that a trace shows by itself: what clients believe, their clocks, and to whom the servers grant the lock. */

import { numeral } from '#checkers'
import { listOf } from '#sim'
import type { TraceEvent } from '#sim'
import { given } from '../../../engine/plan/defaults.ts'
import { shortTime } from '../../../engine/plan/time-words.ts'
import { startBoard, stateAt } from '../board.ts'
import type { Snapshot } from '../board.ts'
import type { StoryInput } from '../story.ts'
import type { Drafts } from './drafts.ts'
import type { LaneMark, StateEntry } from './sequence-data.ts'
import { ALL_SERVERS, BELIEF } from './state-at.ts'

type Entry = Omit<StateEntry, 'lane'>

/** What a client believes or does after an event; undefined if that stays. */
const beliefAfter = (event: TraceEvent): string | undefined => {
  switch (event.kind) {
    case 'granted':
      return `believes that it holds the lock${event.shared === true ? ' as a reader' : ''}${event.token === undefined ? '' : `, token ${event.token}`}`
    case 'lost':
      return 'knows that the lock may be lost'
    case 'releasing':
      return 'releases the lock'
    case 'released':
      return 'has released the lock'
    case 'withdrew':
      return 'no longer asks for the lock'
    case 'crashed':
      return ''
    case 'transaction-began':
      return `coordinates ${event.hold}`
    case 'transaction-ended':
      return `has reported ${event.hold} as ${event.outcome}`
    case 'job-began':
      return `runs job ${event.n}`
    case 'job-ended':
      return `job ${event.n} has ${event.outcome === 'ok' ? 'returned' : 'thrown'} ${event.text}`.trim()
    default:
      return undefined
  }
}

const entriesOf = (event: TraceEvent): readonly Entry[] => {
  switch (event.kind) {
    case 'granted': {
      const { validUntilMs = Infinity, validityClock = 'wall' } = event
      const value = `valid until ${numeral(validUntilMs)} ms by its ${validityClock} clock`
      return [
        { name: 'its lease', ...(validUntilMs < Infinity && { value }) },
        { name: 'has read' },
      ]
    }
    case 'validity-ended':
      return [{ name: 'its lease', value: 'expired by its own clock' }]
    case 'read-returned':
      return [{ name: 'has read', value: String(event.value) }]
    case 'released':
    case 'crashed':
      return [{ name: 'its lease' }, { name: 'has read' }]
    case 'decided':
      return event.node === event.client
        ? [{ name: 'decision', value: `${event.decision} ${event.hold}` }]
        : []
    case 'clock-changed': {
      const { atMs, wallMs = atMs, driftPpm } = event
      return [{ name: 'its clock', value: '', clock: { atMs, aheadMs: wallMs - atMs, driftPpm } }]
    }
    default:
      return []
  }
}

/** In place of the data of a server. */
const serverEntriesOf = (event: TraceEvent): readonly Entry[] => {
  switch (event.kind) {
    case 'server-granted': {
      const expiresAtMs = event.untilMs === Infinity ? undefined : event.untilMs
      return [{ name: `grant to ${event.client}`, value: '', ...given({ expiresAtMs }) }]
    }
    case 'server-revoked':
      return [{ name: `grant to ${event.client}` }]
    case 'store-read':
    case 'store-written':
      return event.what === undefined ? [{ name: 'counter', value: String(event.value) }] : []
    case 'voted':
      return [{ name: `transaction ${event.hold}`, value: `voted ${event.vote}` }]
    case 'decided':
      return event.node === event.client
        ? []
        : [{ name: `transaction ${event.hold}`, value: `decided to ${event.decision}` }]
    default:
      return []
  }
}

/** The clocks of the clients, and those of other nodes that are wrong from the start. */
export const firstClocks = ({ plan, setup }: StoryInput, drafts: Drafts): readonly StateEntry[] => {
  const clients = setup.lock.peers || setup.lock.kind !== 'lock' ? [] : setup.nodes.clients
  return [...new Set([...clients, ...Object.keys(plan.clocks)])].map((node) => {
    const { offsetMs: aheadMs = 0, driftPpm = 0 } = plan.clocks[node] ?? {}
    return {
      lane: drafts.laneOf(node),
      name: 'its clock',
      value: '',
      clock: { atMs: 0, aheadMs, driftPpm },
    }
  })
}

/** Returns a function that takes each event after its step has been added. */
export const knownState = ({ plan, setup }: StoryInput, drafts: Drafts, hasServerData: boolean) => {
  const board = startBoard(plan)
  const waiting = new Set<string>()
  const marks = new Map<number, string>()
  let before: Snapshot = board.snapshot()

  const markLanes = (atMs: number): void => {
    for (const [lane, { node }] of drafts.lanes.entries()) {
      const { belief, health } = stateAt(before, node)
      const mark: LaneMark = {
        status: belief === 'none' ? (waiting.has(node) ? 'waits' : 'idle') : belief,
        health: health === 'gone' ? 'up' : health,
      }
      const key = `${mark.status} ${mark.health}`
      if (key !== (marks.get(lane) ?? 'idle up'))
        drafts.effectsOn(lane, atMs).marks.push([lane, mark])
      marks.set(lane, key)
    }
  }

  return (event: TraceEvent): void => {
    const { kind, node, atMs } = event
    // A server has no belief or lease that a crash could end.
    const isSilent = kind === 'crashed' && !setup.nodes.clients.includes(node)
    const waited = waiting.size
    const begins = kind === 'acquiring' && !waiting.has(node)
    const belief = begins ? `waits for the lock since ${shortTime(atMs)}` : beliefAfter(event)
    if (begins) waiting.add(node)
    else if (belief !== undefined || kind === 'finished') waiting.delete(node)
    const entries = [
      ...(belief === undefined ? [] : [{ name: BELIEF, ...(belief !== '' && { value: belief }) }]),
      ...entriesOf(event),
      ...(hasServerData ? [] : serverEntriesOf(event)),
    ]
    if (entries.length > 0 && !isSilent) {
      const lane = drafts.laneOf(node)
      drafts.effectsOn(lane, atMs).changes.push(...entries.map((one) => ({ lane, ...one })))
    }
    board.see(event)
    const now = board.snapshot()
    if (now === before && waited === waiting.size) return
    before = now
    markLanes(atMs)
    if (kind !== 'service-granted' && kind !== 'service-revoked') return
    const [owner] = now.granted
    const value = owner === undefined ? 'free' : `granted to ${listOf(now.granted)}`
    const entry = { lane: ALL_SERVERS, name: 'the lock', value, ...given({ owner }) }
    drafts.effectsOn(drafts.laneOf(node), atMs).changes.push(entry)
  }
}
