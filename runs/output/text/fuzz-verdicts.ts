/** The verdicts of a campaign, each with the cause of its violation or the reason why it does not count. */

import { isOperation } from '#algorithms'
import { countOf } from '#checkers'
import { isAnswered, isDefectFound } from '../../explain/answer/answer.ts'
import type { AnsweredCampaign } from '../../commands/fuzz/fuzz-outcome.ts'
import { isAccepted, isViolation } from '../../commands/fuzz/fuzz-outcome.ts'
import { isDefect, isMiss } from '../../engine/endings/endings.ts'
import type { EndingName } from '../../engine/endings/endings.ts'
import { wholeVerdicts } from '../../commands/fuzz/whole-coverage.ts'
import { listed } from '../../engine/plan/wrap.ts'
import { decides } from '../../engine/run/outcome.ts'
import { lockFactsOf } from '../../explain/answer/lock-facts.ts'
import type { VerdictRow } from './main-verdicts.ts'
import { isMain, untestedRows, verdictRows } from './main-verdicts.ts'
import type { FuzzReportInput } from './fuzz-report-input.ts'

/** Why a violation does not fail the campaign, although it is claimed or required. */
const excuseFor = (result: AnsweredCampaign, guarantee: string): string | undefined => {
  const { algorithm, asked, answer } = result
  if (
    !decides(algorithm, guarantee, asked) ||
    answer.broken.some((one) => one.guarantee === guarantee)
  )
    return undefined
  const own = answer.findings.filter((one) => one.guarantee === guarantee && isViolation(one))
  if (own.length > 0 && own.every((one) => isAccepted(result, one)))
    return 'it is caused by limitations that you accept'
  return result.stopped === 'found'
    ? 'the search stopped early, so the cause was not analysed'
    : 'only in systematic runs that do not count for the exit code, such as very long jobs'
}

/** What has violated a guarantee that no defect violates, because the brief report shows no counterexample for it. */
const causeOfRow = (
  { causes, answer }: AnsweredCampaign,
  guarantee: string,
): string | undefined => {
  const { endings = [] } = causes?.[guarantee] ?? {}
  const [top] = answer.findings
  const found = answer.findings.find((one) => one.guarantee === guarantee)
  if (found === undefined || found === top || endings.some(isDefect)) return undefined
  if (endings.length > 0) return `known limitation: ${listed(endings)}`
  const { faults = [], clocks = {} } = found.counterexample.plan
  const kinds = [...faults.map(({ kind }) => kind), ...Object.keys(clocks).map(() => 'clock')]
  const needs = kinds.length === 0 ? 'no fault is needed' : `faults: ${listed([...new Set(kinds)])}`
  return `${needs}; see --full`
}

const isOnlyExit = (
  { answer }: AnsweredCampaign,
  guarantee: string,
  endings: readonly EndingName[],
): boolean => {
  const found = answer.findings.filter((one) => one.guarantee === guarantee)
  const names = [...endings, ...found.map(({ ending }) => ending?.name)]
  return names.length > 0 && names.every((name) => name === 'ends-process')
}

/** A campaign that has ended at its first find knows only the ending of that. */
const dueWorkOf = ({ answer }: AnsweredCampaign, endings: readonly EndingName[]) => {
  const found = answer.findings.flatMap(
    (one) => (one.guarantee === 'once' && one.ending?.name) || [],
  )
  const all = [...endings, ...found]
  if (all.includes('runs-twice') || all.includes('repeated')) return 'twice'
  return all.length > 0 && all.every(isMiss) ? 'missed' : undefined
}

export const verdictRowsOfCampaign = ({
  result,
  fencing,
}: FuzzReportInput): readonly VerdictRow[] => {
  const { algorithm, answer, asked, stopped } = result
  const isLimited =
    !isOperation(algorithm) &&
    !answer.findings.some(isDefectFound) &&
    answer.findings.some(isAnswered) &&
    stopped !== 'found'
  const rows = verdictRows({
    lock: lockFactsOf(algorithm),
    verdicts: wholeVerdicts(result)
      // A search that ends at its first find has not come to the finer guarantees.
      .filter(
        ({ verdict, guarantee }) =>
          stopped !== 'found' || verdict !== 'untested' || isMain(guarantee),
      )
      .map(({ guarantee, verdict }) => {
        // A run that the lock's own code has ended could have violated anything.
        if (verdict === 'held' && result.mishapCount > 0) {
          const why = `its own code failed in ${countOf(result.mishapCount, 'run')}`
          return { guarantee, verdict: 'inconclusive' as const, why }
        }
        const isUnended = result.examination.sweep?.unended ?? result.coverage.firstUnended
        if (verdict === 'held' && guarantee === 'invariant' && isUnended)
          return { guarantee, verdict: 'inconclusive' as const, why: 'it did not always end' }
        const excuse = verdict === 'violated' ? excuseFor(result, guarantee) : undefined
        const { brokenAssumptions = [], endings = [] } = result.causes?.[guarantee] ?? {}
        return {
          guarantee,
          verdict,
          excuse,
          isLimited: isLimited || excuse !== undefined,
          brokenAssumptions,
          dueWork: guarantee === 'once' ? dueWorkOf(result, endings) : undefined,
          endsProcess: isOnlyExit(result, guarantee, endings),
          cause: causeOfRow(result, guarantee),
        }
      }),
    broken: answer.broken,
    asked,
    fencing,
  })
  return [...rows, ...untestedRows(result.examination.untestedRules ?? [])]
}
