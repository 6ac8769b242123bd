/** Campaigns: the same request gives the same result, a shorter campaign gives the beginning of it, and each violated guarantee has a plan. */

import { describe, expect, it } from 'vitest'
import type { AnyLock } from '#algorithms'
import type { GuaranteeName } from '#checkers'
import { InputError } from '../../engine/plan/errors.ts'
import { parsePlan } from '../../engine/plan/plan.ts'
import { run } from '../../engine/runner/runner.ts'
import { algorithmNamed } from '../../engine/plan/resolve.ts'
import { fuzz, fuzzEach, fuzzHere } from './fuzz-campaign.ts'
import { campaignAnswer, causeNameOf } from './fuzz-outcome.ts'
import { toHold } from '../../api/vitest/to-hold.ts'
import type { FuzzRequest } from './fuzz-request.ts'
import { PART_RUNS, RUNS_MIN } from './campaign.ts'
import { noShortcutsInFile } from '../../../test/support/runner/shortcuts/shortcuts.ts'

noShortcutsInFile()

const lock = algorithmNamed('redis-set-px') as AnyLock
const asked: FuzzRequest = { runs: 250, seed: 3 }

const result = fuzzHere(lock, asked)

describe('a campaign', () => {
  it('is the same again, here or beside', async () => {
    expect(fuzzHere(lock, asked)).toEqual(result)
    expect(await fuzz(lock, asked)).toEqual(result)
  })

  it('gives each cause of a violation once, with its plan as drawn and as shrunk', () => {
    expect(result.found.length).toBeGreaterThan(2)
    const names = result.found.map((one) => `${one.guarantee} ${causeNameOf(one)}`)
    expect(new Set(names).size).toBe(names.length)
    for (const { guarantee, plan, counterexample, firstAtRun, runs } of result.found) {
      for (const one of [plan, parsePlan(counterexample.plan)]) {
        const verdict = run(one).verdicts.find((each) => each.guarantee === guarantee)
        expect([guarantee, verdict?.verdict]).toEqual([guarantee, 'violated'])
      }
      expect(run(parsePlan(counterexample.plan)).hash).toBe(counterexample.hash)
      expect(firstAtRun).toBeGreaterThan(0)
      expect(runs).toBe(result.coverage.verdicts[guarantee]?.violated)
    }
  })

  it('says how sure it is', () => {
    const { coverage } = result
    expect(coverage.runs).toBe(250)
    expect(coverage.contended).toBeGreaterThan(100)
    expect(coverage.landed.pause.landed).toBeGreaterThan(0)
    expect(coverage.landed.pause.planned).toBeGreaterThanOrEqual(coverage.landed.pause.landed)
    expect(coverage.neverLanded).toEqual([])
    expect(result).toMatchObject({ stopped: 'runs', mishaps: [], mishapCount: 0, seed: 3 })
  })

  it('until found ends with the part that violated a guarantee which decides', () => {
    const found = fuzzHere(lock, { ...asked, runs: 5_000, until: 'found' })
    expect(found.stopped).toBe('found')
    expect(found.runs).toBeLessThan(PART_RUNS)
    const all = fuzzHere(lock, { ...asked, runs: found.runs })
    expect(found.coverage).toEqual(all.coverage)
    const guarantees = found.found.map(({ guarantee }) => guarantee)
    const deciding = all.found.filter(({ decides }) => decides)
    expect(new Set(guarantees)).toEqual(new Set(deciding.map(({ guarantee }) => guarantee)))
    // One of each is enough if only the first violation is wanted.
    expect(new Set(guarantees).size).toBe(guarantees.length)
  })

  it('makes its first runs however short the time is, and no more', () => {
    const brief = fuzzHere(lock, { ...asked, runs: 5_000, timeMs: 1e-9, until: 'time' })
    expect(brief).toMatchObject({ stopped: 'time', runs: RUNS_MIN })
  })

  it('looks for one guarantee if asked to, also for one that the lock does not document', () => {
    const guarantee: GuaranteeName = 'availability'
    const only = fuzzHere(lock, { ...asked, guarantee, until: 'found' })
    expect(only.found.map((one) => one.guarantee)).toEqual([guarantee])
    expect(only.stopped).toBe('found')
  })

  it('ends when time is up, with the result of the runs that were done', () => {
    const timed = fuzzHere(lock, { ...asked, runs: 1e9, timeMs: 1, until: 'time' })
    expect(timed.stopped).toBe('time')
    expect(timed).toEqual({ ...fuzzHere(lock, { ...asked, runs: timed.runs }), stopped: 'time' })
  })

  it('returns its results so far when it is interrupted', async () => {
    const controller = new AbortController()
    const interrupted = await fuzz(lock, {
      ...asked,
      runs: 100_000,
      signal: controller.signal,
      progress: ({ runs }) => {
        if (runs >= PART_RUNS) controller.abort()
      },
    })
    expect(interrupted).toMatchObject({ stopped: 'interrupted', runs: PART_RUNS })
    expect(interrupted.found.length).toBeGreaterThan(0)
  })

  it('has the faults that were asked for and no others', () => {
    const { coverage } = fuzzHere(lock, { ...asked, faults: ['failover'] })
    expect(coverage.neverLanded).toEqual([])
    expect(coverage.landed.crash).toEqual({ planned: 0, landed: 0 })
    const none = fuzzHere(lock, { ...asked, faults: [] })
    expect(Object.values(none.coverage.landed).every(({ planned }) => planned === 0)).toBe(true)
  })

  it('refuses what makes no sense', async () => {
    const noTime = fuzzEach([lock], { ...asked, until: 'time' })
    await expect(noTime).rejects.toThrow(InputError)
    expect(() => fuzzHere(lock, { ...asked, guarantee: 'agreement' })).toThrow(
      /no checker covers "agreement"/,
    )
    expect(() => fuzzHere(lock, { ...asked, parameters: { nope: 1 } })).toThrow(InputError)
  })
})

describe('a campaign of a lock that keeps state between runs', () => {
  /** Grants the first twenty requests after its module was loaded, whoever has the lock. */
  const forgetful = (): typeof lock => {
    let asked = 0
    return {
      ...lock,
      name: 'forgetful',
      *acquire(me, parameters) {
        asked++
        return asked > 20 ? yield* lock.acquire(me, parameters) : { value: 'nobody' }
      },
    }
  }

  it('names it, with the seed and the run, if a violation does not repeat', async () => {
    const request: FuzzRequest = { runs: 100, seed: 3, faults: [], guarantee: 'exclusion/belief' }
    for (const result of [fuzzHere(forgetful(), request), await fuzz(forgetful(), request)]) {
      expect(result.found).toEqual([])
      expect(result.nondeterminism).toEqual([
        expect.stringMatching(
          /^forgetful, seed \d+: violated exclusion\/belief in a systematic run, but not every time .*\nlikely cause: the module keeps/,
        ),
      ])
      expect(campaignAnswer(result).exitCode).toBe(2)
    }
  })

  it('fails the matcher, also behind not', () => {
    const what = /^forgetful, seed \d+: .*the module keeps/ms
    const options = { under: [], runs: 100, seed: 3 }
    expect(() => toHold(forgetful(), 'exclusion/belief', options)).toThrow(what)
  })
})

describe('the outcome of a campaign', () => {
  it('is 1 where a guarantee that decides was violated, and 4 where none was tested', () => {
    expect(campaignAnswer(result).exitCode).toBe(1)
    const calm = fuzzHere(algorithmNamed('zk-sequential'), { runs: 60, seed: 1, faults: [] })
    expect(calm.found).toEqual([])
    expect(campaignAnswer(calm).exitCode).toBe(0)
    expect(campaignAnswer(calm).untested).not.toContain('exclusion/effect')
    expect(campaignAnswer({ ...calm, runs: 0 }).exitCode).toBe(4)
    expect(campaignAnswer({ ...calm, mishapCount: 1 }).exitCode).toBe(2)
  })

  it('begins with long work and the paused client, names the other limits, and ends with the other guarantees', () => {
    const { found } = result
    expect(found[1]).toMatchObject({ decides: true, anyLease: true, ending: { way: 'paused' } })
    const answered = found.filter(({ repair }) => repair !== undefined)
    expect(answered.map(({ ending }) => ending?.name)).toEqual([
      'long-work',
      'late',
      'forgets',
      'failover',
      'clock',
    ])
    expect(found.slice(0, answered.length)).toEqual(answered)
  })
})
