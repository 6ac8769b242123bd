import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, describe, expect, it } from 'vitest'
import { algorithms } from '#algorithms'
import type { AnyLock } from '#algorithms'
import { drawPlan } from '../plans/random/draw.ts'
import { judgeTrace } from './judge-trace.ts'
import { parsePlan, PLAN_FORMAT } from '../engine/plan/plan.ts'
import type { Plan } from '../engine/plan/plan.ts'
import { algorithmNamed } from '../engine/plan/resolve.ts'
import { replay } from './replay-file.ts'
import { run } from '../engine/runner/runner.ts'
import { endOf } from '../engine/run/trace.ts'
import { openTrace, readTrace } from './trace-file.ts'

const folder = mkdtempSync(join(tmpdir(), 'locksim-replay-'))
afterAll(() => rmSync(folder, { recursive: true, force: true }))

const recorded = (plan: Plan, path: string) => {
  const writer = openTrace(path, plan)
  const result = run(plan, { record: writer.event })
  writer.end(result)
  return result
}

describe.each(algorithms.map((algorithm) => [algorithm.name, algorithm] as const))(
  'a trace of %s',
  (name, algorithm) => {
    it.each([1, 2, 3, 4, 5, 6])(
      'replays without a difference and with the same verdicts (seed %i)',
      (seed) => {
        const path = join(folder, `${name}-${seed}.jsonl`)
        const result = recorded(drawPlan(algorithm, seed), path)
        expect(replay(path).difference).toBeUndefined()

        const trace = readTrace(path)
        expect(trace.end).toEqual(endOf(result))
        const judged = judgeTrace(trace)
        expect(judged.landed).toEqual(result.landed)
        expect(judged.measures).toEqual(result.measures)
        expect(judged.verdicts).toEqual(result.verdicts)
      },
    )
  },
)

describe('a trace of a lock in no registry', () => {
  it('gives the same verdicts as the run if a grant never ends, which JSON writes as null', () => {
    const path = join(folder, 'endless.jsonl')
    const endless = {
      ...(algorithmNamed('no-lock') as AnyLock),
      name: 'endless',
      gives: () => ({ token: false, validity: true }),
      *acquire() {
        return { validUntilMs: Infinity }
      },
    } as unknown as AnyLock
    const plan = parsePlan({ format: PLAN_FORMAT, algorithm: 'endless' })
    const writer = openTrace(path, plan, endless)
    const result = run(plan, { algorithm: endless, record: writer.event })
    writer.end(result)
    const trace = readTrace(path)
    expect(trace.events.filter(({ kind }) => kind === 'granted')).toContainEqual(
      expect.objectContaining({ validUntilMs: Infinity }),
    )
    expect(judgeTrace(trace).verdicts).toEqual(result.verdicts)
  })
})
