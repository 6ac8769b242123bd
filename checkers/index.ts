/** The registry of checkers: one line each. */

import type * as contract from './checker.ts'
import { agreement } from './agreement.ts'
import { availability } from './availability.ts'
import { blocking } from './blocking.ts'
import { commitValidity } from './commit-validity.ts'
import { contention } from './contention.ts'
import { deadlockFreedom } from './deadlock-freedom.ts'
import { exclusionBelief } from './exclusion-belief.ts'
import { exclusionEffect } from './exclusion-effect.ts'
import { exclusionService } from './exclusion-service.ts'
import { exclusionValidity } from './exclusion-validity.ts'
import { fairness } from './fairness.ts'
import { fencing } from './fencing.ts'
import { invariant } from './invariant.ts'
import { lostUpdate } from './lost-update.ts'
import { once } from './once.ts'
import { ownership } from './ownership.ts'
import { progress } from './progress.ts'
import { reentrancy } from './reentrancy.ts'
import { starvation } from './starvation.ts'
import { termination } from './termination.ts'

export * from './checker.ts'
export * from './fold.ts'
export * from './groups.ts'
export * from './orphan-phantom.ts'
export * from './tally.ts'
export { briefReason } from './broken-calls.ts'
export { watchDoubts } from './doubts.ts'
export { countOf, inMs, numeral, roughly, waitWords, withNumerals } from './words.ts'
export { unendedText } from './invariant.ts'

const registry = [
  exclusionService,
  exclusionBelief,
  exclusionValidity,
  exclusionEffect,
  fencing,
  lostUpdate,
  deadlockFreedom,
  ownership,
  starvation,
  fairness,
  reentrancy,
  availability,
  contention,
  once,
  agreement,
  commitValidity,
  blocking,
  termination,
  invariant,
  progress,
] as const

/** The guarantees that come with locksim. Your own checkers may add others. */
export type GuaranteeName = (typeof registry)[number]['guarantee']

/** Checks one guarantee. */
export type Checker<Guarantee extends string = GuaranteeName> = contract.Checker<Guarantee>

/** The verdict on one guarantee in a run. */
export type Verdict<Guarantee extends string = GuaranteeName> = contract.Verdict<Guarantee>

/** Every checker, in the order in which verdicts are printed. */
export const checkers: readonly Checker[] = registry

/** Their guarantees, in the same order. */
export const guaranteeNames: readonly GuaranteeName[] = registry.map(({ guarantee }) => guarantee)

/** The guarantees that a lock can document. `contention` says something about the run, not about the lock. */
export const claimableGuarantees: readonly GuaranteeName[] = guaranteeNames.filter(
  (name) => name !== 'contention',
)

/** Whether a violation means that nobody gets in, and not two at once. The two are never added up. */
export const isLiveness = (guarantee: string): boolean =>
  checkers.some((checker) => checker.guarantee === guarantee && checker.kind === 'liveness')

/** The checkers of locks. */
export const lockCheckers: readonly Checker[] = checkers.filter(
  ({ about = 'locks' }) => about === 'locks',
)

/** The same for a lock that states an invariant. */
export const lockCheckersWithInvariant: readonly Checker[] = [...lockCheckers, invariant]

/** The checkers of operations. */
export const operationCheckers: readonly Checker[] = [
  ...checkers.filter(({ about }) => about === 'operations'),
  contention,
]

/** The checkers of commit protocols. */
export const commitCheckers: readonly Checker[] = checkers.filter(
  ({ about }) => about === 'commits',
)
export { ALMOST_OVER } from './ownership.ts'
