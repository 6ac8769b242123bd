/** What every report of a comparison contains: the differences in order, and the conclusion. */

import { countOf, operationCheckers, titleOf } from '#checkers'
import type { GuaranteeName } from '#checkers'
import { listOf } from '#sim'
import { assumedOf, byNumbers, isAnswered } from '../explain/answer/answer.ts'
import { hasLostTokens } from '../explain/answer/compare-answers.ts'
import { failsComparison } from '../plans/systematic/profile.ts'
import { leaseChangeNote } from '../explain/story/worsened.ts'
import { newlyAccepted } from '../engine/run/accepted-limits.ts'
import { isDefect, isOfAnyLease } from '../engine/endings/endings.ts'
import type { EndingName } from '../engine/endings/endings.ts'
import type { FoundDifference } from '../commands/diff/diff-tasks.ts'
import { diffOutcome, failuresOf, violatedByBoth } from '../commands/diff/diff-outcome.ts'
import type { DiffResult } from '../commands/diff/diff-versions.ts'
import type { Side } from '../commands/diff/compare.ts'
import { DEFAULTS } from '../engine/plan/defaults.ts'
import { parsePlan } from '../engine/plan/plan.ts'
import { shortTime } from '../engine/plan/time-words.ts'
import { EXIT } from '../engine/run/outcome.ts'
import type { ExitCode } from '../engine/run/outcome.ts'
import { explainedTitle } from '../explain/story/harm-words.ts'
import { answerText } from './text/answer-text.ts'
import { signOf, signOfViolated } from './verdict-signs.ts'
import type { Sign } from './verdict-signs.ts'
import { failuresText } from '../commands/diff/job-failures.ts'
import { endingWords } from '../engine/endings/ending-words.ts'
import { portableCommand } from '../engine/plan/repeat.ts'
import { isScripted } from '../engine/plan/work.ts'
import { namesIn, operationChanges, remainingFailures } from './operation-diff.ts'
import type { ShownFailure } from './text/counterexample-text.ts'

export interface DiffReportInput {
  readonly result: DiffResult
  /** The versions as the user named them. */
  readonly names: Readonly<Record<Side, string>>
  /** The versions that `locksim run` can load. An old version from Git is deleted after the comparison. */
  readonly references: Readonly<Partial<Record<Side, string>>>
  /** Whether both versions are the same code, so that nothing was run. */
  readonly isUnchanged: boolean
  /** The counterexample of each difference. */
  readonly failures: ReadonlyMap<FoundDifference, ShownFailure>
  /** The path of the page of a difference, if one was written. */
  readonly htmlOf?: (difference: FoundDifference) => string | undefined
  /** The command that repeats the comparison. */
  readonly repeat: string
}

/** Defects first; then faults, clients and rounds of the plan. */
const simplestFirst = byNumbers(({ counterexample, ending }: FoundDifference) => {
  const { faults, clocks, clients, rounds } = parsePlan(counterexample.plan)
  const troubles = faults.length + Object.keys(clocks).length
  return [Number(!isDefect(ending?.name)), troubles, clients, rounds]
})

/** The result of a comparison as reports show it. */
interface DiffSummary {
  readonly exitCode: ExitCode
  readonly sign: Sign
  /** A sentence without its subject, the new version. */
  readonly conclusion: string
  /** What only the new version violates, the simplest first, and what only the old one does. */
  readonly worse: readonly FoundDifference[]
  readonly better: readonly FoundDifference[]
  /** What only the new version shows without being worse. */
  readonly changes: readonly FoundDifference[]
  /** Guarantees that both versions violate. */
  readonly shared: readonly GuaranteeName[]
}

const LOST_TOKENS = {
  lost: 'it no longer gives fencing tokens',
  unchecked: 'its store no longer checks anything',
} as const

/** Defects and limits in words: `a defect (a client works without the lock)`. */
const endingTexts = (endings: readonly EndingName[]): readonly string[] => {
  const names = [...new Set(endings)]
  const groups = {
    defect: names.filter(isDefect),
    limitation: names.filter((name) => !isDefect(name)),
  }
  return Object.entries(groups).flatMap(([kind, group]) =>
    group.length === 0
      ? []
      : `${group.length === 1 ? `a ${kind}` : countOf(group.length, kind)} (${group.map((name) => `${isDefect(name) ? '' : `${name}: `}${endingWords(name)}`).join('; ')})`,
  )
}

/** Why the new version is worse, by names. */
export const whyWorse = (
  { tokens, profileChanges, operations }: DiffResult,
  worse: readonly FoundDifference[],
): string => {
  const ofProfile = profileChanges.filter(failsComparison).map(({ text }) => text)
  if (operations !== undefined && worse.length > 0)
    return [`it now has ${failuresText(namesIn(worse))}`, ...ofProfile].join('; ')
  const named = worse.flatMap(({ byName, ending }) =>
    byName && ending !== undefined ? [ending.name] : [],
  )
  const violated = worse.flatMap(({ byName, guarantee, worsened }) =>
    byName || worsened ? [] : [guarantee],
  )
  return [
    ...(tokens === undefined || tokens === 'new' ? [] : [LOST_TOKENS[tokens]]),
    ...endingTexts(named).map((text) => `it has ${text}`),
    ...(violated.length === 0
      ? []
      : [`it violates ${listOf([...new Set(violated.map(titleOf))].map(explainedTitle))}`]),
    ...worse.flatMap(({ worsened }) => worsened ?? []),
    ...ofProfile,
  ].join('; ')
}

/** Another lease fails a comparison, but is not worse by itself. */
export const judgementOf = (result: DiffResult, worse: readonly FoundDifference[]): string =>
  worse.length > 0 ||
  hasLostTokens(result) ||
  result.profileChanges.some(({ weight }) => weight === 'worse')
    ? 'is worse than'
    : 'needs a review, because it differs from'

/** What happens in a difference: its defect or limit in words, or else its cause. */
export const differenceText = ({ versions }: DiffResult, difference: FoundDifference): string =>
  difference.byName && isAnswered(difference)
    ? answerText(versions[difference.failing], difference)
    : `${titleOf(difference.guarantee)}: ${difference.counterexample.sentence}${allowedWaitText(difference)}`

/** The changes that make the new version neither worse nor better, a sentence each. */
export const changeTexts = ({
  result,
  names,
}: Pick<DiffReportInput, 'result' | 'names'>): readonly string[] => {
  const { tokens, sums, changes, found, profileChanges, versions } = result
  const accepted = newlyAccepted(versions.before.accepts, versions.after.accepts)
  if (result.operations !== undefined) return [...accepted, ...operationChanges(result)]
  const isDoubtful = (sums.after.guarantees.fencing?.counts.violated ?? 0) > 0
  const isChecked = found.some(
    ({ failing, ending }) => failing === 'before' && isOfAnyLease(ending?.name),
  )
  const ofTokens = [
    'new: it gives fencing tokens',
    ...(isDoubtful
      ? ['in some runs they did not increase: `fuzz --guarantee fencing` shows when']
      : []),
    ...(isChecked ? [] : ['--fencing all shows what they protect against']),
  ].join('; ')
  return [
    ...(tokens === 'new' ? [ofTokens] : []),
    ...profileChanges.flatMap((one) => (failsComparison(one) ? [] : one.text)),
    ...accepted,
    ...changes.map((one) => {
      if (one.worsened !== undefined) return leaseChangeNote(one.worsened)
      const kind =
        one.wasHidden === true ? `a defect that was hidden in ${names.before}` : 'a new limitation'
      return `${kind}: ${differenceText(result, one)}`
    }),
  ]
}

const summaryOfRuns = ({
  result,
  names,
  isUnchanged,
}: Pick<DiffReportInput, 'result' | 'names' | 'isUnchanged'>): DiffSummary => {
  const { exitCode, whyInconclusive } = diffOutcome(result)
  const { operations } = result
  // Those of an operation are in order already, the mildest first.
  const sorted = (side: Side) =>
    operations ? failuresOf(result, side) : failuresOf(result, side).toSorted(simplestFirst)
  const worse = sorted('after')
  const violated = worse.map(({ guarantee }) => guarantee)
  const lists = {
    worse,
    better: sorted('before'),
    changes: result.changes,
    shared: violatedByBoth(result),
  }
  if (isUnchanged) {
    const conclusion = `is the same code as ${names.before}, so there is nothing to compare`
    return { ...lists, exitCode: EXIT.held, sign: 'good', conclusion }
  }
  const gone = operations
    ? failuresText(namesIn(lists.better))
    : endingTexts(lists.better.flatMap(({ ending }) => ending?.name ?? [])).join(', or ')
  switch (exitCode) {
    case EXIT.broken: {
      const conclusion = `${judgementOf(result, worse)} ${names.before}: ${whyWorse(result, worse)}`
      return { ...lists, exitCode, sign: signOfViolated(violated), conclusion }
    }
    case EXIT.inconclusive: {
      const seen = gone === '' ? `showed no difference to ${names.before}` : `no longer has ${gone}`
      const conclusion = `${seen}, but these runs are inconclusive: ${whyInconclusive.join('; ')}`
      return { ...lists, exitCode, sign: 'unsure', conclusion }
    }
    case EXIT.held: {
      const praise = gone === '' ? '' : `, and no longer has ${gone}`
      const left = failuresText(remainingFailures(result))
      const caveats = [
        ...(left === '' ? [] : [`it still fails: ${left}`]),
        ...(operations?.after.sweep?.weakness === undefined
          ? []
          : ['its invariant may be too weak']),
      ]
      const but = caveats.length === 0 ? '' : `. But ${caveats.join(', and ')}`
      const conclusion = `is no worse than ${names.before} in these runs (evidence, not proof)${praise}${but}`
      return { ...lists, exitCode, sign: but === '' ? 'good' : 'aside', conclusion }
    }
    default: {
      const [error] = result.sums.after.firstErrors
      const conclusion = `failed in its own code, unlike ${names.before}${error === undefined ? '' : `, first with seed ${error.seed}: ${error.message}`}`
      return { ...lists, exitCode, sign: 'failed', conclusion }
    }
  }
}

export const signOfDifference = ({ guarantee }: FoundDifference): Sign =>
  signOf({ guarantee, verdict: 'violated' }, true)

/** The name of the version that does not violate the guarantee. */
const otherName = ({ failing }: FoundDifference, names: DiffReportInput['names']): string =>
  names[failing === 'after' ? 'before' : 'after']

/** The plans of published sequences may allow a shorter wait than `fuzz` does. Without this note, the two commands would contradict each other. */
const allowedWaitText = ({ guarantee, counterexample }: FoundDifference): string => {
  const { progressWithinMs } = parsePlan(counterexample.plan)
  return guarantee === 'deadlock-freedom' && progressWithinMs < DEFAULTS.progressWithinMs
    ? `; this run allows a wait of only ${shortTime(progressWithinMs)}`
    : ''
}

/** How often the versions fail with similar plans. */
export const similarText = (
  difference: FoundDifference,
  names: DiffReportInput['names'],
): string => {
  const { similar, byName, key, guarantee, counterexample, wasHidden } = difference
  const other = otherName(difference, names)
  if (operationCheckers.some((one) => one.guarantee === guarantee))
    return `it occurred in a ${isScripted(counterexample.plan) ? 'systematic' : 'random'} run; ${other} ${wasHidden === true ? 'has a race, which hides it' : 'showed it in none'}`
  if (difference.worsened !== undefined)
    return `it occurred in a systematic run and ${similar.runs} similar ones; ${other} survived this situation`
  if (key !== undefined) return `it occurred in a systematic run, but never with ${other}`
  return `${byName ? 'it occurred' : `${guarantee} was violated`} in ${similar.violated} of ${similar.runs} similar runs, but in none with ${other}${allowedWaitText(difference)}`
}

/** Sums up a comparison, with the guesses on which it rests. */
export const diffSummary: typeof summaryOfRuns = (input) => {
  const summary = summaryOfRuns(input)
  const { conditions = [] } = assumedOf(input.result.versions.after)
  return { ...summary, conclusion: [summary.conclusion, ...conditions].join('; ') }
}

/** The command that shows a difference on any machine: the same plan with the version that fails. Undefined if no command can load it. */
export const showCommand = (
  { failing, counterexample }: FoundDifference,
  references: DiffReportInput['references'],
): string | undefined => {
  const reference = references[failing]
  return reference === undefined ? undefined : portableCommand(counterexample, reference)
}
