/** Differences between the current results of a lock and the recorded ones. */

import type { GuaranteeName, VerdictName } from '#checkers'
import { hasLostTokens } from '../../explain/answer/compare-answers.ts'
import type { TokenChange } from '../../explain/answer/compare-answers.ts'
import { given, isSame } from '../../engine/plan/defaults.ts'
import type { StatedOptions } from '../../engine/plan/service-options.ts'
import type { Evidence } from '../../engine/requests/evidence.ts'
import type { Counterexample } from '../../explain/shrink/counterexample.ts'
import type { Ending, EndingName, Repair } from '../../engine/endings/endings.ts'
import type { Finding } from '../../explain/answer/answer.ts'
import type { Unrepeatable } from '../fuzz/smallest.ts'
import type { Recheck } from './recheck.ts'
import type { LockRecord } from '../../files/record-file.ts'

/** The random runs of a lock: those of `fuzz --seed <seed> --runs <runs>`. */
export interface Budget {
  readonly seed: number
  readonly runs: number
  /** The effort of the search, unless it is 1. */
  readonly effort?: number
  /** Parameters of the lock that differ from its defaults. */
  readonly parameters: Readonly<Record<string, number | boolean | string>>
  /** What was stated about its servers, besides what its module says. */
  readonly service: StatedOptions
}

/** Fresh runs for each lock without recorded results. For all built-in locks they take a few seconds. */
export const FRESH_RUNS = 200

/** Kinds of differences. */
export const DIFFERENCES = [
  /** A guarantee is violated that should hold. */
  'broken',
  /** A guarantee is recorded as violated, but no longer is. It may be repaired, or no client gets the lock any more. */
  'no longer broken',
  /** A counterexample can no longer be repeated. */
  'does not apply',
  /** A guarantee that held is no longer tested. */
  'untested',
  /** A verdict differs in another way, or the profile has changed. */
  'changed',
  /** The lock's own code failed in a run. */
  'fails',
] as const

type DifferenceKind = (typeof DIFFERENCES)[number]

/** One difference between a lock and its recorded results. */
export interface CheckDifference {
  readonly kind: DifferenceKind
  /** Undefined if the difference is about the lock as a whole. */
  readonly guarantee: GuaranteeName | undefined
  /** The file of the counterexample, if the difference is about one. */
  readonly file: string | undefined
  readonly message: string
  /** The smallest counterexample, if a guarantee is violated. */
  readonly counterexample: Counterexample | undefined
  /** The name of its defect or limit, if it has one. */
  readonly ending?: EndingName
  /** How its hold ended. */
  readonly howItEnded?: Ending
  /** What the message adds to the headline of its counterexample. Left out if that is all of it. */
  readonly news?: string
  /** What has got worse, if a situation has. */
  readonly worsened?: string
  /** What to change, if it is a defect or a limit. */
  readonly repair?: Repair
  /** The requests that show a defect. */
  readonly evidence?: Evidence
}

/** A counterexample with the result of repeating it. */
export interface Rechecked {
  readonly path: string
  readonly counterexample: Counterexample
  readonly recheck: Recheck
}

/** The results for one guarantee of a lock. */
export interface Case {
  readonly guarantee: GuaranteeName
  readonly files: readonly Rechecked[]
  /** The recorded verdict; undefined if there is none. */
  readonly recorded: VerdictName | undefined
  /** The verdict from the counterexamples and the random runs together. */
  readonly now: VerdictName
  /** Whether a violation fails a check without recorded results. */
  readonly decides: boolean
  /** Whether the lock documents it. */
  readonly isClaimed: boolean
  /** Whether it decides, but was not tested. */
  readonly isDoubtful: boolean
  /** The number of random runs that violated it. */
  readonly violated: number
  /** The first random run that violates it, after shrinking. Undefined if none does. */
  readonly smallest: (() => Finding | Unrepeatable) | undefined
}

/** The recorded results of the lock, if any, and the random runs to compare with. */
export interface CheckBasis {
  readonly record: LockRecord | undefined
  readonly budget: Budget
  readonly tokens: TokenChange | undefined
}

/** Whether the random runs are the same as in the record. */
export const isSameBudget = (
  record: LockRecord,
  { seed, runs, parameters, service, effort }: Budget,
): boolean =>
  record.effort === effort &&
  record.seed === seed &&
  record.runs === runs &&
  isSame(record.parameters, parameters) &&
  isSame(record.service ?? {}, service)

export const difference = (
  kind: DifferenceKind,
  guarantee: GuaranteeName | undefined,
  message: string,
  {
    file,
    counterexample,
    repair,
    evidence,
    ending,
  }: Partial<Omit<CheckDifference, 'ending'> & Pick<Finding, 'ending'>> = {},
): CheckDifference => ({
  kind,
  guarantee,
  file,
  message,
  counterexample,
  ...given({ repair, evidence, ending: ending?.name, howItEnded: ending }),
})

const wasRecorded = ({ recorded }: Case, { record }: CheckBasis): string => {
  if (recorded !== undefined) return `is recorded as ${recorded}`
  return record === undefined ? 'should hold' : 'has no recorded verdict'
}

const ofFile = (one: Case, file: Rechecked, context: CheckBasis): readonly CheckDifference[] => {
  const { guarantee, recorded, decides } = one
  const { path, counterexample, recheck } = file
  const { outcome, message } = recheck
  // Without a record, only violations of guarantees that decide count.
  if (context.record === undefined && !decides) return []
  const was = `${guarantee} ${wasRecorded(one, context)}`
  if (outcome === 'still broken') {
    return recorded === 'violated'
      ? []
      : [difference('broken', guarantee, `${was}: ${message}`, { file: path, counterexample })]
  }
  // If the guarantee should hold, this is not a difference.
  if (recorded !== 'violated') return []
  const subject = outcome === 'no longer broken' ? 'is' : 'its counterexample'
  return [difference(outcome, guarantee, `${was}, but ${subject} ${message}`, { file: path })]
}

const ofVerdict = (one: Case, context: CheckBasis): readonly CheckDifference[] => {
  const { guarantee, recorded, now, files, decides, isDoubtful, smallest, violated } = one
  const { record, budget } = context
  // Records from before a guarantee existed have no verdict on it.
  if (now === (recorded ?? (guarantee === 'once' ? 'not offered' : undefined))) return []
  const was = `${guarantee} ${wasRecorded(one, context)}`
  // Without a record, only guarantees that decide count.
  if (smallest !== undefined) {
    if (record === undefined && !decides) return []
    const made = smallest()
    if ('unrepeatable' in made) return [difference('fails', guarantee, made.unrepeatable)]
    const where = violated === 0 ? 'a systematic run' : `${violated} of ${budget.runs} random runs`
    const message = `${was}, but violated in ${where}`
    return [difference('broken', guarantee, message, made)]
  }
  if (recorded === 'violated') {
    const message = `${was}, but ${now} in ${budget.runs} random runs`
    return [difference('no longer broken', guarantee, message)]
  }
  const isWanted =
    recorded === 'held' || (record === undefined && (isDoubtful || (decides && files.length > 0)))
  if (isWanted && now !== 'held') {
    return [
      difference(
        'untested',
        guarantee,
        `${was}, but ${now === 'untested' ? 'no run tests it' : `it is ${now}`} now`,
      ),
    ]
  }
  // With other runs than the recorded ones, other verdicts are no difference.
  return record !== undefined && isSameBudget(record, budget)
    ? [difference('changed', guarantee, `${was}, and is ${now} now`)]
    : []
}

/** The differences for one guarantee. */
export const differencesOf = (one: Case, context: CheckBasis): readonly CheckDifference[] => {
  if (one.guarantee === 'fencing' && hasLostTokens(context)) {
    const message = `fencing is recorded as ${one.recorded}, but the lock no longer gives tokens`
    return [difference('broken', 'fencing', message)]
  }
  const ofFiles = one.files.flatMap((file) => ofFile(one, file, context))
  return ofFiles.length > 0 ? ofFiles : ofVerdict(one, context)
}
