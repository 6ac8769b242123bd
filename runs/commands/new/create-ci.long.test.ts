/** What `new --ci` writes and refuses. No written file downloads a package called locksim. */

import { existsSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, it } from 'vitest'
import { commandIn } from '../../../test/support/helpers/command-in.ts'
import { CAREFUL, CARELESS } from '../../../test/support/helpers/lock-source.ts'
import { keyLock } from '../../../test/support/helpers/real-module.ts'

const project = (locksim?: string, more = {}) =>
  commandIn({
    'package.json': JSON.stringify({ devDependencies: { locksim } }),
    'm.mjs': CAREFUL,
    ...more,
  })

/** What follows does not depend on the lock, and a built-in one is recorded fastest. */
const nextIn = async ({ locksim }: ReturnType<typeof project>): Promise<string> =>
  JSON.parse((await locksim('new --ci redis-set-px --json')).out).next.join('\n')

describe('new --ci', () => {
  it.each([undefined, 'file:../locksim-0.2.0.tgz', 'file:../locksim', 'link:../locksim'])(
    'says how to get locksim into the repository if the dependency is %s',
    async (wanted) => {
      expect(await nextIn(project(wanted))).toMatch(
        /^npm pack .*\nnpm install -D \.\/(\S+\.tgz)\ngit add \S+ \S+ \1 package\.json package-lock\.json\nnpx --no locksim check/,
      )
    },
  )

  it('installs it with the package manager of the project', async () => {
    expect(await nextIn(project(undefined, { 'pnpm-lock.yaml': '' }))).toContain('pnpm add -D ./')
  })

  it('adds a tarball that is in the repository, and the files that install it', async () => {
    expect(await nextIn(project('file:vendor/l.tgz', { 'package-lock.json': '{}' }))).toMatch(
      /^git add .* vendor\/l\.tgz package\.json package-lock\.json\n/,
    )
  })

  it('adds the module, without which the check cannot run', async () => {
    expect((await project('file:l.tgz').locksim('new --ci ./m.mjs')).out).toMatch(
      /git add .*m\.mjs/,
    )
  })

  it('refuses a folder that GitHub would evaluate, before it writes anything', async () => {
    const { folder, locksim } = project()
    const { code, err } = await locksim('new --ci ./m.mjs --dir ${{github.head_ref}}')
    expect(err).toContain('GitHub would evaluate')
    expect([code, existsSync(join(folder, '${{github.head_ref}}'))]).toEqual([2, false])
  })

  it('names a misspelled fact in the module, before it writes anything', async () => {
    const module = keyLock("export const locksim = { service: { persistance: 'always' } }")
    const { folder, locksim } = project('file:l.tgz', { 'my.sim.ts': module })
    const { code, err } = await locksim('new --ci ./my.sim.ts --dir other')
    expect(err).toMatch(/my\.sim\.ts: locksim\.service .*did you mean "persistence"/)
    expect([code, existsSync(join(folder, 'other'))]).toEqual([2, false])
  })

  it('warns when it records a lock with a defect, and keeps an existing workflow', async () => {
    const workflow = '.github/workflows/locks.yml'
    const { folder, locksim } = project('file:l.tgz', { [workflow]: '# mine\n' })
    const { err, text } = await locksim('new --ci redis-blind-delete')
    expect(text).toContain(
      'The check passes despite this defect, which you should fix: - a request ends a lock that is not its own',
    )
    expect(text).toMatch(
      /! mutual exclusion violated: .* The violations marked ! are recorded, so they do not fail the check/,
    )
    expect(text).toContain('locks.yml was there already')
    expect(err).toBe('')
    expect(readFileSync(join(folder, workflow), 'utf8')).toBe('# mine\n')
  })

  it('warns of an existing workflow that can download it', async () => {
    const { folder, locksim } = project('file:l.tgz')
    mkdirSync(join(folder, '.github/workflows'), { recursive: true })
    writeFileSync(join(folder, '.github/workflows/locks.yml'), '- run: npx locksim check a')
    expect((await locksim('new --ci redis-set-px')).err).toContain('npx --no locksim')
  })
})

describe('a command in a written file', () => {
  it('cannot download a package', async () => {
    const { folder, locksim } = project(undefined, { 'old.mjs': CAREFUL })
    await locksim('new --ci ./m.mjs')
    await locksim('new model --dir out')
    writeFileSync(join(folder, 'm.mjs'), CARELESS)
    await locksim('check counterexamples --trust --junit out/a.xml --sarif out/a.sarif --html out')
    await locksim('diff ./old.mjs ./m.mjs --runs 20 --faults pause --markdown out/a.md')
    await locksim('fuzz ./m.mjs --runs 20 --faults pause --html out')
    const files = [
      '.github/workflows/locks.yml',
      ...readdirSync(join(folder, 'out')).map((name) => `out/${name}`),
    ]
    const having = (text: string) =>
      files.filter((file) => readFileSync(join(folder, file), 'utf8').includes(text))
    expect(having('npx locksim')).toEqual([])
    expect(having('npx --no locksim')).toEqual(
      expect.arrayContaining([files[0], 'out/a.md', 'out/index.html']),
    )
  })
})
