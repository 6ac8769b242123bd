/** What one run of a plan of the table does to the data, and to the clients that wait. */

import type { GuaranteeName } from '#checkers'
import { numberedNames } from '#sim'
import type { FactEvent, FactKind } from '#sim'
import type { Plan } from '../../engine/plan/plan.ts'
import type { Runner } from '../../engine/runner/runner.ts'
import { HOLDER } from './table-lock.ts'

export interface Harm {
  readonly violated: readonly GuaranteeName[]
  /** Whether an update was overwritten. */
  readonly isDamaged: boolean
  /**
   * Whether two clients held the lock before the first was warned. A job that writes at that moment does damage, even if this one
   * did not.
   */
  readonly isUnwarned: boolean
  /** Whether a client that waits behind the holder never got the lock. */
  readonly isStuck: boolean
  /** Whether every fault took effect, and the run was not cut off by its budget. */
  readonly isTested: boolean
  /** After the crash of a client: the longest time for which nobody used the lock, and then another client got it. */
  readonly waitMs: number
}

/** After these, a client no longer relies on its lock, or has been told not to. */
const END_OF_TRUST: readonly FactKind[] = ['lost', 'validity-ended', 'releasing', 'crashed']

/** @throws SimulationError if the code of the lock fails */
export const observeHarm = (runner: Runner, plan: Plan): Harm => {
  const waiting = new Set(numberedNames('client', plan.clients).filter((name) => name !== HOLDER))
  const unwarned = new Set<string>()
  let hasOverlap = false
  let unusedSinceMs: number | undefined
  let waitMs = 0
  const fact = ({ kind, node, atMs }: FactEvent): void => {
    if (kind === 'granted') {
      hasOverlap ||= unwarned.size > 0
      unwarned.add(node)
      waitMs = Math.max(waitMs, atMs - (unusedSinceMs ?? atMs))
    }
    if (kind === 'granted' || kind === 'crashed') waiting.delete(node)
    if (END_OF_TRUST.includes(kind)) unwarned.delete(node)
    if (kind === 'crashed' || (kind === 'releasing' && unusedSinceMs !== undefined))
      unusedSinceMs = atMs
  }
  const { verdicts, landed, why } = runner.run(plan, 'result', { fact })
  const violated = verdicts.flatMap((one) => (one.verdict === 'violated' ? one.guarantee : []))
  const isCutOff = why === 'event-budget'
  return {
    violated,
    isDamaged: violated.includes('exclusion/effect') || violated.includes('lost-update'),
    isUnwarned: hasOverlap && violated.includes('exclusion/belief'),
    isStuck: waiting.size > 0 && (!isCutOff || violated.includes('deadlock-freedom')),
    isTested: !isCutOff && landed.length === plan.faults.length,
    waitMs,
  }
}
