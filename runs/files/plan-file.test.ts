/** Plan files, and plans as JSON text. */

import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, describe, expect, it } from 'vitest'
import { parsePlan } from '../engine/plan/plan.ts'
import { readPlan, writePlan } from './plan-file.ts'

const folder = mkdtempSync(join(tmpdir(), 'locksim-plans-'))
afterAll(() => rmSync(folder, { recursive: true, force: true }))

const plan = parsePlan({ format: 'locksim-plan/1', algorithm: 'redlock', seed: 5 })

describe('a plan', () => {
  it('is read from its file as it was written', () => {
    const path = join(folder, 'plan.json')
    writePlan(path, plan)
    expect(readPlan(path)).toEqual(plan)
  })

  it('is read from JSON text in place of a path', () => {
    expect(readPlan(' {"format":"locksim-plan/1","algorithm":"redlock","seed":5}')).toEqual(plan)
  })

  it('that is invalid is refused without quoting its whole text', () => {
    expect(() => readPlan('{"format":')).toThrow(
      /^the plan, line 1, column 11: not valid JSON: the rest is missing$/,
    )
    expect(() => readPlan('{"format":"locksim-plan/1"}')).toThrow('algorithm: is missing')
    expect(() => readPlan(join(folder, 'none.json'))).toThrow('none.json')
  })
})
