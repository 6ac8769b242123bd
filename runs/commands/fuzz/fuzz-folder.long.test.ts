/** The folder of a campaign: after a kill at any moment the same command comes to the same result, and another one is refused. */

import {
  appendFileSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  truncateSync,
  writeFileSync,
} from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import fc from 'fast-check'
import { afterAll, describe, expect, it } from 'vitest'
import { defineAlgorithm } from '#algorithms'
import type { AnyAlgorithm, AnyLock } from '#algorithms'
import { randomRuns } from '../../../test/support/runner/search/random-runs.ts'
import { InputError } from '../../engine/plan/errors.ts'
import { algorithmNamed } from '../../engine/plan/resolve.ts'
import { readHead } from './fuzz-folder.ts'
import { causeNameOf } from './fuzz-outcome.ts'
import { fuzz, fuzzEach } from './fuzz-campaign.ts'
import type { FuzzRequest, FuzzResult } from './fuzz-request.ts'

const lock = algorithmNamed('redis-set-px')
const asked: FuzzRequest = { runs: 500, seed: 1, guarantee: 'exclusion/effect' }
const created: string[] = []

const newFolder = (): string => {
  const folder = mkdtempSync(join(tmpdir(), 'locksim-fuzz-'))
  created.push(folder)
  return folder
}

afterAll(() => {
  for (const folder of created) rmSync(folder, { recursive: true, force: true })
})

const journalOf = (folder: string): string => join(folder, '.campaign', '0-redis-set-px.journal')

/** Where the parts begin that have a whole line in the journal. */
const partsIn = (folder: string): readonly number[] =>
  [...readFileSync(journalOf(folder), 'utf8').matchAll(/^\w+ \{"from":(\d+),.*\}\}$/gm)].map(
    ([, from]) => Number(from),
  )

/** The result without the places of its files. */
const bare = ({ found, ...rest }: FuzzResult) => ({
  ...rest,
  found: found.map(({ file: _file, ...one }) => one),
})

describe('a campaign with a folder', () => {
  it('keeps its counterexamples there, and its records where git does not see them', async () => {
    const folder = join(newFolder(), 'new', 'one')
    const { found } = await fuzz(lock, { ...asked, folder })
    const names = found.map((one) => `redis-set-px.exclusion-effect.${causeNameOf(one)}.json`)
    expect(names.some((name) => name.endsWith('.any-lease.json'))).toBe(true)
    expect(readdirSync(folder).sort()).toEqual(['.campaign', ...names].sort())
    expect(found.map(({ file }) => file)).toEqual(names.map((name) => join(folder, name)))
    expect(readFileSync(join(folder, '.campaign', '.gitignore'), 'utf8')).toBe('*\n')
  })

  it('comes to the same after its journal was cut off at any byte, and runs nothing twice', async () => {
    const folder = newFolder()
    const whole = await fuzz(lock, { ...asked, folder })
    const journal = readFileSync(journalOf(folder))
    await fc.assert(
      fc.asyncProperty(fc.nat(journal.length), async (bytes) => {
        writeFileSync(journalOf(folder), journal)
        truncateSync(journalOf(folder), bytes)
        expect(await fuzz(lock, { ...asked, folder })).toEqual(whole)
        // Every part that is run gets a line.
        expect(partsIn(folder)).toEqual([0, 200, 400])
      }),
      { numRuns: randomRuns({ ci: 3, search: 8 }) },
    )
  })

  it('goes on with more runs where it ended, and gives what an undisturbed campaign gives', async () => {
    const folder = newFolder()
    await fuzz(lock, { ...asked, runs: 250, folder })
    const more = await fuzz(lock, { ...asked, runs: 650, folder })
    expect(bare(more)).toEqual(bare(await fuzz(lock, { ...asked, runs: 650 })))
    expect(partsIn(folder)).toEqual([0, 200, 200, 400, 600])
    expect(readHead(folder)?.asked.runs).toBe(650)
  })

  it('goes on past lines that make no sense', async () => {
    const folder = newFolder()
    const whole = await fuzz(lock, { ...asked, folder })
    appendFileSync(journalOf(folder), '{"from":0,"to":200}\nnull\n[]\n{"from":400,"to":500,"su')
    expect(await fuzz(lock, { ...asked, folder })).toEqual(whole)
  })

  it('refuses another question in the same folder, says what differs, and begins anew if told to', async () => {
    const folder = newFolder()
    await fuzz(lock, { ...asked, runs: 50, folder })
    const other = { ...asked, runs: 50, seed: 2, faults: ['pause'] as const, folder }
    await expect(fuzz(lock, other)).rejects.toThrow(
      /it was run with --seed 1, not with --seed 2; it was run without --faults, not with --faults pause\. Choose another/,
    )
    await expect(fuzz(algorithmNamed('redlock'), { ...asked, folder })).rejects.toThrow(
      /its locks are redis-set-px, not redlock/,
    )
    const fresh = await fuzz(lock, { ...other, fresh: true })
    expect(fresh.seed).toBe(2)
  })

  it('takes a folder where counterexamples are kept already', async () => {
    const folder = newFolder()
    writeFileSync(join(folder, 'README.md'), '')
    writeFileSync(join(folder, 'other.json'), '{ "format": "locksim-counterexample/2" }')
    expect((await fuzz(lock, { ...asked, runs: 50, folder })).runs).toBe(50)
  })

  it('refuses a folder that contains something else, and a file', async () => {
    const foreign = newFolder()
    writeFileSync(join(foreign, 'holiday.jpg'), '')
    await expect(fuzz(lock, { ...asked, folder: foreign })).rejects.toThrow(/holiday\.jpg/)
    const file = join(newFolder(), 'file')
    writeFileSync(file, '')
    await expect(fuzz(lock, { ...asked, folder: file })).rejects.toThrow(InputError)
  })

  it('starts again if its saved request is damaged, and says so', async () => {
    const folder = newFolder()
    const whole = await fuzz(lock, { ...asked, folder })
    for (const text of ['', 'null', '{}', '{"format":"locksim-campaign/5","asked":{"seed":"x"}}']) {
      writeFileSync(join(folder, '.campaign', 'campaign.json'), text)
      const notices: string[] = []
      const notice = (said: string): void => void notices.push(said)
      expect(await fuzzEach([lock], { ...asked, folder }, { notice })).toEqual([whole])
      expect(notices).toEqual([
        expect.stringMatching(/starts again: .*campaign\.json(: not | is empty)/),
      ])
      expect(readHead(folder)?.asked.seed).toBe(1)
    }
  })

  it('runs all parts again after a campaign that ended with the first violation and compared no causes', async () => {
    const folder = newFolder()
    const request: FuzzRequest = { ...asked, guarantee: 'deadlock-freedom', folder }
    await fuzz(lock, { ...request, until: 'found' })
    await fuzz(lock, request)
    expect(partsIn(folder)).toEqual([0, 10, 50, 200, 400, 0, 200, 400])
  })

  it('does not use the results of a lock that is in no file, which may have changed', async () => {
    const folder = newFolder()
    const mine = defineAlgorithm({ ...(lock as AnyLock), name: 'mine' }) as AnyAlgorithm
    await fuzz(mine, { ...asked, runs: 50, folder })
    // As if another process had written it.
    const path = join(folder, '.campaign', 'campaign.json')
    writeFileSync(path, readFileSync(path, 'utf8').replace(/"mine": "\w+/, '"mine": "0'))
    const notices: string[] = []
    const notice = (said: string): void => void notices.push(said)
    await fuzzEach([mine], { ...asked, runs: 50, folder }, { notice })
    expect(notices).toEqual([expect.stringContaining('starts again')])
  })

  it('keeps the journals of several locks apart', async () => {
    const folder = newFolder()
    const locks = [lock, algorithmNamed('no-lock')]
    const request = { runs: 60, seed: 1, folder }
    const whole = await fuzzEach(locks, request)
    expect(await fuzzEach(locks, request)).toEqual(whole)
    expect(readdirSync(join(folder, '.campaign')).sort()).toEqual([
      '.gitignore',
      '0-redis-set-px.journal',
      '1-no-lock.journal',
      'campaign.json',
    ])
  })
})
