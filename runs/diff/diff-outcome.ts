/** The outcome of a comparison: whether the new version is worse, and whether the runs say enough. */

import { givesOf } from '#algorithms'
import type { AnyAlgorithm } from '#algorithms'
import type { GuaranteeName } from '#checkers'
import { isRegression } from '../endings/endings.ts'
import { parametersOf } from '../plan/resolve.ts'
import { checkersOf } from '../workloads/index.ts'
import type { Side, Versions } from './compare.ts'
import { verdictOfRuns } from '../explore/cells.ts'
import { decides, EXIT, isDoubtful } from '../run/outcome.ts'
import type { ExitCode } from '../run/outcome.ts'
import type { FoundDifference } from './diff-jobs.ts'
import type { DiffResult } from './diff-versions.ts'

/** Whether a lock that documents no guarantees gives tokens. Then they should be in order. */
const hasOwnTokens = (algorithm: AnyAlgorithm): boolean =>
  algorithm.claims.length === 0 && givesOf(algorithm, parametersOf(algorithm, {})).token

const isCompared = (algorithm: AnyAlgorithm, guarantee: GuaranteeName): boolean =>
  decides(algorithm, guarantee) || (guarantee === 'fencing' && hasOwnTokens(algorithm))

/** The guarantees to compare: those that decide for one of the versions, and fencing if it gives tokens. */
export const comparedGuarantees = (
  { before, after }: Versions,
  asked?: GuaranteeName,
): readonly GuaranteeName[] =>
  asked === undefined
    ? checkersOf(after)
        .map(({ guarantee }) => guarantee)
        .filter((guarantee) => isCompared(before, guarantee) || isCompared(after, guarantee))
    : [asked]

/** The differences in which this version is the one that fails. */
export const failuresOf = ({ found }: DiffResult, side: Side): readonly FoundDifference[] =>
  found.filter(({ failing }) => failing === side)

/** Whether a version is worse for having this. A guarantee that was compared as a whole is one that is documented or was asked for. */
export const isWorse = ({ byName, ending, wasHidden = false }: FoundDifference): boolean =>
  !byName || (ending !== undefined && isRegression(ending.name) && !wasHidden)

const nameOf = ({ ending, guarantee }: FoundDifference): string => ending?.name ?? guarantee

/** Separates regressions and repairs from other changes, and removes duplicates. */
export const sortedDifferences = (
  all: readonly FoundDifference[],
): Pick<DiffResult, 'found' | 'changes'> => {
  const worse = all.filter((one) => one.failing === 'after' && isWorse(one))
  const changes = all.filter((one) => one.failing === 'after' && !isWorse(one))
  // Each version can have the same fault with plans on which the other one holds. That is no improvement.
  const isShared = (one: FoundDifference): boolean =>
    [...worse, ...changes].some((other) =>
      one.byName ? nameOf(other) === nameOf(one) : other.guarantee === one.guarantee,
    )
  const better = all.filter(
    (one) => one.failing === 'before' && one.wasHidden !== true && !isShared(one),
  )
  const once = (some: readonly FoundDifference[]) =>
    some.filter(
      (one) =>
        some.find(
          (other) =>
            nameOf(other) === nameOf(one) || (!one.byName && other.guarantee === one.guarantee),
        ) === one,
    )
  return {
    found: [...once(worse), ...once(better)],
    changes: changes.filter((one) => worse.every((other) => nameOf(other) !== nameOf(one))),
  }
}

/** Whether the new version has lost the protection of its tokens. */
export const hasLostTokens = ({ tokens }: DiffResult): boolean =>
  tokens !== undefined && tokens !== 'new'

/** Compared guarantees that both versions violate. */
export const violatedByBoth = ({
  versions,
  guarantee,
  sums,
  found,
}: DiffResult): readonly GuaranteeName[] =>
  comparedGuarantees(versions, guarantee).filter(
    (name) =>
      found.every((difference) => difference.byName || difference.guarantee !== name) &&
      Object.values(sums).every(({ guarantees }) => (guarantees[name]?.counts.violated ?? 0) > 0),
  )

/** Compared guarantees that the runs of the new version do not tell about, each with its verdict. */
const doubtsIn = ({ versions, sums, guarantee }: DiffResult): readonly string[] =>
  comparedGuarantees(versions, guarantee).flatMap((name) => {
    const counts = sums.after.guarantees[name]?.counts
    const verdict = verdictOfRuns(counts ?? {})
    if (!isDoubtful(versions.after, { guarantee: name, verdict }, guarantee)) return []
    // The first four plans are prepared, and do not check every guarantee.
    return [counts === undefined ? `${name} needs more runs` : `${name} is ${verdict}`]
  })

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
    ...(result.undecided.length === 0
      ? []
      : [`the examination of ${result.undecided.join(', ')} was cut off`]),
    ...(result.stopped === 'interrupted' ? ['the comparison was interrupted'] : []),
  ]
  if (failuresOf(result, 'after').length > 0 || hasLostTokens(result))
    return { exitCode: EXIT.broken, whyInconclusive }
  const { before, after } = result.sums
  // Both versions may share an error that is not about the change.
  if (after.errors > before.errors) return { exitCode: EXIT.input, whyInconclusive }
  return { exitCode: whyInconclusive.length > 0 ? EXIT.inconclusive : EXIT.held, whyInconclusive }
}
