/** Counts of attempts and their results. */

import { expect, it } from 'vitest'

import { did, goodRun, granted, released } from '../test/support/helpers/traces/traces.ts'
import { countAttempts } from './tally.ts'

it('counts attempts, grants, denials and releases, each once', () => {
  const tally = countAttempts()
  for (const event of goodRun.events) tally.see(event)
  expect(tally.end()).toEqual({ attempts: 2, grants: 2, denials: 0, releases: 2 })
  const one = 'client-1#1'
  const more = [did(20, one, 'acquiring'), did(21, one, 'denied'), did(22, one, 'acquiring')]
  for (const event of [...more, granted(23, one), released(24, one)]) tally.see(event)
  expect(tally.end()).toEqual({ attempts: 4, grants: 3, denials: 1, releases: 2 })
})
