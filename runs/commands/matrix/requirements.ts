/** Common requirements for a lock, and whether it meets them, from the table, scenarios and measured costs. */

import { countOf, inMs, numeral } from '#checkers'
import type { GuaranteeName } from '#checkers'
import { cellsOf } from './cells.ts'
import type { Cell, MatrixRow } from './cells.ts'
import type { LockCosts } from './costs.ts'

/** A requirement from the article 分布式锁看这篇就够了 (zhisheng, 2018), and whether the lock meets it. */
export interface Requirement {
  readonly requirement:
    'one at a time' | 'reentrant' | 'blocking' | 'fair' | 'highly available' | 'fast'
  readonly answer: 'yes' | 'no' | 'not offered' | 'not tested'
  /** The reason, with numbers. */
  readonly because: string
}

const testedIn = (cells: readonly Cell[]): string =>
  countOf(
    cells.reduce((sum, { tested }) => sum + tested, 0),
    'run',
  )

const guaranteed = (
  requirement: Requirement['requirement'],
  guarantee: GuaranteeName,
  cells: readonly Cell[],
): Requirement => {
  const own = cells.filter((cell) => cell.guarantee === guarantee && cell.runs > 0)
  const violated = own.filter(({ verdict }) => verdict === 'violated')
  if (violated.length > 0) {
    const faults = violated.map(({ fault }) => fault)
    const because = faults.includes('none')
      ? `${guarantee} is violated even without faults`
      : `${guarantee} is violated under ${faults.join(', ')}`
    return { requirement, answer: 'no', because }
  }
  if (own.some(({ verdict }) => verdict === 'held')) {
    return { requirement, answer: 'yes', because: `${guarantee} held in ${testedIn(own)}` }
  }
  return own.length > 0 && own.every(({ verdict }) => verdict === 'not offered')
    ? { requirement, answer: 'not offered', because: 'the lock makes no such guarantee' }
    : { requirement, answer: 'not tested', because: `no run tested ${guarantee}` }
}

const blocking = ({ crowdAttempts, crowdDenials, crowdWaitMs }: LockCosts): Requirement =>
  crowdDenials === 0
    ? { requirement: 'blocking', answer: 'yes', because: 'a client waits until it has the lock' }
    : {
        requirement: 'blocking',
        answer: 'no',
        because: `acquire gives up after at most ${inMs(crowdWaitMs)}; with 10 clients ${numeral(crowdDenials)} of ${countOf(crowdAttempts, 'attempt')} did`,
      }

const fast = (costs: LockCosts): Requirement => {
  const { acquireRoundTrips, acquireRequests, releaseRoundTrips, takeOverSilentMs } = costs
  const next =
    takeOverSilentMs === undefined
      ? 'no other client ever gets it'
      : `the next client gets it after ${inMs(takeOverSilentMs)}`
  return {
    requirement: 'fast',
    answer: acquireRoundTrips <= 2 ? 'yes' : 'no',
    because: `${countOf(acquireRoundTrips, 'round trip')} and ${countOf(acquireRequests, 'request')} to acquire it, ${countOf(releaseRoundTrips, 'round trip')} to release it; when its holder loses power, ${next}`,
  }
}

/** Fault classes that a highly available lock has to tolerate. */
const OF_SERVERS: readonly string[] = ['server-crash', 'server-loss', 'failover']

/** Checks the requirements by a lock's row of the table and its costs. */
export const requirementsOf = (row: MatrixRow, costs: LockCosts): readonly Requirement[] => {
  const cells = cellsOf(row)
  const ofServers = cells.filter(({ fault }) => OF_SERVERS.includes(fault))
  return [
    guaranteed('one at a time', 'exclusion/effect', cells),
    guaranteed('reentrant', 'reentrancy', cells),
    blocking(costs),
    guaranteed('fair', 'fairness', cells),
    guaranteed('highly available', 'availability', ofServers),
    fast(costs),
  ]
}
