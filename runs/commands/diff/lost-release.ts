/** Notices a job that no longer removes its key. In one version alone that looks like a rate limit, so `progress` allows it. */

import type { ObservedOperation } from '#algorithms'
import { spokenDuration } from '../../engine/plan/fault-words.ts'

type KeyTimes = Pick<ObservedOperation, 'leasesMs' | 'keptKeysMs'> | undefined

/** A sentence for each lease of the old version that the new one leaves to expire. */
export const lostReleases = (before: KeyTimes, after: KeyTimes): readonly string[] =>
  after?.keptKeysMs
    .filter(
      (ms) =>
        before?.leasesMs.includes(ms) === true &&
        !before.keptKeysMs.includes(ms) &&
        !after.leasesMs.includes(ms),
    )
    .map(
      (ms) =>
        `its job no longer removes a key with a TTL of ${spokenDuration(ms)}, so the next job still finds it`,
    ) ?? []
