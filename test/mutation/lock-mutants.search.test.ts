/** `check` against all mutants of the real locks. It prints the score of each lock. */

import { describe, expect, it } from 'vitest'
import { MUTATED_LOCKS, mutantsOf, recordedLock } from './lock-mutants.ts'

/** Few random runs, so that the fixed runs and the profile have to do the work. */
const RUNS = 20

const scoreOf = async (lock: string) => {
  const project = await recordedLock(lock, RUNS)
  const checked = []
  for (const mutant of mutantsOf(lock))
    checked.push({ ...mutant, ...(await project.check(mutant)) })
  project.remove()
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

describe('check', () => {
  const scores: Awaited<ReturnType<typeof scoreOf>>[] = []

  it.concurrent.for(MUTATED_LOCKS)(
    'tells the harmful mutants of %s from the others',
    async (lock, { expect: expectHere }) => {
      const score = await scoreOf(lock)
      scores.push(score)
      expectHere(score).toMatchObject({ brokenRules: [], wrong: [] })
    },
  )

  it('is red for 95 % of the harmful mutants, and points at the change for 80 %', () => {
    const sum = (field: 'harmful' | 'violated' | 'refused' | 'quoted') =>
      scores.reduce((total, score) => total + score[field], 0)
    expect(sum('harmful')).toBeGreaterThanOrEqual(150)
    expect((sum('violated') + sum('refused')) / sum('harmful')).toBeGreaterThanOrEqual(0.95)
    expect(sum('quoted') / sum('harmful')).toBeGreaterThanOrEqual(0.8)
  })
})
