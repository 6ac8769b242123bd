/** The picture of a run agrees with its verdicts, for every lock under every scenario. */

import { describe, expect, it } from 'vitest'
import { parsePlan, PLAN_FORMAT } from '../../../runs/engine/plan/plan.ts'
import { algorithmNamed } from '../../../runs/engine/plan/resolve.ts'
import { everyScenario, hasHonestHeadline, pictured } from '../../support/helpers/pictures.ts'
import type { Pictured } from '../../support/helpers/pictures.ts'

const all = everyScenario([42]).map(({ name, algorithm, plan }) => ({
  name,
  ...pictured(algorithm, plan),
}))

const isViolated = ({ result }: Pictured, guarantee: string): boolean =>
  result.verdicts.some((one) => one.guarantee === guarantee && one.verdict === 'violated')

/** The names of the runs for which a law does not hold. */
const exceptions = (law: (one: Pictured) => boolean): readonly string[] =>
  all.filter((one) => !law(one)).map(({ name }) => name)

describe('the picture of a run', () => {
  it('exists for every lock and scenario', () => {
    expect(all.length).toBeGreaterThan(500)
  })

  it('has a headline that is never greener than the verdicts', () => {
    expect(exceptions(hasHonestHeadline)).toEqual([])
  })

  it('shows two believers at once exactly if exclusion/belief is violated', () => {
    const agrees = (one: Pictured): boolean =>
      one.picture.overlaps.length > 0 === isViolated(one, 'exclusion/belief')
    expect(exceptions(agrees)).toEqual([])
  })

  it('shows an overwritten value only if a guarantee about the data is violated', () => {
    const agrees = (one: Pictured): boolean =>
      one.picture.operations.every(({ overwrites }) => overwrites === undefined) ||
      isViolated(one, 'exclusion/effect') ||
      isViolated(one, 'lost-update')
    expect(exceptions(agrees)).toEqual([])
  })

  it('is plain data', () => {
    const isPlain = ({ picture }: Pictured): boolean => {
      expect(JSON.parse(JSON.stringify(picture))).toEqual(picture)
      return true
    }
    expect(exceptions(isPlain)).toEqual([])
  })

  it('explains a run in at most eight sentences, with every event that clashes', () => {
    const isShort = ({ picture }: Pictured): boolean => {
      const key = picture.moments.filter((moment) => moment.isKey)
      const clashing = picture.moments.filter((moment) => moment.isClash)
      return key.length <= Math.max(8, clashing.length) && clashing.every(({ isKey }) => isKey)
    }
    expect(exceptions(isShort)).toEqual([])
  })

  it('names the reason, and not each untested guarantee, if no two clients competed', () => {
    const plan = parsePlan({ format: PLAN_FORMAT, algorithm: 'redis-set-px', clients: 1 })
    const { headline } = pictured(algorithmNamed(plan.algorithm), plan).picture
    expect(headline.detail).toMatch(/^No two clients competed for the lock/)
    expect(headline.detail).not.toContain('untested')
  })

  it('says that a client was lucky if it wrote without the lock and did no harm', () => {
    const isLucky = ({ picture }: Pictured): boolean =>
      picture.headline.text.endsWith('without the lock')
    const lucky = all.filter(isLucky)
    expect(lucky.map(({ name }) => name)).toContain('shedlock, clock-jump, seed 42')
    for (const { picture } of lucky) {
      expect(picture.headline.tone).toBe('warning')
      expect(picture.operations.some(({ isUnheld }) => isUnheld)).toBe(true)
    }
  })
})
