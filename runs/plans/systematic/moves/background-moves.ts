/** The moves for what runs beside a client's calls: its own background processes, and the jobs of the lock, such as a sweeper. */

import type { AnyFaultPlan } from '#sim'
import { RACE_MS } from '../../../engine/endings/hindrances.ts'
import type { TracedRequest } from '../../../engine/requests/traced-requests.ts'
import { AIMED, refusedWith } from '../../../engine/workloads/aimed-faults.ts'
import type { HoldSite, RequestSite } from '../search/sites.ts'
import type { MoveName } from '../situation-words.ts'
import {
  amend,
  arrive,
  beyondLease,
  endWorkAt,
  firstLevelMove,
  followWith,
  inject,
  MANY_HOLDS,
} from './move.ts'
import type { Move, ParentRun } from './move.ts'
import { aimAt, errorsAt, EXECUTED, UNDER_WAY, UNSENT } from './request-aims.ts'

/** The ways to hold up one process of a client for a moment, so that another one gets ahead of it. */
const HOLD_UPS = [
  ['request', AIMED.late, UNSENT],
  ['reply', AIMED.replyLate, UNDER_WAY],
] as const

/** A lock may take some paths only by chance, such as an interrupt. So many jobs meet one that has a chance of a tenth in nine of ten cases. */
const JOBS_FOR_CHANCE = 2 * MANY_HOLDS

/** Two processes of one client race. */
export function* ownRaces(site: RequestSite, { times }: ParentRun): Generator<Move> {
  const { attempt, atMs, phase, previous } = site
  const { leaseMs, shortMs, fullMs, lasts } = times
  if (phase === 'renewal') {
    // The client releases the lock and takes it again, while a request of the first hold is under way.
    const jobs = [
      endWorkAt(attempt as HoldSite, atMs + RACE_MS / 8),
      followWith(attempt, { atMs, workMs: fullMs }),
      arrive({ atMs: atMs + leaseMs / 2, workMs: shortMs }),
    ]
    for (const [variant, fault, begins] of HOLD_UPS)
      yield firstLevelMove(
        'own-race',
        variant,
        ...jobs,
        inject(fault(aimAt(site, begins, RACE_MS))),
      )
  }
  if (phase !== 'acquire' || previous !== undefined || !lasts) return
  // Acquire may stop waiting for a process that it has started.
  const laterMs = Array.from({ length: JOBS_FOR_CHANCE }, (_, index) => (index + 1) * leaseMs)
  const jobs = laterMs.map((ms) => ({ atMs: attempt.askedMs + ms, workMs: 1, once: true }))
  const rival = arrive({ atMs: atMs + (JOBS_FOR_CHANCE + 2) * leaseMs, workMs: shortMs })
  const faults = laterMs.flatMap((ms) => AIMED.late(aimAt(site, ms - 1, RACE_MS)))
  yield firstLevelMove('own-race', 'request', followWith(attempt, ...jobs), rival, inject(faults))
}

/** The faults that a request of a job can meet. Its root has the clients that depend on the job. */
export function* jobMoves(request: TracedRequest, parent: ParentRun): Generator<Move> {
  const { times, sites } = parent
  const { client, to, atMs } = request
  const aim = (afterMs: number, forMs = 0) => ({ client, servers: [to], at: atMs + afterMs, forMs })
  const holder = sites.holds.find(
    ({ enteredMs, releasingMs = 0 }) => enteredMs < atMs && atMs < releasingMs,
  )
  if (holder !== undefined) {
    // The lock changes hands before the job acts on what it has read.
    const slowMs = Math.ceil(times.usualMs / 2)
    const clients = [
      endWorkAt(holder, atMs + RACE_MS / 8),
      arrive({ atMs: atMs + RACE_MS, workMs: times.usualMs }),
      arrive({ atMs: atMs + slowMs + RACE_MS, workMs: times.shortMs }),
    ]
    yield firstLevelMove('race', undefined, ...clients, inject(AIMED.late(aim(UNSENT, slowMs))))
    return
  }
  // What the job does about the fault later may hit the next holder.
  const next = arrive({ atMs: atMs + 2 * RACE_MS, workMs: times.usualMs })
  const move = (name: MoveName, faults: readonly AnyFaultPlan[], variant?: string): Move =>
    firstLevelMove(name, variant, amend({ keepsData: true }), next, inject(faults))
  yield move('lost', AIMED.lost(aim(UNSENT)))
  yield move('reply-lost', AIMED.replyLost(aim(UNDER_WAY)))
  yield move('pause', AIMED.pause(aim(EXECUTED, beyondLease(times))))
  yield move('restart', AIMED.restart(aim(UNDER_WAY, RACE_MS)))
  for (const error of errorsAt(request, parent))
    yield move('refused', refusedWith(error, aim(UNDER_WAY)), error)
}
