/** Prepares the result of a campaign for its reports, which run nothing themselves. */

import { sourceOf } from '../../runs/commands/fuzz/campaign-options.ts'
import type { AnsweredCampaign } from '../../runs/commands/fuzz/fuzz-outcome.ts'
import type { FuzzRequest, ViolatedGuarantee } from '../../runs/commands/fuzz/fuzz-request.ts'
import { planOfRun } from '../../runs/commands/fuzz/campaign.ts'
import { fencingOf } from '../../runs/engine/plan/fencing.ts'
import { referenceOf } from '../../runs/engine/plan/loaded.ts'
import { parsePlan } from '../../runs/engine/plan/plan.ts'
import { portableCommand } from '../../runs/engine/plan/repeat.ts'
import { parametersOf } from '../../runs/engine/plan/resolve.ts'
import { isDefectFound } from '../../runs/explain/answer/answer.ts'
import type { Failure } from '../../runs/explain/story/failure.ts'
import { findOriginal, runForFailure } from '../../runs/explain/story/failure-runs.ts'
import type { ShownFailure } from '../../runs/output/text/counterexample-text.ts'
import { findingsToShow } from '../../runs/output/text/fuzz-answer.ts'
import type { FuzzReportInput } from '../../runs/output/text/fuzz-report-input.ts'
import { fuzzOptions } from '../options/ask-fuzz.ts'
import { DOCS } from '../terminal/docs.ts'
import type { Io } from '../terminal/io.ts'
import { findFailure, replayCommand } from './failures.ts'

type Failures = FuzzReportInput['failures']

const planOf = ({ counterexample }: ViolatedGuarantee) => parsePlan(counterexample.plan)

/** The author of a copy looks for the defects of the own edit, so those that the original has too come last. */
const inReportOrder = (
  entries: readonly (readonly [ViolatedGuarantee, ShownFailure])[],
): Failures => {
  const defects = entries.filter(([one]) => isDefectFound(one))
  const inherited = defects.filter(([, { original }]) => original !== undefined)
  return new Map([
    ...defects.filter((one) => !inherited.includes(one)),
    ...inherited,
    ...entries.filter((one) => !defects.includes(one)),
  ])
}

const entryOf = (
  result: AnsweredCampaign,
  one: ViolatedGuarantee,
  failure: Failure | undefined,
  command: string,
) =>
  failure === undefined
    ? []
    : [
        [
          one,
          {
            ...failure,
            command,
            html: one.html,
            original: findOriginal(result.algorithm, planOf(one), one),
          },
        ] as const,
      ]

/** These findings as counterexamples, with commands for any machine. All runs are made in this thread. */
export const failuresHere = (
  result: AnsweredCampaign,
  findings = findingsToShow(result),
): Failures =>
  inReportOrder(
    findings.flatMap((one) =>
      entryOf(
        result,
        one,
        runForFailure(result.algorithm, planOf(one), one),
        portableCommand(one.counterexample, referenceOf(result.algorithm)),
      ),
    ),
  )

/** The same for this output. */
export const failuresFor = async (
  result: AnsweredCampaign,
  findings: readonly ViolatedGuarantee[],
  io: Io,
): Promise<Failures> => {
  const { algorithm } = result
  const entries = []
  for (const one of findings) {
    const failure = await findFailure(algorithm, planOf(one), one)
    entries.push(
      ...entryOf(
        result,
        one,
        failure,
        replayCommand(one, referenceOf(algorithm), io, result.asked),
      ),
    )
  }
  return inReportOrder(entries)
}

/** The input for the report: the result, its counterexamples, and the plans of failed runs. */
export const prepareReport = (
  result: AnsweredCampaign,
  request: FuzzRequest,
  failures = failuresHere(result),
): FuzzReportInput => {
  const { algorithm, mishaps, neverReleased, processEnded } = result
  const planOfError = (failed: { readonly run: number } | undefined) =>
    failed === undefined ? undefined : planOfRun(algorithm, sourceOf(request), failed.run - 1)
  return {
    result,
    reference: referenceOf(algorithm),
    options: fuzzOptions(request),
    until: request.until,
    failures,
    fencing: fencingOf(
      algorithm,
      parametersOf(algorithm, request.parameters ?? {}),
      request.fencing,
    ),
    docs: DOCS,
    failedPlan: planOfError(mishaps[0]),
    stuckPlan: planOfError(neverReleased.first),
    endedPlan: planOfError(processEnded.first),
  }
}
