import fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { algorithms } from '#algorithms'
import { drawPlan } from '../../../plans/random/draw.ts'
import { parsePlan } from '../../../engine/plan/plan.ts'
import { sparsePlan } from '../../../engine/plan/sparse.ts'
import type { PlanInput } from '../../../api/core.ts'
import {
  delayedTo,
  delayOf,
  draggedFault,
  roundedDrag,
  toTick,
  withAddedFault,
  withoutFault,
} from './edit-plan.ts'

const TICK = 1 / 8

/** Plans with faults of all kinds, as `fuzz` draws them. */
const plans = fc
  .record({ lock: fc.constantFrom(...algorithms), seed: fc.nat(100_000) })
  .map(({ lock, seed }) => sparsePlan(drawPlan(lock, seed)))
  .filter(({ faults = [] }) => faults.length > 0)
  // The page writes a delay of 0 as none.
  .map(({ faults = [], ...plan }) => ({
    ...plan,
    faults: faults.map((fault) => ({ ...fault, at: delayedTo(fault.at, delayOf(fault.at)) })),
  }))

const edges = fc.constantFrom('start' as const, 'end' as const)
const moves = fc.integer({ min: -400_000, max: 400_000 }).map((ticks) => ticks * TICK)

/** A plan, one of its faults, and an end of it. */
const drags = fc
  .tuple(plans, fc.nat(), edges)
  .map(([plan, index, edge]) => ({ plan, edge, fault: index % (plan.faults?.length ?? 1) }))

const movedBy = (plan: PlanInput, fault: number, edge: 'start' | 'end', byMs: number): PlanInput =>
  draggedFault(plan, { fault, edge, fromMs: 100_000, toMs: 100_000 + byMs })

const valueOf = (plan: PlanInput, fault: number, edge: 'start' | 'end'): number => {
  const one = plan.faults?.[fault] as NonNullable<PlanInput['faults']>[number]
  if (edge === 'start') return delayOf(one.at)
  return (one as { readonly forMs?: number }).forMs ?? 0
}

describe('dragging a fault', () => {
  it('gives a valid plan, however far it is dragged', () => {
    fc.assert(
      fc.property(drags, fc.double(), fc.double(), ({ plan, fault, edge }, fromMs, toMs) => {
        const changed = draggedFault(plan, { fault, edge, fromMs, toMs })
        expect(parsePlan(changed).faults).toHaveLength(plan.faults?.length ?? 0)
        expect(valueOf(changed, fault, edge)).toBeGreaterThanOrEqual(0)
      }),
    )
  })

  it('by seconds gives round numbers, and by less than 10 ms exact ones', () => {
    const lengthAfter = (byMs: number): number => {
      const drag = { fault: 0, edge: 'end' as const, fromMs: 15_504.375, isOver: true }
      return roundedDrag({ ...drag, toMs: drag.fromMs + byMs }).toMs - drag.fromMs
    }
    expect([-3_277.625, 42.25, 1.125].map(lengthAfter)).toEqual([-3_280, 42, 1.125])
  })

  it('there and back gives the same plan, unless it reached the start', () => {
    fc.assert(
      fc.property(drags, moves, ({ plan, fault, edge }, byMs) => {
        fc.pre(valueOf(plan, fault, edge) + byMs >= TICK)
        const back = movedBy(movedBy(plan, fault, edge, byMs), fault, edge, -byMs)
        expect(parsePlan(back)).toEqual(parsePlan(plan))
      }),
    )
  })

  it('in two parts does the same as at once', () => {
    fc.assert(
      fc.property(drags, moves, moves, ({ plan, fault, edge }, one, other) => {
        fc.pre(valueOf(plan, fault, edge) + Math.min(one, one + other) >= TICK)
        expect(movedBy(movedBy(plan, fault, edge, one), fault, edge, other)).toEqual(
          movedBy(plan, fault, edge, one + other),
        )
      }),
    )
  })

  it('moves a fault that is aimed at an event by its delay, and one at a time by its time', () => {
    const pause = { kind: 'pause', node: 'client-1', forMs: 50 } as const
    const plan: PlanInput = {
      format: 'locksim-plan/1',
      algorithm: 'redlock',
      faults: [
        { ...pause, at: { node: 'client-1', event: 'granted', afterMs: 5 } },
        { ...pause, at: 7 },
      ],
    }
    const at = (byMs: number) =>
      [0, 1].map((fault) => movedBy(plan, fault, 'start', byMs).faults?.[fault]?.at)
    expect(at(2.1)).toEqual([{ node: 'client-1', event: 'granted', afterMs: 7.125 }, 9.125])
    expect(at(-99)).toEqual([{ node: 'client-1', event: 'granted' }, 0])
    expect(valueOf(movedBy(plan, 0, 'end', -99), 0, 'end')).toBe(TICK)
  })
})

describe('adding and removing a fault', () => {
  it('cancel each other', () => {
    fc.assert(
      fc.property(plans, (plan) => {
        const fault = { kind: 'crash', node: 'client-1', at: 5 } as const
        const more = withAddedFault(plan, fault)
        expect(withoutFault(more, (more.faults?.length ?? 0) - 1)).toEqual(plan)
      }),
    )
  })
})

describe('a time', () => {
  it('is a multiple of 1/8 ms that a plan may have, whatever was typed', () => {
    fc.assert(
      fc.property(fc.double(), (ms) => {
        const tick = toTick(ms)
        expect(tick * 8).toBe(Math.round(tick * 8))
        expect(tick).toBeGreaterThanOrEqual(0)
        expect(tick).toBeLessThanOrEqual(1e9)
      }),
    )
  })
})
