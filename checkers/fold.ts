/** Runs a set of checkers over the facts of one run, during the run or after it. */

import type { FactEvent, FactKind } from '#sim'
import type { Checker, Finding, Judgement, RunEnd, RunHeader, Verdict } from './checker.ts'
import { startForSemaphore } from './semaphore.ts'
import { newHistory } from './shared-history.ts'
import { withSharedHolds } from './shared-holds.ts'
import { inconclusive } from './verdict.ts'
import { inMs } from './words.ts'

/** A set of checkers at work on one run. */
export interface Judging<Guarantee extends string> {
  /** Adds a fact to the history and passes it to the checkers that need its kind. */
  see(fact: FactEvent): void
  /** The verdicts, in the order of the checkers. */
  end(end: RunEnd): Verdict<Guarantee>[]
}

type Table = ReadonlyMap<FactKind, readonly number[]>

// Campaigns check thousands of runs per second with one set of checkers, so its table is made once.
const tables = new WeakMap<readonly Checker<string>[], Table>()

const tableOf = (checkers: readonly Checker<string>[]): Table => {
  const known = tables.get(checkers)
  if (known !== undefined) return known
  const table = new Map<FactKind, number[]>()
  checkers.forEach((checker, index) => {
    for (const kind of new Set(checker.sees)) {
      const positions = table.get(kind)
      if (positions === undefined) table.set(kind, [index])
      else positions.push(index)
    }
  })
  tables.set(checkers, table)
  return table
}

/**
 * If a run was cut off at its limit of events, what was still to come may violate a guarantee that held until then. Coverage that
 * was reached stays reached.
 */
const ofWholeRun = (finding: Finding, { kind }: Checker<string>, end: RunEnd): Finding =>
  finding.verdict === 'held' && end.why === 'event-budget' && kind !== 'coverage'
    ? inconclusive(
        `${finding.evidence}; the run was stopped early at ${inMs(end.atMs)}`,
        finding.measures,
      )
    : finding

/** The servers grant a lock before its client says whether it is shared, so the checkers wait for the end of the run. */
const judgeAtEnd = <Guarantee extends string>(
  checkers: readonly Checker<Guarantee>[],
  header: RunHeader,
): Judging<Guarantee> => {
  const facts: FactEvent[] = []
  return {
    see: (fact) => void facts.push(fact),
    end(end) {
      const judging = startJudging(checkers, withSharedHolds(header, facts))
      for (const fact of facts) judging.see(fact)
      return judging.end(end)
    },
  }
}

/** Starts the checkers on a run. */
export const startJudging = <Guarantee extends string>(
  checkers: readonly Checker<Guarantee>[],
  header: RunHeader,
): Judging<Guarantee> => {
  if (header.offersShared === true && header.isShared === undefined)
    return judgeAtEnd(checkers, header)
  const table = tableOf(checkers)
  const history = newHistory(header.permits)
  const judgements: Judgement[] = []
  for (const checker of checkers) {
    judgements.push(
      header.permits === undefined
        ? checker.start(header, history)
        : startForSemaphore(checker, header, history),
    )
  }
  return {
    see(fact) {
      history.see(fact)
      const positions = table.get(fact.kind)
      if (positions === undefined) return
      for (let index = 0; index < positions.length; index++) {
        judgements[positions[index] as number]?.see(fact)
      }
    },
    end: (end) =>
      checkers.map((checker, index) => ({
        guarantee: checker.guarantee,
        promise: checker.guarantee,
        ...ofWholeRun((judgements[index] as Judgement).end(end), checker, end),
      })),
  }
}
