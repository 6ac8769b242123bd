/** Each guarantee that a model claims is tested, or the report says what the model lacks. */

import { mkdtempSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { describe, expect, it } from 'vitest'
import { algorithms, isLock } from '#algorithms'
import { answered } from '../../../runs/commands/fuzz/fuzz-outcome.ts'
import { parsePlan } from '../../../runs/engine/plan/plan.ts'
import { algorithmNamed } from '../../../runs/engine/plan/resolve.ts'
import { run, Runner } from '../../../runs/engine/runner/runner.ts'
import { examine } from '../../../runs/explain/examine/examine.ts'
import { judgeTrace } from '../../../runs/files/judge-trace.ts'
import { openTrace, readTrace } from '../../../runs/files/trace-file.ts'
import { checkedVersion } from '../../support/helpers/checked-version.ts'
import { lockNamed, referenceIn, namesOf, unwrapped, wholeAnswerOf } from '../answer-of.ts'

/** A coordinator has no lease, so it is not meant to survive a crash. */
const answerOn = async (name: string, request = {}) => {
  const lock = await lockNamed(`coordinator.mjs#${name}`)
  const answer = wholeAnswerOf(lock, { runs: 20, effort: 0, faults: ['pause'], ...request })
  const { exitCode } = answered(answer.result).answer
  return { ...answer, exitCode, screen: unwrapped(answer.screen) }
}

describe('starvation', () => {
  it('is a defect of a queue that serves the last client first, and needs no fault', async () => {
    const { defects, exitCode, screen } = await answerOn('lifo')
    expect([namesOf(defects), exitCode]).toEqual([['starves'], 1])
    expect(defects[0]?.counterexample).toMatchObject({ minimal: true, plan: { clients: 3 } })
    expect(screen).toContain('No fault is needed')
  })

  it.each([{}, { guarantee: 'starvation' }])(
    'is tested in a fair queue, and holds (%o)',
    async (request) => {
      const { exitCode, screen } = await answerOn('fifo', request)
      expect(exitCode).toBe(0)
      expect(screen).not.toContain('untested')
    },
  )

  it('is a limitation of a lock that does not claim to prevent it, and is tested only on request', async () => {
    expect((await answerOn('lifoUnclaimed')).exitCode).toBe(0)
    const { limits, defects, exitCode } = await answerOn('lifoUnclaimed', {
      guarantee: 'starvation',
    })
    expect([namesOf(limits), defects, exitCode]).toEqual([['unfair'], [], 1])
  })

  it.each(
    algorithms
      .filter(({ claims }) => claims.some(({ guarantee }) => guarantee === 'starvation'))
      .map(({ name }) => name),
  )('is tested in %s, which claims to prevent it', (name) => {
    const { verdicts } = examine(new Runner(algorithmNamed(name)), { faults: [], effort: 0 })
    expect(verdicts?.['starvation']).toEqual({ held: 3, violated: 0 })
  })

  it('does not happen to the readers or the writers of zk-read-write', () => {
    const lock = algorithmNamed('zk-read-write')
    const { verdicts } = examine(new Runner(lock), {
      faults: [],
      effort: 0,
      guarantee: 'starvation',
    })
    expect(isLock(lock) && verdicts?.['starvation']).toEqual({ held: 5, violated: 0 })
  })
})

describe('an invariant', () => {
  it('that fails is shrunk and explained, with its message and the requests before it', async () => {
    const { defects, exitCode, screen } = await answerOn('shortQueue')
    expect([namesOf(defects), exitCode]).toEqual([['breaks-invariant'], 1])
    expect(defects[0]?.counterexample).toMatchObject({ minimal: true, plan: { clients: 4 } })
    expect(screen).toContain(
      'short-queue violates its invariant: 3 clients wait. This is a defect.',
    )
    expect(screen.match(/ACQUIRE \(line \d+\) → no reply yet/g)).toHaveLength(3)
  })

  it('that holds gets a verdict', async () => {
    const { exitCode, screen } = await answerOn('neverIdle')
    expect(exitCode).toBe(0)
    expect(screen).toContain('invariant held: it was true after each step of a server')
  })

  const runOf = async (name: string) => {
    const algorithm = await lockNamed(`coordinator.mjs#${name}`)
    return run(parsePlan({ format: 'locksim-plan/1', algorithm: algorithm.name }), { algorithm })
  }

  it('may fail by an assertion', async () => {
    const { verdicts } = await runOf('asserting')
    expect(verdicts.at(-1)).toMatchObject({
      guarantee: 'invariant',
      verdict: 'violated',
      evidence: 'a client waits',
    })
  })

  it('has its verdict in a saved trace, which is judged without the model', async () => {
    const algorithm = await lockNamed('coordinator.mjs#asserting')
    const plan = parsePlan({ format: 'locksim-plan/1', algorithm: algorithm.name })
    const path = join(mkdtempSync(join(tmpdir(), 'locksim-')), 'trace.jsonl')
    const trace = openTrace(path, plan, algorithm)
    const result = run(plan, { algorithm, record: trace.event })
    trace.end(result)
    expect(judgeTrace(readTrace(path)).verdicts).toEqual(result.verdicts)
  })

  it('that is removed from a recorded model fails `check`', async () => {
    const versionOf = (name: string) =>
      checkedVersion(referenceIn(`coordinator.mjs#${name}`), 2, { effort: 0 })
    const recorded = (await versionOf('neverIdle')).record()
    const { differences } = (await versionOf('fifo')).check(recorded)
    expect(differences).toContainEqual(
      expect.objectContaining({ kind: 'untested', guarantee: 'invariant' }),
    )
  })

  it.each([
    ['mistyped', /its invariant\(\) threw TypeError.*coordinator\.mjs:\d+/],
    ['counting', /its invariant\(\) returned 0; return true if it holds/],
  ])(
    'with a mistake of its own is an error of the model, and no violation: %s',
    async (name, message) => {
      await expect(runOf(name)).rejects.toThrow(message)
    },
  )
})

it('a claim that cannot be tested gets a line which says what to add', async () => {
  const { exitCode, screen } = await answerOn('boasting')
  expect(exitCode).toBe(4)
  for (const advice of [
    /fencing not offered, although claimed: .*?`token: true`/,
    /exclusion\/validity not offered, although claimed.*?`validity: true`/,
    /fairness not offered, although claimed.*?add a `doorway`/,
    /reentrancy not offered, although claimed.*?`reentry: true`/,
    /invariant untested: add a function `invariant\(views\)`/,
    /agreement untested: it is no guarantee of a lock/,
  ])
    expect(screen).toMatch(advice)
})
