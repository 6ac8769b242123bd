/** The headline of a picture: what went wrong, or how much it means that nothing did. */

import type { AnyAlgorithm } from '#algorithms'
import { checkers, numeral } from '#checkers'
import type { Checker, Verdict } from '#checkers'
import type { Plan } from '../../plan/plan.ts'
import { weigh } from '../../run/outcome.ts'
import type { Outcome } from '../../run/outcome.ts'
import type { RunSetup } from '../../run/setup.ts'
import { causeAndHarmOf } from '../../shrink/cause.ts'
import type { NearMiss } from '../near-miss.ts'
import { capitalised } from '../wording.ts'
import type { Operation } from './operations.ts'

/** How bad it is. Only `good` may be shown in green. */
type Tone = 'harm' | 'warning' | 'unclear' | 'good'

/** The headline of a picture. */
export interface Headline {
  readonly tone: Tone
  readonly text: string
  /** What caused it, or limits what it means. */
  readonly detail?: string
  /** The kind of the violated guarantee, if there is one: two at once, or nobody gets in. */
  readonly kind?: Checker['kind']
  /** Whether it is about one guarantee, and has its sign, instead of the run as a whole. */
  readonly isOfGuarantee?: true
}

/** What the headline depends on. */
export interface HeadlineInput {
  readonly plan: Plan
  readonly setup: RunSetup
  readonly landed: readonly number[]
  readonly outcome: Outcome
  /** The violation to explain, if there is one. */
  readonly verdict: Verdict<string> | undefined
  /** The lock, if the plan may be run again to find out which faults matter. */
  readonly algorithm?: AnyAlgorithm | undefined
  readonly untested: readonly Verdict<string>[]
  /** The guarantee that the user named, if any. */
  readonly asked: string | undefined
  /** The guarantee of the counterexample, if the run is one. */
  readonly explained?: string | undefined
  readonly nearMiss: NearMiss | undefined
  /** The first operation that the store refused. */
  readonly refused: Operation | undefined
}

/** Why a run is inconclusive. If no two clients wanted the lock at the same time, that explains every untested guarantee. */
const reasonsOf = ({ setup, outcome, untested, asked }: HeadlineInput): readonly string[] => {
  if (!untested.some(({ guarantee }) => guarantee === 'contention')) return outcome.whyInconclusive
  const explained = weigh(setup.lock, untested, asked).whyInconclusive
  return [
    'no two clients competed for the lock',
    ...outcome.whyInconclusive.filter((one) => !explained.includes(one)),
  ]
}

/** The headline of a run. */
export const pictureHeadline = (input: HeadlineInput): Headline => {
  const { plan, setup, landed, outcome, verdict, algorithm, nearMiss, refused } = input
  const cutOff = outcome.cutOff === undefined ? [] : [`this run was ${outcome.cutOff}`]
  if (verdict !== undefined) {
    const { wrong, harm } = causeAndHarmOf({
      plan,
      landed,
      verdict,
      leaseMs: setup.lock.leaseMs ?? Infinity,
      ...(algorithm === undefined ? {} : { algorithm }),
    })
    const isHarmful = outcome.broken.length > 0
    const isOfGuarantee = verdict.guarantee === input.explained
    // Without the store there would have been harm.
    const isPrevented = !isHarmful && !isOfGuarantee && refused !== undefined
    const causes = wrong.length === 0 ? ['without any fault'] : wrong
    return {
      tone: isHarmful ? 'harm' : 'warning',
      text: isPrevented
        ? `The store refused a stale operation of ${refused.client}`
        : capitalised(harm),
      detail: capitalised([...causes, ...cutOff].join('; ')),
      kind: checkers.find(({ guarantee }) => guarantee === verdict.guarantee)?.kind ?? 'safety',
      ...(isOfGuarantee ? { isOfGuarantee } : {}),
    }
  }
  if (nearMiss !== undefined) {
    const { client, atMs } = nearMiss
    return {
      tone: 'warning',
      text: `${capitalised(client)} wrote without the lock`,
      detail: [
        `No harm was done, by luck: no other client used the data around ${numeral(atMs)} ms`,
        ...cutOff,
      ].join('; '),
    }
  }
  return outcome.whyInconclusive.length > 0
    ? {
        tone: 'unclear',
        text: `No violation, but this run ${outcome.cutOff === undefined ? 'is inconclusive' : `was ${outcome.cutOff}`}`,
        detail: capitalised(reasonsOf(input).join('; ')),
      }
    : {
        tone: 'good',
        text: 'No guarantee was violated',
        detail: 'One run is evidence, not proof',
      }
}
