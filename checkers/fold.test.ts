/** The fold: which checker gets which facts. */

import { describe, expect, it } from 'vitest'

import type { FactKind } from '#sim'
import { defineChecker } from './checker.ts'
import type { Checker, GuaranteeName } from './index.ts'
import { finished, goodRun, header } from '../test/support/helpers/traces/traces.ts'
import { startJudging } from './fold.ts'

const listener = (
  guarantee: GuaranteeName,
  sees: readonly FactKind[],
  heard: string[],
  kind: Checker['kind'] = 'safety',
) =>
  defineChecker({
    guarantee,
    kind,
    summary: '',
    source: '',
    sees,
    start: () => ({
      see: (event) => heard.push(event.kind),
      end: () => ({ verdict: 'held', evidence: '3 holds', measures: { violations: 0 } }),
    }),
  })

describe('startJudging', () => {
  it('shows each checker the kinds that it declared, once each', () => {
    const one: string[] = []
    const two: string[] = []
    const set = [
      listener('fencing', ['granted', 'granted'], one),
      listener('ownership', ['granted', 'released'], two),
    ]
    const judging = startJudging(set, header)
    for (const event of goodRun.events) judging.see(event)
    expect(one).toEqual(['granted', 'granted'])
    expect(two).toEqual(['granted', 'released', 'granted', 'released'])
    expect(judging.end(finished(1)).map(({ guarantee }) => guarantee)).toEqual([
      'fencing',
      'ownership',
    ])
  })

  it('keeps simultaneous runs with the same set of checkers apart', () => {
    const heard: string[] = []
    const set = [listener('fencing', ['granted'], heard)]
    const [first, second] = [startJudging(set, header), startJudging(set, header)]
    for (const event of goodRun.events) first.see(event)
    second.end(finished(1))
    expect(heard).toHaveLength(2)
  })

  it('does not say that a guarantee held in a run that was cut off at its limit of events', () => {
    const judging = startJudging(
      [listener('fencing', [], []), listener('ownership', [], [])],
      header,
    )
    const end = { atMs: 1_500, faultsOverAtMs: 0 }
    const cut = judging.end({ ...end, why: 'event-budget' })
    expect(cut.map(({ verdict }) => verdict)).toEqual(['inconclusive', 'inconclusive'])
    expect(cut[0]).toMatchObject({
      evidence: '3 holds; the run was stopped early at 1,500 ms',
      measures: { violations: 0 },
    })
    for (const why of ['finished', 'horizon'] as const) {
      expect(judging.end({ ...end, why })[0]).toMatchObject({
        verdict: 'held',
        evidence: '3 holds',
      })
    }
  })

  it('still says that clients competed in a run that was cut off', () => {
    const judging = startJudging([listener('contention', [], [], 'coverage')], header)
    const end = { atMs: 1_500, why: 'event-budget', faultsOverAtMs: 0 } as const
    expect(judging.end(end)[0]).toMatchObject({ verdict: 'held', evidence: '3 holds' })
  })
})
