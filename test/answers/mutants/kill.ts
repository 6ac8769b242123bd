/** Detects mutants: copies the compiled files, changes one line of the copy, and runs both versions. */

import * as original from './under-test.ts'
import { UnfitEdit, withEditedCopy } from '../../support/helpers/edited-copy.ts'
import type { Plan } from '../../../runs/engine/plan/plan.ts'
import type { AnyMutant, CampaignProbe, Mutant, Probe, ScenarioProbe } from './mutant.ts'
import type { GuaranteeName, VerdictName } from '#checkers'

/** The library, unchanged or with a mutant. */
export type Library = typeof original

/** The result for a mutant: the guarantee and the run that detected it, or why there is none. */
export type Killing =
  | { readonly outcome: 'killed'; readonly by: GuaranteeName; readonly run: string }
  | { readonly outcome: 'survived' | 'equivalent' | 'unfit'; readonly why: string }

/** The module that is loaded from the changed copy. */
const ENTRY = 'test/answers/mutants/under-test.js'
/** The limit of runs of a campaign. */
const RUNS_MAX = 3_000

type Verdicts = ReadonlyMap<GuaranteeName, VerdictName>

const verdictsOf = (library: Library, plan: Plan): Verdicts =>
  new Map(library.run(plan).verdicts.map(({ guarantee, verdict }) => [guarantee, verdict]))

const overridesOf = ({ parameters, fencing }: CampaignProbe | ScenarioProbe) => ({
  ...(parameters === undefined ? {} : { parameters }),
  ...(fencing === undefined ? {} : { fencing }),
})

const planner = (library: Library, probe: Probe): ((seed: number) => Plan | undefined) => {
  if ('sequence' in probe) {
    const { sequence, isRepaired } = library.sequenceNamed(probe.sequence)
    return (seed) => (seed < 3 ? library.planSequence(sequence, seed + 1, isRepaired) : undefined)
  }
  if ('plan' in probe) {
    const { lock, plan } = probe
    return (seed) =>
      seed < 5
        ? library.parsePlan({ format: library.PLAN_FORMAT, algorithm: lock, seed, ...plan })
        : undefined
  }
  const algorithm = library.algorithmNamed(probe.lock)
  if ('scenario' in probe) {
    const scenario = library.scenarioNamed(probe.scenario)
    return (seed) => {
      const plan = library.planScenario(scenario, algorithm, seed, overridesOf(probe))
      return seed >= 5 || 'skip' in plan ? undefined : plan
    }
  }
  return (seed) => {
    const plan = library.drawPlan(algorithm, seed, {
      ...overridesOf(probe),
      under: probe.under,
    })
    return seed >= RUNS_MAX || 'skip' in plan ? undefined : plan
  }
}

/** The guarantees that a probe checks. */
export const guaranteesOf = (probe: Probe): readonly GuaranteeName[] => {
  if (!('sequence' in probe)) return [probe.guarantee]
  const { sequence, isRepaired } = original.sequenceNamed(probe.sequence)
  const shows = isRepaired ? sequence.repaired?.shows : sequence.shows
  return Object.keys(shows ?? {}) as GuaranteeName[]
}

/** The name of a run: for a sequence its row, otherwise its source and number. */
const nameOfRun = (probe: Probe, seed: number): string => {
  if ('sequence' in probe) return probe.sequence
  const origin = 'under' in probe ? probe.under : 'scenario' in probe ? probe.scenario : 'a plan'
  return `${origin} ${seed + 1}`
}

const isDecided = (verdict: VerdictName | undefined): boolean =>
  verdict === 'held' || verdict === 'violated'

/** Runs the probe with both versions until a verdict differs. */
const compare = (mutated: Library, probe: Probe): Killing => {
  const right = planner(original, probe)
  const wrong = planner(mutated, probe)
  const guarantees = guaranteesOf(probe)
  for (let seed = 0; ; seed++) {
    const good = right(seed)
    const bad = wrong(seed)
    if (good === undefined || bad === undefined) {
      return { outcome: 'survived', why: `not told apart in ${seed} runs` }
    }
    const expected = verdictsOf(original, good)
    let found: Verdicts
    try {
      found = verdictsOf(mutated, bad)
    } catch (error) {
      // Any run would detect such a mutant, so it shows nothing about the checkers.
      const said = error instanceof Error ? (error.message.split('\n')[0] ?? '') : String(error)
      return { outcome: 'unfit', why: `its code fails: ${said}` }
    }
    for (const guarantee of guarantees) {
      const before = expected.get(guarantee)
      const after = found.get(guarantee)
      if ('under' in probe && before === 'violated') {
        return { outcome: 'unfit', why: `the original breaks it as well, in run ${seed + 1}` }
      }
      if (before === after) continue
      // In drawn runs only a violation counts, because other verdicts change with the order of events.
      if ('under' in probe && after !== 'violated') continue
      if (!('sequence' in probe) && !(isDecided(before) && isDecided(after))) continue
      return { outcome: 'killed', by: guarantee, run: nameOfRun(probe, seed) }
    }
  }
}

/** Creates one mutant and passes its library to `probe`; or returns what is wrong with the mutant. */
export const withMutant = async (
  mutant: Mutant,
  probe: (mutated: Library) => Killing,
): Promise<Killing> => {
  try {
    return await withEditedCopy(mutant, ENTRY, probe)
  } catch (error) {
    if (error instanceof UnfitEdit) return { outcome: 'unfit', why: error.message }
    throw error
  }
}

/** Creates one mutant, and tries to detect it. */
export const kill = async (mutant: AnyMutant): Promise<Killing> =>
  'equivalent' in mutant
    ? { outcome: 'equivalent', why: mutant.equivalent }
    : withMutant(mutant, (mutated) => compare(mutated, mutant.probe))
