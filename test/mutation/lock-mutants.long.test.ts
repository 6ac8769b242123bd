/** One mutant of each label, so that the script of `test:release` keeps working. */

import { expect, it, onTestFinished } from 'vitest'
import { MUTATED_LOCKS, mutantsOf, recordedLock } from './lock-mutants.ts'

it.each(MUTATED_LOCKS)('each row of the mutants of %s gives another source', (lock) => {
  const sources = mutantsOf(lock).map(({ source }) => source)
  expect(new Set(sources).size).toBe(sources.length)
})

it('check points at a harmful change of a lock, and passes a refactoring', async () => {
  const project = await recordedLock('redis-renewing', 5)
  onTestFinished(project.remove)
  const results = []
  for (const mutant of mutantsOf('redis-renewing').filter(({ name }) =>
    /12_000, held.owner|maintenance/.test(name),
  ))
    results.push(await project.check(mutant))
  expect(results).toMatchObject([{ status: 1, isQuoted: true }, { status: 0 }])
})
