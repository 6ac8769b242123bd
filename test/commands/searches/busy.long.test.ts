/** A busy machine is not the lock's fault: with five of its processes per core, every command gives the same result as on an idle machine. */

import { execFile } from 'node:child_process'
import { mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from 'node:fs'
import { cpus, tmpdir } from 'node:os'
import { join, resolve } from 'node:path'
import { afterAll, describe, expect, it } from 'vitest'
import { lockSource } from '../../support/helpers/lock-source.ts'
import { keyLock } from '../../support/helpers/real-module.ts'
import { effortInCi, randomRuns } from '../../support/runner/search/random-runs.ts'
import { noShortcutsInFile } from '../../support/runner/shortcuts/shortcuts.ts'

noShortcutsInFile()

const LOCKS = ['./model.js', './service.sim.ts']
/** Each is disturbed by the others. */
const PROCESSES_PER_CORE = 5

const project = mkdtempSync(join(tmpdir(), 'locksim-busy-'))
const write = (name: string, text: string): void => writeFileSync(join(project, name), text)
mkdirSync(join(project, 'node_modules'))
symlinkSync(resolve('.'), join(project, 'node_modules/locksim'), 'junction')
for (const name of ['ioredis', 'vitest']) {
  symlinkSync(resolve('node_modules', name), join(project, 'node_modules', name), 'junction')
}
write('package.json', '{ "type": "module" }')
write('model.js', lockSource())
write('service.sim.ts', keyLock())

const matcherTests = (times: number): string =>
  `import { expect, it } from 'vitest'
import 'locksim/vitest'
import { loadAlgorithms } from 'locksim'
import { cpus } from 'node:os'

const locks = await loadAlgorithms(${JSON.stringify(LOCKS)})
for (let time = 0; time < ${times}; time++) {
  it('holds, time ' + time, () => {
    expect(locks[time % locks.length]).toHold('ownership', { under: ['pause'], runs: 30 })
  })
}`

interface Ended {
  readonly code: unknown
  readonly out: string
  readonly err: string
}

const node = (...words: readonly string[]): Promise<Ended> =>
  new Promise((done) => {
    const { FORCE_COLOR: _colour, ...env } = process.env
    execFile('node', [...words], { cwd: project, env }, (error, out, err) =>
      done({ code: error === null ? 0 : error.code, out, err }),
    )
  })

const locksim = (line: string): Promise<Ended> =>
  node(resolve('bin/locksim.js'), ...line.split(' '))

const EFFORT = `--effort ${effortInCi(0)}`

const COMMANDS = LOCKS.flatMap((lock, index) => [
  `fuzz ${lock} --runs 20 --faults pause --guarantee exclusion/effect --workers 1 --json ${EFFORT}`,
  `check kept-${index} --runs 10 --workers 1 ${EFFORT}`,
])

/** How often each command and the matchers run with each lock. */
const rounds = randomRuns({ ci: 1, search: 5 })

describe('on a busy machine', () => {
  afterAll(() => rmSync(project, { recursive: true, force: true }))

  it('every command says the same as on an idle one, and the matchers for vitest pass', async () => {
    for (const [index, lock] of LOCKS.entries()) {
      await locksim(
        `fuzz ${lock} --runs 40 --faults pause --guarantee exclusion/effect --out kept-${index} ${EFFORT}`,
      )
    }
    const wanted = new Map<string, Ended>()
    for (const line of COMMANDS) wanted.set(line, await locksim(line))
    for (const { err } of wanted.values()) expect(err).toBe('')

    const times = rounds * LOCKS.length
    write('matchers.test.js', matcherTests(times))
    const matchers = node(
      resolve('node_modules/vitest/vitest.mjs'),
      ...['run', 'matchers.test.js', '--reporter', 'json', '--testTimeout', '0'],
    )
    const lines = Array.from({ length: rounds }, () => COMMANDS).flat()
    const runNext = async (): Promise<void> => {
      for (let line = lines.pop(); line !== undefined; line = lines.pop()) {
        expect([line, await locksim(line)]).toEqual([line, wanted.get(line)])
      }
    }
    await Promise.all(Array.from({ length: PROCESSES_PER_CORE * cpus().length - 1 }, runNext))
    const { code, out } = await matchers
    expect([code, out]).toEqual([0, expect.stringContaining(`"numPassedTests":${times}`)])
  })
})
