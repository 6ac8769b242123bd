/** The answer on a lock in words: its defects, the limits of its kind, and their repairs. */

import type { AnyAlgorithm } from '#algorithms'
import { isLiveness } from '#checkers'
import { isDefect } from '../../endings/endings.ts'
import type { Ending, Repair } from '../../endings/endings.ts'
import { endingText } from '../../endings/ending-text.ts'
import { adviceText } from '../../story/advice.ts'
import type { Advice } from '../../story/advice.ts'
import { signed, statement } from '../verdict-signs.ts'
import type { Sign } from '../verdict-signs.ts'
import { hanging, indented, printable } from './style.ts'
import type { Style } from './style.ts'

/** A defect or a limit, as the violation of a guarantee. */
export interface AnsweredViolation {
  readonly guarantee: string
  readonly ending: Ending
  readonly repair: Repair
}

/** Whether a violation has an ending and a repair. */
export const isAnswered = <One extends Partial<AnsweredViolation>>(
  one: One,
): one is One & AnsweredViolation => one.ending !== undefined && one.repair !== undefined

/** The harm of a limit. */
const harmOf = (guarantee: string): string => {
  if (isLiveness(guarantee)) return 'nobody gets in'
  return guarantee === 'ownership' ? 'a client ends the hold of another' : 'two clients get in'
}

/** What happens, with the harm if it is a limit: "two clients get in when a clock jumps". */
export const answerText = (
  algorithm: AnyAlgorithm,
  { guarantee, ending }: Omit<AnsweredViolation, 'repair'>,
): string => {
  const what = endingText(algorithm, ending)
  const namesHarm = isDefect(ending.name) || ending.name === 'repeated' || ending.name === 'missed'
  return namesHarm ? what : `${harmOf(guarantee)} when ${what}`
}

/** The line with a repair. `docs` is the folder of the documentation. */
export const fixLines = (
  advice: Advice | undefined,
  docs: string,
  style: Style,
  options?: { readonly isBrief: boolean },
): readonly string[] =>
  advice === undefined
    ? []
    : hanging(style.paint.dim('fix:   '), adviceText(advice, docs, options), style)

/** The columns of a sign with its space, and between a limit and its repair. */
const SIGN = 2
const GAP = 2

/** Limits in one line each, with their repairs in a column. On a narrow page a repair has its own line. */
export const limitLines = (
  algorithm: AnyAlgorithm,
  limits: readonly (AnsweredViolation & { readonly sign: Sign })[],
  style: Style,
): readonly string[] => {
  const rows = limits.map(({ ending, repair: { brief, triedIn }, sign }) => ({
    sign,
    when: printable(endingText(algorithm, ending)),
    fix: printable(`fix: ${brief}${triedIn === undefined ? '' : ' (tried)'}`),
  }))
  const columns = Math.max(...rows.map(({ when }) => when.length)) + GAP
  return rows.flatMap(({ sign, when, fix }) =>
    SIGN + columns + fix.length <= style.columns
      ? [`${signed(sign, style)} ${when.padEnd(columns)}${fix}`]
      : [...statement(sign, when, style), ...indented(SIGN + GAP, fix, style)],
  )
}
