/** How long a command takes from its start to its end, against a Node that does nothing. */

import { existsSync } from 'node:fs'
import { fileURLToPath } from 'node:url'
import { measure } from './measure.ts'
import type { Rate } from './measure.ts'
import { PROGRAM, runNode } from './node-process.ts'

const COMPILED = fileURLToPath(new URL('../bundle/main.js', import.meta.url))
const ROUNDS = 9

const start = (args: readonly string[]) => ({
  name: args.join(' '),
  work(): number {
    runNode(args)
    return 1
  },
})

/** Rates of starts of Node alone, and of `locksim` with these words, in turn; undefined if it is not built. */
export const startRates = (words: string): readonly [Rate, Rate] | undefined => {
  if (!existsSync(COMPILED)) return undefined
  const commands = [start(['-e', '0']), start([PROGRAM, ...words.split(' ')])]
  return measure(commands, ROUNDS) as [Rate, Rate]
}
