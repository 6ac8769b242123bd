/** The work of threads for `diff`: comparing runs, and explaining what only one version shows. */

import { isOperation, isRealCode } from '#algorithms'
import type { GuaranteeName } from '#checkers'
import { isAsked } from '#checkers'
import { advise } from '../../explain/answer/advise.ts'
import type { OwnFinding } from '../../explain/answer/compare-answers.ts'
import { findWorseSituation } from '../../explain/answer/worse-situation.ts'
import { NEIGHBOUR_COUNT } from '../../explain/shrink/similar-plans.ts'
import { diagnose } from '../../explain/diagnosis/diagnose.ts'
import { isDefect } from '../../engine/endings/endings.ts'
import type { Ending } from '../../engine/endings/endings.ts'
import { HARMFUL } from '../../engine/endings/hold-readers.ts'
import { given } from '../../engine/plan/defaults.ts'
import type { CampaignOptions, RunRange } from '../fuzz/campaign.ts'
import { comparedPlans, compareRuns, hasOwnPlans, versionsOf } from './compare.ts'
import type { Comparison, Side } from './compare.ts'
import type { Contrast } from './contrast.ts'
import { confirmDifference } from './difference.ts'
import type { VersionDifference } from './difference.ts'
import { confirmOwnEnding, stopsRenewing } from './own-ending.ts'
import { currentHost } from '../../engine/plan/host.ts'
import type { Plan } from '../../engine/plan/plan.ts'
import { parsePlan } from '../../engine/plan/plan.ts'
import { beginRun } from '../../engine/run/heartbeat.ts'
import type { Runner } from '../../engine/runner/runner.ts'
import type { Finding } from '../../explain/answer/answer.ts'
import { withoutTraps } from '../../user-code/traps/traps.ts'
import { counterexampleOf } from '../../explain/shrink/explain.ts'
import { explainViolation } from '../fuzz/smallest.ts'
import type { SuspectGroup } from './diff-suspects.ts'
import { sourceOf } from '../fuzz/campaign-options.ts'
import type { WorkerTask } from '../fuzz/workers.ts'
import { showing } from './contrast.ts'
import { explainOwnFailure } from './operation-differences.ts'
import { planForVersion } from './version-plan.ts'

/** A defect, a limit or a violated guarantee of only one version, with the smallest plan that shows it. */
export interface FoundDifference
  extends Finding, Pick<OwnFinding, 'byName' | 'wasHidden' | 'key' | 'worsened' | 'isOtherLease'> {
  /** The version that has it. */
  readonly failing: Side
  readonly similar: VersionDifference['similar']
}

/** Some runs of both versions. */
export const compareTask: WorkerTask<CampaignOptions & RunRange, Comparison> = {
  module: import.meta.url,
  name: 'compareTask',
  work: (after, { from, to, skip, ...options }, [before = after]) =>
    compareRuns({ before, after }, options, { from, to, ...(skip === undefined ? {} : { skip }) }),
}

/** A group to explain. */
interface GroupToExplain extends SuspectGroup {
  readonly options: CampaignOptions
  /** The time that is left. */
  readonly timeMs: number | undefined
}

/** So many of the likeliest suspects are examined to the end, however busy the machine is. The others hardly matter. */
const EXAMINED_MIN = 10

/** A defect as `fuzz` reports it; undefined if that counterexample is no longer one of only this version. */
const smallestOf = (contrast: Contrast, plan: Plan, { name }: Ending, options: CampaignOptions) => {
  const { failing, other, guarantee } = contrast
  const wanted = { source: sourceOf(options), asked: options.guarantee }
  const made = explainViolation(failing, { guarantee, plan, ending: name }, wanted, () => undefined)
  if ('unrepeatable' in made || made.ending?.name !== name) return undefined
  const shows = showing({ runner: other }, { ...contrast, ending: name })
  return shows(parsePlan(made.counterexample.plan)) && !shows(plan) ? undefined : made
}

/** A difference with its counterexample, and with its repair if the violation is part of the answer on the lock. */
const foundDifference = (
  { failing, options }: GroupToExplain,
  contrast: Contrast,
  { plan, minimal, similar }: VersionDifference,
  known?: Ending,
): FoundDifference => {
  const { failing: runner, guarantee, ending: name } = contrast
  const examined = { runner, guarantee }
  const byName = name !== undefined
  const counterexample = counterexampleOf({ ...examined, plan, minimal, everyFault: byName })
  const found = { failing, guarantee, counterexample, similar, byName }
  const ending = known ?? diagnose(examined, plan)?.ending
  const isHarmful = byName || isAsked(guarantee, options.guarantee) || HARMFUL.includes(guarantee)
  if (ending === undefined || (isDefect(ending.name) && !isHarmful)) return found
  const smallest = isDefect(ending.name) ? smallestOf(contrast, plan, ending, options) : undefined
  return { ...found, ...(smallest ?? { ending, ...advise(examined, plan, ending) }) }
}

const explainGroup = (
  after: Runner,
  group: GroupToExplain,
  [before = after]: readonly Runner[],
): FoundDifference | undefined => {
  const { options, failing, ending, own, suspects, timeMs = Infinity } = group
  const runners = { before, after }
  const versions = versionsOf(runners)
  if (hasOwnPlans(versions)) return explainOwnFailure(runners, group, options)
  const nowMs = (): number => withoutTraps(() => performance.now())
  const endsAtMs = nowMs() + timeMs
  const { planOf } = comparedPlans(versions, options)
  const contrastIn = (guarantee: GuaranteeName): Contrast => ({
    guarantee,
    failing: runners[failing],
    other: failing === 'after' ? before : after,
    fencing: options.fencing,
    service: options.service,
    ...(ending === undefined ? {} : { ending }),
  })
  if (group.situations !== undefined) {
    const { broken, earlier, isOtherLease } = group.situations
    const worse = findWorseSituation(after, broken, {
      ...earlier,
      accepts: before.algorithm.accepts,
    })
    const similar = { runs: NEIGHBOUR_COUNT, violated: NEIGHBOUR_COUNT }
    return worse && { ...worse, failing, similar, byName: false, isOtherLease }
  }
  if (group.fixed !== undefined) {
    const { guarantee, plan, key, diagnosis } = group.fixed
    const difference = { plan, minimal: false, similar: { runs: 1, violated: 1 } }
    const byName = options.guarantee === undefined
    const found = {
      ...foundDifference(group, contrastIn(guarantee), difference, diagnosis?.ending),
      ...given({ key }),
      byName,
    }
    const wasHidden =
      ending === 'not-renewed' &&
      group.otherExpires !== true &&
      stopsRenewing(contrastIn(guarantee), [plan])
    return wasHidden ? { ...found, wasHidden } : found
  }
  if (own !== undefined) {
    const { guarantee, run = 0, plan } = own
    beginRun(run)
    const contrast = contrastIn(guarantee)
    const difference = confirmOwnEnding(contrast, plan)
    if (difference !== undefined) {
      const found = foundDifference(group, contrast, difference, difference.ending)
      return difference.wasHidden ? { ...found, wasHidden: true } : found
    }
  }
  for (const [examined, { run, guarantee }] of suspects.entries()) {
    if (examined >= EXAMINED_MIN && nowMs() > endsAtMs) break
    beginRun(run)
    const contrast = contrastIn(guarantee)
    const difference = confirmDifference(contrast, planOf(run))
    const found = difference && foundDifference(group, contrast, difference)
    // What looked like this defect may need a limit as well.
    if (found !== undefined && (ending === undefined || found.ending?.name === ending)) return found
  }
  return undefined
}

/** Whether the new version ends its own process in the counterexample of the old one. That hides the harm, and is no repair. */
const isHiddenByExit = (
  after: Runner,
  { failing, counterexample }: FoundDifference,
  options: CampaignOptions,
): boolean => {
  if (failing === 'after' || !isRealCode(after.algorithm) || isOperation(after.algorithm))
    return false
  const plan = planForVersion(after.algorithm, parsePlan(counterexample.plan), options)
  return after
    .run(plan, 'facts', { checkers: [] })
    .facts.some(
      (one) => one.kind === 'crashed' && one.why !== undefined && one.stopped === undefined,
    )
}

/** Finds the first suspect of a group that is no coincidence. */
export const explainTask: WorkerTask<GroupToExplain, FoundDifference | undefined> = {
  module: import.meta.url,
  name: 'explainTask',
  work: (after, group, others) =>
    currentHost().guarded(() => {
      const found = explainGroup(after, group, others)
      return found && isHiddenByExit(after, found, group.options) ? undefined : found
    }),
}
