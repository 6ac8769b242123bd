/** `diff` with a version that is better: what it shows, and how it names the old one. */

import { mkdirSync, readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { afterAll, expect, it, vi } from 'vitest'
import { CAREFUL, CARELESS } from '../support/helpers/lock-source.ts'
import { locksim } from '../support/helpers/on-a-page.ts'
import { openRepository } from '../support/helpers/repository.ts'

const repository = openRepository()
afterAll(() => repository.remove())
const at = (name: string): string => join(repository.root, name)

repository.write({ 'better.ts': CARELESS, 'broken.ts': `import 'locksim'; export const lock = {` })
repository.commit()
repository.write({ 'better.ts': CAREFUL, 'broken.ts': CAREFUL })

const OPTIONS = ['--runs', '100', '--workers', '1', '--guarantee', 'ownership']
const diff = (before: string, after: string, ...options: readonly string[]) =>
  locksim(['diff', before, after, ...OPTIONS, ...options])

const unwrapped = (text: string): string => text.replaceAll(/\s+/g, ' ')

it('shows what got better in a line, and in full if asked', async () => {
  const old = repository.write({ 'old.ts': CARELESS })
  const good = repository.write({ 'good.ts': CAREFUL })
  const brief = await diff(old, good)
  expect(brief.code).toBe(0)
  expect(brief.out).toMatch(
    /^✓ [^]*\n\nno longer found:\n✓ the old version’s ownership violation:\s+the\s+work\s+took/,
  )
  expect(unwrapped(brief.out)).toMatch(/✓ file-lock is no worse than \S+old\.ts in these runs/)
  const full = await diff(old, good, '--full')
  expect(full.out).toMatch(/✗ file-lock violates ownership: client-1 removes the lock of client-2/)
  expect(full.out).toMatch(/^show: {2}npx locksim run \S+old\.ts /m)
})

it('names old versions from Git as the user did, never by a temporary path', async () => {
  const pages = ['--html', at('better'), '--markdown', at('better.md')]
  const { out } = await diff('main', at('better.ts'), '--json', ...pages)
  const { before, better } = JSON.parse(out) as {
    readonly before: object
    readonly better: readonly { readonly plan: { readonly algorithm: string } }[]
  }
  expect(before).toMatchObject({ reference: 'main', algorithm: 'file-lock' })
  expect(better[0]?.plan.algorithm).toMatch(/^main:.*\/better\.ts$/)
  const page = readFileSync(at('better/before.ownership.html'), 'utf8')
  for (const text of [out, page, readFileSync(at('better.md'), 'utf8')]) {
    expect(text).not.toContain('locksim-version-')
  }
  const temporary = at('temporary')
  mkdirSync(temporary)
  for (const name of ['TMPDIR', 'TEMP']) vi.stubEnv(name, temporary)
  const failed = await diff('main', at('broken.ts'))
  vi.unstubAllEnvs()
  expect(failed.code).toBe(2)
  expect(failed.err).toMatch(/^locksim: main:\S+\/broken\.ts, line 1/)
  expect(readdirSync(temporary)).toEqual([])
})
