/** Confirms a defect or a limit that the runs have shown for only one version. */

import { diagnose } from '../../explain/diagnosis/diagnose.ts'
import { observe } from '../../explain/diagnosis/observe-run.ts'
import { isRegression } from '../../engine/endings/endings.ts'
import type { Ending } from '../../engine/endings/endings.ts'
import { holdRecordsAt } from '../../engine/endings/hold-records.ts'
import { shrinkEnding } from '../../explain/diagnosis/shrink-ending.ts'
import type { Plan } from '../../engine/plan/plan.ts'
import { lockSetupWith } from '../../engine/run/resolve-plan.ts'
import { measureLock } from '../../engine/runner/measure-lock.ts'
import { reseeded, similarPlans } from '../../explain/shrink/similar-plans.ts'
import { otherVersionOf, showing } from './contrast.ts'
import type { Contrast } from './contrast.ts'
import { effortOf, shrinkOptionsOf } from './difference.ts'
import type { VersionDifference } from './difference.ts'
import { planForVersion } from './version-plan.ts'

/** The plan is also tried with so many other seeds. */
const SEEDS = 30
/** If both versions had it equally often, one would show it so many times and the other never in one case of 128. */
const SHOWN_MIN = 7

/** A plan with which only one version has this ending. */
export interface OwnEnding extends VersionDifference {
  readonly ending: Ending
  /** Whether the other version makes the same mistake, which another defect hides. */
  readonly wasHidden: boolean
}

/** Whether the other version also works for longer than a lease without renewing it. That did no harm if nobody could take its lock. */
export const stopsRenewing = (
  { failing, other, guarantee, ...asked }: Contrast,
  plans: readonly Plan[],
): boolean =>
  plans.some((plan) => {
    const { algorithm } =
      measureLock(other, plan.parameters).carrier === 'nothing' ? failing : other
    const leaseMs = lockSetupWith(algorithm, plan.parameters).ttlMs
    const { facts } = observe(
      { runner: other, guarantee },
      planForVersion(other.algorithm, plan, asked),
    )
    return [...holdRecordsAt(facts, Infinity).values()].some(
      ({ releasingMs = 0, renewedMs = Infinity }) => releasingMs - renewedMs > leaseMs,
    )
  })

/** The smallest plan with this ending; undefined if the other version has it too, with this plan or a similar one. */
export const confirmOwnEnding = (contrast: Contrast, drawn: Plan): OwnEnding | undefined => {
  const { failing: runner, guarantee } = contrast
  const target = { runner, guarantee }
  const diagnosis = diagnose(target, planForVersion(runner.algorithm, drawn, contrast))
  if (diagnosis === undefined || diagnosis.ending.name !== contrast.ending) return undefined
  // A limit may look like a defect.
  const looks = { ...contrast, ending: diagnosis.looksLike.name }
  const other = otherVersionOf(looks)
  if (other.shows(diagnosis.plan)) return undefined
  const { plan, minimal, ending } = shrinkEnding(
    target,
    diagnosis,
    () => true,
    shrinkOptionsOf(contrast),
  )
  const { quick, thorough } = effortOf(contrast)
  const { near, far } = similarPlans(plan, runner, isRegression(ending.name) ? thorough : quick)
  const similar = [...reseeded(plan, SEEDS), ...near]
  if (other.shows(plan) || [...similar, ...far].some(other.showsInTurn)) return undefined
  const failed = similar.filter(showing({ runner }, looks))
  if (failed.length < SHOWN_MIN) return undefined
  const wasHidden =
    ending.name === 'not-renewed' && stopsRenewing(contrast, [plan, ...failed.slice(0, SEEDS)])
  return {
    plan,
    minimal,
    ending,
    wasHidden,
    similar: { runs: similar.length, violated: failed.length },
  }
}
