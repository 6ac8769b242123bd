import { describe, expect, it } from 'vitest'
import { parsePlan, PLAN_FORMAT } from '../../engine/plan/plan.ts'
import type { Plan } from '../../engine/plan/plan.ts'
import { algorithmNamed } from '../../engine/plan/resolve.ts'
import { run } from '../../engine/runner/runner.ts'
import { planScenario, scenarioNamed } from '../../plans/scenarios/index.ts'
import { answerRun } from './run-answer.ts'

const service = { persistence: 'none' }
const result = run(
  planScenario(scenarioNamed('gc-pause'), algorithmNamed('redlock'), 42, { service }) as Plan,
)

describe('the answer on a run', () => {
  const answer = answerRun(result)

  it('has the findings in order, the first with ending, evidence and repair, what was assumed, and the exit code', () => {
    expect(answer).toMatchObject({
      findings: [
        {
          ending: { name: 'late' },
          sentence: expect.stringContaining('was paused'),
          repair: { kind: 'tokens' },
        },
        { guarantee: 'exclusion/belief' },
        { guarantee: 'lost-update' },
      ],
      assumed: { service },
      exitCode: 1,
    })
  })

  it('is plain data', () => {
    expect(JSON.parse(JSON.stringify(answer))).toEqual(answer)
  })

  it('says less without the lock, and nothing different', () => {
    const less = answerRun({ ...result, algorithm: undefined })
    expect(answer).toMatchObject(less)
    expect(less.findings[0]).not.toHaveProperty('repair')
  })
})

it('advises a shorter lease if the lock of a dead leader outlasts the period', () => {
  const plan = parsePlan({
    format: PLAN_FORMAT,
    algorithm: 'redbeat',
    parameters: { lockTimeoutMs: 1_500_000, maxIntervalMs: 300_000 },
    rounds: 5,
    workload: { startMs: [0, 500] },
    faults: [{ kind: 'crash', node: 'client-1', at: 30_000 }],
  })
  expect(answerRun(run(plan)).findings[0]?.repair?.text).toContain('lower lockTimeoutMs')
})
