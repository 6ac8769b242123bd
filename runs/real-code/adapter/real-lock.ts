/** A lock from real code: a module that runs unmodified in simulated processes. */

import { basename } from 'node:path'
import type {
  AnswerNotes,
  AnyLock,
  Gives,
  JobQueue,
  ObservedCode,
  OperationParts,
  RealCode,
  RunHooks,
  TransactionStore,
} from '#algorithms'
import { countOf, inMs } from '#checkers'
import { numberedNames, services } from '#sim'
import { EPOCH_MS } from '../node/node-process.ts'
import type { Realm } from '../node/realm.ts'
import type { StatedOptions } from '../../engine/plan/service-options.ts'
import type { WorkloadSettings } from '../../engine/plan/workload-settings.ts'
import type { Declared, FUNCTIONS, ModuleExports } from './module-exports.ts'
import { ownWork } from './call-work.ts'
import type { ProgramClient, ProgramSource, RealGrant, RealNeeds } from './running-module.ts'
import { finderOf } from './backends/endpoints.ts'
import type {
  Backend,
  Backends,
  BackendService,
  BackendViews,
  Endpoints,
  LockPlace,
} from './backends/backend.ts'
import { DURABLE } from '../../plans/scenarios/scenario.ts'
import { secretsOf } from '../node/secrets.ts'

/** What is known of the code, from the settings of its module or by observation. */
export interface RealLock {
  readonly name: string
  /** The module that runs in each client. */
  readonly file: string
  /** The export that is the lock, if the module has several. */
  readonly exportName: string | undefined
  /** The functions that the module exports. */
  readonly functions: ReadonlySet<(typeof FUNCTIONS)[number]>
  readonly form: ModuleForm
  readonly realm: Realm
  readonly backends: Backends
  readonly endpoints: Endpoints
  /** SQL that the database has executed before the clients start. */
  readonly tables: string
  /** The facts about its servers with which it is observed. */
  readonly observedWith?: StatedOptions | undefined
  /** Whether its Redis servers keep their data in a crash, unless the user states otherwise. */
  readonly isDurable?: boolean
  /** The replicas that one of its servers has in every run, and for how many of them it waits. */
  readonly replicas?: {
    readonly service: BackendService
    readonly count: number
    readonly awaited: number
  }
  /** The hosts that its module names as replicas. */
  readonly readReplicas?: readonly string[] | undefined
  /** The variable TZ of its processes, if the module sets it. */
  readonly timeZone?: string | undefined
  readonly place: LockPlace
  readonly placeWarnings?: readonly string[]
  /** How long the lock stays granted without a sign of life from its holder. */
  readonly leaseMs: number
  /** The TTL of its key, if it is one. */
  readonly ttlMs?: number
  /** Whether the lease is the age at which another client took the lock over. */
  readonly isLeaseMeasured?: boolean
  readonly holderBy?: ObservedCode['holderBy']
  readonly semaphore?: ObservedCode['semaphore']
  readonly flaw?: AnswerNotes['flaw']
  /** Whether it renews its lease. */
  readonly renews: boolean
  /** Whether an error in one of its background tasks is meant to end the process. */
  readonly endsProcessOnLoss?: boolean | undefined
  /** Whether clients on the same machine share a process. */
  readonly sharesProcess: boolean
  /** Whether it has a handler for SIGTERM; undefined until that is known. */
  readonly reactsToStop?: boolean
  /** Whether its `release` returns before the servers have freed the lock. */
  readonly freesLate?: boolean
  /** Whether the first call in a process succeeds without a lock, so that the second is observed. */
  readonly skipsFirstLock?: boolean
  /** The protected counter, if the work uses the lock's transaction. */
  readonly transaction?: TransactionStore<ProgramClient, RealGrant>
  readonly claims: AnyLock['claims']
  readonly observedWork?: ObservedCode['work']
  /** The settings of its workload. Runs that observe it have none, so they are added last. */
  readonly settings: WorkloadSettings | undefined
  /** What its form has observed: fields of the lock and of `gives`, and their description. */
  readonly ofForm?: {
    readonly fields?: Partial<AnyLock & OperationParts>
    readonly gives?: Partial<Gives>
    readonly jobQueue?: JobQueue
    readonly steps: readonly string[]
  }
}

/** A form of module: its exports, how clients call them, and what else to observe. */
export interface ModuleForm {
  /** Its name and its functions, for the list of forms. */
  readonly synopsis: readonly [name: string, functions: string]
  /** The functions that it needs, each with an example. */
  readonly needed: readonly (readonly [name: string, example: string])[]
  settingsIn?(path: string, exports: ModuleExports): WorkloadSettings
  /** The functions of the lock that call the module, and its hooks. */
  client(
    source: ProgramSource,
    lock: RealLock,
  ): object & { hooks?: Partial<RunHooks>; jobQueue?: JobQueue }
  /** What happened instead of a grant. */
  whyNoGrant(isDenied: boolean): string
  /** Whether no lock has to be found, so that `observe` makes all runs. */
  readonly hasNoLock?: boolean
  /** Whether the servers hand the lock out, so that a release may end in the next hold. */
  readonly isHandedOut?: boolean
  /** Whether a lock that fails with one client is loaded all the same, for the examination. */
  readonly loadsBroken?: boolean
  /** Whether it is no defect if the lock still exists after the release. */
  mayStay?(lock: RealLock): boolean
  /** Its own message if the place of the lock is not clear. */
  whyUnclear?(backend: Backend, names: readonly string[], declared: Declared): string | undefined
  /** Adds what further runs show. `stays`: the lock still existed after the release. */
  observe(lock: RealLock, declared: Declared, stays: boolean): RealLock
  /** How it reports a lost lock, if not by `lost`. */
  notesOn?(
    lock: RealLock,
  ): Pick<ObservedCode, 'takesLost'> & Pick<AnswerNotes, 'lossReport' | 'assumedWork'>
}

/** The backends that it uses. That of the lock is first, because scenarios and reports mean the first servers. */
export const usedServices = ({ place, endpoints }: RealLock): readonly BackendService[] => [
  place.service,
  ...(Object.keys(endpoints) as BackendService[]).filter(
    (service) => service !== place.service && endpoints[service].length > 0,
  ),
]

/** The lock with locksim's work, whose length a plan decides. */
export const withoutOwnWork = (lock: RealLock): RealLock => ({
  ...lock,
  functions: new Set([...lock.functions].filter((name) => name !== 'work')),
  observedWork: undefined,
})

/** The servers that its runs need. */
const serversOf = (lock: RealLock) => {
  const { endpoints, place, tables, replicas, observedWith = {} } = lock
  const each = <Value>(valueOf: (service: BackendService) => Value): Record<string, Value> =>
    Object.fromEntries(usedServices(lock).map((service) => [service, valueOf(service)]))
  const primaries = each((service) => lock.backends[service].serversFor(endpoints[service]))
  const readers = each(
    (service) => (lock.backends[service].replicaAt && lock.readReplicas?.length) ?? 0,
  )
  const copies = each((service) =>
    Math.max(readers[service] ?? 0, service === replicas?.service ? replicas.count : 0),
  )
  const needs = each((service) => (copies[service] ? 1 + copies[service] : primaries[service]))
  const readReplicas = usedServices(lock).flatMap((service) =>
    numberedNames(services[service].nodeName, 1 + (readers[service] ?? 0)).slice(1),
  )
  const options = each((service) => ({
    ...(lock.isDurable === true && DURABLE[service]),
    ...Object.fromEntries(
      Object.entries(observedWith).filter(([name]) => name in services[service].options),
    ),
    ...(copies[service] !== 0 && services[service].replicas),
    ...lock.backends[service].options(tables),
    ...(service === place.service ? place.options : {}),
  }))
  return {
    needs: needs as RealNeeds,
    readReplicas,
    services: () => options,
    ...(primaries[place.service] === 1 ? { scales: place.service } : {}),
  }
}

/** Describes the observed lock in sentences. */
const stepsOf = (lock: RealLock): readonly string[] => {
  const { endpoints, place, leaseMs, renews, sharesProcess, ofForm } = lock
  return [
    `It connects to ${usedServices(lock)
      .flatMap((service) => endpoints[service])
      .join(', ')}.`,
    `The lock is ${place.text}, which ${Number.isFinite(leaseMs) ? `expires after ${inMs(leaseMs)}` : 'never expires'}.`,
    renews ? 'It is renewed while the lock is held.' : 'It is not renewed while the lock is held.',
    ...(lock.semaphore ? [`It is a semaphore with ${lock.semaphore.permits} permits.`] : []),
    ...(lock.replicas ? [`Its server has ${countOf(lock.replicas.count, 'replica')}.`] : []),
    ...(lock.freesLate === true ? ['Its release returns before the lock is free.'] : []),
    ...(lock.reactsToStop === true ? ['It has a handler for SIGTERM.'] : []),
    ...(ofForm?.steps ?? []),
    ...(sharesProcess ? [] : ['Each client has its own process.']),
  ]
}

/** Returns a function that corrects the servers, if another hold has this client's grant. */
export const claimGrant = (
  me: ProgramClient,
  place: LockPlace,
  views: BackendViews,
  isHolder: boolean,
) => me.session.program.nodeProcess.jobs.claim(me.origin(), () => place.writers(views), isHolder)

/**
 * Makes a lock for all commands.
 *
 * @param find finds the servers, if their endpoints are not known yet
 */
export const realLock = (lock: RealLock, find = finderOf(lock)): AnyLock => {
  const {
    name,
    file,
    functions,
    place,
    leaseMs,
    renews,
    claims,
    exportName,
    realm,
    endsProcessOnLoss,
  } = lock
  const { mask } = secretsOf(file)
  const [watch] = usedServices(lock).flatMap((service) => lock.backends[service].watchReplies ?? [])
  const [hasToken, hasValidity] = [
    functions.has('token') && !lock.semaphore,
    functions.has('validUntil'),
  ]
  const { readReplicas, ...servers } = serversOf(lock)
  const { hooks, jobQueue, ...client } = lock.form.client(
    { file, exportName, find, realm, endsProcessOnLoss },
    lock,
  )
  const realCode: RealCode = {
    hooks: {
      mask,
      ...(watch && { watchReplies: () => watch(lock.readReplicas, mask) }),
      ...(lock.transaction && { transaction: lock.transaction }),
      reassign: (me: ProgramClient, views: BackendViews, isHolder: boolean) =>
        claimGrant(me, place, views, isHolder),
      ...hooks,
    },
    observed: {
      ...(lock.form.hasNoLock !== true && { holderBy: lock.holderBy ?? 'writer' }),
      semaphore: lock.semaphore,
      jobQueue: lock.ofForm?.jobQueue ?? jobQueue,
      work: lock.observedWork,
      ...(endsProcessOnLoss === true && { endsProcessOnLoss }),
      ...(readReplicas.length > 0 && { readReplicas }),
    },
    notes: {},
  }
  return {
    name,
    summary: 'real code, run unmodified',
    steps: stepsOf(lock).map(mask),
    sources: [basename(file)],
    claims,
    ...servers,
    parameters: {},
    gives: () => ({ token: hasToken, validity: hasValidity, ...lock.ofForm?.gives }),
    leaseMs: () => leaseMs,
    realCode,
    epochMs: EPOCH_MS,
    sharesProcess: lock.sharesProcess,
    ...(lock.reactsToStop === undefined ? {} : { reactsToStop: lock.reactsToStop }),
    ...(renews ? { holdMaxMs: () => Infinity } : {}),
    ...(functions.has('work') ? { work: ownWork(lock.observedWork?.ms) } : {}),
    holders: (views: BackendViews) => place.holders(views),
    ...client,
    ...lock.ofForm?.fields,
  } as unknown as AnyLock
}
