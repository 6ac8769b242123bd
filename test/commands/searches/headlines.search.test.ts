/** The headline of a picture, for many seeds. `test/commands/pages/pictures.long.test.ts` tries one. */

import { expect, inject, it } from 'vitest'
import { algorithms } from '#algorithms'
import { everyScenario, hasHonestHeadline, pictured } from '../../support/helpers/pictures.ts'
import { seeds } from '../../support/helpers/seeds.ts'

it.each(algorithms)('is never greener than the verdicts of $name, in any scenario', (lock) => {
  const cases = everyScenario(seeds(20, inject('seed')), [lock])
  const dishonest = cases.filter(({ plan }) => !hasHonestHeadline(pictured(lock, plan)))
  expect(dishonest.map(({ name }) => name)).toEqual([])
  expect(cases.length).toBeGreaterThan(60)
})
