/** How a hold ended, in plans that were written by hand. */

import { describe, expect, it } from 'vitest'
import type { AnyAlgorithm, AnyLock } from '#algorithms'
import type { GuaranteeName } from '#checkers'
import { original, repaired } from '../../../test/support/helpers/edited-locks.ts'
import { parsePlan, PLAN_FORMAT } from '../../engine/plan/plan.ts'
import type { PlanInput } from '../../engine/plan/plan.ts'
import { algorithmNamed } from '../../engine/plan/resolve.ts'
import { planScenario, scenarioNamed } from '../../plans/scenarios/index.ts'
import { diagnose } from './diagnose.ts'
import type { Ending } from '../../engine/endings/endings.ts'
import { Runner } from '../../engine/runner/runner.ts'
import { advise } from '../answer/advise.ts'

type Written = string | Partial<PlanInput>

const planOf = (algorithm: AnyAlgorithm, written: Written) =>
  parsePlan(
    typeof written === 'string'
      ? planScenario(scenarioNamed(written), algorithm, 0)
      : { format: PLAN_FORMAT, algorithm: algorithm.name, ...written },
  )

const answerOf = (
  lock: AnyAlgorithm | string,
  written: Written,
  guarantee: GuaranteeName = 'exclusion/effect',
) => {
  const algorithm = typeof lock === 'string' ? algorithmNamed(lock) : lock
  const target = { runner: new Runner(algorithm), guarantee }
  const found = diagnose(target, planOf(algorithm, written))
  if (found === undefined) return undefined
  const repair = () => advise(target, found.plan, found.ending, { isQuick: true }).repair
  return { ...found.ending, repair }
}

const GRANTED = { node: 'client-1', event: 'granted' } as const
const crash = (silent: boolean): Written => ({
  workload: { startMs: [0, 50], retryMs: 5_000 },
  faults: [{ kind: 'crash', node: 'client-1', at: GRANTED, silent }],
})

/** Says that it renews its lease, and does not. */
const unrenewed: AnyLock = { ...original, holdMaxMs: () => Infinity }

describe('the ending of a hold', () => {
  it.each([
    ['gc-pause', 'late'],
    ['late-write', 'late'],
    ['crash-restart', 'forgets'],
    ['failover', 'failover'],
    ['clock-jump', 'clock'],
  ])('of a plain lease under %s is the limit %s', (scenario, name) => {
    expect(answerOf(original, scenario)?.name).toBe(name)
  })

  it('is none if the guarantee holds', () => {
    expect(answerOf(original, 'calm')).toBeUndefined()
  })

  it('is a defect if the lease expires without any fault', () => {
    expect(answerOf(unrenewed, 'slow-holder')?.name).toBe('not-renewed')
  })

  it('is still that defect if a pause happens to end with the lease', () => {
    const faults = [{ kind: 'pause', node: 'client-1', at: 9_990, forMs: 20 }] as const
    const plan = { workload: { startMs: [0, 100], workMs: 15_000 }, faults: [...faults] }
    expect(answerOf(unrenewed, plan)?.name).toBe('not-renewed')
  })

  it('names both clients if one removes the lock of the other', () => {
    expect(answerOf('redis-blind-delete', 'slow-holder', 'ownership')).toMatchObject({
      name: 'ends-other',
      by: 'client-1',
      client: 'client-2',
    })
  })

  it('is a defect for a row that nothing removes, and a limit for a connection that seems alive', () => {
    expect(answerOf('db-insert', crash(false), 'deadlock-freedom')?.name).toBe('never-expires')
    expect(answerOf('postgres-advisory', crash(true), 'deadlock-freedom')?.name).toBe('stuck')
  })

  it('is no late request if a restarted client removes the lock of its earlier hold', () => {
    const faults = [{ kind: 'crash', node: 'client-1', at: 50, forMs: 0 } as const]
    const answer = answerOf('db-insert-reentrant', { clients: 1, faults }, 'ownership')
    expect(answer?.way).toBe('ends-own-earlier')
  })

  describe('if the unlock of an advisory lock is repeated in its session', () => {
    const repeated = (nth: number) =>
      ({
        kind: 'message',
        action: 'duplicate',
        sameSession: true,
        from: 'client-1',
        to: 'database',
        at: GRANTED,
        nth,
      }) as const

    it('blames that unlock, also if it waited behind the next request of its session', () => {
      const plan = { rounds: 2, workload: { thinkMs: 0 }, faults: [repeated(1)] }
      const answer = answerOf('postgres-advisory', plan)
      expect(answer).toMatchObject({ name: 'ends-other', client: 'client-1', by: 'client-1' })
      expect(answer?.repair().text).toContain('send each unlock only once')
    })

    it('gives no such advice if the repeated request belongs to the acquire', () => {
      const answer = answerOf('db-insert', {
        parameters: { inTransaction: true },
        rounds: 2,
        workload: { workMs: 1_000, thinkMs: 170 },
        faults: [{ ...repeated(2), at: { node: 'database', event: 'service-granted', nth: 1 } }],
      })
      expect(answer?.name).toBe('without-lock')
      expect(answer?.repair().text).not.toContain('send each unlock only once')
    })

    it('has the same repair if it ends the outer one of nested holds', () => {
      const answer = answerOf('postgres-advisory', {
        workload: { nested: true },
        faults: [repeated(2)],
      })
      expect(answer?.name).toBe('without-lock')
      expect(answer?.repair().text).toContain('send each unlock only once')
    })
  })

  it('is a defect if the store checks tokens and accepts both holds', () => {
    const constant: AnyLock = {
      ...repaired,
      *acquire(me, parameters) {
        const held = yield* original.acquire(me, parameters)
        return held && { ...held, token: 1 }
      },
    }
    expect(answerOf(constant, 'gc-pause')?.name).toBe('same-token')
  })

  it('blames a late message also if it belongs to another client of the same process', () => {
    const plan: Written = {
      workload: { startMs: [0, 10], clientsPerProcess: 2, workMs: 1_000 },
      clients: 3,
      faults: [{ kind: 'pause', node: 'client-2', at: 500, forMs: 15_000 }],
    }
    expect(answerOf(original, plan)?.name).toBe('late')
  })
})

describe('the repair', () => {
  it('for a pause is tried with tokens, also if the lock gives none', () => {
    expect(answerOf(original, 'gc-pause')?.repair()).toMatchObject({
      brief: 'fencing tokens',
      page: 'guides/fencing.md',
    })
    expect(answerOf(original, 'gc-pause')?.repair().triedIn).toBeGreaterThan(2)
  })

  it('is tried with tokens also for a lock that inherits its parts', () => {
    const derived = Object.create(original) as AnyLock
    expect(answerOf(derived, 'gc-pause')?.repair().triedIn).toBeGreaterThan(2)
  })

  it('for lost data is the disk, or synchronous durability if the disk is lost as well', () => {
    const plan = planOf(original, 'crash-restart')
    expect(answerOf(original, plan)?.repair()).toMatchObject({ brief: 'appendfsync always' })
    const faults = plan.faults.map((fault) => ({ ...fault, losesDisk: true }))
    expect(answerOf(original, { ...plan, faults })?.repair()).toMatchObject({
      options: '--service replication=synchronous',
      triedIn: expect.any(Number),
    })
  })

  it('for lost data in etcd is not the replication that it already has', () => {
    const faults = ['etcd-1', 'etcd-2', 'etcd-3'].map(
      (node) => ({ kind: 'crash', node, at: 500, forMs: 10, losesDisk: true }) as const,
    )
    const answer = answerOf('etcd-mutex', {
      workload: { startMs: [0, 600], workMs: 8_000 },
      faults,
    })
    expect(answer?.name).toBe('forgets')
    expect(answer?.repair().text).toContain('remove it from the cluster')
  })

  it('for a client that waits for a dead leader is a timeout, not replication', () => {
    const plan: Written = {
      servers: 2,
      services: { redis: { replication: 'asynchronous' } },
      workload: { startMs: [100, 200] },
      faults: [
        { kind: 'crash', node: 'redis-1', at: 50, silent: true },
        { kind: 'failover', to: 'redis-2', at: 1_000 },
      ],
    }
    const answer = answerOf('redis-semaphore', plan, 'deadlock-freedom')
    expect(answer?.name).toBe('failover')
    expect(answer?.repair().text).toContain('timeout')
  })

  it('is no setting that ends a deadlock by letting everybody in', () => {
    const algorithm = algorithmNamed('db-insert-reentrant')
    const target = { runner: new Runner(algorithm), guarantee: 'deadlock-freedom' } as const
    const at = { node: 'client-1', event: 'releasing' } as const
    const plan = planOf(algorithm, { seed: 1, faults: [{ kind: 'crash', node: 'client-1', at }] })
    const ending = diagnose(target, plan)?.ending
    expect(ending?.way).toBe('no-lease')
    expect(advise(target, plan, ending as Ending).repair.options).toBeUndefined()
  })

  it('is a longer lease only if no fault is needed', () => {
    expect(answerOf(unrenewed, 'slow-holder')?.repair().options).toBe('--set ttlMs=100000')
    expect(answerOf(unrenewed, 'gc-pause')?.repair().options).toBeUndefined()
  })
})
