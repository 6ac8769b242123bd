/** The committed counterexamples: each is repeated, and each violated cell of the table has one. */

import { readdirSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, it } from 'vitest'
import { algorithms } from '#algorithms'
import { CORPUS, recordPath, ROOT } from '../../../docs/generate/records.ts'
import type { ShownCells } from '../../../docs/generate/records.ts'
import { recheck } from '../../../runs/commands/check/recheck.ts'
import { cellsOf } from '../../../runs/commands/matrix/cells.ts'
import { readRecord } from '../../../runs/files/record-file.ts'
import { recordedRow } from '../../../runs/commands/matrix/recorded-table.ts'
import { EXAMINATION_EDITION } from '../../../runs/explain/examine/examined.ts'
import { VERSION } from '../../../runs/files/version.ts'
import { algorithmNamed } from '../../../runs/engine/plan/resolve.ts'

const names = algorithms.map(({ name }) => name)

describe('test/corpus', () => {
  it('has a file for each lock, and no other', () => {
    expect(readdirSync(join(ROOT, CORPUS))).toEqual(names.map((name) => `${name}.json`).sort())
  })

  it.each(names)(
    'has counterexamples of %s that violate their guarantee by the same run as recorded, none of them twice',
    (lock) => {
      const counterexamples = Object.values(readRecord(recordPath(lock)).counterexamples)
      expect(
        counterexamples.map((one) => [one.algorithm, one.guarantee, recheck(one).message]),
      ).toEqual(
        counterexamples.map(({ guarantee }) => [
          lock,
          guarantee,
          'still violated, by the same run',
        ]),
      )
      const plans = counterexamples.map(({ guarantee, plan: { seed: _seed, ...plan } }) =>
        JSON.stringify([guarantee, plan]),
      )
      expect(new Set(plans).size).toBe(plans.length)
    },
  )

  it.each(names)(
    'has verdicts of %s, and a counterexample for each violated cell of its table',
    (lock) => {
      const { verdicts, counterexamples, table = {} } = readRecord(recordPath(lock))
      // With the record of an older version, `check` would only note a changed verdict.
      expect(verdicts, `run \`npm run corpus -- ${lock}\``).toMatchObject({
        locksim: VERSION,
        examination: EXAMINATION_EDITION,
      })
      const row = recordedRow(algorithmNamed(lock))
      const violated =
        row === undefined ? [] : cellsOf(row).filter((one) => one.verdict === 'violated')
      const missing = violated.filter(({ guarantee, fault }) => {
        const name = (table as ShownCells)[guarantee]?.[fault] ?? ''
        return counterexamples[name]?.guarantee !== guarantee
      })
      const cells = missing.map(({ guarantee, fault }) => `${guarantee} under ${fault}`)
      expect(cells, `run \`npm run corpus -- ${lock}\``).toEqual([])
    },
  )
})
