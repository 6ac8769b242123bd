/** Synchronous replication and WAIT, as locks meet them. */

import { readFileSync } from 'node:fs'
import { describe, expect, it } from 'vitest'
import type { AnyAlgorithm } from '#algorithms'
import { answerRun } from '../../../runs/explain/answer/run-answer.ts'
import { observe } from '../../../runs/explain/diagnosis/observe-run.ts'
import { drawPlan } from '../../../runs/plans/random/draw.ts'
import { loadAlgorithms } from '../../../runs/user-code/load/load-locks.ts'
import type { Plan, PlanInput } from '../../../runs/engine/plan/plan.ts'
import { algorithmNamed } from '../../../runs/engine/plan/resolve.ts'
import { run, Runner } from '../../../runs/engine/runner/runner.ts'
import { trialPlan } from '../../../runs/engine/runner/trial.ts'
import { planScenario, scenarioNamed } from '../../../runs/plans/scenarios/index.ts'
import { realModule } from '../../support/helpers/real-module.ts'
import { seeds } from '../../support/helpers/seeds.ts'
import { OVERLAP, SET } from './versions.ts'

const load = async (path: string) => (await loadAlgorithms([path]))[0] as AnyAlgorithm

const play = (algorithm: AnyAlgorithm, fields: Partial<PlanInput>) => {
  const statedOptions = { replication: 'synchronous' }
  const plan = trialPlan(algorithm, { servers: 2, workload: OVERLAP, statedOptions, ...fields })
  const { verdict, landed, facts } = observe(
    { runner: new Runner(algorithm), guarantee: 'exclusion/effect' },
    plan,
  )
  return { plan, verdict, landed, grants: facts.filter((one) => one.kind === 'granted') }
}

const cut = (one: string, other: string, forMs: number, at = 0) => ({
  kind: 'partition' as const,
  groups: [[one], [other]],
  at,
  forMs,
})

describe('a synchronous standby of PostgreSQL', async () => {
  const row = await load('./test/examples/fenced-row.sim.mjs')
  const promotion = { kind: 'failover', to: 'database-2', at: 500 } as const

  it('holds up a commit until it answers', () => {
    const { grants } = play(row, { faults: [cut('database-1', 'database-2', 4_000)] })
    expect(grants.map(({ atMs }) => atMs > 4_000)).toEqual([true, true])
  })

  it('is the cause, and not the lock, if a lease is over before its commit', () => {
    const { plan } = play(row, {
      workload: { ...OVERLAP, retryMs: 100 },
      faults: [cut('database-1', 'database-2', 12_000)],
    })
    expect(answerRun(run(plan, { algorithm: row })).findings[0]?.ending?.way).toBe(
      'waits-for-standby',
    )
  })

  it('does not undo a waiting commit when the primary restarts', () => {
    const restart = { kind: 'crash', node: 'database-1', at: 100, forMs: 100 } as const
    const { grants } = play(row, { faults: [cut('database-1', 'database-2', 400), restart] })
    expect(grants.map(({ token }) => token)).toEqual([2, 3])
  })

  it('keeps a lease through two promotions', () => {
    const faults = [promotion, { ...promotion, to: 'database-1', at: 700 }]
    expect(play(row, { faults })).toMatchObject({ verdict: 'held', landed: [0, 1] })
  })

  it('is not promoted before it has caught up with a new primary', () => {
    const faults = [
      cut('database-2', 'database-3', 4_000),
      promotion,
      { ...promotion, to: 'database-3', at: 700 },
    ]
    expect(play(row, { servers: 3, faults }).landed).toEqual([0, 1])
  })

  it.each(['postgres-advisory', 'db-for-update'])('does not get the lock of %s', (name) => {
    expect(play(algorithmNamed(name), { faults: [promotion] }).verdict).toBe('violated')
  })
})

describe('a Redis with synchronous durability', () => {
  const algorithm = algorithmNamed('redis-set-px')

  it('never loses a lock in the failovers that break an ordinary one', () => {
    const breaks = (replication: string) =>
      seeds(60).some((seed) => {
        const plan = drawPlan(algorithm, seed, {
          under: 'failover',
          service: { replication },
        }) as Plan
        return (
          observe({ runner: new Runner(algorithm), guarantee: 'exclusion/belief' }, plan).ending
            ?.name === 'failover'
        )
      })
    expect(['asynchronous', 'synchronous'].map(breaks)).toEqual([true, false])
  })

  it('keeps a lock if its master loses its disk', () => {
    const faults = [
      { kind: 'crash', node: 'redis-1', at: 100, forMs: 100, losesDisk: true } as const,
    ]
    expect(play(algorithm, { faults }).verdict).toBe('held')
  })

  it('grants nothing on a master that was replaced while it was paused', () => {
    const { grants } = play(algorithm, {
      faults: [
        { kind: 'pause', node: 'redis-1', at: 0, forMs: 30 },
        { kind: 'failover', to: 'redis-2', at: 10, demote: false, clients: ['client-2'] },
      ],
    })
    expect(grants.map(({ node }) => node)).toEqual(['client-2'])
  })
})

describe('a lock that waits for a replica', () => {
  const waiting = (more = '', wait = 'await redis.wait(1, 500)') => {
    const source = readFileSync('test/answers/advice/locks/key.sim.mjs', 'utf8')
    return load(realModule({ 'a.sim.mjs': source.replace(SET, `$& && ${wait}`) + more }))
  }
  const inFailover = (algorithm: AnyAlgorithm) =>
    observe(
      { runner: new Runner(algorithm), guarantee: 'exclusion/effect' },
      planScenario(scenarioNamed('failover'), algorithm, 0) as Plan,
    )

  it('is lost if another replica is promoted', async () => {
    expect(inFailover(await waiting()).ending?.name).toBe('failover')
  })

  it('is not lost in that way if its module states a single replica', async () => {
    const lock = await waiting('export const locksim = { replicas: 1 }')
    const faults = [{ kind: 'failover', to: 'redis-2', at: 500 } as const]
    expect(lock.needs).toEqual({ redis: 2 })
    expect(play(lock, { statedOptions: { replicationDelayMs: 400 }, faults }).verdict).toBe('held')
  })

  it('is observed with the persistence in its module, if it also waits for the disk', async () => {
    const wait = "(await redis.call('WAITAOF', 1, 1, 1_500))[1]"
    await expect(waiting('', wait)).rejects.toThrow("service: { persistence: 'always' }")
    const lock = await waiting(
      "export const locksim = { service: { persistence: 'always' } }",
      wait,
    )
    expect(lock.needs).toEqual({ redis: 3 })
  })

  it('is refused without replicas, with the flags to give', async () => {
    const algorithm = await waiting()
    expect(() => run(trialPlan(algorithm, { servers: 1 }), { algorithm })).toThrow(
      'use --servers 2 --service replication=asynchronous',
    )
  })
})
