/** First screens are true, and in order. */

import fc from 'fast-check'
import { formatRun, planScenario, scenarioNamed } from 'locksim'
import { describe, expect, it } from 'vitest'
import { algorithms } from '#algorithms'
import type { TraceEvent } from '#sim'
import { nameAdvice } from '../../runs/explain/answer/advise.ts'
import { chooseRepair } from '../../runs/explain/answer/limit-repairs.ts'
import { observe } from '../../runs/explain/diagnosis/observe-run.ts'
import { highlightsOf } from '../../runs/explain/story/highlights.ts'
import { storyOf } from '../../runs/explain/story/story.ts'
import { parsePlan, PLAN_FORMAT } from '../../runs/engine/plan/plan.ts'
import { run, Runner } from '../../runs/engine/runner/runner.ts'
import { trialPlan } from '../../runs/engine/runner/trial.ts'
import { drawPlan } from '../../runs/plans/random/draw.ts'
import { commandIn } from '../support/helpers/command-in.ts'
import { answerIn, lockNamed, unwrapped, wholeAnswerOf } from './answer-of.ts'
import { misplacedRows, misplacedSteps, unshownLimits } from './story-order.ts'

it.each(algorithms)('no story of $name shows an effect before its cause', (algorithm) => {
  const isInOrder = fc.property(fc.nat(), (seed) => {
    const plan = drawPlan(algorithm, seed)
    const events: TraceEvent[] = []
    const result = run(plan, { record: (event) => events.push(event) })
    const story = storyOf({ ...result, events })
    expect(misplacedRows(highlightsOf(story).rows)).toEqual([])
    for (const { guarantee } of result.verdicts.filter(({ verdict }) => verdict === 'violated')) {
      expect(misplacedRows(highlightsOf(story, guarantee, 5).rows)).toEqual([])
      const { ending } = observe({ runner: new Runner(algorithm), guarantee }, plan)
      expect(
        misplacedSteps(
          ending && nameAdvice({ runner: new Runner(algorithm), guarantee }, plan, ending).evidence,
        ),
      ).toEqual([])
    }
  })
  fc.assert(isInOrder, { seed: 1, numRuns: 20, endOnFailure: true })
})

describe('the limits of redlock', async () => {
  const lock = await lockNamed('redlock')

  it('are shown if they are offered for --accept, with or without a repair', () => {
    const { result, screen } = wholeAnswerOf(lock, { runs: 300, seed: 1, effort: 0 })
    expect(screen).toContain('redlock has no fencing tokens;')
    const showsAll = fc.property(fc.subarray(result.found.slice(1)), (unrepaired) => {
      const found = result.found.map((one) => {
        const { repair: _repair, ...rest } = one
        return unrepaired.includes(one) ? rest : one
      })
      const shown = answerIn({ ...result, found }).screen
      expect(shown).toContain('--accept long-work,late,')
      expect(unshownLimits(shown)).toEqual([])
    })
    fc.assert(showsAll, { seed: 1, numRuns: 20 })
  })
})

it('a single server of etcd that loses its data is not told to use etcd', async () => {
  const lock = await lockNamed('../../examination/ladder/missed-delete.mjs')
  expect(chooseRepair(new Runner(lock), trialPlan(lock, {}), 'forgets').brief).toBe('three servers')
})

it('a holder that crashes in the instant of its grant is a dead holder', async () => {
  const algorithm = await lockNamed('db-insert-blocking')
  const plan = parsePlan({
    format: PLAN_FORMAT,
    algorithm: algorithm.name,
    seed: 0,
    faults: [{ kind: 'crash', node: 'client-1', at: { node: 'client-1', event: 'granted' } }],
  })
  const { ending } = observe({ runner: new Runner(algorithm), guarantee: 'deadlock-freedom' }, plan)
  expect(ending?.rule).toBe('dead-holder')
})

it.each([
  ['run redlock --scenario gc-pause --seed 42', /client-2 reads 0 .* client-1 resumes/],
  ['run redis-setnx-getset --seed 3', /set forward by 4.7 s, 12 ms after/],
  ['run redis-setnx-getset --seed 3 --full', /set forward by 4,746/],
  ['run db-insert --seed 3', /one of the partitions/],
  ['run db-insert-reentrant --seed 3', /a second time .* only the inner grant .* is free/],
  [
    'run majority-commit --seed 3',
    /: (?=.*; this also happens without any fault).* votes no(?!.*fix:)/,
  ],
  ['run spring-redis-lock --seed 3', /^[^█]*client-1 was paused/],
])('%s says %s', async (command, words) => {
  expect(unwrapped((await commandIn({}).locksim(command)).out)).toMatch(words)
})

it.each([
  ['db-insert', /gets the lock .* crashes .* times since .* → duplicate key/],
  [
    'stale-then-delete.sim.mjs',
    /cause: .* SELECT 1 .* INSERT .* DELETE .* 22 │ if \(stale.* fix: check/,
  ],
  ['two-keys-any-order.sim.mjs', /has account:. and waits for .* account:b is set by .* one order/],
  ['later-writer.mjs#published', /does the reverse .* fix: wait only for entries/],
  ['row-cached.mjs#published', /never sent again.* until <= now\(\) .* fix: do not count/],
  ['../ladder/missed-delete.mjs', /comparison failed.* fix: begin to listen/],
  ['renew-in-ms.sim.mjs', /ran: GET .*; PEXPIRE .* fix: correct the unit/],
  [
    'generation.sim.mjs',
    /DELETE .* its condition is true for both holds .* fix: make a new random owner value/,
  ],
  ['no-lock', /^(?!.*fix:).*works without the lock/],
])('the first defect of %s says %s', async (name, words) => {
  const lock = await lockNamed(name.includes('.') ? `../../examination/locks/${name}` : name)
  expect(unwrapped(wholeAnswerOf(lock, { runs: 300, until: 'defect' }).screen)).toMatch(words)
})

it('the longer path of installed docs costs empty lines, and no row that leads to the violation', async () => {
  const plan = planScenario(scenarioNamed('gc-pause'), await lockNamed('redis-set-px'), 42)
  if ('skip' in plan) throw new Error(plan.skip)
  const text = formatRun(run(plan))
  expect(unwrapped(text)).toMatch(/client-2 reads 0 .* client-1 resumes, .* node_modules/)
  expect(text.trimEnd().split('\n').length).toBeLessThan(24)
})

it('the story of a request that is delivered twice has the effect of its copy', async () => {
  const request = { runs: 500, faults: ['message' as const], effort: 0 }
  expect(unwrapped(wholeAnswerOf(await lockNamed('redis-queue'), request).screen)).toMatch(
    /delivered twice .* LPOP .* the repeated request of client-\d removes the lock of client-\d/,
  )
})

it('the story of a waiter shows the release that it has missed', async () => {
  const request = { runs: 500, faults: [], effort: 0 }
  expect(unwrapped(wholeAnswerOf(await lockNamed('zk-writelock'), request).screen)).toMatch(
    /DELETE .* is now held by client-(\d) .* client-\1’s acquire sends EXISTS .* → no node/,
  )
})
