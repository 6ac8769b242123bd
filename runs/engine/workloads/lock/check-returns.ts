/** Checks the values that a lock's functions return. JavaScript code may return anything, so mistakes are reported where they happen. */

import { SimulationError } from '#sim'
import type { Origin } from '#sim'
import type { Grant, ReleaseOutcome } from '#algorithms'

/** A short form of a value for messages. */
const shown = (value: unknown): string => {
  if (typeof value === 'function') return 'a function'
  if (isPromise(value)) return 'a promise'
  try {
    const isNumber = typeof value === 'number' || typeof value === 'bigint'
    return (isNumber ? `${value}` : (JSON.stringify(value) ?? 'undefined')).slice(0, 60)
  } catch {
    return 'an object that cannot be printed'
  }
}

const isPromise = (value: unknown): boolean =>
  typeof (value as { readonly then?: unknown } | null | undefined)?.then === 'function'

const isTime = (value: unknown): boolean => typeof value === 'number' && !Number.isNaN(value)

/**
 * Checks that acquire returned a grant or undefined.
 *
 * @throws SimulationError with the returned value, and what to return instead
 */
export const checkedGrant = (held: Grant | undefined): Grant | undefined => {
  if (held === undefined) return undefined
  if (typeof held !== 'object' || held === null || isPromise(held)) {
    throw new SimulationError(
      `acquire returned ${shown(held)}, which is not a grant; return an object such as {} or { token } if the client has the lock, otherwise undefined`,
    )
  }
  const { token, validUntilMs, validityClock } = held
  if (token !== undefined && !(Number.isFinite(token) && token >= 0)) {
    throw new SimulationError(
      `acquire returned the token ${shown(token)}; expected a number, 0 or more, that grows with each grant. Return a random value under another name, such as { value }`,
    )
  }
  if (validUntilMs !== undefined && !isTime(validUntilMs)) {
    throw new SimulationError(
      `acquire returned validUntilMs ${shown(validUntilMs)}; expected a number, the time in ms on the client's own clock`,
    )
  }
  if (validityClock !== undefined && validityClock !== 'wall' && validityClock !== 'monotonic') {
    throw new SimulationError(
      `acquire returned validityClock ${shown(validityClock)}; expected 'wall' or 'monotonic'`,
    )
  }
  return held
}

/**
 * Checks that release returned an outcome.
 *
 * @throws SimulationError with the returned value, and what to return instead
 */
export const checkedOutcome = (outcome: ReleaseOutcome): ReleaseOutcome => {
  if (outcome === 'ok' || outcome === 'not-held' || outcome === 'unknown') return outcome
  throw new SimulationError(
    `release returned ${shown(outcome)}; return 'ok', 'not-held', or 'unknown' if there was no reply`,
  )
}

/**
 * Checks that `holders` or `waiting` returned a list of origins.
 *
 * @throws SimulationError with the returned value, and what to return instead
 */
export const checkedOrigins = (what: string, origins: readonly Origin[]): readonly Origin[] => {
  if (!Array.isArray(origins)) {
    throw new SimulationError(
      `its ${what}() returned ${shown(origins)}; return an array, or [] if there is none`,
    )
  }
  for (const origin of origins as readonly (Origin | null | undefined)[]) {
    if (typeof origin?.client === 'string' && typeof origin.hold === 'string') continue
    throw new SimulationError(
      `its ${what}() returned a list that contains ${shown(origin)}; each entry must be an origin stored by the service, with client and hold`,
    )
  }
  return origins
}

/**
 * Checks what `invariant` returned: true if it holds, and otherwise false or a message.
 *
 * @throws SimulationError with the returned value, and what to return instead
 */
export const checkedInvariant = (result: unknown = true): boolean | string => {
  if (typeof result === 'boolean' || typeof result === 'string') return result
  throw new SimulationError(
    `its invariant() returned ${shown(result)}; return true if it holds, and otherwise false or a message`,
  )
}
