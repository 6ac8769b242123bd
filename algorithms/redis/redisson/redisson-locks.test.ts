/** Redisson's locks and Spring's Redis registry in complete runs. */

import { describe, expect, it } from 'vitest'
import { parsePlan } from '../../../runs/engine/plan/plan.ts'
import type { PlanInput } from '../../../runs/engine/plan/plan.ts'
import { run } from '../../../runs/engine/runner/runner.ts'

const outcome = (input: Omit<PlanInput, 'format'>) => {
  const { verdicts, landed, endedAtMs } = run(
    parsePlan({
      format: 'locksim-plan/1',
      clients: 3,
      rounds: 2,
      workload: { startMs: [0, 50], workMs: 1_000 },
      network: { latencyMs: { minMs: 1, maxMs: 1 } },
      ...input,
    }),
  )
  expect(landed.length).toBe(input.faults?.length ?? 0)
  const of = (verdict: string) =>
    verdicts.filter((each) => each.verdict === verdict).map(({ guarantee }) => guarantee)
  return { broken: of('violated'), kept: of('held'), endedAtMs }
}

const locks = [
  'redisson-lock',
  'redisson-fair',
  'redisson-fenced',
  'redisson-multilock',
  'spring-redis-lock',
]

const nested = { startMs: [0, 50], workMs: 1_000, nested: true }

/** The reply to the release of the inner grant is lost. */
const releaseReplyLost: NonNullable<PlanInput['faults']> = [
  {
    kind: 'message',
    from: 'redis',
    to: 'client-1',
    at: { node: 'client-1', event: 'leaving-inner' },
    action: 'lose',
    operation: 'eval',
  },
]

/** A request of client-1 to delete the key arrives after its time to live. */
const lateDelete = (operation: 'del' | 'eval', nth: number): NonNullable<PlanInput['faults']> => [
  {
    kind: 'message',
    from: 'client-1',
    to: 'redis',
    at: 0,
    action: 'delay',
    byMs: 1_200,
    operation,
    nth,
  },
]

describe.each(locks)('%s', (algorithm) => {
  it('violates no guarantee without faults', () => {
    expect(outcome({ algorithm }).broken).toEqual([])
  })

  it('can be acquired again by its holder, and is held until the last release', () => {
    const { broken, kept } = outcome({ algorithm, workload: nested })
    expect(broken).toEqual([])
    expect(kept).toContain('reentrancy')
  })

  it('is released one lease after a crash of its holder', () => {
    const { broken, kept } = outcome({
      algorithm,
      progressWithinMs: 120_000,
      faults: [{ kind: 'crash', node: 'client-1', at: { node: 'client-1', event: 'granted' } }],
    })
    expect(broken).toEqual([])
    expect(kept).toContain('deadlock-freedom')
  })
})

describe('a Redisson lock', () => {
  it('is renewed as long as its holder runs', () => {
    const { broken } = outcome({
      algorithm: 'redisson-lock',
      rounds: 1,
      workload: { startMs: [0, 50], workMs: 45_000 },
    })
    expect(broken).toEqual([])
  })

  it('wakes waiting clients by a message, not by the end of the lease', () => {
    const { endedAtMs } = outcome({ algorithm: 'redisson-lock' })
    expect(endedAtMs).toBeLessThan(6_500)
  })

  it('counts a resent release once, thanks to its latch', () => {
    const plan = { algorithm: 'redisson-lock', workload: nested, faults: releaseReplyLost }
    const brokenWith = (unlockLatch: boolean) =>
      outcome({ ...plan, parameters: { resendsUnlock: true, unlockLatch } }).broken
    expect(brokenWith(true)).toEqual([])
    expect(brokenWith(false)).toContain('reentrancy')
  })

  it('is not granted while no replica has it', () => {
    const cut = {
      algorithm: 'redisson-lock',
      servers: 2,
      faults: [{ kind: 'partition', groups: [['redis-1'], ['redis-2']], at: 0, forMs: 20_000 }],
    } satisfies Omit<PlanInput, 'format'>
    expect(outcome(cut).endedAtMs).toBeGreaterThan(20_000)
    expect(outcome({ ...cut, parameters: { syncedReplicas: 'off' } }).endedAtMs).toBeLessThan(
      20_000,
    )
  })

  it('tells its holder in time that it is lost, if configured to', () => {
    const cut = {
      algorithm: 'redisson-lock',
      rounds: 1,
      workload: { startMs: [0, 50], workMs: 60_000 },
      faults: [{ kind: 'partition', groups: [['client-1'], ['redis']], at: 500, forMs: 55_000 }],
    } satisfies Omit<PlanInput, 'format'>
    expect(outcome(cut).broken).toContain('exclusion/belief')
    expect(outcome({ ...cut, parameters: { onLost: 'tell' } }).broken).not.toContain(
      'exclusion/belief',
    )
  })
})

describe('a Redisson lock on several servers', () => {
  it('needs a majority, or all', () => {
    const oneDown = {
      algorithm: 'redisson-multilock',
      clients: 2,
      rounds: 1,
      progressWithinMs: 10_000,
      horizonMs: 30_000,
      faults: [{ kind: 'crash', node: 'redis-3', at: 0 }],
    } satisfies Omit<PlanInput, 'format'>
    expect(outcome(oneDown).broken).toEqual([])
    expect(outcome({ ...oneDown, parameters: { majority: false } }).broken).toContain(
      'deadlock-freedom',
    )
  })

  it('has a watchdog on each server if the caller set no lease', () => {
    const { broken } = outcome({
      algorithm: 'redisson-multilock',
      rounds: 1,
      parameters: { leaseMs: 0 },
      workload: { startMs: [0, 50], workMs: 45_000 },
      horizonMs: 400_000,
    })
    expect(broken).toEqual([])
  })
})

describe('Spring’s Redis registry', () => {
  it('is held for more than a minute only with a renewal task', () => {
    const long = {
      algorithm: 'spring-redis-lock',
      clients: 2,
      rounds: 1,
      workload: { startMs: [0, 50], workMs: 70_000 },
    } satisfies Omit<PlanInput, 'format'>
    expect(outcome(long).broken).toContain('exclusion/belief')
    expect(outcome({ ...long, parameters: { renews: true } }).broken).toEqual([])
  })

  describe('after an unlock that has failed', () => {
    const at = { node: 'client-1', event: 'releasing' } as const
    const failed = {
      algorithm: 'spring-redis-lock',
      clients: 2,
      rounds: 1,
      horizonMs: 400_000,
      faults: [{ kind: 'message', from: 'client-1', to: 'redis', at, action: 'lose' }],
    } satisfies Omit<PlanInput, 'format'>

    it('keeps renewing the key, so that nobody else gets the lock', () => {
      const { broken } = outcome({ ...failed, parameters: { renews: true } })
      expect(broken).toContain('deadlock-freedom')
    })

    it('frees the key when the same process locks and unlocks again', () => {
      expect(outcome({ ...failed, rounds: 2, parameters: { renews: true } }).broken).toEqual([])
    })

    it('lets the key expire if the renewal always stops', () => {
      const { kept } = outcome({ ...failed, parameters: { renews: true, stopsRenewal: 'always' } })
      expect(kept).toContain('deadlock-freedom')
    })
  })

  it('deletes another client’s key if it checks first and then deletes', () => {
    const late = { algorithm: 'spring-redis-lock', rounds: 1 }
    const withScript = { expireAfterMs: 2_000 }
    const parameters = { ...withScript, unlocksBy: 'get-then-delete' }
    expect(outcome({ ...late, parameters, faults: lateDelete('del', 1) }).broken).toContain(
      'ownership',
    )
    expect(
      outcome({ ...late, parameters: withScript, faults: lateDelete('eval', 2) }).broken,
    ).not.toContain('ownership')
  })
})
