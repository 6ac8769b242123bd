/** The worst defect of a lock is reported first, and a known defect does not hide another one. */

import { describe, expect, it } from 'vitest'
import { parsePlan, PLAN_FORMAT } from '../../runs/engine/plan/plan.ts'
import type { PlanInput } from '../../runs/engine/plan/plan.ts'
import { run, Runner } from '../../runs/engine/runner/runner.ts'
import { answerRun } from '../../runs/explain/answer/run-answer.ts'
import { examine } from '../../runs/explain/examine/examine.ts'
import { defectsOnlyIn } from '../../runs/explain/examine/examined.ts'
import { commandIn } from '../support/helpers/command-in.ts'
import { lockNamed, referenceIn, wholeAnswerOf } from './answer-of.ts'

const pathOf = (name: string): string => `../../examination/locks/several-mistakes.sim.mjs#${name}`

const defectsUntilFirst = async (name: string) =>
  wholeAnswerOf(await lockNamed(pathOf(name)), { runs: 1, until: 'defect' }).defects

const toldByRun = async (name: string, fields: Partial<PlanInput>) => {
  const plan = parsePlan({ format: PLAN_FORMAT, algorithm: referenceIn(pathOf(name)), ...fields })
  return answerRun(run(plan, { algorithm: await lockNamed(pathOf(name)) })).findings[0]
}

const OVERLAP = { workload: { scripts: [[{ workMs: 1_000 }], [{ atMs: 100, workMs: 2_000 }]] } }

describe('a lock with several mistakes', () => {
  it('is blamed for the acquire that overwrites a lock, not for the release after it', async () => {
    const [first] = await defectsUntilFirst('overwrites')
    expect(first?.ending.breach?.stage).toBe('acquire')
    expect(first?.repair.cause).toMatch(/: the server received no NX$/)
    expect((await toldByRun('overwrites', OVERLAP))?.ending?.breach?.stage).toBe('acquire')
  })

  it('gets the defect that needs no fault first, although the search meets a crash sooner', async () => {
    const defects = await defectsUntilFirst('racesAndStays')
    expect(defects.map(({ ending }) => ending.rule)).toEqual(['one-holder'])
  })

  it('gets a second defect if it never expires and a release also forgets its owner', async () => {
    const examined = async (name: string) =>
      examine(new Runner(await lockNamed(pathOf(name))), { effort: 0, faults: [] })
    const [late, twin] = [await examined('clearsLate'), await examined('clearsFirst')]
    const [added, ...others] = defectsOnlyIn(late, twin)
    expect([added?.ending, others, defectsOnlyIn(twin, late)]).toEqual(['not-released', [], []])
    const { repair } = (await toldByRun('clearsLate', added?.plan ?? {})) ?? {}
    expect(repair?.cause).toMatch(/a job of the same process, .* then sent no request$/)
  })
})

it('the full report shows the steps of a defect once, and names the other guarantees that it violates', async () => {
  const options = '--full --runs 5 --effort 0 --faults none'.split(' ')
  const lock = referenceIn(pathOf('overwrites'))
  const { text } = await commandIn({}).locksim(['fuzz', lock, ...options])
  expect(text).toContain('The defect ends-other, which is shown above, also violates lost-update.')
  expect(text).not.toMatch(/overwrites violates lost-update/)
})

describe('the headline of a lock that is taken from its holder', () => {
  it.each([
    ['overwrites', /before its lease of 10 s is over$/],
    ['overwritesForGood', /before it is released$/],
  ])('mentions a lease only if the lock has one: %s', async (name, words) => {
    expect((await toldByRun(name, OVERLAP))?.ending?.breach?.text).toMatch(words)
  })
})

describe('the cause of two holders', () => {
  it('is the start of a process only if later attempts delete nothing', async () => {
    expect((await toldByRun('cleansAtStart', OVERLAP))?.repair?.cause).toMatch(
      /^a process that starts deletes a live lock: DEL/,
    )
    const always = await toldByRun('cleansEachTime', OVERLAP)
    expect([always?.ending?.name, always?.repair?.cause]).toEqual(['ends-other', undefined])
  })

  it('is an object of options that ioredis cannot send', async () => {
    const { repair } = (await toldByRun('passesObject', OVERLAP)) ?? {}
    expect(repair?.cause).toMatch(/^the server rejected SET .*\[object Object\]/)
    expect(repair?.text).toContain("set(key, value, 'PX', milliseconds, 'NX')")
  })
})
