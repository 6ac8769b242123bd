/** The headline of a picture, for many seeds. `test/pictures.long.test.ts` tries one. */

import { expect, inject, it } from 'vitest'
import { everyScenario, hasHonestHeadline, pictured } from '../helpers/pictures.ts'
import { seeds } from '../helpers/seeds.ts'

it('is never greener than the verdicts, for every lock and scenario, with many seeds', () => {
  const dishonest: string[] = []
  let runs = 0
  for (const { name, algorithm, plan } of everyScenario(seeds(20, inject('seed')))) {
    runs++
    if (!hasHonestHeadline(pictured(algorithm, plan))) dishonest.push(name)
  }
  expect(dishonest).toEqual([])
  expect(runs).toBeGreaterThan(10_000)
})
