/** The jobs of a failed run, each with its requests and locks, beside the same jobs without faults. */

import type { OperationFailure } from '#algorithms'
import type { FactOf, TraceEvent } from '#sim'
import type { Repair } from '../../../../engine/endings/endings.ts'
import { INVARIANT_NODE } from '../../../../engine/plan/lock-setup.ts'
import { sharedTimeIn } from '../../../../engine/requests/shared-time.ts'
import type { SharedTime } from '../../../../engine/requests/shared-time.ts'
import { accessesIn } from './accesses.ts'
import type { Access } from './accesses.ts'
import { locksIn } from './held-locks.ts'
import type { HeldLock } from './held-locks.ts'

export interface TracedJob {
  readonly began: FactOf<'job-began'>
  readonly ended: FactOf<'job-ended'> | undefined
  readonly requests: readonly Access[]
  /** The requests to tables, hosts, and keys that are no locks. */
  readonly data: readonly Access[]
  /** Those of them that have changed something. */
  readonly writes: readonly Access[]
  readonly locks: readonly HeldLock[]
}

interface Recovery {
  readonly requests: readonly Access[]
  readonly untilMs: number
}

export interface FailedJobs {
  readonly ending: string
  readonly jobs: readonly TracedJob[]
  readonly calm: readonly TracedJob[]
  /** What the invariant has sent, if it has waited or tried to write, as it does to run a sweeper or a relay. */
  readonly recovery: Recovery | undefined
  readonly calmRecovery: Recovery | undefined
  /** When replicas lagged. */
  readonly lags: readonly {
    readonly node: string
    readonly fromMs: number
    readonly toMs: number
  }[]
  readonly sharedTime: SharedTime | undefined
  /** When locksim ended the clients. */
  readonly overMs: number
  /** Whether the invariant has read the table, the key or the host of a request. */
  readonly isChecked: (access: Access) => boolean
}

/** Yields a repair wherever the run shows the mistake that it repairs. */
export type Finder = (failed: FailedJobs) => Iterable<Repair>

export const tracedJobs = (events: readonly TraceEvent[], accesses = accessesIn(events)) => {
  const locks = locksIn(events, accesses)
  const ends = events.filter((one) => one.kind === 'job-ended')
  const isData = ({ store, targets }: Access): boolean =>
    targets.some((key) => store !== 'redis' || locks.every(({ name }) => name !== key))
  return events
    .filter((one) => one.kind === 'job-began')
    .map((began): TracedJob => {
      const isOwn = ({ hold }: { readonly hold: string }): boolean => hold === began.hold
      const requests = accesses.filter(isOwn)
      const data = requests.filter(isData)
      return {
        began,
        ended: ends.find(isOwn),
        requests,
        data,
        writes: data.filter(({ hasWritten }) => hasWritten),
        locks: locks.filter(({ taken }) => isOwn(taken)),
      }
    })
}

/** Whether a request names what a write changes. */
export const touches = (one: Access, { store, target, targets }: Access): boolean =>
  one.store === store &&
  (store === 'sql' ? [target] : targets).some((name) => one.targets.includes(name))

export const isLike =
  ({ shape }: Access) =>
  (one: Access): boolean =>
    one.shape === shape

/** Each job with each other one, in both orders. */
export const pairsOf = (jobs: readonly TracedJob[]) =>
  jobs.flatMap((job) => jobs.filter((one) => one !== job).map((other) => [job, other] as const))

const lagsIn = (events: readonly TraceEvent[]): FailedJobs['lags'] =>
  events.flatMap((began) => {
    if (began.kind !== 'fault-began' || began.what !== 'lag') return []
    const ended = events.find((one) => one.kind === 'fault-ended' && one.fault === began.fault)
    return { node: began.node, fromMs: began.atMs, toMs: ended?.atMs ?? Infinity }
  })

const recoveryIn = (
  events: readonly TraceEvent[],
  all: readonly Access[],
): Recovery | undefined => {
  const untilMs = events.findLast((one) => one.kind === 'data-checked')?.actedUntilMs
  if (untilMs === undefined) return undefined
  const requests = all.filter(({ hold, askedMs }) => hold === INVARIANT_NODE && askedMs < untilMs)
  return { requests, untilMs }
}

export const failedJobsOf = ({ ending, events, calmEvents }: OperationFailure): FailedJobs => {
  const [accesses, calm] = [accessesIn(events), accessesIn(calmEvents)]
  const checks = accesses.filter(({ hold }) => hold === INVARIANT_NODE)
  return {
    ending,
    jobs: tracedJobs(events, accesses),
    calm: tracedJobs(calmEvents, calm),
    recovery: recoveryIn(events, accesses),
    calmRecovery: recoveryIn(calmEvents, calm),
    lags: lagsIn(events),
    sharedTime: sharedTimeIn(events),
    overMs: events.find(({ kind }) => kind === 'jobs-over')?.atMs ?? 0,
    isChecked: (access) => checks.some((one) => touches(one, access)),
  }
}
