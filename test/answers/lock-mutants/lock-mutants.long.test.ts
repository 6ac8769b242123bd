/** All mutants of the real locks against the systematic runs of `check`. */

import { describe, expect, it } from 'vitest'
import { InputError } from '../../../runs/engine/plan/errors.ts'
import { examineEdit } from '../../support/helpers/examined-edit.ts'
import { mutantsOf, MUTATED_LOCKS, originalOf, recordedLock } from './lock-mutants.ts'
import type { LockMutant } from './lock-mutants.ts'

it.each(MUTATED_LOCKS)('each row of the mutants of %s gives another source', (lock) => {
  const sources = mutantsOf(lock).map(({ source }) => source)
  expect(new Set(sources).size).toBe(sources.length)
})

it('check points at a harmful change of a lock, and passes a refactoring', async () => {
  const project = await recordedLock('redis-renewing', 5)
  const results = []
  for (const mutant of mutantsOf('redis-renewing').filter(({ name }) =>
    /12_000, held.owner|maintenance/.test(name),
  ))
    results.push(await project.check(mutant))
  expect(results).toMatchObject([{ status: 1, isQuoted: true }, { status: 0 }])
})

it('all but 5 % of the harmful mutants must be noticed', () => {
  const harmful = MUTATED_LOCKS.flatMap(mutantsOf).filter(({ label }) => label === 'harmful')
  expect(harmful.length).toBeGreaterThanOrEqual(150)
  expect(
    harmful.filter(({ whySurvives }) => whySurvives).length / harmful.length,
  ).toBeLessThanOrEqual(0.05)
})

describe.each(MUTATED_LOCKS)('the examination of %s', (lock) => {
  const complaintsOf = ({ source }: LockMutant): Promise<readonly string[]> =>
    examineEdit(originalOf(lock), source).then(
      ({ differences }) => differences.map(({ message }) => message),
      (error: unknown) => (error instanceof InputError ? [error.message] : Promise.reject(error)),
    )
  const mutants = mutantsOf(lock).map((one) => [one.name, one] as const)
  const isNoticed = ({ label, whySurvives }: LockMutant) =>
    label === 'harmful' && whySurvives === undefined

  it.each(mutants.filter(([, one]) => isNoticed(one)))('notices %s', async (_name, mutant) => {
    expect(await complaintsOf(mutant)).not.toEqual([])
  })

  it.each(mutants.filter(([, one]) => !isNoticed(one)))('passes %s', async (_name, mutant) => {
    expect(await complaintsOf(mutant)).toEqual([])
  })
})
