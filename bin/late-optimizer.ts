/** Keeps V8 from optimizing code for a command that ends before this pays: that takes a third of the CPU time of its first half second. */

import { setFlagsFromString } from 'node:v8'

/** How much bytecode a function runs before V8 considers it for optimization: by default, and for a short command. */
const USUAL_BUDGET = 67_584
const SHORT_BUDGET = 10 * USUAL_BUDGET
/** Longer campaigns are slower with the higher budget. */
const SHORT_MS = 500

const setBudget = (budget: number): void => setFlagsFromString(`--interrupt-budget=${budget}`)

/**
 * For a short time, only the hottest functions are optimized. Only the V8 of Node 20 has this flag with this default.
 * It saves CPU time, but little waiting on a machine with a free core.
 */
export const delayOptimizer = (): void => {
  if (!process.versions.v8.startsWith('11.3.')) return
  setBudget(SHORT_BUDGET)
  setTimeout(() => setBudget(USUAL_BUDGET), SHORT_MS).unref()
}
