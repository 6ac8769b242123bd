/** Time limits: each search ends early with a result that is true, and the work after the runs has its own time. */

import { afterEach, describe, expect, it, vi } from 'vitest'
import { planOfRun, runCampaign } from './campaign.ts'
import { explainViolation } from './smallest.ts'
import { parsePlan } from '../../engine/plan/plan.ts'
import { algorithmNamed } from '../../engine/plan/resolve.ts'
import { run, Runner } from '../../engine/runner/runner.ts'
import { examine } from '../../explain/examine/examine.ts'
import { hasPassed } from './deadline.ts'
import type { Deadline } from './deadline.ts'
import { FuzzState } from './fuzz-state.ts'
import { startTimeLimits } from './time-limits.ts'

const lock = algorithmNamed('redis-set-px')
const source = { seed: 3 }
const late = new Runner(lock, { deadline: { hasPassed: () => true, isFinite: true } })

describe('when the time is up', () => {
  it('the first part ends after its first ten runs, and other parts at once', () => {
    expect(runCampaign(late, source, { from: 0, to: 200 })).toEqual(
      runCampaign(new Runner(lock), source, { from: 0, to: 10 }),
    )
    expect(runCampaign(late, source, { from: 200, to: 400 }).runs).toBe(0)
  })

  it('a part still makes the runs before one that has hung', () => {
    expect(runCampaign(late, source, { from: 200, to: 400, skip: [203] }).runs).toBe(3)
  })

  it('the runs after a part that ended early do not count, so that --runs repeats the result', () => {
    const state = new FuzzState(lock, { ...source, runs: 40, timeMs: 1 })
    state.take(runCampaign(new Runner(lock), source, { from: 0, to: 12 }), { from: 0, to: 20 })
    state.take(runCampaign(new Runner(lock), source, { from: 20, to: 25 }), { from: 20, to: 40 })
    expect(state.result()).toMatchObject({ runs: 12, stopped: 'time' })
  })

  it('the systematic runs name the limits that they have not looked for', () => {
    const { defects, unprobed, unfinished } = examine(late, {})
    expect([defects, unprobed]).toEqual([[], []])
    expect(unfinished).toEqual(expect.arrayContaining(['late', 'forgets', 'clock']))
  })

  it('a counterexample is not shrunk, but violates its guarantee and has a repair that was tried', () => {
    const guarantee = 'exclusion/effect'
    const paused = { ...source, faults: ['pause'] } as const
    const { first } =
      runCampaign(new Runner(lock), paused, { from: 0, to: 30 }).guarantees[guarantee] ?? {}
    const plan = planOfRun(lock, paused, first?.run ?? -1)
    const made = explainViolation(late, { plan, guarantee, ending: 'late' }, { source: paused })
    if ('unrepeatable' in made) throw new Error(made.unrepeatable)
    expect(made.counterexample.minimal).toBe(false)
    expect(run(parsePlan(made.counterexample.plan)).verdicts).toContainEqual(
      expect.objectContaining({ guarantee, verdict: 'violated' }),
    )
    expect(made.repair?.triedIn).toBeGreaterThan(0)
  })
})

describe('the deadlines of a campaign', () => {
  afterEach(() => {
    vi.restoreAllMocks()
    vi.useRealTimers()
  })

  /** The whole seconds until each has passed. */
  const secondsUntil = (...deadlines: readonly Deadline[]): readonly number[] => {
    let seconds = 0
    return deadlines.map((deadline) => {
      for (; !hasPassed(deadline) && seconds < 1_000; seconds++) vi.advanceTimersByTime(1_000)
      return seconds
    })
  }

  const started = (
    request: { timeMs?: number; signal?: AbortSignal },
    cpuShare = 1,
    isBrief = false,
  ) => {
    vi.useFakeTimers()
    vi.spyOn(process, 'cpuUsage').mockImplementation(() => ({
      user: cpuShare * performance.now() * 1_000,
      system: 0,
    }))
    return startTimeLimits({ ...source, runs: 1, ...request }, { isBrief })
  }

  it.each([
    [5, 10],
    [300, 30],
  ])('after %i s of runs leave %i s for shrinking', (seconds, after) => {
    const limits = started({ timeMs: seconds * 1_000 })
    expect(secondsUntil(limits.runs)).toEqual([seconds])
    expect(secondsUntil(limits.afterRuns())).toEqual([after])
  })

  it('give the time that the runs did not need to the work after them', () => {
    expect(secondsUntil(started({ timeMs: 60_000 }).afterRuns())).toEqual([70])
  })

  it('count the time before the campaign, but leave the systematic runs 10 s of processor time', () => {
    started({})
    const after = (seconds: number) =>
      startTimeLimits(
        { ...source, runs: 1, timeMs: 60_000 },
        { beganMs: performance.now() - seconds * 1_000 },
      )
    expect(secondsUntil(after(20).runs)).toEqual([40])
    const { runs, examination } = after(70)
    expect(secondsUntil(runs, examination)).toEqual([0, 10])
  })

  it('count processor time after the runs, so that a busy machine does not cut the answer short', () => {
    const limits = started({ timeMs: 5_000 }, 1 / 4)
    expect(secondsUntil(limits.runs)).toEqual([5])
    expect(secondsUntil(limits.afterRuns())).toEqual([40])
  })

  it('never pass without a time limit', () => {
    const limits = started({})
    expect(secondsUntil(limits.runs, limits.afterRuns())).toEqual([1_000, 1_000])
  })

  it('end the runs at an interruption, and leave 10 s for shrinking', () => {
    const controller = new AbortController()
    const limits = started({ signal: controller.signal })
    controller.abort()
    expect(secondsUntil(limits.runs, limits.afterRuns())).toEqual([0, 10])
  })

  it('leave only 1 s after an interruption if the report is brief', () => {
    const limits = started({ signal: AbortSignal.abort() }, 1, true)
    expect(secondsUntil(limits.afterRuns())).toEqual([1])
  })

  it('end the shrinking at an interruption that comes after the runs', () => {
    const controller = new AbortController()
    const shrinking = started({ signal: controller.signal }).afterRuns()
    controller.abort()
    expect(hasPassed(shrinking)).toBe(true)
  })
})
