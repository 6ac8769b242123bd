/** `locksim fuzz` on a page: what it prints, its exit codes, and the line that repeats. */

import { mkdtempSync, readdirSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, describe, expect, it } from 'vitest'
import { unwrapped } from '../answers/answer-of.ts'
import { duration } from '../../bin/options/option-values.ts'
import { locksim, widest } from '../support/helpers/on-a-page.ts'

const folder = mkdtempSync(join(tmpdir(), 'locksim-fuzz-'))
afterAll(() => rmSync(folder, { recursive: true, force: true }))

const small = '--runs 150 --seed 3 --workers 1'

describe('locksim fuzz', () => {
  it('repeats with the options that change its runs, and with the number of runs that fitted into its time', async () => {
    const { out } = await locksim(
      'fuzz redis-set-px --time 1ms --faults pause,clock --set ttlMs=3000 --fencing compare --workers 1 --full',
    )
    const line =
      /again: npx locksim (fuzz redis-set-px --runs \d+ --seed 0 --faults pause,clock --fencing compare --set ttlMs=3000)\n$/.exec(
        out,
      )
    expect(out).toContain('until the time was up')
    const again = await locksim(`${line?.[1]} --full`)
    expect(unwrapped(again.out)).toBe(unwrapped(out).replace(' until the time was up', ''))
  })

  it.each(['found', 'defect'])(
    'repeats --until %s if a systematic run ended the search',
    async (until) => {
      const operation = join(
        import.meta.dirname,
        '../answers/operations/traps.sim.mjs#forgetsUnknown',
      )
      const { out } = await locksim(['fuzz', operation, '--until', until, '--workers', '1'])
      expect(out).toMatch(new RegExp(`\\nagain: .* --runs 1 --seed 0 --until ${until}\\n$`))
    },
  )

  it('says of a lock that held how much that is worth', async () => {
    const { code, out } = await locksim(`fuzz zk-sequential --faults message ${small} --full`)
    expect([0, 1]).toContain(code)
    const calm = await locksim(
      'fuzz zk-sequential --guarantee ownership --runs 50 --workers 1 --full',
    )
    expect(calm.code).toBe(0)
    expect(calm.out).toContain('✓ ownership held in these runs (evidence, not proof)')
    expect(calm.out.replace(/\s+/g, ' ')).toContain('(evidence, not proof): ')
    expect(out).toMatch(/^coverage$/m)
  })

  it('has a line for each of several locks, and then what they violated', async () => {
    const { code, out } = await locksim('fuzz redis-set-px no-lock --runs 60 --workers 1')
    expect(code).toBe(1)
    expect(out).toMatch(/^✗ {2}redis-set-px +60 runs; it violated exclusion\/effect/m)
    expect(out).toMatch(/^✗ {2}no-lock +60 runs/m)
    expect(out).toContain('a counterexample of each:')
    expect(widest(out)).toBeLessThanOrEqual(80)
  })

  it('saves its counterexamples in a folder, from which the same campaign can be shown again', async () => {
    const out = join(folder, 'kept')
    const line = `fuzz redis-set-px ${small} --full --out ${out}`
    const first = await locksim(line, { isLocal: true })
    expect(unwrapped(first.out)).toMatch(/ marks: ! is a violation that .*; ~ is a violation that /)
    const kept = readdirSync(out).filter((name) => name.endsWith('.json'))
    expect(kept).toContain('redis-set-px.exclusion-effect.pause-client.any-lease.json')
    for (const name of kept) expect(first.out).toContain(`npx locksim replay ${join(out, name)}`)
    const alone = await locksim(`fuzz --full --out ${out}`, { isLocal: true })
    expect(alone).toEqual(first)
    const other = await locksim(`fuzz redis-set-px --runs 150 --seed 4 --out ${out}`)
    expect(other.code).toBe(2)
    expect(other.err).toContain(
      'contains another campaign: it was run with --seed 3, not with --seed 4',
    )
  })

  it('prints no character of a damaged campaign that affects a terminal', async () => {
    const out = join(folder, 'damaged')
    const line = `fuzz redis-set-px --runs 10 --workers 1 --out ${out}`
    await locksim(line)
    writeFileSync(join(out, '.campaign', 'campaign.json'), '\u001B[31m')
    const { err } = await locksim(line)
    expect(err).toMatch(/^locksim: the campaign in .* starts again: /)
    expect(err).not.toMatch(/[^\P{Cc}\n]/u)
  })

  it('refuses words that make no sense', async () => {
    writeFileSync(join(folder, 'file'), '')
    for (const [line, said] of [
      ['fuzz redlok', 'did you mean redlock?'],
      ['fuzz redlock --faults puase', 'did you mean pause?'],
      ['fuzz redlock --until tomorrow', '--until'],
      ['fuzz redlock --until time', 'needs a time'],
      ['fuzz redlock --time 5', 'such as 500ms'],
      ['fuzz redlock --runs 0', '1 to'],
      ['fuzz redlock --guarantee nothing', 'no checker covers "nothing"'],
      ['fuzz redlock zk-sequential --set ttlMs=1', '--set needs exactly one lock'],
      [`fuzz redlock --out ${join(folder, 'file')}`, 'cannot write'],
    ] as const) {
      const { code, err } = await locksim(line)
      expect([line, code]).toEqual([line, 2])
      expect(err).toContain(said)
    }
  })
})

describe('a duration on the command line', () => {
  it('has a unit', () => {
    expect(['500ms', '30s', '1.5m', '2h'].map(duration)).toEqual([500, 30_000, 90_000, 7_200_000])
    for (const text of ['5', '0s', '-1s', 's', '5 s', '1d']) {
      expect(() => duration(text)).toThrow(/such as 500ms/)
    }
  })
})
