/** What the examinations of two versions add to a comparison. */

import type { AnyAlgorithm } from '#algorithms'
import { isOperation } from '#algorithms'
import { isLiveness, membersOf } from '#checkers'
import { explainedBy } from '../../engine/endings/hold-readers.ts'
import type { Examined, ExamineOptions } from '../../explain/examine/examined.ts'
import { placeChanges, profileChanges } from '../../plans/systematic/profile.ts'
import type { ProfileChange } from '../../plans/systematic/profile.ts'
import type { CampaignOptions } from '../fuzz/campaign.ts'
import { given } from '../../engine/plan/defaults.ts'
import { isTrusted } from '../../engine/plan/loaded.ts'
import { hasFailure } from '../../explain/diagnosis/failing-run.ts'
import { defectsOnlyIn } from '../../explain/examine/examined.ts'
import { otherSide, SIDES } from './compare.ts'
import type { Side, Versions } from './compare.ts'
import { fencingFor } from './version-plan.ts'
import { lostReleases } from './lost-release.ts'

/** The request for the examination of a version. */
export const examiningOf = (algorithm: AnyAlgorithm, options: CampaignOptions): ExamineOptions => ({
  ...options,
  isCompared: true,
  ...given({ fencing: fencingFor(algorithm, options) }),
})

/** A version is searched again if only the other one has a failure, at a rank that its own budget did not reach. */
export const ranksToCatchUp = (examined: Readonly<Record<Side, Examined>>) =>
  SIDES.flatMap((side) => {
    const [own, other] = [examined[side], examined[otherSide(side)]]
    const lacking = [
      ...defectsOnlyIn(other, own),
      ...other.limits.filter((one) => !hasFailure(own.limits, one)),
    ]
    const rank = Math.max(0, ...lacking.map((one) => one.rank ?? 0))
    return rank > (own.search?.completeRank ?? Infinity) ? [[side, rank] as const] : []
  })

const observedOf = (lock: AnyAlgorithm) => (isOperation(lock) ? lock.observed : undefined)

const releaseChanges = ({ before, after }: Versions): readonly ProfileChange[] =>
  lostReleases(observedOf(before), observedOf(after)).map((text) => ({
    text,
    guarantee: 'progress',
    weight: 'worse',
  }))

/** The changes of the profile. One that is outside of the requested guarantee or faults is a note. */
export const comparedProfiles = (
  versions: Versions,
  { before, after }: Readonly<Record<Side, Examined>>,
  { guarantee: asked, faults }: CampaignOptions,
  hasRepair: boolean,
): readonly ProfileChange[] =>
  [
    ...placeChanges(before.place, after.place),
    ...profileChanges(before.profile, after.profile),
    ...releaseChanges(versions),
    // The report on an operation has them among its warnings.
    ...(after.sweep ? [] : (after.caveats ?? [])).map((text): ProfileChange => ({
      text,
      guarantee: 'exclusion/effect',
      weight: 'note',
    })),
  ].map((change) => {
    const isWanted =
      asked === undefined || membersOf(asked).map(explainedBy).includes(change.guarantee)
    const isAllowed =
      change.guarantee === 'progress' ||
      !isLiveness(change.guarantee) ||
      faults?.includes('crash') !== false
    // A built-in lock is another lock, so it may well have another lease. So may a repaired one,
    // because a defect such as a wrong unit distorts the measured times.
    const isExpected = change.weight === 'changed' && (hasRepair || isTrusted(versions.after))
    return isWanted && isAllowed && !isExpected ? change : { ...change, weight: 'note' }
  })
