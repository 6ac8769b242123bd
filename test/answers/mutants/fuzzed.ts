/** Finds mutants like a user finds a bug: draws plans until one violates a guarantee that the original holds, without hints. */

import fc from 'fast-check'
import * as original from './under-test.ts'
import { withMutant } from './kill.ts'
import type { Killing, Library } from './kill.ts'
import type { AnyMutant, Probe } from './mutant.ts'
import type { AnyAlgorithm } from '#algorithms'
import type { GuaranteeName } from '#checkers'
import type { PlanOptions } from '../../../runs/plans/random/draw.ts'
import type { Plan } from '../../../runs/engine/plan/plan.ts'

/** The default number of runs of `locksim fuzz <lock>`. */
const RUNS_MAX = 10_000
const STRETCH = 200

/** The lock of a mutant, with the settings that its line needs, but without the probe that detects it. */
interface Question {
  readonly algorithm: AnyAlgorithm
  readonly options: PlanOptions
  readonly services: Plan['services']
}

const questionOfPlan = ({ algorithm, parameters, store, services }: Plan): Question => ({
  algorithm: original.algorithmNamed(algorithm),
  options: {
    ...(Object.keys(parameters).length === 0 ? {} : { parameters }),
    ...(store.fencing === undefined ? {} : { fencing: store.fencing }),
  },
  services,
})

const questionOf = (probe: Probe): Question => {
  if ('sequence' in probe) {
    const { sequence, isRepaired } = original.sequenceNamed(probe.sequence)
    return questionOfPlan(original.planSequence(sequence, 0, isRepaired))
  }
  const { lock: algorithm } = probe
  const { parameters, fencing } =
    'plan' in probe
      ? { parameters: probe.plan.parameters, fencing: probe.plan.store?.fencing }
      : probe
  return questionOfPlan(
    original.parsePlan({
      format: original.PLAN_FORMAT,
      algorithm,
      ...('plan' in probe ? { services: probe.plan.services } : {}),
      ...(parameters === undefined ? {} : { parameters }),
      ...(fencing === undefined ? {} : { store: { fencing } }),
    }),
  )
}

/** The guarantees that a plan violates; undefined if the code of the lock fails. */
const brokenOn = (library: Library, plan: Plan): ReadonlySet<GuaranteeName> | undefined => {
  try {
    const { verdicts } = library.run(plan)
    return new Set(
      verdicts.flatMap(({ guarantee, verdict }) => (verdict === 'violated' ? [guarantee] : [])),
    )
  } catch {
    return undefined
  }
}

/** The first guarantee that the mutant violates with a plan and the original does not. */
const differenceOn = (mutated: Library, plan: Plan): GuaranteeName | undefined => {
  const broken = brokenOn(mutated, plan)
  if (broken === undefined || broken.size === 0) return undefined
  const before = brokenOn(original, plan)
  return before === undefined ? undefined : [...broken].find((guarantee) => !before.has(guarantee))
}

/** The smallest plan with which the mutant violates this guarantee and the original does not, found with a custom predicate. */
const smallestFor = (
  mutated: Library,
  { algorithm, options }: Question,
  plan: Plan,
  guarantee: GuaranteeName,
) =>
  original.shrink(
    new original.Runner(algorithm),
    plan,
    (candidate) =>
      brokenOn(mutated, candidate)?.has(guarantee) === true &&
      brokenOn(original, candidate)?.has(guarantee) === false,
    {
      keep: [
        'services',
        ...(options.parameters === undefined ? [] : (['parameters'] as const)),
        ...(options.fencing === undefined ? [] : (['store'] as const)),
      ],
    },
  )

const search = (mutated: Library, question: Question): Killing => {
  const { algorithm, options, services } = question
  const arbitrary = original.plansFor(algorithm, options)
  for (let begun = 0; begun < RUNS_MAX; begun += STRETCH) {
    const plans = fc.sample(arbitrary, { seed: begun, numRuns: STRETCH })
    for (const [index, drawn] of plans.entries()) {
      const plan = { ...drawn, services: { ...drawn.services, ...services } }
      const guarantee = differenceOn(mutated, plan)
      if (guarantee === undefined) continue
      const { plan: smallest, minimal } = smallestFor(mutated, question, plan, guarantee)
      const { faults, clients, rounds } = smallest
      const size = `${faults.length} faults, ${clients} clients, ${rounds} rounds`
      return {
        outcome: 'killed',
        by: guarantee,
        run: `run ${begun + index + 1}; ${size}${minimal ? '' : ', not minimal'}`,
      }
    }
  }
  return { outcome: 'survived', why: `not found in ${RUNS_MAX} runs` }
}

/** Tries to find one mutant. */
export const fuzz = async (mutant: AnyMutant): Promise<Killing> =>
  'equivalent' in mutant
    ? { outcome: 'equivalent', why: mutant.equivalent }
    : withMutant(mutant, (mutated) => search(mutated, questionOf(mutant.probe)))
