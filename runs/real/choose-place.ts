/** Chooses the lock among the things that `acquire` has left on the servers, or says why that is not possible. */

import { InputError } from '../plan/errors.ts'
import { missingTableIn } from './calm-failure.ts'
import type { CalmResult } from './calm-run.ts'
import { lineFor } from './module.ts'
import type { Declared } from './module.ts'
import type { CandidateWatch, FoundPlace, PlaceCandidate } from './backends/backend.ts'

/** All that `acquire` had taken still existed when `release` returned. */
export class NotFreed extends InputError {}

/** Among several that exist only while the lock is held, the one that is named like a lock; of several such, the one that expires. */
const mostLikely = (all: readonly PlaceCandidate[]): readonly PlaceCandidate[] => {
  const named = all.filter(({ isNamedLock }) => isNamedLock)
  const expiring = named.filter(({ expires }) => expires)
  return [named, expiring].find(({ length }) => length === 1) ?? all
}

/** The messages if nothing behaves like a lock, or more than one thing. */
interface Complaints {
  readonly none: string
  stays(name: string): string
  several(names: readonly string[]): string
  unknown(key: string, names: readonly string[]): string
}

const ANY_KEY = lineFor("key: '…'")
const NAMES_MAX = 8

const keyLine = (name: string): string =>
  lineFor(`key: ${name.includes("'") ? JSON.stringify(name) : `'${name}'`}`)

const OF_KEYS: Complaints = {
  none: `acquire left no key on the servers; is an \`await\` missing? If not, add ${ANY_KEY}`,
  stays: (name) =>
    `acquire created the key ${name}, but release did not delete it; does release get what it needs, such as the token? If the key is meant to stay, add ${keyLine(name)}`,
  several: (names) =>
    `acquire created the keys ${names.join(', ')}, and it is not clear which one is the lock; add ${ANY_KEY}`,
  unknown: (key, names) =>
    `acquire did not create the key ${key}, which the export \`locksim\` names; it created ${names.join(', ') || 'none'}`,
}

const listed = (names: readonly string[]): string =>
  names.slice(0, NAMES_MAX).join('; ') +
  (names.length > NAMES_MAX ? ` and ${names.length - NAMES_MAX} more` : '')

const OF_DATABASE: Complaints = {
  none: 'when acquire returned, the database had no advisory lock, no locked row or table, and no row that it had written. Is an `await` missing? FOR UPDATE and pg_advisory_xact_lock need an open transaction: send BEGIN first, on the same client of the pool',
  stays: (name) =>
    `acquire took ${name}, but release did not free it; does release use the same connection, or the same owner value? To test the lock as it is, add ${keyLine(name)}`,
  several: (names) =>
    `it is not clear which of these is the lock: ${listed(names)}. Name it, for example with ${keyLine(names[0] as string)}`,
  unknown: (key, names) =>
    `acquire did not take ${key}, which the export \`locksim\` names; it took ${listed(names) || 'nothing'}`,
}

const unclearInQueue = (names: readonly string[]): string =>
  `it is not clear which key exists only while a worker has the job; the handler saw ${names.join(', ') || 'none'}; add ${ANY_KEY}`

/**
 * The place of the lock, and whether it is still there after the release. `mayStay` says whether that is no mistake.
 *
 * @throws InputError with the line to add, if there is none or more than one
 */
export const choosePlace = (
  path: string,
  { watches, endpoints, events }: CalmResult<readonly [CandidateWatch, CandidateWatch]>,
  { key }: Declared,
  { isQueue, mayStay }: { readonly isQueue: boolean; readonly mayStay: boolean },
): FoundPlace & { readonly stays: boolean } => {
  const [redis, postgres] = watches
  const keys = redis.candidates(endpoints)
  const held = [...keys, ...(isQueue ? [] : postgres.candidates(endpoints))]
  const freed = held.filter(({ isLeft }) => !isLeft)
  const candidates =
    key === undefined
      ? mostLikely(mayStay && freed.length === 0 ? held : freed)
      : held.filter(({ name }) => name === key)
  const [found, ...others] = candidates
  if (found !== undefined && others.length === 0) return { ...found.choose(), stays: found.isLeft }

  const shown = candidates.length > 0 ? candidates : held
  const names = shown.map(({ name }) => name)
  const isOfKeys =
    endpoints.sql.length === 0 || (shown.length > 0 && shown.every((one) => keys.includes(one)))
  const words = isOfKeys ? OF_KEYS : OF_DATABASE
  const problem = (): string => {
    if (isQueue && !isOfKeys)
      return 'job queues on PostgreSQL are not simulated; test its lock with the exports `acquire` and `release`'
    if (key !== undefined) return words.unknown(key, names)
    if (isQueue) return unclearInQueue(names)
    const [first] = names
    if (first === undefined) return missingTableIn(events) ?? words.none
    return names.length === 1 ? words.stays(first) : words.several(names)
  }
  const stays = key === undefined && !isQueue && held.length > 0 && candidates.length === 0
  throw new (stays ? NotFreed : InputError)(`${path}: ${problem()}`)
}
