/** A recalled run is the run that it replaces, and only so many events are kept. */

import { describe, expect, it } from 'vitest'
import { seeds } from '../../../test/support/helpers/seeds.ts'
import { drawPlan } from '../../plans/random/draw.ts'
import type { Plan } from '../plan/plan.ts'
import { algorithmNamed } from '../plan/resolve.ts'
import { RECALLED_EVENTS_MAX, runOrRecall, runWithFacts, withRecall } from './recall.ts'

const algorithm = algorithmNamed('redis-set-px')
const plan = drawPlan(algorithm, 1)
/** The same array as before, if the run was recalled. */
const factsOf = (one: Plan) => runOrRecall(one, { algorithm, checkers: [] }).facts

describe('a run', () => {
  it.each(['redis-set-px', 'db-insert', 'shedlock'])(
    'of %s has the result of a new one when it is recalled with other checkers',
    (name) => {
      const lock = algorithmNamed(name)
      withRecall(lock, () => {
        for (const drawn of seeds(15).map((seed) => drawPlan(lock, seed))) {
          const { facts } = runOrRecall(drawn, { algorithm: lock, checkers: [] })
          const again = runOrRecall(drawn, { algorithm: lock })
          expect(again.facts).toBe(facts)
          expect(again.result).toEqual(runWithFacts(drawn, { algorithm: lock }).result)
        }
      })
    },
  )

  it('is recalled for another limit of events only if it has stayed within both', () => {
    withRecall(algorithm, () => {
      const { result, facts } = runOrRecall(plan, { algorithm })
      const within = (eventsMax: number) => runOrRecall({ ...plan, eventsMax }, { algorithm })
      expect(within(result.events).facts).toBe(facts)
      expect(within(result.events - 1).result.why).toBe('event-budget')
      expect(within(plan.eventsMax).result).toEqual(result)
    })
  })

  it('is not recalled for another lock of the same name, or after the work', () => {
    const before = withRecall(algorithm, () => {
      const facts = factsOf(plan)
      expect(runOrRecall(plan, { algorithm: { ...algorithm } }).facts).not.toBe(facts)
      return facts
    })
    expect(factsOf(plan)).not.toBe(before)
    expect(withRecall(algorithm, () => factsOf(plan))).not.toBe(before)
  })

  it('is forgotten when later ones have too many events, unless it was used again', () => {
    withRecall(algorithm, () => {
      const used = drawPlan(algorithm, 2)
      const [ofUsed, ofUnused] = [factsOf(used), factsOf(plan)]
      for (let seed = 3, events = 0; events <= RECALLED_EVENTS_MAX; seed++) {
        events += factsOf(drawPlan(algorithm, seed)).length
        expect(factsOf(used)).toBe(ofUsed)
      }
      expect(factsOf(plan)).not.toBe(ofUnused)
    })
  })
})
