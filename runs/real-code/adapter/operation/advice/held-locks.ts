/** The locks that jobs held in a run: keys of Redis, advisory locks and locked rows. A lease in a row counts as data. */

import type { FactOf, TraceEvent } from '#sim'
import type { Access } from './accesses.ts'

export interface HeldLock {
  readonly name: string
  readonly kind: 'key' | 'session' | 'transaction'
  readonly taken: Access
  /** Infinite if the run does not show its end. */
  readonly untilMs: number
  /** Whether its own job ended it. */
  readonly isReleased: boolean
  readonly ttlMs?: number | undefined
}

const ADVISORY = /pg_(?:try_)?advisory_(?:xact_)?(?:un)?lock\(((?:[^()]|\([^()]*\))*)\)/i
const LOCKS_ROWS = / for (?:no key )?update\b/i

/** The locks that a request may take, renew or release. */
export const lockNamesOf = ({ store, text, target, targets }: Access): readonly string[] => {
  if (store !== 'sql') return store === 'redis' ? targets : []
  const key = ADVISORY.exec(text)?.[1]
  if (key !== undefined) return [`advisory lock ${key}`]
  return LOCKS_ROWS.test(text) ? [`FOR UPDATE on ${target}`] : []
}

const isUnlock = ({ text }: Access): boolean => /pg_advisory_unlock/i.test(text)

export const isSetIfAbsent = ({ text }: Access): boolean => /^SET(?:NX | .* NX\b)/i.test(text)

const sqlLock = (name: string, taken: Access, later: readonly Access[]): HeldLock => {
  const isOfSession = /advisory_lock/i.test(taken.text)
  const unlock = later.find(
    (one) => one.hold === taken.hold && isUnlock(one) && one.result === 'done',
  )
  const untilMs = isOfSession ? (unlock?.doneMs ?? Infinity) : taken.endedMs
  const kind = isOfSession ? 'session' : 'transaction'
  return { name, kind, taken, untilMs, isReleased: untilMs < Infinity }
}

type KeyFact = FactOf<'key-leased' | 'key-ended'>

/** A key that a plain SET gives a TTL is a cache. */
const keyLock = (
  name: string,
  taken: Access,
  later: readonly Access[],
  facts: readonly KeyFact[],
): HeldLock | undefined => {
  const own = facts.filter(
    ({ key, hold, atMs }) => key === name && hold === taken.hold && atMs >= taken.doneMs,
  )
  const leased = own.find(({ kind }) => kind === 'key-leased')
  const isTaken = isSetIfAbsent(taken)
    ? taken.hasWritten
    : taken.verb === 'EVAL' && leased?.atMs === taken.doneMs
  if (!isTaken) return undefined
  const ended = own.find((fact) => fact.kind === 'key-ended')
  const removal = later.find((one) => one.hasWritten && /^(?:DEL|UNLINK|EVAL)/.test(one.verb))
  const [untilMs = Infinity, by] = leased ? [ended?.atMs, ended?.by] : [removal?.doneMs, removal]
  const isReleased = by?.hold === taken.hold && ended?.cause !== 'expired'
  return { name, kind: 'key', taken, untilMs, isReleased, ttlMs: leased?.ttlMs }
}

export const locksIn = (
  events: readonly TraceEvent[],
  accesses: readonly Access[],
): readonly HeldLock[] => {
  const facts = events.filter((one) => one.kind === 'key-leased' || one.kind === 'key-ended')
  const byName = new Map<string, Access[]>()
  for (const one of accesses.filter(({ result }) => result !== 'error'))
    for (const name of lockNamesOf(one)) byName.set(name, [...(byName.get(name) ?? []), one])
  return [...byName].flatMap(([name, all]) =>
    all.flatMap((taken, index) => {
      const later = all.slice(index + 1)
      if (taken.store === 'redis') return keyLock(name, taken, later, facts) ?? []
      return taken.result === 'done' && !isUnlock(taken) ? sqlLock(name, taken, later) : []
    }),
  )
}

export const isHeldAt = ({ taken, untilMs }: HeldLock, atMs: number): boolean =>
  taken.doneMs <= atMs && atMs <= untilMs
