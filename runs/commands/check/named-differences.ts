/** Compares the answer on a lock with the recorded one. */

import {
  compareAnswers,
  comparedName,
  compareFailures,
} from '../../explain/answer/compare-answers.ts'
import type { OwnFinding } from '../../explain/answer/compare-answers.ts'
import type { AnyAlgorithm } from '#algorithms'
import { endingWords } from '../../engine/endings/ending-words.ts'
import { isDefect, isRegression } from '../../engine/endings/endings.ts'
import type { EndingName } from '../../engine/endings/endings.ts'
import { explainedBy, HARMFUL } from '../../engine/endings/hold-readers.ts'
import { endingText } from '../../engine/endings/limit-ways.ts'
import type { Finding } from '../../explain/answer/answer.ts'
import type { FailingRun } from '../../explain/diagnosis/failing-run.ts'
import type { Unrepeatable } from '../fuzz/smallest.ts'
import type { LockRecord } from '../../files/record-file.ts'
import { difference } from './differences.ts'
import type { Case, CheckDifference } from './differences.ts'

/** A defect or a limit that the lock has now. */
export interface EndingCase {
  readonly name: EndingName
  /** Whether a recorded counterexample shows it. */
  readonly hasFile: boolean
  /** Whether a systematic run shows it. The record then has its rule instead of a counterexample. */
  readonly isExamined: boolean
  /** The guarantees that it violates. */
  readonly guarantees: readonly string[]
  /** Its smallest counterexample in the fresh or the systematic runs; undefined if only a recorded one shows it. */
  readonly smallest: (() => Finding | Unrepeatable) | undefined
}

/** The names that are recorded: those that make a lock worse. Whether a few runs meet another limit is a matter of luck. */
export const namesToRecord = (cases: readonly EndingCase[]): readonly EndingName[] =>
  cases.map(({ name }) => name).filter(isRegression)

/** The endings with which a guarantee is violated now; none if one of them is not known. */
const endingsOf = (
  { guarantee, smallest }: Case,
  endings: readonly EndingCase[],
): readonly EndingName[] => {
  const about = explainedBy(guarantee)
  if (HARMFUL.includes(about)) {
    return endings.flatMap(({ name, guarantees }) => (guarantees.includes(about) ? [name] : []))
  }
  const made = smallest?.()
  return made === undefined || 'unrepeatable' in made || made.ending === undefined
    ? []
    : [made.ending.name]
}

/** A guarantee that is violated now and was not before, once for each of its endings. */
const newViolations = (one: Case, endings: readonly EndingCase[]): readonly OwnFinding[] => {
  const { guarantee, recorded = 'violated', now, isClaimed } = one
  if (now !== 'violated' || recorded === now) return []
  const names = isClaimed ? [] : endingsOf(one, endings)
  if (names.length === 0) return [{ guarantee, byName: false }]
  return names.map((name) => ({ guarantee, ending: { name }, byName: true }))
}

/** Luck decides which guarantee shows a defect of a lock, so only its name is compared. */
const underAny = (ending: EndingName) => ({ guarantee: 'any', ending })

const named = (name: EndingName): OwnFinding => ({ ending: { name }, byName: true })

/** The endings that make the lock worse, and the changes that do not, a sentence each. */
export const compareWithRecord = (
  record: LockRecord | undefined,
  cases: readonly Case[],
  endings: readonly EndingCase[],
  accepts?: readonly string[],
) => {
  const now = namesToRecord(endings)
  // Records of earlier versions of locksim have no names, so nothing differs from them.
  const recorded = (record?.endings ?? now) as readonly EndingName[]
  const compared = compareFailures(recorded.map(underAny), now.map(underAny))
  const gone = compared.gone.map(({ ending }) => ending).filter(isDefect)
  const hidden = compared.hidden.map(({ ending }) => ending)
  // It is luck whether few runs show a recorded limit under a further guarantee.
  const known = [
    ...hidden,
    ...(record?.endings === undefined ? [] : recorded.filter((name) => !isDefect(name))),
  ]
  const findings = [
    ...compared.added.map(({ ending }) => named(ending)),
    ...cases.flatMap((one) => newViolations(one, endings)),
  ].map((one): OwnFinding => ({
    ...one,
    wasHidden: known.some((name) => name === one.ending?.name),
  }))
  const fencing = cases.find(({ guarantee }) => guarantee === 'fencing')
  const tokensBy = (verdict = fencing?.now) => ({ gives: verdict !== 'not offered' })
  const { worse, changes, tokens } = compareAnswers(
    { findings: gone.map(named), tokens: tokensBy(fencing?.recorded) },
    { findings, accepts, tokens: tokensBy() },
    // Only guarantees that the record does not have as violated are among the findings.
    { hadSafeData: true },
  )
  const worseNames = worse.filter(({ guarantee }) => guarantee === undefined).map(comparedName)
  return {
    tokens,
    added: endings.filter(({ name, isExamined }) => worseNames.includes(name) && !isExamined),
    notes: [
      ...gone.map((name) => `a defect is no longer found: ${endingWords(name)}`),
      ...hidden.map((name) => `a defect was hidden before: ${endingWords(name)}`),
    ],
    harmless: cases.map(({ guarantee, ...verdict }) => {
      if (guarantee === 'fencing' && tokens === 'new')
        return `new: it gives fencing tokens${verdict.now === 'violated' ? '; in some runs they did not increase' : ''}`
      const names = changes.filter((one) => one.guarantee === guarantee).map(comparedName)
      if (names.length === 0 || worse.some((one) => one.guarantee === guarantee)) return undefined
      return `${guarantee} is recorded as ${verdict.recorded}, and is now violated when ${names.map((name = guarantee) => endingWords(name)).join(', or ')}`
    }),
  }
}

/** The difference for a defect or a limit that is not recorded. */
export const differenceOfNew = (
  algorithm: AnyAlgorithm,
  { ending: name, key }: Pick<FailingRun, 'ending' | 'key'>,
  made: Finding | Unrepeatable,
): CheckDifference => {
  if ('unrepeatable' in made) return difference('fails', undefined, made.unrepeatable)
  const { guarantee, ending } = made
  const what = `${ending && endingText(algorithm, ending)}${key === undefined ? '' : ` (${key})`}`
  const message = `${guarantee} is violated by a new ${isDefect(name) ? 'defect' : 'limit'}, ${name}: ${what}`
  const news = `this ${isDefect(name) ? 'defect' : 'limitation'} is not in the recorded results`
  return { ...difference('broken', guarantee, message, made), news }
}

/** The same for a random run or a limit; none if shrinking gives it another name. */
export const differenceOfAdded = (algorithm: AnyAlgorithm, { name, smallest }: EndingCase) => {
  const made = smallest?.()
  const isKept = made !== undefined && ('unrepeatable' in made || made.ending?.name === name)
  return isKept ? [differenceOfNew(algorithm, { ending: name }, made)] : []
}
