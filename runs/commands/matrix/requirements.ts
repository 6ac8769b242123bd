/** Common requirements for a lock, and whether it meets them, from the table, scenarios and measured costs. */

import { countOf, numeral, roughly } from '#checkers'
import type { GuaranteeName } from '#checkers'
import type { LockSetup } from '../../engine/plan/lock-setup.ts'
import { lockSetupWith } from '../../engine/run/resolve-plan.ts'
import { cellsOf } from './cells.ts'
import type { Cell, MatrixRow } from './cells.ts'
import type { LockCosts } from './costs.ts'
import { isClaimed } from '../../engine/run/outcome.ts'

/** A requirement from the article 分布式锁看这篇就够了 (zhisheng, 2018), and whether the lock meets it. */
export interface Requirement {
  readonly requirement:
    | 'one at a time'
    | 'reentrant'
    | 'blocking'
    | 'fair'
    | 'highly available'
    | 'fast'
  readonly answer: 'yes' | 'no' | 'not offered' | 'not tested'
  /** The reason, with numbers. */
  readonly because: string
  /** Set if the answer is `no` only because of faults. */
  readonly heldWithoutFaults?: true
}

type Answer = Omit<Requirement, 'requirement'>

const no = (because: string): Answer => ({ answer: 'no', because })

const testedIn = (cells: readonly Cell[]): string =>
  countOf(
    cells.reduce((sum, { tested }) => sum + tested, 0),
    'run',
  )

/** The name of most guarantees says what they mean. */
const wordsOf = (guarantee: GuaranteeName) =>
  guarantee === 'exclusion/effect'
    ? { held: 'the data stayed safe', violated: 'the data is not safe' }
    : { held: `${guarantee} held`, violated: `${guarantee} is violated` }

/** The answer by the verdicts on a guarantee. `premise` says what else was true of the runs without faults. */
const guaranteed = (guarantee: GuaranteeName, cells: readonly Cell[], premise = ''): Answer => {
  const own = cells.filter((cell) => cell.guarantee === guarantee && cell.runs > 0)
  const faults = own.filter(({ verdict }) => verdict === 'violated').map(({ fault }) => fault)
  const { held, violated } = wordsOf(guarantee)
  if (faults.includes('none')) return no(`${violated} even without faults`)
  if (faults.length > 0) {
    const under = `under ${faults.length === 1 ? 'this fault' : 'these faults'}: ${faults.join(', ')}`
    return own.some(({ fault, verdict }) => fault === 'none' && verdict === 'held')
      ? {
          ...no(`${held} in runs without faults${premise}, but not ${under}`),
          heldWithoutFaults: true,
        }
      : no(`${violated} ${under}`)
  }
  if (own.some(({ verdict }) => verdict === 'held')) {
    return { answer: 'yes', because: `${held} in the ${testedIn(own)} that tested it` }
  }
  return own.length > 0 && own.every(({ verdict }) => verdict === 'not offered')
    ? { answer: 'not offered', because: 'the lock makes no such guarantee' }
    : { answer: 'not tested', because: `no run tested ${guarantee}` }
}

const oneAtATime = (lock: LockSetup, cells: readonly Cell[], { longJobs }: LockCosts): Answer => {
  const { algorithm, parameters, holdMaxMs } = lock
  const premise = holdMaxMs === Infinity ? '' : ' and with jobs shorter than the lease'
  const effect = guaranteed('exclusion/effect', cells, premise)
  const fencing = algorithm.fencing?.(parameters as never) ?? 'off'
  const checked = fencing === 'compare' ? 'compares versions' : 'checks fencing tokens'
  const because =
    fencing === 'off' ? effect.because : `with a store that ${checked}, ${effect.because}`
  return longJobs?.seen === 'all got in'
    ? no(`every client gets in at once; ${because}`)
    : { ...effect, because }
}

/** A server may keep the order in every run although its manual leaves the order open. */
const fair = ({ algorithm }: LockSetup, cells: readonly Cell[]): Answer => {
  const found = guaranteed('fairness', cells)
  const wasKept = found.answer === 'yes' || found.heldWithoutFaults === true
  return wasKept && !isClaimed(algorithm, 'fairness')
    ? {
        ...found,
        because: `${found.because}; do not rely on it, because the lock does not promise any order`,
      }
    : found
}

/** An attempt that is this short has not waited: it is a few round trips. */
const AT_ONCE_MS = 50

/** A lock with a timeout counts as blocking if that is long enough for ten clients with short jobs. */
const blocking = ({ longJobs, crowdAttempts, crowdDenials, crowdWaitMs }: LockCosts): Answer => {
  if (longJobs?.seen === 'all got in') return no('nobody waits, because every client gets in')
  const hasGivenUp = longJobs?.seen === 'gave up'
  const timeoutMs = Math.max(crowdWaitMs, hasGivenUp ? longJobs.waitMs : 0)
  const parameter = longJobs?.parameter === undefined ? '' : ` (parameter ${longJobs.parameter})`
  const gaveUp = `gave up after ${roughly(timeoutMs)}${parameter}`
  if (crowdDenials > 0 || (hasGivenUp && timeoutMs < AT_ONCE_MS)) {
    const how = timeoutMs < AT_ONCE_MS ? 'can return at once without the lock' : gaveUp
    return no(
      `acquire ${how}; with 10 clients and short jobs, ${numeral(crowdDenials)} of ${countOf(crowdAttempts, 'attempt')} failed`,
    )
  }
  if (longJobs === undefined || longJobs.waitMs < AT_ONCE_MS) {
    return { answer: 'not tested', because: 'no client had to wait for a long job' }
  }
  const because = hasGivenUp
    ? `a client waits, but with a timeout: it ${gaveUp}`
    : `no client gave up, even in a wait of ${roughly(longJobs.waitMs)}`
  return { answer: 'yes', because }
}

/** Fault classes that a highly available lock has to tolerate. */
const OF_SERVERS: readonly string[] = ['server-crash', 'server-loss', 'failover']

/** What a promoted replica does for a lock on one server; nothing if no run had one. */
const withReplica = (cells: readonly Cell[]): string => {
  const own = cells.filter(({ fault, runs }) => fault === 'failover' && runs > 0)
  if (own.length === 0) return ''
  const violated = (['exclusion/effect', 'availability'] as const).filter((name) =>
    own.some(({ guarantee, verdict }) => guarantee === name && verdict === 'violated'),
  )
  return violated.length === 0
    ? '; a replica can take over, see failover below'
    : `; a replica can take over, but then ${violated.map((name) => wordsOf(name).violated).join(' and ')} in some runs`
}

const highlyAvailable = (
  { algorithm, groups, servers }: LockSetup,
  cells: readonly Cell[],
  { neededServer }: LockCosts,
): Answer => {
  if (servers.length === 0) return { answer: 'not tested', because: 'it has no servers of its own' }
  const needed = groups.find(({ nodes }) => nodes.some((node) => node === neededServer))
  if (needed?.nodes.length === 1) {
    if (needed.definition.isManaged === true || algorithm.realCode?.notes.provider !== undefined) {
      return {
        answer: 'not tested',
        because: 'it runs on a managed service, and locksim does not simulate its replication',
      }
    }
    const server = servers.length === 1 ? 'its one server' : `its one ${needed.service} server`
    return no(`nobody gets the lock while ${server} is down${withReplica(cells)}`)
  }
  const { answer, because } = guaranteed(
    'availability',
    cells.filter(({ fault }) => OF_SERVERS.includes(fault)),
  )
  // Random outages end, possibly within the wait that the checker allows.
  if (needed !== undefined) {
    const also = answer === 'no' ? `; ${because}` : ''
    return no(`no client got the lock while ${neededServer} was down${also}`)
  }
  return {
    answer,
    because: `with a fault on one of its ${countOf(servers.length, 'server')}, ${because}`,
  }
}

const FAST_ROUND_TRIPS = 2

const fast = ({ acquireRoundTrips, releaseRoundTrips }: LockCosts): Answer => ({
  answer: acquireRoundTrips <= FAST_ROUND_TRIPS ? 'yes' : 'no',
  because: `${countOf(acquireRoundTrips, 'round trip')} to acquire it (fast means at most ${FAST_ROUND_TRIPS}), and ${numeral(releaseRoundTrips)} to release it`,
})

/** Checks the requirements by a lock's row of the table and its costs. */
export const requirementsOf = (row: MatrixRow, costs: LockCosts): readonly Requirement[] => {
  const cells = cellsOf(row)
  const lock = lockSetupWith(row.algorithm, {})
  return [
    { requirement: 'one at a time', ...oneAtATime(lock, cells, costs) },
    { requirement: 'reentrant', ...guaranteed('reentrancy', cells) },
    { requirement: 'blocking', ...blocking(costs) },
    { requirement: 'fair', ...fair(lock, cells) },
    { requirement: 'highly available', ...highlyAvailable(lock, cells, costs) },
    { requirement: 'fast', ...fast(costs) },
  ]
}
