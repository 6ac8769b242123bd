/** A journal returns exactly what was written, whatever has happened to its file. */

import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import fc from 'fast-check'
import { afterAll, describe, expect, it } from 'vitest'
import type { RunRange } from './campaign.ts'
import { emptySum } from './sum.ts'
import type { CampaignSum } from './sum.ts'
import { openJournal } from './journal.ts'

const folder = mkdtempSync(join(tmpdir(), 'locksim-journal-'))
afterAll(() => rmSync(folder, { recursive: true, force: true }))
const path = join(folder, 'mine.journal')

const PARTS: readonly RunRange[] = [0, 200, 400, 600].map((from) => ({ from, to: from + 200 }))

/** As it comes back from JSON. */
const sumOf = ({ from }: RunRange): CampaignSum =>
  JSON.parse(JSON.stringify({ ...emptySum(), runs: 200, grants: from, skip: `é ${from}` }))

const write = (parts: readonly RunRange[], campaign = 'mine'): void => {
  const journal = openJournal(path, campaign)
  for (const part of parts) journal.add(part, sumOf(part))
  journal.close()
}

const read = (campaign = 'mine'): readonly (CampaignSum | undefined)[] => {
  const journal = openJournal(path, campaign)
  const sums = PARTS.map((part) => journal.known(part))
  journal.close()
  return sums
}

rmSync(path, { force: true })
write(PARTS)
const whole = readFileSync(path)

/** Replaces some bytes by others: this also cuts, inserts and appends. */
const damage = fc.record({
  at: fc.nat(whole.length),
  length: fc.oneof(fc.nat(3), fc.nat(whole.length)),
  bytes: fc.oneof(
    fc.uint8Array({ maxLength: 20 }),
    fc
      .constantFrom('\n', '9', '{"from":0,"to":200,"sum":{"runs":200}}\n', 'null\n[]\n')
      .map((text) => Buffer.from(text)),
  ),
})

describe('a journal', () => {
  it('returns each part once it is written', () => {
    writeFileSync(path, whole)
    expect(read()).toEqual(PARTS.map(sumOf))
  })

  it('forgets a part whose bytes are damaged, and no other', () => {
    const lines = whole.toString('latin1').split('\n').slice(1)
    fc.assert(
      fc.property(damage, ({ at, length, bytes }) => {
        const damaged = Buffer.concat([whole.subarray(0, at), bytes, whole.subarray(at + length)])
        writeFileSync(path, damaged)
        const kept = damaged.toString('latin1').split(/\r\n?|\n/)
        expect(read()).toEqual(
          PARTS.map((part, index) =>
            kept.includes(lines[index] as string) ? sumOf(part) : undefined,
          ),
        )
        write(PARTS)
        expect(read()).toEqual(PARTS.map(sumOf))
      }),
      { numRuns: 100 },
    )
  })

  it('does not return parts of another campaign, and keeps both apart in one file', () => {
    writeFileSync(path, whole)
    expect(read('another')).toEqual(PARTS.map(() => undefined))
    write(PARTS.slice(1), 'another')
    expect(read('another')).toEqual([undefined, ...PARTS.slice(1).map(sumOf)])
    expect(read()).toEqual(PARTS.map(sumOf))
  })

  it('does not return a part that ends elsewhere', () => {
    writeFileSync(path, whole)
    const journal = openJournal(path, 'mine')
    expect(journal.known({ from: 600, to: 700 })).toBeUndefined()
    journal.close()
  })
})
