/** The outcome of a campaign: its exit code, and the guarantees that it did not test. */

import type { GuaranteeName } from '#checkers'
import { ENDING_NAMES, isDefect } from '../endings/endings.ts'
import { explainedBy, HARMFUL } from '../endings/hold-readers.ts'
import { campaignOutcome } from '../explore/campaign-outcome.ts'
import type { CampaignOutcome } from '../explore/campaign-outcome.ts'
import { EXIT } from '../run/outcome.ts'
import type { ExitCode } from '../run/outcome.ts'
import { workWarnings } from '../run/unjudged-work.ts'
import { parsePlan } from '../plan/plan.ts'
import { signatureOf } from '../shrink/signature.ts'
import type { FuzzResult, ViolatedGuarantee } from './fuzz-request.ts'

/** Guarantees that no run tested, although the lock offers them. */
export const untestedIn = ({ coverage }: FuzzResult): readonly GuaranteeName[] =>
  (Object.keys(coverage.verdicts) as GuaranteeName[]).filter((guarantee) => {
    const counts = coverage.verdicts[guarantee] ?? {}
    const isOffered = (counts.untested ?? 0) + (counts.inconclusive ?? 0) > 0
    return isOffered && (counts.held ?? 0) + (counts.violated ?? 0) === 0
  })

/** What the verdicts of the campaign do not cover, a sentence each. */
export const warningsIn = (result: FuzzResult): readonly string[] => {
  const guarantee = 'exclusion/effect'
  if (result.coverage.verdicts[guarantee] === undefined) return []
  return workWarnings(result.algorithm, untestedIn(result).includes(guarantee))
}

/** The outcome of the runs. */
export const fuzzOutcome = (result: FuzzResult): CampaignOutcome => {
  const {
    algorithm,
    coverage,
    guarantee: asked,
    runs,
    mishapCount,
    nondeterminism,
    edited,
  } = result
  // What only a probe has violated did not hold either.
  const probed = result.found.map(({ guarantee }) => [guarantee, { violated: 1 }] as const)
  const verdicts = { ...coverage.verdicts, ...Object.fromEntries(probed) }
  const outcome = campaignOutcome(algorithm, verdicts, {
    runs,
    errors: mishapCount,
    asked,
    defective: result.found
      .filter(({ ending }) => isDefect(ending?.name))
      .map(({ guarantee }) => guarantee),
  })
  // The violations may not be reproducible.
  if (nondeterminism.length > 0) return { ...outcome, exitCode: EXIT.input }
  const doubts = [
    ...(edited.length === 0 ? [] : [`edited meanwhile: ${edited.join(', ')}`]),
    // A probe may be the only run that violates a guarantee.
    ...(result.unfinished.length === 0 ? [] : ['the time was up before all probes had run']),
  ]
  if (doubts.length === 0) return outcome
  const { exitCode } = outcome
  return {
    ...outcome,
    whyInconclusive: [...outcome.whyInconclusive, ...doubts],
    exitCode: exitCode === EXIT.held ? EXIT.inconclusive : exitCode,
  }
}

/** 1 for a defect or if a guarantee that decides was violated, 2 if the lock's own code failed, 4 if the runs prove little. */
export const fuzzExitCode = (result: FuzzResult): ExitCode => fuzzOutcome(result).exitCode

/** Whether errors in the lock's own code come before the answer. Any client without a timeout hangs at a server that is down for good, so that must not hide the answer. */
export const hasOwnTrouble = ({
  mishapCount,
  nondeterminism,
  neverReleased,
  found,
}: FuzzResult): boolean =>
  mishapCount + nondeterminism.length > 0 || (neverReleased.runs > 0 && found.length === 0)

/** Whether a campaign has run to its end, has tested the data in the store, and has found nothing that does harm. */
export const hasProtectedData = (result: FuzzResult): boolean => {
  const { found, coverage, stopped } = result
  const isHarmless = ({ guarantee, repair }: ViolatedGuarantee): boolean =>
    repair === undefined && !HARMFUL.includes(explainedBy(guarantee))
  return (
    (coverage.verdicts['exclusion/effect']?.held ?? 0) > 0 &&
    (stopped === 'runs' || stopped === 'time') &&
    fuzzExitCode(result) === EXIT.held &&
    warningsIn(result).length === 0 &&
    found.every(isHarmless)
  )
}

type Caused = Pick<ViolatedGuarantee, 'guarantee' | 'counterexample' | 'anyLease' | 'ending'>

const faultsNameOf = ({ counterexample }: Caused): string =>
  signatureOf(parsePlan(counterexample.plan)).join('.') || 'no-fault'

/**
 * The name of a cause for files: `pause-client`, or `pause-client.any-lease` if every lock with a lease has it. If an earlier one of `all`
 * has the same name, its ending tells them apart.
 */
export const causeNameOf = (one: Caused, all: readonly Caused[] = []): string => {
  const first = all.find(
    (other) =>
      other.guarantee === one.guarantee &&
      other.anyLease === one.anyLease &&
      faultsNameOf(other) === faultsNameOf(one),
  )
  const ending = first === undefined || first === one ? undefined : one.ending?.name
  return [faultsNameOf(one), ending, one.anyLease ? 'any-lease' : undefined]
    .filter(Boolean)
    .join('.')
}

/** Numbers for sorting counterexamples, the most important criterion first. */
const distanceOf = ({
  ending,
  repair,
  decides,
  counterexample,
}: ViolatedGuarantee): readonly number[] => {
  const { faults = [], clients = 2, rounds = 1 } = counterexample.plan
  const size = [faults.length, clients, rounds]
  if (ending === undefined && decides && signatureOf(parsePlan(counterexample.plan)).length === 0)
    return [1, ...size]
  if (ending === undefined || repair === undefined) return [3, Number(!decides), ...size]
  const place = ENDING_NAMES.indexOf(ending.name)
  return isDefect(ending.name) ? [0, faults.length, place] : [2, place]
}

/** The order in which counterexamples are shown: the defects, the simplest first; guarantees that decide and are violated without any fault; the limits; the rest, first those that decide. */
export const byReportOrder = (one: ViolatedGuarantee, other: ViolatedGuarantee): number => {
  const theirs = distanceOf(other)
  return (
    distanceOf(one)
      .map((value, index) => value - (theirs[index] ?? 0))
      .find(Boolean) ?? 0
  )
}
