/** The answer on a lock in words: its defects, the limits of its kind, and their repairs. */

import type { AnyAlgorithm } from '#algorithms'
import { isOperation } from '#algorithms'
import { isLiveness } from '#checkers'
import type { AnsweredFinding } from '../../explain/answer/answer.ts'
import { isDefect, isOnlyNamed } from '../../engine/endings/endings.ts'
import type { Advice, Ending } from '../../engine/endings/endings.ts'
import { endingText } from '../../engine/endings/limit-ways.ts'
import { statement } from '../verdict-signs.ts'
import { hanging } from './style.ts'
import type { Style } from './style.ts'
import { FORGETS_UNKNOWN } from '../../engine/endings/job-endings.ts'
import { frameLines } from './frame-text.ts'
import type { CodeShown } from './frame-text.ts'

/** The harm of a limit. */
const harmOf = ({ realCode }: AnyAlgorithm, guarantee: string): string => {
  const semaphore = realCode?.observed.semaphore
  if (isLiveness(guarantee)) return 'nobody gets in'
  return guarantee === 'ownership'
    ? 'a client ends the hold of another'
    : `${semaphore ? 'too many' : 'two'} clients get in`
}

const harmOfJobs = (guarantee: string, { name, way }: Ending): string => {
  const stuck = way === 'job-deadlock' ? 'your jobs deadlock in PostgreSQL' : 'your jobs get stuck'
  return `${guarantee === 'progress' ? stuck : 'your data go wrong'} ${name === 'race' ? 'although' : 'when'}`
}

/** What happens, with the harm if it is a limit: "two clients get in when a clock jumps". */
export const answerText = (
  algorithm: AnyAlgorithm,
  { guarantee, ending }: Omit<AnsweredFinding, 'repair'>,
): string => {
  const what = endingText(algorithm, ending)
  if (ending.forgetsUnknown === true) return FORGETS_UNKNOWN
  if (isOperation(algorithm)) return `${harmOfJobs(guarantee, ending)} ${what}`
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

const triedText = (advice: Advice, isBrief: boolean): string => {
  const { triedIn, example } = advice
  // Tokens were tried on this run, but not the other lock.
  if (example !== undefined) return ''
  if (triedIn === undefined) return isOnlyNamed(advice) ? ' (not tried)' : ''
  return isBrief ? ' (tried)' : ` (tried on this run and ${triedIn - 1} similar ones)`
}

const changeText = (advice: Advice, docs: string, isBrief: boolean): string => {
  const { text, options, page, declaration } = advice
  return [
    text,
    ...(options === undefined ? [] : [`: ${options}`]),
    ...(page === undefined ? [] : [`, see ${docs}${page}`]),
    triedText(advice, isBrief),
    ...(declaration === undefined ? [] : [`.\n${declaration}`]),
  ].join('')
}

/** The advice in one paragraph. `docs` is the folder of the documentation, e.g. `docs/`. */
export const adviceText = (advice: Advice, docs: string): string => {
  const { price, example } = advice
  return [
    changeText(advice, docs, false),
    ...(price === undefined ? [] : [`Its price: ${price}`]),
    ...(example === undefined ? [] : [`To see that, run ${example}`]),
  ].join('. ')
}

/** The cause and the repair, as far as they are known. `docs` is the folder of the documentation. */
export const fixLines = (
  advice: Advice | undefined,
  docs: string,
  style: Style,
  {
    isBrief = false,
    code = 'statements',
  }: { readonly isBrief?: boolean; readonly code?: CodeShown } = {},
): readonly string[] => {
  if (advice === undefined) return []
  const { cause, frames = [], isOnlyRule, declaration, price, example } = advice
  const labelled = (label: string, text: string | undefined) =>
    text === undefined ? [] : hanging(style.paint.dim(label.padEnd(7)), text, style)
  return [
    ...labelled('cause:', cause),
    ...frameLines(frames, code, style),
    ...(isOnlyRule
      ? labelled('note:', declaration)
      : labelled('fix:', changeText(advice, docs, isBrief))),
    ...labelled('price:', price),
    ...(example === undefined ? [] : [style.paint.dim('try:'.padEnd(7)) + example]),
  ]
}
