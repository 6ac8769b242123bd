/** The costs of a lock: with one client, with ten, and after a crash of its holder, each measured in its own run. */

import type { AnyAlgorithm } from '#algorithms'
import { given } from '../../engine/plan/defaults.ts'
import type { PlanInput } from '../../engine/plan/plan.ts'
import { leaseOf } from '../../engine/run/resolve-plan.ts'
import type { RunOptions, RunResult } from '../../engine/run/run-plan.ts'
import { groupsOf } from '../../engine/plan/lock-setup.ts'
import { Runner } from '../../engine/runner/runner.ts'
import { runTrial } from '../../engine/runner/trial.ts'
import { checkersOf, workloadOf } from '../../engine/workloads/index.ts'
import { dueEndMs, OTHERS_LATE_MS } from '../../engine/workloads/scheduler/due-plans.ts'

/** Measured costs of a lock, with one-way latencies of 1 ms. */
export interface LockCosts {
  /** Requests per grant, with one client. */
  readonly acquireRequests: number
  /** Round trips that this client waited for, per grant. */
  readonly acquireRoundTrips: number
  /** Requests per release. */
  readonly releaseRequests: number
  /** Round trips per release. */
  readonly releaseRoundTrips: number
  /** Messages between the servers, per grant. */
  readonly peerMessages: number
  /** Clients woken per release, with ten clients. */
  readonly crowdWakeUps: number
  /** Requests of all ten clients, per grant. */
  readonly crowdRequests: number
  /** Attempts of the ten clients. */
  readonly crowdAttempts: number
  /** How many of these attempts returned without the lock. */
  readonly crowdDenials: number
  /** The longest attempt that returned without the lock. */
  readonly crowdWaitMs: number
  /** From a crash of the holder until another client has the lock; undefined if none gets it within ten leases. */
  readonly takeOverMs: number | undefined
  /** The same if the holder's machine loses power, so that its connections are not closed. */
  readonly takeOverSilentMs: number | undefined
}

const ROUNDS = 4
const CROWD = 10

type Input = Omit<PlanInput, 'format' | 'algorithm'>

/** A scheduler is measured with one attempt for each due time, and with time for all of them. */
const onceEach = (algorithm: AnyAlgorithm, input: Input): Input => {
  const due = workloadOf(algorithm).settings?.due
  if (due === undefined) return input
  const { everyMs } = due
  const horizonMs = dueEndMs(algorithm, due, (input.rounds ?? 1) + 1)
  return { ...input, workload: { ...input.workload, due: { everyMs } }, horizonMs }
}

const NETWORK = { latencyMs: { minMs: 1, maxMs: 1 } }

const runOf = (algorithm: AnyAlgorithm, input: Input, fact?: RunOptions['fact']): RunResult => {
  const options = { checkers: checkersOf(algorithm), ...given({ fact }) }
  return runTrial(
    new Runner(algorithm),
    { network: NETWORK, ...onceEach(algorithm, input) },
    options,
  )
}

const per = (amount: number, count: number): number =>
  count === 0 ? 0 : Math.round((10 * amount) / count) / 10

/** For a scheduler, the next client gets the lock at a due time. */
const takeOverOfDueWork = (
  algorithm: AnyAlgorithm,
  leaseMs: number,
  everyMs: number,
  silent: boolean,
): number | undefined => {
  let crashedMs = Infinity
  let takeOverMs: number | undefined
  const input: Input = {
    rounds: Math.ceil(leaseMs / everyMs) + ROUNDS,
    workload: { startMs: [0, OTHERS_LATE_MS] },
    faults: [
      { kind: 'crash', node: 'client-1', at: { node: 'client-1', event: 'granted' }, silent },
    ],
  }
  runOf(algorithm, input, ({ kind, atMs }) => {
    if (kind === 'crashed') crashedMs = atMs
    else if (kind === 'granted' && atMs > crashedMs) takeOverMs ??= atMs - crashedMs
  })
  return takeOverMs
}

const takeOver = (
  algorithm: AnyAlgorithm,
  leaseMs: number,
  silent: boolean,
): number | undefined => {
  const due = workloadOf(algorithm).settings?.due
  if (due !== undefined) return takeOverOfDueWork(algorithm, leaseMs, due.everyMs, silent)
  const { verdicts } = runOf(algorithm, {
    workload: { startMs: [0, leaseMs / 20], workMs: leaseMs / 2, retryMs: leaseMs / 100 },
    horizonMs: leaseMs * 11,
    progressWithinMs: leaseMs * 10,
    faults: [
      {
        kind: 'crash',
        node: 'client-1',
        at: { node: 'client-1', event: 'granted', afterMs: leaseMs / 10 },
        silent,
      },
    ],
  })
  return verdicts.find(({ guarantee }) => guarantee === 'deadlock-freedom')?.measures['takeOverMs']
}

/** Measured costs of a commit protocol, with one-way latencies of 1 ms. */
export interface CommitCosts {
  /** Requests of the coordinator, per transaction. */
  readonly requests: number
  /** Messages between the participants, per transaction. */
  readonly peerMessages: number
  /** Time until the coordinator has decided. */
  readonly decidedMs: number
  /** How long a row stays locked if the coordinator crashes before it decides; undefined if forever. */
  readonly blockedMs: number | undefined
}

/** Measures a commit protocol. */
export const measureCommitCosts = (algorithm: AnyAlgorithm): CommitCosts => {
  let decidedMs = 0
  const alone = runOf(algorithm, { clients: 1, rounds: ROUNDS }, ({ kind, atMs }) => {
    if (kind === 'decided' && decidedMs === 0) decidedMs = atMs
  })
  const last = groupsOf(algorithm, undefined).at(-1)?.nodes.at(-1) ?? 'client-1'
  const lost = runOf(algorithm, {
    clients: 1,
    faults: [{ kind: 'crash', node: 'client-1', at: { node: last, event: 'voted' } }],
  })
  const blocked = lost.verdicts.find(({ guarantee }) => guarantee === 'blocking')
  const { acquiring, releasing, peerMessages } = alone.costs
  return {
    requests: per(acquiring.requests + releasing.requests, ROUNDS),
    peerMessages: per(peerMessages, ROUNDS),
    decidedMs,
    blockedMs: blocked?.verdict === 'held' ? blocked.measures['blockedMs'] : undefined,
  }
}

/** Measures a lock. */
export const measureCosts = (
  algorithm: AnyAlgorithm,
  given: Readonly<Record<string, number | boolean | string>> = {},
): LockCosts => {
  const leaseMs = leaseOf(algorithm, given)
  const workMs = Math.min(leaseMs / 20, 100)
  const alone = runOf(algorithm, {
    clients: 1,
    rounds: ROUNDS,
    workload: { workMs, thinkMs: workMs },
  })
  const askedAtMs = new Map<string, number>()
  let crowdWaitMs = 0
  const crowd = runOf(
    algorithm,
    {
      clients: CROWD,
      rounds: ROUNDS,
      workload: { workMs, thinkMs: workMs, retryMs: Math.max(workMs, 50) },
      horizonMs: leaseMs * 100,
    },
    ({ kind, node, atMs }) => {
      if (kind === 'acquiring') askedAtMs.set(node, atMs)
      else if (kind === 'denied') {
        crowdWaitMs = Math.max(crowdWaitMs, atMs - (askedAtMs.get(node) ?? atMs))
      }
    },
  )
  const { acquiring, releasing, peerMessages } = alone.costs
  const { grants, releases } = alone.tally
  return {
    acquireRequests: per(acquiring.requests, grants),
    acquireRoundTrips: per(acquiring.roundTrips, grants),
    releaseRequests: per(releasing.requests, releases),
    releaseRoundTrips: per(releasing.roundTrips, releases),
    peerMessages: per(peerMessages, grants),
    crowdWakeUps: per(crowd.costs.wakeUps, crowd.tally.releases),
    crowdRequests: per(crowd.costs.acquiring.requests, crowd.tally.grants),
    crowdAttempts: crowd.tally.attempts,
    crowdDenials: crowd.tally.denials,
    crowdWaitMs,
    takeOverMs: takeOver(algorithm, leaseMs, false),
    takeOverSilentMs: takeOver(algorithm, leaseMs, true),
  }
}
