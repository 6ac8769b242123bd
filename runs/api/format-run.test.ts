/** A run as text, as the command line prints it: from the result alone, or from recorded events. */

import { describe, expect, it } from 'vitest'
import type { TraceEvent } from '#sim'
import { randomChoice } from '#sim'
import { InputError } from '../engine/plan/errors.ts'
import { parsePlan } from '../engine/plan/plan.ts'
import { run } from '../engine/runner/runner.ts'
import { formatRun } from './format-run.ts'

const plan = parsePlan({
  format: 'locksim-plan/1',
  algorithm: 'redlock',
  seed: 3,
  faults: [
    { kind: 'pause', node: 'client-1', at: { node: 'client-1', event: 'granted' }, forMs: 15_000 },
  ],
})

describe('formatRun', () => {
  it('prints the same from the result of a run as from its events', () => {
    const events: TraceEvent[] = []
    const result = run(plan, { record: (event) => events.push(event) })
    const told = formatRun(result)
    expect(told).toMatch(/^~ redlock violates mutual exclusion: /m)
    expect(told).toContain('▶ client-1 is paused for 15 s')
    expect(told).toMatch(/\nagain: npx locksim run redlock --plan '\{.*"seed":3.*\}'\n$/)
    expect(formatRun(result, { events })).toBe(told)
  })

  it('fits the width of the page, and uses ASCII only if asked to', () => {
    const told = formatRun(run(plan), { columns: 100, ascii: true })
    const lines = told.split('\n').filter((line) => !line.startsWith('again: '))
    expect(Math.max(...lines.map((line) => line.length))).toBeGreaterThan(80)
    expect(Math.max(...lines.map((line) => line.length))).toBeLessThanOrEqual(100)
    expect(told).not.toMatch(/[✓✗│█▶]/)
  })

  it('draws the run if asked to', () => {
    const told = formatRun(run(plan), { timeline: true, ascii: true })
    expect(told).toMatch(/^client-1 .*# paused 15 s #.*: still believes it :::/m)
    expect(told).toMatch(/\nagain: npx locksim run redlock --plan /)
  })

  it('does not print another run than the one it was given', () => {
    const events: TraceEvent[] = []
    const options = { choice: randomChoice(99), record: (event: TraceEvent) => events.push(event) }
    const result = run(plan, options)
    expect(() => formatRun(result)).toThrow(InputError)
    expect(formatRun(result, { events, full: true })).toContain(`hash ${result.hash}`)
  })
})
