/** What the keys, the wheel and the address of a page do, without a browser. */

import fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { pictured } from '../../../../test/support/helpers/pictures.ts'
import { algorithmNamed } from '../../../engine/plan/resolve.ts'
import { planScenario, scenarioNamed } from '../../../plans/scenarios/index.ts'
import { foldedScale } from '../../../explain/story/picture/scale.ts'
import { eventsFound } from './event-list.tsx'
import { moved, zoomedAround } from './gestures.ts'
import { nextEvent } from './keys.ts'
import { choicesIn, hashOf, wholeRun, zoomed } from './state.ts'

const redlock = algorithmNamed('redlock')
const plan = planScenario(scenarioNamed('gc-pause'), redlock, 42)
if ('skip' in plan) throw new Error(plan.skip)
const { picture } = pictured(redlock, plan)
const { endMs } = picture

const time = fc.double({ min: 0, max: endMs, noNaN: true })

describe('the address of a page', () => {
  it('gives the same choices back', () => {
    const flag = fc.boolean()
    const event = fc.option(fc.nat(picture.moments.length - 1), { nil: undefined })
    fc.assert(
      fc.property(
        time,
        time,
        flag,
        flag,
        flag,
        event,
        (one, other, messages, clocks, compare, index) => {
          const choices = zoomed(
            { ...wholeRun(), messages, clocks, compare, event: index },
            Math.min(one, other),
            Math.max(one, other),
            endMs,
          )
          const again = choicesIn(hashOf(choices, picture), picture)
          expect(again).toEqual({
            ...choices,
            fromMs: expect.closeTo(choices.fromMs, 2),
            toMs: expect.closeTo(choices.toMs, 2),
          })
        },
      ),
    )
  })

  it.each(['messages', 'clocks', 'compare'] as const)('may say no more than #%s', (name) => {
    const choices = choicesIn(`#${name}`, picture)
    expect(choices).toEqual({ ...wholeRun(), [name]: true })
    expect(hashOf(choices, picture)).toBe(`#${name}`)
  })

  it('is never an error, whatever it says', () => {
    fc.assert(
      fc.property(fc.string(), fc.string(), fc.string(), (event, from, to) => {
        const hash = `#${new URLSearchParams({ event, from, to }).toString()}`
        const choices = choicesIn(hash, picture)
        expect(choices.fromMs).toBeLessThan(choices.toMs)
        expect(choices.event === undefined || choices.event in picture.moments).toBe(true)
      }),
    )
  })
})

describe('the arrow keys', () => {
  it('visit every sentence once in each direction', () => {
    const main = picture.moments.flatMap(({ isKey }, index) => (isKey ? [index] : []))
    const walk = (key: string, start: number | undefined): readonly number[] => {
      const seen: number[] = []
      let current = start
      for (const _step of main) {
        current = nextEvent(picture, current, key)
        seen.push(current ?? -1)
      }
      return seen
    }
    expect(walk('ArrowRight', undefined)).toEqual(main)
    expect(walk('ArrowLeft', undefined)).toEqual(main.toReversed())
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
