/** The transactions of a commit protocol: when a participant was in doubt, and what each node decided. */

import type { Decision, TraceEvent } from '#sim'
import { collectSpans } from './span.ts'
import type { Span } from './span.ts'

/** A period in which a participant had voted yes and did not know the decision. */
export interface Doubt extends Span {
  readonly node: string
  /** The coordinator of the transaction. */
  readonly client: string
  readonly transaction: string
}

/** The decision of one node. */
export interface DecisionMark {
  readonly atMs: number
  readonly node: string
  /** The coordinator of the transaction. */
  readonly client: string
  readonly transaction: string
  readonly decision: Decision
  /** Whether another node had decided otherwise. */
  readonly isContrary: boolean
}

/** All transactions of a run. */
export interface Transactions {
  readonly doubts: readonly Doubt[]
  readonly decisions: readonly DecisionMark[]
}

/** The transactions of a run that ended at `endMs`. */
export const transactionsOf = (events: readonly TraceEvent[], endMs: number): Transactions => {
  const doubts = collectSpans<Doubt>(endMs)
  const decisions: DecisionMark[] = []
  const first = new Map<string, Decision>()
  for (const event of events) {
    const { atMs, node } = event
    if (event.kind === 'voted' && event.vote === 'yes') {
      doubts.begin(`${node} ${event.hold}`, {
        node,
        client: event.client,
        transaction: event.hold,
        fromMs: atMs,
      })
    } else if (event.kind === 'decided') {
      const { hold: transaction, client, decision } = event
      doubts.end(`${node} ${transaction}`, atMs)
      const isContrary = (first.get(transaction) ?? decision) !== decision
      if (!first.has(transaction)) first.set(transaction, decision)
      decisions.push({ atMs, node, client, transaction, decision, isContrary })
    }
  }
  return { doubts: doubts.all, decisions }
}
