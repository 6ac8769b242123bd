/** When npm builds a clone. The clone has the real scripts of npm, and a build that only leaves a mark. */

import { cpSync, existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterEach, beforeEach, describe, expect, it } from 'vitest'
import { execute, notBuilt } from './helpers/outside-project.ts'

const ROOT = join(import.meta.dirname, '..')
const LAST_FILE = 'dist/bundle/site/run.html'

const BUILD = `
fs.appendFileSync('builds', 'x')
fs.mkdirSync(path.dirname('${LAST_FILE}'), { recursive: true })
fs.writeFileSync('${LAST_FILE}', '')`

describe('a clone', () => {
  let clone: string
  const npm = (...words: readonly string[]) =>
    execute(clone, 'npm', ['--offline', '--cache', join(clone, '.cache'), ...words], false)
  const builds = (): number => readFileSync(join(clone, 'builds'), 'utf8').length

  beforeEach(() => {
    clone = mkdtempSync(join(tmpdir(), 'locksim-clone-'))
    const { scripts } = JSON.parse(readFileSync(join(ROOT, 'package.json'), 'utf8')) as {
      scripts: { prepare: string }
    }
    const manifest = {
      name: 'locksim',
      version: '0.0.0',
      bin: 'main.js',
      scripts: { prepare: scripts.prepare, build: 'node build.js' },
    }
    writeFileSync(join(clone, 'package.json'), JSON.stringify(manifest))
    writeFileSync(join(clone, 'main.js'), "#!/usr/bin/env node\nconsole.log('it runs')\n")
    writeFileSync(
      join(clone, 'build.js'),
      `const [fs, path] = [require('fs'), require('path')]${BUILD}`,
    )
    cpSync(join(ROOT, '.ci/prepare.mjs'), join(clone, '.ci/prepare.mjs'))
    npm('install')
  })
  afterEach(() => rmSync(clone, { recursive: true, force: true }))

  it('is built when it is installed, and not again by the first npx', () => {
    expect(builds()).toBe(1)
    expect(npm('exec', 'locksim').out).toBe('it runs\n')
    expect(builds()).toBe(1)
  })

  it('is built by the first npx if the last build did not end', () => {
    rmSync(join(clone, LAST_FILE))
    expect(npm('exec', 'locksim').out).toBe('it runs\n')
    expect(builds()).toBe(2)
  })

  it('is built again before it is packed', () => {
    expect(npm('pack').status).toBe(0)
    expect(builds()).toBe(2)
  })

  it('is not installed if its build fails', () => {
    writeFileSync(join(clone, 'build.js'), 'process.exit(1)')
    expect(npm('install').status).toBe(1)
  })
})

it.skipIf(notBuilt)('the real build writes the file that marks it as complete', () => {
  expect(existsSync(join(ROOT, LAST_FILE))).toBe(true)
})
