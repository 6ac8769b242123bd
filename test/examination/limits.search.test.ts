/** The limits of a correct lock must not depend on the number of its random runs. */

import { expect, inject, it } from 'vitest'
import { makeFreshRuns } from '../../runs/commands/check/check-lock.ts'
import { lockNamed } from '../answers/answer-of.ts'
import { KNOWN_LOCKS } from '../answers/known/index.ts'
import { isBrokenLock } from '../answers/known/truth.ts'

it.each(KNOWN_LOCKS.filter(([, truth]) => truth.limits !== undefined && !isBrokenLock(truth)))(
  '500 random runs of %s show no failure that the first level lacks',
  async (_title, { lock, parameters = {} }) => {
    const budget = { seed: inject('seed'), runs: 500, effort: 0, parameters, service: {} }
    const { sum, examined } = makeFreshRuns(await lockNamed(lock), { budget, files: [] })
    const fixed = examined.limits.map(({ ending }) => ending)
    expect(fixed).not.toEqual([])
    expect((sum.endings ?? []).filter(({ ending }) => !fixed.includes(ending))).toEqual([])
  },
)
