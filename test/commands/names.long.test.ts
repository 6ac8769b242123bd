/** Names on the command line: one name of a fault works everywhere, and what is misspelt or misplaced gets a hint. */

import { readFileSync } from 'node:fs'
import { describe, expect, it } from 'vitest'
import { locksim } from '../support/helpers/on-a-page.ts'
import { VERSION } from '../../runs/files/version.ts'

describe('a fault has one meaning under each of its names', () => {
  it.each([
    'run redis-set-px --json --scenario',
    'run redis-set-px --json --seed 5 --under',
    'fuzz redis-set-px --runs 20 --workers 1 --json --faults',
    'matrix redis-set-px --seeds 5 --workers 1 --json --under',
  ])('%s pause, client-pause or gc-pause', async (line) => {
    const printed = await Promise.all(
      ['pause', 'client-pause', 'gc-pause'].map((name) => locksim(`${line} ${name}`)),
    )
    for (const { code, out, err } of printed) {
      expect([0, 1, 4]).toContain(code)
      expect(err).toBe('')
      expect(out).toContain('"pause"')
      expect(out).toBe(printed[0]?.out)
    }
  })
})

describe('a hint', () => {
  it('names the command for a lock that stands where a command should', async () => {
    const { code, out, err } = await locksim('redlock --scenario pause')
    expect([code, out]).toEqual([2, ''])
    const line = /npx locksim (.*)\n$/.exec(err)?.[1] ?? ''
    expect(line).toBe('run redlock --scenario pause')
    expect((await locksim(line)).code).toBe(1)
  })

  it.each([
    ['run postgres', '(did you mean postgres-advisory?)'],
    ['run zk', '(did you mean zk-sequential, zk-ephemeral, '],
    ['run redis-set-px --scenario calm --guarantee effect', '(did you mean exclusion/effect?)'],
    ['run redlok', '(did you mean redlock?)'],
  ])('%s: %s', async (line, hint) => {
    const { code, err } = await locksim(line)
    expect(code).toBe(2)
    expect(err).toContain(hint)
  })

  it('names no locks for a word that many of them contain', async () => {
    expect((await locksim('run lock')).err).not.toContain('hazelcast-fenced-lock')
  })
})

describe('what needs no lock', () => {
  it.each(['-v', '--version'])('%s prints the version', async (flag) => {
    expect(await locksim(flag)).toEqual({ code: 0, out: `${VERSION}\n`, err: '' })
  })

  it('skill prints the page for coding agents', async () => {
    const page = readFileSync(new URL('../../docs/reference/skill.md', import.meta.url), 'utf8')
    expect(await locksim('skill')).toEqual({
      code: 0,
      out: page.replaceAll('npx locksim', 'npx --no locksim'),
      err: '',
    })
  })
})
