/** Small programs print the same in a simulated process as in Node, whose output is recorded beside them. */

import { readdirSync, readFileSync } from 'node:fs'
import { basename, join } from 'node:path'
import { describe, expect, it } from 'vitest'
import { simulate } from './helpers/program.ts'
import { realModule } from './helpers/real-module.ts'

const FOLDER = join(import.meta.dirname, 'node-behaviour')

const PROGRAMS = readdirSync(FOLDER)
  .filter((file) => file.endsWith('.log'))
  .map((file) => basename(file, '.log'))

/** Programs that start with `fault-` print `kill` at this time, and their server is back a second later. */
const KILL = { kind: 'crash', node: 'redis', at: 501, forMs: 1000 }

const simulated = (name: string): readonly string[] => {
  const file = realModule({
    'lock.mjs': `import './${name}.mjs'
import { answer } from './answers.mjs'
export const services = { localhost: answer }
export const acquire = () => new Promise(() => undefined)
export const release = () => undefined`,
    ...Object.fromEntries(
      [name, 'answers'].map((each) => [
        `${each}.mjs`,
        readFileSync(join(FOLDER, `${each}.mjs`), 'utf8'),
      ]),
    ),
  })
  return simulate(file, 20_000, name.startsWith('fault-') ? [KILL] : []).lines
}

const recorded = (name: string): readonly string[] =>
  readFileSync(join(FOLDER, `${name}.log`), 'utf8')
    .trimEnd()
    .split('\n')

describe('a simulated process prints what Node printed', () => {
  it.each(PROGRAMS)('for %s', (name) => {
    expect(simulated(name)).toEqual(recorded(name))
  })
})
