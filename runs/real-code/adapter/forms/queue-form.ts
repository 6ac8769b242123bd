/** The form of a job queue: a module with `register` and `add`, observed with two workers. */

import type { AnyLock, Client, JobQueue, Needs } from '#algorithms'
import { inMs } from '#checkers'
import { SimulationError } from '#sim'
import type { FactEvent, Process } from '#sim'
import { changedLock } from '../../../engine/plan/changed-lock.ts'
import type { PlanInput } from '../../../engine/plan/plan.ts'
import { Runner } from '../../../engine/runner/runner.ts'
import { runTrial } from '../../../engine/runner/trial.ts'
import { othersStartMs, WORKERS_NETWORK } from '../../../engine/workloads/queue/queue-workload.ts'
import type { BackendViews } from '../backends/backend.ts'
import { ANY_KEY } from '../module-exports.ts'
import type { RealGrant } from '../running-module.ts'
import { claimGrant, realLock } from '../real-lock.ts'
import type { ModuleForm, RealLock } from '../real-lock.ts'
import { grantIdentityOf, grantRecordOf, holdOfStored } from './queue-grants.ts'
import { queueWorker } from './queue-worker.ts'
import { WorkerJobs } from './worker-jobs.ts'
import type { ProgramClient } from '../running-module.ts'

/** How long to wait for a takeover: this time, or so many leases if that is longer. */
const TAKEOVER_MAX_MS = 300_000
const TAKEOVER_MAX_LEASES = 10
const SECOND_MS = 1_000

/** The producer of a queue adds the job so many times in a lease, or after this time if there is none. */
const ADDS_PER_LEASE = 10
const ADD_EVERY_MS = 1_000

/** The time after which the producer of a queue adds the job again. */
const addEveryMsOf = ({ leaseMs }: RealLock): number =>
  Number.isFinite(leaseMs) ? Math.ceil(leaseMs / ADDS_PER_LEASE) : ADD_EVERY_MS

const workersText = (lock: RealLock, { takeoverMs }: JobQueue): readonly string[] => [
  `Each client is a worker. A producer adds the queue job every ${inMs(addEveryMsOf(lock))}.`,
  Number.isFinite(takeoverMs)
    ? `When a worker crashed, another one got the job after ${inMs(takeoverMs)}.`
    : 'When a worker crashed, no other one got the job.',
]

/** The grants of a run that ends when there are enough of them, and the faults that took effect. */
const runUntil = (
  lock: RealLock,
  fields: Partial<PlanInput>,
  isEnough: (grants: readonly FactEvent[]) => boolean,
) => {
  const leasesMs = Number.isFinite(lock.leaseMs) ? TAKEOVER_MAX_LEASES * lock.leaseMs : 0
  const plan: Partial<PlanInput> = {
    network: WORKERS_NETWORK,
    horizonMs: Math.max(TAKEOVER_MAX_MS, leasesMs),
    ...fields,
  }
  const grants: FactEvent[] = []
  const until = (event: FactEvent): boolean => {
    if (event.kind === 'granted') grants.push(event)
    return isEnough(grants)
  }
  const { landed } = runTrial(new Runner(realLock(lock)), plan, { until })
  return { grants, landed }
}

const CRASHING = 'client-1'

/** How long it takes until another worker gets the job of one that has crashed; undefined if the crash did not take effect. */
const observeTakeover = (lock: RealLock): JobQueue | undefined => {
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
const observeTwoJobs = (lock: RealLock): readonly [string, string] | undefined => {
  const functions = new Set([...lock.functions].filter((name) => name !== 'work'))
  const plain = realLock({ ...lock, functions })
  const ids: unknown[] = []
  const plan: Partial<PlanInput> = {
    network: WORKERS_NETWORK,
    workload: { workMs: 3 * addEveryMsOf(lock) },
  }
  const noting = changedLock(plain, { acquire: (me) => noteId(plain, me, ids) })
  runTrial(new Runner(noting), plan, {
    until: ({ kind }) => kind === 'releasing',
  })
  const [first, second] = ids.filter((id) => typeof id === 'string' || typeof id === 'number')
  return second === undefined || first === second ? undefined : [`${first}`, `${second}`]
}

/** Adds what runs with two workers show. The lease of a key without a TTL is the time after which its job is taken over. */
const withWorkers = (lock: RealLock): RealLock => {
  const jobs = observeTwoJobs(lock)
  if (jobs !== undefined) {
    throw new SimulationError(
      `the jobs ${jobs.join(' and ')} ran at the same time without any fault, but locksim checks one job; let \`add\` give each job the same id or group, or add none while there is one`,
    )
  }
  const jobQueue = observeTakeover(lock)
  if (jobQueue === undefined) {
    throw new SimulationError(
      `the worker that was to crash never got the job, so locksim cannot measure a takeover; let \`register\` start a worker that takes jobs in every process`,
    )
  }
  const leaseMs = Number.isFinite(lock.leaseMs) ? lock.leaseMs : jobQueue.takeoverMs
  // The key may contain the number of the job.
  const widened = /\d/.test(lock.place.name) ? lock.place.widened?.() : undefined
  const ofForm = { jobQueue, steps: workersText({ ...lock, leaseMs }, jobQueue) }
  return { ...lock, ofForm, leaseMs, sharesProcess: false, place: widened ?? lock.place }
}

/**
 * A job queue. The exports `work`, `token` and `validUntil` get the queue job. A module that also
 * exports `acquire` is tested as a lock. See docs/real-code/job-queues.md.
 */
export const queueForm: ModuleForm = {
  synopsis: ['a job queue', 'register(handler), add(name)'],
  needed: [
    /**
     * `register(handler, lost)` starts a worker that calls `handler(job)` and waits for its
     * promise. Call `lost(why)` if the queue reports that the queue job is lost.
     */
    ['register', '(handler) => queue.process(handler)'],
    /**
     * `add(name)` adds the queue job. The node `producer` calls it ten times per lease, and starts
     * a new process if a call takes longer than a lease.
     */
    ['add', '(name) => queue.add({}, { jobId: name })'],
  ],
  client(source, lock) {
    const { place } = lock
    const storedOn = (views: BackendViews) => place.stored?.(views) ?? []
    const worker = queueWorker(source, addEveryMsOf(lock))
    const hooks = {
      ...worker.hooks,
      grantRecord: (views: BackendViews) => grantRecordOf(storedOn(views)),
      reassign(me: ProgramClient, views: BackendViews, isHolder: boolean) {
        const { jobs } = me.session.program.nodeProcess
        const own = storedOn(views).find(({ writer }) => writer.client === me.name)
        if (jobs instanceof WorkerJobs && own)
          jobs.grants.set(me.origin().hold, grantIdentityOf(own))
        return claimGrant(me, place, views, isHolder)
      },
    }
    return {
      ...worker,
      hooks,
      jobQueue: { takeoverMs: Infinity },
      holders: (views: BackendViews) =>
        place.holders(views).map((writer) => {
          const stored = storedOn(views).find((one) => one.writer === writer)
          return stored === undefined ? writer : holdOfStored(stored)
        }),
    }
  },
  whyNoGrant: () => 'the handler was not called (do add and register use the same queue?)',
  isHandedOut: true,
  whyUnclear({ name, handsOut }, names, { key }) {
    if (!handsOut)
      return `job queues on ${name} are not simulated; test its lock with the exports \`acquire\` and \`release\``
    if (key !== undefined) return undefined
    return `it is not clear which key exists only while a worker has the job; the handler saw ${names.join(', ') || 'none'}; add ${ANY_KEY}`
  },
  observe: withWorkers,
}
