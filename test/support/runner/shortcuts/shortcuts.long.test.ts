/** A shortcut gives the result of the work that it saves, and is not taken if anything that matters is different. */

import { mkdtempSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { beforeEach, describe, expect, it, vi } from 'vitest'
import type { AnyAlgorithm } from '#algorithms'
import { Runner } from '../../../../runs/engine/runner/runner.ts'
import type { SearchDeadline } from '../../../../runs/engine/runner/runner.ts'
import { examine } from '../../../../runs/explain/examine/examine.ts'
import type { ExamineOptions } from '../../../../runs/explain/examine/examined.ts'
import { loadAlgorithms } from '../../../../runs/user-code/load/load-locks.ts'
import { lockNamed } from '../../../answers/answer-of.ts'
import { original, whileEdited, withRoundTrip } from '../../helpers/edited-locks.ts'
import { CARELESS } from '../../helpers/lock-source.ts'
import { keyLock, realModule } from '../../helpers/real-module.ts'
import { setShortcuts } from './shortcuts.ts'

const FIRST_LEVEL: ExamineOptions = { effort: 0, faults: ['pause'] }

/** The result of a search, and how many runs it has really made. */
const searched = (lock: AnyAlgorithm, options = FIRST_LEVEL, deadline?: SearchDeadline) => {
  const counter = vi.spyOn(
    globalThis as unknown as { locksimCountEvents(): void },
    'locksimCountEvents',
  )
  const result = examine(new Runner(lock, { deadline }), options)
  const runs = counter.mock.calls.length
  counter.mockRestore()
  return { result, runs }
}

describe('a search', () => {
  beforeEach(() => setShortcuts({ results: mkdtempSync(join(tmpdir(), 'remembered-')) }))

  const loaded = async (helper = '') => {
    const files = { 'lock.mjs': `import './helper.mjs'\n${CARELESS}`, 'helper.mjs': helper }
    return (await loadAlgorithms([realModule(files)]))[0] as AnyAlgorithm
  }

  it('is remembered for the same files in another folder, and names that folder', async () => {
    const [first, second] = [await loaded(), await loaded()]
    expect(searched(first).result.defects).not.toEqual([])
    const again = searched(second, { ...FIRST_LEVEL, parameters: {}, endsAtDefect: false })
    setShortcuts({})
    expect(again).toEqual({ result: searched(second).result, runs: 0 })
  })

  it('is made again after an edit of any file, with other options, and under a time limit', async () => {
    const lock = await loaded()
    searched(lock)
    for (const { runs } of [
      searched(await loaded('// edited')),
      searched(lock, { ...FIRST_LEVEL, faults: ['crash'] }),
      searched(lock, FIRST_LEVEL, { hasPassed: () => false, isFinite: true }),
    ])
      expect(runs).toBeGreaterThan(0)
  })

  it('is not remembered if it was interrupted', async () => {
    const lock = await loaded()
    let asked = 0
    searched(lock, FIRST_LEVEL, { hasPassed: () => ++asked > 3, isFinite: false })
    expect(searched(lock).result.whyIncomplete).toBeUndefined()
  })

  it('of a built-in lock is not taken for that of a changed one with its name', async () => {
    searched(original)
    expect(searched(original).runs).toBe(0)
    expect(searched({ ...original }).runs).toBeGreaterThan(0)
    expect((await whileEdited(withRoundTrip, () => searched(withRoundTrip))).runs).toBeGreaterThan(
      0,
    )
  })
})

describe('a sample of the quiet runs', () => {
  const OPTIONS = { effort: 0 }

  it('gives the result of all runs with fewer of them', async () => {
    const lock = await lockNamed('renewing.sim.mjs')
    setShortcuts({})
    const whole = searched(lock, OPTIONS)
    setShortcuts({ isSampled: true })
    const sampled = searched(lock, OPTIONS)
    // A run that was left out is not counted for a verdict or a fault.
    const counts = { verdicts: expect.any(Object), tookEffect: expect.any(Object) }
    expect(sampled.result).toEqual({ ...whole.result, ...counts })
    expect(sampled.runs, 'run `npm run quiet-runs`').toBeLessThan(whole.runs)
  })

  it('has every run of a lock that is not saved', async () => {
    const [lock] = (await loadAlgorithms([realModule({ 'a.sim.ts': keyLock('// new') })])) as [
      AnyAlgorithm,
    ]
    setShortcuts({})
    // The first search of a lock also measures it.
    searched(lock)
    const whole = searched(lock)
    setShortcuts({ isSampled: true })
    expect(searched(lock)).toEqual(whole)
  })
})
