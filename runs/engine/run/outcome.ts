/** The outcome of a run: which guarantees it violated, which it did not test, and the exit code. */

import { checkers, countOf, inMs, isAsked, membersOf } from '#checkers'
import type { GuaranteeName, RunEnd, Verdict, VerdictName } from '#checkers'
import { faults } from '#sim'
import { DEFAULTS } from '../plan/defaults.ts'
import { roundMsOf, totalWorkMs } from '../plan/work.ts'
import type { Plan } from '../plan/plan.ts'
import type { Remark } from './warnings.ts'

/** Exit codes of every command. */
export const EXIT = { held: 0, broken: 1, input: 2, bug: 3, inconclusive: 4 } as const

/** One of these exit codes. */
export type ExitCode = (typeof EXIT)[keyof typeof EXIT]

/** The verdict on a guarantee, of one run or of many. */
interface Judged {
  readonly guarantee: string
  readonly verdict: VerdictName
}

/** Verdicts, grouped by what they mean for the exit code. */
export interface WeighedVerdicts<One extends Judged = Judged> {
  /** Violated guarantees that decide the exit code. */
  readonly broken: readonly One[]
  /** Violated guarantees that do not, because the lock does not document them. */
  readonly undocumented: readonly One[]
  /** Reasons why the runs prove little if no guarantee was violated. */
  readonly whyInconclusive: readonly string[]
}

/** The outcome of a run. */
export interface Outcome extends WeighedVerdicts<Verdict<string>> {
  readonly exitCode: ExitCode
  /** `cut off at 1,500 ms` if the run reached its limit of events before it was over. */
  readonly cutOff?: string
}

/** The part of a lock that the outcome depends on. Traces contain it too. */
export interface Claims {
  readonly claims: readonly { readonly guarantee: string }[]
  readonly holderBy?: string | undefined
}

/** Guarantees that every user of a lock or of a commit protocol needs. */
export const NEEDED_BY_ALL: readonly GuaranteeName[] = ['once', 'exclusion/effect', 'agreement']

/** Further guarantees that decide if the lock documents none. Most locks of users document none. */
const NEEDED_WITHOUT_CLAIMS: readonly string[] = ['ownership', 'deadlock-freedom']

/** Whether the lock documents this guarantee. */
export const isClaimed = ({ claims }: Claims, guarantee: string): boolean =>
  claims.some((claim) => claim.guarantee === guarantee)

/**
 * Whether this guarantee decides the exit code, and must be tested for exit code 0. `asked` is the guarantee that the
 * user named, if any, and `defective` are those that a defect of the lock has violated.
 */
export const decides = (
  lock: Claims,
  guarantee: string,
  asked?: string,
  defective: readonly string[] = [],
): boolean =>
  isAsked(guarantee, asked) ||
  defective.includes(guarantee) ||
  NEEDED_BY_ALL.some((name) => name === guarantee) ||
  // Only what states an invariant has a verdict on it.
  guarantee === 'invariant' ||
  isClaimed(lock, guarantee) ||
  (lock.claims.length === 0 && NEEDED_WITHOUT_CLAIMS.includes(guarantee))

const lacksDueTimes = ({ guarantee, verdict }: Judged): boolean =>
  guarantee === 'once' && verdict === 'not offered'

/** The same for a verdict. Without due times `once` is not offered, and decides nothing. */
export const decidesWith = (
  lock: Claims,
  { guarantee, verdict }: Judged,
  asked?: string,
  defective?: readonly string[],
): boolean =>
  lacksDueTimes({ guarantee, verdict })
    ? isAsked(guarantee, asked)
    : decides(lock, guarantee, asked, defective)

/** Whether only runs made for this guarantee test it. */
const isOccasional = (guarantee: string): boolean =>
  checkers.find((checker) => checker.guarantee === guarantee)?.occasional === true

/** Whether this guarantee decides and was not tested. */
export const isDoubtful = (
  lock: Claims,
  { guarantee, verdict }: Judged,
  asked?: string,
): boolean => {
  if (
    verdict === 'held' ||
    verdict === 'violated' ||
    !decidesWith(lock, { guarantee, verdict }, asked)
  )
    return false
  // No number of runs would test it, and a warning says so.
  if (lock.holderBy === 'told' && guarantee === 'ownership')
    return isAsked(guarantee, asked) || isClaimed(lock, guarantee)
  return verdict !== 'untested' || isAsked(guarantee, asked) || !isOccasional(guarantee)
}

/** Groups the verdicts on a lock. `asked` is the guarantee that the user named, if any. */
export const weigh = <One extends Judged>(
  lock: Claims,
  verdicts: readonly One[],
  asked?: string,
  defective?: readonly string[],
): WeighedVerdicts<One> => {
  const violated = verdicts.filter(({ verdict }) => verdict === 'violated')
  return {
    broken: violated.filter(({ guarantee }) => decides(lock, guarantee, asked, defective)),
    undocumented: violated.filter(({ guarantee }) => !decides(lock, guarantee, asked, defective)),
    whyInconclusive: verdicts
      .filter((one) => isDoubtful(lock, one, asked))
      .map(
        (one) =>
          `${one.guarantee} is ${one.verdict}${lacksDueTimes(one) ? ' without due times (--due)' : ''}`,
      ),
  }
}

/** The exit code for these verdicts. */
export const exitCodeOf = ({ broken, whyInconclusive }: WeighedVerdicts): ExitCode => {
  if (broken.length > 0) return EXIT.broken
  return whyInconclusive.length > 0 ? EXIT.inconclusive : EXIT.held
}

/** Faults that never took effect. Faults in a written plan are all expected to; of drawn ones, one is enough. */
const missed = (plan: Plan, landed: readonly number[]): readonly string[] => {
  if (plan.drawn) {
    // Without the failover itself, a run under "failover" has tested nothing of it.
    const replaced = plan.faults.flatMap((fault, index) =>
      faults[fault.kind].effect === 'repair' ? [{ kind: fault.kind, index }] : [],
    )
    const [first] = replaced
    if (first !== undefined && !replaced.some(({ index }) => landed.includes(index))) {
      return [`the ${first.kind} never took effect`]
    }
    return plan.faults.length > 0 && landed.length === 0 ? ['no fault took effect'] : []
  }
  return plan.faults.flatMap(({ kind }, index) => {
    const { needs } = faults[kind]
    const why = needs === undefined ? '' : `: it needs ${needs}`
    return landed.includes(index) ? [] : [`fault ${index} (${kind}) never took effect${why}`]
  })
}

/** A run, as far as its outcome depends on it. */
export interface EndedRun {
  readonly plan: Plan
  readonly verdicts: readonly Verdict<string>[]
  readonly landed: readonly number[]
  readonly remarks?: readonly Remark[]
  /** Why and when it ended. Programs that leave this out learn from the verdicts that it was cut off. */
  readonly why?: RunEnd['why']
  readonly endedAtMs?: number
  /** Guarantees that a defect of the lock has violated, as far as that is known. They decide, whatever the lock documents. */
  readonly defective?: readonly string[] | undefined
}

/** Clients that hang in their release, and faults that outlast the run. What would have followed was not tested. */
const hanging = (remarks: readonly Remark[]): readonly string[] =>
  remarks.flatMap(({ kind, node, message }) => {
    if (kind === 'ended-early') return [message]
    return kind === 'never-released' ? [`the release of ${node} never returned`] : []
  })

/** A written plan without a time limit of its own, whose rounds take longer than the default. */
const unfinished = ({ plan, why }: EndedRun): readonly string[] => {
  const { drawn, clients, rounds, horizonMs, workload } = plan
  const workMs = totalWorkMs(workload, rounds)
  const neededMs = Math.max(
    workMs + rounds * (roundMsOf(workload) ?? workload.thinkMs),
    clients * workMs,
  )
  return why === 'horizon' && !drawn && horizonMs === DEFAULTS.horizonMs && neededMs > horizonMs
    ? [
        `${inMs(horizonMs)} are too short for ${countOf(rounds, 'round')} of ${countOf(clients, 'client')} (horizonMs in the plan)`,
      ]
    : []
}

/**
 * The outcome of a run: the guarantees that it violated or did not test, and the exit code. `asked` is the guarantee that
 * the user named, if any.
 */
export const outcomeOf = (algorithm: Claims, ended: EndedRun, asked?: string): Outcome => {
  const { plan, verdicts, landed, remarks = [], why, endedAtMs = 0 } = ended
  const weighed = weigh(algorithm, verdicts, asked, ended.defective)
  const isCutOff = why === 'event-budget'
  // What a run that was cut off did not test, it may have been about to test.
  const untested = isCutOff
    ? [`the limit of ${countOf(plan.eventsMax, 'event')} was reached (eventsMax in the plan)`]
    : [...weighed.whyInconclusive, ...missed(plan, landed), ...unfinished(ended)]
  const outcome = { ...weighed, whyInconclusive: [...untested, ...hanging(remarks)] }
  return {
    ...outcome,
    exitCode: exitCodeOf(outcome),
    ...(isCutOff ? { cutOff: `stopped early at ${inMs(endedAtMs)}` } : {}),
  }
}

/** The violation to explain: the one that was asked for, or else the worst. */
export const mainViolation = (
  { broken, undocumented }: Outcome,
  asked?: string,
): Verdict<string> | undefined =>
  membersOf(asked).flatMap((name) =>
    [...broken, ...undocumented].filter(({ guarantee }) => guarantee === name),
  )[0] ??
  [broken, undocumented]
    .map(
      (some) =>
        NEEDED_BY_ALL.flatMap((name) => some.filter(({ guarantee }) => guarantee === name))[0] ??
        some[0],
    )
    .find((one) => one !== undefined)

/** The exit code for several runs: bug, then bad input, then a violated guarantee, then inconclusive. */
export const worstOf = (codes: readonly ExitCode[]): ExitCode =>
  ([EXIT.bug, EXIT.input, EXIT.broken, EXIT.inconclusive] as const).find((code) =>
    codes.includes(code),
  ) ?? EXIT.held
