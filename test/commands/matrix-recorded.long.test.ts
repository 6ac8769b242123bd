/** `matrix` also runs the seeds that are known to fail, so it shows every violation that the table shows. */

import { describe, expect, it } from 'vitest'
import { recordedRows } from '../../docs/generate/records.ts'
import { runMatrix } from '../../runs/commands/matrix/matrix-campaigns.ts'
import { faultClassNamed } from '../../runs/plans/random/classes/index.ts'
import { cellsOf } from '../../runs/commands/matrix/cells.ts'
import { recordedRow } from '../../runs/commands/matrix/recorded-table.ts'
import { parsePlan } from '../../runs/engine/plan/plan.ts'
import { algorithmNamed } from '../../runs/engine/plan/resolve.ts'
import { run } from '../../runs/engine/runner/runner.ts'
import { locksim } from '../support/helpers/on-a-page.ts'

interface JsonCell {
  readonly algorithm: string
  readonly guarantee: string
  readonly fault: string
  readonly verdict: string
  readonly runs: number
  readonly violated: number
  readonly byRecordedSeed: boolean
  readonly hash: string | null
  readonly plan: unknown
}

const matrix = (words: string) => locksim(`matrix ${words} --workers 1`)
const cellsIn = async (words: string): Promise<readonly JsonCell[]> =>
  (JSON.parse((await matrix(`${words} --json`)).out) as { cells: JsonCell[] }).cells
const effectIn = async (words: string): Promise<JsonCell | undefined> =>
  (await cellsIn(words)).find(({ guarantee }) => guarantee === 'exclusion/effect')
const oneLine = (text: string): string => text.replace(/\s+/g, ' ')

/** Few of the 3,000 runs of the table violate exclusion/effect here, and none of the first. */
const RARE = 'zk-sequential --under partition --seeds 3'
const rareSeed = recordedRow(algorithmNamed('zk-sequential'))?.campaigns.find(
  ({ fault }) => fault.name === 'partition',
)?.result?.guarantees['exclusion/effect']?.smallest?.seed

describe('a matrix of built-in locks', () => {
  it('has every violation of the recorded table, with one run for each cell', async () => {
    const violatedIn = (
      cells: readonly Pick<JsonCell, 'algorithm' | 'guarantee' | 'fault' | 'verdict'>[],
    ) =>
      cells
        .filter(({ verdict }) => verdict === 'violated')
        .map(({ algorithm, guarantee, fault }) => `${algorithm} ${guarantee} ${fault}`)
    const recorded = violatedIn(recordedRows().flatMap(cellsOf))
    expect(recorded.length).toBeGreaterThan(1_000)
    expect(violatedIn(await cellsIn('--seeds 1'))).toEqual(recorded)
  })

  it('shows a rare violation in its table, its conclusion and its exit code, whatever the first seed', async () => {
    const { code, out } = await matrix(
      'redlock zk-sequential --under partition --under server-loss --seeds 2 --seed 50000',
    )
    expect(out).toMatch(/^redlock +✓ +✗$/m)
    expect(out).toMatch(/^zk-sequential +✗ +✓$/m)
    expect(out).toMatch(/^✗ +redlock +two clients at once under server-loss$/m)
    expect(oneLine(out)).toContain(
      '2 runs for each lock and fault class, plus the seeds that are known to fail',
    )
    expect(code).toBe(1)
  })

  it('says that a recorded seed found it, and prints a command that repeats it', async () => {
    const { out } = await matrix(RARE)
    expect(out.replaceAll(/\s+/g, ' ')).toContain(
      'exclusion/effect: too rare for 3 runs, but this seed shows it:',
    )
    expect(oneLine(out)).toContain('plus the seeds that are known to fail')
    const repeat = /npx locksim (run .*)/.exec(out)?.[1] ?? ''
    expect((await locksim(repeat)).out).toMatch(
      /^✗ mutual exclusion +violated.*two clients’ reads and writes\s+interleaved/,
    )
  })

  it('says the same in Markdown', async () => {
    const { out } = await matrix(`${RARE} --format markdown`)
    expect(out).toMatch(/^\| \**exclusion\/effect\** \| ✗ recorded seed \|$/m)
    expect(out).toContain('plus the seeds that are known to fail')
    expect(out).toContain(`run zk-sequential --under partition --seed ${rareSeed}`)
  })

  it('does not count a recorded seed among its runs, and gives its plan', async () => {
    const cell = await effectIn(RARE)
    expect(cell).toMatchObject({ verdict: 'violated', runs: 3, violated: 0, byRecordedSeed: true })
    expect(run(parsePlan(cell?.plan)).hash).toBe(cell?.hash)
  })

  it('counts a recorded seed once if it is one of the seeds that were asked for', async () => {
    expect(
      await effectIn(`zk-sequential --under partition --seeds 1 --seed ${rareSeed}`),
    ).toMatchObject({ verdict: 'violated', runs: 1, violated: 1, byRecordedSeed: false })
  })

  it('runs the recorded seeds with other settings too, and so shows whether they help', async () => {
    expect(await effectIn(`${RARE} --fencing all`)).toMatchObject({ verdict: 'held', plan: null })
    expect(await effectIn(`${RARE} --fencing off`)).toMatchObject({ verdict: 'violated' })
  })

  it('does not mention recorded seeds if the table has none for its cells', async () => {
    expect((await matrix('redlock --under none --seeds 1')).out).not.toContain('recorded')
  })
})

it('the runs that `npm run table` records do not depend on the table', async () => {
  const rows = await runMatrix({
    algorithms: [algorithmNamed('zk-sequential')],
    faultClasses: [faultClassNamed('partition')],
    seeds: 3,
    firstSeed: 0,
    workers: 1,
  })
  const cell = rows.flatMap(cellsOf).find(({ guarantee }) => guarantee === 'exclusion/effect')
  expect(cell?.verdict).toBe('held')
})
