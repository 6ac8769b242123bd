/** The outcome of many runs of a lock, by the same rules as for a single run. */

import type { AnyAlgorithm } from '#algorithms'
import type { GuaranteeName, VerdictName } from '#checkers'
import { EXIT, exitCodeOf, weigh } from '../run/outcome.ts'
import type { EndedRun, ExitCode, WeighedVerdicts } from '../run/outcome.ts'
import { cellsOf, matrixGuarantees, verdictOfRuns } from './cells.ts'
import type { MatrixRow } from './cells.ts'
import { addSum, emptySum } from './sum.ts'
import type { CampaignSum, VerdictCounts } from './sum.ts'

/** The verdict on a guarantee over all runs. */
interface JudgedRuns {
  readonly guarantee: GuaranteeName
  readonly verdict: VerdictName
}

/** The outcome of many runs. */
export interface CampaignOutcome extends WeighedVerdicts<JudgedRuns> {
  readonly exitCode: ExitCode
}

interface ManyRuns extends Pick<CampaignSum, 'runs' | 'errors'>, Pick<EndedRun, 'defective'> {
  /** The only guarantee that was checked. */
  readonly asked?: GuaranteeName | undefined
  /** Violated guarantees that do not count, because their limits are accepted. */
  readonly accepted?: readonly GuaranteeName[]
  /** Further reasons why the runs prove little. */
  readonly doubts?: readonly string[]
}

/** Sums up runs. */
export const campaignOutcome = (
  algorithm: AnyAlgorithm,
  counts: { readonly [Guarantee in GuaranteeName]?: Readonly<VerdictCounts> },
  { runs, errors, asked, defective, doubts = [], accepted = [] }: ManyRuns,
): CampaignOutcome => {
  const guarantees = asked === undefined ? matrixGuarantees(algorithm) : [asked]
  const verdicts = guarantees.map((guarantee) => ({
    guarantee,
    verdict: verdictOfRuns(counts[guarantee] ?? {}),
  }))
  const weighed =
    runs === 0
      ? { broken: [], undocumented: [], whyInconclusive: ['there were no runs'] }
      : weigh(
          algorithm,
          verdicts.filter(({ guarantee }) => !accepted.includes(guarantee)),
          asked,
          defective,
        )
  const isFailed = errors > 0 && weighed.broken.length === 0
  const outcome = { ...weighed, whyInconclusive: [...weighed.whyInconclusive, ...doubts] }
  return { ...outcome, exitCode: isFailed ? EXIT.input : exitCodeOf(outcome) }
}

/** Sums up the row of a lock. */
export const rowOutcome = (row: MatrixRow): CampaignOutcome => {
  const { algorithm, campaigns } = row
  const whole = emptySum()
  for (const { result } of campaigns) if (result !== undefined) addSum(whole, result)
  const counts = Object.fromEntries(
    Object.entries(whole.guarantees).map(([guarantee, sum]) => [guarantee, sum.counts]),
  )
  for (const { guarantee, byRecordedSeed } of cellsOf(row)) {
    if (byRecordedSeed) counts[guarantee] = { violated: 1 }
  }
  return campaignOutcome(algorithm, counts, whole)
}
