/** The search of `test:release`, with vitest and small generators. */

import { dirname, join } from 'node:path'
import { describe, expect, it } from 'vitest'
import { given } from '../../../../runs/engine/plan/defaults.ts'
import { realModule } from '../../helpers/real-module.ts'
import { beginLog, readLog } from './search-log.ts'
import { reportSearch } from './search-report.ts'
import { takeTurns } from './take-turns.ts'

const RUNNER = JSON.stringify(join(import.meta.dirname, 'turn-runner.ts'))

/** A search with the seed 7 through these files. Those whose name begins with "seeded" have further laps. */
const searchOf = (tests: Readonly<Record<string, string>>) => {
  const files = Object.entries(tests).map(([name, text]) => [`${name}.test.mjs`, text] as const)
  const config = `export default { server: { fs: { strict: false } }, test: { runner: ${RUNNER}, globals: true, cache: false } }`
  const folder = dirname(realModule({ 'vitest.config.mjs': config, ...Object.fromEntries(files) }))
  const log = join(folder, 'log')
  const generators = files.map(([file]) => ({ file, isSeeded: file.startsWith('seeded') }))
  beginLog(log, 7)
  return async ({ turns = Infinity, timeMs = 3_600_000, waitsForAll = false } = {}) => {
    const stop = new AbortController()
    const print = () => --turns === 0 && stop.abort()
    const dropped = await takeTurns({
      generators,
      words: ['--root', folder],
      log,
      timeMs,
      waitsForAll,
      lanes: 1,
      interrupt: stop.signal,
      print,
    })
    const { entries } = readLog(log)
    const passed = entries
      .filter(({ state }) => state === 'passed')
      .map(({ name, seed }) => `${name} ${seed}`)
    return { passed, ...reportSearch(generators, entries, dropped) }
  }
}

describe('a search', () => {
  it('gives each generator a turn, and resumes with the missing cases and then with a new seed', async () => {
    const search = searchOf({
      fixed: "it.each(['a', 'b', 'c'])('%s', () => {})",
      seeded: "it('x', () => {})",
    })
    expect(await search({ turns: 2 })).toMatchObject({ passed: ['b 7', 'c 7', 'x 7'], exitCode: 0 })
    const { passed, lines } = await search({ turns: 2 })
    expect(passed.slice(3)).toEqual(['a 7', 'x 100010'])
    expect(lines).toContain('Cases: 5, failures: 0. Generators with a whole lap: 2 of 2.')
  })

  it('outlasts its default time until each generator has had its turn, and then ends', async () => {
    const search = searchOf({ seeded: "it('x', () => {})", 'seeded-too': "it('y', () => {})" })
    expect(await search({ timeMs: 1, waitsForAll: true })).toMatchObject({
      passed: ['x 7', 'y 7'],
      exitCode: 0,
    })
  })

  it('goes on after a failure, a crash and a broken file, and says how to repeat each', async () => {
    const { exitCode, lines, passed } = await searchOf({
      fails: "describe('one', () => it('is wrong', () => expect(1).toBe(2)))",
      crashes: "it('dies', () => { process.kill(process.pid, 'SIGKILL') })",
      broken: 'throw new Error()',
      sound: "it('x', () => {})",
    })()
    expect([exitCode, passed]).toEqual([1, ['x 7']])
    expect(
      lines.flatMap((line) => line.split('FAILED: npm run test:release -- ').slice(1)),
    ).toEqual([
      "fails.test.mjs --seed 7 --case 'one is wrong'",
      "crashes.test.mjs --seed 7 --case 'dies'",
      'broken.test.mjs',
    ])
  })

  it.each([
    ['is cut off by the time limit', "it('loops', () => { for (;;); })", 1_500],
    ['cannot run on this machine', "it.skip('needs a browser', () => {})", undefined],
  ])('is inconclusive if the only case of a generator %s', async (_why, seeded, timeMs) => {
    expect(await searchOf({ seeded })(given({ timeMs }))).toMatchObject({ exitCode: 4, passed: [] })
  })
})
