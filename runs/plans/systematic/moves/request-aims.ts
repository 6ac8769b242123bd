/** How a fault is aimed at a request, and the errors that the request can get. */

import { isRealCode } from '#algorithms'
import { isRead } from '../../../engine/requests/traced-requests.ts'
import type { TracedRequest } from '../../../engine/requests/traced-requests.ts'
import { AIMED, refusedWith } from '../../../engine/workloads/aimed-faults.ts'
import type { FaultAim } from '../../../engine/workloads/aimed-faults.ts'
import type { RequestSite } from '../search/sites.ts'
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
  { shape }: TracedRequest,
  ofAttempt: readonly TracedRequest[],
): readonly string[] => {
  const statement = shape.replace(/^query \s*/, '')
  // These never wait, so no timeout cancels them.
  if (/^(?:begin|start|rollback|set|autocommit)\b|advisory.unlock/i.test(statement)) return []
  const hasSnapshot = ofAttempt.some((one) =>
    /serializable|repeatable read/i.test(`${one.shape} ${Object(one.body).isolation}`),
  )
  return [
    ...(/^(?:commit|end)\b/i.test(statement) ? [] : ['57014']),
    ...(hasSnapshot ? ['40001'] : []),
  ]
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
