/** The data of the web table say the same as the recorded results. */

import { describe, expect, it } from 'vitest'
import { algorithms } from '#algorithms'
import { recordedRows } from '../../../docs/generate/records.ts'
import { drawPlan } from '../../../runs/plans/random/draw.ts'
import { algorithmNamed } from '../../../runs/engine/plan/resolve.ts'
import { run } from '../../../runs/engine/run/run-plan.ts'
import { tableJson } from '../../../docs/generate/table-json.ts'

const table = tableJson(recordedRows())
const locks = table.families.flatMap((family) => family.locks)
const cells = locks.flatMap(({ name, cells: own }) =>
  own.map((cell, index) => ({ ...cell, lock: name, under: table.classes[index]?.name ?? '' })),
)

describe('the data of the table', () => {
  it('have every lock once', () => {
    expect(locks.map(({ name }) => name).toSorted()).toEqual(
      algorithms.map(({ name }) => name).toSorted(),
    )
  })

  it('show a violation that decides as ✗ or ⊘, and name it first', () => {
    const deciding = cells.filter(({ violated }) => violated.some(({ decides }) => decides))
    expect(deciding.length).toBeGreaterThan(100)
    for (const { sign, violated } of deciding) {
      expect(sign).toMatch(/^[✗⊘]+$/)
      expect(violated[0]?.decides).toBe(true)
    }
  })

  it('show ✓ only where no violation was recorded', () => {
    const held = cells.filter(({ sign }) => sign === '✓')
    expect(held.length).toBeGreaterThan(100)
    expect(held.flatMap(({ violated }) => violated)).toEqual([])
  })

  it('name a run that violates the guarantee', () => {
    // Every thirtieth: test/answers/models/corpus.long.test.ts repeats all.
    const some = cells.filter(({ violated }) => violated.length > 0).filter((_, n) => n % 30 === 0)
    for (const { lock, under, violated } of some) {
      const [first] = violated
      const plan = drawPlan(algorithmNamed(lock), first?.seed ?? 0, { under })
      if ('skip' in plan) throw new Error(plan.skip)
      const verdict = run(plan).verdicts.find(({ guarantee }) => guarantee === first?.guarantee)
      expect(verdict?.verdict, `${lock} under ${under}`).toBe('violated')
    }
  })
})
