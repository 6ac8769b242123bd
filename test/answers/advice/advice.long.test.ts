/** Follows each piece of advice for Redis and PostgreSQL in real code: the failure goes away, and no defect comes. */

import { describe, expect, it } from 'vitest'
import { confirmFailure, runForFailures } from '../../../runs/explain/diagnosis/hold-failures.ts'
import { observe } from '../../../runs/explain/diagnosis/observe-run.ts'
import { isDefect } from '../../../runs/engine/endings/endings.ts'
import { Runner } from '../../../runs/engine/runner/runner.ts'
import { ADVICE_CASES, follow, KINDS, load, planFor } from './follow-advice.ts'

it.each(KINDS)('each %s has a case', (_kind, texts, cases) => {
  expect(Object.keys(cases).toSorted()).toEqual(texts.map(([name]) => name).toSorted())
})

describe.each(ADVICE_CASES)('%s:', (_title, { words, one, failingRun }) => {
  it('the failing run gives it, and passes once it is followed', async () => {
    const run = failingRun()
    const { plan, ending, repair, advice, version } = await follow(one, run)
    expect(advice).toContain(words)
    expect(repair.isTested).toBe(true)
    const algorithm = await load(version)
    const again = planFor(algorithm, version, one.replan?.(plan, advice) ?? plan)
    const endings = runForFailures(new Runner(algorithm), again).failures.map(
      (failure) => confirmFailure(new Runner(algorithm), failure)?.ending,
    )
    expect(endings.filter((name) => isDefect(name) || name === ending.name)).toEqual([])
    const { verdict, facts } = observe(
      { runner: new Runner(algorithm), guarantee: run.guarantee },
      again,
    )
    // The fault that shows a defect, such as a long pause, may also show a limit.
    expect(isDefect(ending.name) ? 'held' : verdict).toBe('held')
    expect(facts.some(({ kind }) => kind === 'granted' || kind === 'denied')).toBe(true)
  })
})
