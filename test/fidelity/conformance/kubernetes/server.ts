/** Plays sequences on a real API server, with the requests that client-go's LeaseLock sends. */

import type { Lease, LeaseRecord } from '../../../../algorithms/kubernetes/kubernetes-api.ts'
import type { RealServer } from '../comparison.ts'
import { startApiServer } from './process.ts'
import type { ApiServer, Response } from './process.ts'
import { Answers, recordOf } from './recording.ts'
import type { Recording, Request } from './recording.ts'
import { requestOf } from './requests.ts'
import type { Sequence } from './steps.ts'

/** coordination.k8s.io/v1 Lease. */
interface LeaseObject {
  readonly metadata: { readonly name: string; readonly resourceVersion?: string }
  readonly spec: {
    readonly holderIdentity: string
    readonly leaseDurationSeconds: number
    readonly acquireTime: string
    readonly renewTime: string
    readonly leaseTransitions: number
  }
}

const LEASES = '/apis/coordination.k8s.io/v1/namespaces/default/leases'

/** The reasons of a Status, in the words of the model. */
const REFUSALS: Readonly<Record<string, string>> = {
  '404 NotFound': 'not-found',
  '409 AlreadyExists': 'already-exists',
  '409 Conflict': 'conflict',
  '422 Invalid': 'invalid',
}

/** metav1.MicroTime has six decimals. */
const microTimeOf = (ms: number): string =>
  new Date(ms).toISOString().replace('Z', `${String((ms % 1) * 1_000).padStart(3, '0')}Z`)

const msOf = (microTime: string): number =>
  Date.parse(microTime) + Number(microTime.slice(-4, -1)) / 1_000

const specOf = (record: LeaseRecord): LeaseObject['spec'] => ({
  holderIdentity: record.holderIdentity,
  leaseDurationSeconds: record.leaseDurationSeconds,
  acquireTime: microTimeOf(record.acquireTimeMs),
  renewTime: microTimeOf(record.renewTimeMs),
  leaseTransitions: record.leaderTransitions,
})

const leaseOf = ({ metadata, spec }: LeaseObject): Lease => ({
  record: {
    holderIdentity: spec.holderIdentity,
    leaseDurationSeconds: spec.leaseDurationSeconds,
    acquireTimeMs: msOf(spec.acquireTime),
    renewTimeMs: msOf(spec.renewTime),
    leaderTransitions: spec.leaseTransitions,
  },
  version: Number(metadata.resourceVersion),
})

/** An update sends the whole object back, with its resourceVersion and its UID. */
const send = async (
  server: ApiServer,
  name: string,
  request: Request,
  seen: LeaseObject | undefined,
): Promise<Response> => {
  const path = `${LEASES}/${name}`
  if (!('record' in request)) return server.ask(request.op.toUpperCase(), path)
  const spec = specOf(recordOf(request.record))
  return request.op === 'create'
    ? server.ask('POST', LEASES, { metadata: { name }, spec })
    : server.ask('PUT', path, { ...seen, spec })
}

/** @throws if the server itself has failed, which says nothing about the model */
const refusalOf = ({ status, body }: Response): string => {
  const text = `${status} ${(body as { readonly reason?: string }).reason}`
  if (status === 429 || status >= 500) throw new Error(`kube-apiserver answered ${text}`)
  return REFUSALS[text] ?? text
}

const play = async (server: ApiServer, name: string, sequence: Sequence): Promise<Recording> => {
  const recording: Recording[number][] = []
  const answers = new Answers()
  const objects = new Map<number, LeaseObject>()
  for (const [index, step] of sequence.entries()) {
    const seen = objects.get(step.client)
    const request = requestOf(step, index, seen && leaseOf(seen).record)
    const response = await send(server, name, request, seen)
    let result: Lease | string = 'deleted'
    if (response.status >= 300) result = refusalOf(response)
    else if (request.op !== 'delete') {
      objects.set(step.client, response.body as LeaseObject)
      result = leaseOf(response.body as LeaseObject)
    }
    recording.push({ ...request, answer: answers.of(result) })
  }
  return recording
}

/** Starts the server. Each sequence has a Lease of its own. */
export const start = async (): Promise<RealServer<Sequence, Recording>> => {
  const server = await startApiServer()
  let leases = 0
  return {
    play: async (sequence) => play(server, `lease-${++leases}`, sequence),
    end: async () => server.end(),
  }
}
