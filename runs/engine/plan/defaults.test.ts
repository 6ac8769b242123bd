/** More clients or rounds than a plan was made for get more time and more events. */

import { describe, expect, it } from 'vitest'
import { DEFAULTS, withMoreWork } from './defaults.ts'

const drawn = { ...DEFAULTS, clients: 3, rounds: 2, horizonMs: 50_000, eventsMax: 2_500 }

describe('withMoreWork', () => {
  it('leaves the limits as they are for as many clients and rounds, or fewer', () => {
    expect(withMoreWork(drawn, {})).toEqual(drawn)
    expect(withMoreWork(drawn, { clients: 3, rounds: 1 })).toEqual({ ...drawn, rounds: 1 })
  })

  it('adds time for each hold', () => {
    const { workMs, thinkMs, retryMs } = drawn.workload
    const limitOf = (clients: number, rounds: number) =>
      withMoreWork(drawn, { clients, rounds }).horizonMs
    expect(limitOf(100, 2)).toBeGreaterThan(
      drawn.horizonMs + 100 * 2 * (workMs + thinkMs + 2 * retryMs),
    )
    expect(limitOf(100, 4) - drawn.horizonMs).toBe(2 * (limitOf(100, 2) - drawn.horizonMs))
    expect(limitOf(3, 200)).toBeGreaterThan(drawn.horizonMs)
  })

  it('rounds the time limit, whatever was drawn', () => {
    const workload = { ...drawn.workload, retryMs: 100 / 3 }
    const { horizonMs } = withMoreWork({ ...drawn, workload }, { clients: 100 })
    expect(Number.isInteger(horizonMs)).toBe(true)
  })

  it('allows a million events, and never fewer than before', () => {
    expect(withMoreWork(drawn, { clients: 4 }).eventsMax).toBeGreaterThan(1_000_000)
    const many = { ...drawn, eventsMax: 5_000_000 }
    expect(withMoreWork(many, { rounds: 3 }).eventsMax).toBe(5_000_000)
  })
})
