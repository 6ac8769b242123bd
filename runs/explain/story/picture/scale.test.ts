/** Folded time keeps the order of events, and can be read in both directions. */

import fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { foldedScale } from './scale.ts'

const eighths = (max: number) => fc.integer({ min: 0, max: max * 8 }).map((count) => count / 8)

const drawn = fc.record({
  anchors: fc.array(fc.record({ atMs: eighths(200_000), hasSign: fc.boolean() }), {
    maxLength: 200,
  }),
  lengthMs: eighths(200_000).map((ms) => ms + 1),
  fromMs: eighths(100_000),
  width: fc.integer({ min: 200, max: 2_000 }),
})

const scaleOf = ({
  anchors,
  fromMs,
  lengthMs,
  width,
}: typeof drawn extends fc.Arbitrary<infer One> ? One : never) =>
  foldedScale(anchors, { fromMs, toMs: fromMs + lengthMs, left: 100, right: 100 + width })

describe('folded time', () => {
  it('never puts a later moment before an earlier one, nor outside of the axis', () => {
    fc.assert(
      fc.property(drawn, eighths(300_000), eighths(300_000), (input, one, other) => {
        const { x } = scaleOf(input)
        const [first, second] = [Math.min(one, other), Math.max(one, other)]
        expect(x(first)).toBeLessThanOrEqual(x(second))
        expect(x(first)).toBeGreaterThanOrEqual(100)
        expect(x(second)).toBeLessThanOrEqual(100 + input.width + 1e-6)
      }),
    )
  })

  it('finds the time of a place again', () => {
    fc.assert(
      fc.property(drawn, fc.double({ min: 0, max: 1, noNaN: true }), (input, part) => {
        const { x, timeAt } = scaleOf(input)
        const place = 100 + part * input.width
        expect(x(timeAt(place))).toBeCloseTo(place, 3)
      }),
    )
  })

  it('gives a longer gap more room', () => {
    const anchors = [100, 1_100, 11_100].map((atMs) => ({ atMs, hasSign: false }))
    const { x } = foldedScale(anchors, { fromMs: 0, toMs: 11_100, left: 0, right: 1_000 })
    expect(x(11_100) - x(1_100)).toBeGreaterThan(x(1_100) - x(100))
    // Ten times as long, but not ten times as wide.
    expect(x(11_100) - x(1_100)).toBeLessThan(3 * (x(1_100) - x(100)))
  })

  it('keeps a distance between two signs that are almost at the same time', () => {
    const at = (hasSign: boolean) =>
      foldedScale(
        [5_000, 5_001].map((atMs) => ({ atMs, hasSign })),
        { fromMs: 0, toMs: 10_000, left: 0, right: 1_000 },
      )
    expect(at(true).x(5_001) - at(true).x(5_000)).toBeGreaterThan(25)
    expect(at(false).x(5_001) - at(false).x(5_000)).toBeLessThan(10)
  })
})
