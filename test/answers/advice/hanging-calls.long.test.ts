/** A call that hangs, or that waits for much longer than the lease, gets a cause and the line at which it waits. */

import { expect, it } from 'vitest'
import { ADVICE_CASES, follow } from './follow-advice.ts'

const reportOn = (hint: string) => {
  const [, { one, failingRun }] =
    ADVICE_CASES.find(([title]) => title === `hint ${hint}`) ?? expect.fail(`no case ${hint}`)
  return follow(one, failingRun())
}

it.each([
  [
    'in a client library',
    'replaceClient 1',
    /^the package postgres has not recovered from the error/,
    'sql.reserve()',
  ],
  [
    'in a queue of its process',
    'settleAfterError 1',
    /^client-\d has not recovered from the error/,
    'await before',
  ],
  [
    'for a message that no expiry sends',
    'boundWait 2',
    /none is sent when the lock expires/,
    'await freed',
  ],
  [
    'for a timer in the wrong unit',
    'waitUnit 2',
    /waits for up to 8 min .* the lease is 5 s/,
    'await sleep(',
  ],
])('an acquire that waits %s is shown at its await', async (_where, hint, cause, code) => {
  const { repair, evidence = [] } = await reportOn(hint)
  expect(repair.cause).toMatch(cause)
  expect(repair.frames?.map(({ lines }) => lines.join())).toEqual([expect.stringContaining(code)])
  const firstLine = repair.frames?.[0]?.firstLine
  expect(evidence.map(({ text }) => text)).toContainEqual(
    expect.stringMatching(
      `has no request under way, and from here on waits .*at line ${firstLine}`,
    ),
  )
})

it('an acquire that blocks in Redis is shown with the timeout of its request', async () => {
  const { repair } = await reportOn('waitUnit 1')
  expect(repair.cause).toMatch(/^BRPOP \(line \d+\) has a timeout of 1.4 h, so it still waits/)
})

it('a client that has given up its connection gets another cause than one that hangs', async () => {
  const { repair } = await reportOn('reconnect 1')
  expect(repair.cause).toMatch(/never connects again after .* calls fail without a request/)
})
