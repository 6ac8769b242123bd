/** The profile of a lock as plain data, and how it may change between two versions. */

import * as v from 'valibot'
import type { GuaranteeName } from '#checkers'
import { roundedDuration } from '../../engine/plan/fault-words.ts'

/** A time in ms. Null is never; a time that could not be measured is left out. */
const measured = v.exactOptional(v.nullable(v.number('a number of ms, or null')))

export const profileSchema = v.object({
  /** How long the lock of a holder lasts that is killed at its grant; 0 if it ends with the connection, null if never. */
  firstLeaseMs: measured,
  /** The same if it is killed after a renewal. */
  renewedLeaseMs: measured,
  /** If a job removes old locks: how long the lock lasts if its holder just misses a sweep. The other leases are then the shortest. */
  longestLeaseMs: measured,
  /** The time from the grant to the first renewal. */
  renewsAfterMs: v.exactOptional(v.number('a number of ms')),
  /** The length of the long job. */
  longWorkMs: v.number('a number of ms'),
  /** When that job lost the lock to a second client, or was told so; null if it kept it. */
  lostAfterMs: measured,
  /** How long after a release the next client gets in. */
  afterReleaseMs: measured,
  /** How long after the crash of the holder it does. */
  afterCrashMs: measured,
  /** For a quorum: whether a client gets the lock while a minority of the servers is down. */
  survivesMinority: v.exactOptional(v.boolean('true or false')),
  /** For a user's service: whether a second client stays out when all servers restart during a job. */
  survivesRestart: v.exactOptional(v.boolean('true or false')),
  /** The error with which its own code ended a process in a systematic run; null if it never did. */
  endsProcess: v.exactOptional(v.nullable(v.string('a string, or null'))),
  /** Set if its module declares that this is intended. */
  endsProcessOnLoss: v.exactOptional(v.boolean('true or false')),
  /** Whether it can report a lost lock: by `me.lost`, `lost`, a signal, or as a leader. */
  takesLost: v.exactOptional(v.boolean('true or false')),
})

/** What a lock does, measured by when a second client gets in. */
export type LockProfile = Readonly<v.InferOutput<typeof profileSchema>>

/** A lease counts as changed beyond this share, because clients poll and some locks add jitter. */
const LEASE_TOLERANCE = 0.15

/** How the profile of a new version differs. */
export interface ProfileChange {
  readonly text: string
  /** `changed` may be intended, but somebody has to look at it. */
  readonly weight: 'worse' | 'changed' | 'note'
  /** The guarantee that it endangers. */
  readonly guarantee: GuaranteeName
}

/** Whether a change fails `check` and `diff`. */
export const failsComparison = ({ weight }: ProfileChange): boolean => weight !== 'note'

type MeasuredMs = number | null | undefined

const isTime = (ms: MeasuredMs): ms is number => typeof ms === 'number'

const timeChange = (what: string, was: MeasuredMs, is: MeasuredMs): string | undefined =>
  isTime(was) && isTime(is) && Math.abs(is - was) > LEASE_TOLERANCE * was
    ? `${what} has changed from ${roundedDuration(was)} to ${roundedDuration(is)} (tolerance: ${100 * LEASE_TOLERANCE} %)`
    : undefined

/** The text if long work kept the lock, and no longer does. */
export const longWorkChange = (before: LockProfile, { lostAfterMs, longWorkMs }: LockProfile) =>
  // A lock that never ended kept any work. That it no longer does is the price of a TTL.
  before.lostAfterMs === null && before.afterCrashMs !== null && isTime(lostAfterMs)
    ? `long work no longer keeps the lock: a job of ${roundedDuration(longWorkMs)} loses it after ${roundedDuration(lostAfterMs)}`
    : undefined

const deadHolderChange = (before: LockProfile, after: LockProfile): string | undefined => {
  const text = 'the lock of a dead holder no longer ends'
  if (isTime(before.afterCrashMs) && after.afterCrashMs === null) return text
  return isTime(before.renewedLeaseMs) && after.renewedLeaseMs === null
    ? `after a renewal, ${text} in time`
    : undefined
}

const ON_PURPOSE = ' (if that is intended, state `endsProcessOnLoss: true`)'

/** What has changed, the worst first. */
export const profileChanges = (
  before?: LockProfile,
  after?: LockProfile,
): readonly ProfileChange[] => {
  if (before === undefined || after === undefined) return []
  const change = (
    weight: ProfileChange['weight'],
    text?: string,
    guarantee: GuaranteeName = 'exclusion/effect',
  ) => (text === undefined ? [] : [{ text, weight, guarantee }])
  const needsAll = before.survivesMinority === true && after.survivesMinority === false
  const isEnding = before.endsProcess === null && typeof after.endsProcess === 'string'
  const forgets = before.survivesRestart === true && after.survivesRestart === false
  const hasDroppedLost = before.takesLost === true && after.takesLost === false
  return [
    ...change('worse', longWorkChange(before, after)),
    ...change('worse', deadHolderChange(before, after), 'deadlock-freedom'),
    ...change(
      'worse',
      hasDroppedLost ? 'it no longer tells a holder that it has lost the lock' : undefined,
      'exclusion/belief',
    ),
    ...change(
      'worse',
      forgets ? 'a second client now gets the lock when its servers restart' : undefined,
    ),
    ...change(
      'worse',
      needsAll
        ? 'nobody gets the lock any more while a minority of its servers is down'
        : undefined,
    ),
    ...change(
      after.endsProcessOnLoss === true ? 'note' : 'worse',
      isEnding
        ? `its own code now ends the process: ${after.endsProcess}${after.endsProcessOnLoss === true ? '' : ON_PURPOSE}`
        : undefined,
    ),
    ...change('changed', timeChange('the lease', before.firstLeaseMs, after.firstLeaseMs)),
    ...change(
      'changed',
      timeChange('the lease after a renewal', before.renewedLeaseMs, after.renewedLeaseMs),
    ),
    ...change(
      'changed',
      timeChange('the longest time until a sweep', before.longestLeaseMs, after.longestLeaseMs),
    ),
    ...change(
      'note',
      timeChange('the time to the first renewal', before.renewsAfterMs, after.renewsAfterMs),
    ),
  ]
}

/** The warning if a lock is kept in another place. It is no failure: each version is correct by itself. */
export const placeChanges = (before?: string, after?: string): readonly ProfileChange[] =>
  before === undefined || after === undefined || before === after
    ? []
    : [
        {
          text: `WARNING: the lock has moved from ${before} to ${after}. During a deploy, old and new processes do not exclude each other; stop the old ones first, or take both locks for one release`,
          weight: 'note',
          guarantee: 'exclusion/effect',
        },
      ]
