/** The limits of a lock on the first screen: what can still happen, what helps, and how to accept it. */

import type { AnyAlgorithm } from '#algorithms'
import { isRealCode } from '#algorithms'
import { isLiveness } from '#checkers'
import type { GuaranteeName } from '#checkers'
import type { Explanation } from '../../explain/answer/answer.ts'
import { CHECK_TOKENS, MANAGED } from '../../explain/answer/repairs.ts'
import type { Repair } from '../../engine/endings/endings.ts'
import { isDefect, isOnlyNamed } from '../../engine/endings/endings.ts'
import { explainedBy } from '../../engine/endings/hold-readers.ts'
import { endingText } from '../../engine/endings/limit-ways.ts'
import { isTrusted } from '../../engine/plan/loaded.ts'
import { printable } from '../../engine/plan/printable.ts'
import { statement } from '../verdict-signs.ts'
import { indented } from './style.ts'
import type { Style } from './style.ts'

type FoundLimit = Explanation & Required<Pick<Explanation, 'ending'>>

/** The limits with a repair, and one finding for each other limit that decides the exit code. */
export const limitsIn = (
  findings: readonly (Explanation & { readonly decides: boolean })[],
): readonly FoundLimit[] => {
  const all = findings.flatMap(({ ending, ...one }) =>
    ending && !isDefect(ending.name) && (one.repair || one.decides) ? { ...one, ending } : [],
  )
  return all.filter(
    (one) =>
      one.repair !== undefined || all.find(({ ending }) => ending.name === one.ending.name) === one,
  )
}

const harmTo = ({ realCode }: AnyAlgorithm, { guarantee, ending }: FoundLimit): string => {
  const semaphore = realCode?.observed.semaphore
  if (ending.name === 'repeated' || ending.name === 'missed')
    return 'Due work may not run exactly once:'
  if (ending.name === 'unfair') return 'A client can wait forever, if'
  if (isLiveness(guarantee)) return 'Nobody gets the lock for a long time, if'
  if (guarantee === 'ownership') return 'A client can end the lock of another, if'
  if (semaphore !== undefined)
    return `More than ${semaphore.permits} jobs can still run at once, if`
  return explainedBy(guarantee as GuaranteeName) === 'exclusion/effect'
    ? "Two jobs can still run at once, and overwrite each other's data, if"
    : `It violates ${guarantee}, if`
}

/** Beside `long-work`: a renewal that never starts looks like none, unless the lock declares it. */
export const renewingTexts = (lock: AnyAlgorithm): readonly string[] => {
  if (isTrusted(lock) || lock.holdMaxMs !== undefined) return []
  const setting = isRealCode(lock)
    ? '`renews: true` in the export `locksim`'
    : '`holdMaxMs: () => Infinity`'
  return [`If the lock is meant to renew, state ${setting}.`]
}

const NO_TOKENS = 'For emails and payments, use an idempotency key'

/** What the repair with tokens means, for somebody who has not read the manual. */
const tokensText = ({ kind, options, brief, text, example }: Repair, docs: string): string => {
  if (example !== undefined) return `${text}. ${NO_TOKENS}: ${docs}guides/fencing.md`
  if (options !== undefined && kind === 'own-connection')
    return `${options} moves the work into the transaction that has the lock. Data elsewhere need fencing tokens. ${NO_TOKENS}: ${docs}guides/fencing.md`
  if (options !== undefined && brief !== CHECK_TOKENS)
    return `This lock gives no fencing tokens. ${options} adds them, and lets the store refuse old ones. ${NO_TOKENS}: ${docs}guides/fencing.md`
  if (options !== undefined)
    return `Your data store must reject old fencing tokens. To simulate that, add ${options}. ${NO_TOKENS}: ${docs}guides/fencing.md`
  const own =
    kind === 'own-connection'
      ? 'Writes on the connection that has the lock are safe, unless the database loses commits. '
      : ''
  return `${own}A fencing token is a number that grows with each holder. Your database refuses writes with an old one. ${NO_TOKENS}: ${docs}guides/fencing.md`
}

/** What the few words of the repairs leave out. */
const noteLines = (
  algorithm: AnyAlgorithm,
  limits: readonly FoundLimit[],
  docs: string,
  style: Style,
): readonly string[] => {
  const repairs = limits.flatMap(({ repair }) => (repair && !repair.isOnlyRule ? repair : []))
  const tokens = repairs.find(({ kind }) => kind !== undefined)
  const named = repairs.filter(isOnlyNamed).map(({ brief }) => printable(brief))
  const prices = repairs.flatMap(({ brief, options, price }) =>
    price === undefined ? [] : `Price of the fix ${options ?? `"${brief}"`}: ${price}.`,
  )
  const note = (text: string): readonly string[] => indented(2, text, style, style.paint.dim)
  return [
    ...[...new Set(prices)].flatMap(note),
    ...(limits.some(({ ending }) => ending.name === 'long-work')
      ? renewingTexts(algorithm).flatMap(note)
      : []),
    ...(tokens === undefined ? [] : note(tokensText(tokens, docs))),
    ...(tokens?.example === undefined ? [] : [`  ${tokens.example}`]),
    ...(repairs.some(({ page }) => page === MANAGED)
      ? note(`Settings by provider: ${docs}${MANAGED}`)
      : []),
    ...(named.length === 0 ? [] : note(`Not tried: ${[...new Set(named)].join('; ')}`)),
  ]
}

/** Limits in one line each below their harm. On a narrow page a repair has its own line. */
export const limitLines = (
  algorithm: AnyAlgorithm,
  limits: readonly FoundLimit[],
  docs: string,
  style: Style,
): readonly string[] => {
  const harmOf = (one: FoundLimit): string => harmTo(algorithm, one)
  const nameColumns = Math.max(...limits.map(({ ending }) => ending.name.length)) + 1
  const whenOf = ({ ending }: FoundLimit): string =>
    `${ending.name.padEnd(nameColumns)} ${printable(endingText(algorithm, ending))}`
  const columns = Math.max(...limits.map((one) => whenOf(one).length))
  const linesOf = (one: FoundLimit): readonly string[] => {
    if (one.repair === undefined || one.repair.isOnlyRule) return indented(2, whenOf(one), style)
    const fix = `→ ${printable(one.repair.brief)}`
    const line = `  ${whenOf(one).padEnd(columns)} ${fix}`
    return line.length <= style.columns
      ? [line]
      : [...indented(2, whenOf(one), style), ...indented(nameColumns + 3, fix, style)]
  }
  return [
    ...[...new Set(limits.map(harmOf))].flatMap((harm) => [
      ...statement('limited', harm, style),
      ...limits.filter((one) => harmOf(one) === harm).flatMap(linesOf),
    ]),
    ...noteLines(algorithm, limits, docs, style),
  ]
}
