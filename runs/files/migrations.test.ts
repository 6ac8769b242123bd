import { mkdtempSync, readdirSync, readFileSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { describe, expect, it } from 'vitest'
import { InputError } from '../engine/plan/errors.ts'
import { algorithmNamed } from '../engine/plan/resolve.ts'
import { resolvePlan } from '../engine/run/resolve-plan.ts'
import { setupOf } from '../engine/run/setup.ts'
import { readCounterexample } from './counterexample-file.ts'
import { judgeTrace } from './judge-trace.ts'
import { upToDate } from './migrations.ts'
import { readVerdicts } from './record-file.ts'
import { readTrace } from './trace-file.ts'

const SAVED = join(import.meta.dirname, '../../test/released/7df8c2d/project')
const COUNTEREXAMPLES = join(SAVED, 'counterexamples')

describe('what release 7df8c2d saved', () => {
  it('has the guarantee that it called a promise, in each counterexample', () => {
    const files = readdirSync(COUNTEREXAMPLES).filter((name) => name !== 'verdicts.json')
    expect(files).toHaveLength(5)
    for (const name of files) {
      const {
        promise,
        format: _format,
        ...saved
      } = JSON.parse(readFileSync(join(COUNTEREXAMPLES, name), 'utf8')) as Record<string, unknown>
      expect(readCounterexample(join(COUNTEREXAMPLES, name))).toMatchObject({
        ...saved,
        format: 'locksim-counterexample/2',
        guarantee: promise,
      })
    }
  })

  it('has the verdicts of each lock in its one file for all', () => {
    const [first, ...others] = readVerdicts(join(COUNTEREXAMPLES, 'verdicts.json'))
    expect(others).toEqual([])
    expect(first).toMatchObject({
      algorithm: 'redis-set-px',
      verdicts: { locksim: '0.1.0', runs: 200, guarantees: { 'lost-update': 'violated' } },
    })
  })

  it('has all events of its traces, the description of the lock, and the word "untested"', () => {
    const path = join(SAVED, 'traces/gc-pause.jsonl')
    const trace = readTrace(path)
    expect(trace.events).toHaveLength(readFileSync(path, 'utf8').trim().split('\n').length - 2)
    expect(trace).toMatchObject(setupOf(resolvePlan(trace.plan, algorithmNamed('redlock'))))
    expect(trace.end.verdicts).toContainEqual({
      guarantee: 'starvation',
      verdict: 'untested',
      evidence: 'nobody waited while another got the lock',
    })
    const judged = judgeTrace(trace).verdicts.find(({ verdict }) => verdict === 'violated')
    expect(judged?.witness?.events.length).toBeGreaterThan(1)
  })
})

it('a document of a newer version is refused with the advice to update', () => {
  const newer = { format: 'locksim-record/9' }
  expect(() => upToDate('redlock.json', newer, 'locksim-record/1')).toThrow(
    new InputError(
      'redlock.json: written by a newer version of locksim (locksim-record/9; this version reads locksim-record/1 and older ones). Update locksim to read it',
    ),
  )
})

it.each([
  '{"format":"locksim-verdicts/1","locks":[null]}',
  '{"format":"locksim-verdicts/1","locks":["redlock"]}',
  '{"format":"locksim-verdicts/1","locks":[{"algorithm":"redlock","promises":7}]}',
])('damaged verdicts of an earlier release are refused by the name of the file: %s', (text) => {
  const path = join(mkdtempSync(join(tmpdir(), 'locksim-migrations-')), 'verdicts.json')
  writeFileSync(path, text)
  expect(() => readVerdicts(path)).toThrow(InputError)
  expect(() => readVerdicts(path)).toThrow(path)
})
