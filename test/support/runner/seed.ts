/** The seed of the random cases of tests. */

import type {} from 'vitest'

declare module 'vitest' {
  interface ProvidedContext {
    /** Fixed, except for searches. fast-check uses it without being told. */
    readonly seed: number
  }
}

/** The seed that LOCKSIM_SEED names, or else the given one. */
export const seedOr = (otherwise: number): number => {
  const text = process.env['LOCKSIM_SEED'] ?? ''
  if (text === '') return otherwise
  if (/^\d{1,9}$/.test(text)) return Number(text)
  throw new Error(`LOCKSIM_SEED is "${text}"; expected an integer of at most nine digits`)
}

/** Seeds are below this. */
export const TEST_SEEDS = 1_000_000_000
