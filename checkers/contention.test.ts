/** contention: which clients competed first. */

import { expect, it } from 'vitest'

import { judgeEvents } from '../test/support/helpers/traces/judge.ts'
import { goodRun, loneRun } from '../test/support/helpers/traces/traces.ts'
import { contention } from './contention.ts'

it('names the first client that competed with another, and is untested if none did', () => {
  expect(judgeEvents(contention, goodRun.events)).toMatchObject({
    verdict: 'held',
    evidence: 'client-2 competed with client-1 at 1 ms',
    measures: { competed: 1, firstMs: 1 },
  })
  expect(judgeEvents(contention, loneRun.events)).toMatchObject({
    verdict: 'untested',
    evidence: 'no two clients competed',
    measures: { competed: 0 },
  })
})
