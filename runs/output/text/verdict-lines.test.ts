/** The table of verdicts and the proofs below it agree. */

import { expect, it } from 'vitest'
import { lockCheckers } from '#checkers'
import { judgeEvents } from '../../../test/support/helpers/traces/judge.ts'
import { pausedHolder } from '../../../test/support/helpers/traces/traces.ts'
import { plainStyle } from './style.ts'
import { proofs, verdictTable } from './verdict-lines.ts'

it('a proof has the sign of its guarantee in the table, and what fails the run comes first', () => {
  const algorithm = {
    name: 'some-lock',
    claims: [{ guarantee: 'lost-update', from: 'its documentation' }],
  }
  const verdicts = lockCheckers.map((checker) => judgeEvents(checker, pausedHolder.events))
  const violated = verdicts.filter(({ verdict }) => verdict === 'violated')
  /** The lines that begin with a sign and one of the violated guarantees. */
  const signsIn = (text: string): string[] =>
    text.split('\n').flatMap((line) => {
      const [sign = '', guarantee] = line.split(' ')
      return violated.some((one) => one.guarantee === guarantee) ? [`${sign} ${guarantee}`] : []
    })
  const shown = signsIn(proofs({ algorithm, verdicts }, plainStyle))
  expect(shown.length).toBeGreaterThan(2)
  expect(shown.toSorted()).toEqual(
    signsIn(verdictTable({ algorithm, verdicts }, plainStyle)).toSorted(),
  )
  expect(shown.slice(0, 2).map((line) => line.split(' ')[1])).toEqual([
    'exclusion/effect',
    'lost-update',
  ])
})
