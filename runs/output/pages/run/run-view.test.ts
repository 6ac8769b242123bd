/** What the keys, the wheel and the address of a page do, without a browser. */

import fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { playRun } from '../../../commands/play/play-run.ts'
import { algorithmNamed } from '../../../engine/plan/resolve.ts'
import { planScenario, scenarioNamed } from '../../../plans/scenarios/index.ts'
import { foldedScale } from '../../../explain/story/picture/scale.ts'
import { eventsFound } from './event-list.tsx'
import { moved, zoomedAround } from './gestures.ts'
import { nextKeyStep } from './keys.ts'
import { choicesIn, hashOf, wholeRun, zoomed, zoomedAt } from './state.ts'

const redlock = algorithmNamed('redlock')
const plan = planScenario(scenarioNamed('gc-pause'), redlock, 42)
if ('skip' in plan) throw new Error(plan.skip)
const { picture, sequence } = playRun({ plan })
const { endMs } = picture

const time = fc.double({ min: 0, max: endMs, noNaN: true })

describe('the address of a page', () => {
  it('gives the same choices back', () => {
    const flag = fc.boolean()
    const step = fc.option(fc.nat(sequence.steps.length - 1), { nil: undefined })
    fc.assert(
      fc.property(time, time, flag, flag, step, (one, other, clocks, compare, index) => {
        const choices = zoomed(
          { ...wholeRun(), clocks, compare, step: index },
          Math.min(one, other),
          Math.max(one, other),
          endMs,
        )
        const again = choicesIn(hashOf(choices, picture), picture, sequence)
        expect(again).toEqual({
          ...choices,
          fromMs: expect.closeTo(choices.fromMs, 2),
          toMs: expect.closeTo(choices.toMs, 2),
        })
      }),
    )
  })

  it.each(['clocks', 'compare'] as const)('may say no more than #%s', (name) => {
    const choices = choicesIn(`#${name}`, picture, sequence)
    expect(choices).toEqual({ ...wholeRun(), [name]: true })
    expect(hashOf(choices, picture)).toBe(`#${name}`)
  })

  it('still opens at the sentence that a link of an earlier release names', () => {
    const event = picture.moments.findIndex(({ text }) => text.includes('gets the lock too'))
    const { step = -1 } = choicesIn(`#event=${event + 1}&messages`, picture, sequence)
    expect(sequence.steps[step]?.text).toBe(picture.moments[event]?.text)
  })

  it('is never an error, whatever it says', () => {
    fc.assert(
      fc.property(fc.string(), fc.string(), fc.string(), (event, from, to) => {
        const hash = `#${new URLSearchParams({ event, step: to, from, to }).toString()}`
        const choices = choicesIn(hash, picture, sequence)
        expect(choices.fromMs).toBeLessThan(choices.toMs)
        expect(choices.step === undefined || choices.step in sequence.steps).toBe(true)
      }),
    )
  })
})

describe('the arrow keys with Shift', () => {
  it('go to the nearest sentence in their direction, and stay at the last one', () => {
    expect([0, 2, 3, 9].map((step) => nextKeyStep([2, 5], step, 1))).toEqual([2, 5, 5, 5])
    expect([0, 2, 3, 9].map((step) => nextKeyStep([2, 5], step, -1))).toEqual([2, 2, 2, 5])
  })
})

describe('zooming', () => {
  const window = { fromMs: 0, toMs: endMs }
  const axis = { left: 100, right: 1_100 }
  const scale = foldedScale(
    picture.moments.map(({ atMs }) => ({ atMs, hasSign: false })),
    { ...window, ...axis },
  )
  const place = fc.integer({ min: axis.left, max: axis.right })

  it('in keeps the time below the pointer in view, in a shorter window', () => {
    fc.assert(
      fc.property(place, fc.double({ min: 0.5, max: 0.95, noNaN: true }), (x, factor) => {
        const closer = zoomedAround({ scale, ...axis, window }, x, factor)
        const pointed = scale.timeAt(x)
        expect(closer.toMs - closer.fromMs).toBeLessThan(endMs)
        expect(closer.fromMs).toBeLessThanOrEqual(pointed + 1e-6)
        expect(closer.toMs).toBeGreaterThanOrEqual(pointed - 1e-6)
      }),
    )
  })

  it('with the keys keeps the chosen step in view', () => {
    fc.assert(
      fc.property(time, fc.array(fc.constantFrom(0.5, 2)), (atMs, factors) => {
        const { fromMs, toMs } = factors.reduce(
          (now, factor) => zoomedAt(now, atMs, factor, endMs),
          wholeRun(),
        )
        expect(fromMs).toBeLessThanOrEqual(atMs + 1e-6)
        expect(toMs).toBeGreaterThanOrEqual(atMs - 1e-6)
      }),
    )
  })

  it('does not move the window out of the run', () => {
    fc.assert(
      fc.property(time, time, fc.double({ min: -5, max: 5, noNaN: true }), (one, other, part) => {
        const before = { fromMs: Math.min(one, other), toMs: Math.max(one, other) }
        const after = moved(before, part, endMs)
        expect(after.fromMs).toBeGreaterThanOrEqual(-1e-6)
        expect(after.toMs).toBeLessThanOrEqual(endMs + 1e-6)
        expect(after.toMs - after.fromMs).toBeCloseTo(before.toMs - before.fromMs, 6)
      }),
    )
  })
})

describe('the search', () => {
  it('finds events that contain every word, in any order', () => {
    const texts = eventsFound(picture, 'TOO client-2 gets').map(
      (index) => picture.moments[index]?.text,
    )
    expect(texts).toEqual(['client-2 gets the lock too, valid until 20,898 ms'])
    expect(eventsFound(picture, '')).toHaveLength(picture.moments.length)
    expect(eventsFound(picture, 'no such event')).toEqual([])
  })
})
