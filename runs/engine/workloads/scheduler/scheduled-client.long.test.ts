/** The workload with due times: when clients ask, and which plans have due times. */

import { describe, expect, it } from 'vitest'
import { algorithms } from '#algorithms'
import type { FactEvent } from '#sim'
import { advise } from '../../../explain/answer/advise.ts'
import { observe } from '../../../explain/diagnosis/observe-run.ts'
import { drawPlan } from '../../../plans/random/draw.ts'
import { readDue, settingFlags } from '../../plan/workload-settings.ts'
import { parsePlan, PLAN_FORMAT } from '../../plan/plan.ts'
import type { PlanInput } from '../../plan/plan.ts'
import { algorithmNamed } from '../../plan/resolve.ts'
import { breaks, shrink } from '../../../explain/shrink/shrink-plan.ts'
import { outcomeOf } from '../../run/outcome.ts'
import { run, Runner } from '../../runner/runner.ts'

const due = { everyMs: 10_000 }

const ran = (input: Partial<PlanInput>) => {
  const facts: FactEvent[] = []
  const plan = parsePlan({
    format: PLAN_FORMAT,
    algorithm: 'redis-set-px',
    ...input,
    workload: { due, ...input.workload },
  })
  const result = run(plan, { fact: (event) => facts.push(event) })
  /** When a client asked, and for which due time. */
  const asksOf = (node: string) =>
    facts.flatMap((one) =>
      one.kind === 'acquiring' && one.node === node ? [[one.atMs, one.dueMs]] : [],
    )
  const once = result.verdicts.find(({ guarantee }) => guarantee === 'once')
  return { result, asksOf, once, exitCode: outcomeOf(result.algorithm, result).exitCode }
}

const alone = (input: Partial<PlanInput>) =>
  ran({ clients: 1, rounds: 3, ...input }).asksOf('client-1')

describe('a client with due times', () => {
  it('asks once for each, as late as its start says', () => {
    expect(alone({ workload: { startMs: [7] } })).toEqual([
      [7, 0],
      [10_007, 10_000],
      [20_007, 20_000],
    ])
  })

  it('goes by its own wall clock', () => {
    expect(alone({ rounds: 2, clocks: { 'client-1': { offsetMs: 3_000 } } })).toEqual([
      [7_000, 10_000],
      [17_000, 20_000],
    ])
  })

  it('asks at once for the latest due time when its clock jumps past some', () => {
    expect(
      alone({ faults: [{ kind: 'clock', node: 'client-1', at: 1_000, jumpMs: 21_000 }] }),
    ).toEqual([
      [0, 0],
      [1_000, 20_000],
    ])
  })

  it('has no due time twice when its clock jumps back', () => {
    expect(
      alone({
        rounds: 2,
        faults: [{ kind: 'clock', node: 'client-1', at: 1_000, jumpMs: -5_000 }],
      }),
    ).toEqual([
      [0, 0],
      [15_000, 10_000],
    ])
  })

  it('asks late after a pause', () => {
    expect(
      alone({ rounds: 2, faults: [{ kind: 'pause', node: 'client-1', at: 9_000, forMs: 4_000 }] }),
    ).toEqual([
      [0, 0],
      [13_000, 10_000],
    ])
  })

  it('skips a due time during its own work', () => {
    expect(alone({ parameters: { ttlMs: 60_000 }, workload: { workMs: 12_000 } })).toEqual([
      [0, 0],
      [20_000, 20_000],
    ])
  })

  it('has no due times while it is down', () => {
    const { once } = ran({
      rounds: 3,
      faults: [
        { kind: 'stop', node: 'client-1', at: 1_000 },
        { kind: 'crash', node: 'client-2', at: 1_000, forMs: 60_000 },
      ],
    })
    expect(once?.measures).toMatchObject({ dueTimes: 1, missed: 0 })
  })

  it('catches up after a restart only if it asks again', () => {
    const faults = [{ kind: 'crash', node: 'client-1', at: 9_000, forMs: 3_000 }] as const
    expect(alone({ faults: [...faults] })).toEqual([
      [0, 0],
      [20_000, 20_000],
    ])
    const again = alone({ faults: [...faults], workload: { due: { ...due, asks: 'until-done' } } })
    expect(again).toEqual([
      [0, 0],
      [12_000, 10_000],
      [20_000, 20_000],
    ])
  })

  it('asks until the work is done, and so does what a dead client has left', () => {
    const { once, asksOf } = ran({
      parameters: { ttlMs: 2_000 },
      workload: { startMs: [0, 50], retryMs: 500, due: { ...due, asks: 'until-done' } },
      faults: [{ kind: 'crash', node: 'client-1', at: { node: 'client-1', event: 'granted' } }],
    })
    expect(once).toMatchObject({
      verdict: 'held',
      evidence: '1 due time: 1 done, 0 repeated, 0 missed',
    })
    expect(asksOf('client-2').at(-1)?.[0]).toBeLessThan(3_100)
  })

  it('stops asking when another client has done the work, unless it always asks', () => {
    const verdictOf = (asks: 'until-done' | 'always') =>
      ran({ workload: { startMs: [0, 50], retryMs: 500, due: { ...due, asks } } }).once?.verdict
    expect([verdictOf('until-done'), verdictOf('always')]).toEqual(['held', 'violated'])
  })
})

describe.each(['no-lock', 'shedlock', 'redbeat', 'laravel-scheduler'])(
  'once in drawn runs of %s',
  (name) => {
    it('agrees with a count of the completed holds for each due time', () => {
      const wrong = Array.from({ length: 60 }, (_, seed) => seed).filter((seed) => {
        const facts: FactEvent[] = []
        const plan = drawPlan(algorithmNamed(name), seed, { due: { everyMs: 60_000 } })
        const { verdicts } = run(plan, { fact: (event) => facts.push(event) })
        const { twice = 0 } = verdicts.find(({ guarantee }) => guarantee === 'once')?.measures ?? {}
        const ofHold = (hold: string) => facts.filter((one) => 'hold' in one && one.hold === hold)
        // For each completed hold: the due time that it asked for, and the one at its grant.
        const times = facts
          .flatMap((one) => (one.kind === 'releasing' ? [ofHold(one.hold)] : []))
          .filter((own) => own.some(({ kind }) => kind === 'store-written'))
          .map((own) => own.flatMap((one) => ('dueMs' in one ? [one.dueMs] : [])))
        const repeats = (some: typeof times) => some.length - new Set(some.map(([ms]) => ms)).size
        return (
          twice < repeats(times.filter(([asked, granted]) => asked === granted)) ||
          twice > repeats(times)
        )
      })
      expect(wrong).toEqual([])
    })
  },
)

describe('the exit code', () => {
  it('is 1 if work is done twice, although the lock does not document once', () => {
    expect(ran({ workload: { startMs: [0, 500] } })).toMatchObject({
      exitCode: 1,
      once: { verdict: 'violated' },
    })
  })

  it('does not depend on once without due times', () => {
    expect(ran({ workload: { due: undefined } })).toMatchObject({
      exitCode: 0,
      once: { verdict: 'not offered' },
    })
  })
})

describe('plans', () => {
  const SEEDS = Array.from({ length: 40 }, (_, seed) => seed)
  const withDueTimes = (name: string, options = {}) =>
    SEEDS.filter((seed) => drawPlan(algorithmNamed(name), seed, options).workload.due !== undefined)
      .length

  it('are drawn with due times only for schedulers', () => {
    const drawn = algorithms.filter(({ name }) => withDueTimes(name) > 0)
    expect(drawn).toEqual(algorithms.filter(({ due }) => due))
    expect(drawn.map(({ name }) => name)).toEqual(['laravel-scheduler', 'redbeat', 'shedlock'])
  })

  it('all have them if they are named, or if the scheduler needs them', () => {
    expect([withDueTimes('redlock', { due }), withDueTimes('redbeat')]).toEqual([40, 40])
    expect(withDueTimes('shedlock')).toBeLessThan(30)
  })

  it('have work that reaches into the next period, if the lock lasts that long', () => {
    const everyMs = 10 * 60_000
    const overruns = (name: string) =>
      SEEDS.map((seed) => drawPlan(algorithmNamed(name), seed, { due: { everyMs } })).some(
        ({ workload }) => workload.workMs > everyMs,
      )
    expect(['zk-ephemeral', 'redis-set-px'].map(overruns)).toEqual([true, false])
  })

  it('without due times get those of a scheduler that needs them', () => {
    const { result } = ran({ algorithm: 'redbeat', workload: { due: undefined } })
    expect(result.setup.due).toMatchObject({ everyMs: 60_000, asks: 'always' })
  })

  it('keep their period when they are shrunk', () => {
    const lock = algorithmNamed('laravel-scheduler')
    const { plan } = ran({
      algorithm: lock.name,
      rounds: 2,
      workload: { due: { everyMs: 30_000 } },
    }).result
    expect(
      shrink(new Runner(lock), plan, breaks(new Runner(lock), 'once')).plan.workload.due,
    ).toEqual({ everyMs: 30_000 })
  })

  it('of a commit protocol cannot have them', () => {
    expect(() => ran({ algorithm: 'two-phase-commit' })).toThrow(
      /workload\.due: .* commit protocol/,
    )
  })
})

describe('the value of --due', () => {
  it.each(['90s', '5m,until-done', '24h,always', '1500ms'])(
    '%s is written as it was read',
    (text) => {
      expect(settingFlags({ due: readDue(text) })[1]).toBe(text)
    },
  )

  it.each(['60', '0s', '*/5 * * * *', '5m,', '5m,always,once'])('%j is refused', (text) => {
    expect(() => readDue(text)).toThrow(/expected a time such as/)
  })
})

describe('a dead leader whose lock outlasts the period', () => {
  it('is repaired by a shorter lease that is renewed more often', () => {
    const { algorithm, plan } = ran({
      algorithm: 'redbeat',
      parameters: { lockTimeoutMs: 1_500_000, maxIntervalMs: 300_000 },
      rounds: 3,
      workload: { startMs: [0, 500], retryMs: 5_000, due: { everyMs: 60_000, asks: 'always' } },
      faults: [{ kind: 'crash', node: 'client-1', at: 10_000 }],
      horizonMs: 600_000,
    }).result
    const target = { runner: new Runner(algorithm), guarantee: 'once' } as const
    const { ending } = observe(target, plan)
    expect(ending && advise(target, plan, ending).repair.options).toBe(
      '--set lockTimeoutMs=20000 --set maxIntervalMs=4000',
    )
  })
})
