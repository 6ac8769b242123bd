/** `check` against all mutants of the real locks. It prints the score of each lock. */

import { afterAll, describe, expect, it } from 'vitest'
import { MUTATED_LOCKS, mutantsOf, recordedLock } from './lock-mutants.ts'

/** Few random runs, so that the systematic runs and the profile have to do the work. */
const RUNS = 20

/** For how many harmful mutants the report must point at the change. */
const QUOTED: Readonly<Record<string, number>> = {
  'postgres-advisory': 14,
  'postgres-fenced': 17,
  'postgres-row': 26,
  'redis-hash': 25,
  'redis-quorum': 23,
  'redis-renewing': 34,
}

// Each mutant is a case, because those of one lock take longer than a turn of the search.
describe.each(MUTATED_LOCKS)('check on %s', (lock) => {
  const mutants = mutantsOf(lock)
  const harmful = mutants.filter(({ label }) => label === 'harmful').length
  const unquotedMax = harmful - (QUOTED[lock] ?? 0.8 * harmful)
  const unquoted: string[] = []
  const score: Record<string, number> = {}
  let project: Awaited<ReturnType<typeof recordedLock>> | undefined

  afterAll(() => {
    if (project !== undefined) console.log(lock, score, { unquoted })
  })

  it.each(mutants.map((one) => [one.name, one] as const))('judges %s', async (name, mutant) => {
    project ??= await recordedLock(lock, RUNS)
    const { status, said, isQuoted } = await project.check(mutant)
    const isHarmful = mutant.label === 'harmful'
    const outcome = `${isHarmful ? 'harmful' : 'harmless'}, exit ${status}`
    score[outcome] = (score[outcome] ?? 0) + 1
    if (isHarmful && !isQuoted) unquoted.push(`${name} → exit ${status} ${said}`)
    expect(project.brokenRules).toEqual([])
    expect(status, `check said: ${said}`).toBeOneOf(
      isHarmful && mutant.whySurvives === undefined ? [1, 2] : [0],
    )
    expect(unquoted.length).toBeLessThanOrEqual(unquotedMax)
  })
})
