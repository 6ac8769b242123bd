import { describe, expect, it } from 'vitest'
import type { AnyAlgorithm } from '#algorithms'
import type { TraceEvent } from '#sim'
import { withAnswer } from '../../explain/answer/run-answer.ts'
import { planFor } from '../../plans/random/request.ts'
import type { RunRequest } from '../../engine/plan/repeat.ts'
import { parsePlan, PLAN_FORMAT } from '../../engine/plan/plan.ts'
import { algorithmNamed } from '../../engine/plan/resolve.ts'
import { run } from '../../engine/runner/runner.ts'
import { storyOf } from '../../explain/story/story.ts'
import { runBrief } from './run-brief.ts'
import { plainStyle } from './style.ts'

const runOf = (algorithm: AnyAlgorithm, request: RunRequest) => {
  const plan = planFor(algorithm, request)
  if ('skip' in plan) return undefined
  const events: TraceEvent[] = []
  const result = run(plan, { record: (event) => events.push(event) })
  return { ...result, story: storyOf({ ...result, events }) }
}

describe('the advice on a store that checks the tokens of writes', () => {
  const adviceOf = (lock: string, request: RunRequest) => {
    const result = runOf(algorithmNamed(lock), { ...request, fencing: 'writes' })
    if (result === undefined) throw new Error(`${lock} does not take part`)
    const text = runBrief(
      { ...withAnswer(result), events: [], repeat: '', docs: 'docs/' },
      plainStyle,
    )
    return /^fix: +([^]*)/m.exec(text)?.[1]?.replaceAll(/\s+/g, ' ')
  }

  it('is to check those of reads, too, if the store was harmed', () => {
    // The old holder writes between the read and the write of the new one.
    const plan = parsePlan({
      format: PLAN_FORMAT,
      algorithm: 'redlock',
      workload: { startMs: [0, 100], workMs: 2_000 },
      faults: [{ kind: 'pause', node: 'client-1', at: 100, forMs: 11_000 }],
    })
    expect(adviceOf('redlock', { plan, settings: ['tokenCounter=true'] })).toMatch(
      /of reads, too .*: --fencing all/,
    )
  })

  it('is missing if the tokens prevented the harm', () => {
    expect(adviceOf('etcd-mutex', { scenario: 'gc-pause' })).toBeUndefined()
  })
})
