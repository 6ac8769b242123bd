/** Observes in runs without faults what a module does not declare: the servers, the key and the lease of its lock, and renewal. */

import type { AnyLock } from '#algorithms'
import { SimulationError } from '#sim'
import type { ServerView, ServiceViews, TraceEvent } from '#sim'
import { InputError } from '../../plan/errors.ts'
import { parsePlan } from '../../plan/plan.ts'
import { run } from '../../run/run-plan.ts'
import { calmFailure } from './calm-failure.ts'
import { observeShared } from './observe-shared.ts'
import { workIn } from './observe-work.ts'
import { observeTakeover, observeTwoJobs } from './observe-queue.ts'
import { isQueueModule } from './module.ts'
import type { Declared } from './module.ts'
import { isDirectory, realLock } from './real-lock.ts'
import type { RealLock } from './real-lock.ts'

/** More servers than any lock uses. */
const SERVERS_MAX = 9
const HORIZON_MS = 120_000
/** Some locks refuse until they are connected. */
const RETRY_MS = 1_000
/** Renewal is not observed for longer leases. */
const LEASE_MAX_MS = 600_000

type Redis = readonly ServerView<ServiceViews['redis']>[]

/** When a key expires on a server, and its TTL when this was set. */
interface Lease {
  readonly expiresAtMs: number
  readonly leaseMs: number
}

interface Key {
  readonly name: string
  readonly leaseMs: number
  /** The servers that had the key at any time: a majority may grant a lock before the others have replied. */
  readonly servers: ReadonlySet<number>
}

interface Calm {
  readonly endpoints: readonly string[]
  /** Keys that existed when `acquire` had returned, each with its last lease. */
  readonly held: readonly Key[]
  /** Keys that existed after the release, or in a long run after the work. */
  readonly left: readonly string[]
  /** Keys whose value changed while the lock was held. */
  readonly changed: readonly string[]
  readonly events: readonly TraceEvent[]
}

/** One client takes the lock once, works and releases it. */
const calmRun = (lock: RealLock, workMs: number, until: 'released' | 'releasing'): Calm => {
  const endpoints = [...lock.endpoints]
  const made = new Map<string, Map<number, Lease>>()
  const events: TraceEvent[] = []
  let views: Redis = []
  let nowMs = 0
  let held: readonly Omit<Key, 'servers'>[] = []
  let left: readonly string[] = []
  const names = (): readonly string[] => [...new Set(views.flatMap(({ data }) => data.names()))]
  /** For a queue, whose worker may have its next job when the release ends: keys that were gone for a moment. */
  const gone = new Set<string>()
  let atGrant = new Map<string, string>()
  let changed: readonly string[] = []
  const valueOf = (name: string): string =>
    JSON.stringify(views.map(({ data }) => data.peek(name)?.value))
  const watched = {
    ...realLock(lock, endpoints),
    needs: { redis: SERVERS_MAX },
    holders: ({ redis }: { readonly redis: Redis }) => {
      // A full trace also asks about each server alone.
      if (redis[0]?.node === redis[1]?.node) return []
      views = redis
      if (isQueueModule(lock) && until === 'released') {
        for (const { name } of held) if (!names().includes(name)) gone.add(name)
      }
      for (const [index, { data }] of redis.entries()) {
        for (const name of data.names()) {
          const leases = made.get(name) ?? new Map<number, Lease>()
          made.set(name, leases)
          const expiresAtMs = data.peek(name)?.expiresAtMs ?? Infinity
          // Some locks create the key first, and set its TTL with a second command.
          if (leases.get(index)?.expiresAtMs === expiresAtMs) continue
          leases.set(index, { expiresAtMs, leaseMs: expiresAtMs - Math.floor(nowMs) })
        }
      }
      return []
    },
  } as unknown as AnyLock
  const plan = parsePlan({
    format: 'locksim-plan/1',
    algorithm: lock.name,
    clients: 1,
    workload: { workMs, retryMs: RETRY_MS },
    horizonMs: HORIZON_MS + workMs,
  })
  run(plan, {
    algorithm: watched,
    checkers: [],
    record(event) {
      nowMs = event.atMs
      events.push(event)
      if (event.kind === 'granted') {
        atGrant = new Map(names().map((name) => [name, valueOf(name)]))
        held = names().map((name) => {
          const leases = made.get(name) ?? new Map<number, Lease>()
          const leaseMs = Math.max(...[...leases.values()].map((lease) => lease.leaseMs))
          return { name, leaseMs }
        })
      }
      if (event.kind === 'releasing') {
        changed = [...atGrant.keys(), ...names()].filter(
          (name) => atGrant.get(name) !== valueOf(name),
        )
      }
      if (event.kind === until) left = names().filter((name) => !gone.has(name))
    },
  })
  const keys = held.map((key) => ({ ...key, servers: new Set(made.get(key.name)?.keys()) }))
  return { endpoints, held: keys, left, changed, events }
}

/** Adds what a run with several clients shows. */
const withSharing = (lock: RealLock, declared: Declared): RealLock => {
  const { isQueued, isSeen } = observeShared(lock)
  if (!isSeen && !lock.hasManyKeys) return withSharing({ ...lock, hasManyKeys: true }, declared)
  return { ...lock, sharesProcess: declared.sharesProcess ?? !isQueued }
}

/** Adds what runs with two workers show. The lease of a key without a TTL is the time after which its job is taken over. */
const withWorkers = (path: string, lock: RealLock): RealLock => {
  const jobs = observeTwoJobs(lock)
  if (jobs !== undefined) {
    throw new InputError(
      `${path}: the jobs ${jobs.join(' and ')} ran at the same time without any fault, but locksim checks one job; let \`add\` give each job the same id or group, or add none while there is one`,
    )
  }
  const jobQueue = observeTakeover(lock)
  const leaseMs = Number.isFinite(lock.leaseMs) ? lock.leaseMs : jobQueue.takeoverMs
  // The key may contain the number of the job.
  return { ...lock, jobQueue, leaseMs, sharesProcess: false, hasManyKeys: /\d/.test(lock.key) }
}

/** Among several keys that exist only while the lock is held, the one that ends in `:lock`; of several such keys, the one that expires. */
const mostLikely = (keys: readonly Key[]): readonly Key[] => {
  const named = keys.filter(({ name }) => name.endsWith(':lock'))
  const expiring = named.filter(({ leaseMs }) => Number.isFinite(leaseMs))
  return [named, expiring].find(({ length }) => length === 1) ?? keys
}

/** The beginning of an error message from a run: the lock, the node and the time. */
const PLACE = /^.*? at [\d.]+ ms(?: \(effect .*?\))?: /

/** Turns errors of the simulation into errors for the user, because there is no run to report yet. */
const refusing = <Result>(path: string, body: () => Result): Result => {
  try {
    return body()
  } catch (error) {
    if (!(error instanceof SimulationError)) throw error
    throw new InputError(`${path}: ${error.message.replace(PLACE, '')}`)
  }
}

const lineFor = (field: string): string => `\`export const locksim = { ${field} }\``

/** The message if no key, or more than one, behaves like a lock. */
const unclear = ([first, ...others]: readonly string[]): string =>
  first === undefined
    ? `acquire left no key on the servers; is an \`await\` missing? If not, add ${lineFor("key: '…'")}`
    : others.length === 0
      ? `acquire created the key ${first}, but release did not delete it; does release get what it needs, such as the token? If the key is meant to stay, add ${lineFor(`key: '${first}'`)}`
      : `acquire created the keys ${[first, ...others].join(', ')}, and it is not clear which one is the lock; add ${lineFor("key: '…'")}`

const unclearInQueue = (names: readonly string[]): string =>
  `it is not clear which key exists only while a worker has the job; the handler saw ${names.join(', ') || 'none'}; add ${lineFor("key: '…'")}`

/**
 * Completes the settings of a module with observed values.
 *
 * @throws InputError with the line to add, if the observation is ambiguous
 */
export const observe = (
  path: string,
  file: string,
  declared: Declared,
  base: Pick<RealLock, 'name' | 'functions' | 'exportName'>,
): RealLock => {
  const unknown: RealLock = {
    ...base,
    file,
    endpoints: [],
    voters: 0,
    leaseMs: declared.leaseMs ?? Infinity,
    renews: declared.renews ?? false,
    key: declared.key ?? '',
    field: declared.field,
    hasManyKeys: false,
    sharesProcess: declared.sharesProcess ?? true,
    claims: declared.claims as RealLock['claims'],
  }
  const calm = refusing(path, () => calmRun(unknown, 100, 'released'))
  if (!calm.events.some(({ kind }) => kind === 'granted'))
    throw calmFailure(path, calm.endpoints, calm.events, isQueueModule(base))
  const { held, left } = calm

  const candidates =
    declared.key === undefined
      ? mostLikely(held.filter(({ name }) => !left.includes(name)))
      : held.filter(({ name }) => name === declared.key)
  const [found, ...others] = candidates
  if (found === undefined || others.length > 0) {
    const names = (candidates.length > 0 ? candidates : held).map(({ name }) => name)
    const problem =
      declared.key === undefined
        ? (isQueueModule(base) ? unclearInQueue : unclear)(names)
        : `acquire did not create the key ${declared.key}, which the export \`locksim\` names; it created ${names.join(', ') || 'none'}`
    throw new InputError(`${path}: ${problem}`)
  }
  const leaseMs = declared.leaseMs ?? found.leaseMs
  const voters = calm.endpoints.some(isDirectory)
    ? calm.endpoints
    : calm.endpoints.filter((_, index) => found.servers.has(index))
  const endpoints = [...new Set([...voters, ...calm.endpoints])]
  const seen = { ...unknown, endpoints, voters: voters.length, key: found.name, leaseMs }
  const changesRedis = calm.changed.some((name) => name !== found.name)
  const observedWork = base.functions.has('work') ? workIn(calm.events, changesRedis) : undefined
  const known = isQueueModule(base)
    ? refusing(path, () => withWorkers(path, { ...seen, observedWork }))
    : withSharing({ ...seen, observedWork }, declared)
  if (declared.renews !== undefined || known.leaseMs > LEASE_MAX_MS) return known
  // Works for one and a half leases: the key still exists only if the lease was renewed. Its own work may be shorter.
  const functions = new Set([...known.functions].filter((name) => name !== 'work'))
  const long = refusing(path, () =>
    calmRun({ ...known, functions }, Math.ceil(known.leaseMs * 1.5), 'releasing'),
  )
  // A queue that has given up on the job may have begun it again.
  const isOneHold = long.events.filter(({ kind }) => kind === 'granted').length === 1
  return { ...known, renews: isOneHold && long.left.includes(found.name) }
}
