/** Runs the checkers on the facts of a run after it has ended. */

import { countAttempts, measureOrphansAndPhantoms, startJudging } from '#checkers'
import type {
  Checker,
  OrphanPhantom,
  GuaranteeName,
  RunEnd,
  RunHeader,
  Tally,
  Verdict,
} from '#checkers'
import type { FactEvent } from '#sim'

/** The results of the checkers. */
export interface Judged<Guarantee extends string = GuaranteeName> {
  readonly verdicts: readonly Verdict<Guarantee>[]
  /** Measured besides the guarantees. */
  readonly measures: OrphanPhantom
  readonly tally: Tally
}

/**
 * Passes the facts of a run to the checkers, in order. This happens after the run: the checkers cannot disturb it, an
 * error in a checker is not taken for an error of the lock, and the simulator runs faster.
 */
export const judge = <Guarantee extends string>(
  checkers: readonly Checker<Guarantee>[],
  header: RunHeader,
  facts: readonly FactEvent[],
  end: RunEnd,
): Judged<Guarantee> => {
  const judging = startJudging(checkers, header)
  const intervals = measureOrphansAndPhantoms()
  const tally = countAttempts()
  for (const fact of facts) {
    judging.see(fact)
    intervals.see(fact)
    tally.see(fact)
  }
  return { verdicts: judging.end(end), measures: intervals.end(end.atMs), tally: tally.end() }
}
