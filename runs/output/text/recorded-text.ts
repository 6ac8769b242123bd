/** What a new record of a lock accepts, and what fails the check from now on. */

import { countOf } from '#checkers'
import { listOf } from '#sim'
import type { LockCheck } from '../../commands/check/lock-task.ts'
import { isDefect } from '../../engine/endings/endings.ts'
import type { EndingName } from '../../engine/endings/endings.ts'
import { commandLine } from '../../engine/plan/repeat.ts'
import { serviceFlags, withStatedText } from '../../engine/plan/service-options.ts'
import { signOfViolated, statement } from '../verdict-signs.ts'
import { profileSentence } from './profile-text.ts'
import { indented } from './style.ts'
import type { Style } from './style.ts'
import { checkLine } from './check-text.ts'

const lockLines = (
  { algorithm, budget, verdicts, update }: LockCheck,
  style: Style,
): readonly string[] => {
  const having = (verdict: string): readonly string[] =>
    Object.keys(verdicts).filter((guarantee) => verdicts[guarantee] === verdict)
  const held = having('held').filter((guarantee) => guarantee !== 'contention')
  const violated = having('violated')
  const defects = (update?.record.endings ?? []).filter((name) => isDefect(name as EndingName))
  const profile = update?.record.profile
  const fuzz = commandLine(['fuzz', algorithm, ...serviceFlags(budget.service)])
  return [
    ...indented(
      0,
      `${algorithm} is recorded: the check now fails if it gets a new defect, or violates what holds today.`,
      style,
    ),
    ...(defects.length === 0
      ? []
      : [
          ...statement(
            'failed',
            `accepted, but better fix ${defects.length === 1 ? 'this defect' : 'these defects'}: ${listOf(defects)}`,
            style,
          ),
          `  ${fuzz}`,
        ]),
    ...(held.length === 0
      ? []
      : statement(
          'good',
          `held in ${countOf(budget.runs, 'run')}${withStatedText(budget.service)}: ${held.join(', ')}`,
          style,
        )),
    ...(violated.length === 0
      ? []
      : defects.length > 0
        ? statement(
            signOfViolated(violated),
            `violated today, and accepted: ${violated.join(', ')}`,
            style,
          )
        : [
            ...statement(
              'limited',
              'no defect found in its code, but such locks have limits. To see them:',
              style,
            ),
            `  ${fuzz}`,
          ]),
    ...(profile === undefined ? [] : indented(0, profileSentence(profile), style)),
  ]
}

/** The lines about a module that was just recorded. Defects are named, so that nobody accepts one unknowingly. */
export const recordedLines = (check: LockCheck, style: Style): readonly string[] => {
  const { algorithm, operation } = check
  if (operation === undefined) return lockLines(check, style)
  return [
    ...indented(
      0,
      `${algorithm} is recorded: the check now fails if its data go wrong, or its jobs get stuck, in a new way.`,
      style,
    ),
    ...checkLine(check, [algorithm], style).trimEnd().split('\n'),
  ]
}
