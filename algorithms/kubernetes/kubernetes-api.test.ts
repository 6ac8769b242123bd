/** The writes of a Lease object that the API server does not pass on to etcd. */

import { describe, expect, it } from 'vitest'
import type { Process } from '#sim'
import { createLease, getLease, updateLease } from './kubernetes-api.ts'
import type { Api, Lease, LeaseRecord } from './kubernetes-api.ts'
import { playScene } from '../../test/support/helpers/scene.ts'

const KEY = 'lease'
const RECORD: LeaseRecord = {
  holderIdentity: 'a',
  leaseDurationSeconds: 15,
  acquireTimeMs: 0,
  renewTimeMs: 0,
  leaderTransitions: 0,
}
const RENEWED = { ...RECORD, renewTimeMs: 1 }
const WITHOUT_DURATION = { ...RECORD, leaseDurationSeconds: 0 }

type Request = (api: Api, created: Lease) => Process<Lease | string>

/** Creates the object, then sends requests. For each: why it was refused, or by how much the version has grown. */
const resultsOf = (...requests: readonly Request[]): readonly (number | string)[] => {
  const results: (number | string)[] = []
  playScene({ service: 'etcd', size: 1 }, function* (etcd) {
    const api = { etcd, timeoutMs: 5_000, deadlineMs: Infinity }
    const created = (yield* createLease(api, KEY, RECORD)) as Lease
    for (const request of requests) {
      const result = yield* request(api, created)
      results.push(typeof result === 'string' ? result : result.version - created.version)
    }
  })
  return results
}

const get: Request = (api) => getLease(api, KEY)
const update =
  (record: LeaseRecord): Request =>
  (api, created) =>
    updateLease(api, KEY, created, record)

describe('a Lease object', () => {
  it('keeps its version if an update changes nothing', () => {
    expect(resultsOf(update(RECORD), get, update(RENEWED))).toEqual([0, 0, 1])
  })

  it('cannot have a duration of 0', () => {
    const create: Request = (api) => createLease(api, KEY, WITHOUT_DURATION)
    expect(resultsOf(create, update(WITHOUT_DURATION), get)).toEqual(['invalid', 'invalid', 0])
  })

  it('refuses an old version before it looks at the record', () => {
    const results = resultsOf(update(RENEWED), update(RECORD), update(WITHOUT_DURATION))
    expect(results).toEqual([1, 'conflict', 'conflict'])
  })
})
