/** The answer on a run or a campaign, as plain data that every output prints. */

import { checkers } from '#checkers'
import type { GuaranteeName } from '#checkers'
import { isDefect } from '../../engine/endings/endings.ts'
import type { Ending, Repair } from '../../engine/endings/endings.ts'
import type { StatedOptions } from '../../engine/plan/service-options.ts'
import type { Evidence } from '../../engine/requests/evidence.ts'
import type { ExitCode, WeighedVerdicts } from '../../engine/run/outcome.ts'
import type { AnyAlgorithm } from '#algorithms'
import type { Counterexample } from '../shrink/counterexample.ts'

/** What an answer says about a violated guarantee, for one run or for many. */
export interface Explanation {
  readonly guarantee: string
  /** How the hold ended, if it is about one: a defect of this lock, or a limit of its kind. */
  readonly ending?: Ending
  /** What to change. In a campaign, one counterexample of each defect and limit has it. */
  readonly repair?: Repair
  /** For a defect: the steps of its run, with the requests that break the rule. */
  readonly evidence?: Evidence
}

/** What becomes of a `FailingRun`: its counterexample, with the explanation. */
export interface Finding extends Explanation {
  readonly guarantee: GuaranteeName
  /** The counterexample that it was shrunk to. */
  readonly counterexample: Counterexample
  /** Set if it was shrunk only far enough to try the repair. Only the brief report of the command asks for that. */
  readonly isRough?: true
}

/** A defect or a limit, with its repair. */
export type AnsweredFinding = Explanation & Required<Pick<Explanation, 'ending' | 'repair'>>

export interface Answer<One extends Explanation> extends WeighedVerdicts {
  /** The most important first. */
  readonly findings: readonly One[]
  /** The answer holds only for such servers, for clients that share these processes, and for such work. */
  readonly assumed: {
    readonly service: StatedOptions
    readonly processes?: readonly string[]
    readonly work?: string | undefined
    /** The guesses on which it rests, each a clause that begins with "only if". */
    readonly conditions?: readonly string[]
  }
  /** What the verdicts do not cover, a sentence each. */
  readonly warnings: readonly string[]
  /** What real code has read besides its sources: migrations, and files of variables. */
  readonly inputs?: readonly string[] | undefined
  readonly exitCode: ExitCode
}

/** What the verdicts on a lock assume about its work and its application, in words. */
export const assumedOf = (
  lock: AnyAlgorithm | undefined,
): Pick<Answer<Explanation>['assumed'], 'work' | 'conditions'> => {
  const { assumedWork = [], onlyIf = [] } = lock?.realCode?.notes ?? {}
  return {
    ...(assumedWork.length > 0 && { work: `assumes ${assumedWork.join(', and ')}` }),
    ...(onlyIf.length > 0 && { conditions: onlyIf.map((text) => `only if ${text}`) }),
  }
}

/** Gives a finding that is not about a hold the repair that its checker names. A lock that claims the guarantee has tried that already. */
export const withRemedy = <One extends Explanation>(one: One, lock?: AnyAlgorithm): One => {
  const text = checkers.find(({ guarantee }) => guarantee === one.guarantee)?.remedy
  return text === undefined ||
    one.ending !== undefined ||
    lock?.claims.some(({ guarantee }) => guarantee === one.guarantee)
    ? one
    : { ...one, repair: { text, brief: text } }
}

/** Whether a finding is a defect or a limit, with its repair. */
export const isAnswered = <One extends Explanation>(one: One): one is One & AnsweredFinding =>
  one.ending !== undefined && one.repair !== undefined

/** Whether it is a defect of this lock. */
export const isDefectFound = (one: Explanation): boolean =>
  isAnswered(one) && isDefect(one.ending.name)

/** An order of findings by lists of numbers, the most important criterion first. */
export const byNumbers =
  <One>(numbersOf: (one: One) => readonly number[]) =>
  (one: One, other: One): number => {
    const theirs = numbersOf(other)
    const differences = numbersOf(one).map((value, index) => value - (theirs[index] ?? 0))
    return differences.find(Boolean) ?? 0
  }
