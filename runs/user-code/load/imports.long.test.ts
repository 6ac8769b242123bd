/** The files that determine what a lock of a user does: its module, what that imports, and what these read. */

import fs, { mkdirSync, rmSync, symlinkSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { describe, expect, it } from 'vitest'
import { keyLock, realModule } from '../../../test/support/helpers/real-module.ts'
import { lockSource } from '../../../test/support/helpers/lock-source.ts'
import { filesOf } from '../../engine/plan/loaded.ts'
import { loadAlgorithms } from './load-locks.ts'

/** The files of the lock in this module, relative to its folder; of packages their names. */
const filesFrom = async (module: string): Promise<readonly string[]> => {
  const [lock] = await loadAlgorithms([module])
  const files = (await filesOf(lock as never)) ?? []
  const names = files.map((file) => {
    const [, name] = /node_modules\/((?:@[^/]+\/)?[^/]+)\//.exec(file) ?? []
    return name ?? file.slice(dirname(module).length + 1)
  })
  return [...new Set(names)].sort()
}

const unused = { 'unused.js': '', 'README.md': 'import "./unused.js"' }

describe('the files of a model', () => {
  it('are its module and everything that it imports, directly or not', async () => {
    const module = realModule({
      'lock.ts': `import './bare.ts'
import type { Name } from './types.ts'
import { a } from './without-extension'
import {
  b,
} from "./compiled.js"
import settings from './settings.json' with { type: 'json' }
import { createRequire } from 'node:module'
import * as redis from 'redis-errors'
export * from './again.ts'
const old = createRequire(import.meta.url)('./old.cjs')
const { late } = await import(/* in time */ './late.mjs')
export const used: Name[] = [a, b, settings, old, late, redis]
${lockSource()}`,
      'bare.ts': '',
      'types.ts': 'export type Name = unknown',
      'without-extension.ts': `export { a } from './deep.ts'`,
      'deep.ts': 'export const a = 1',
      'compiled.ts': 'export const b = 1',
      'settings.json': '{}',
      'again.ts': 'export const again = 1',
      'old.cjs': `module.exports = require('./older')`,
      'older.js': 'exports.older = 1',
      'late.mjs': 'export const late = 1',
      ...unused,
    })
    expect(await filesFrom(module)).toEqual([
      'again.ts',
      'bare.ts',
      'compiled.ts',
      'deep.ts',
      'late.mjs',
      'lock.ts',
      'old.cjs',
      'older.js',
      'redis-errors',
      'settings.json',
      'types.ts',
      'without-extension.ts',
    ])
  })

  it('include those of a package in the same repository, whose version never changes', async () => {
    const module = realModule({ 'lock.ts': `import 'shared'\n${lockSource()}` })
    const modules = join(dirname(module), 'node_modules')
    const shared = join(dirname(module), 'shared')
    mkdirSync(shared)
    writeFileSync(join(shared, 'index.js'), '')
    rmSync(modules)
    mkdirSync(modules)
    symlinkSync(shared, join(modules, 'shared'), 'junction')
    expect(await filesFrom(module)).toEqual(['lock.ts', 'shared/index.js'])
  })

  it('include those that it reads while it is loaded', async () => {
    const module = realModule({
      'lock.ts': `import { readFileSync } from 'node:fs'
import { readFile } from 'node:fs/promises'
import { join } from 'node:path'
export const texts = [
  readFileSync(join(import.meta.dirname, ['release', 'lua'].join('.')), 'utf8'),
  await readFile(new URL('acquire.lua', import.meta.url)),
]
${lockSource()}`,
      'release.lua': '',
      'acquire.lua': '',
      ...unused,
    })
    expect(await filesFrom(module)).toEqual(['acquire.lua', 'lock.ts', 'release.lua'])
  })

  it('are complete if several locks are loaded at the same time', async () => {
    const { readFileSync } = fs
    const modules = [20, 60].map((ms) =>
      realModule({
        'lock.ts': `import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { setTimeout } from 'node:timers/promises'
await setTimeout(${ms})
export const text = readFileSync(join(import.meta.dirname, 'late.lua'), 'utf8')
${lockSource()}`,
        'late.lua': '',
      }),
    )
    const files = await Promise.all(modules.map(filesFrom))
    expect(files).toEqual(modules.map(() => ['late.lua', 'lock.ts']))
    expect(fs.readFileSync).toBe(readFileSync)
  })
})

describe('the files of real code', () => {
  it('are all that its processes load and read, also while they run, and all that it imports', async () => {
    const module = realModule({
      'lock.ts': `import { readFileSync } from 'node:fs'
import './helper.ts'
${keyLock()}
readFileSync(new URL('release.lua', import.meta.url))
export const work = async () => {
  await import('./work.ts')
  if (Date.now() < 0) await import('./rare.ts')
}`,
      'helper.ts': '',
      'release.lua': '',
      'work.ts': '',
      'rare.ts': '',
      ...unused,
    })
    const files = await filesFrom(module)
    const wanted = ['helper.ts', 'ioredis', 'lock.ts', 'rare.ts', 'release.lua', 'work.ts']
    expect(files).toEqual(expect.arrayContaining(wanted))
    expect(files).not.toContain('unused.js')
    // It does not matter what else was loaded in the same thread before.
    const again = realModule({ 'lock.ts': keyLock() })
    expect((await filesFrom(again)).filter((name) => name.endsWith('.ts'))).toEqual(['lock.ts'])
    expect((await filesFrom(again)).filter((name) => !name.endsWith('.ts'))).toEqual(
      files.filter((name) => !/\.\w+$/.test(name)),
    )
  })
})
