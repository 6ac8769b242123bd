import { describe, expect, it } from 'vitest'
import type { EndingName } from '../../engine/endings/endings.ts'
import { compareAnswers, compareFailures } from './compare-answers.ts'
import type { OwnFinding } from './compare-answers.ts'

const finding = (name: EndingName, more: Partial<OwnFinding> = {}): OwnFinding => ({
  guarantee: 'exclusion/effect',
  ending: { name },
  byName: true,
  ...more,
})
const answer = (findings: readonly OwnFinding[], gives = false) => ({ findings, tokens: { gives } })

describe('a new version of a lock', () => {
  it.each([
    ['a new defect', [], finding('ends-other'), true, true],
    ['a new defect beside a repair', [finding('never-expires')], finding('ends-other'), true, true],
    ['servers that now forget', [], finding('forgets'), true, true],
    ['a limit against a documented guarantee', [], finding('late', { byName: false }), true, true],
    [
      'a defect that was hidden',
      [finding('never-expires')],
      finding('not-renewed', { wasHidden: true }),
      false,
      false,
    ],
    [
      'a limit that spares the store',
      [],
      finding('late', { guarantee: 'exclusion/belief' }),
      false,
      false,
    ],
    ['a limit as the price of a repair', [finding('never-expires')], finding('late'), false, false],
    ['a new limit that harms the store', [], finding('late'), false, true],
  ])(
    'with %s is judged by one rule, whether or not the data were safe',
    (_what, gone, added, ...expected) => {
      const isWorse = (hadSafeData: boolean): boolean =>
        compareAnswers(answer(gone), answer([added]), { hadSafeData }).worse.length > 0
      expect([false, true].map(isWorse)).toEqual(expected)
    },
  )

  const rules = { hadSafeData: false }

  it('is no better for having the same defect with other plans', () => {
    const before = answer([finding('ends-other'), finding('never-expires')])
    expect(compareAnswers(before, answer([finding('ends-other')]), rules).better).toEqual([
      finding('never-expires'),
    ])
  })

  it('may gain or lose its tokens', () => {
    expect(compareAnswers(answer([]), answer([], true), rules).tokens).toBe('new')
    expect(compareAnswers(answer([], true), answer([]), rules).tokens).toBe('lost')
  })
})

describe('the failures of two versions', () => {
  const of = (ending: EndingName, guarantee = 'invariant') => ({ guarantee, ending })

  it.each([
    ['race', 'late'],
    ['never-expires', 'not-renewed'],
  ] as const)('allow for %s hiding %s, in both directions', (cause, other) => {
    const [hiding, hidden] = [[of(cause)], [of(other)]]
    expect(compareFailures(hiding, hidden)).toEqual({ added: hidden, hidden, gone: hiding })
    expect(compareFailures(hidden, hiding)).toEqual({ added: hiding, hidden: [], gone: [] })
  })

  it('hide nothing under another guarantee', () => {
    const [gone, added] = [[of('race')], [of('late', 'progress')]]
    expect(compareFailures(gone, added)).toEqual({ added, hidden: [], gone })
  })
})
