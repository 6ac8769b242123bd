/** What the examination judges and measures. Its answers on whole locks are in `test/answers/known`. */

import { describe, expect, it } from 'vitest'
import { answerRun } from '../../runs/explain/answer/run-answer.ts'
import { examine } from '../../runs/explain/examine/examine.ts'
import { keysOf } from '../../runs/explain/examine/examined.ts'
import { FIRST, planScene } from '../../runs/plans/systematic/scene.ts'
import { parsePlan } from '../../runs/engine/plan/plan.ts'
import { algorithmNamed } from '../../runs/engine/plan/resolve.ts'
import { effectOf } from '../../runs/engine/requests/deciding-requests.ts'
import { run, Runner } from '../../runs/engine/runner/runner.ts'
import { examinedLock } from './examined-locks.ts'

describe('the examination', () => {
  it('claims no effect for a request that never reached its server', async () => {
    const algorithm = await examinedLock('renewal-works')
    const lost = { kind: 'message', action: 'lose', from: FIRST, to: 'redis', at: 500 } as const
    const plan = planScene(algorithm, { scripts: [[{ workMs: 1_000 }]], faults: [lost] }, {})
    const releases = new Runner(algorithm)
      .run(plan, 'requests')
      .requests.filter(({ stage }) => stage === 'release')
    expect(releases.map(effectOf)).toEqual(['none', 'frees'])
  })

  it('takes a lock that its own timer ends after its lease for one that has expired', async () => {
    const { defects, limits } = examine(
      new Runner(await examinedLock('../../packages/bottleneck.sim.ts')),
      {
        faults: [],
        effort: 0,
      },
    )
    expect(defects).toEqual([])
    expect(limits[0]?.ending).toBe('long-work')
  })

  it('does not blame the next client for a write that arrives after a release has passed the lock on', async () => {
    const algorithm = await examinedLock('unusual#handsOver')
    const write = { kind: 'message', at: 0, from: FIRST, to: 'store', nth: 2 }
    const plan = parsePlan({
      format: 'locksim-plan/1',
      algorithm: algorithm.name,
      seed: 310_592_004,
      rounds: 2,
      workload: { storeTimeoutMs: 2 },
      faults: [{ ...write, action: 'delay', byMs: 56 }],
    })
    expect(answerRun(run(plan, { algorithm })).findings[0]?.ending?.name).toBe('late')
  })

  it('stays within the faults and the guarantee that were asked for', async () => {
    const lock = await examinedLock('token-second-request')
    expect(keysOf(examine(new Runner(lock), { faults: ['pause'] }))).toEqual([
      'tokens-grow, acquire, delay',
    ])
    expect(keysOf(examine(new Runner(lock), { faults: ['clock'] }))).toEqual([])
    expect(keysOf(examine(new Runner(lock), { guarantee: 'ownership' }))).toEqual([])
  })

  it('judges a model by the same rules', () => {
    expect(keysOf(examine(new Runner(algorithmNamed('redis-setnx-expire')), {}))).toContain(
      'dead-holder, acquire, crash',
    )
    for (const name of ['redis-set-px', 'redlock', 'zk-sequential', 'etcd-mutex', 'db-version'])
      expect(examine(new Runner(algorithmNamed(name)), {}).defects).toEqual([])
  })
})

describe('the profile', () => {
  it.each([
    [
      'renewal-works',
      { firstLeaseMs: 10_000, renewsAfterMs: 3_000, lostAfterMs: null, afterReleaseMs: 0 },
    ],
    ['short-renewal', { firstLeaseMs: 30_000, renewedLeaseMs: 5_000 }],
    ['deadline-in-value', { firstLeaseMs: 10_000, lostAfterMs: 10_000, afterCrashMs: 10_000 }],
    ['failed-work#repaired', { firstLeaseMs: 0, afterCrashMs: 0, lostAfterMs: null }],
    ['frozen-now', { afterCrashMs: null }],
  ])('of %s is measured, also if no fault is allowed', async (name, expected) => {
    expect(
      examine(new Runner(await examinedLock(name)), { faults: [], effort: 0 }).profile,
    ).toMatchObject(expected)
  })
})
