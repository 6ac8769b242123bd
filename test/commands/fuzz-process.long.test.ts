/** `locksim fuzz` as a process: any number of threads, interrupted. */

import { spawn, spawnSync } from 'node:child_process'
import { once } from 'node:events'
import { existsSync, mkdtempSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { text } from 'node:stream/consumers'
import { setTimeout } from 'node:timers/promises'
import { afterAll, describe, expect, it } from 'vitest'
import { RUNS_MIN } from '../../runs/commands/fuzz/campaign.ts'
import { makeFolder, moduleOf } from '../support/helpers/planted.ts'
import type { Plant } from '../support/helpers/planted.ts'
import { noShortcutsInFile } from '../support/runner/shortcuts/shortcuts.ts'

noShortcutsInFile()

const EXECUTABLE = 'bin/locksim.js'
const env = { ...process.env, NO_COLOR: '1', FORCE_COLOR: undefined }

const words = (runs: number, ...more: readonly string[]): readonly string[] => [
  EXECUTABLE,
  ...`fuzz redis-blind-delete --guarantee ownership --faults pause --runs ${runs} --seed 4 --json`.split(
    ' ',
  ),
  ...more,
]

const folders: string[] = []
const newFolder = (): string => {
  const folder = mkdtempSync(join(tmpdir(), 'locksim-kill-'))
  folders.push(folder)
  return folder
}
afterAll(() => {
  for (const folder of folders) rmSync(folder, { recursive: true, force: true })
})

describe('a campaign', () => {
  it('is the same for any number of threads', () => {
    const outputs = ['1', '3', '2'].map(
      (workers) =>
        spawnSync('node', words(700, '--workers', workers), { encoding: 'utf8', env }).stdout,
    )
    expect(outputs[0]).toContain('"guarantee": "ownership"')
    expect(new Set(outputs).size).toBe(1)
    const found = ['1', '3'].map(
      (workers) =>
        spawnSync('node', words(5_000, '--until', 'found', '--workers', workers), {
          encoding: 'utf8',
          env,
        }).stdout,
    )
    expect(found[0]).toContain('"stopped": "found"')
    expect(found[1]).toBe(found[0])
  })

  it('of a user’s lock draws its plans in threads, where the lock must not use the functions that drawing needs', () => {
    const modules = makeFolder()
    const path = modules.write('mine', moduleOf('mine', {}))
    const asked =
      `${EXECUTABLE} fuzz ${path} --runs 20 --guarantee ownership --workers 2 --json`.split(' ')
    const { stdout, stderr } = spawnSync('node', asked, { encoding: 'utf8', env })
    modules.clear()
    expect(stderr).toBe('')
    expect(JSON.parse(stdout)).toMatchObject({ runs: 20, coverage: [{ failedRuns: 0 }] })
  })

  it('that is interrupted reports what it has found', async () => {
    const folder = newFolder()
    const child = spawn('node', words(1_000_000, '--out', folder), { env })
    let stdout = ''
    child.stdout.on('data', (chunk: Buffer) => (stdout += chunk.toString()))
    const journal = join(folder, '.campaign', '0-redis-blind-delete.journal')
    while (!existsSync(journal) || readFileSync(journal).length === 0) await setTimeout(20)
    child.kill('SIGINT')
    const code = await new Promise((resolve) => child.on('close', resolve))
    expect(code).toBe(130)
    const { runs, coverage } = JSON.parse(stdout) as {
      runs: number
      coverage: readonly { stopped: string }[]
    }
    expect(runs).toBeGreaterThan(0)
    expect(coverage[0]?.stopped).toBe('interrupted')
  })
})

describe('a campaign of a user’s lock', () => {
  const modules = makeFolder()
  afterAll(() => modules.clear())

  const wordsFor = (name: string, plant: Plant, options: string): readonly string[] => [
    EXECUTABLE,
    'fuzz',
    modules.write(name, moduleOf(name, plant)),
    ...options.split(' '),
  ]

  const fuzzed = (name: string, plant: Plant, options: string) => {
    const { stdout, stderr, status } = spawnSync(
      'node',
      wordsFor(name, plant, `${options} --faults pause --guarantee exclusion/effect --json`),
      {
        encoding: 'utf8',
        env,
      },
    )
    const { found, coverage } = JSON.parse(stdout)
    return { status, stderr, found, ...coverage[0] }
  }

  /** Campaigns in the thread that has loaded the lock, and one that has threads of its own. */
  const KINDS = ['--until found --workers 2', '--runs 20', '--runs 210 --workers 2']

  it.each(KINDS.slice(0, 2))('loads its module only twice: %s', (options) => {
    const { stderr, found } = fuzzed('loud', { top: "console.error('loaded')" }, options)
    expect(stderr).toBe('loaded\nloaded\n')
    expect(found).not.toEqual([])
  })

  it.each(KINDS.toReversed())('notices state that only the first run changes: %s', (options) => {
    const plant = { top: 'let calls = 0', nap: 'Math.min(1, calls++)' }
    const { status, nondeterminism } = fuzzed('stateful', plant, options)
    expect(status).toBe(2)
    expect(nondeterminism[0]).toContain('a different run the second time in the same thread')
  })

  it.each(KINDS)('notices randomness while the module is loaded: %s', (options) => {
    const plant = { top: 'const drawn = Math.random() * 1e3', nap: 'drawn' }
    const { status, nondeterminism } = fuzzed('random', plant, options)
    expect(status).toBe(2)
    expect(nondeterminism[0]).toMatch(/in a new thread[^]*loaded: Math.random\(\) at .*random.mjs/)
  })

  it.each([3, 1])('ends within a part when its time is up, with %i threads', (workers) => {
    const timed = fuzzed('timed', {}, `--runs 5000 --time 1ms --workers ${workers}`)
    expect(timed).toMatchObject({ stopped: 'time', runs: RUNS_MIN })
    expect(timed.verdicts).toEqual(fuzzed('timed', {}, `--runs ${RUNS_MIN}`).verdicts)
  })

  it('goes on in a new thread if the one that loaded the lock is lost', () => {
    const plant = { top: 'const bye = process.reallyExit', acquire: 'bye.call(process, 3)' }
    const { stopped, failures } = fuzzed('exits', plant, '--until found')
    expect(stopped).toBe('failures')
    expect(failures.map(({ run }: { run: number }) => run)).toEqual([1, 2, 3])
    expect(failures[2].message).toContain('called process.exit(3)')
  })

  it('does not wait for a run that hangs when it is interrupted, and does not blame it', async () => {
    const plant = {
      top: "import { writeSync } from 'node:fs'",
      acquire: "writeSync(2, 'hangs'); for (;;);",
    }
    const child = spawn('node', wordsFor('hangs', plant, '--until found'), { env })
    const closed = once(child, 'close')
    const stdout = text(child.stdout)
    await once(child.stderr, 'data')
    child.kill('SIGINT')
    expect((await closed)[0]).toBe(130)
    const out = await stdout
    expect(out).toMatch(/^0 runs until interrupted/m)
    expect(out).not.toContain('failed')
    expect(out).toContain(' --runs 1 --seed 0')
  })
})

describe('the example of the page on fuzzing', () => {
  it('holds', async () => {
    await expect(import('../examples/fuzzing.ts')).resolves.toBeDefined()
  })
})
