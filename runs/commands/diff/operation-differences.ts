/** Confirms a failure of one version of an operation by looking for it in the other, whose requests have other numbers and times. */

import type { Operation } from '#algorithms'
import { sourceOf } from '../fuzz/campaign-options.ts'
import { diagnose, diagnosisOf } from '../../explain/diagnosis/diagnose.ts'
import type { CampaignOptions } from '../fuzz/campaign.ts'
import { explainViolation } from '../fuzz/smallest.ts'
import { InputError } from '../../engine/plan/errors.ts'
import { statedFor } from '../../engine/plan/service-options.ts'
import { isScripted } from '../../engine/plan/work.ts'
import { shapeOfText } from '../../engine/requests/job-requests.ts'
import type { Runner } from '../../engine/runner/runner.ts'
import { troublesOf } from '../../engine/workloads/operation/job-troubles.ts'
import type { FailingRun } from '../../explain/diagnosis/failing-run.ts'
import { jittered, withAims } from '../../explain/shrink/similar-plans.ts'
import { otherSide } from './compare.ts'
import type { VersionRunners } from './compare.ts'
import type { FoundDifference } from './diff-tasks.ts'
import type { SuspectGroup } from './diff-suspects.ts'
import { unaccepted } from './job-failures.ts'
import { planForVersion } from './version-plan.ts'

/** The other version has had the same sweep, but not the same luck in its random runs. */
const TRIES = { fixed: 7, drawn: 199 }

const shapesOf = ({ observed }: Operation): readonly string[] =>
  observed.jobs.flatMap(({ requests }) => requests.map(shapeOfText))

/** For the number of a request, the number of the same request in the other version. */
const matchRequests = (from: Operation, to: Operation) => {
  const [own, others] = [shapesOf(from), shapesOf(to)]
  const matched = (nth: number): number => {
    if (nth === 0) return 0
    const shape = own[nth - 1]
    const earlier = own.slice(0, nth - 1).filter((one) => one === shape).length
    const alike = others.flatMap((one, index) => (one === shape ? index + 1 : []))
    return alike[earlier] ?? matched(nth - 1) + 1
  }
  return matched
}

/** Whether a run of the other version shows this failure, or a race that would hide it. */
const seekInOther = ({ guarantee, ending, plan }: FailingRun, own: Operation, runner: Runner) => {
  const other = runner.algorithm as Operation
  const matched = matchRequests(own, other)
  const same = withAims(plan, (nth, event) => (event === 'job-asks' ? matched(nth) : nth))
  const spreadMs = Math.max(2, Math.abs(own.observed.jobMs - other.observed.jobMs))
  const similar = jittered(same, TRIES[isScripted(plan) ? 'fixed' : 'drawn'], spreadMs)
  return [same, ...similar].some((one) => {
    const name = diagnose({ runner, guarantee }, one)?.ending.name
    return name === ending || name === 'race'
  })
}

/**
 * The difference with its counterexample; undefined if the other version has only been lucky.
 *
 * @throws InputError if its run cannot be repeated
 */
export const explainOwnFailure = (
  runners: VersionRunners,
  { failing, own, wasHidden = false }: SuspectGroup,
  options: CampaignOptions,
): FoundDifference | undefined => {
  if (own?.ending === undefined) return undefined
  const [runner, otherRunner] = [runners[failing], runners[otherSide(failing)]]
  const [algorithm, other] = [runner.algorithm as Operation, otherRunner.algorithm as Operation]
  const { guarantee, ending } = own
  const isDrawn = own.run !== undefined
  const { plan } = (isDrawn && diagnosisOf(runner, own)) || own
  // A fault that is not tried for the other version, such as the loss of its data, would prove nothing.
  const limits = { kinds: options.faults, stated: statedFor(other, options.service) }
  const isTried =
    ending === 'race' || troublesOf(other, limits).some((one) => one.ending === ending)
  const failure = { guarantee, ending, plan: planForVersion(other, plan, options) }
  if (!wasHidden && isTried && seekInOther(failure, algorithm, otherRunner)) return undefined
  // Only a regression is worth shrinking.
  const isWorse = failing === 'after' && !wasHidden && unaccepted(algorithm, [own]).length > 0
  const wanted = { source: sourceOf(options), asDrawn: isDrawn && !isWorse }
  const made = explainViolation(runner, { ...own, plan }, wanted)
  if ('unrepeatable' in made) throw new InputError(made.unrepeatable)
  return { ...made, failing, byName: true, wasHidden, similar: { runs: 1, violated: 1 } }
}
