/** A lock in a separate project, with the built executable: threads, copies of locksim, exit codes, and the generated test. */

import { spawnSync } from 'node:child_process'
import {
  appendFileSync,
  cpSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, describe, expect, it } from 'vitest'
import { createLock } from '../../../runs/commands/new/create-model.ts'
import { noShortcutsInFile } from '../../support/runner/shortcuts/shortcuts.ts'

noShortcutsInFile()

const ROOT = join(import.meta.dirname, '../../..')
const top = mkdtempSync(join(tmpdir(), 'locksim-project-'))
afterAll(() => rmSync(top, { recursive: true, force: true }))

const env = { ...process.env, NO_COLOR: '1', FORCE_COLOR: undefined }

const node = (folder: string, ...words: string[]) => {
  const { status, stdout, stderr } = spawnSync(process.execPath, words, {
    cwd: folder,
    encoding: 'utf8',
    env,
  })
  return { code: status, out: stdout, err: stderr }
}

const locksim = (folder: string, line: string) =>
  node(folder, join(ROOT, 'bin/locksim.js'), ...line.split(' '))

/** The files that `locksim new` writes. */
const write = (folder: string, javascript = false): void => {
  createLock({ name: 'my-lock', folder, javascript })
}

/** Creates a project; `installed` says how locksim gets into its `node_modules`. */
const project = (name: string, installed: 'linked' | 'copied' | 'not'): string => {
  const folder = join(top, name)
  mkdirSync(join(folder, 'node_modules'), { recursive: true })
  writeFileSync(join(folder, 'package.json'), '{ "name": "app", "type": "module" }')
  const installedAt = join(folder, 'node_modules/locksim')
  if (installed === 'linked') symlinkSync(ROOT, installedAt)
  if (installed === 'copied') {
    for (const part of ['dist', 'package.json']) {
      cpSync(join(ROOT, part), join(installedAt, part), { recursive: true })
    }
    symlinkSync(join(ROOT, 'node_modules'), join(installedAt, 'node_modules'))
  }
  return folder
}

describe('a lock in a project of its own', () => {
  it('gives the same results however locksim is installed, and in any language', () => {
    const hashes = (['linked', 'copied', 'not'] as const).flatMap((installed) => {
      const folder = project(`hash-${installed}`, installed)
      write(folder)
      write(folder, true)
      return ['./my-lock.ts', './my-lock.mjs'].map((path) => {
        const { code, out, err } = locksim(
          folder,
          `run ${path} --scenario gc-pause --seed 7 --json`,
        )
        expect({ code, err }).toEqual({ code: 1, err: '' })
        return (JSON.parse(out) as { hash: string }).hash
      })
    })
    expect(hashes).toHaveLength(6)
    expect(new Set(hashes).size).toBe(1)
  })

  it('may change a variable of the environment while it is loaded', () => {
    const folder = project('environment', 'linked')
    write(folder, true)
    appendFileSync(join(folder, 'my-lock.mjs'), "process.env.TZ = 'CET'\nprocess.env.TZ = 'UTC'\n")
    expect(locksim(folder, 'run ./my-lock.mjs --scenario calm')).toMatchObject({ code: 0, err: '' })
  })

  it('does not keep the pages of a built-in lock from naming its lines', () => {
    const folder = project('beside', 'linked')
    write(folder, true)
    const line = 'fuzz ./my-lock.mjs redis-blind-delete --until found --workers 1 --html pages'
    expect(locksim(folder, line)).toMatchObject({ code: 1, err: '' })
    const pages = readdirSync(join(folder, 'pages'), { recursive: true, encoding: 'utf8' })
      .filter((name) => name.endsWith('.html'))
      .map((name) => readFileSync(join(folder, 'pages', name), 'utf8'))
    expect(pages.some((page) => /redis-[\w-]+\.ts:\d+/.test(page))).toBe(true)
  })

  it('is loaded by each thread of a matrix, whose number does not affect the result', () => {
    const folder = project('threads', 'not')
    write(folder)
    const line = 'matrix ./my-lock.ts --seeds 260 --under none --under client-pause --json'
    const alone = locksim(folder, `${line} --workers 1`)
    const together = locksim(folder, `${line} --workers 2`)
    expect(together).toEqual(alone)
    expect(alone).toMatchObject({ code: 1, err: '' })
    expect(alone.out).toContain('"algorithm": "my-lock"')
    expect(alone.out).toContain('"algorithm": "./my-lock.ts"')
  })

  it('is not run if it was defined with another copy of locksim', () => {
    const folder = project('second', 'copied')
    mkdirSync(join(folder, 'node_modules/helper'))
    writeFileSync(
      join(folder, 'node_modules/helper/package.json'),
      '{ "name": "helper", "type": "module", "exports": "./index.js" }',
    )
    writeFileSync(
      join(folder, 'node_modules/helper/index.js'),
      `export { defineAlgorithm, duration } from 'locksim'`,
    )
    write(folder)
    const path = join(folder, 'my-lock.ts')
    writeFileSync(path, readFileSync(path, 'utf8').replace(`from 'locksim'`, `from 'helper'`))
    const { code, out, err } = locksim(folder, 'run ./my-lock.ts')
    expect({ code, out }).toEqual({ code: 2, out: '' })
    expect(err).toMatch(/^locksim: \.\/my-lock\.ts: it imports a second copy of locksim/)
  })

  it('is bad input if it cannot be loaded: one message, without a stack trace', () => {
    const folder = project('bad', 'not')
    writeFileSync(join(folder, 'bad.ts'), `import 'locksim'\nexport const x: number = =\n`)
    expect(locksim(folder, 'run ./bad.ts')).toEqual({
      code: 2,
      out: '',
      err: 'locksim: ./bad.ts, line 2, column 26: Unexpected token\n',
    })
  })

  it('is named in files by its path, relative to any folder', () => {
    const folder = project('files', 'not')
    mkdirSync(join(folder, 'plans'))
    write(folder)
    locksim(
      folder,
      'run ./my-lock.ts --scenario gc-pause --save plans/plan.json --trace plans/t.jsonl',
    )
    const plan = JSON.parse(readFileSync(join(folder, 'plans/plan.json'), 'utf8')) as object
    expect(plan).toMatchObject({ algorithm: '../my-lock.ts' })
    const inside = join(folder, 'plans')
    for (const [from, path] of [
      [folder, 'plans/'],
      [inside, ''],
    ] as const) {
      expect(locksim(from, `replay ${path}t.jsonl --trust`)).toMatchObject({ code: 1, err: '' })
      expect(locksim(from, `show ${path}t.jsonl`).out).toContain('✗ my-lock violates ')
      const again = locksim(from, `run --plan ${path}plan.json --trust`)
      const module = from === inside ? '../my-lock.ts' : './my-lock.ts'
      // Nothing is installed here, so npx would ask the registry.
      expect(again.out).toMatch(/^again: node .*bin\/locksim\.js'? run /m)
      expect(again.out).toContain(` run ${module} --plan ${path}plan.json`)
    }
  })

  it.each(['my-lock.ts', 'my-lock.mjs'])('passes the generated test for %s', (name) => {
    const folder = project(`test-${name}`, 'linked')
    symlinkSync(join(ROOT, 'node_modules/vitest'), join(folder, 'node_modules/vitest'))
    write(folder, name.endsWith('.mjs'))
    const vitest = join(ROOT, 'node_modules/vitest/vitest.mjs')
    const { code, out } = node(folder, vitest, 'run', '--testTimeout', '0')
    expect(out).toMatch(/Tests\s+2 passed \(2\)/)
    expect(code).toBe(0)
  })
})
