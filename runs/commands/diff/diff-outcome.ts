/** The outcome of a comparison: whether the new version is worse, and whether the runs say enough. */

import { givesOf, isOperation } from '#algorithms'
import type { AnyAlgorithm } from '#algorithms'
import type { AskedGuarantee, GuaranteeName } from '#checkers'
import { membersOf } from '#checkers'
import { compareAnswers, hasLostTokens, isAlike } from '../../explain/answer/compare-answers.ts'
import { fencingOf } from '../../engine/plan/fencing.ts'
import { parametersOf } from '../../engine/plan/resolve.ts'
import type { ClassOverrides } from '../../plans/scenarios/index.ts'
import { failsComparison } from '../../plans/systematic/profile.ts'
import { guaranteesOf } from '../../engine/workloads/index.ts'
import type { Side, Versions } from './compare.ts'
import { decides, EXIT, isDoubtful } from '../../engine/run/outcome.ts'
import type { ExitCode } from '../../engine/run/outcome.ts'
import { verdictOfRuns } from '../fuzz/campaign-outcome.ts'
import type { FoundDifference } from './diff-tasks.ts'
import type { DiffResult } from './diff-versions.ts'
import { fencingFor } from './version-plan.ts'
import { whyFewJudged } from '../fuzz/fuzz-outcome.ts'

/** Whether a lock that documents no guarantees gives tokens. Then they should be in order. */
const hasOwnTokens = (algorithm: AnyAlgorithm): boolean =>
  algorithm.claims.length === 0 && givesOf(algorithm, parametersOf(algorithm, {})).token

const isCompared = (algorithm: AnyAlgorithm, guarantee: GuaranteeName): boolean =>
  decides(algorithm, guarantee) || (guarantee === 'fencing' && hasOwnTokens(algorithm))

/** The guarantees to compare: those that decide for one of the versions, and fencing if it gives tokens. */
export const comparedGuarantees = (
  { before, after }: Versions,
  asked?: AskedGuarantee,
): readonly GuaranteeName[] =>
  asked === undefined
    ? guaranteesOf(after).filter(
        (guarantee) => isCompared(before, guarantee) || isCompared(after, guarantee),
      )
    : membersOf(asked)

/** The differences in which this version is the one that fails. */
export const failuresOf = ({ found }: DiffResult, side: Side): readonly FoundDifference[] =>
  found.filter(({ failing }) => failing === side)

/** Separates regressions and repairs from other changes, and removes duplicates. */
export const sortedDifferences = (
  all: readonly FoundDifference[],
  versions: Versions,
  options: ClassOverrides = {},
  hadSafeData = false,
): Pick<DiffResult, 'found' | 'changes' | 'tokens'> => {
  const answerOn = (side: Side) => {
    const lock = versions[side]
    const parameters = parametersOf(lock, options.parameters ?? {})
    const checks = fencingOf(lock, parameters, fencingFor(lock, options)) !== 'off'
    const findings = all.filter(({ failing }) => failing === side)
    return {
      findings,
      accepts: lock.accepts,
      tokens: { gives: givesOf(lock, parameters).token, checks },
    }
  }
  const areOperations = isOperation(versions.after)
  const compared = compareAnswers(answerOn('before'), answerOn('after'), {
    areOperations,
    hadSafeData,
  })
  const { better, tokens } = compared
  // Any other regression also shows in situations, and its counterexample is smaller.
  const isExplained = compared.worse.some(({ worsened }) => worsened === undefined)
  const isNews = ({ worsened }: FoundDifference): boolean => !isExplained || worsened === undefined
  const [worse, changes] = [compared.worse.filter(isNews), compared.changes.filter(isNews)]
  const repeats = (one: FoundDifference, other: FoundDifference): boolean =>
    (isAlike(one, other, areOperations) && other.key === one.key) ||
    (!one.byName && other.guarantee === one.guarantee)
  return {
    changes: changes.filter((one) => !worse.some((its) => isAlike(one, its, areOperations))),
    tokens,
    found: [worse, better].flatMap((some) =>
      some.filter((one) => some.find((other) => repeats(one, other)) === one),
    ),
  }
}

/** Compared guarantees that both versions violate. */
export const violatedByBoth = ({
  versions,
  asked,
  sums,
  found,
  operations,
}: DiffResult): readonly GuaranteeName[] =>
  comparedGuarantees(versions, asked).filter(
    (name) =>
      found.every((difference) => difference.byName || difference.guarantee !== name) &&
      (['before', 'after'] as const).every(
        (side) =>
          (sums[side].guarantees[name]?.counts.violated ?? 0) > 0 ||
          operations?.[side].failures.some((one) => one.guarantee === name) === true,
      ),
  )

/** Compared guarantees that the runs of the new version do not tell about, each with its verdict. */
const doubtsIn = ({ versions, sums, asked }: DiffResult): readonly string[] =>
  comparedGuarantees(versions, asked).flatMap((name) => {
    const counts = sums.after.guarantees[name]?.counts
    const verdict = verdictOfRuns(counts ?? {})
    if (!isDoubtful(versions.after, { guarantee: name, verdict }, asked)) return []
    // The first four plans are prepared, and do not check every guarantee.
    return [counts === undefined ? `${name} needs more runs` : `${name} is ${verdict}`]
  })

/** Why the runs of operations may have missed a failure. */
const gapsIn = ({ operations, sums: { after } }: DiffResult): readonly string[] => {
  if (operations === undefined) return []
  return [
    ...Object.entries({ new: operations.after, old: operations.before }).flatMap(
      ([age, { whyIncomplete }]) =>
        whyIncomplete === undefined
          ? []
          : `the sweep of the ${age} version is incomplete: ${whyIncomplete}`,
    ),
    ...whyFewJudged(operations.after, after.guarantees.invariant?.counts, after.runs, after),
    ...after.firstErrors.slice(0, 1).map(({ message }) => `its own code failed: ${message}`),
  ]
}

/** Whether the new version has lost its tokens, or has a profile that fails `check`, too. */
export const isWorseWithoutRun = (result: DiffResult): boolean =>
  hasLostTokens(result) || result.profileChanges.some(failsComparison)

/** The outcome of a comparison. */
export interface DiffOutcome {
  readonly exitCode: ExitCode
  /** Reasons why the runs prove little, if the new version is not worse. */
  readonly whyInconclusive: readonly string[]
}

/** 1 if the new version is worse, 2 if its own code failed, 4 if the runs prove little. */
export const diffOutcome = (result: DiffResult): DiffOutcome => {
  const whyInconclusive = [
    ...(result.sums.after.runs === 0 ? ['there were no runs'] : doubtsIn(result)),
    ...gapsIn(result),
    ...(result.undecided.length === 0
      ? []
      : [`the analysis of ${result.undecided.join(', ')} was stopped early`]),
    ...(result.stopped === 'interrupted' ? ['the comparison was interrupted'] : []),
  ]
  if (failuresOf(result, 'after').length > 0 || isWorseWithoutRun(result))
    return { exitCode: EXIT.broken, whyInconclusive }
  const { before, after } = result.sums
  // Both versions may share an error that is not about the change. Operations have different runs, so their counts say nothing.
  const isComparable = result.operations === undefined || before.errors === 0
  if (isComparable && after.errors > before.errors) return { exitCode: EXIT.input, whyInconclusive }
  return { exitCode: whyInconclusive.length > 0 ? EXIT.inconclusive : EXIT.held, whyInconclusive }
}
