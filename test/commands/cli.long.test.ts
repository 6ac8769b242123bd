/** The built executable: start, pipes, exit codes. */

import { execFileSync, spawn, spawnSync } from 'node:child_process'
import {
  closeSync,
  existsSync,
  mkdtempSync,
  openSync,
  readdirSync,
  readFileSync,
  rmSync,
  writeFileSync,
} from 'node:fs'
import { tmpdir } from 'node:os'
import { join, resolve } from 'node:path'
import { pathToFileURL } from 'node:url'
import { describe, expect, it } from 'vitest'
import { lockSource } from '../support/helpers/lock-source.ts'

const EXECUTABLE = 'bin/locksim.js'
const plain = { ...process.env, NO_COLOR: '1', FORCE_COLOR: undefined }

describe('the executable', () => {
  it('exits with the exit code of the run, and writes all of its output into a pipe', () => {
    const words = [EXECUTABLE, 'run', 'redlock', '--scenario', 'gc-pause', '--seed', '42']
    const { status, stdout, stderr } = spawnSync('node', words, { encoding: 'utf8', env: plain })
    expect(stderr).toBe('')
    expect(status).toBe(1)
    expect(stdout).toMatch(/again: npx locksim run redlock --scenario gc-pause --seed 42\n$/)
    expect(stdout).not.toContain('\u001B')
  })

  it('writes colours into a pipe only if told to', () => {
    const words = [EXECUTABLE, 'list', 'faults']
    const forced = { ...process.env, FORCE_COLOR: '1' }
    expect(execFileSync('node', words, { encoding: 'utf8', env: forced })).toContain('\u001B[')
    const refused = [...words, '--no-color']
    expect(execFileSync('node', refused, { encoding: 'utf8', env: forced })).not.toContain('\u001B')
  })

  it('prints no error if its reader closes the pipe', async () => {
    const child = spawn(
      'node',
      [EXECUTABLE, 'run', 'redlock', '--scenario', 'gc-pause', '--format', 'events'],
      { env: plain },
    )
    child.stdout.destroy()
    let stderr = ''
    child.stderr.on('data', (chunk: Buffer) => (stderr += chunk.toString()))
    await new Promise((resolve) => child.on('close', resolve))
    expect(stderr).toBe('')
  })

  it.skipIf(!existsSync('/dev/full'))('prints one line if its output cannot be written', () => {
    const full = openSync('/dev/full', 'w')
    const { status, stderr } = spawnSync('node', [EXECUTABLE, 'list'], {
      encoding: 'utf8',
      env: plain,
      stdio: ['ignore', full, 'pipe'],
    })
    closeSync(full)
    expect(stderr).toMatch(/^locksim: cannot write the output: [^\n]+\n$/)
    expect(status).toBe(2)
  })

  it.skipIf(process.platform === 'win32')(
    'keeps an earlier trace if there is no room for a new one',
    () => {
      const folder = mkdtempSync(join(tmpdir(), 'locksim-full-'))
      const trace = join(folder, 'trace.jsonl')
      writeFileSync(trace, 'earlier')
      // No file may be larger than a few blocks.
      const line = `ulimit -f 8; exec "$0" ${EXECUTABLE} run redlock --scenario pause --trace "$1"`
      const words = ['-c', line, process.execPath, trace]
      const { status, stderr } = spawnSync('sh', words, { encoding: 'utf8', env: plain })
      const left = readdirSync(folder).map((name) => [
        name,
        readFileSync(join(folder, name), 'utf8'),
      ])
      rmSync(folder, { recursive: true })
      expect(left).toEqual([['trace.jsonl', 'earlier']])
      expect(stderr).toBe(
        `locksim: cannot write the trace ${trace}: the file is larger than allowed\n`,
      )
      expect(status).toBe(2)
    },
  )

  it.skipIf(process.platform === 'win32')(
    'ends at the second Ctrl-C, even if it is busy',
    async () => {
      const script = `
      const { processIo } = await import(${JSON.stringify(pathToFileURL(resolve('dist/bin/terminal/io.js')).href)})
      processIo().interrupt().addEventListener('abort', () => {
        console.log('interrupted')
        for (;;);
      })
      setInterval(() => {}, 1_000)
      console.log('ready')`
      const child = spawn('node', ['--input-type=module', '--eval', script])
      // One for each line: the process is ready, then it is busy.
      child.stdout.on('data', () => child.kill('SIGINT'))
      const signal = await new Promise((end) => child.on('close', (_code, signal) => end(signal)))
      expect(signal).toBe('SIGINT')
    },
  )

  it('prints no text that GitHub Actions would execute, also not from a lock', () => {
    const folder = mkdtempSync(join(tmpdir(), 'locksim-workflow-'))
    const lock = join(folder, 'lock.ts')
    writeFileSync(lock, `${lockSource()}\nconsole.log('::error::printed')\n`)
    const env = { ...plain, GITHUB_ACTIONS: 'true' }
    const words = [EXECUTABLE, 'fuzz', lock, '--runs', '20', '--workers', '2']
    const { stdout } = spawnSync('node', words, { encoding: 'utf8', env })
    const wrong = [EXECUTABLE, 'check', join(folder, '\n::error::x'), '--github']
    const failed = spawnSync('node', wrong, { encoding: 'utf8', env })
    rmSync(folder, { recursive: true })
    expect(stdout).toContain(': :error::printed\n')
    expect(stdout).not.toMatch(/^\s*::/m)
    expect(failed.stderr).toMatch(/\n: :error::x: no such file/)
    expect(failed.stdout).toMatch(/^::error title=locksim check failed::[^\n]+\n$/)
  })

  it('asks which folder to check if the default does not exist', () => {
    const { status, stderr } = spawnSync('node', [resolve(EXECUTABLE), 'check'], {
      encoding: 'utf8',
      env: plain,
      cwd: tmpdir(),
    })
    expect(status).toBe(2)
    expect(stderr).toContain('name the folder with your counterexamples')
  })

  it('prints its version', () => {
    expect(execFileSync('node', [EXECUTABLE, '--version'], { encoding: 'utf8' })).toMatch(
      /^\d+\.\d+\.\d+\n$/,
    )
  })
})
