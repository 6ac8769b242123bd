/** agreement: no process commits a transaction that another aborts. */

import type { FactEvent, FactOf } from '#sim'
import { defineChecker } from './checker.ts'
import type { Judgement, SharedHistory } from './checker.ts'
import { crashOf, crashText, decisionOf } from './doubts.ts'
import { held, inTraceOrder, untested, violated } from './verdict.ts'
import { countOf } from './words.ts'

interface Decisions {
  readonly nodes: Set<string>
  commit: FactOf<'decided'> | undefined
  abort: FactOf<'decided'> | undefined
}

const VERBS = { commit: 'committed', abort: 'aborted' } as const

const checkAgreement = ({ facts }: SharedHistory): Judgement => {
  const transactions = new Map<string, Decisions>()
  let violations = 0
  let first: readonly [FactOf<'decided'>, FactOf<'decided'>] | undefined

  return {
    see(event: FactEvent) {
      if (event.kind !== 'decided') return
      let known = transactions.get(event.hold)
      if (known === undefined) {
        known = { nodes: new Set(), commit: undefined, abort: undefined }
        transactions.set(event.hold, known)
      }
      known.nodes.add(event.node)
      const agreed = known.commit === undefined || known.abort === undefined
      known[event.decision] ??= event
      const { commit, abort } = known
      if (!agreed || commit === undefined || abort === undefined) return
      violations++
      first ??= event === commit ? [abort, commit] : [commit, abort]
    },
    end() {
      const shared = [...transactions.values()].filter(({ nodes }) => nodes.size > 1).length
      const measures = { violations, transactions: shared }
      if (shared === 0) {
        return untested('no transaction was decided by two processes', measures)
      }
      const evidence = `${countOf(shared, 'transaction')} decided by several processes, ${violations} inconsistently`
      if (first === undefined) return held(evidence, measures)
      const [one, other] = first
      const crash = crashOf(facts, one.client, other.atMs)
      return violated(evidence, measures, {
        events: inTraceOrder(facts, [one, other]),
        proof: [
          ...(crash === undefined ? [] : [crashText(crash)]),
          decisionOf(one),
          decisionOf(other),
          `${one.node} ${VERBS[one.decision]} the transaction ${one.hold}, but ${other.node} ${VERBS[other.decision]} it.`,
        ],
      })
    },
  }
}

/** Uniform agreement: a decision counts even if its process crashed right after it. Coordinators are processes too. */
export const agreement = defineChecker({
  guarantee: 'agreement',
  code: 'ag',
  about: 'commits',
  kind: 'safety',
  summary: 'no process commits a transaction that another aborts',
  violation: 'one process committed a transaction that another aborted',
  source:
    'Bernstein, Hadzilacos, Goodman, Concurrency Control and Recovery in Database Systems (1987), section 7.3: AC1 and AC2',
  remedy: 'let the participants decide by majority, never by a timeout alone',
  sees: ['decided'],
  start: (_header, history) => checkAgreement(history),
})
