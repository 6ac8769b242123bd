/** Exit codes and last lines of all commands: nothing untested or violated may look like a success. */

import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, describe, expect, it } from 'vitest'
import { lockSource } from '../support/helpers/lock-source.ts'
import { locksim } from '../support/helpers/on-a-page.ts'

const folder = mkdtempSync(join(tmpdir(), 'locksim-exit-'))
afterAll(() => rmSync(folder, { recursive: true, force: true }))
writeFileSync(join(folder, 'package.json'), '{}')

const moduleOf = (name: string, fields: Parameters<typeof lockSource>[0]): string => {
  const path = join(folder, `${name}.mjs`)
  writeFileSync(path, lockSource({ name: `'${name}'`, ...fields }))
  return path
}

/** It documents nothing, and its release never deletes the key, because it compares it with another value. */
const KEEPS_ITS_KEY = moduleOf('keeps-its-key', {
  claims: '[]',
  acquire: `function* (me) {
    const value = me.token()
    const stored = yield* me.services.redis.primary.setIfAbsent(me.lock, value)
    return stored.ok && stored.value ? { value } : undefined
  }`,
  release: `function* (me) {
    yield* me.services.redis.primary.deleteIfEquals(me.lock, 'somebody else')
    return 'ok'
  }`,
})

/** It documents fairness, but declares no queue, so no checker can tell. */
const SAYS_FAIR = moduleOf('says-fair', { claims: `[{ guarantee: 'fairness', from: 'its page' }]` })

/** The last line that begins with a sign. */
const concluded = (out: string): string => {
  const statements = out.trimEnd().replaceAll('\n  ', ' ').split('\n')
  return statements.findLast((line) => /^[✓✗⊘~?!]/u.test(line)) ?? ''
}

describe('a store that checks tokens, for a lock that gives none', () => {
  const plan = '{"format":"locksim-plan/1","algorithm":"redlock","store":{"fencing":"all"}}'

  it.each([
    [['run', 'redlock', '--scenario', 'calm', '--fencing', 'writes']],
    [['run', '--plan', plan]],
    [['matrix', 'redlock', '--fencing', 'writes']],
    [['matrix', 'etcd-mutex', 'redlock', '--fencing', 'writes']],
    [['fuzz', 'redlock', '--fencing', 'writes']],
  ])('%j is bad input, and says how to get tokens', async (words) => {
    const { code, out, err } = await locksim(words)
    expect({ code, out }).toEqual({ code: 2, out: '' })
    expect(err).toMatch(/store\.fencing \(--fencing\) is "\w+": redlock gives no fencing tokens/)
    expect(err).toContain('these locks give tokens')
  })

  it.each([
    'matrix --fencing all --under none --seeds 2 --workers 1',
    'fuzz --fencing all --faults pause --runs 2 --effort 0 --until found --workers 1',
  ])('%s: leaves those locks out, and names them', async (line) => {
    const { out } = await locksim(line)
    const [tested = '', skipped = ''] = out.split('skipped, because they give no fencing tokens')
    expect(tested).toContain('etcd-mutex')
    expect(tested).not.toContain('redis-set-px')
    expect(skipped).toContain('redis-set-px')
    const json = await locksim(`${line} --json`)
    expect(json.err).toContain('redis-set-px')
    expect(json.out).not.toContain('redis-set-px')
  })

  it('is skipped in a run of every lock', async () => {
    const { out } = await locksim('run --scenario calm --fencing all --full')
    expect(out).toMatch(/^redis-set-px +skipped: it gives no fencing tokens$/m)
    expect(out).toMatch(/^etcd-mutex .* held$/m)
  })
})

describe('a lock that documents nothing and never frees its key', () => {
  it.each([
    ['run', KEEPS_ITS_KEY, '--scenario', 'calm'],
    ['matrix', KEEPS_ITS_KEY, '--under', 'none', '--seeds', '20', '--workers', '1'],
  ])('fails %s: nobody gets in', async (...words) => {
    const { code, out } = await locksim(words)
    expect(code).toBe(1)
    expect(concluded(out)).toMatch(
      /^⊘ .*(violates liveness|violated:? deadlock-freedom|nobody gets in)/,
    )
  })

  it('fails fuzz, whose verdicts and headline say so', async () => {
    const { code, out } = await locksim(['fuzz', KEEPS_ITS_KEY, '--runs', '20', '--workers', '1'])
    expect(code).toBe(1)
    expect(out).toMatch(/^⊘ liveness +violated[^]*^⊘ \S+ violates liveness: /m)
  })
})

describe('a lock that documents what its model does not offer', () => {
  it.each([
    ['run', SAYS_FAIR, '--scenario', 'calm'],
    ['fuzz', SAYS_FAIR, '--runs', '20', '--faults', 'partition', '--workers', '1'],
    ['matrix', SAYS_FAIR, '--under', 'none', '--seeds', '20', '--workers', '1'],
  ])('does not pass %s', async (...words) => {
    const { code, out } = await locksim(words)
    expect(code).toBe(4)
    expect(concluded(out)).toMatch(/^\?/)
    expect(out.replace(/\s+/g, ' ')).toContain('fairness is not offered')
  })
})

describe('a violation of what a lock does not document', () => {
  const paused = 'run etcd-mutex --scenario gc-pause --fencing all'

  it('leaves the exit code at 0, and is named by the first line, which is no success', async () => {
    const { code, out } = await locksim(paused)
    expect(code).toBe(0)
    expect(out).toMatch(/^~ mutual exclusion +violated/)
    expect(out).toMatch(/^~ etcd-mutex violates mutual exclusion: /m)
    const full = await locksim(`${paused} --full`)
    expect(full.code).toBe(0)
    expect(full.out).toMatch(/^✗ exclusion\/belief +violated/m)
    expect(concluded(full.out)).toBe(
      '~ exclusion/belief (too many holders) was violated, but etcd-mutex does not claim that guarantee',
    )
  })

  it.each([
    'fuzz etcd-mutex --fencing all --faults pause --runs 100 --effort 0 --workers 1',
    'matrix etcd-mutex --fencing all --under client-pause --seeds 20 --workers 1',
  ])('%s: the same of many runs', async (line) => {
    const { code, out } = await locksim(line)
    expect(code).toBe(0)
    expect(out).toMatch(
      /^~ (?:mutual exclusion +violated|.*exclusion\/belief \(too many holders\) was violated, but)/m,
    )
  })

  it('decides where it was asked for', async () => {
    const { code, out } = await locksim(`${paused} --guarantee exclusion/belief`)
    expect(code).toBe(1)
    expect(concluded(out)).toContain('The exit code is 1 only because you asked for')
    expect(out).toContain('--fencing all --guarantee exclusion/belief')
    const json = await locksim(`${paused} --guarantee exclusion/belief --json`)
    const { exitCode, verdicts } = JSON.parse(json.out) as {
      readonly exitCode: number
      readonly verdicts: readonly { readonly guarantee: string; readonly decides: boolean }[]
    }
    expect(exitCode).toBe(1)
    expect(verdicts.find(({ guarantee }) => guarantee === 'exclusion/belief')?.decides).toBe(true)
    expect(verdicts.find(({ guarantee }) => guarantee === 'lost-update')?.decides).toBe(false)
    const fuzzed = 'fuzz etcd-mutex --fencing all --faults pause --workers 1 --until found'
    const found = await locksim(`${fuzzed} --guarantee exclusion/belief`)
    expect(found.code).toBe(1)
    expect((await locksim(`${paused} --guarantee fairnes`)).err).toContain('did you mean fairness?')
  })

  it('is no success either where it was asked for and never tested', async () => {
    const calm = 'run redis-set-px --scenario calm'
    expect((await locksim(calm)).code).toBe(0)
    expect((await locksim(`${calm} --guarantee availability`)).code).toBe(4)
    expect((await locksim(`${calm} --guarantee fairness`)).code).toBe(4)
  })
})
