/** The time from which on two runs differ. */

import fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import type { TraceEvent } from '#sim'
import { parsePlan, PLAN_FORMAT } from '../../engine/plan/plan.ts'
import { run } from '../../engine/runner/runner.ts'
import { firstDifferenceMs } from './first-difference.ts'

const note = (atMs: number, text = 'here', node = 'client-1'): TraceEvent => ({
  atMs,
  node,
  kind: 'note',
  text,
})

const inOrder = fc
  .array(fc.nat(), { minLength: 1 })
  .map((times) => times.toSorted((one, other) => one - other))

const pausedFor = (forMs: number): readonly TraceEvent[] => {
  const events: TraceEvent[] = []
  const plan = parsePlan({
    format: PLAN_FORMAT,
    algorithm: 'redis-set-px',
    faults: [{ kind: 'pause', node: 'client-1', at: 50, forMs }],
  })
  run(plan, { record: (event) => events.push(event) })
  return events
}

describe('the first difference between two runs', () => {
  it('does not exist between equal runs', () => {
    expect(firstDifferenceMs(pausedFor(500), pausedFor(500))).toBeUndefined()
    expect(firstDifferenceMs([], [])).toBeUndefined()
  })

  it('is the end of the shorter pause, not the announcement of how long it takes', () => {
    expect(firstDifferenceMs(pausedFor(500), pausedFor(700))).toBe(550)
    expect(firstDifferenceMs(pausedFor(700), pausedFor(500))).toBe(550)
  })

  it('is the time of the first changed fact, or of the first that only one run has', () => {
    fc.assert(
      fc.property(inOrder, fc.nat(), (times, where) => {
        const events = times.map((atMs) => note(atMs))
        const index = where % events.length
        const atMs = times[index] as number
        expect(firstDifferenceMs(events, events.with(index, note(atMs, 'there')))).toBe(atMs)
        expect(firstDifferenceMs(events, [...events, note(2 ** 32)])).toBe(2 ** 32)
      }),
    )
  })

  it('is not the order of facts at one instant, a message or a clock reading', () => {
    const [one, other] = [note(5, 'one'), note(5, 'other', 'client-2')]
    const read: TraceEvent = { atMs: 1, node: 'a', kind: 'clock-read', clock: 'wall', valueMs: 1 }
    expect(firstDifferenceMs([one, other], [read, other, { ...one, wallMs: 7 }])).toBeUndefined()
  })
})
