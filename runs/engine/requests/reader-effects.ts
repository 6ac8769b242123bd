/** Adds to each request of a read/write lock who had it on its server before and after. */

import type { TraceEvent } from '#sim'
import type { LockState, TracedRequest } from './traced-requests.ts'

/** `before` and `after` are the grant of its own hold, or else that of another. A release leaves none, even if other readers stay. */
export const followReaders = (requests: ReadonlyMap<number, TracedRequest>) => {
  const grants = new Map<string, Map<string, LockState>>()
  const handling = new Map<string, { request: TracedRequest | undefined; atMs: number }>()
  const note = (request: TracedRequest, when: 'before' | 'after'): void => {
    const all = [...(grants.get(request.to)?.values() ?? [])]
    const isStanding = ({ hold }: LockState) => hold === request.before?.hold
    const hasLeft = when === 'after' && request.before?.hold === request.hold
    request[when] =
      all.find(({ hold }) => hold === request.hold) ??
      (hasLeft ? undefined : (all.find(isStanding) ?? all.at(-1)))
    const clients = all.map(({ client }) => client).join(', ')
    request.permits = { ...request.permits, [when]: clients ? `held by ${clients}` : 'free' }
  }
  return (event: TraceEvent): void => {
    const { kind, node, atMs } = event
    if (kind === 'request-arrived' || kind === 'reply-sent') {
      const request = requests.get(event.message)
      handling.set(node, { request, atMs })
      if (request !== undefined && kind === 'request-arrived') note(request, 'before')
      else if (request?.permits !== undefined) request.handledMs = atMs
    } else if (kind === 'server-granted')
      grants.set(node, new Map(grants.get(node)).set(event.hold, event))
    else if (kind === 'server-revoked') grants.get(node)?.delete(event.hold)
    else return
    const { request, atMs: sinceMs } = handling.get(node) ?? {}
    if (request?.permits !== undefined && sinceMs === atMs) note(request, 'after')
  }
}
