/** The parts of every verdict. */

import { expect, it } from 'vitest'

import { did } from '../test/support/helpers/traces/traces.ts'
import { inTraceOrder, untested } from './verdict.ts'

it('witness events come in the order of the trace, each once', () => {
  const trace = [1, 2, 3].map((atMs) => did(atMs, 'client-1#1', 'acquiring'))
  const [one, , three] = trace
  expect(inTraceOrder(trace, [three, undefined, one, three])).toEqual([one, three])
})

it('an untested guarantee has no measures unless some are given', () => {
  expect(untested('nobody asked')).toEqual({
    verdict: 'untested',
    evidence: 'nobody asked',
    measures: {},
  })
})
