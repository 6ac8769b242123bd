/** Locks that react to SIGTERM, under all commands that judge them. */

import { describe, expect, it } from 'vitest'
import type { AnyAlgorithm } from '#algorithms'
import { isRealCode } from '#algorithms'
import { diagnose } from '../../runs/explain/diagnosis/diagnose.ts'
import { runForFailures } from '../../runs/explain/diagnosis/hold-failures.ts'
import { planOfRun } from '../../runs/commands/fuzz/campaign.ts'
import { parsePlan, PLAN_FORMAT } from '../../runs/engine/plan/plan.ts'
import type { Plan, PlanInput } from '../../runs/engine/plan/plan.ts'
import { run, Runner } from '../../runs/engine/runner/runner.ts'
import { planScenario, scenarioNamed } from '../../runs/plans/scenarios/index.ts'
import { highlightsOf } from '../../runs/explain/story/highlights.ts'
import { runForStory } from '../../runs/explain/story/rerun.ts'
import { lockNamed, namesOf } from './answer-of.ts'
import { ONLY_DEFECTS } from './fixed-answer.ts'
import { ON_SIGTERM } from './known/reported.ts'
import { answersOn } from './saved-answers.ts'

const CORRECT = ON_SIGTERM.flatMap(({ lock, defects }) => (defects === undefined ? lock : []))
/** Its work goes on only until a reply arrives, which few plans show. */
const BRIEFLY = 'sigterm.sim.mjs#releasesAndExits'
const WRONG = ON_SIGTERM.map(({ lock }) => lock).filter(
  (lock) => !CORRECT.includes(lock) && lock !== BRIEFLY,
)

const deployOf = (lock: AnyAlgorithm): Plan =>
  planScenario(scenarioNamed('rolling-deploy'), lock, 0) as Plan

const violatedIn = (plan: Plan, algorithm: AnyAlgorithm): readonly string[] =>
  run(plan, { algorithm }).verdicts.flatMap(({ guarantee, verdict }) =>
    verdict === 'violated' ? guarantee : [],
  )

const wayOf = (algorithm: AnyAlgorithm, input: Partial<PlanInput>) =>
  diagnose(
    { runner: new Runner(algorithm), guarantee: 'exclusion/effect' },
    parsePlan({ format: PLAN_FORMAT, algorithm: algorithm.name, ...input }),
  )?.ending.way

const GRANTED = { node: 'client-1', event: 'granted' } as const
const STOP = { kind: 'stop', node: 'client-1', at: GRANTED } as const

const answerOf = answersOn('deploys', ONLY_DEFECTS)

describe.each(WRONG)('%s', (name) => {
  it('shows its defect in 200 plans with the usual faults, even without a systematic run', async () => {
    const lock = await lockNamed(name)
    const shows = (_: unknown, number: number): boolean =>
      runForFailures(new Runner(lock), planOfRun(lock, { seed: 0 }, number)).failures.some(
        ({ ending }) => ending === 'stops-early',
      )
    expect(Array.from({ length: 200 }).some(shows)).toBe(true)
  })

  it('shows it in a campaign of a single run, by a systematic run', async () => {
    expect(namesOf(answerOf(await lockNamed(name), { runs: 1 }).defects)).toContain('stops-early')
  })

  it('has a counterexample with nothing but the signal', async () => {
    const { defects } = answerOf(await lockNamed(name), { runs: 50, faults: ['stop'] })
    expect(namesOf(defects)).toEqual(['stops-early'])
    expect(defects[0]?.counterexample.plan.faults?.map(({ kind }) => kind)).toEqual(['stop'])
  })

  it('lets two clients work in a rolling deploy, and the story begins with the signal', async () => {
    const lock = await lockNamed(name)
    const plan = deployOf(lock)
    expect(violatedIn(plan, lock)).toEqual(expect.arrayContaining(['exclusion/effect']))
    expect(violatedIn(plan, lock)).not.toContain('ownership')
    const { rows } = highlightsOf(runForStory(plan, lock), 'exclusion/effect', 6)
    expect(rows.find(({ tone }) => tone === 'fault')?.text).toMatch(/^client-1 gets SIGTERM/)
  })
})

describe.each(CORRECT)('%s', (name) => {
  it('violates nothing if it only gets signals', async () => {
    const lock = await lockNamed(name)
    const { result } = answerOf(lock, {
      runs: isRealCode(lock) ? 200 : 2_000,
      faults: ['stop'],
    })
    expect(result.found).toEqual([])
    expect(result.coverage.landed.stop.landed).toBeGreaterThan(result.runs)
  })

  it('has all its processes replaced in a rolling deploy, without a violation', async () => {
    const lock = await lockNamed(name)
    const plan = deployOf(lock)
    expect([run(plan, { algorithm: lock }).landed, violatedIn(plan, lock)]).toEqual([[0, 1, 2], []])
  })
})

describe('a handler that awaits the release and then exits', () => {
  it('shows its defect also if only signals are allowed', async () => {
    const { defects } = answerOf(await lockNamed(BRIEFLY), { runs: 10, faults: ['stop'] })
    expect(defects.map(({ ending }) => ending.way)).toEqual(['released-on-signal'])
  })
})

describe('the signal', () => {
  it('is not blamed for a lease that expires without it, too', async () => {
    const lock = await lockNamed('renewed-once.mjs#published')
    const reacting = Object.create(lock, { reactsToStop: { value: true } }) as AnyAlgorithm
    const faults = [{ ...STOP, at: { ...GRANTED, nth: 2 } }]
    const workload = { startMs: [0, 2_000], roundsWorkMs: [1_000, 20_000], workMs: 20_000 }
    expect(wayOf(reacting, { rounds: 2, workload, faults })).toBe('no-renewal')
  })

  it('is not blamed for a pause', async () => {
    const lock = await lockNamed('dbscheduler-stop.mjs#repaired')
    const pause = {
      kind: 'pause',
      node: 'client-1',
      at: { ...GRANTED, afterMs: 50 },
      forMs: 25_000,
    } as const
    expect(
      wayOf(lock, { workload: { startMs: [0, 100], workMs: 1_000 }, faults: [STOP, pause] }),
    ).toBe('paused')
  })

  it('stays the cause if the next holder loses its grant, too', async () => {
    const lock = await lockNamed('dbscheduler-stop.mjs#published')
    const at = { node: 'client-1', event: 'write-sent' } as const
    const loss = { kind: 'crash', node: 'database', at, forMs: 0, losesDisk: true } as const
    const input = { seed: 1, workload: { workMs: 21_000 }, faults: [loss, STOP] }
    expect(wayOf(lock, input)).toBe('heartbeat-ends')
  })

  it('lets a handler release the lock of whichever job of its process has it', async () => {
    const lock = await lockNamed(BRIEFLY)
    const plan = parsePlan({
      format: PLAN_FORMAT,
      algorithm: lock.name,
      clients: 3,
      workload: { clientsPerProcess: 2, startMs: [100, 0, 100], workMs: 5_000 },
      faults: [{ ...STOP, at: 1_000 }],
    })
    const ends: string[] = []
    run(plan, {
      algorithm: lock,
      fact: (one) =>
        void (one.kind === 'service-revoked' && ends.push(`${one.hold} ${one.by?.hold}`)),
    })
    expect([ends[0], violatedIn(plan, lock)]).toEqual(['client-2#1 client-2#1', []])
  })
})
