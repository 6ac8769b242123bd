/** Why work that was due was done twice, or by nobody. */

import type { GuaranteeName, Witness } from '#checkers'
import { isDefect } from '../../endings/endings.ts'
import type { Ending } from '../../endings/endings.ts'
import { hasWrongClock, serverFailure } from '../../endings/failed-run.ts'
import type { FailedRun } from '../../endings/failed-run.ts'
import type { FaultSpan } from '../../endings/hindrances.ts'
import { holdNames, READERS, stoppedCaller, whoWasWithout } from '../../endings/hold-readers.ts'
import { holdRecordsAt, isGranted } from '../../endings/hold-records.ts'
import type { HoldRecord } from '../../endings/hold-records.ts'
import { endingBy } from '../../endings/limit-ways.ts'
import { releaseFrees } from '../../endings/rules/release-frees.ts'
import { defectBy } from '../../endings/rules/rule.ts'
import { allRefused, endsTooSoon, outlastsPeriod, sharedDueTime, takenLate } from './due-once.ts'
import { USUAL_LATE_MS } from './due-plans.ts'

/** A run with due times. */
interface DueRun extends FailedRun {
  readonly everyMs: number
  /** Whether each due time is granted on its own. */
  readonly isPerDueTime: boolean
}

/** The due times for which these holds asked, or which had come when they got the lock. */
const dueTimesOfHolds = ({ facts }: FailedRun, holds: readonly string[]): readonly number[] =>
  facts.flatMap((one) =>
    'dueMs' in one && 'hold' in one && holds.includes(one.hold) ? [one.dueMs] : [],
  )

/** When the last request that a fault has held up arrives. A client that stays down sends none. */
const lastEffectMs = ({ endsClient = false, lingersMs = 0, fromMs, toMs }: FaultSpan): number => {
  if (!endsClient) return toMs + lingersMs
  return toMs === Infinity ? fromMs : toMs
}

/** Whether a fault may explain what happened in a period. */
const isDisturbed = (run: DueRun, fromMs: number, toMs: number): boolean =>
  hasWrongClock(run, toMs) ||
  run.spans.some((span) => span.fromMs <= toMs && lastEffectMs(span) >= fromMs)

/** A client finds a broken connection only when it next asks, and its pool may have a second one. */
export const PERIODS_TO_RECOVER = 2

/**
 * Whether a grant for these due times, or a later one, had expired or was lost by this time. A lock that is kept for a minimum time ends
 * with its release if the work takes longer, so the end of a long grant counts as its expiry.
 */
const hasGrantLapsed = (run: DueRun, holds: readonly string[], untilMs: number): boolean => {
  const firstMs = Math.min(...dueTimesOfHolds(run, holds))
  const records = holdRecordsAt(run.facts, untilMs)
  return run.facts.some((one) => {
    if (one.kind !== 'service-revoked' || one.atMs > untilMs) return false
    const { grantedMs = 0 } = records.get(one.hold) ?? {}
    const isLong = !run.isPerDueTime && one.atMs - grantedMs > USUAL_LATE_MS
    if (one.cause === 'reassigned' || (one.cause === 'request' && !isLong)) return false
    // A leader keeps one grant for many due times.
    return run.isPerDueTime
      ? dueTimesOfHolds(run, [one.hold]).some((ms) => ms >= firstMs)
      : one.atMs >= firstMs - (run.setup.renews ? run.everyMs : 0)
  })
}

/** If the grant is a record of the last due time, its lease is that of a leader, and no fact shows the expiry. */
const mayHaveLostLead = (
  { isPerDueTime, setup, measured, spans }: DueRun,
  untilMs: number,
): boolean => {
  const lengths = spans.map((span) =>
    Math.max(0, Math.min(untilMs, lastEffectMs(span)) - span.fromMs),
  )
  // Half of the lease may have passed since its last renewal.
  return (
    isPerDueTime &&
    !measured.expiresOnServer &&
    lengths.reduce((sum, ms) => sum + ms, 0) >= setup.ttlMs / 2
  )
}

/** Whether the second hold began after the release of the first, and so soon that a late timer can do the same without any fault. */
const followsRelease = (
  { enteredMs: firstMs = 0, releasingMs = Infinity }: HoldRecord,
  { enteredMs = Infinity }: HoldRecord,
): boolean => releasingMs <= enteredMs && enteredMs - firstMs <= USUAL_LATE_MS

/**
 * Why two holds did the work for one due time. `overlap` is how the first of them ended, if they worked at the same time: it may name a
 * defect of the lock itself.
 */
const whyTwice = (run: DueRun, holds: readonly string[], overlap?: Ending): Ending => {
  const records = holdRecordsAt(run.facts, Infinity)
  const [first, second] = holds.flatMap((name) => records.get(name) ?? [])
  if (first === undefined || second === undefined) return endingBy('repeated')
  const isOfLock = !run.isPerDueTime || overlap?.way === 'never-had-it'
  if (overlap !== undefined && isDefect(overlap.name) && isOfLock) return overlap
  const [fromMs, toMs] = [Math.min(first.askedMs, second.askedMs), second.releasingMs ?? Infinity]
  // After a lease, or a period, no client may rely on what it knew before the fault.
  const recoveryMs = Math.min(run.setup.ttlMs, run.everyMs)
  if (!isDisturbed(run, fromMs - recoveryMs, toMs))
    return run.isPerDueTime ? sharedDueTime(second) : endsTooSoon(first, second)
  const isExcused =
    hasWrongClock(run, toMs) ||
    // A replica may never have had the grant.
    serverFailure(run, toMs) === 'failover' ||
    mayHaveLostLead(run, toMs) ||
    hasGrantLapsed(run, holds, second.enteredMs ?? toMs)
  if (isExcused) return endingBy('repeated')
  return !run.isPerDueTime && followsRelease(first, second)
    ? endsTooSoon(first, second)
    : takenLate(second)
}

/** From the first client that had a due time to the last refusal for it. An attempt that never returned has no end. */
const turnsOf = ({ facts }: FailedRun, dueMs: number) => {
  const own = facts.filter((one) => 'dueMs' in one && one.dueMs === dueMs)
  const refusals = new Map(
    facts.flatMap((one) => (one.kind === 'denied' ? [[one.hold, one.atMs] as const] : [])),
  )
  const times = own.map((one) => ('hold' in one ? (refusals.get(one.hold) ?? Infinity) : one.atMs))
  return { fromMs: own[0]?.atMs ?? 0, toMs: Math.max(0, ...times) }
}

const hasLongLeadership = ({ plan, setup: { ttlMs: leaseMs }, everyMs }: DueRun): boolean =>
  plan.workload.due?.asks === 'always' && leaseMs >= everyMs && leaseMs < Infinity

/** Why nobody began the work for the last due time in these events. */
const whyMissed = (run: DueRun, { events }: Witness): Ending => {
  const refused = events.flatMap((one) => (one.kind === 'denied' ? [one.hold] : []))
  const named = events.flatMap((one) => ('dueMs' in one ? [one.dueMs] : []))
  const dueMs = dueTimesOfHolds(run, refused)[0] ?? named.at(-1) ?? Infinity
  const { fromMs, toMs } = turnsOf(run, dueMs)
  const [leaseMs, { carrier }] = [run.setup.ttlMs, run.measured]
  const blocker = [...holdRecordsAt(run.facts, fromMs).values()].find(
    (hold) => isGranted(hold) && dueTimesOfHolds(run, [hold.name]).every((ms) => ms < dueMs),
  )
  const canOutlast = carrier !== 'connection' && leaseMs >= run.everyMs && !run.isPerDueTime
  if (blocker !== undefined && canOutlast && !hasWrongClock(run, toMs)) {
    return outlastsPeriod(blocker, toMs)
  }
  const kept =
    blocker?.hasFailed && releaseFrees.longWait?.(run, { blocker, waiter: undefined, endMs: toMs })
  if (kept) return defectBy(releaseFrees, kept)
  const isLeftByFault = blocker !== undefined && carrier === 'connection' && run.spans.length > 0
  const sinceMs = fromMs - PERIODS_TO_RECOVER * run.everyMs
  return isLeftByFault || isDisturbed(run, sinceMs, toMs)
    ? endingBy('missed')
    : allRefused(refused[0], hasLongLeadership(run) && run.spans.length > 0)
}

/** Work was repeated if the witness has grants, and missed otherwise. */
const dueWork = (run: DueRun, witness: Witness): Ending => {
  const { events } = witness
  const [first, second] = events.filter(({ kind }) => kind === 'granted')
  if (first === undefined || second === undefined) return whyMissed(run, witness)
  const isAtOnce = events[1] === second
  return whyTwice(
    run,
    holdNames(witness),
    isAtOnce ? whoWasWithout(run, events, [second.atMs], 'once') : undefined,
  )
}

/** A lock that grants each due time on its own does not keep the holds of different ones apart. */
export const readWithDue = (
  run: DueRun,
  guarantee: GuaranteeName,
  witness: Witness,
): Ending | undefined => {
  if (guarantee === 'once') return dueWork(run, witness)
  if (guarantee === 'deadlock-freedom')
    return stoppedCaller(run, witness) ?? whyMissed(run, witness)
  const ending = READERS[guarantee]?.(run, witness, guarantee)
  if (!run.isPerDueTime || !guarantee.startsWith('exclusion/')) return ending
  const holds = holdNames(witness)
  const isShared = new Set(dueTimesOfHolds(run, holds)).size === 1
  return isShared ? whyTwice(run, holds, ending) : endingBy('overlaps-next')
}
