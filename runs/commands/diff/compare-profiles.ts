/** What the examinations of two versions add to a comparison. */

import type { AnyAlgorithm } from '#algorithms'
import { isLiveness } from '#checkers'
import { explainedBy } from '../../engine/endings/hold-readers.ts'
import type { ExamineOptions } from '../../explain/examine/examine.ts'
import type { Examined } from '../../explain/examine/examined.ts'
import { profileChanges } from '../../plans/fixed/profile.ts'
import type { ProfileChange } from '../../plans/fixed/profile.ts'
import type { CampaignOptions } from '../fuzz/campaign.ts'
import { given } from '../../engine/plan/defaults.ts'
import { workloadOf } from '../../engine/workloads/index.ts'
import type { Side, Versions } from './compare.ts'
import { fencingFor } from './version-plan.ts'
import { lostReleases } from './lost-release.ts'

/** The request for the examination of a version. */
export const examiningOf = (algorithm: AnyAlgorithm, options: CampaignOptions): ExamineOptions => ({
  ...options,
  isCompared: true,
  ...given({ fencing: fencingFor(algorithm, options) }),
})

const releaseChanges = ({ before, after }: Versions): readonly ProfileChange[] =>
  lostReleases(workloadOf(before).keyTimes, workloadOf(after).keyTimes).map((text) => ({
    text,
    guarantee: 'progress',
    weight: 'worse',
  }))

/** The changes of the profile. One that is outside of the requested guarantee or faults is a note. */
export const comparedProfiles = (
  versions: Versions,
  { before, after }: Readonly<Record<Side, Examined>>,
  { guarantee: asked, faults }: CampaignOptions,
): readonly ProfileChange[] =>
  [...profileChanges(before.profile, after.profile), ...releaseChanges(versions)].map((change) => {
    const isAsked = asked === undefined || explainedBy(asked) === change.guarantee
    const isAllowed =
      change.guarantee === 'progress' ||
      !isLiveness(change.guarantee) ||
      faults?.includes('crash') !== false
    return isAsked && isAllowed ? change : { ...change, weight: 'note' }
  })
