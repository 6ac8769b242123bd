/** What only one version of an operation shows, in its own sweep and its own random runs. */

import type { Operation } from '#algorithms'
import { sourceOf } from '../fuzz/campaign-options.ts'
import { diagnose } from '../../explain/diagnosis/diagnose.ts'
import type { CampaignOptions } from '../fuzz/campaign.ts'
import { explainViolation } from '../fuzz/smallest.ts'
import { InputError } from '../../engine/plan/errors.ts'
import { statedFor } from '../../engine/plan/service-options.ts'
import { troublesOf } from '../../engine/workloads/operation/job-troubles.ts'
import { compareFailures } from '../../explain/answer/compare-answers.ts'
import { planOfRun } from '../fuzz/campaign.ts'
import { failingRunsIn, firstOfEachName } from '../fuzz/choose-causes.ts'
import { bySide, otherSide } from './compare.ts'
import type { Versions } from './compare.ts'
import type { FoundDifference } from './diff-jobs.ts'
import type { DiffEvidence, SuspectGroup } from './diff-suspects.ts'
import { mildestFirst, searchedOperation, unaccepted } from './job-failures.ts'
import { seekInOther } from './moved-aims.ts'
import { planForVersion } from './version-plan.ts'

type Searches = Pick<DiffEvidence, 'sums' | 'examined'>

const failuresOfBoth = (versions: Versions, options: CampaignOptions, searches: Searches) =>
  bySide((side) => {
    const planOf = (run: number) => planOfRun(versions[side], sourceOf(options), run)
    const drawn = failingRunsIn(searches.sums[side], planOf)
    return firstOfEachName(searches.examined[side], drawn).toSorted(mildestFirst)
  })

export const searchedOperations = (
  versions: Versions,
  options: CampaignOptions,
  searches: Searches,
) => {
  const failures = failuresOfBoth(versions, options, searches)
  return bySide((side) =>
    searchedOperation(versions[side], searches.examined[side], failures[side]),
  )
}

/** One group for each failure of only one version. */
export const groupsOfOperations = (
  versions: Versions,
  options: CampaignOptions,
  searches: Searches,
): readonly SuspectGroup[] => {
  const { before, after } = failuresOfBoth(versions, options, searches)
  const { added, hidden, gone } = compareFailures(before, after)
  return [...added, ...gone].map((own) => ({
    failing: added.includes(own) ? 'after' : 'before',
    about: own.ending ?? own.guarantee,
    own,
    wasHidden: hidden.includes(own),
    suspects: [],
  }))
}

/**
 * The difference with its counterexample; undefined if the other version has only been lucky.
 *
 * @throws InputError if its run cannot be repeated
 */
export const explainOwnFailure = (
  versions: Versions,
  { failing, own, wasHidden = false }: SuspectGroup,
  options: CampaignOptions,
): FoundDifference | undefined => {
  if (own?.ending === undefined) return undefined
  const algorithm = versions[failing] as Operation
  const other = versions[otherSide(failing)] as Operation
  const { guarantee, ending } = own
  const isDrawn = own.run !== undefined
  const { plan } = (isDrawn && diagnose({ algorithm, guarantee }, own.plan)) || own
  // A fault that is not tried for the other version, such as the loss of its data, would prove nothing.
  const limits = { kinds: options.faults, stated: statedFor(other, options.service) }
  const isTried =
    ending === 'race' || troublesOf(other, limits).some((one) => one.ending === ending)
  const failure = { guarantee, ending, plan: planForVersion(other, plan, options) }
  if (!wasHidden && isTried && seekInOther(failure, algorithm, other)) return undefined
  // Only a regression is worth shrinking.
  const isWorse = failing === 'after' && !wasHidden && unaccepted(algorithm, [own]).length > 0
  const wanted = { source: sourceOf(options), asDrawn: isDrawn && !isWorse }
  const made = explainViolation(algorithm, { ...own, plan }, wanted)
  if ('unrepeatable' in made) throw new InputError(made.unrepeatable)
  return { ...made, failing, byName: true, wasHidden, similar: { runs: 1, violated: 1 } }
}
