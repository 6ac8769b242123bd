/** The checkers on a read/write lock: two holds conflict unless both are shared. */

import { describe, expect, it } from 'vitest'
import type { FactEvent } from '#sim'
import {
  at,
  clientOf,
  did,
  finished,
  header,
  serves,
} from '../test/support/helpers/traces/traces.ts'
import { checkers, startJudging } from './index.ts'

const [FIRST, SECOND] = ['client-1#1', 'client-2#1']

const queued = (atMs: number, hold: string): FactEvent =>
  at(atMs, 'redis', { kind: 'queued', client: clientOf(hold), hold })

const entered = (atMs: number, hold: string, token: number, shared: boolean): FactEvent =>
  at(atMs, clientOf(hold), {
    kind: 'granted',
    hold,
    token,
    validUntilMs: 100,
    ...(shared && { shared }),
  })

/** The second client overtakes the first in the queue, has the higher token, and both hold the lock at once. */
const verdictsOn = (first: boolean, second: boolean, offersShared = true) => {
  const all = { offersToken: true, offersValidity: true, doorway: 'it has asked', offersShared }
  const judging = startJudging(checkers, { ...header, ...all })
  const facts = [
    did(0, FIRST, 'acquiring'),
    did(0, SECOND, 'acquiring'),
    queued(1, FIRST),
    queued(2, SECOND),
    serves(3, SECOND),
    entered(4, SECOND, 2, second),
    serves(5, FIRST),
    entered(6, FIRST, 1, first),
  ]
  for (const fact of facts) judging.see(fact)
  return Object.fromEntries(judging.end(finished(10)).map((one) => [one.guarantee, one.verdict]))
}

const EXCLUSIONS = ['exclusion/service', 'exclusion/belief', 'exclusion/validity']

describe.each([...EXCLUSIONS, 'fencing', 'fairness'])('%s', (guarantee) => {
  it('is not violated by two readers, who do not test exclusion', () => {
    expect(verdictsOn(true, true)[guarantee]).toBe(
      EXCLUSIONS.includes(guarantee) ? 'untested' : 'held',
    )
  })

  it.each([
    ['a reader and a writer', true, false],
    ['a writer and a reader', false, true],
    ['two writers', false, false],
  ])('is violated by %s', (_who, first, second) => {
    expect(verdictsOn(first, second)[guarantee]).toBe('violated')
  })

  it('is violated by two readers of a lock that does not declare shared holds', () => {
    expect(verdictsOn(true, true, false)[guarantee]).toBe('violated')
  })
})
