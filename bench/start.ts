/** How long a command takes from its start to its end, against a Node that does nothing. */

import { spawnSync } from 'node:child_process'
import { existsSync } from 'node:fs'
import { fileURLToPath } from 'node:url'
import { measure } from './measure.ts'
import type { Rate } from './measure.ts'

/** The command line of locksim. */
export const PROGRAM = fileURLToPath(new URL('../../bin/locksim.js', import.meta.url))
const COMPILED = fileURLToPath(new URL('../bundle/main.js', import.meta.url))
const ROUNDS = 9
/** The exit code of a command that found a violation is 1. */
const ENDS_WELL = [0, 1]

const start = (args: readonly string[]) => ({
  name: args.join(' '),
  work(): number {
    const { status } = spawnSync(process.execPath, args, { stdio: 'ignore' })
    if (!ENDS_WELL.includes(status ?? -1)) {
      throw new Error(`node ${args.join(' ')} ended with ${status}`)
    }
    return 1
  },
})

/** Rates of starts of Node alone, and of `locksim` with these words, in turn; undefined if it is not built. */
export const startRates = (words: string): readonly [Rate, Rate] | undefined => {
  if (!existsSync(COMPILED)) return undefined
  const commands = [start(['-e', '0']), start([PROGRAM, ...words.split(' ')])]
  return measure(commands, ROUNDS) as [Rate, Rate]
}
