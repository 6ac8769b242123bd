/** The workload of a job queue: its lock is one job, and its clients are workers. */

import { isLock } from '#algorithms'
import { ALMOST_OVER } from '#checkers'
import { hasWrongClock } from '../../endings/failed-run.ts'
import type { FailedRun, Revoked } from '../../endings/failed-run.ts'
import { hindrancesOf, RACE_MS } from '../../endings/hindrances.ts'
import { READERS } from '../../endings/hold-readers.ts'
import { holdRecordsAt } from '../../endings/hold-records.ts'
import type { HoldRecord } from '../../endings/hold-records.ts'
import { omitted } from '../../plan/defaults.ts'
import { withLaterFaults } from '../../plan/plan.ts'
import { isScripted } from '../../plan/work.ts'
import { workloadOfLock } from '../lock/lock-workload.ts'
import { startLock } from '../lock/start-lock.ts'
import type { WorkloadDefinition } from '../workload.ts'
import { runWorker } from './run-worker.ts'

/** Other workers must run early: they take a job over only after they have watched it for a while. */
const START_MS = 1_000

/** Workers may poll at random times, so the first job can come later than it did when it was observed. */
const TIMES_LATER = 2

/** When the other workers start. The first one has the first job by then, so faults can be aimed at it. */
export const othersStartMs = (firstJobMs = 0): number =>
  firstJobMs < START_MS ? START_MS : TIMES_LATER * firstJobMs

/** Slower than the usual one, because workers may poll without a pause, and each round trip costs events. */
export const WORKERS_NETWORK = { latencyMs: { minMs: 5, maxMs: 15 } } as const

/** Any worker may end a lease that is over, and one loop sends the requests of all its holds. */
const interpret = (run: FailedRun, hold: HoldRecord, revoked: Revoked): Revoked => {
  const { name, client, releasingMs = Infinity, renewedMs = 0 } = hold
  const { by, atMs } = revoked
  if (by === undefined) return revoked
  if (by.client === client && releasingMs <= atMs) {
    return { ...revoked, by: { client, hold: name, activity: 'releasing' } }
  }
  // A deadline that the worker has computed counts from before its request was held up.
  const sinceMs = Math.min(
    renewedMs,
    ...hindrancesOf(run, client, renewedMs - RACE_MS, renewedMs).map(({ fromMs }) => fromMs),
  )
  const isOver =
    atMs - (run.measured.expiresOnServer ? renewedMs : sinceMs) >= ALMOST_OVER * run.setup.ttlMs ||
    hasWrongClock(run, atMs)
  return isOver && by.activity !== 'releasing'
    ? { ...omitted(revoked, 'by'), cause: 'expired' }
    : revoked
}

export const queueWorkload: WorkloadDefinition = (lock, asked) => {
  if (lock.realCode?.observed.jobQueue === undefined || !isLock(lock)) return undefined
  const { takeoverMs, firstJobMs = 0 } = lock.realCode.observed.jobQueue
  const base = workloadOfLock(lock)
  return {
    ...base,
    refusal: asked.due && 'it is a job queue, whose workers have no due times',
    clients: {
      ...base.clients,
      start(context) {
        const { clients, rounds, workload } = context.resolved.plan
        const { scripts = [] } = workload
        const own = scripts.slice(0, clients)
        const roundsLeft = own.flat().length + (clients - own.length) * rounds
        const group = { roundsLeft, inboxes: new Map() }
        return startLock(lock, context, (shared, ...client) => runWorker(shared, group, ...client))
      },
    },
    plans: {
      ...base.plans,
      ...(Number.isFinite(takeoverMs) && { timeScaleMs: () => takeoverMs }),
      fitScenario(plan, written) {
        // The first hold begins later than with a lock, which matters only from some delay on.
        const delayMs = firstJobMs < START_MS ? 0 : firstJobMs
        const startMs = plan.workload.startMs.map((ms) =>
          ms === 0 ? 0 : Math.min(delayMs + ms, othersStartMs(firstJobMs)),
        )
        const network = { ...plan.network, ...(written.network === undefined && WORKERS_NETWORK) }
        return {
          ...withLaterFaults(plan, delayMs),
          network,
          workload: { ...plan.workload, startMs },
        }
      },
      whyNoRequest: 'it is a job queue, whose workers take the job with no particular request',
    },
    // Workers that poll without a delay would keep the search busy for hours.
    search: { systematic: 'queue', limitEventsMax: 50_000 },
    failures: {
      readEnding(run, guarantee, witness) {
        const ending = READERS[guarantee]?.(
          { ...run, interpret, isHandedOut: true },
          witness,
          guarantee,
        )
        // A queue may put a failed job aside, and ignore further ones with its id.
        const hasFailed = [...holdRecordsAt(run.facts, Infinity).values()].some(
          (one) => one.hasFailed,
        )
        return ending?.way === 'job-stuck' && hasFailed && isScripted(run.plan) ? undefined : ending
      },
    },
  }
}
