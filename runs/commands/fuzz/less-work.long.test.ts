/** A campaign shrinks only the counterexamples that its report shows, and `--until defect` stops at the first defect. */

import { dirname, join } from 'node:path'
import { describe, expect, it } from 'vitest'
import { answerIn } from '../../../test/answers/answer-of.ts'
import { realModule } from '../../../test/support/helpers/real-module.ts'
import { isDefect } from '../../engine/endings/endings.ts'
import { runNaming } from './name-failures.ts'
import { explainViolation } from './smallest.ts'
import { algorithmNamed } from '../../engine/plan/resolve.ts'
import { planOfRun } from './campaign.ts'
import { fuzz, fuzzEach, fuzzHere } from './fuzz-campaign.ts'
import type { FuzzRequest, FuzzResult } from './fuzz-request.ts'
import { noShortcutsInTest } from '../../../test/support/runner/shortcuts/shortcuts.ts'
import { Runner } from '../../engine/runner/runner.ts'

const correct = algorithmNamed('redis-set-px')
const defective = algorithmNamed('redis-blind-delete')

describe('a result for a brief report', () => {
  const briefOf = async (lock: typeof correct, request: FuzzRequest) =>
    (await fuzzEach([lock], request, { isBrief: true }))[0] as FuzzResult

  it('has the smallest plan only of the first drawn limit, and does not call the others unfinished', async () => {
    const { result, screen } = answerIn(await briefOf(correct, { runs: 100, seed: 0 }))
    expect(result.found.map((one) => [one.ending?.name, one.counterexample.minimal])).toEqual([
      ['long-work', false],
      ['late', true],
      ['forgets', false],
      ['failover', false],
      ['clock', false],
    ])
    expect(screen).toContain('appendfsync always')
    expect(screen).not.toContain('shrunk')
  })

  it('is the whole one without a defect or a limit, because the report may then show each counterexample', async () => {
    const lock = algorithmNamed('zk-sequential')
    const request = { runs: 50, seed: 0, faults: ['pause'], fencing: 'all' } as const
    const brief = await briefOf(lock, request)
    expect(brief.found).not.toEqual([])
    expect(brief).toEqual(fuzzHere(lock, request))
  })
})

describe('a failure that cannot be shrunk, because the lock hangs with a smaller plan', () => {
  it('keeps its name and gets a repair', () => {
    const source = { seed: 0 }
    const { endings = [] } = runNaming(new Runner(defective), source, { from: 0, to: 200 })
    expect(new Set(endings.map(({ ending }) => isDefect(ending))).size).toBe(2)
    for (const { run, guarantee, ending } of endings) {
      expect(
        explainViolation(
          new Runner(defective),
          { plan: planOfRun(defective, source, run), guarantee, ending },
          { source, asDrawn: true },
        ),
      ).toMatchObject({
        ending: { name: ending },
        repair: { text: expect.any(String) },
      })
    }
  })
})

describe('a campaign until a defect', () => {
  // No systematic run suspends a machine, so only a random run finds its defect.
  const racy = algorithmNamed('db-insert-reentrant')
  const faults = ['suspend'] as const
  const request = { runs: 1_000, seed: 0, faults, effort: 0, until: 'defect' } as const

  it.each([2, 1, 0])(
    'ends with the first run that shows one, and that many runs repeat its findings: seed %i',
    (seed) => {
      const { runs, stopped, found } = fuzzHere(racy, { ...request, seed })
      const hasDefect = (to: number) =>
        runNaming(new Runner(racy), { seed, faults }, { from: 0, to }).endings?.some(({ ending }) =>
          isDefect(ending),
        ) === true
      expect([stopped, hasDefect(runs - 1), hasDefect(runs)]).toEqual(['found', false, true])
      expect(fuzzHere(racy, { runs, seed, faults, effort: 0 }).found).toEqual(found)
    },
  )

  it('ends there with any number of threads, and in a folder that has more runs', async () => {
    noShortcutsInTest()
    const alone = fuzzHere(racy, request)
    expect(await fuzz(racy, { ...request, workers: 3 })).toEqual(alone)
    const folder = join(dirname(realModule({ '.keep': '' })), 'found')
    await fuzz(racy, { runs: 200, seed: 0, faults, effort: 0, folder })
    expect((await fuzz(racy, { ...request, folder })).runs).toBe(alone.runs)
  })

  it('makes all runs if the lock has only limits', async () => {
    expect(await fuzz(correct, { ...request, runs: 450, workers: 2 })).toEqual(
      fuzzHere(correct, { runs: 450, seed: 0, faults, effort: 0 }),
    )
  })
})

describe('the first story of a built-in lock', () => {
  const first = async (name: string, more: object) =>
    (
      await fuzzEach(
        [algorithmNamed(name)],
        { runs: 20, seed: 1, until: 'found', ...more },
        { isBrief: true },
      )
    )[0] as FuzzResult
  const asked = { guarantee: 'exclusion/effect', faults: ['pause'] }

  it('needs no systematic runs if a random one violates the guarantee that was asked for', async () => {
    expect(await first('redlock', asked)).toMatchObject({
      examination: { runs: 0 },
      stopped: 'found',
    })
  })

  it('has them if none does', async () => {
    const { examination, runs, found } = await first('db-for-update', asked)
    expect([examination.runs > 0, runs, found]).toEqual([true, 20, []])
  })

  it('is a defect from a systematic run if no guarantee was asked for', async () => {
    expect((await first('redis-blind-delete', {})).found[0]?.ending?.name).toBe('ends-other')
  })
})
