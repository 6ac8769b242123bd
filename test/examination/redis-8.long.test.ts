/** The answers for locks on a Redis with snapshots or an append-only file, and for a script that fails. */

import { expect, it } from 'vitest'
import type { AnyAlgorithm } from '#algorithms'
import { answerRun } from '../../runs/explain/answer/run-answer.ts'
import { loadRealLock } from '../../runs/real-code/adapter/load-real-lock.ts'
import { parsePlan, PLAN_FORMAT } from '../../runs/engine/plan/plan.ts'
import type { PlanInput } from '../../runs/engine/plan/plan.ts'
import { run } from '../../runs/engine/runner/runner.ts'
import { highlightsOf } from '../../runs/explain/story/highlights.ts'
import { runForStory } from '../../runs/explain/story/rerun.ts'
import { keyLock, realModule } from '../support/helpers/real-module.ts'
import { examinedLock } from './examined-locks.ts'

const planOf = ({ name }: AnyAlgorithm, input: Partial<PlanInput>) =>
  parsePlan({ format: PLAN_FORMAT, algorithm: name, clients: 2, ...input })

it.each([
  ['crash', ['forgets']],
  ['shutdown', []],
] as const)(
  'finds no defect if a %s follows a release that the last snapshot lacks',
  async (kind, endings) => {
    const algorithm = await examinedLock('redis-8#field')
    const plan = planOf(algorithm, {
      clients: 3,
      statedOptions: { persistence: 'snapshots' },
      progressWithinMs: 5_000,
      workload: { workMs: 1_000, startMs: [59_500, 61_500, 61_600] },
      faults: [{ kind, node: 'redis', at: 61_000, forMs: 100 }],
    })
    expect(
      answerRun(run(plan, { algorithm })).findings.flatMap(({ ending }) => ending?.name ?? []),
    ).toEqual(endings)
  },
)

it('shows the error of the script that should have renewed a lease', async () => {
  const algorithm = await examinedLock('redis-8#fieldWithTypo')
  const plan = planOf(algorithm, { workload: { workMs: 15_000, startMs: [0, 11_000] } })
  const story = runForStory(plan, algorithm, 'exclusion/effect')
  expect(JSON.stringify(highlightsOf(story, 'exclusion/effect', 10).rows)).toMatch(
    /error in line 2: .* variable 'KEY'/,
  )
})

it('names the setting that a lock with WAITAOF needs, and runs with it', () => {
  const source = keyLock().replace(
    'const token =',
    "await redis.call('WAITAOF', 1, 0, 0)\nconst token =",
  )
  const load = (line: string) => {
    const file = realModule({ 'mine.sim.ts': `${source}\n${line}` })
    return loadRealLock(file, file).lock
  }
  const line = "export const locksim = { service: { persistence: 'always' } }"
  expect(() => load('')).toThrow(line)
  expect(load(line).leaseMs({} as never)).toBe(10_000)
})
