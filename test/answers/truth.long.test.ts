/** `fuzz` on locks whose right answer is known: the first line, the defects, the limits and the repair. */

import { describe, expect, it } from 'vitest'
import { runsRealCode } from '#algorithms'
import { parsePlan } from '../../runs/plan/plan.ts'
import type { Plan } from '../../runs/plan/plan.ts'
import { shared, sharedRuns } from '../helpers/share.ts'
import { answerOf, lockNamed, namesOf, unwrapped } from './answer-of.ts'
import { TRUTH } from './truth.ts'
import type { Truth } from './truth.ts'

const wordsOf = (...lists: readonly (string | undefined)[]): readonly string[] =>
  lists.flatMap((list) => list?.split(' ') ?? [])

const without = (some: readonly string[], others: readonly string[]): readonly string[] =>
  some.filter((name) => !others.includes(name))

/** What is wrong with an answer. */
const mistakesIn = (truth: Truth, answer: ReturnType<typeof answerOf>): readonly string[] => {
  const { screen } = answer
  const [defects, limits] = [namesOf(answer.defects), namesOf(answer.limits)]
  const isCorrect = truth.defects === undefined
  const isFound = defects.some((name) => wordsOf(truth.defects).includes(name))
  const firstLine = isCorrect ? /^✗ \S+: no mistake found, but / : /^[✗⊘] \S+ has a mistake: /
  const fixes = [...screen.matchAll(/^fix: (.*(?:\n {7}.*)*)/gm)].map(([, fix = '']) =>
    unwrapped(fix),
  )
  const mistakes = [
    ...(isCorrect || isFound ? [] : [`no defect ${truth.defects}`]),
    ...without(defects, wordsOf(truth.defects, truth.also)).map((name) => `the defect ${name}`),
    ...without(wordsOf(truth.limits), limits).map((name) => `no limit ${name}`),
    ...without(limits, wordsOf(truth.limits, truth.may)).map((name) => `the limit ${name}`),
    ...(firstLine.test(screen) ? [] : ['the first line']),
    ...(fixes.some((fix) => truth.fix.test(fix)) ? [] : ['the repair']),
  ]
  return mistakes.length === 0 ? [] : [...mistakes, screen]
}

/** `fuzz` does more by default. */
const RUNS = 1_000
const RUNS_OF_REAL_CODE = 200

describe('the answer on a lock', () => {
  it.each(shared(TRUTH))('is right for $lock', async (truth) => {
    const lock = await lockNamed(truth.lock)
    const answer = answerOf(lock, { runs: runsRealCode(lock) ? RUNS_OF_REAL_CODE : RUNS })
    expect(mistakesIn(truth, answer)).toEqual([])
  })
})

type Answered = ReturnType<typeof answerOf>['limits'][number]
type Faults = Plan['faults']

const repeatsRequest = (faults: Faults): boolean =>
  faults.some((one) => one.kind === 'message' && one.action === 'duplicate')

/** An entry that two of three servers have acknowledged is lost if one loses its disk and the other one is away. */
const losesMajority = (faults: Faults): boolean =>
  faults.length > 1 && faults.some((one) => one.kind === 'crash' && one.losesDisk === true)

/** Failures of correct locks that are real, and take thousands of runs to meet. Each counts only with the faults that explain it. */
const RARE: Record<string, Record<string, (faults: Faults) => boolean>> = {
  'postgres-advisory': { 'without-lock': repeatsRequest, 'ends-other': repeatsRequest },
  'zk-sequential': { forgets: losesMajority },
  'etcd-mutex': { forgets: losesMajority },
}

describe('a correct lock', () => {
  const { numRuns: runs, seed } = sharedRuns(10_000, 1)
  const CORRECT = [
    'redis-set-px',
    'renewing.sim.mjs',
    'postgres-advisory',
    'zk-sequential',
    'etcd-mutex',
    'redlock',
  ]

  it.each(CORRECT)('%s is not accused falsely in thousands of runs', async (name) => {
    const usual = TRUTH.find(({ lock }) => lock === name) as Truth
    const answer = answerOf(await lockNamed(name), { runs, seed })
    const isReal = ({ ending, counterexample }: Answered): boolean =>
      RARE[name]?.[ending.name]?.(parsePlan(counterexample.plan).faults) === true
    const defects = namesOf(answer.defects.filter(isReal)).join(' ')
    const truth = {
      ...usual,
      may: [usual.may, ...namesOf(answer.limits.filter(isReal))].join(' '),
      ...(defects === '' ? {} : { defects, fix: /send each unlock only once/ }),
    }
    expect(mistakesIn(truth, answer)).toEqual([])
  })
})
