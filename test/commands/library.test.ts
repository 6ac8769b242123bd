/** The library: its exports, and traces of a lock that is not built-in. */

import * as library from 'locksim'
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { describe, expect, it } from 'vitest'
import { myLock } from '../examples/my-lock.ts'
import { exportedNames, OLD_NAMES } from '../project/reference/exports-page.ts'

describe('the library', () => {
  it('exports only names that the page of the exports explains', () => {
    const names = Object.keys(library).filter((name) => !OLD_NAMES.includes(name))
    expect(names.filter((name) => !exportedNames.includes(name))).toEqual([])
  })

  it('saves a trace of a lock that is not built-in, checks it and replays it', () => {
    const { judgeTrace, openTrace, parsePlan, readTrace, replay, run } = library
    const folder = mkdtempSync(join(tmpdir(), 'locksim-library-'))
    try {
      const path = join(folder, 'trace.jsonl')
      const plan = parsePlan({ format: 'locksim-plan/1', algorithm: myLock.name, seed: 8 })
      const writer = openTrace(path, plan, myLock)
      const result = run(plan, { algorithm: myLock, record: (event) => writer.event(event) })
      writer.end(result)
      const trace = readTrace(path)
      expect(judgeTrace(trace).verdicts).toEqual(result.verdicts)
      const [first] = library.lockCheckers
      if (first === undefined) throw new Error('there are judges')
      expect(judgeTrace(trace, [first]).verdicts).toEqual([result.verdicts[0]])
      expect(replay(path, { algorithm: myLock }).difference).toBeUndefined()
    } finally {
      rmSync(folder, { recursive: true, force: true })
    }
  })
})
