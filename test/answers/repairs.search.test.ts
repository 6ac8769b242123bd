/** Whole comparisons of published locks with their repairs, in both directions. */

import { describe, expect, it } from 'vitest'
import { endingWords } from '../../runs/engine/endings/ending-words.ts'
import type { EndingName } from '../../runs/engine/endings/endings.ts'
import { locksim } from '../support/helpers/on-a-page.ts'
import { referenceIn, unwrapped } from './answer-of.ts'
import { PAIRS, savedRepairs } from './repair-pairs.ts'
import { isSaving, savedPlanOf } from './saved-file.ts'

const diff = async (before: string, after: string, ...options: readonly string[]) => {
  const budget = ['--runs', after.includes('.sim.') ? '200' : '600', '--workers', '1']
  const versions = [before, after].map(referenceIn)
  const { code, out } = await locksim(['diff', ...versions, ...budget, ...options])
  return { code, out: unwrapped(out) }
}

const save = async ({ published, repaired, defect }: (typeof PAIRS)[number]): Promise<void> => {
  const { worse } = JSON.parse((await diff(repaired, published, '--json')).out)
  const { guarantee, plan } = worse.find(
    (one: { ending?: { name: string } }) => one.ending?.name === defect,
  )
  savedRepairs.write(published, [{ guarantee, plan: savedPlanOf(plan) }])
}

/** A list of defects in a conclusion that includes this one. */
const naming = (defect: string): string =>
  `(?:a|\\d+) defects? \\([^)]*${endingWords(defect as EndingName)}`

describe.each(PAIRS)('$published and its repair', ({ published, repaired, defect }) => {
  it('is no worse with the repair, which is named', async () => {
    const { code, out } = await diff(published, repaired)
    expect(out).toMatch(new RegExp(`no longer has ${naming(defect)}`))
    expect(code).toBe(0)
  })

  it('is worse without it', async () => {
    const { code, out } = await diff(repaired, published)
    expect(out).toMatch(new RegExp(`is worse than \\S+ it has ${naming(defect)}`))
    expect(code).toBe(1)
    if (isSaving) await save({ published, repaired, defect })
  })
})
