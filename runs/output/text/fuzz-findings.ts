/** The counterexamples in the full report of a campaign, in groups, and how often each guarantee was violated. */

import type { AnyAlgorithm } from '#algorithms'
import { isOperation } from '#algorithms'
import { countOf, numeral } from '#checkers'
import { isAnswered, isDefectFound } from '../../explain/answer/answer.ts'
import type { AnsweredCampaign } from '../../commands/fuzz/fuzz-outcome.ts'
import { isViolation } from '../../commands/fuzz/fuzz-outcome.ts'
import { isDefect } from '../../engine/endings/endings.ts'
import type { ViolatedGuarantee } from '../../commands/fuzz/fuzz-request.ts'
import { statement } from '../verdict-signs.ts'
import type { Sign } from '../verdict-signs.ts'
import { commandAfter } from './style.ts'
import type { Style } from './style.ts'
import type { ShownFailure } from './counterexample-text.ts'
import { counterexampleLines, noteLines, signOfFailure } from './counterexample-text.ts'
import type { FuzzReportInput } from './fuzz-report-input.ts'

export const signOfFound = (one: ViolatedGuarantee): Sign => signOfFailure(one, one.decides)

/** In how many runs its guarantee was violated. */
export const oftenText = (
  { runs, examination }: Pick<AnsweredCampaign, 'runs' | 'examination'>,
  one: ViolatedGuarantee,
): string => {
  const systematic = examination.verdicts?.[one.guarantee]?.violated ?? 0
  const parts = [
    ...(systematic === 0
      ? []
      : [`in ${numeral(systematic)} of ${countOf(examination.runs, 'systematic run')}`]),
    ...(one.runs === 0
      ? []
      : [
          `in ${numeral(one.runs)} of ${countOf(runs, 'random run')}, first in run ${numeral(one.firstAtRun)}`,
        ]),
  ]
  return parts.join(', and ') || 'in a systematic run'
}

/** The names by which JSON, records and the reference know a finding, and how often its guarantee was violated. */
const detailsOf = (result: AnsweredCampaign, one: ViolatedGuarantee): string => {
  const { name, rule, breach } = one.ending ?? {}
  const ofDefect = breach && `The defect ${name} breaks the rule ${rule}: ${breach.demand}. `
  return `${ofDefect ?? ''}${one.guarantee} was violated ${oftenText(result, one)}.`
}

const groupIn = (algorithm: AnyAlgorithm, one: ViolatedGuarantee): string => {
  if (!isAnswered(one) || isOperation(algorithm)) return 'violated guarantees'
  if (!isViolation(one)) return 'faults that it does not claim to tolerate'
  return isDefect(one.ending.name) ? 'defects of this lock' : 'known limitations of such locks'
}

/** What tells the defects of a report apart: one mistake can violate several guarantees. */
const mistakeOf = ({ ending, repair }: ShownFailure): string | undefined => {
  const { path, firstLine } = repair?.frames?.at(-1) ?? {}
  return ending?.breach && [ending.way, ending.rule, ending.breach.stage, path, firstLine].join()
}

/** Whether a finding without advice of its own only shows a defect again that the report has told. */
const isRepeated = ({ failures }: FuzzReportInput, one: ViolatedGuarantee, failure: ShownFailure) =>
  !isAnswered(one) &&
  mistakeOf(failure) !== undefined &&
  [...failures].some(
    ([other, shown]) => isDefectFound(other) && mistakeOf(shown) === mistakeOf(failure),
  )

/** Everything that was violated: the defects, the known limitations, and other guarantees. */
export const allFoundText = (input: FuzzReportInput, style: Style): string[] => {
  const { result, failures, docs } = input
  const linesOf = (one: ViolatedGuarantee, failure: ShownFailure): readonly string[] => {
    const sign = signOfFound(one)
    const notes = isViolation(one) ? noteLines(detailsOf(result, one), style) : []
    if (!isRepeated(input, one, failure))
      return counterexampleLines(failure, { docs, sign, notes }, style)
    const text = `The defect ${failure.ending?.name}, which is shown above, also violates ${one.guarantee}.`
    return [
      ...statement(sign, text, style),
      ...noteLines(`${one.guarantee} was violated ${oftenText(result, one)}.`, style),
      ...commandAfter('html:', failure.html, style),
      ...commandAfter('show:', failure.command, style),
    ]
  }
  const groupOf = (one: ViolatedGuarantee): string => groupIn(result.algorithm, one)
  return [...new Set(result.answer.findings.map(groupOf))].flatMap((group) => [
    '',
    style.paint.strong(group),
    ...[...failures]
      .filter(([one]) => groupOf(one) === group)
      .flatMap(([one, failure]) => ['', ...linesOf(one, failure)]),
  ])
}
