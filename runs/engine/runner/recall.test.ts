/** A recalled run is the run that it replaces, and only so many events are kept. */

import { describe, expect, it } from 'vitest'
import { seeds } from '../../../test/support/helpers/seeds.ts'
import { drawPlan } from '../../plans/random/draw.ts'
import type { Plan } from '../plan/plan.ts'
import { algorithmNamed } from '../plan/resolve.ts'
import { RECALLED_EVENTS_MAX } from './recall.ts'
import { Runner } from './runner.ts'

const algorithm = algorithmNamed('redis-set-px')
const plan = drawPlan(algorithm, 1)
/** The same array as before, if the run was recalled. */
const factsOf = (runner: Runner, one: Plan) => runner.run(one, 'facts', { checkers: [] }).facts

describe('a run', () => {
  it.each(['redis-set-px', 'db-insert', 'shedlock'])(
    'of %s has the result of a new one when it is recalled with other checkers',
    (name) => {
      const lock = algorithmNamed(name)
      const runner = new Runner(lock)
      for (const drawn of seeds(15).map((seed) => drawPlan(lock, seed))) {
        const facts = factsOf(runner, drawn)
        const again = runner.run(drawn, 'facts')
        expect(again.facts).toBe(facts)
        expect(again.result).toEqual(runner.run(drawn, 'result'))
      }
    },
  )

  it('is recalled for another limit of events only if it has stayed within both', () => {
    const runner = new Runner(algorithm)
    const { result, facts } = runner.run(plan, 'facts')
    const within = (eventsMax: number) => runner.run({ ...plan, eventsMax }, 'facts')
    expect(within(result.events).facts).toBe(facts)
    expect(within(result.events - 1).result.why).toBe('event-budget')
    expect(within(plan.eventsMax).result).toEqual(result)
  })

  it('is not recalled by another runner, even of the same search', () => {
    const runner = new Runner(algorithm)
    const facts = factsOf(runner, plan)
    expect(factsOf(new Runner(algorithm, runner), plan)).not.toBe(facts)
  })

  it('is not recalled for options that affect or watch it, and then does not replace the recalled one', () => {
    const runner = new Runner(algorithm)
    const facts = factsOf(runner, plan)
    expect(runner.run(plan, 'facts', { until: () => true }).facts.length).toBeLessThan(facts.length)
    expect(factsOf(runner, plan)).toBe(facts)
  })

  it('is forgotten when later ones have too many events, unless it was used again', () => {
    const runner = new Runner(algorithm)
    const used = drawPlan(algorithm, 2)
    const [ofUsed, ofUnused] = [factsOf(runner, used), factsOf(runner, plan)]
    for (let seed = 3, events = 0; events <= RECALLED_EVENTS_MAX; seed++) {
      events += factsOf(runner, drawPlan(algorithm, seed)).length
      expect(factsOf(runner, used)).toBe(ofUsed)
    }
    expect(factsOf(runner, plan)).not.toBe(ofUnused)
  })
})
