/** `check` against all mutants of the real locks. It prints the score of each lock. */

import { expect, it } from 'vitest'
import { MUTATED_LOCKS, mutantsOf, recordedLock } from './lock-mutants.ts'

/** Few random runs, so that the fixed runs and the profile have to do the work. */
const RUNS = 20

const scoreOf = async (lock: string) => {
  const project = await recordedLock(lock, RUNS)
  const checked = []
  for (const mutant of mutantsOf(lock))
    checked.push({ ...mutant, ...(await project.check(mutant)) })
  const harmful = checked.filter(({ label }) => label === 'harmful')
  const score = {
    harmful: harmful.length,
    violated: harmful.filter(({ status }) => status === 1).length,
    refused: harmful.filter(({ status }) => status === 2).length,
    quoted: harmful.filter(({ isQuoted }) => isQuoted).length,
    harmless: checked.length - harmful.length,
  }
  const wrong = checked.filter(({ label, status, whySurvives }) =>
    label === 'harmful' && whySurvives === undefined ? status !== 1 && status !== 2 : status !== 0,
  )
  const lineOf = ({ name, status, said }: (typeof wrong)[number]) =>
    `${name} → exit ${status} ${said}`
  console.log(
    [
      `${lock}: ${JSON.stringify(score)}; not quoted:`,
      ...harmful.filter(({ isQuoted }) => !isQuoted).map(lineOf),
    ].join('\n'),
  )
  return { ...score, brokenRules: project.brokenRules, wrong: wrong.map(lineOf) }
}

/** For how many harmful mutants the report must point at the change. */
const QUOTED: Readonly<Record<string, number>> = {
  'postgres-advisory': 14,
  'postgres-fenced': 17,
  'postgres-row': 26,
  'redis-hash': 25,
  'redis-quorum': 23,
  'redis-renewing': 34,
}

it.each(MUTATED_LOCKS)('check tells the harmful mutants of %s from the others', async (lock) => {
  const score = await scoreOf(lock)
  expect(score).toMatchObject({ brokenRules: [], wrong: [] })
  expect(score.quoted).toBeGreaterThanOrEqual(QUOTED[lock] ?? 0.8 * score.harmful)
})
