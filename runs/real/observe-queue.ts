/** Observes a job queue with two workers: whether `add` makes one job, and how long a job waits for a worker that has crashed. */

import type { AnyLock, Client, JobQueue, Needs } from '#algorithms'
import type { FactEvent, Process } from '#sim'
import { changedLock } from '../plan/changed-lock.ts'
import { parsePlan, PLAN_FORMAT } from '../plan/plan.ts'
import type { PlanInput } from '../plan/plan.ts'
import { othersStartMs, WORKERS_NETWORK } from '../workloads/queue/queue-workload.ts'
import { run } from '../run/run-plan.ts'
import type { RealGrant } from './running-module.ts'
import { addEveryMsOf, realLock } from './real-lock.ts'
import type { RealLock } from './real-lock.ts'

/** How long to wait for a takeover: this time, or so many leases if that is longer. */
const TAKEOVER_MAX_MS = 300_000
const TAKEOVER_MAX_LEASES = 10
const SECOND_MS = 1_000

/** The grants of a run that ends when there are enough of them, and the faults that took effect. */
const runUntil = (
  lock: RealLock,
  fields: Partial<PlanInput>,
  isEnough: (grants: readonly FactEvent[]) => boolean,
) => {
  const leasesMs = Number.isFinite(lock.leaseMs) ? TAKEOVER_MAX_LEASES * lock.leaseMs : 0
  const plan = parsePlan({
    format: PLAN_FORMAT,
    algorithm: lock.name,
    network: WORKERS_NETWORK,
    horizonMs: Math.max(TAKEOVER_MAX_MS, leasesMs),
    ...fields,
  })
  const grants: FactEvent[] = []
  const until = (event: FactEvent): boolean => {
    if (event.kind === 'granted') grants.push(event)
    return isEnough(grants)
  }
  const { landed } = run(plan, { algorithm: realLock(lock), checkers: [], until })
  return { grants, landed }
}

const CRASHING = 'client-1'

/** How long it takes until another worker gets the job of one that has crashed; undefined if the crash did not take effect. */
export const observeTakeover = (lock: RealLock): JobQueue | undefined => {
  const [first] = runUntil(lock, { clients: 1 }, ({ length }) => length > 0).grants
  const firstJobMs = Math.ceil(first?.atMs ?? 0)
  const { grants, landed } = runUntil(
    lock,
    {
      workload: { startMs: [0, othersStartMs(firstJobMs)] },
      faults: [{ kind: 'crash', node: CRASHING, at: { node: CRASHING, event: 'granted' } }],
    },
    (seen) => seen.at(-2)?.node === CRASHING,
  )
  if (landed.length === 0) return undefined
  const [crashedMs = 0, nextMs = Infinity] = grants
    .slice(grants.findIndex(({ node }) => node === CRASHING))
    .map(({ atMs }) => atMs)
  return { firstJobMs, takeoverMs: Math.ceil((nextMs - crashedMs) / SECOND_MS) * SECOND_MS }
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
