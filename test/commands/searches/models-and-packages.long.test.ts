/** Models of npm packages violate guarantees as often as the packages do, under the same random plans. */

import { expect, inject, it } from 'vitest'
import { faultClasses } from '../../../runs/plans/random/classes/index.ts'
import { planDrawer } from '../../../runs/plans/random/draw.ts'
import { algorithmNamed } from '../../../runs/engine/plan/resolve.ts'
import { LOCKS, onBoth } from '../../fidelity/differential/both.ts'
import type { Both } from '../../fidelity/differential/both.ts'
import { seeds } from '../../support/helpers/seeds.ts'
import { randomRuns } from '../../support/runner/search/random-runs.ts'

/** A package needs more events than its model for the same work. */
const EVENTS_MAX = 1_000_000
/** A larger difference, in standard deviations, is not accepted as chance. */
const CHANCE = 3

/** For each class of faults. */
const plans = randomRuns({ ci: 2, search: 100 })

it.each(LOCKS)('$name, under all classes of faults', ({ algorithm, parameters }) => {
  const counts = new Map<string, { real: number; model: number }>()
  const count = (what: string, who: keyof Both, by: number): void => {
    const found = counts.get(what) ?? { real: 0, model: 0 }
    found[who] += by
    counts.set(what, found)
  }
  for (const { name } of faultClasses) {
    const draw = planDrawer(algorithmNamed(algorithm), { under: name, parameters })
    if ('skip' in draw) continue
    for (const seed of seeds(plans, inject('seed'))) {
      const plan = draw(seed)
      // Only the model tells a careful application when its lease ends.
      const workload = { ...plan.workload, careful: false }
      const both = onBoth({ ...plan, workload, eventsMax: EVENTS_MAX }) as Both
      for (const who of ['real', 'model'] as const) {
        count('grants', who, both[who].grants)
        for (const [guarantee, verdict] of Object.entries(both[who].verdicts)) {
          count(`${guarantee} under ${name}`, who, verdict === 'violated' ? 1 : 0)
        }
      }
    }
  }
  const different = [...counts].filter(
    ([, { real, model }]) => Math.abs(real - model) > CHANCE * Math.sqrt(real + model),
  )
  expect(counts.get('grants')?.real).toBeGreaterThan(0)
  expect(different).toEqual([])
})
