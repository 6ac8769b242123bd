/** What a run shows about its situation, in three aspects. */

import type { GuaranteeName } from '#checkers'
import { holdRecordsAt } from '../../engine/endings/hold-records.ts'
import type { HoldRecord } from '../../engine/endings/hold-records.ts'
import { leaseOf } from '../../engine/run/resolve-plan.ts'
import type { RunWithFacts } from '../../engine/run/run-plan.ts'
import { isUnrecoverable } from '../shrink/unrecoverable.ts'

/**
 * The worst first: the data are safe, only one client believes that it holds the lock, and a holder is told of its loss. Waits are not
 * among them, because they depend on polling and timeouts, which harmless edits change.
 */
export const ASPECTS = ['data', 'belief', 'told'] as const

export type Aspect = (typeof ASPECTS)[number]

/** The guarantees whose violation shows that an aspect is broken. */
export const GUARANTEES_OF: Readonly<Record<Aspect, readonly GuaranteeName[]>> = {
  data: ['exclusion/effect', 'ownership'],
  belief: ['exclusion/belief'],
  told: ['exclusion/belief'],
}

/** `lucky`: nothing was violated, but only the timing prevented it. An aspect that the run did not test is left out. */
export type AspectOutcomes = { readonly [One in Aspect]?: 'held' | 'lucky' | 'broken' | undefined }

export const aspectsIn = ({ result, facts }: RunWithFacts): AspectOutcomes => {
  const { algorithm, plan, landed, verdicts } = result
  if (isUnrecoverable(plan, landed)) return {}
  const attempts = [...holdRecordsAt(facts, Infinity).values()]
  const holds = attempts.filter((one) => one.enteredMs !== undefined && one.isCrashed !== true)
  type End = (hold: HoldRecord) => number
  const workEnd: End = ({ releasingMs = 0 }) => releasingMs
  const lostBefore = (endOf: End) =>
    holds.filter((one) => (one.revoked?.atMs ?? Infinity) < endOf(one))
  // A holder may also take an expired lock again. While a server is only down, nobody else can.
  const hadGap = ({ name, enteredMs = 0 }: HoldRecord, untilMs: number): boolean =>
    facts.some(
      (one) =>
        one.kind === 'service-revoked' &&
        one.cause === 'expired' &&
        one.hold === name &&
        enteredMs < one.atMs &&
        one.atMs < untilMs,
    )
  /** Whether a holder was without its grant while a rival asked. */
  const isExposed = (endOf: End): boolean =>
    [...lostBefore(endOf), ...holds.filter((one) => hadGap(one, endOf(one)))].some((hold) =>
      attempts.some(({ client, askedMs }) => client !== hold.client && askedMs < endOf(hold)),
    )
  const outcomeOf = (aspect: Aspect, endOf: End) => {
    const own = verdicts.filter(({ guarantee }) => GUARANTEES_OF[aspect].includes(guarantee))
    if (own.some(({ verdict }) => verdict === 'violated')) return 'broken'
    if (!own.some(({ verdict }) => verdict === 'held')) return undefined
    return isExposed(endOf) ? 'lucky' : 'held'
  }
  // A careful holder that does not write is safe by design.
  const writeEnd: End = ({ name }) =>
    facts.findLast((one) => one.kind === 'write-sent' && one.hold === name)?.atMs ?? 0
  const beliefEnd: End = (one) => one.toldMs ?? workEnd(one)
  // A holder that was told before its grant ended has passed the test, even if no rival had asked by then.
  const isWarned = lostBefore(workEnd).length > 0 && lostBefore(beliefEnd).length === 0
  const isChecked = verdicts.some(({ guarantee }) => guarantee === 'exclusion/belief')
  const belief = outcomeOf('belief', beliefEnd) ?? (isChecked && isWarned ? 'held' : undefined)
  const leaseMs = leaseOf(algorithm, plan.parameters)
  const hadTime = lostBefore((one) => workEnd(one) - leaseMs)
  const untold = belief === 'broken' ? 'broken' : 'lucky'
  const told = hadTime.every(({ toldMs }) => toldMs !== undefined) ? 'held' : untold
  return {
    data: outcomeOf('data', plan.workload.careful ? writeEnd : workEnd),
    belief,
    told: hadTime.length > 0 ? told : undefined,
  }
}
