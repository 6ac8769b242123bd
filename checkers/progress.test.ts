/** When the jobs of an operation count as stuck. */

import { describe, expect, it } from 'vitest'
import type { FactEvent } from '#sim'
import { at } from '../test/support/helpers/traces/example.ts'
import { begins, ends, expires, JOB_TIMES, jobRun } from '../test/support/helpers/traces/jobs.ts'
import { judgeEvents } from '../test/support/helpers/traces/judge.ts'
import { progress } from './progress.ts'

const verdictOf = (events: readonly FactEvent[], times = {}) =>
  judgeEvents(progress, jobRun(events).events, { operation: { ...JOB_TIMES, ...times } }).verdict

const fault = (atMs: number, kind: 'fault-began' | 'fault-ended', what: string) =>
  at(atMs, 'client-1', { kind, fault: 0, what, text: '' })
const pause = (forMs: number) => [
  fault(5, 'fault-began', 'pause'),
  fault(5 + forMs, 'fault-ended', 'pause'),
]

const both = [begins(0, 1), begins(1, 2)]
const late = [ends(5_020, 1), ends(5_040, 2)]
const crashed = [begins(0, 1), fault(5, 'fault-began', 'crash')]

describe('without a fault', () => {
  it('is violated if a job never ends', () => {
    expect(verdictOf([...both, ends(20, 1)])).toBe('violated')
  })

  it('holds if the key that expires is no lock, or if the work takes that long', () => {
    expect(verdictOf([...both, expires(3_000, 3_000), ...late])).toBe('held')
    expect(verdictOf([...both, expires(5_001), ...late], { jobMs: 5_020 })).toBe('held')
  })

  it('counts a short pause as no fault, but not a long one', () => {
    expect(verdictOf([...both, ...pause(80), expires(5_001), ...late])).toBe('violated')
    expect(verdictOf([...both, ...pause(2_000), expires(5_001), ...late])).toBe('untested')
  })
})

describe('after a crash', () => {
  const next = (atMs: number, outcome: 'ok' | 'unknown') => [
    ...crashed,
    begins(atMs, 2),
    ends(atMs + 20, 2, outcome),
  ]

  it('demands that the next job returns once every lease is over', () => {
    expect(verdictOf(next(1_000_000, 'ok'))).toBe('held')
    expect(verdictOf(next(1_000_000, 'unknown'))).toBe('violated')
    expect(verdictOf(next(60_000, 'unknown'))).toBe('untested')
  })

  it('lets a job throw that may also do so without a fault, but does not let it hang', () => {
    expect(verdictOf(next(1_000_000, 'unknown'), { secondReturns: false })).toBe('untested')
    expect(verdictOf([...crashed, begins(1_000_000, 2)], { secondReturns: false })).toBe('violated')
  })
})
