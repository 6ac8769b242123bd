/** Which files belong to the project that uses a copy of locksim, for each way to install it. */

import { mkdirSync, mkdtempSync, realpathSync, rmSync, symlinkSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { afterAll, describe, expect, it } from 'vitest'
import { isOfProject } from './own-project.ts'

const root = realpathSync.native(mkdtempSync(join(tmpdir(), 'locksim-project-')))
afterAll(() => rmSync(root, { recursive: true, force: true }))

const file = (path: string): string => {
  const absolute = join(root, path)
  mkdirSync(dirname(absolute), { recursive: true })
  writeFileSync(absolute, '')
  return absolute
}

/** A copy of locksim in this folder, started as this program. */
const copyIn = (folder: string, program = `${folder}/bin/locksim.js`) => {
  file(`${folder}/package.json`)
  return { folder: join(root, folder), program: join(root, program) }
}

const link = (path: string, target: string): void => {
  mkdirSync(dirname(join(root, path)), { recursive: true })
  symlinkSync(join(root, target), join(root, path), 'junction')
}

describe('the project of a copy that npm has installed', () => {
  const copy = copyIn('npm/node_modules/locksim')

  it('has the files below its folder', () => {
    expect(isOfProject(file('npm/lock.ts'), copy)).toBe(true)
    expect(isOfProject(file('npm/packages/one/src/lock.ts'), copy)).toBe(true)
  })

  it('has no packages and no other folders', () => {
    expect(isOfProject(file('npm/node_modules/other/lock.js'), copy)).toBe(false)
    expect(isOfProject(file('npm/node_modules/locksim/lock.js'), copy)).toBe(false)
    expect(isOfProject(file('npm-2/lock.ts'), copy)).toBe(false)
    expect(isOfProject(file('lock.ts'), copy)).toBe(false)
  })
})

describe('the project of a copy that pnpm has installed', () => {
  it('has the files of all packages of the workspace that use it', () => {
    const store = 'pnpm/node_modules/.pnpm/locksim@1.0.0/node_modules/locksim'
    const copy = copyIn(store, 'pnpm/packages/one/node_modules/locksim/bin/locksim.js')
    link('pnpm/packages/one/node_modules/locksim', store)
    link('pnpm/packages/two/node_modules/locksim', store)
    expect(isOfProject(file('pnpm/packages/one/lock.ts'), copy)).toBe(true)
    expect(isOfProject(file('pnpm/packages/two/lock.ts'), copy)).toBe(true)
    expect(isOfProject(file('pnpm/packages/three/lock.ts'), copy)).toBe(false)
  })

  it('is the one from which it was started, if projects share a store', () => {
    const store = 'store/links/locksim/node_modules/locksim'
    const copy = copyIn(store, 'sharing/node_modules/locksim/bin/locksim.js')
    link('sharing/node_modules/locksim', store)
    link('received/node_modules/locksim', store)
    expect(isOfProject(file('sharing/lock.ts'), copy)).toBe(true)
    expect(isOfProject(file('received/lock.ts'), copy)).toBe(false)
  })
})

describe('the project of a checkout', () => {
  const copy = copyIn('checkout')

  it('is the checkout itself, and each project that links to it', () => {
    link('linking/node_modules/locksim', 'checkout')
    expect(isOfProject(file('checkout/test/lock.ts'), copy)).toBe(true)
    expect(isOfProject(file('linking/src/lock.ts'), copy)).toBe(true)
    expect(isOfProject(file('elsewhere/lock.ts'), copy)).toBe(false)
  })
})

describe('a copy that is installed for all projects', () => {
  it('has no project, also not a folder that contains a link to it', () => {
    const copy = copyIn('global/lib/node_modules/locksim', 'global/bin/locksim')
    link('archive/node_modules/locksim', 'global/lib/node_modules/locksim')
    expect(isOfProject(file('archive/lock.js'), copy)).toBe(false)
  })
})
