/** The clock below a lane shows what the node itself saw. */

import { expect, it } from 'vitest'
import { algorithms } from '#algorithms'
import type { TraceEvent } from '#sim'
import { drawPlan } from '../../../plans/random/draw.ts'
import { pictureOf } from '../../../commands/play/run-page.ts'
import { run } from '../../../engine/runner/runner.ts'
import { wallClockAt } from './own-clock.tsx'

const CLASSES = ['clock-jump', 'clock-drift', 'client-clock-skew'] as const

it.each(CLASSES)('agrees with the trace under %s', (under) => {
  let compared = 0
  for (const algorithm of algorithms.slice(0, 20)) {
    const plan = drawPlan(algorithm, 3, { under })
    if ('skip' in plan) continue
    const events: TraceEvent[] = []
    const { algorithm: _algorithm, ...result } = run(plan, {
      record: (event) => events.push(event),
    })
    const picture = pictureOf({ ...result, events })
    for (const { node, atMs, wallMs, kind } of events) {
      // At a change itself, the event has the time before it.
      if (wallMs === undefined || kind === 'clock-changed' || kind === 'fault-began') continue
      compared++
      expect(Math.abs(wallClockAt(picture, node, atMs) - wallMs)).toBeLessThan(1)
    }
  }
  expect(compared).toBeGreaterThan(100)
})
