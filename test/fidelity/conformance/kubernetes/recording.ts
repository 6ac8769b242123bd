/** A recording of requests for one Lease, with answers in a form that the real server and the model share. */

import type { Lease, LeaseRecord } from '../../../../algorithms/kubernetes/kubernetes-api.ts'

/** A record as a list, which keeps recordings small. */
export type Fields = readonly [
  holderIdentity: string,
  leaseDurationSeconds: number,
  acquireTimeMs: number,
  renewTimeMs: number,
  leaderTransitions: number,
]

export const fieldsOf = (record: LeaseRecord): Fields => [
  record.holderIdentity,
  record.leaseDurationSeconds,
  record.acquireTimeMs,
  record.renewTimeMs,
  record.leaderTransitions,
]

export const recordOf = (fields: Fields): LeaseRecord => ({
  holderIdentity: fields[0],
  leaseDurationSeconds: fields[1],
  acquireTimeMs: fields[2],
  renewTimeMs: fields[3],
  leaderTransitions: fields[4],
})

/** A request. An update carries the version that its client saw last. */
export type Request =
  | { readonly client: number; readonly op: 'get' | 'delete' }
  | { readonly client: number; readonly op: 'create' | 'update'; readonly record: Fields }

/** The object, `deleted`, or why the request was refused. */
export type Answer =
  | { readonly record: Fields; readonly version: number }
  | 'deleted'
  | { readonly error: string }

export type Recording = readonly (Request & { readonly answer: Answer })[]

/** Makes the answers of one sequence. The real server also writes other objects, so only the order of versions counts. */
export class Answers {
  private readonly versions = new Set<number>()

  /** The version in the answer is the number of lower ones that were answered before. */
  of(result: Lease | string): Answer {
    if (typeof result === 'string') return result === 'deleted' ? result : { error: result }
    const lower = [...this.versions].filter((version) => version < result.version)
    this.versions.add(result.version)
    return { record: fieldsOf(result.record), version: lower.length }
  }
}
