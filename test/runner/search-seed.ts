/** Gives the searches a new seed, unless LOCKSIM_SEED names one, and prints how to repeat them. */

import { randomInt } from 'node:crypto'
import type { TestProject } from 'vitest/node'
import { seedOr } from './seed.ts'

/** Vitest calls this before the first search, and the result after the last. */
export const setup = ({ provide }: TestProject): (() => void) => {
  const seed = seedOr(randomInt(1_000_000_000))
  provide('seed', seed)
  const print = (): void =>
    console.log(`To repeat these searches: LOCKSIM_SEED=${seed} npm run test:release`)
  print()
  return print
}
