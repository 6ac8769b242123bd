/** Faulty locks after public reports, against the fixed runs. `twins.search.test.ts` has whole campaigns. */

import { expect, it } from 'vitest'
import { examine } from '../../runs/explain/examine/examine.ts'
import { lockNamed } from '../answers/answer-of.ts'
import { faultyLocksIn, twinOf } from './twins.ts'

/** A lock may need all its servers on purpose, so no rule forbids that. */
const ONLY_IN_PROFILE = 'one-error-vetoes'
const NEEDED_EFFORT: Readonly<Record<string, number>> = { 'watchdog-after-cancel': 2 }

const LOCKS = faultyLocksIn('reported')

it.each(LOCKS)('the fixed runs show what is wrong with %s', async (name, path) => {
  const { defects, profile } = examine(await lockNamed(path), {
    endsAtDefect: true,
    effort: NEEDED_EFFORT[name],
  })
  expect(
    name === ONLY_IN_PROFILE ? profile?.survivesMinority === false : defects.length === 1,
  ).toBe(true)
})

it.each(LOCKS)('the first level does not accuse the twin of %s', async (_name, path) => {
  expect(examine(await lockNamed(twinOf(path)), { effort: 0 }).defects).toEqual([])
})
