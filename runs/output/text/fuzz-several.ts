/** The report of a campaign over several locks: a line and a counterexample for each. */

import { countOf } from '#checkers'
import type { AnsweredCampaign } from '../../commands/fuzz/fuzz-outcome.ts'
import { isViolation } from '../../commands/fuzz/fuzz-outcome.ts'
import { omitted } from '../../engine/plan/defaults.ts'
import { gapBehind, signed, signOfOutcome } from '../verdict-signs.ts'
import { conclusionText } from './conclusion.ts'
import { hanging, pageOf } from './style.ts'
import type { Style } from './style.ts'
import type { ShownFailure } from './counterexample-text.ts'
import { furtherLines } from './counterexample-text.ts'

const NAME_COLUMNS = 30

/** The line of one lock in a campaign over several. */
export const fuzzLine = (result: AnsweredCampaign, style: Style): string => {
  const { algorithm, runs, mishapCount, mishaps, nondeterminism } = result
  const outcome = result.answer
  const sign = signOfOutcome(outcome)
  const [failed] = mishaps
  const said = [
    countOf(runs, 'run'),
    ...(sign === 'good'
      ? [
          outcome.findings.some(isViolation)
            ? 'its known limitations are accepted'
            : 'nothing was violated',
        ]
      : []),
    ...(sign === 'good' || sign === 'failed'
      ? []
      : [conclusionText({ name: 'it', outcome, many: true })]),
    ...(failed === undefined
      ? []
      : [`its own code failed in ${countOf(mishapCount, 'run')}, first with seed ${failed.seed}`]),
    ...(nondeterminism.length === 0 ? [] : ['the same plan gave different runs']),
    ...(outcome.assumed.conditions ?? []),
    ...(result.examination.sweep ? outcome.warnings : []),
  ].join('; ')
  const lead = `${signed(sign, style)}${gapBehind(sign)}`
  return pageOf(hanging(`${lead}${algorithm.name.padEnd(NAME_COLUMNS)}`, said, style))
}

/** For each of several locks, the violation that decides its exit code, with the command that shows it. */
export const fuzzFound = (failures: readonly ShownFailure[], docs: string, style: Style): string =>
  failures.length === 0
    ? ''
    : pageOf([
        '',
        style.paint.dim('a counterexample of each:'),
        ...failures.flatMap((one) => furtherLines(omitted(one, 'repair'), { docs }, style)),
      ])
