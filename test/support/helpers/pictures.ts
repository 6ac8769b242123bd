/** Pictures of runs for tests. */

import { algorithms } from '#algorithms'
import type { AnyAlgorithm } from '#algorithms'
import type { TraceEvent } from '#sim'
import { pictureOf } from '../../../runs/commands/play/run-page.ts'
import type { Plan } from '../../../runs/engine/plan/plan.ts'
import { outcomeOf } from '../../../runs/engine/run/outcome.ts'
import { run } from '../../../runs/engine/runner/runner.ts'
import type { RunResult } from '../../../runs/engine/run/run-plan.ts'
import { planScenario, scenarios } from '../../../runs/plans/scenarios/index.ts'
import type { Picture } from '../../../runs/explain/story/picture/picture.ts'

/** A run with its picture. */
export interface Pictured {
  readonly result: RunResult
  readonly picture: Picture
}

/** Runs a plan and draws it. */
export const pictured = (algorithm: AnyAlgorithm, plan: Plan): Pictured => {
  const events: TraceEvent[] = []
  const result = run(plan, { algorithm, record: (event) => events.push(event) })
  const { algorithm: _algorithm, ...rest } = result
  return { result, picture: pictureOf({ ...rest, events }) }
}

interface Case {
  readonly name: string
  readonly algorithm: AnyAlgorithm
  readonly plan: Plan
}

/** Every lock under every scenario that applies to it, with these seeds. */
export const everyScenario = (
  seeds: readonly number[],
  locks: readonly AnyAlgorithm[] = algorithms,
): readonly Case[] =>
  locks.flatMap((algorithm) =>
    scenarios.flatMap((scenario) =>
      seeds.flatMap((seed) => {
        const plan = planScenario(scenario, algorithm, seed, {})
        const name = `${algorithm.name}, ${scenario.name}, seed ${seed}`
        return 'skip' in plan ? [] : [{ name, algorithm, plan }]
      }),
    ),
  )

/** Whether the headline is at most as good as the verdicts. */
export const hasHonestHeadline = ({ result, picture }: Pictured): boolean => {
  const { broken, undocumented, whyInconclusive } = outcomeOf(result.algorithm, result)
  const { tone } = picture.headline
  if (broken.length > 0) return tone === 'harm'
  if (undocumented.length > 0) return tone === 'warning'
  return tone === 'warning' || tone === (whyInconclusive.length > 0 ? 'unclear' : 'good')
}
