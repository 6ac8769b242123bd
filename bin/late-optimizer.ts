/** Keeps V8 from optimizing code for a search that ends before this pays, which would take a third of its CPU time. */

import { setFlagsFromString } from 'node:v8'

/** How much bytecode a function runs by default before V8 considers it for optimization. */
const USUAL_BUDGET = 67_584

/** Multiples of that. Longer campaigns are slower with the higher one. */
const FACTORS = { usual: 1, short: 12 }

let current = FACTORS.usual

/**
 * Sets it for all threads. Only the V8 of Node 20 has this flag with this default. A command must set it back, because V8
 * rejects a code cache that was written with other flags.
 */
export const optimizeFor = (search: keyof typeof FACTORS): void => {
  if (!process.versions.v8.startsWith('11.3.') || FACTORS[search] === current) return
  current = FACTORS[search]
  setFlagsFromString(`--interrupt-budget=${current * USUAL_BUDGET}`)
}
