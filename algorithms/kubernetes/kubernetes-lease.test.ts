/** The release and the lease duration of `kubernetes-lease` follow client-go. */

import { readFileSync } from 'node:fs'
import { describe, expect, it } from 'vitest'
import { controlsOf } from '../../runs/commands/play/controls.ts'
import { parsePlan } from '../../runs/engine/plan/plan.ts'
import type { PlanInput } from '../../runs/engine/plan/plan.ts'
import { algorithmNamed } from '../../runs/engine/plan/resolve.ts'
import { leaseOf } from '../../runs/engine/run/resolve-plan.ts'
import { run } from '../../runs/engine/runner/runner.ts'

type Changes = Partial<PlanInput>

const suspendedRelease = JSON.parse(
  readFileSync(
    new URL('../../test/answers/models/plans/kubernetes-release.json', import.meta.url),
    'utf8',
  ),
) as PlanInput

const verdictOf = (guarantee: string, plan: PlanInput): string | undefined =>
  run(parsePlan(plan)).verdicts.find((each) => each.guarantee === guarantee)?.verdict

describe('a release that gets a conflict', () => {
  const ownership = (changes: Changes): string | undefined =>
    verdictOf('ownership', { ...suspendedRelease, ...changes })
  /** The request for the object is sent, and its answer is not read yet. */
  const afterGet = { node: 'client-1', event: 'releasing', afterMs: 0.6 } as const

  it('is repeated, and removes the lease of the next leader', () => {
    expect(ownership({})).toBe('violated')
  })

  it('is not repeated before Kubernetes 1.37', () => {
    expect(ownership({ parameters: { releaseRetries: false } })).toBe('held')
  })

  it('leaves the next leader alone if it checks the holder in the object', () => {
    expect(ownership({ parameters: { releaseLooks: true } })).toBe('held')
  })

  it('is not repeated after RenewDeadline, which goes on during a pause', () => {
    const faults = [{ kind: 'pause', node: 'client-1', at: afterGet, forMs: 22_000 }] as const
    expect(ownership({ faults: [...faults] })).toBe('held')
  })

  it('is repeated after a pause that is shorter than RenewDeadline, if the last renewal is old', () => {
    const changes: Changes = {
      workload: { workMs: 10_900, startMs: [0, 100, 200] },
      faults: [
        // The first renewal is the last one that arrives.
        {
          kind: 'message',
          action: 'lose',
          from: 'client-1',
          to: 'etcd',
          operation: 'txn',
          at: { node: 'client-1', event: 'granted', afterMs: 1_000 },
          forMs: 9_800,
          count: 100,
        },
        { kind: 'pause', node: 'client-1', at: afterGet, forMs: 9_900 },
      ],
      servers: 1,
    }
    expect(ownership(changes)).toBe('violated')
    expect(ownership({ ...changes, parameters: { releaseRetries: false } })).toBe('held')
  })
})

/** The leader renews every 100 ms until it is partitioned, and stops working at its RenewDeadline. */
const partitionedAt = (at: number, parameters: Changes['parameters']): PlanInput => ({
  format: 'locksim-plan/1',
  algorithm: 'kubernetes-lease',
  servers: 1,
  parameters: { retryPeriodMs: 100, ...parameters },
  workload: { startMs: [0, 100], workMs: 14_000, careful: true },
  faults: [{ kind: 'partition', groups: [['client-1'], ['etcd']], at, forMs: 20_000 }],
})

describe('a leader that cannot renew', () => {
  it('stops at RenewDeadline, also between the two requests of one attempt', () => {
    const plan = partitionedAt(1_150, { leaseDurationMs: 6_000, renewDeadlineMs: 5_000 })
    expect(verdictOf('exclusion/belief', plan)).toBe('held')
  })
})

describe('LeaseDuration', () => {
  const lock = algorithmNamed('kubernetes-lease')
  const belief = (parameters: Changes['parameters']): string | undefined =>
    verdictOf('exclusion/belief', partitionedAt(1_150, { renewDeadlineMs: 10_500, ...parameters }))

  it('is cut to whole seconds, so the others wait less than a RenewDeadline of 10.5 s', () => {
    expect(belief({ leaseDurationMs: 10_900 })).toBe('violated')
    expect(belief({ leaseDurationMs: 11_000 })).toBe('held')
  })

  it('is not cut for an observer that uses its own', () => {
    expect(belief({ leaseDurationMs: 10_900, observerUses: 'own' })).toBe('held')
  })

  it('is one second if it is shorter', () => {
    const hashWith = (leaseDurationMs: number): string =>
      run(parsePlan(partitionedAt(1_150, { leaseDurationMs, renewDeadlineMs: 400 }))).hash
    expect(hashWith(500)).toBe(hashWith(1_000))
  })

  it.each([
    [{ leaseDurationMs: 10_900 }, 10_000],
    [{ leaseDurationMs: 500 }, 1_000],
    [{ leaseDurationMs: 10_900, observerUses: 'own' }, 10_900],
  ])('of %j is a lease of %i ms for scenarios, checkers and the playground', (parameters, ms) => {
    const plan = parsePlan({ format: 'locksim-plan/1', algorithm: lock.name, parameters })
    expect(leaseOf(lock, parameters)).toBe(ms)
    expect(controlsOf(lock, plan, run(plan).setup, []).lease).toEqual({
      parameter: 'leaseDurationMs',
      ms,
    })
  })
})

describe('an observer', () => {
  it('notices only the first renewal in each second of the leader’s clock', () => {
    const parameters = { leaseDurationMs: 6_000, renewDeadlineMs: 5_500 }
    expect(verdictOf('exclusion/belief', partitionedAt(1_150, parameters))).toBe('held')
    expect(verdictOf('exclusion/belief', partitionedAt(1_950, parameters))).toBe('violated')
  })
})
