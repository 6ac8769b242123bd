/** Observes a job queue with two workers: whether `add` makes one job, and how long a job waits for a worker that has crashed. */

import type { AnyLock, Client, JobQueue, Needs } from '#algorithms'
import type { FactEvent, Process } from '#sim'
import { changedLock } from '../../plan/changed-lock.ts'
import { parsePlan, PLAN_FORMAT } from '../../plan/plan.ts'
import { WORKERS_NETWORK, WORKERS_START_MS } from '../../plan/worker-plan.ts'
import { run } from '../../run/run-plan.ts'
import type { RealGrant } from './running-module.ts'
import { addEveryMsOf, realLock } from './real-lock.ts'
import type { RealLock } from './real-lock.ts'

/** How long to wait for a takeover: this time, or so many leases if that is longer. */
const TAKEOVER_MAX_MS = 300_000
const TAKEOVER_MAX_LEASES = 10
const SECOND_MS = 1_000

/** How long it takes until another worker gets the job of one that has crashed. */
export const observeTakeover = (lock: RealLock): JobQueue => {
  const leasesMs = Number.isFinite(lock.leaseMs) ? TAKEOVER_MAX_LEASES * lock.leaseMs : 0
  const plan = parsePlan({
    format: PLAN_FORMAT,
    algorithm: lock.name,
    workload: { startMs: [0, WORKERS_START_MS] },
    faults: [{ kind: 'crash', node: 'client-1', at: { node: 'client-1', event: 'granted' } }],
    network: WORKERS_NETWORK,
    horizonMs: Math.max(TAKEOVER_MAX_MS, leasesMs),
  })
  const grants: number[] = []
  const until = ({ kind, atMs }: FactEvent): boolean =>
    kind === 'granted' && grants.push(atMs) === 2
  run(plan, { algorithm: realLock(lock), checkers: [], until })
  const [firstMs = 0, secondMs = Infinity] = grants
  return { takeoverMs: Math.ceil((secondMs - firstMs) / SECOND_MS) * SECOND_MS }
}

function* noteId(lock: AnyLock, me: Client<Needs, unknown>, ids: unknown[]): Process<RealGrant> {
  const held = (yield* lock.acquire(me, {})) as RealGrant
  ids.push((held.value as { readonly id?: unknown } | null | undefined)?.id)
  return held
}

/** The ids of two different jobs that ran at the same time without a fault; undefined if there were none. */
export const observeTwoJobs = (lock: RealLock): readonly [string, string] | undefined => {
  const functions = new Set([...lock.functions].filter((name) => name !== 'work'))
  const plain = realLock({ ...lock, functions })
  const ids: unknown[] = []
  const plan = parsePlan({
    format: PLAN_FORMAT,
    algorithm: lock.name,
    network: WORKERS_NETWORK,
    workload: { workMs: 3 * addEveryMsOf(lock) },
  })
  run(plan, {
    algorithm: changedLock(plain, { acquire: (me) => noteId(plain, me, ids) }),
    checkers: [],
    until: ({ kind }) => kind === 'releasing',
  })
  const [first, second] = ids.filter((id) => typeof id === 'string' || typeof id === 'number')
  return second === undefined || first === second ? undefined : [`${first}`, `${second}`]
}
