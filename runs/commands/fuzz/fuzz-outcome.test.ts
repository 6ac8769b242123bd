/** The exit code of a campaign, the names of causes, and which counterexample is shown first. */

import { describe, expect, it } from 'vitest'
import type { GuaranteeName } from '#checkers'
import { REPAIRS } from '../../explain/answer/repairs.ts'
import type { EndingName } from '../../engine/endings/endings.ts'
import { endingBy } from '../../engine/endings/limit-ways.ts'
import type { WayName } from '../../engine/endings/limit-ways.ts'
import { ENDED_EARLY, NOT_EXAMINED } from '../../explain/examine/examined.ts'
import { PLAN_FORMAT } from '../../engine/plan/plan.ts'
import type { PlanInput } from '../../engine/plan/plan.ts'
import { algorithmNamed } from '../../engine/plan/resolve.ts'
import { fuzzJson } from '../../output/json/fuzz-json.ts'
import { coverageText } from '../../output/text/fuzz-answer.ts'
import { COUNTEREXAMPLE_FORMAT } from '../../explain/shrink/counterexample.ts'
import { matrixGuarantees } from './campaign-outcome.ts'
import { answered, byReportOrder, campaignAnswer, causeNameOf } from './fuzz-outcome.ts'
import type { Coverage, FuzzResult, ViolatedGuarantee } from './fuzz-request.ts'

const algorithm = algorithmNamed('redlock')

/** A campaign in which every guarantee held, but for those that are given. */
const campaign = (verdicts: Coverage['verdicts'], others: Partial<FuzzResult> = {}): FuzzResult => {
  const held = matrixGuarantees(algorithm).map((guarantee) => [guarantee, { held: 5 }])
  return {
    algorithm,
    guarantee: undefined,
    seed: 1,
    service: {},
    runs: 5,
    found: [],
    unprobed: [],
    examination: NOT_EXAMINED,
    accepts: [],
    unfinished: [],
    coverage: {
      runs: 5,
      contended: 5,
      landed: {} as Coverage['landed'],
      neverLanded: [],
      verdicts: { ...Object.fromEntries(held), ...verdicts },
    },
    mishaps: [],
    mishapCount: 0,
    neverReleased: { runs: 0, first: undefined },
    processEnded: { runs: 0, first: undefined },
    cutOff: 0,
    nondeterminism: [],
    edited: [],
    stopped: 'runs',
    ...others,
  }
}

describe('the exit code of a campaign', () => {
  const violated = { 'exclusion/effect': { held: 4, violated: 1 } }

  it('is 0 if all held, 1 for a violation, 4 if what decides was never tested or nothing was run', () => {
    expect(campaignAnswer(campaign({})).exitCode).toBe(0)
    expect(campaignAnswer(campaign(violated)).exitCode).toBe(1)
    expect(campaignAnswer(campaign({ 'exclusion/effect': { untested: 5 } })).exitCode).toBe(4)
    expect(campaignAnswer(campaign({}, { runs: 0 })).exitCode).toBe(4)
  })

  it('is 2 if the code of the lock failed, or the same plan was not the same run, whatever was found', () => {
    expect(campaignAnswer(campaign({}, { mishapCount: 1 })).exitCode).toBe(2)
    const nondeterminism = ['redlock, seed 7: another run']
    expect(campaignAnswer(campaign({}, { nondeterminism })).exitCode).toBe(2)
    expect(campaignAnswer(campaign(violated, { nondeterminism })).exitCode).toBe(2)
  })

  it('is 4 if no time was left for all systematic runs, unless something was found', () => {
    const examination = { runs: 9, cutOff: 0, whyIncomplete: ENDED_EARLY }
    expect(campaignAnswer(campaign({}, { examination })).exitCode).toBe(4)
    expect(campaignAnswer(campaign(violated, { examination })).exitCode).toBe(1)
  })

  it('is 1 if only a systematic run violated a guarantee', () => {
    expect(campaignAnswer(campaign({}, { found: [found({}, { runs: 0 })] })).exitCode).toBe(1)
  })

  it('follows the guarantee that was asked for', () => {
    const fairness = { fairness: { violated: 1 } }
    expect(campaignAnswer(campaign(fairness)).exitCode).toBe(0)
    expect(campaignAnswer(campaign(fairness, { asked: 'fairness' })).exitCode).toBe(1)
  })
})

describe('the guarantees that a campaign never tested', () => {
  const isUntested = (counts: Coverage['verdicts'][GuaranteeName]): boolean =>
    campaignAnswer(campaign({ fairness: counts ?? {} })).untested.includes('fairness')

  it('are those that the lock offers and of which no run said anything', () => {
    expect(isUntested({ untested: 5 })).toBe(true)
    expect(isUntested({ inconclusive: 5 })).toBe(true)
    expect(isUntested({ untested: 4, held: 1 })).toBe(false)
    expect(isUntested({ untested: 4, violated: 1 })).toBe(false)
    expect(isUntested({ untested: 3, held: 1, violated: 1 })).toBe(false)
    expect(isUntested({ 'not offered': 5 })).toBe(false)
    expect(isUntested({ held: 5 })).toBe(false)
  })
})

const PAUSE = { kind: 'pause', node: 'client-1', at: 5, forMs: 10 } as const
const CRASH = { kind: 'crash', node: 'redis-1', at: 5 } as const

const found = (
  plan: Partial<PlanInput> = {},
  others: Partial<ViolatedGuarantee> = {},
): ViolatedGuarantee => ({
  guarantee: 'exclusion/effect',
  decides: true,
  firstAtRun: 1,
  runs: 1,
  anyLease: false,
  plan: {} as ViolatedGuarantee['plan'],
  counterexample: {
    format: COUNTEREXAMPLE_FORMAT,
    algorithm: 'redlock',
    guarantee: 'exclusion/effect',
    sentence: '',
    hash: '0123456789abcdef',
    minimal: true,
    necessary: [],
    story: [],
    plan: { format: PLAN_FORMAT, algorithm: 'redlock', ...plan },
  },
  ...others,
})

const ended = (way: WayName, plan: Partial<PlanInput> = {}): ViolatedGuarantee =>
  found(plan, { ending: endingBy(way), repair: REPAIRS.tokens })

const defect = (name: EndingName, plan: Partial<PlanInput> = {}): ViolatedGuarantee =>
  found(plan, { ending: { name, way: name }, repair: { text: '', brief: '' } })

describe('the name of a cause', () => {
  it('has its ending if an earlier counterexample needs the same faults', () => {
    const all = [defect('without-lock'), defect('not-renewed')]
    expect(all.map((one) => causeNameOf(one, all))).toEqual(['no-fault', 'no-fault.not-renewed'])
  })

  it('says which faults it took and on what, and whether any lease fails by them', () => {
    expect(causeNameOf(found())).toBe('no-fault')
    expect(causeNameOf(found({ faults: [PAUSE, CRASH] }))).toBe('crash-server.pause-client')
    expect(causeNameOf(found({ faults: [PAUSE] }, { anyLease: true }))).toBe(
      'pause-client.any-lease',
    )
  })
})

describe('the counterexample that is shown first', () => {
  const inOrder = [
    defect('not-renewed'),
    defect('without-lock', { faults: [PAUSE] }),
    found({ clients: 2, rounds: 1 }),
    found({ clients: 2, rounds: 2 }),
    found({ clients: 3, rounds: 1 }),
    ended('paused', { faults: [PAUSE, CRASH] }),
    ended('forgets', { faults: [CRASH] }),
    found({ faults: [PAUSE] }),
    found({}, { decides: false }),
  ]

  it('is the simplest defect, then a guarantee that decides and is violated without any fault, then the paused client', () => {
    expect(inOrder.toReversed().toSorted(byReportOrder)).toEqual(inOrder)
  })

  it('takes a plan that leaves them out for one with two clients, one round and no faults', () => {
    expect(byReportOrder(found(), found({ clients: 2, rounds: 1, faults: [] }))).toBe(0)
  })
})

describe('the faults that took effect in no run', () => {
  const textWith = (minimal: boolean): string => {
    const one = found({ faults: [PAUSE] })
    const result = campaign(
      {},
      {
        found: [{ ...one, counterexample: { ...one.counterexample, minimal } }],
        coverage: { ...campaign({}).coverage, neverLanded: ['pause', 'crash'] },
      },
    )
    return coverageText({ ...result, answer: campaignAnswer(result) })
  }

  it('are named, except for the cause of a finding', () => {
    expect(textWith(true)).toContain('never took effect: crash')
  })

  it('leave out those of the systematic runs, also in JSON', () => {
    const result = answered(
      campaign(
        {},
        {
          examination: { ...NOT_EXAMINED, tookEffect: { failover: 1 } },
          coverage: { ...campaign({}).coverage, neverLanded: ['crash', 'failover'] },
        },
      ),
    )
    expect(coverageText(result)).toMatch(/never took effect: crash$/)
    expect(fuzzJson([result], result, 0, undefined).coverage[0]?.neverTookEffect).toEqual(['crash'])
  })

  it('include those of a plan that was not shrunk', () => {
    expect(textWith(false)).toMatch(/never took effect: pause,\scrash/)
  })
})
