/** What runs the tests: it ends those that hang, names those that did not run, and notices a stale build. */

import { mkdirSync, readFileSync, renameSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { pathToFileURL } from 'node:url'
import { describe, expect, it } from 'vitest'
import { execute } from '../helpers/outside-project.ts'
import { realModule } from '../helpers/real-module.ts'

const ROOT = join(import.meta.dirname, '../../..')
const quoted = (path: string): string => JSON.stringify(join(ROOT, path))

/** Runs vitest on these tests, with a short limit for each. */
const vitest = (tests: string) => {
  const file = realModule({
    'one.test.mjs': `import { describe, it } from 'vitest'\n${tests}`,
    'vitest.config.mjs': `import { summary } from ${quoted('test/support/runner/summary.ts')}
const setupFiles = [${quoted('test/support/runner/watch-tests.ts')}]
export default { test: { setupFiles, reporters: ['default', summary], testTimeout: 2000, cache: false } }`,
  })
  const folder = dirname(file)
  const words = [join(ROOT, 'node_modules/vitest/vitest.mjs'), 'run']
  return execute(folder, process.execPath, words, false)
}

describe('a test', () => {
  it.each([
    ['loops', 'for (;;);'],
    // The child ends with its parent at the latest, so that a failure leaves nothing behind.
    ['waits for a process', `spawnSync(process.execPath, ['-e', 'setInterval(console.log, 100)'])`],
  ])('that %s for ever is ended and named', (_what, body) => {
    const { status, err } = vitest(`import { spawnSync } from 'node:child_process'
it('never ends', () => { ${body} })`)
    expect(err).toMatch(/^Killed after \d+ s, because it hangs: .*never ends$/m)
    expect(status).toBe(1)
  })

  it('that is skipped is named, or else its suite', () => {
    const { out } =
      vitest(`describe('some', () => { it('runs', () => {}); it.skip('lacks a server', () => {}) })
describe.skip('pages', () => { it('one', () => {}); it('two', () => {}) })`)
    expect(out.match(/^not tested: .*/gm)).toEqual([
      'not tested: one.test.mjs: some > lacks a server',
      'not tested: one.test.mjs: pages',
    ])
  })
})

describe.skipIf(process.platform === 'win32')('the last lines of .ci/run', () => {
  const runSteps = (steps: string) =>
    execute(ROOT, 'bash', ['-c', `set -euo pipefail; source .ci/steps.sh; ${steps}`], false)
  const summaryOf = (steps: string) => {
    const { status, out } = runSteps(steps)
    return [status, out.split('== summary\n')[1]?.replaceAll(/^ +\d+ s +(?:\d+ s of CPU +)?/gm, '')]
  }
  const LACKING = "step one echo 'not tested: Consul'"

  it('give the time of each step', () => {
    expect(summaryOf('step one true; step two true')).toEqual([
      0,
      'passed  one\npassed  two\nin all\nEverything was tested.\n',
    ])
  })

  it('name the step that failed', () => {
    expect(summaryOf('step one false; step two true')).toEqual([
      1,
      'FAILED  one\nin all\nSteps that are not listed did not run.\n',
    ])
  })

  it('repeat a failure after the output of the steps in the background', () => {
    const { out } = runSteps(
      `step one echo fine >"$scratch/background"; step two bash -c 'echo " FAIL  a test"; seq 200; false'`,
    )
    expect(out).toMatch(/fine\n== the end of two\n101\n[\d\n]+200\n FAIL {2}a test\n\n== summary/)
  })

  it('name what was not tested, which is a failure only with --strict', () => {
    expect(summaryOf(LACKING)).toEqual([0, 'passed  one\nin all\nnot tested: Consul\n'])
    expect(summaryOf(`strict=yes; ${LACKING}`)).toEqual([1, expect.stringContaining('--strict')])
  })
})

describe('a build', () => {
  const SOURCES = JSON.stringify(pathToFileURL(join(ROOT, '.ci/sources.mjs')))
  const call = (folder: string, name: string): string => {
    const code = `import(${SOURCES}).then((all) => console.log(all.${name}(all.digestOfSources())))`
    return execute(folder, process.execPath, ['-e', code], false).out.trim()
  }

  it('of today’s sources is what these tests run', () => {
    expect(call(ROOT, 'isBuiltFrom')).toBe('true')
  })

  it.each<[string, string, (path: string) => void]>([
    ['stale', 'a source is edited', (path) => writeFileSync(path, 'new')],
    ['stale', 'a source is renamed', (path) => renameSync(path, `${path}x`)],
    ['fresh', 'a source is saved as it was', (path) => writeFileSync(path, readFileSync(path))],
    ['fresh', 'a test is added', (path) => writeFileSync(path.replace(/ts$/, 'test.ts'), '')],
  ])('is %s after %s', (state, _what, change) => {
    const folder = dirname(realModule({ 'package.json': '{}' }))
    for (const name of ['dist', 'sim']) mkdirSync(join(folder, name))
    const source = join(folder, 'sim/one.ts')
    writeFileSync(source, 'old')
    call(folder, 'markBuiltFrom')
    change(source)
    expect(call(folder, 'isBuiltFrom')).toBe(String(state === 'fresh'))
  })
})
