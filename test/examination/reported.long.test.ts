/** Faulty locks after public reports, against the systematic runs. `twins.search.test.ts` has whole campaigns. */

import { expect, it } from 'vitest'
import { parsePlan } from '../../runs/engine/plan/plan.ts'
import { run, Runner } from '../../runs/engine/runner/runner.ts'
import { examine } from '../../runs/explain/examine/examine.ts'
import { lockNamed } from '../answers/answer-of.ts'
import { faultyLocksIn, twinOf } from './twins.ts'

/** A lock may need all its servers on purpose, so no rule forbids that. */
const ONLY_IN_PROFILE = 'one-error-vetoes'
const NEEDED_EFFORT: Readonly<Record<string, number>> = { 'watchdog-after-cancel': 2 }

const LOCKS = faultyLocksIn('reported')

it.each(LOCKS)('the systematic runs show what is wrong with %s', async (name, path) => {
  const { defects, profile } = examine(new Runner(await lockNamed(path)), {
    endsAtDefect: true,
    effort: NEEDED_EFFORT[name],
  })
  expect(
    name === ONLY_IN_PROFILE ? profile?.survivesMinority === false : defects.length === 1,
  ).toBe(true)
})

it.each(LOCKS)('the first level does not accuse the twin of %s', async (_name, path) => {
  expect(examine(new Runner(await lockNamed(twinOf(path))), { effort: 0 }).defects).toEqual([])
})

it('a statement that begins to wait for a row is not blamed for a commit in the same instant', async () => {
  const algorithm = await lockNamed(twinOf(new Map(LOCKS).get('schedule-moves-back') ?? ''))
  const workload = { startMs: [1, 0], workMs: 60_000 }
  const plan = { algorithm: algorithm.name, seed: 3, clients: 3, rounds: 2, workload }
  const { verdicts } = run(parsePlan({ format: 'locksim-plan/1', ...plan }), { algorithm })
  expect(verdicts.find(({ guarantee }) => guarantee === 'ownership')?.verdict).not.toBe('violated')
})
