/** What a new record of a lock accepts, and what fails the check from now on. */

import { countOf } from '#checkers'
import { listOf } from '#sim'
import { isDefect } from '../../endings/endings.ts'
import type { EndingName } from '../../endings/endings.ts'
import type { LockCheck } from '../../check/check-lock.ts'
import { commandLine } from '../../plan/repeat.ts'
import { serviceFlags, withStatedText } from '../../plan/service-options.ts'
import { signOfViolated, statement } from '../verdict-signs.ts'
import { indented } from './style.ts'
import type { Style } from './style.ts'

/** The lines about a lock that was just recorded. Mistakes are named, so that nobody accepts one unknowingly. */
export const recordedLines = (
  { algorithm, budget, verdicts, update }: LockCheck,
  style: Style,
): readonly string[] => {
  const having = (verdict: string): readonly string[] =>
    Object.keys(verdicts).filter((guarantee) => verdicts[guarantee] === verdict)
  const held = having('held').filter((guarantee) => guarantee !== 'contention')
  const violated = having('violated')
  const mistakes = (update?.record.endings ?? []).filter((name) => isDefect(name as EndingName))
  const fuzz = commandLine(['fuzz', algorithm, ...serviceFlags(budget.service)])
  return [
    ...indented(
      0,
      `${algorithm} is recorded: the check now fails if it gets a new mistake, or violates what holds today.`,
      style,
    ),
    ...(mistakes.length === 0
      ? []
      : [
          ...statement(
            'failed',
            `accepted, but better fix ${mistakes.length === 1 ? 'this mistake' : 'these mistakes'}: ${listOf(mistakes)}`,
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
      : statement(
          signOfViolated(violated),
          `violated today, and accepted: ${violated.join(', ')}`,
          style,
        )),
  ]
}
