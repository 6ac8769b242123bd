/** What only one version of an operation shows, in its own sweep and its own random runs. */

import type { Operation } from '#algorithms'
import { sourceOf } from '../fuzz/campaign-options.ts'
import { runsOfOperation } from '../fuzz/choose-causes.ts'
import type { Chosen } from '../fuzz/choose-causes.ts'
import { diagnose } from '../../explain/diagnosis/diagnose.ts'
import type { CampaignOptions } from '../fuzz/campaign.ts'
import { explainViolation, planOfViolation } from '../fuzz/smallest.ts'
import { InputError } from '../../engine/plan/errors.ts'
import { statedFor } from '../../engine/plan/service-options.ts'
import { troublesOf } from '../../engine/workloads/operation/job-troubles.ts'
import { otherSide, SIDES } from './compare.ts'
import type { Side, Versions } from './compare.ts'
import type { FoundDifference } from './diff-jobs.ts'
import type { DiffEvidence, SuspectGroup } from './diff-suspects.ts'
import { hasFailure, mayHide, mildestFirst, searchedOperation, unaccepted } from './job-failures.ts'
import { seekInOther } from './moved-aims.ts'
import { planForVersion } from './version-plan.ts'

type Searches = Pick<DiffEvidence, 'sums' | 'examined'>

const failuresOn = ({ sums, examined }: Searches, side: Side): readonly Chosen[] =>
  runsOfOperation(sums[side], examined[side]).toSorted(mildestFirst)

export const searchedOperations = (versions: Versions, searches: Searches) => {
  const searched = (side: Side) =>
    searchedOperation(versions[side], searches.examined[side], failuresOn(searches, side))
  return { before: searched('before'), after: searched('after') }
}

/** One group for each failure of only one version. What a new race may hide is not gone. */
export const groupsOfOperations = (searches: Searches): readonly SuspectGroup[] =>
  SIDES.flatMap((failing) => {
    const others = failuresOn(searches, otherSide(failing))
    return failuresOn(searches, failing).flatMap((own) => {
      const wasHidden = mayHide(others, own)
      if (hasFailure(others, own) || (wasHidden && failing === 'before')) return []
      return { failing, about: own.ending ?? own.guarantee, own, wasHidden, suspects: [] }
    })
  })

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
  const violation = { ...own, source: sourceOf(options) }
  const drawn = planOfViolation(algorithm, violation)
  const plan = own.plan ?? diagnose({ algorithm, guarantee }, drawn)?.plan ?? drawn
  // A fault that is not tried for the other version, such as the loss of its data, would prove nothing.
  const limits = { kinds: options.faults, stated: statedFor(other, options.service) }
  const isTried =
    ending === 'race' || troublesOf(other, limits).some((one) => one.ending === ending)
  const failure = { guarantee, ending, plan: planForVersion(other, plan, options) }
  if (!wasHidden && isTried && seekInOther(failure, algorithm, other)) return undefined
  // Only a regression is worth shrinking.
  const isWorse = failing === 'after' && !wasHidden && unaccepted(algorithm, [own]).length > 0
  const asDrawn = !isWorse && own.plan === undefined
  const made = explainViolation(algorithm, { ...violation, plan, asDrawn })
  if ('unrepeatable' in made) throw new InputError(made.unrepeatable)
  return { ...made, failing, guarantee, byName: true, wasHidden, similar: { runs: 1, violated: 1 } }
}
