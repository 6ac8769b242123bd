/** Why a semaphore had more holders than permits, or refused a client while a permit was unused. */

import type { Semaphore } from '#algorithms'
import { ALMOST_OVER, countOf } from '#checkers'
import type { GuaranteeName, Witness } from '#checkers'
import type { FactEvent } from '#sim'
import { isDefect } from '../../endings/endings.ts'
import type { Ending } from '../../endings/endings.ts'
import type { FailedRun } from '../../endings/failed-run.ts'
import { HINTS } from '../../endings/hints.ts'
import type { Hint } from '../../endings/hints.ts'
import { holdNames, READERS, whoWasWithout } from '../../endings/hold-readers.ts'
import { holdRecordsAt, isGranted } from '../../endings/hold-records.ts'
import type { HoldRecord } from '../../endings/hold-records.ts'
import { oneHolder } from '../../endings/rules/one-holder.ts'
import { recovers } from '../../endings/rules/recovers.ts'
import { defectBy, ownRequests } from '../../endings/rules/rule.ts'

const withinPermits = {
  ...oneHolder,
  demand: 'acquire may succeed only if it has taken a free permit',
}

/** Some semaphores do not remove an entry whose lease is over, and only stop counting it. This adds its expiry. */
const withExpiries = (run: FailedRun, holds: readonly HoldRecord[], untilMs: number): FailedRun => {
  const expiries = holds.flatMap(({ name: hold, client, renewedMs = 0 }): FactEvent[] => {
    const grant = run.facts.find((one) => one.kind === 'service-granted' && one.hold === hold)
    const leaseMs = run.setup.ttlMs
    if (grant === undefined || untilMs - renewedMs < ALMOST_OVER * leaseMs) return []
    const atMs = Math.min(untilMs, renewedMs + leaseMs)
    return [{ ...grant, kind: 'service-revoked', client, hold, cause: 'expired', atMs }]
  })
  return { ...run, facts: [...run.facts, ...expiries].sort((one, other) => one.atMs - other.atMs) }
}

const hintForTooMany = (
  { facts }: FailedRun,
  { permits, admits }: Semaphore,
  holds: readonly HoldRecord[],
) => {
  if (admits === Infinity) return HINTS.refuseSomebody
  if (admits > permits) return HINTS.lowerLimit(admits)
  // An earlier release may have given back too much.
  const lastMs = holds.at(-1)?.enteredMs ?? 0
  if (facts.some(({ kind, atMs }) => kind === 'releasing' && atMs < lastMs)) return undefined
  const isRace = holds.some(({ askedMs, enteredMs = 0, name }) =>
    holds.some(
      ({ grantedMs = 0, ...other }) =>
        other.name !== name && askedMs <= grantedMs && grantedMs <= enteredMs,
    ),
  )
  return isRace ? HINTS.countAndTake : undefined
}

const tooMany = (
  run: FailedRun,
  semaphore: Semaphore,
  guarantee: GuaranteeName,
  { events }: Witness,
) => {
  const atMs = Math.max(...events.map((one) => one.atMs))
  const records = holdRecordsAt(run.facts, atMs)
  const holds = holdNames({ events }).flatMap((name) => records.get(name) ?? [])
  const read = holds.every(isGranted) ? withExpiries(run, holds, atMs) : run
  const ending = whoWasWithout(read, events, [atMs], guarantee)
  const last = holds.at(-1)
  if (ending?.name !== 'granted-twice' || last === undefined) return ending
  return defectBy(withinPermits, {
    name: ending.name,
    way: ending.way,
    ...ownRequests(last, 'acquire', atMs),
    text: `${holds.length} clients get in at once, although it has ${semaphore.permits} permits`,
    hint: hintForTooMany(run, semaphore, holds),
  })
}

const tooFew = (run: FailedRun, { permits, admits }: Semaphore, witness: Witness) => {
  const grants = holdRecordsAt(run.facts, Infinity)
  const lastMs = Math.max(...witness.events.map(({ atMs }) => atMs))
  const isKept = witness.events.some(
    (one) => one.kind === 'service-granted' && isLeftBehind(grants.get(one.hold), lastMs),
  )
  // Clients that get another permit later have not taken this one over.
  const facts = isKept
    ? run.facts.filter(({ kind, atMs }) => kind !== 'granted' || atMs < lastMs)
    : run.facts
  const ending = READERS['deadlock-freedom']?.(
    { ...run, facts, hasPermits: true },
    witness,
    'deadlock-freedom',
  )
  const isExplained = isDefect(ending?.name) && ending?.rule !== recovers.name
  if (admits >= permits || isExplained) return ending
  return defectBy(recovers, {
    name: 'nobody-gets-it',
    way: 'unused-permits',
    hold: witness.events.find((one) => one.kind === 'acquiring')?.hold,
    stage: 'acquire',
    atMs: lastMs,
    text: `it admits only ${countOf(admits, 'client')}, although it has ${permits} permits`,
    hint: HINTS.raiseLimit,
  })
}

/** Whether a hold had ended by this time, and still had its permit at the end of the run. */
const isLeftBehind = (hold: HoldRecord | undefined, atMs: number): boolean =>
  hold !== undefined &&
  isGranted(hold) &&
  (hold.isCrashed === true || (hold.left?.atMs ?? Infinity) < atMs)

/** A TTL or an owner value of the whole key is no repair if all permits are in it. */
const POOLED_HINTS: Readonly<Record<string, Hint>> = {
  'ends-of-other-client': HINTS.ownEntry,
  'ends-own-earlier': HINTS.ownEntry,
  'ends-own-next': HINTS.ownEntry,
  'no-lease': HINTS.ownDeadline,
  'outlives-lease': HINTS.ownDeadline,
}

/** How the hold ended that violated a guarantee of a semaphore. */
export const readWithPermits = (
  run: FailedRun,
  semaphore: Semaphore,
  guarantee: GuaranteeName,
  witness: Witness,
): Ending | undefined => {
  const read = (): Ending | undefined => {
    if (guarantee.startsWith('exclusion/')) return tooMany(run, semaphore, guarantee, witness)
    if (guarantee === 'deadlock-freedom') return tooFew(run, semaphore, witness)
    return READERS[guarantee]?.(run, witness, guarantee)
  }
  const ending = read()
  if (ending?.breach === undefined || !semaphore.isPooled) return ending
  const { breach, way } = ending
  return { ...ending, breach: { ...breach, hint: POOLED_HINTS[way] ?? breach.hint } }
}
