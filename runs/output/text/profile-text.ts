/** The profile of a lock in words. */

import type { AnyAlgorithm } from '#algorithms'
import { countOf } from '#checkers'
import type { LockProfile } from '../../plans/systematic/profile.ts'
import { roundedDuration } from '../../engine/plan/fault-words.ts'
import { hanging, indented } from './style.ts'
import type { Style } from './style.ts'

const leaseText = ({ firstLeaseMs, renewedLeaseMs, renewsAfterMs }: LockProfile): string => {
  if (firstLeaseMs === undefined) return 'not measured'
  if (firstLeaseMs === null || firstLeaseMs === 0) return 'none'
  const lease = roundedDuration(firstLeaseMs)
  if (renewsAfterMs === undefined) return lease
  const isOther = typeof renewedLeaseMs === 'number' && renewedLeaseMs !== firstLeaseMs
  return `${lease}, renewed${isOther ? ` to ${roundedDuration(renewedLeaseMs)}` : ''} after ${roundedDuration(renewsAfterMs)}`
}

const longWorkTexts = ({ longWorkMs, lostAfterMs }: LockProfile): readonly string[] => {
  if (lostAfterMs === undefined) return []
  const job = `a job of ${roundedDuration(longWorkMs)}`
  if (lostAfterMs === null) return [`${job} kept the lock`]
  if (lostAfterMs === 0) return ['a second client got in as soon as it asked']
  return [`${job} lost the lock after ${roundedDuration(lostAfterMs)}`]
}

const entryTexts = (ms: number | null | undefined, after: string): readonly string[] => {
  if (ms === undefined) return []
  return [`${ms === null ? 'never' : ms === 0 ? 'at once' : roundedDuration(ms)} after ${after}`]
}

/** What is wrong with a lease of hours. */
const longLeaseRows = (lock: AnyAlgorithm | undefined): readonly (readonly [string, string])[] => {
  const { likelyLeaseMs: ms, whyOutlastsRuns } = lock?.realCode?.observed ?? {}
  if (ms === undefined)
    return whyOutlastsRuns === undefined ? [] : [['not tested', 'waiting until the lease ends']]
  const hours = countOf(Number((ms / 3_600).toFixed(1)), 'hour')
  const fix = `if you meant ${roundedDuration(ms)}, write EX ${ms / 1_000} or PX ${ms}`
  return [['wrong unit?', `a crash blocks all clients for ${hours}. EX counts seconds: ${fix}`]]
}

/** A label and a text for each thing that was measured. */
export const profileRows = (
  profile: LockProfile,
  lock?: AnyAlgorithm,
): readonly (readonly [string, string])[] => {
  const { afterReleaseMs, afterCrashMs, survivesRestart } = profile
  const entries = [
    ...entryTexts(afterReleaseMs, 'a release'),
    ...entryTexts(afterCrashMs, 'a crash'),
  ]
  return [
    ['lease', [leaseText(profile), ...longWorkTexts(profile)].join('; ')],
    ['next client gets in', entries.join(', ') || 'not measured'],
    ...longLeaseRows(lock),
    ...(survivesRestart === undefined
      ? []
      : [
          [
            'after a restart',
            survivesRestart ? 'other clients stay out' : 'a second client gets the lock',
          ] as const,
        ]),
    ...(profile.survivesMinority === false
      ? [['a minority is down', 'nobody gets the lock'] as const]
      : []),
  ]
}

/** The same in one sentence. */
export const profileSentence = (profile: LockProfile): string =>
  `Measured: ${profileRows(profile)
    .slice(0, 2)
    .map((row) => row.join(' '))
    .join('; ')
    .replace('lease none', 'no lease')}.`

/** The title above the rows. */
export const profileTitle = ({ realCode }: AnyAlgorithm): string =>
  `Measured on simulated ${realCode?.notes.backend ?? 'servers'}. Check that this is what you want:`

const LABEL_COLUMNS = 21

/** The rows below their title; nothing without a profile. */
export const profileLines = (
  lock: AnyAlgorithm,
  profile: LockProfile | undefined,
  style: Style,
): readonly string[] =>
  profile === undefined
    ? []
    : [
        ...indented(0, profileTitle(lock), style),
        ...profileRows(profile, lock).flatMap(([label, text]) =>
          hanging(`  ${label.padEnd(LABEL_COLUMNS)}`, text, style),
        ),
      ]
