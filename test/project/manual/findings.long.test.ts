/** Every finding in `docs/project/findings.md`: its plan shows it in the published package, and no longer after a repair. */

import { rmSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { describe, expect, it } from 'vitest'
import type { AnyLock } from '#algorithms'
import type { FactEvent } from '#sim'
import { diagnose } from '../../../runs/explain/diagnosis/diagnose.ts'
import { answerRun } from '../../../runs/explain/answer/run-answer.ts'
import { readPlan } from '../../../runs/files/plan-file.ts'
import type { Plan } from '../../../runs/engine/plan/plan.ts'
import { run, Runner } from '../../../runs/engine/runner/runner.ts'
import { loadAlgorithms } from '../../../runs/user-code/load/load-locks.ts'
import { planScenario, scenarioNamed } from '../../../runs/plans/scenarios/index.ts'
import { findingsOnPage } from '../../support/helpers/findings-page.ts'
import { findings, holdersIn } from '../../fidelity/real/findings.ts'
import type { Outcome } from '../../fidelity/real/findings.ts'
import { postgresFindings } from '../../fidelity/real/postgres-findings.ts'
import { queueFindings } from '../../fidelity/real/queue-findings.ts'
import { repairedCopy } from '../../fidelity/real/repaired.ts'

const ROOT = join(import.meta.dirname, '../../..')

const outcomeOf = async (plan: Plan, module: string): Promise<Outcome> => {
  const [algorithm] = await loadAlgorithms([module])
  const facts: FactEvent[] = []
  const fact = (event: FactEvent): void => void facts.push(event)
  const { verdicts } = run(plan, { fact, ...(algorithm === undefined ? {} : { algorithm }) })
  return { verdicts, facts }
}

/** How late a real process may be on a busy machine. `npm run real-processes` plays the same plans. */
const LATE_MS = 900

const withLateClient = (plan: Plan, late: number): Plan => {
  const startMs = plan.workload.startMs.map((ms, index) => (index === late ? ms + LATE_MS : ms))
  return { ...plan, workload: { ...plan.workload, startMs } }
}

const ALL = { ...findings, ...queueFindings, ...postgresFindings }

describe.each(Object.entries(ALL))('%s', (name, finding) => {
  const plan = readPlan(join(ROOT, 'test/packages/plans', `${name}.json`))

  it('has one paragraph on the page, which names its plan', () => {
    expect(findingsOnPage.filter((one) => one.plan === name)).toHaveLength(1)
  })

  it('occurs in the published package', async () => {
    expect(finding.isShownBy(await outcomeOf(plan, plan.algorithm))).toBe(true)
  })

  it.each([...plan.workload.startMs.keys()])(
    'also occurs if the client with the index %i begins late',
    async (late) => {
      const outcome = await outcomeOf(withLateClient(plan, late), plan.algorithm)
      expect(finding.isShownBy(outcome)).toBe(true)
    },
  )

  it('does not occur under the same plan after the repair', async () => {
    const copy = repairedCopy(ROOT, plan.algorithm, finding)
    try {
      const outcome = await outcomeOf(plan, copy)
      expect(holdersIn(outcome.facts), 'clients that got the lock').toBe(plan.clients)
      expect(finding.isShownBy(outcome)).toBe(false)
    } finally {
      rmSync(dirname(copy), { recursive: true, force: true })
    }
  })
})

it('does not call it a defect that bottleneck removes a job whose expiration is over', async () => {
  const [lock] = await loadAlgorithms([join(ROOT, 'test/packages/bottleneck.sim.ts')])
  const algorithm = lock as AnyLock
  const plan = planScenario(scenarioNamed('gc-pause'), algorithm, 0) as Plan
  expect(
    diagnose({ runner: new Runner(algorithm), guarantee: 'exclusion/effect' }, plan)?.ending.way,
  ).toBe('paused')
})

it.each([
  ['knex-first-start', 'recovers', /SELECT 2/],
  ['medusa-postgres-expire', 'dead-holder', /insert into/i],
])('the answer on %s names the rule %s, and quotes its cause', async (name, rule, words) => {
  const plan = readPlan(join(ROOT, 'test/packages/plans', `${name}.json`))
  await loadAlgorithms([plan.algorithm])
  const [finding] = answerRun({ ...run(plan), asked: 'deadlock-freedom' }).findings
  expect(finding?.ending?.rule).toBe(rule)
  expect(JSON.stringify(finding?.evidence)).toMatch(words)
})
