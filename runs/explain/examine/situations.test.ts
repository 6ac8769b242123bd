/** Situations are compared only between versions with the same lease. */

import { expect, it } from 'vitest'
import { hasOtherLease } from './situations.ts'

const versionWith = (renewedLeaseMs: number | null) => ({
  leaseMs: 12_000,
  profile: { longWorkMs: 42_000, afterCrashMs: 12_000, renewedLeaseMs },
})

it.each([
  ['has another lease if a renewed lock only now expires', null, 12_000, true],
  ['has the same lease if a renewed lock expires as before', 12_000, 12_000, false],
  ['has the same lease if a renewed lock still never expires', null, null, false],
])('a version %s', (_what, before, after, isOther) => {
  expect(hasOtherLease(versionWith(before), versionWith(after))).toBe(isOther)
})
