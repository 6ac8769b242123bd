/** `diff`: two versions of a lock on the same plans, as text, JSON, Markdown, annotations and pages. */

import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { relativeReference } from '../../runs/files/module-path.ts'
import { CAREFUL, CARELESS } from '../support/helpers/lock-source.ts'
import { locksim } from '../support/helpers/on-a-page.ts'
import type { Printed } from '../support/helpers/on-a-page.ts'
import { openRepository } from '../support/helpers/repository.ts'

const repository = openRepository()
afterAll(() => repository.remove())
const at = (name: string): string => join(repository.root, name)

repository.write({ 'lock.ts': CAREFUL })
repository.commit()
const bad = repository.write({ 'lock.ts': CARELESS })

const diff = (before: string, after: string, ...options: readonly string[]) =>
  locksim(['diff', before, after, '--runs', '300', '--workers', '1', ...options])

/** Comparing one guarantee takes less time. */
const OWNERSHIP = ['--guarantee', 'ownership'] as const

const unwrapped = (text: string): string => text.replaceAll(/\s+/g, ' ')

describe('diff with a version that is worse', () => {
  let printed: Printed
  beforeAll(async () => {
    const files = [...OWNERSHIP, '--html', at('pages'), '--markdown', at('comment.md')]
    printed = await diff('main', bad, '--github', ...files)
  })

  it('shows the events, what to do, and how to repeat it', () => {
    const { code, out, err } = printed
    expect([code, err]).toEqual([1, ''])
    expect(out).toMatch(
      /^✗ file-lock is worse .*\n\n✗ file-lock violates ownership: client-1 removes the lock of client-2/,
    )
    expect(out).toMatch(/^ +\+ const deleted = .*\.del\(me\.lock\)$/m)
    expect(unwrapped(out)).toMatch(
      /ownership was violated in \d+ of \d+ similar runs, but in none with main/,
    )
    expect(out).toMatch(/^✗ file-lock is worse than main: it violates ownership/m)
    expect(unwrapped(out)).toContain('fix: compare the owner and delete in one step')
    expect(out).toMatch(/^show: {2}npx locksim run \S+lock\.ts --plan '.*' --guarantee ownership$/m)
    expect(out).toMatch(
      /^again: npx locksim diff main \S+ --runs 300 --seed 0 --guarantee ownership$/m,
    )
  })

  it('annotates the lines that ran last', () => {
    const [first = ''] = printed.out.split('\n').filter((line) => line.startsWith('::'))
    const line = CARELESS.split('\n').findIndex((text) => text.includes('del(me.lock)')) + 1
    expect(first).toMatch(
      /^::error file=\S+lock\.ts,line=\d+,title=ownership%3A file-lock is worse/,
    )
    expect(first).toContain(`,line=${line},`)
  })

  it('writes a page for each difference', () => {
    expect(readdirSync(at('pages'))).toEqual(['after.ownership.html'])
    expect(printed.out).toContain(`html:  ${at('pages')}/after.ownership.html`)
  })

  it('writes a comment with a diagram of each difference', () => {
    const comment = readFileSync(at('comment.md'), 'utf8')
    const shown = relativeReference(bad)
    const [mark, sentence = ''] = comment.split('\n')
    expect(mark).toBe(`<!-- locksim diff ${shown} -->`)
    expect(sentence).toBe(`✗ \`${shown}\` is worse than main: it violates ownership.`)
    expect(comment.match(/```mermaid\nsequenceDiagram\n/g)).toHaveLength(1)
    expect(comment.match(/<details>/g)).toHaveLength(comment.match(/<\/details>/g)?.length ?? 0)
  })
})

describe('diff', () => {
  it('runs nothing if the code has not changed', async () => {
    repository.commit()
    repository.write({ 'README.md': 'new' })
    const { code, out } = await diff('HEAD', bad)
    expect(code).toBe(0)
    expect(out).toBe('✓ file-lock is the same code as HEAD, so there is nothing to compare\n')
  })

  it('takes parameters and fencing into account, and refuses those that a version does not have', async () => {
    const set = ['--set', 'ttlMs=5000', '--fencing', 'compare', ...OWNERSHIP, '--runs', '1']
    const { out } = await diff('redis-set-px', 'redis-blind-delete', ...set)
    expect(out).toMatch(/ --fencing compare --guarantee ownership --set ttlMs=5000$/m)
    const refused = await diff('redis-set-px', 'redlock', '--set', 'tokenCounter=true')
    expect(refused.code).toBe(2)
    expect(refused.err).toContain('redis-set-px has no parameter "tokenCounter"')
    expect((await diff('redis-set-px', 'redlock', '--json', '--github')).code).toBe(2)
  })
})
