/** Each twin and its faulty version under the commands, with their usual runs. */

import { describe, expect, inject, it } from 'vitest'
import { FRESH_RUNS } from '../../runs/commands/check/differences.ts'
import { worseHere } from '../../runs/commands/diff/diff-here.ts'
import { lockNamed, namesOf, wholeAnswerOf } from '../answers/answer-of.ts'
import { checkedVersion } from '../support/helpers/checked-version.ts'
import { faultyLocksIn, twinOf } from './twins.ts'

describe.each(faultyLocksIn('ladder'))(
  'from the twin of %s to its faulty version,',
  (_name, path) => {
    it('check fails', async () => {
      const saved = (await checkedVersion(twinOf(path), FRESH_RUNS)).record()
      const { differences } = (await checkedVersion(path, FRESH_RUNS)).check(saved)
      expect(differences.map(({ message }) => message).join()).toContain('a new defect')
    })

    it('diff fails', async () => {
      const versions = { before: await lockNamed(twinOf(path)), after: await lockNamed(path) }
      expect(worseHere(versions, { seed: 0, runs: 1 }).found).toMatchObject([{ failing: 'after' }])
    })
  },
)

it.each(faultyLocksIn('reported'))('fuzz does not accuse the twin of %s', async (_name, path) => {
  const { defects } = wholeAnswerOf(await lockNamed(twinOf(path)), {
    seed: inject('seed'),
    runs: 500,
  })
  expect(namesOf(defects)).toEqual([])
})
