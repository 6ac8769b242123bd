/** Probes: a few runs for each kind of fault, so that the limits of a lock do not depend on what a campaign happens to meet. */

import type { AnyAlgorithm } from '#algorithms'
import type { GuaranteeName } from '#checkers'
import { SimulationError } from '#sim'
import { faultClassNamed } from '../../plans/random/classes/index.ts'
import { drawPlan, planDrawer } from '../../plans/random/draw.ts'
import type { PlanOptions } from '../../plans/random/draw.ts'
import { usualKindsOf } from '../../plans/random/kinds.ts'
import { currentHost } from '../../engine/plan/host.ts'
import type { Plan } from '../../engine/plan/plan.ts'
import { statedFor } from '../../engine/plan/service-options.ts'
import { withRecall } from '../../engine/run/recall.ts'
import { isTimeUp } from '../../engine/run/time-up.ts'
import { overridesIn, planScenario, scenarioNamed } from '../../plans/scenarios/index.ts'
import { isDefect } from '../../engine/endings/endings.ts'
import type { EndingName } from '../../engine/endings/endings.ts'
import type { ClassOverrides } from '../../plans/scenarios/index.ts'
import { workloadOf } from '../../engine/workloads/index.ts'
import type { Probe } from '../../engine/workloads/workload.ts'
import { confirmFailure, runForFailures } from '../diagnosis/hold-failures.ts'
import { measureNature } from '../../plans/fixed/lock-nature.ts'
import { pausedAtRequests } from '../../plans/fixed/paused-requests.ts'
import type { FailingRun } from '../diagnosis/failing-run.ts'

/** The request for probes. */
export interface ProbeOptions extends PlanOptions {
  /** The only guarantee to check. */
  readonly guarantee?: GuaranteeName | undefined
  /** The runs of the campaign that they belong to. A short campaign gets short probes. */
  readonly runs: number
  /** Limits that need no drawn plans, because the campaign has met them. */
  readonly known?: readonly EndingName[]
  /** Probe only for these limits. */
  readonly only?: readonly EndingName[]
}

/** What the probes have shown. */
export interface Probed {
  /** At most one for each guarantee and ending. */
  readonly failures: readonly FailingRun[]
  /** Limits that could not be looked for, because the lock's own code failed. */
  readonly unprobed: readonly EndingName[]
  /** Limits that were not looked for to the end, because the time was up. */
  readonly unfinished: readonly EndingName[]
}

/** The result without any probe. */
export const NOT_PROBED: Probed = { failures: [], unprobed: [], unfinished: [] }

/** Drawn plans of a probe, at most, and as a share of the campaign. */
const DRAWN_MAX = 60
const DRAWN_SHARE = 1 / 8
/** An aimed plan lasts for so many of the longest allowed waits. */
const HORIZON_WAITS = 3
/** Clients that poll without a pause reach this first. */
const EVENTS_MAX = 40_000

/** The plan with which a probe aims at the grant; undefined if it has none for this lock. */
const aimedPlan = (lock: AnyAlgorithm, { aimed }: Probe, overrides?: ClassOverrides) => {
  const scenario = typeof aimed === 'string' ? scenarioNamed(aimed) : aimed
  const plan =
    scenario && planScenario({ summary: '', source: '', ...scenario }, lock, 0, overrides)
  return plan === undefined || 'skip' in plan ? undefined : plan
}

function* plansOf(
  lock: AnyAlgorithm,
  probe: Probe,
  options: ProbeOptions,
): Generator<Plan, void, void> {
  const { runs, known = [] } = options
  const overrides = overridesIn(options)
  const { seeds = 1, under, finds } = probe
  const plan = aimedPlan(lock, probe, overrides)
  if (plan !== undefined && probe.pausesUntilMs !== undefined) {
    yield* pausedAtRequests(lock, { ...plan, eventsMax: EVENTS_MAX }, probe.pausesUntilMs)
  } else if (plan !== undefined) {
    // Clients may wait for as long as in the campaign.
    const { progressWithinMs } = drawPlan(lock, 0, overrides)
    const horizonMs = HORIZON_WAITS * progressWithinMs
    for (let seed = 0; seed < seeds; seed++)
      yield { ...plan, seed, progressWithinMs, horizonMs, eventsMax: EVENTS_MAX }
  }
  // The campaign is the search for defects. It may have met `late` without a pause.
  if (
    isDefect(finds) ||
    probe.isSetting === true ||
    (known.includes(finds) && under !== 'client-pause')
  )
    return
  const draw = planDrawer(lock, { ...overrides, under })
  if ('skip' in draw) return
  for (let seed = 0; seed < Math.min(DRAWN_MAX, runs * DRAWN_SHARE); seed++) yield draw(seed)
}

const probeLock = (lock: AnyAlgorithm, options: ProbeOptions): Probed => {
  const {
    faults: kinds = usualKindsOf(lock, options.service),
    parameters = {},
    guarantee,
    only,
  } = options
  const nature = measureNature(lock, parameters)
  const stated = statedFor(lock, options.service)
  const failures: FailingRun[] = []
  const failed = new Set<EndingName>()
  const late = new Set<EndingName>()
  const isShown = (limit: EndingName): boolean => failures.some(({ ending }) => ending === limit)
  const isNew = (one: FailingRun): boolean =>
    !failures.some(({ ending, guarantee: name }) => ending === one.ending && name === one.guarantee)
  for (const probe of workloadOf(lock, options).probes) {
    const { finds, under, affects } = probe
    const faultClass = faultClassNamed(under)
    const needed = faultClass.kinds
    const isAllowed =
      (probe.isSetting !== true || (options.faults ?? guarantee) === undefined) &&
      (needed.length === 0 || needed.some((kind) => kinds.includes(kind))) &&
      faultClass.ruledOut?.(stated) === undefined
    if (!isAllowed || affects?.(nature) === false || only?.includes(finds) === false) continue
    for (const plan of plansOf(lock, probe, options)) {
      if (isShown(finds)) break
      if (!plan.faults.every(({ kind }) => kinds.includes(kind))) continue
      if (isTimeUp()) {
        late.add(finds)
        break
      }
      try {
        const seen = runForFailures(lock, plan, guarantee).failures
        failures.push(...seen.flatMap((one) => confirmFailure(lock, one) ?? []).filter(isNew))
      } catch (error) {
        if (!(error instanceof SimulationError)) throw error
        failed.add(finds)
      }
    }
  }
  const notShown = (limits: ReadonlySet<EndingName>) =>
    [...limits].filter((limit) => !isShown(limit))
  return { failures, unprobed: notShown(failed), unfinished: notShown(late) }
}

/** Runs the probes that the kinds of faults allow. They do not depend on the seed of the campaign. */
export const probe = (algorithm: AnyAlgorithm, options: ProbeOptions): Probed =>
  workloadOf(algorithm, options).probes.length > 0
    ? currentHost().guarded(() => withRecall(algorithm, () => probeLock(algorithm, options)))
    : NOT_PROBED
