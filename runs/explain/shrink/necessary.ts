/** Finds out which faults of a plan a violation needs: each is removed alone, with everything else unchanged. */

import type { Verdict } from '#checkers'
import { SimulationError } from '#sim'
import type { AnyFaultPlan, FactEvent } from '#sim'
import { checkersFor, wordsFor } from '../../engine/workloads/index.ts'
import type { NecessaryFault } from './counterexample.ts'
import type { Plan } from '../../engine/plan/plan.ts'
import { faultWords } from '../../engine/plan/fault-words.ts'
import { jobFaultWords } from '../../engine/plan/job-words.ts'
import type { Runner } from '../../engine/runner/runner.ts'
import { without } from './reduction.ts'

/** The verdict on one guarantee in a run of this plan; a message if the lock's own code fails. */
export const runForVerdict = (
  runner: Runner,
  plan: Plan,
  guarantee: string,
): Verdict | { readonly message: string } => {
  const checkers = checkersFor(runner.algorithm, guarantee)
  try {
    const [verdict] = runner.run(plan, 'facts', { checkers }).result.verdicts
    return verdict ?? { message: `no checker covers ${guarantee}` }
  } catch (error) {
    if (error instanceof SimulationError) return { message: error.message }
    throw error
  }
}

const WORDS = {
  held: 'held',
  violated: 'is still violated',
  untested: 'is untested',
  inconclusive: 'is inconclusive',
  'not offered': 'is not offered',
} as const

const withoutWords = (guarantee: string, verdict: ReturnType<typeof runForVerdict>): string =>
  'message' in verdict
    ? `the run fails: ${verdict.message}`
    : `${guarantee} ${WORDS[verdict.verdict]}: ${verdict.evidence}`

/** A fault of a plan, and whether the guarantee holds without it. */
export interface WeighedFault extends NecessaryFault {
  readonly necessary: boolean
}

/** Every fault of a plan, with the result of removing it. */
export const weighFaults = (
  runner: Runner,
  plan: Plan,
  guarantee: string,
): readonly WeighedFault[] =>
  plan.faults.map((fault, index) => {
    const verdict = runForVerdict(
      runner,
      { ...plan, faults: without(plan.faults, index) },
      guarantee,
    )
    return {
      fault: faultWords(fault),
      without: withoutWords(guarantee, verdict),
      necessary: 'message' in verdict || verdict.verdict !== 'violated',
    }
  })

/** The facts by which the faults of an operation are put into words; none for a lock. */
export const runForJobFacts = (runner: Runner, plan: Plan): readonly FactEvent[] =>
  wordsFor(runner.algorithm).namesRequests ? runner.run(plan, 'facts').facts : []

/** Every fault of a plan, with the verdict on the guarantee if only this fault is removed. */
export const necessaryFaults = (
  runner: Runner,
  plan: Plan,
  guarantee: string,
): readonly NecessaryFault[] => {
  const facts = runForJobFacts(runner, plan)
  return weighFaults(runner, plan, guarantee).map(({ fault, without: words }, index) => ({
    fault: jobFaultWords(fault, plan.faults[index] as AnyFaultPlan, index, facts),
    without: words,
  }))
}
