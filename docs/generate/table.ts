/** `npm run table -- <lock> …`: measures some locks or all, and writes their rows of the matrix and their pages in docs/reference. */

import { existsSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { availableParallelism } from 'node:os'
import { join } from 'node:path'
import { parseArgs } from 'node:util'
import { algorithms } from '#algorithms'
import type { AnyAlgorithm } from '#algorithms'
import { runMatrix } from '../../runs/commands/matrix/matrix-campaigns.ts'
import { faultClasses } from '../../runs/plans/random/classes/index.ts'
import type { MatrixRow } from '../../runs/commands/matrix/cells.ts'
import { recordRow } from '../../runs/commands/matrix/recorded-table.ts'
import { writeWhole } from '../../runs/files/text-file.ts'
import { lockPages } from './lock-pages.ts'
import { locksAsked, ROOT } from './records.ts'

/** The locks that an interrupted run of the whole table has finished. The file is in `dist`, so a new build starts again. */
const DONE = new URL('./table-done.json', import.meta.url)

interface Done {
  readonly seeds: number
  readonly locks: readonly string[]
}

const doneBefore = (seeds: number): readonly string[] => {
  if (!existsSync(DONE)) return []
  const done = JSON.parse(readFileSync(DONE, 'utf8')) as Done
  return done.seeds === seeds ? done.locks : []
}

const write = (row: MatrixRow): void => {
  recordRow(row)
  for (const [path, generate] of lockPages([row.algorithm])) {
    writeWhole(join(ROOT, 'docs/reference', path), generate())
  }
}

const main = async (locks: readonly AnyAlgorithm[], seeds: number): Promise<void> => {
  const began = performance.now()
  const isWhole = locks.length === algorithms.length
  const done = isWhole ? [...doneBefore(seeds)] : []
  if (done.length > 0) console.log(`${done.length} locks were done before the interruption`)
  await runMatrix({
    algorithms: locks.filter(({ name }) => !done.includes(name)),
    faultClasses,
    seeds,
    firstSeed: 0,
    workers: availableParallelism(),
    row(row) {
      write(row)
      done.push(row.algorithm.name)
      if (isWhole) writeFileSync(DONE, JSON.stringify({ seeds, locks: done } satisfies Done))
      console.log(`${((performance.now() - began) / 1_000).toFixed(0)} s: ${row.algorithm.name}`)
    },
  })
  if (isWhole) rmSync(DONE, { force: true })
}

const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: { seeds: { type: 'string', default: '3000' } },
})
await main(locksAsked(positionals), Number(values.seeds))
