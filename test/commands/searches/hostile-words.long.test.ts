/** Command lines with any words: each is refused with a message or does what it says, and does no harm. */

import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import fc from 'fast-check'
import { afterAll, describe, expect, it } from 'vitest'
import { hostileText } from '../../support/helpers/hostile-traces.ts'
import { locksim } from '../../support/helpers/on-a-page.ts'
import { planted, unharmedBy } from '../../support/helpers/unharmed.ts'
import { randomRuns } from '../../support/runner/search/random-runs.ts'

const folder = mkdtempSync(join(tmpdir(), 'locksim-hostile-words-'))
afterAll(() => rmSync(folder, { recursive: true, force: true }))
const place = planted(folder)

/** Each command with limits, so that no line takes long. `play` is missing: it ends only when it is told to. */
const COMMANDS: readonly (readonly string[])[] = [
  ['run'],
  ['replay'],
  ['show'],
  ['shrink', '--tries', '2'],
  ['check', '--runs', '1', '--workers', '1'],
  ['fuzz', '--runs', '2', '--workers', '1'],
  ['diff', '--runs', '2', '--workers', '1'],
  ['diff', 'redis-set-px', '--runs', '2', '--workers', '1', '--guarantee', 'ownership'],
  ['matrix', '--seeds', '1', '--workers', '1', '--under', 'none'],
  ['limit'],
  ['describe', '--workers', '1'],
  ['new', '--dir', join(folder, 'missing')],
  ['list'],
  ['skill'],
  ['help'],
  [],
]

const NAMES = ['redlock', 'redis-set-px', 'two-phase-commit', 'redlok', 'pause', 'exclusion/effect']
const PATHS = [folder, join(folder, 'missing.json'), '/dev/null', '/dev/full', '.', '..', '/']
const NUMBERS = '0 1 3 -1 1.5 1e9 NaN 0x10 99999999999999999999 ٣'.split(' ')
const OPTIONS = `
  --scenario --sequence --under --plan --seed --clients --servers --rounds --per-process --ttl --fencing --guarantee --set
  --work --pause --longest --of --careful --format --faults --until --predicate --only --compare --full --json --trust --fresh --help -- --real --js -v --no-color -`
  .trim()
  .split(/\s+/)

/** Each with a place where nothing can be written. */
const OUTPUTS = ['--trace', '--save', '--html', '--out', '--junit', '--sarif', '--markdown'].map(
  (option) => [option, join(folder, 'trap.js', 'below')],
)

/** Options that many locks accept. */
const VALID = [
  ['--seed', '3'],
  ['--clients', '3'],
  ['--rounds', '2'],
  ['--scenario', 'pause'],
  ['--under', 'message'],
  ['--set', 'ttlMs=500'],
  ['--guarantee', 'lost-update'],
  ['--json'],
]

const value = fc.oneof(fc.constantFrom(...NAMES, ...NUMBERS, ...PATHS), hostileText)
const further = fc.oneof(
  { weight: 3, arbitrary: fc.constantFrom(...VALID, ...OUTPUTS) },
  { weight: 1, arbitrary: fc.oneof(fc.constantFrom(...OPTIONS), value) },
)
const words = fc
  .tuple(
    fc.constantFrom(...COMMANDS),
    fc.oneof(fc.constantFrom('redlock', 'redis-set-px'), value),
    fc.array(further, { maxLength: 3 }),
  )
  .map((parts) => parts.flat(2))

const lines = randomRuns({ ci: 150, search: 2_000 })

describe('a command line of any words', () => {
  it('is drawn for every command but play', async () => {
    const { out } = await locksim('--help')
    const listed = out
      .split('Commands:')[1]
      ?.split('\n\n')[0]
      ?.match(/(?<=^ {2})\w+/gm)
    const missing = listed?.filter((name) => !COMMANDS.some(([first]) => first === name))
    expect(missing).toEqual(['play'])
  })

  it('ends with a documented exit code', async () => {
    const codes = new Set<number>()
    await fc.assert(
      fc.asyncProperty(words, async (line) => {
        codes.add((await unharmedBy(line, place)).code)
      }),
      { numRuns: lines },
    )
    // Otherwise the test would show little.
    for (const code of [0, 1, 2]) expect(codes).toContain(code)
  })
})
