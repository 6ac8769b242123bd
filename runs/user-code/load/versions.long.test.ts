/** The two versions of a lock, with real Git repositories in temporary folders. */

import { existsSync, mkdirSync, readFileSync, rmSync, symlinkSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { afterAll, afterEach, describe, expect, it } from 'vitest'
import { openRepository } from '../../../test/support/helpers/repository.ts'
import type { Repository } from '../../../test/support/helpers/repository.ts'
import { InputError } from '../../engine/plan/errors.ts'
import { definition, IMPORTS } from '../../../test/support/helpers/lock-source.ts'
import { loadAlgorithms } from './load-locks.ts'
import { splitRevision } from './revision.ts'
import { openVersions } from './versions.ts'
import type { OpenVersions } from './versions.ts'

const repositories: Repository[] = []
const opened: OpenVersions[] = []
afterEach(() => opened.splice(0).forEach(({ close }) => close()))
afterAll(() => repositories.forEach(({ remove }) => remove()))

/** A repository with these files in its first commit. */
const repositoryOf = (files: Readonly<Record<string, string>>): Repository => {
  const repository = openRepository()
  repositories.push(repository)
  repository.write(files)
  repository.commit()
  return repository
}

const open = (before: string, after: string): OpenVersions => {
  const versions = openVersions(before, after)
  opened.push(versions)
  return versions
}

const refusal = (before: string, after: string): string => {
  try {
    open(before, after)
  } catch (error) {
    if (error instanceof InputError) return error.message
    throw error
  }
  return 'it was opened'
}

const textOf = (reference: string): string => readFileSync(reference.replace(/#.*/, ''), 'utf8')

describe('splitRevision', () => {
  it.each([
    ['main:./my-lock.ts', { revision: 'main', path: './my-lock.ts' }],
    ['HEAD~2:../a b/my-lock.ts#old', { revision: 'HEAD~2', path: '../a b/my-lock.ts#old' }],
    ['origin/main:lock.mjs', { revision: 'origin/main', path: 'lock.mjs' }],
    ['main:C:\\locks\\mine.ts', { revision: 'main', path: 'C:\\locks\\mine.ts' }],
    ['C:\\locks\\mine.ts', undefined],
    ['C:/locks/mine.ts', undefined],
    ['./my-lock.ts', undefined],
    ['main', undefined],
    ['main:redlock', undefined],
  ])('splits %s', (reference, parts) => {
    expect(splitRevision(reference)).toEqual(parts)
  })
})

describe('openVersions', () => {
  it('opens a module as it was in a revision, next to the current one', () => {
    const repository = repositoryOf({ 'a folder/lock.ts': 'one', 'a folder/helper.ts': 'help' })
    const path = repository.write({ 'a folder/lock.ts': 'two' })
    const { before, after } = open('main', `${path}#mine`)
    expect(after).toBe(`${path}#mine`)
    expect(before).toMatch(/#mine$/)
    expect(textOf(before)).toBe('one')
    expect(textOf(join(dirname(before), 'helper.ts'))).toBe('help')
  })

  it('opens another file or export of a revision', () => {
    const { root } = repositoryOf({ 'lock.ts': 'one', 'other.ts': 'other' })
    const { before } = open(`main:${join(root, 'other.ts')}#old`, join(root, 'lock.ts'))
    expect(before).toMatch(/#old$/)
    expect(textOf(before)).toBe('other')
  })

  it('opens two revisions', () => {
    const repository = repositoryOf({ 'lock.ts': 'one' })
    const path = repository.write({ 'lock.ts': 'two' })
    repository.commit()
    repository.write({ 'lock.ts': 'three' })
    const { before, after } = open('HEAD~1', `HEAD:${path}`)
    expect([textOf(before), textOf(after)]).toEqual(['one', 'two'])
  })

  it('leaves the repository as it was, and deletes its own files', () => {
    const repository = repositoryOf({ 'lock.ts': 'one', 'staged.ts': 'one' })
    const path = repository.write({ 'lock.ts': 'two', 'staged.ts': 'two', 'new.ts': 'new' })
    repository.git('add', 'staged.ts')
    const index = readFileSync(join(repository.root, '.git/index'))
    const stateOf = (): readonly string[] => [
      repository.git('status', '--porcelain'),
      repository.git('worktree', 'list'),
      repository.git('stash', 'list'),
    ]
    const versions = openVersions('main', path)
    expect(readFileSync(join(repository.root, '.git/index')).equals(index)).toBe(true)
    const state = stateOf()
    versions.close()
    expect(existsSync(versions.before)).toBe(false)
    expect(existsSync(path)).toBe(true)
    expect(stateOf()).toEqual(state)
    expect(state[0]).toBe(' M lock.ts\nM  staged.ts\n?? new.ts\n')
  })

  it('finds installed packages, and those of the repository in their old version', () => {
    const repository = repositoryOf({
      '.gitignore': 'node_modules',
      'package.json': '{}',
      'apps/api/package.json': '{}',
      'apps/api/lock.ts': 'one',
      'packages/locks/package.json': '{}',
      'packages/locks/index.ts': 'old',
    })
    repository.write({
      'packages/locks/index.ts': 'new',
      'node_modules/ioredis/index.js': 'ioredis',
      'apps/api/node_modules/redis/index.js': 'redis',
    })
    const { root } = repository
    mkdirSync(join(root, 'node_modules/@our'))
    symlinkSync(join(root, 'packages/locks'), join(root, 'node_modules/@our/locks'), 'junction')
    const { before } = open('main', join(root, 'apps/api/lock.ts'))
    const api = dirname(before)
    const packages = join(api, '../../node_modules')
    expect(textOf(join(api, 'node_modules/redis/index.js'))).toBe('redis')
    expect(textOf(join(packages, 'ioredis/index.js'))).toBe('ioredis')
    expect(textOf(join(packages, '@our/locks/index.ts'))).toBe('old')
  })

  it('leaves out large files', () => {
    const { root } = repositoryOf({ 'lock.ts': 'one', 'film.bin': 'x'.repeat(2 << 20) })
    const { before } = open('main', join(root, 'lock.ts'))
    expect(existsSync(join(dirname(before), 'film.bin'))).toBe(false)
  })

  it('prefers a built-in lock to a branch with its name', () => {
    const repository = repositoryOf({ 'lock.ts': 'one' })
    repository.git('branch', 'redlock')
    const path = join(repository.root, 'lock.ts')
    expect(open('redlock', path).before).toBe('redlock')
    expect(textOf(open(`redlock:${path}`, path).before)).toBe('one')
  })

  it('names old files as the user knows them', () => {
    const repository = repositoryOf({ 'lock.ts': 'one' })
    const path = join(repository.root, 'lock.ts')
    const { before, named } = open('main', path)
    expect(named(`${before}:3: cannot find "./x"`)).toMatch(
      /^main:\.\.?\/(?:.*\/)?locksim-repository-\w+\/lock\.ts:3: cannot find "\.\/x"$/,
    )
    expect(named('./lock.ts')).toBe('./lock.ts')
  })

  it('knows whether the code of a lock has changed, in any of its files', async () => {
    const lock = `${IMPORTS}import { ttl } from './ttl.ts'\nexport const lock = ${definition({ leaseMs: '() => ttl' })}`
    const files = { 'lock.ts': lock, 'ttl.ts': 'export const ttl = 1_000', 'other.ts': 'one' }
    const repository = repositoryOf(files)
    const path = repository.write({ 'lock.ts': lock, 'other.ts': 'two' })
    const areEqual = async (after: string): Promise<boolean> => {
      const versions = open(`main:${path}`, after)
      const [old, now] = await loadAlgorithms([versions.before, versions.after])
      return old !== undefined && now !== undefined && versions.areEqual(old, now)
    }
    expect(await areEqual(path)).toBe(true)
    expect(await areEqual(`${path}#lock`)).toBe(false)
    repository.write({ 'ttl.ts': 'export const ttl = 2_000' })
    expect(await areEqual(path)).toBe(false)
  })

  it('says what is wrong with a revision', () => {
    const repository = repositoryOf({ 'old-lock.ts': 'the text of a lock that was renamed\n' })
    const { root } = repository
    const untracked = repository.write({ 'new.ts': 'new' })
    expect(refusal('main', untracked)).toContain(`${untracked} does not exist in main; commit it`)
    expect(refusal('main', join(root, 'lock.ts'))).toMatch(/there is no such file$/)
    expect(refusal('mian', untracked)).toBe('there is no Git revision "mian"')
    repository.git('mv', 'old-lock.ts', 'lock.ts')
    expect(refusal('main', join(root, 'lock.ts'))).toMatch(
      /does not exist in main; it was (\S+\/old-lock\.ts), so write `main:\1`$/,
    )
    expect(refusal('main', 'redlock')).toMatch(
      /^"main" is not a lock; for a Git revision, name the file as well/,
    )
    expect(refusal('redlok', 'redlock')).toContain('(did you mean redlock?)')
    expect(refusal(untracked, untracked)).toMatch(/^both versions are .*; name an older one first/)
    rmSync(join(root, '.git'), { recursive: true })
    expect(refusal('main', untracked)).toMatch(
      /^cannot open "main" as a Git revision: not a git repository.*name a file with the old/s,
    )
    repository.git('init')
    expect(refusal('HEAD', untracked)).toMatch(/^there is no commit in this repository yet; commit/)
  })

  it('says how to get the history of a clone that has only a part of it', () => {
    const origin = repositoryOf({ 'lock.ts': 'one' })
    const clone = openRepository()
    repositories.push(clone)
    clone.git('fetch', '--quiet', '--depth', '1', `file://${origin.root}`, 'main')
    clone.git('checkout', '--quiet', 'FETCH_HEAD')
    expect(refusal('HEAD~1', join(clone.root, 'lock.ts'))).toContain('`fetch-depth: 0`')
  })
})
