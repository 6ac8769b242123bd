/** What a new record of a lock accepts, and what fails the check from now on. */

import { isDefect } from '../../engine/endings/endings.ts'
import type { LockCheck } from '../../commands/check/lock-task.ts'
import { endingWords } from '../../engine/endings/ending-words.ts'
import { commandLine } from '../../engine/plan/repeat.ts'
import { serviceFlags } from '../../engine/plan/service-options.ts'
import { statement } from '../verdict-signs.ts'
import { verdictRowLines, verdictRows } from './main-verdicts.ts'
import { hanging, indented } from './style.ts'
import type { Style } from './style.ts'

const bullets = (names: readonly string[], style: Style): readonly string[] =>
  names.flatMap((name) => hanging('  - ', endingWords(name), style))

/** The recorded verdicts of a lock, and the failures with which a check will still pass. Nobody should accept a defect unknowingly. */
export const acceptedLines = (
  { algorithm, budget, update }: LockCheck,
  style: Style,
): readonly string[] => {
  if (update?.shown === undefined) return []
  const {
    record,
    shown: { known, lock, fencing },
  } = update
  const verdicts = Object.entries(record.guarantees).map(([guarantee, verdict]) => ({
    guarantee,
    verdict,
    ...(verdict === 'violated' && { isRecorded: true, isLimited: true }),
  }))
  const [defects, limits] = [known.filter(isDefect), known.filter((name) => !isDefect(name))]
  return [
    ...verdictRowLines(verdictRows({ lock, verdicts, broken: [], fencing }), style),
    ...(verdicts.some(({ verdict }) => verdict === 'violated')
      ? indented(0, 'The violations marked ! are recorded, so they do not fail the check.', style)
      : []),
    ...(defects.length === 0
      ? []
      : [
          ...statement(
            'failed',
            `The check passes despite ${defects.length === 1 ? 'this defect' : 'these defects'}, which you should fix:`,
            style,
          ),
          ...bullets(defects, style),
        ]),
    ...(limits.length === 0
      ? []
      : [
          ...indented(
            0,
            `The check passes despite ${limits.length === 1 ? 'this known limitation' : 'these known limitations'}. The lock can fail when`,
            style,
          ),
          ...bullets(limits, style),
        ]),
    ...(known.length === 0
      ? []
      : [`To see them: ${commandLine(['fuzz', algorithm, ...serviceFlags(budget.service)])}`]),
  ]
}
