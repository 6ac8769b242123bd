/** How a fault is aimed at a request, and the errors that the request can get. */

import { isRealCode } from '#algorithms'
import { cancellableIn, isRead, isUnlock } from '../../../engine/requests/traced-requests.ts'
import type { TracedRequest } from '../../../engine/requests/traced-requests.ts'
import { AIMED, refusedWith } from '../../../engine/workloads/aimed-faults.ts'
import type { FaultAim } from '../../../engine/workloads/aimed-faults.ts'
import type { HoldSite, RequestSite } from '../search/sites.ts'
import { errorsOf, inject } from './move.ts'
import type { ParentRun, SceneEdit } from './move.ts'

/** When a fault begins, in ms after the request is sent. A message takes 1 ms. */
export const [UNSENT, UNDER_WAY, EXECUTED, ANSWERED] = [-0.125, 0.5, 1.5, 2.5]

/** It hits all servers that get this kind of request in the call, also if they are asked in turn. */
export const aimAt = (site: RequestSite, afterMs: number, forMs = 0): FaultAim => {
  const alike = site.attempt.requests.filter(({ kind }) => kind === site.kind)
  const servers = [...new Set(alike.flatMap(({ sent }) => sent.map(({ to }) => to)))]
  return { client: site.attempt.client, servers, at: Math.max(0, site.atMs + afterMs), forMs }
}

const redisErrors = (request: TracedRequest): readonly string[] => {
  if (isRead(request)) return ['LOADING']
  return request.shape.startsWith('evalsha ') ? ['MISCONF', 'NOSCRIPT'] : ['MISCONF']
}

const sqlErrors = (
  request: TracedRequest,
  ofAttempt: readonly TracedRequest[],
): readonly string[] => {
  if (isUnlock(request)) return ['57014']
  const canCancel = cancellableIn(request).length > 0
  if (!canCancel && !/^(?:query \s*)?(?:commit|end)\b/i.test(request.shape)) return []
  const hasSnapshot = ofAttempt.some((one) =>
    /serializable|repeatable read/i.test(`${one.shape} ${Object(one.body).isolation}`),
  )
  return [...(canCancel ? ['57014'] : []), ...(hasSnapshot ? ['40001'] : [])]
}

/** The errors with which a healthy server can refuse this request. A user's service may give any of its own. */
export const errorsAt = (
  request: TracedRequest,
  parent: ParentRun,
  ofAttempt: readonly TracedRequest[] = [],
): readonly string[] => {
  // In a failover, the servers have other names.
  const nodeName = request.to.replace(/-\d+$/, '')
  const group = parent.setup.groups.find(({ definition }) => definition.nodeName === nodeName)
  const possible = group === undefined ? [] : errorsOf(parent, group)
  if (possible.length === 0) return []
  if (group?.service === 'redis') return redisErrors(request)
  return group?.service === 'sql' ? sqlErrors(request, ofAttempt) : possible
}

export const errorsFor = ({ sent: [request], attempt }: RequestSite, parent: ParentRun) =>
  errorsAt(
    request,
    parent,
    attempt.requests.flatMap(({ sent }) => sent),
  )

/** The release of a hold gets an error, whenever it begins; undefined if none of its requests can get one. */
export const failedRelease = ({ client, requests }: HoldSite, parent: ParentRun) => {
  const at = { node: client, event: 'releasing' } as const
  for (const site of requests.filter(({ phase }) => phase === 'release')) {
    const [error] = errorsFor(site, parent)
    if (error !== undefined) return inject(refusedWith(error, { ...aimAt(site, 0), at }))
  }
  return undefined
}

/** A way in which a request fails, so much later than at its site. */
export type RequestFailure = (laterMs?: number) => SceneEdit

/** The mildest ways in which a request can fail. The libraries of real code hide a lost request by sending it again, so an error takes its place. */
export const failuresOf = (site: RequestSite, parent: ParentRun): readonly RequestFailure[] => {
  const lost: RequestFailure = (laterMs = 0) => inject(AIMED.lost(aimAt(site, UNSENT + laterMs)))
  const [error] = errorsFor(site, parent)
  if (error === undefined) return [lost]
  const refused: RequestFailure = (laterMs = 0) =>
    inject(refusedWith(error, aimAt(site, UNDER_WAY + laterMs)))
  return isRealCode(parent.setup.algorithm) ? [refused] : [lost, refused]
}
