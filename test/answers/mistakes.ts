/** Compares an answer with the right one: the headline, the defects, the limits and the repair. */

import { adviceText } from '../../runs/output/text/answer-text.ts'
import { namesOf, unwrapped } from './answer-of.ts'
import type { Answer } from './answer-of.ts'
import { isBrokenLock, stopsAtDefect } from './known/truth.ts'
import type { Truth } from './known/truth.ts'
import { misplacedSteps, unshownLimits } from './story-order.ts'

const wordsOf = (...lists: readonly (string | undefined)[]): readonly string[] =>
  lists.flatMap((list) => list?.split(' ') ?? [])

const without = (some: readonly string[], others: readonly string[]): readonly string[] =>
  some.filter((name) => !others.includes(name))

const inDefects = (truth: Truth, { defects }: Answer): readonly string[] => {
  if (truth.rule !== undefined)
    return defects[0]?.ending.rule === truth.rule
      ? []
      : [`the first defect does not break ${truth.rule}`]
  const names = namesOf(defects)
  const isFound =
    truth.defects === undefined || names.some((name) => wordsOf(truth.defects).includes(name))
  // Such a row says nothing about later defects.
  const others = stopsAtDefect(truth) ? [] : without(names, wordsOf(truth.defects, truth.also))
  return [
    ...(isFound ? [] : [`no defect ${truth.defects}`]),
    ...others.map((name) => `the defect ${name}`),
  ]
}

const inLimits = (truth: Truth, answer: Answer): readonly string[] => {
  if (truth.may === undefined) return []
  const limits = namesOf(answer.limits)
  // A lock that can be cut off renews its lease, and one on a connection has none.
  const ofWork = /cut-off|connection/.test(truth.limits ?? '') ? undefined : 'long-work'
  return [
    ...without(wordsOf(truth.limits), limits).map((name) => `no limit ${name}`),
    ...without(limits, wordsOf(truth.limits, truth.may, ofWork)).map((name) => `the limit ${name}`),
  ]
}

const repairsOfDefects = (truth: Truth, defects: Answer['defects']): readonly string[] =>
  defects
    .filter(
      ({ ending, repair }) => wordsOf(truth.defects).includes(ending.name) && !repair.isOnlyRule,
    )
    .map(({ repair }) => adviceText(repair, ''))

const repairsIn = (truth: Truth, { screen, defects, limits }: Answer): readonly string[] => {
  if (!isBrokenLock(truth))
    return [limits.find(({ ending }) => ending.name !== 'long-work')?.repair.text ?? '']
  // A row on the whole answer is about what the screen says, or the replay of a further defect on it.
  if (truth.may !== undefined)
    return [
      ...[...screen.matchAll(/^fix: (.*(?:\n {7}.*)*)/gm)].map(([, fix = '']) => unwrapped(fix)),
      ...repairsOfDefects(truth, defects.slice(1)),
    ]
  return repairsOfDefects(truth, defects)
}

const headlineFor = (truth: Truth): RegExp | undefined => {
  if (isBrokenLock(truth)) return / [✗⊘] \S+ violates [^:]+: [^:]*\. This is a defect\./
  return truth.may === undefined ? undefined : / ! \S+: no defect found in its code, but /
}

/** What is wrong with an answer. */
export const mistakesIn = (truth: Truth, answer: Answer): readonly string[] => {
  const { screen } = answer
  const lacking = (what: string, wanted: RegExp | undefined, texts: readonly string[]) =>
    wanted === undefined || texts.some((text) => wanted.test(text))
      ? []
      : [`${what} lacks ${wanted}`]
  const mistakes = [
    ...inDefects(truth, answer),
    ...inLimits(truth, answer),
    ...answer.defects.flatMap(({ evidence }) => misplacedSteps(evidence)),
    ...unshownLimits(screen),
    ...lacking('the headline', headlineFor(truth), [unwrapped(screen)]),
    ...lacking('the screen', truth.shows, [unwrapped(screen)]),
    ...(truth.fix === null
      ? repairsOfDefects(truth, answer.defects).map((text) => `the repair ${text}`)
      : lacking('the repair', truth.fix, repairsIn(truth, answer))),
  ]
  return mistakes.length === 0 ? [] : [...mistakes, screen]
}
