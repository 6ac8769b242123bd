/** The answer of a campaign: its findings in order, what it did not test, and its exit code. */

import { isOperation } from '#algorithms'
import type { GuaranteeName } from '#checkers'
import {
  byNumbers,
  isAnswered,
  isDefectFound,
  assumedOf,
  withRemedy,
} from '../../explain/answer/answer.ts'
import type { Answer, Explanation } from '../../explain/answer/answer.ts'
import { ENDING_NAMES, isDefect, isOutsideAssumptions } from '../../engine/endings/endings.ts'
import { explainedBy, HARMFUL } from '../../engine/endings/hold-readers.ts'
import { campaignOutcome, withBusyRuns } from './campaign-outcome.ts'
import type { CampaignOutcome } from './campaign-outcome.ts'
import { isScripted } from '../../engine/plan/work.ts'
import { EXIT } from '../../engine/run/outcome.ts'
import { parsePlan } from '../../engine/plan/plan.ts'
import { priceWarnings } from '../../engine/plan/priced-settings.ts'
import { warningsOn } from '../../engine/run/unjudged-work.ts'
import { signatureOf } from '../../explain/shrink/signature.ts'
import type { FuzzResult, ViolatedGuarantee } from './fuzz-request.ts'
import type { VerdictCounts } from './sum.ts'

const untestedIn = ({ coverage, examination }: FuzzResult): readonly GuaranteeName[] =>
  (Object.keys(coverage.verdicts) as GuaranteeName[]).filter((guarantee) => {
    const counts = withBusyRuns(guarantee, coverage.verdicts[guarantee], examination)
    const isOffered = (counts.untested ?? 0) + (counts.inconclusive ?? 0) > 0
    return isOffered && (counts.held ?? 0) + (counts.violated ?? 0) === 0
  })

/** Whether a finding is a limit that the owner lives with. */
export const isAccepted = (
  { accepts }: Pick<FuzzResult, 'accepts'>,
  { ending }: Explanation,
): boolean => accepts.some((name) => name === ending?.name)

/** Whether a finding counts for the verdicts. One that shows which assumption peers need does not. */
export const isViolation = ({ ending }: Explanation): boolean => !isOutsideAssumptions(ending?.name)

/** The guarantees that only accepted limits violate. */
const acceptedIn = (result: FuzzResult): readonly GuaranteeName[] =>
  result.found
    .filter(isViolation)
    .filter(({ guarantee }, _index, all) =>
      all.every((one) => one.guarantee !== guarantee || isAccepted(result, one)),
    )
    .map(({ guarantee }) => guarantee)

/** The runs of an operation that ended before its invariant. */
export const unjudgedRunsOf = ({
  examination,
  coverage,
}: Pick<FuzzResult, 'examination' | 'coverage'>): number =>
  (examination.sweep?.unjudged ?? 0) + (coverage.verdicts.invariant?.inconclusive ?? 0)

/** With more of them than this share, a campaign is inconclusive. */
const UNJUDGED_MAX = 0.1

const IF_UNENDED =
  'Either the work is never done, or the invariant waits for the wrong thing: let it throw at a deadline to get the story'

/** The reason if there are more, or if the invariant did not end in any one. The other arguments are about the random runs. */
export const whyFewJudged = (
  { sweep, runs: fixed }: FuzzResult['examination'],
  invariant: VerdictCounts | undefined,
  runs: number,
  { firstUnended: first }: Pick<FuzzResult['coverage'], 'firstUnended'>,
): readonly string[] => {
  const unended = sweep?.unended ?? (first && `with seed ${first.seed}, ${first.message}`)
  if (unended !== undefined) return [`${unended}. ${IF_UNENDED}`]
  return (sweep?.unjudged ?? 0) + (invariant?.inconclusive ?? 0) > UNJUDGED_MAX * (runs + fixed)
    ? ['too many runs ended before the invariant']
    : []
}

/** Exit code 1 for a violation that decides, 2 if the lock's code failed, 4 if inconclusive. */
const fuzzOutcome = (result: FuzzResult): CampaignOutcome => {
  const { algorithm, found, asked, runs, mishapCount: errors, edited } = result
  // What only a systematic run has violated did not hold either.
  const shown = found
    .filter(isViolation)
    .map(({ guarantee }) => [guarantee, { violated: 1 }] as const)
  const starvation = withBusyRuns(
    'starvation',
    result.coverage.verdicts.starvation,
    result.examination,
  )
  const verdicts = { ...result.coverage.verdicts, starvation, ...Object.fromEntries(shown) }
  const defective = found.flatMap((one) => (isDefect(one.ending?.name) ? one.guarantee : []))
  const { whyIncomplete } = result.examination
  const doubts = [
    ...(whyIncomplete === undefined ? [] : [whyIncomplete]),
    ...(edited.length === 0 ? [] : [`edited meanwhile: ${edited.join(', ')}`]),
    ...(isOperation(algorithm)
      ? whyFewJudged(result.examination, result.coverage.verdicts.invariant, runs, result.coverage)
      : []),
  ]
  const accepted = acceptedIn(result)
  const all = {
    runs: runs + (found.length > 0 ? result.examination.runs : 0),
    errors,
    asked,
    defective,
    doubts,
    accepted,
  }
  const outcome = campaignOutcome(algorithm, verdicts, all)
  // The violations may not be reproducible.
  return result.nondeterminism.length > 0 ? { ...outcome, exitCode: EXIT.input } : outcome
}

export interface CampaignAnswer extends Answer<ViolatedGuarantee> {
  /** Guarantees that no run tested, although the lock offers them. */
  readonly untested: readonly GuaranteeName[]
  /** Whether errors in the lock's own code come before the findings. */
  readonly hasOwnTrouble: boolean
  /** Whether it ran to its end, tested the data in the store, and found nothing harmful. */
  readonly hasProtectedData: boolean
}

/** A campaign as reports take it: its answer, and the numbers of its runs. */
export type AnsweredCampaign = Omit<FuzzResult, 'found' | 'service'> & {
  readonly answer: CampaignAnswer
}

const isHarmless = ({ guarantee, repair }: ViolatedGuarantee): boolean =>
  repair === undefined && !HARMFUL.includes(explainedBy(guarantee))

export const campaignAnswer = (result: FuzzResult): CampaignAnswer => {
  const { found, service, coverage, stopped, mishapCount, nondeterminism, neverReleased } = result
  const outcome = fuzzOutcome(result)
  const untested = untestedIn(result).filter((guarantee) => guarantee !== 'contention')
  const effect = coverage.verdicts['exclusion/effect']
  const { weakness } = (outcome.exitCode !== EXIT.broken && result.examination.sweep) || {}
  const warnings = [
    ...(weakness === undefined ? [] : [weakness]),
    ...(result.examination.caveats ?? []),
    ...warningsOn(result.algorithm, effect && untested.includes('exclusion/effect')),
    ...priceWarnings(result.algorithm, result.parameters),
  ]
  const isWhole = (stopped === 'runs' || stopped === 'time') && warnings.length === 0
  return {
    ...outcome,
    // The remedy of a checker may not fit the cause, so it is only the last resort.
    findings: found.map((one, index) => (index === 0 ? withRemedy(one, result.algorithm) : one)),
    assumed: { service, ...assumedOf(result.algorithm) },
    warnings,
    inputs: result.algorithm.realCode?.notes.inputs,
    untested,
    // Any client without a timeout hangs at a server that stays down, so that hides no finding.
    hasOwnTrouble:
      mishapCount + nondeterminism.length > 0 || (neverReleased.runs > 0 && found.length === 0),
    hasProtectedData:
      isWhole &&
      (effect?.held ?? 0) > 0 &&
      outcome.exitCode === EXIT.held &&
      found.every(isHarmless),
  }
}

/** The result with its answer. */
export const answered = (result: FuzzResult) => ({ ...result, answer: campaignAnswer(result) })

type Caused = Pick<ViolatedGuarantee, 'guarantee' | 'counterexample' | 'anyLease' | 'ending'>

const faultsOf = ({ counterexample }: Caused) => signatureOf(parsePlan(counterexample.plan))

const faultsNameOf = (one: Caused): string => faultsOf(one).join('.') || 'no-fault'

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

/** The order in which counterexamples are shown: the defects, the simplest first; guarantees that decide and are violated without any fault; the limits; the rest, first those that decide. */
export const byReportOrder = byNumbers((one: ViolatedGuarantee) => {
  const { faults = [], clocks = {}, clients = 2, rounds = 1 } = one.counterexample.plan
  const size = [faults.length, clients, rounds]
  if (one.ending === undefined && one.decides && faultsOf(one).length === 0) return [1, ...size]
  if (!isAnswered(one)) return [3, Number(!one.decides), ...size]
  const place = ENDING_NAMES.indexOf(one.ending.name)
  // Systematic runs keep their order, in which a cause comes before its consequences.
  const isFixed = isScripted(one.counterexample.plan)
  const troubles = faults.length + Object.keys(clocks).length
  return isDefectFound(one) ? [0, troubles, isFixed ? -1 : place] : [2, place]
})

/** The order for an operation: the mildest failure that is not accepted comes first, and wrong data before a wait. */
export const byMildness = (accepts: FuzzResult['accepts']) =>
  byNumbers((one: ViolatedGuarantee) => [
    Number(isAccepted({ accepts }, one)),
    one.ending === undefined ? ENDING_NAMES.length : ENDING_NAMES.indexOf(one.ending.name),
    HARMFUL.indexOf(one.guarantee),
  ])
