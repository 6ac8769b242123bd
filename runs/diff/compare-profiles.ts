/** What the examinations of two versions add to a comparison. */

import type { AnyAlgorithm } from '#algorithms'
import { isLiveness } from '#checkers'
import { explainedBy } from '../endings/hold-readers.ts'
import type { ExamineOptions } from '../examination/examine.ts'
import type { Examined } from '../examination/examined.ts'
import { profileChanges } from '../examination/profile.ts'
import type { ProfileChange } from '../examination/profile.ts'
import type { CampaignOptions } from '../explore/campaign.ts'
import { given } from '../plan/defaults.ts'
import type { Side } from './compare.ts'
import { fencingFor } from './version-plan.ts'

/** The request for the examination of a version. */
export const examiningOf = (algorithm: AnyAlgorithm, options: CampaignOptions): ExamineOptions => ({
  ...options,
  isCompared: true,
  ...given({ fencing: fencingFor(algorithm, options) }),
})

/** The changes of the profile. One that is outside of the requested guarantee or faults is a note. */
export const comparedProfiles = (
  { before, after }: Readonly<Record<Side, Examined>>,
  { guarantee: asked, faults }: CampaignOptions,
): readonly ProfileChange[] =>
  profileChanges(before.profile, after.profile).map((change) => {
    const isAsked = asked === undefined || explainedBy(asked) === change.guarantee
    const isAllowed = !isLiveness(change.guarantee) || faults?.includes('crash') !== false
    return isAsked && isAllowed ? change : { ...change, weight: 'note' }
  })
