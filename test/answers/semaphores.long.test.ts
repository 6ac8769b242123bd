/** Semaphores in scenarios and drawn plans. */

import { describe, expect, it } from 'vitest'
import { answerRun } from '../../runs/explain/answer/run-answer.ts'
import { drawPlan } from '../../runs/plans/random/draw.ts'
import { parsePlan } from '../../runs/engine/plan/plan.ts'
import type { Plan } from '../../runs/engine/plan/plan.ts'
import { run } from '../../runs/engine/runner/runner.ts'
import { planScenario, scenarioNamed } from '../../runs/plans/scenarios/index.ts'
import { lockNamed } from './answer-of.ts'
import { CORRECT_SEMAPHORES } from './known/semaphores.ts'

const SORTED = 'semaphores.sim.mjs#sorted'

const runScenario = async (name: string, scenario: string, overrides = {}) => {
  const algorithm = await lockNamed(name)
  return run(planScenario(scenarioNamed(scenario), algorithm, 0, overrides) as Plan, { algorithm })
}

describe('a correct semaphore', () => {
  it.each(CORRECT_SEMAPHORES)('%s passes a run without faults', async (name) => {
    expect(answerRun(await runScenario(name, 'calm', { rounds: 1 })).exitCode).toBe(0)
  })

  it('holds nothing with as many clients as permits', async () => {
    const result = await runScenario(SORTED, 'calm', { clients: 2 })
    expect(result.verdicts.filter(({ verdict }) => verdict === 'held')).toEqual([])
    expect(answerRun(result).exitCode).toBe(4)
  })

  it('does not offer guarantees that assume one holder', async () => {
    const { verdicts } = await runScenario(SORTED, 'calm')
    expect(verdicts.find(({ guarantee }) => guarantee === 'lost-update')?.verdict).toBe(
      'not offered',
    )
  })

  it('lets too many in after a pause, which tokens do not repair', async () => {
    const [finding] = answerRun(await runScenario(SORTED, 'gc-pause')).findings
    expect(finding).toMatchObject({ ending: { name: 'late' }, repair: { brief: 'spare capacity' } })
  })

  it('can lose its server in the instant in which one request ends a permit and grants another', async () => {
    const algorithm = await lockNamed(SORTED)
    const calm = planScenario(scenarioNamed('calm'), algorithm, 0) as Plan
    const faults = [
      ...['client-1', 'client-2'].map((node) => ({
        kind: 'crash',
        node,
        at: { node, event: 'granted' },
      })),
      { kind: 'crash', node: 'redis', at: { node: 'redis', event: 'service-revoked' } },
    ]
    const workload = { scripts: [[{}], [{ atMs: 6_000 }], [{ atMs: 12_000 }], []] }
    const facts: string[] = []
    run(parsePlan({ ...calm, clients: 4, workload, faults, horizonMs: 20_000 }), {
      algorithm,
      fact: ({ kind }) => void facts.push(kind),
    })
    expect(facts.filter((kind) => kind.startsWith('service-'))).toEqual(
      ['granted', 'granted', 'revoked', 'granted', 'revoked', 'revoked'].map(
        (kind) => `service-${kind}`,
      ),
    )
  })

  it('has more clients than permits in every drawn plan', async () => {
    const lock = await lockNamed(SORTED)
    for (let seed = 0; seed < 100; seed++) expect(drawPlan(lock, seed).clients).toBeGreaterThan(2)
  })

  it('gets the line to declare if its module lacks it', async () => {
    const [finding] = answerRun(await runScenario('semaphores.sim.mjs#undeclared', 'calm')).findings
    expect(finding?.repair?.declaration).toContain('export const locksim = { permits: 3 }')
  })
})
