/** A lock from real code: a module that runs unmodified in simulated processes. */

import { basename } from 'node:path'
import { defineAlgorithm } from '#algorithms'
import type { AnyLock, JobQueue } from '#algorithms'
import { inMs } from '#checkers'
import { note } from '#sim'
import type { Origin, Process } from '#sim'
import { given } from '../plan/defaults.ts'
import { acquiringClient } from './acquiring-client.ts'
import { EPOCH_MS } from '../node/node-process.ts'
import { isQueueModule } from './module.ts'
import type { RealModule } from './module.ts'
import { callProgram, messageOf } from './running-module.ts'
import type { Program, RealClient, RealGrant, RealNeeds } from './running-module.ts'
import { holdOfStored, grantIdentityOf, grantRecordOf } from './queue-grants.ts'
import type { StoredGrant } from './queue-grants.ts'
import { queueWorker } from './queue-worker.ts'
import { finderOf, REAL_STORES } from './backends/endpoints.ts'
import type { Endpoints, LockPlace, BackendService, BackendViews } from './backends/backend.ts'
import { WorkerJobs } from './worker-jobs.ts'

/** What is known of the code, from the settings of its module or by observation. */
export interface RealLock {
  readonly name: string
  /** The module that runs in each client. */
  readonly file: string
  /** The export that is the lock, if the module has several. */
  readonly exportName: string | undefined
  /** The functions that the module exports. */
  readonly functions: RealModule['functions']
  readonly endpoints: Endpoints
  /** SQL that the database has executed before the clients start. */
  readonly tables: string
  readonly place: LockPlace
  /** How long the lock stays granted without a sign of life from its holder. */
  readonly leaseMs: number
  /** Whether it renews its lease. */
  readonly renews: boolean
  /** Whether clients on the same machine share a process. */
  readonly sharesProcess: boolean
  /** Whether it has a handler for SIGTERM; undefined until that is known. */
  readonly reactsToStop?: boolean
  /** Whether its `release` returns before the servers have freed the lock. */
  readonly freesLate?: boolean
  readonly claims: AnyLock['claims']
  readonly observedWork?: AnyLock['observedWork']
  readonly jobQueue?: AnyLock['jobQueue']
  /** The time between two due times of a scheduler. */
  readonly periodMs?: number | undefined
  /** Its due times. Runs that observe it have none, so they are added last. */
  readonly due?: AnyLock['due']
  /** Whether each due time has a key or a row of its own, or leaves a mark that never expires. */
  readonly perDueTime?: boolean
}

/** The producer of a queue adds the job so many times in a lease, or after this time if there is none. */
const ADDS_PER_LEASE = 10
const ADD_EVERY_MS = 1_000

/** The time after which the producer of a queue adds the job again. */
export const addEveryMsOf = ({ leaseMs }: RealLock): number =>
  Number.isFinite(leaseMs) ? Math.ceil(leaseMs / ADDS_PER_LEASE) : ADD_EVERY_MS

const workersText = (lock: RealLock, { takeoverMs }: JobQueue): readonly string[] => [
  `Each client is a worker. A producer adds the job every ${inMs(addEveryMsOf(lock))}.`,
  Number.isFinite(takeoverMs)
    ? `When a worker crashed, another one got the job after ${inMs(takeoverMs)}.`
    : 'When a worker crashed, no other one got the job.',
]

/** The backends that it uses. That of the lock is first, because scenarios and reports mean the first servers. */
const servicesOf = ({ place, endpoints }: RealLock): readonly BackendService[] => [
  place.service,
  ...(Object.keys(endpoints) as BackendService[]).filter(
    (service) => service !== place.service && endpoints[service].length > 0,
  ),
]

/** The servers that its runs need. */
const serversOf = (lock: RealLock) => {
  const { endpoints, place, tables } = lock
  const each = <Value>(valueOf: (service: BackendService) => Value): Record<string, Value> =>
    Object.fromEntries(servicesOf(lock).map((service) => [service, valueOf(service)]))
  const needs = each((service) => REAL_STORES[service].serversFor(endpoints[service]))
  const options = each((service) => ({
    ...REAL_STORES[service].options(tables),
    ...(service === place.service ? place.options : {}),
  }))
  return {
    needs: needs as RealNeeds,
    services: () => options,
    ...(needs[place.service] === 1 ? { scales: place.service } : {}),
  }
}

/** Describes the observed lock in sentences. */
const stepsOf = (lock: RealLock): readonly string[] => {
  const { endpoints, place, leaseMs, renews, sharesProcess, jobQueue } = lock
  const processes = sharesProcess ? [] : ['Each client has its own process.']
  return [
    `It connects to ${servicesOf(lock)
      .flatMap((service) => endpoints[service])
      .join(', ')}.`,
    `The lock is ${place.text}, which ${Number.isFinite(leaseMs) ? `expires after ${inMs(leaseMs)}` : 'never expires'}.`,
    renews ? 'It is renewed while the lock is held.' : 'It is not renewed while the lock is held.',
    ...(lock.perDueTime === true
      ? ['It is taken for one due time, and stays after the work.']
      : []),
    ...(lock.freesLate === true ? ['Its release returns before the lock is free.'] : []),
    ...(lock.reactsToStop === true ? ['It has a handler for SIGTERM.'] : []),
    ...(jobQueue === undefined ? processes : workersText(lock, jobQueue)),
  ]
}

type Me = RealClient<{ readonly program: Program }>

/** The module's own critical section. */
function* work(me: Me, { value }: RealGrant): Process {
  const answer = yield* callProgram(me, me.session.program, (exports) => exports['work']?.(value))
  if (!answer.ok) yield* note(`work threw ${messageOf(answer.value)}`)
}

/**
 * Makes a lock for all commands.
 *
 * @param find finds the servers, if their endpoints are not known yet
 */
export const realLock = (lock: RealLock, find = finderOf(lock.endpoints)): AnyLock => {
  const { name, file, functions, place, leaseMs, renews, claims, due, perDueTime } = lock
  const storedOn = (views: BackendViews): readonly StoredGrant[] => place.stored?.(views) ?? []
  const isQueue = isQueueModule(lock)
  const source = { file, exportName: lock.exportName, find }
  const [hasToken, hasValidity] = [functions.has('token'), functions.has('validUntil')]
  return defineAlgorithm({
    name,
    summary: 'real code, run unmodified',
    steps: stepsOf(lock),
    sources: [basename(file)],
    claims,
    ...serversOf(lock),
    parameters: {},
    gives: () => ({ token: hasToken, validity: hasValidity, ...given({ perDueTime }) }),
    leaseMs: () => leaseMs,
    isRealCode: true,
    epochMs: EPOCH_MS,
    due,
    sharesProcess: lock.sharesProcess,
    observedWork: lock.observedWork,
    ...(lock.reactsToStop === undefined ? {} : { reactsToStop: lock.reactsToStop }),
    ...(renews ? { holdMaxMs: () => Infinity } : {}),

    ...(isQueue
      ? {
          ...queueWorker(source, addEveryMsOf(lock)),
          jobQueue: lock.jobQueue ?? { takeoverMs: Infinity },
          grantRecord: (views: BackendViews) => grantRecordOf(storedOn(views)),
        }
      : acquiringClient(source)),
    ...(functions.has('work') ? { work } : {}),

    holders(views): readonly Origin[] {
      const writers = place.holders(views)
      if (!isQueue) return writers
      return writers.map((writer) => {
        const stored = storedOn(views).find((one) => one.writer === writer)
        return stored === undefined ? writer : holdOfStored(stored)
      })
    },

    reassign(me: Me, views, isHolder) {
      const { jobs } = me.session.program.nodeProcess
      if (jobs instanceof WorkerJobs) {
        const own = storedOn(views).find(({ writer }) => writer.client === me.name)
        if (own !== undefined) jobs.grants.set(me.origin().hold, grantIdentityOf(own))
      }
      return jobs.claim(me.origin(), () => place.writers(views), isHolder)
    },
  }) as unknown as AnyLock
}
