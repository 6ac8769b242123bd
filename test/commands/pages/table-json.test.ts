/** The data of the web table say the same as the recorded results. */

import { describe, expect, it } from 'vitest'
import { algorithms } from '#algorithms'
import { recordedRows } from '../../../docs/generate/records.ts'
import { drawPlan } from '../../../runs/plans/random/draw.ts'
import { algorithmNamed } from '../../../runs/engine/plan/resolve.ts'
import { run } from '../../../runs/engine/runner/runner.ts'
import { tableJson } from '../../../docs/generate/table-json.ts'

const table = tableJson(recordedRows())
const locks = table.families.flatMap((family) => family.locks)
const classes = locks.flatMap(({ name, violations }) =>
  violations.map((one) => ({ ...one, lock: name })),
)

describe('the data of the table', () => {
  it('have every lock once', () => {
    expect(locks.map(({ name }) => name).toSorted()).toEqual(
      algorithms.map(({ name }) => name).toSorted(),
    )
  })

  it('have a word for each column, or the reason why a lock has no row', () => {
    const cellsOf = (lock: string) => locks.find(({ name }) => name === lock)?.cells
    expect(cellsOf('db-insert')).toMatchObject(
      'ok stuck ok stuck UNSAFE stuck UNSAFE ok'.split(' ').map((word) => ({ word })),
    )
    expect(cellsOf('shedlock')).toBe('it is a scheduler')
  })

  it('name a violation that decides first', () => {
    const deciding = classes.filter(({ violated }) => violated.some(({ decides }) => decides))
    expect(deciding.length).toBeGreaterThan(100)
    for (const { violated } of deciding) expect(violated[0]?.decides).toBe(true)
  })

  it('name a run that violates the guarantee', () => {
    // Every thirtieth: test/answers/models/corpus.long.test.ts repeats all.
    for (const { lock, fault, violated } of classes.filter((_, n) => n % 30 === 0)) {
      const [first] = violated
      const plan = drawPlan(algorithmNamed(lock), first?.seed ?? 0, { under: fault })
      if ('skip' in plan) throw new Error(plan.skip)
      const verdict = run(plan).verdicts.find(({ guarantee }) => guarantee === first?.guarantee)
      expect(verdict?.verdict, `${lock} under ${fault}`).toBe('violated')
    }
  })
})
