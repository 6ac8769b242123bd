/** What the examinations of two versions add to a comparison. */

import type { AnyAlgorithm } from '#algorithms'
import { isOperation } from '#algorithms'
import { isLiveness, membersOf } from '#checkers'
import { explainedBy } from '../../engine/endings/hold-readers.ts'
import type { Examined, ExamineOptions } from '../../explain/examine/examined.ts'
import { placeChanges, profileChanges } from '../../plans/systematic/profile.ts'
import type { ProfileChange } from '../../plans/systematic/profile.ts'
import type { CampaignOptions } from '../fuzz/campaign.ts'
import type { FoundDifference } from './diff-tasks.ts'
import { isDefect } from '../../engine/endings/endings.ts'
import { given } from '../../engine/plan/defaults.ts'
import { isTrusted } from '../../engine/plan/loaded.ts'
import { isClient } from '../../engine/plan/lock-setup.ts'
import { parsePlan } from '../../engine/plan/plan.ts'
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

/** Whether a repaired defect may have shown in the runs that measure the lease. Their holder is killed before its release, and they have no other fault. */
const hadDistortedLease = ({ failing, ending, counterexample }: FoundDifference): boolean =>
  failing === 'before' &&
  isDefect(ending?.name) &&
  ending?.breach?.stage !== 'release' &&
  parsePlan(counterexample.plan).faults.every((one) => one.kind === 'crash' && isClient(one.node))

/** The changes of the profile. One that is outside of the requested guarantee or faults is a note. */
export const comparedProfiles = (
  versions: Versions,
  { before, after }: Readonly<Record<Side, Examined>>,
  { guarantee: asked, faults }: CampaignOptions,
  found: readonly FoundDifference[],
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
    // A built-in lock is another lock, and no edit, so it may well have another lease.
    const isExpected =
      change.weight === 'changed' && (isTrusted(versions.after) || found.some(hadDistortedLease))
    return isWanted && isAllowed && !isExpected ? change : { ...change, weight: 'note' }
  })
