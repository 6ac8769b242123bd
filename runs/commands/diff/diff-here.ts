/** Compares two versions of a lock in this thread, also if they are in no file. */

import { examine } from '../../explain/examine/examine.ts'
import { examiningOf, ranksToCatchUp } from './compare-profiles.ts'
import { bySide, comparedPlans, compareRuns } from './compare.ts'
import type { CampaignOptions } from '../fuzz/campaign.ts'
import type { Side, Versions } from './compare.ts'
import { failuresOf } from './diff-outcome.ts'
import { explainTask } from './diff-tasks.ts'
import type { FoundDifference } from './diff-tasks.ts'
import { suspectGroupsOf } from './diff-suspects.ts'
import type { SuspectGroup } from './diff-suspects.ts'
import { diffResultOf } from './diff-versions.ts'
import type { DiffResult } from './diff-versions.ts'
import { isDefect, isRegression } from '../../engine/endings/endings.ts'
import { refuseMixed } from '../../engine/plan/only-locks.ts'
import { keptOrFresh } from '../../engine/runner/kept-packages.ts'
import type { Keeping } from '../../engine/runner/kept-packages.ts'
import { Runner } from '../../engine/runner/runner.ts'

type CountedOptions = CampaignOptions & { readonly runs: number }

/** Makes the runs of a comparison. The caller chooses which groups to explain, because each takes seconds. */
export const compareHere = (
  versions: Versions,
  { runs, ...options }: CountedOptions,
  keeping?: Keeping,
) => {
  refuseMixed(versions)
  const runners = bySide((side) => new Runner(versions[side], { keeping }))
  const examineSide = (side: Side, throughRank?: number) =>
    examine(runners[side], { ...examiningOf(versions[side], options), throughRank })
  const examined = { ...bySide((side) => examineSide(side)) }
  for (const [side, rank] of ranksToCatchUp(examined)) examined[side] = examineSide(side, rank)
  const comparison = compareRuns(runners, options, { from: 0, to: runs })
  const { sums } = comparison
  const done = { runs, sums, examined, prepared: comparedPlans(versions, options).prepared }
  return {
    groups: suspectGroupsOf(versions, options, { ...comparison, examined }),
    explain: (group: SuspectGroup) =>
      explainTask.work(runners.after, { ...group, options, timeMs: undefined }, [runners.before]),
    resultWith: (found: readonly FoundDifference[]) => diffResultOf(versions, options, done, found),
  }
}

/** Whether a group can show a regression of the new version. */
export const mayBeWorse = ({
  failing,
  ending,
  wasHidden = false,
  wasSafe = false,
}: SuspectGroup): boolean =>
  failing === 'after' && !wasHidden && (ending === undefined || wasSafe || isRegression(ending))

/** The same as `diff`, but synchronous. It explains only the first thing that got worse. */
export const worseHere = (versions: Versions, options: CountedOptions): DiffResult =>
  keptOrFresh((keeping) => {
    const { groups, explain, resultWith } = compareHere(versions, options, keeping)
    const isWorse = (...found: readonly FoundDifference[]): boolean =>
      failuresOf(resultWith(found), 'after').length > 0
    let repaired: readonly FoundDifference[] | undefined
    const repairs = (): readonly FoundDifference[] =>
      (repaired ??= groups
        .filter(
          (one) => one.failing === 'before' && (one.fixed !== undefined || isDefect(one.ending)),
        )
        .flatMap((one) => explain(one) ?? []))
    for (const group of groups.filter(mayBeWorse)) {
      const difference = explain(group)
      if (difference === undefined || !isWorse(difference)) continue
      const { ending, wasHidden = false } = difference
      // A new limit, or a defect that was hidden, can be the price of a repair.
      const mayBePrice = ending !== undefined && (wasHidden || !isDefect(ending.name))
      if (!mayBePrice || isWorse(difference, ...repairs())) return resultWith([difference])
    }
    // So can another lease.
    const result = resultWith([])
    return result.profileChanges.some(({ weight }) => weight === 'changed')
      ? { ...result, profileChanges: resultWith(repairs()).profileChanges }
      : result
  })
