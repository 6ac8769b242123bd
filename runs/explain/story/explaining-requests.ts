/** The requests whose replies explain an event: those that changed the grant of another hold, left a grant behind, or failed to renew it. */

import type { GuaranteeName } from '#checkers'
import type { FactOf, TraceEvent } from '#sim'
import { isScript, isUpkeep } from '../../engine/requests/message-rows.ts'

/** For an event, the requests that explain it. All by their index in the trace. */
export type ExplainingRequests = ReadonlyMap<number, readonly number[]>

/** The requests of one client to the servers of the lock: for the number of each, its index in the trace. */
const requestsOf = (events: readonly TraceEvent[], client: string): ReadonlyMap<number, number> => {
  const requests = new Map<number, number>()
  for (const [index, event] of events.entries()) {
    if (event.kind !== 'request-sent' || event.node !== client) continue
    if (event.to !== 'store' && !isUpkeep(event.body)) requests.set(event.message, index)
  }
  return requests
}

/** The last of these requests that has an event of one of these kinds before the index `end`. */
const lastRequestWith = (
  kinds: readonly TraceEvent['kind'][],
  events: readonly TraceEvent[],
  requests: ReadonlyMap<number, number>,
  end: number,
): number | undefined => {
  for (let index = end - 1; index >= 0; index--) {
    const event = events[index] as TraceEvent
    if (kinds.includes(event.kind) && 'message' in event && requests.has(event.message))
      return requests.get(event.message)
  }
  return undefined
}

/**
 * The first request of the release or the failed attempt that left this grant behind, and the last one that it waited for. Those in between
 * are left out: a trace does not tell them from background requests of the same client.
 */
const requestsThatLeft = (
  events: readonly TraceEvent[],
  client: string,
  hold: string,
): readonly number[] => {
  const indexOf = (kind: TraceEvent['kind']): number =>
    events.findIndex((event) => event.kind === kind && 'hold' in event && event.hold === hold)
  const denied = indexOf('denied')
  const [begin, returned] =
    denied >= 0 ? [indexOf('acquiring'), denied] : [indexOf('releasing'), indexOf('released')]
  if (begin < 0) return []
  const crashed = events.findIndex(
    ({ kind, node }, index) => index > begin && kind === 'crashed' && node === client,
  )
  const end = returned >= 0 ? returned : crashed >= 0 ? crashed : events.length
  // A release that does not wait for its reply may return before its request is sent, in the same instant.
  const endMs = events[end]?.atMs ?? Infinity
  const own = new Map(
    [...requestsOf(events, client)].filter(
      ([, index]) => index > begin && (events[index] as TraceEvent).atMs <= endMs,
    ),
  )
  const [first] = own.values()
  const last = lastRequestWith(['reply-arrived', 'timed-out'], events, own, end)
  return [...new Set([first, last])].filter((index) => index !== undefined)
}

/** The last script of a client that ended with an error, since the grant that expired at the index `end` began or was renewed. */
const failedScriptBefore = (
  events: readonly TraceEvent[],
  end: number,
  { client, hold }: FactOf<'service-revoked'>,
): readonly number[] => {
  for (let index = end - 1; index >= 0; index--) {
    const event = events[index] as TraceEvent
    if (
      (event.kind === 'service-granted' || event.kind === 'service-renewed') &&
      event.hold === hold
    )
      break
    if (event.kind !== 'reply-sent' || (event.body as { ok?: boolean } | null)?.ok !== false)
      continue
    const sent = events.findLastIndex(
      (one) =>
        one.kind === 'request-sent' &&
        one.message === event.message &&
        one.node === client &&
        isScript(one.body),
    )
    if (sent >= 0) return [sent]
  }
  return []
}

/** The explaining requests of a run. `clashing` are the events that show a violation of a guarantee. */
export const explainingRequestsOf = (
  events: readonly TraceEvent[],
  clashing: (guarantee: GuaranteeName) => readonly number[],
): ExplainingRequests => {
  const blocking = clashing('deadlock-freedom')
  const harmful = clashing('ownership')
  const explaining = new Map<number, readonly number[]>()
  const byClient = new Map<string, ReadonlyMap<number, number>>()
  /** What one hold does to another again and again is explained once. */
  const explained = new Set<string>()
  for (const [index, event] of events.entries()) {
    if (event.kind === 'service-granted' && blocking.includes(index))
      explaining.set(index, requestsThatLeft(events, event.client, event.hold))
    if (event.kind === 'service-revoked' && event.cause === 'expired') {
      const failed = failedScriptBefore(events, index, event)
      if (failed.length > 0) explaining.set(index, failed)
    }
    if (!('by' in event && 'hold' in event) || event.by === undefined) continue
    const { client, hold } = event.by
    // A client may end an earlier hold of its own.
    if (client === event.client && !harmful.includes(index)) continue
    const change = `${event.kind} ${event.hold} ${hold}`
    if (explained.has(change)) continue
    explained.add(change)
    const requests = byClient.get(client) ?? requestsOf(events, client)
    byClient.set(client, requests)
    // A server states a change in the step in which the request arrives or, after replication, is answered.
    const request = lastRequestWith(['request-arrived', 'reply-sent'], events, requests, index)
    if (request !== undefined) explaining.set(index, [request])
  }
  return explaining
}
