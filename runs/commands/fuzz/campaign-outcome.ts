/** The outcome of many runs of a lock, by the same rules as for a single run. */

import type { AnyAlgorithm } from '#algorithms'
import type { AskedGuarantee, GuaranteeName, VerdictName } from '#checkers'
import { membersOf } from '#checkers'
import { EXIT, exitCodeOf, weigh } from '../../engine/run/outcome.ts'
import type { EndedRun, ExitCode, WeighedVerdicts } from '../../engine/run/outcome.ts'
import { guaranteesOf } from '../../engine/workloads/index.ts'
import type { ExaminationSummary } from '../../explain/examine/examined.ts'
import type { CampaignSum, VerdictCounts } from './sum.ts'

/** Contention is not a guarantee of the lock, but says whether the others were tested. */
export const matrixGuarantees = (algorithm: AnyAlgorithm): readonly GuaranteeName[] =>
  guaranteesOf(algorithm).filter((guarantee) => guarantee !== 'contention')

/** The verdict on several runs: the worst of them, and held only if at least one run tested the guarantee. */
export const verdictOfRuns = (counts: VerdictCounts): VerdictName =>
  (['violated', 'held', 'inconclusive', 'untested'] as const).find(
    (verdict) => (counts[verdict] ?? 0) > 0,
  ) ?? 'not offered'

/** The verdicts of the random runs. No random run can test starvation, so for that the systematic ones count, too. */
export const withBusyRuns = (
  guarantee: string,
  counts: Readonly<VerdictCounts> | undefined,
  { verdicts }: Pick<ExaminationSummary, 'verdicts'>,
): Readonly<VerdictCounts> => {
  const held = guarantee === 'starvation' ? (verdicts?.[guarantee]?.held ?? 0) : 0
  return { ...counts, ...(held > 0 && { held: held + (counts?.held ?? 0) }) }
}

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
  readonly asked?: AskedGuarantee | undefined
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
  const guarantees = asked === undefined ? matrixGuarantees(algorithm) : membersOf(asked)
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
