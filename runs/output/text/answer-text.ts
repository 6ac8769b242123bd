/** The answer on a lock in words: its defects, the limits of its kind, and their repairs. */

import type { AnyAlgorithm } from '#algorithms'
import { isOperation } from '#algorithms'
import { countOf, isLiveness } from '#checkers'
import type { AnsweredFinding } from '../../explain/answer/answer.ts'
import { isDefect, isOnlyNamed } from '../../engine/endings/endings.ts'
import type { Advice } from '../../engine/endings/endings.ts'
import { endingText } from '../../engine/endings/limit-ways.ts'
import { jobFailureText } from '../../engine/endings/job-failure-text.ts'
import { statement } from '../verdict-signs.ts'
import type { Style } from './style.ts'
import { commandAfter, labelled } from './style.ts'

/** The harm of a limit. */
const harmOf = ({ realCode }: AnyAlgorithm, guarantee: string): string => {
  const semaphore = realCode?.observed.semaphore
  if (isLiveness(guarantee)) return 'nobody gets in'
  return guarantee === 'ownership'
    ? 'a client ends the lock of another'
    : `${semaphore ? 'too many' : 'two'} clients get in`
}

/** What happens, with the harm if it is a limit: "two clients get in when a clock jumps". */
export const answerText = (
  algorithm: AnyAlgorithm,
  { guarantee, ending }: Omit<AnsweredFinding, 'repair'>,
): string => {
  if (isOperation(algorithm)) return jobFailureText(algorithm, guarantee, ending)
  const what = endingText(algorithm, ending)
  const namesHarm = isDefect(ending.name) || ending.name === 'repeated' || ending.name === 'missed'
  return namesHarm ? what : `${harmOf(algorithm, guarantee)} when ${what}`
}

/** The guesses on which an answer rests. They follow its first line. */
export const conditionLines = (
  { conditions = [] }: { readonly conditions?: readonly string[] | undefined },
  style: Style,
): readonly string[] => conditions.flatMap((text) => statement('unsure', text, style))

/** Where the documentation is in the project of a user. */
export const INSTALLED_DOCS = 'node_modules/locksim/docs/'

const triedText = (advice: Advice): string => {
  const { triedIn, example } = advice
  // Tokens were tried on this run, but not the other lock.
  if (example !== undefined) return ''
  if (triedIn === undefined) return isOnlyNamed(advice) ? ' (not tried)' : ''
  return ` (it fixed ${countOf(triedIn, 'failing run')})`
}

const changeText = (advice: Advice, docs: string): string => {
  const { text, options, page, declaration } = advice
  return [
    text,
    ...(options === undefined ? [] : [`: ${options}`]),
    ...(page === undefined ? [] : [`, see ${docs}${page}`]),
    triedText(advice),
    ...(declaration === undefined ? [] : [`.\n${declaration}`]),
  ].join('')
}

/** The advice in one paragraph. `docs` is the folder of the documentation, e.g. `docs/`. */
export const adviceText = (advice: Advice, docs: string): string => {
  const { price, example } = advice
  return [
    changeText(advice, docs),
    ...(price === undefined ? [] : [`Its price: ${price}`]),
    ...(example === undefined ? [] : [`To see that, run ${example}`]),
  ].join('. ')
}

/** The repair, as far as it is known. `docs` is the folder of the documentation. */
export const fixLines = (
  advice: Advice | undefined,
  docs: string,
  style: Style,
): readonly string[] => {
  if (advice === undefined) return []
  const { isOnlyRule, declaration, price, example } = advice
  const ifKnown = (label: string, text: string | undefined) =>
    text === undefined ? [] : labelled(label, text, style)
  return [
    ...(isOnlyRule ? ifKnown('note:', declaration) : ifKnown('fix:', changeText(advice, docs))),
    ...ifKnown('price:', price),
    ...commandAfter('try:', example, style),
  ]
}
