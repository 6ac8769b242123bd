/** Adds to each request of a semaphore who had permits before and after it. */

import type { TraceEvent } from '#sim'
import type { LockState, TracedRequest } from './traced-requests.ts'

/** `before` and `after` of a request are about the permit of its own hold. */
export const followPermits = (requests: ReadonlyMap<number, TracedRequest>, leaseMs: number) => {
  const permits = new Map<string, LockState>()
  let handled: { readonly request: TracedRequest | undefined; readonly atMs: number } | undefined
  const note = (request: TracedRequest, when: 'before' | 'after'): void => {
    request[when] = permits.get(request.hold)
    const clients = [...permits.values()].map(({ client }) => client).join(', ')
    request.permits = { ...request.permits, [when]: clients ? `held by ${clients}` : 'free' }
  }
  return (event: TraceEvent): void => {
    const { kind, atMs } = event
    if (kind === 'request-arrived' || kind === 'reply-sent') {
      const request = requests.get(event.message)
      handled = { request, atMs }
      if (request !== undefined && kind === 'request-arrived') note(request, 'before')
      else if (request?.permits !== undefined) request.handledMs = atMs
    } else if (kind === 'service-granted' || kind === 'service-renewed') {
      permits.set(event.hold, { client: event.client, hold: event.hold, untilMs: atMs + leaseMs })
    } else if (kind === 'service-revoked') permits.delete(event.hold)
    else return
    if (handled?.request?.permits !== undefined && handled.atMs === atMs)
      note(handled.request, 'after')
  }
}
