/** What reached the protected store, and what harm it did. */

import type { TraceEvent } from '#sim'
import { overwritesOf } from '../overwrites.ts'
import { grantsBehind } from './holds.ts'
import type { Grant } from './holds.ts'

/** An operation on the protected store. */
export interface Operation {
  readonly kind: 'read' | 'written' | 'refused'
  readonly atMs: number
  /** When the client sent it. */
  readonly sentMs: number
  readonly client: string
  readonly hold: string
  /** The value that was read or written. */
  readonly value?: number
  readonly token?: number
  /** The request, where real code sent one. */
  readonly what?: string
  /** The client whose write was overwritten without having been read. */
  readonly overwrites?: string
  /** Whether the servers had not granted the lock to this client at that time. */
  readonly isUnheld: boolean
}

type StoreEvent = Extract<TraceEvent, { kind: 'store-read' | 'store-written' | 'store-refused' }>

const isStoreEvent = (event: TraceEvent): event is StoreEvent =>
  event.kind === 'store-read' || event.kind === 'store-written' || event.kind === 'store-refused'

/** When each request that has arrived was sent, by the client and the time of its arrival. */
const sendingTimes = (events: readonly TraceEvent[]): ReadonlyMap<string, number> => {
  const sentMs = new Map<number, number>()
  const times = new Map<string, number>()
  for (const event of events) {
    if (event.kind === 'request-sent') sentMs.set(event.message, event.atMs)
    else if (event.kind === 'request-arrived') {
      const atMs = sentMs.get(event.message)
      if (atMs !== undefined) times.set(`${event.node} ${event.from} ${event.atMs}`, atMs)
    }
  }
  return times
}

/** The operations of a run on its store. `grants` are those of the servers. */
export const operationsOf = (
  events: readonly TraceEvent[],
  grants: readonly Grant[],
): readonly Operation[] => {
  const sent = sendingTimes(events)
  const grantsOfHold = grantsBehind(grants)
  // A lock that leaves nothing on its servers cannot be lost there.
  const isHeld = (client: string, hold: string, atMs: number): boolean =>
    grants.length === 0 ||
    grantsOfHold(client, hold).some(({ fromMs, toMs }) => fromMs <= atMs && atMs <= toMs)
  const overwrites = overwritesOf(events)
  return events.filter(isStoreEvent).map((event) => {
    const { kind, atMs, node, client, hold, token } = event
    const isWrite = kind === 'store-written'
    const overwritten = overwrites.get(event)
    return {
      kind: kind === 'store-read' ? 'read' : isWrite ? 'written' : 'refused',
      atMs,
      sentMs: sent.get(`${node} ${client} ${atMs}`) ?? atMs,
      client,
      hold,
      ...(kind === 'store-refused' ? {} : { value: event.value }),
      ...(token === undefined ? {} : { token }),
      ...('what' in event && event.what !== undefined ? { what: event.what } : {}),
      ...(overwritten === undefined ? {} : { overwrites: overwritten }),
      isUnheld: !isHeld(client, hold, atMs),
    }
  })
}

/** The protected counter: its value before the first write, and the one that all writes together should have given. */
export const counterOf = (
  operations: readonly Operation[],
): { readonly start: number; readonly expected: number } => {
  const first = operations.find(({ value }) => value !== undefined)
  const start = first?.kind === 'written' ? (first.value ?? 1) - 1 : (first?.value ?? 0)
  return { start, expected: start + operations.filter(({ kind }) => kind === 'written').length }
}
