/** Numbers on the command line. */

import { InvalidArgumentError } from 'commander'
import { DURATION_OR_MS, msOfDuration } from '../../runs/engine/plan/read-duration.ts'

/** Reads a whole number in a range. */
export const wholeNumber =
  (minimum: number, maximum = Number.MAX_SAFE_INTEGER) =>
  (text: string): number => {
    const value = Number(text)
    if (/^\d+$/.test(text) && Number.isSafeInteger(value) && value >= minimum && value <= maximum) {
      return value
    }
    const range =
      maximum === Number.MAX_SAFE_INTEGER ? `${minimum} or more` : `${minimum} to ${maximum}`
    throw new InvalidArgumentError(`Expected an integer, ${range}.`)
  }

/** Reads a duration with its unit, or a number of ms. */
export const durationOrMs = (text: string): number => {
  const value = /^\d+(\.\d+)?$/.test(text) ? Number(text) : msOfDuration(text)
  if (value !== undefined) return value
  throw new InvalidArgumentError(`Expected ${DURATION_OR_MS}.`)
}

/** Reads a time limit, in ms. It needs its unit, because people who leave that out rarely mean ms. */
export const duration = (text: string): number => {
  const value = msOfDuration(text) ?? 0
  if (value > 0) return value
  throw new InvalidArgumentError('Expected a time such as 500ms, 30s, 5m or 2h.')
}

/** Collects the values of an option that can be repeated. */
export const collected = (text: string, before: readonly string[] = []): readonly string[] => [
  ...before,
  text,
]
