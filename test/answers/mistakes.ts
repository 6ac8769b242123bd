/** Compares an answer with the right one: the first line, the defects, the limits and the repair. */

import { namesOf, unwrapped } from './answer-of.ts'
import type { Answer } from './answer-of.ts'
import type { Truth } from './truth.ts'

const wordsOf = (...lists: readonly (string | undefined)[]): readonly string[] =>
  lists.flatMap((list) => list?.split(' ') ?? [])

const without = (some: readonly string[], others: readonly string[]): readonly string[] =>
  some.filter((name) => !others.includes(name))

/** What is wrong with an answer. */
export const mistakesIn = (truth: Truth, answer: Answer): readonly string[] => {
  const { screen } = answer
  const [defects, limits] = [namesOf(answer.defects), namesOf(answer.limits)]
  const isCorrect = truth.defects === undefined
  const isFound = defects.some((name) => wordsOf(truth.defects).includes(name))
  const firstLine = isCorrect
    ? /^! \S+: no defect found in its code, but /
    : /^[✗⊘] \S+ has a defect: /
  const printed = [...screen.matchAll(/^fix: (.*(?:\n {7}.*)*)/gm)].map(([, fix = '']) =>
    unwrapped(fix),
  )
  const first = answer.limits.find(({ ending }) => ending.name !== 'long-work')
  const fixes = isCorrect ? [first?.repair.text ?? ''] : printed
  // A lock that can be cut off renews its lease, and one on a connection has none.
  const ofWork = /cut-off|connection/.test(truth.limits ?? '') ? undefined : 'long-work'
  const mistakes = [
    ...(isCorrect || isFound ? [] : [`no defect ${truth.defects}`]),
    ...without(defects, wordsOf(truth.defects, truth.also)).map((name) => `the defect ${name}`),
    ...without(wordsOf(truth.limits), limits).map((name) => `no limit ${name}`),
    ...without(limits, wordsOf(truth.limits, truth.may, ofWork)).map((name) => `the limit ${name}`),
    ...(firstLine.test(screen) ? [] : ['the first line']),
    ...(fixes.some((fix) => truth.fix.test(fix)) ? [] : ['the repair']),
  ]
  return mistakes.length === 0 ? [] : [...mistakes, screen]
}
