/** The leases of a picture: how long a hold lasts, and each renewal. */

import { describe, expect, it } from 'vitest'
import { pictured } from '../../../../test/support/helpers/pictures.ts'
import { algorithmNamed } from '../../../engine/plan/resolve.ts'
import { parsePlan, PLAN_FORMAT } from '../../../engine/plan/plan.ts'
import type { PlanInput } from '../../../engine/plan/plan.ts'

const grantsOf = (algorithm: string, plan: Omit<PlanInput, 'format' | 'algorithm'>) =>
  pictured(algorithmNamed(algorithm), parsePlan({ format: PLAN_FORMAT, algorithm, ...plan }))
    .picture.grants

/** The time between two renewals of Redisson's watchdog: a third of its lease. */
const RENEWAL_MS = 10_000

describe('the leases of a hold', () => {
  it('end when the servers remove the lock of a client that is paused', () => {
    const pause = { kind: 'pause', node: 'client-1', forMs: 60_000 } as const
    const at = { node: 'client-1', event: 'granted' } as const
    const [first] = grantsOf('redlock', { faults: [{ ...pause, at }] })
    expect(first?.leases).toHaveLength(1)
    expect(Math.abs((first?.leases[0]?.untilMs ?? 0) - (first?.toMs ?? 0))).toBeLessThan(5)
  })

  it('begin again with each renewal', () => {
    const [first] = grantsOf('redisson-lock', { clients: 1, workload: { workMs: 35_000 } })
    const starts = first?.leases.map(({ atMs }) => Math.round(atMs / RENEWAL_MS)) ?? []
    expect(starts).toEqual([0, 1, 2, 3])
  })

  it('follow from the requests of the holder if only the clients know how long a lease lasts', () => {
    const [first] = grantsOf('dynamodb-lease', { clients: 1 })
    expect(first?.leases[0]?.untilMs).toBe((first?.fromMs ?? 0) + 20_000)
  })

  it('do not exist for a lock that lasts until somebody removes it', () => {
    const [first] = grantsOf('db-insert', { clients: 1 })
    expect(first?.leases).toEqual([])
  })
})
