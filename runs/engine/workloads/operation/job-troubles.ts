/** What can happen at a request of a job. The sweep and random plans use the same troubles. */

import type { Operation } from '#algorithms'
import { majorityOf } from '#sim'
import type { AnyFaultPlan } from '#sim'
import type { JobEndingName } from '../../endings/job-endings.ts'
import { hasOwnReplicas } from '../../plan/awaited-replicas.ts'
import { statesEviction, WORST_POLICY } from '../../plan/eviction-policy.ts'
import { groupsOf, STORE } from '../../plan/lock-setup.ts'
import type { ScenarioPlan } from '../../plan/plan.ts'
import type { StatedOptions } from '../../plan/service-options.ts'
import { AIMED, laggingFailover, refusedWith, stalledAt } from '../aimed-faults.ts'
import type { FaultAim, StallAt } from '../aimed-faults.ts'
import { longMsOf, overtakeMsOf, roundedUp } from './operation-times.ts'

/** A request of a job, and how long its trouble holds it up. */
export interface TroubledRequest {
  readonly client: string
  readonly nth: number
  /** Several servers if they all get it at once. */
  readonly to: readonly string[]
  readonly forMs: number
  /** Where it stalls; after its snapshot if left out. */
  readonly point?: StallAt
  /** One of the `parts` of the trouble; all its servers if left out. */
  readonly only?: readonly string[]
}

/** The servers that troubles may hit. No fault takes the data that the invariant is about. */
interface JobServers {
  /** Those that keep their data when they restart. */
  readonly durable: readonly string[]
  /** Redis servers that have only locks; of several, a majority. */
  readonly ofLocks: readonly string[]
  readonly withClocks: readonly string[]
  readonly primary: readonly string[]
  readonly readReplicas: readonly string[]
  readonly hasReplicas: boolean
  readonly isSingleRedis: boolean
  readonly stated: StatedOptions
  /** A jump of a clock that ends a lease. */
  readonly jumpMs: number
  /** For so long a replica gets nothing, so that it lacks the lock of any job. */
  readonly lagMs: number
}

interface JobTrouble {
  /** The name of a failure that needs it. */
  readonly ending: JobEndingName
  /** The kind of its main fault, and the class of faults to which it belongs. */
  readonly kind: AnyFaultPlan['kind']
  readonly under?: string
  /** Whether it is tried only if a command names its kind. */
  readonly byNameOnly?: boolean
  /** Whether the job is paused as well, so that the next one meets it. */
  readonly pausesJob?: boolean
  /** Whether it begins after the request, so that the code which follows the reply meets it. */
  readonly followsRequest?: boolean
  /** Whether it hits several servers at once that can also have it alone. */
  readonly hasParts?: boolean
  /** None if it cannot happen to these servers. */
  faults(request: TroubledRequest, servers: JobServers): readonly AnyFaultPlan[]
  /** What else its plan needs. */
  setting?(servers: JobServers): Pick<ScenarioPlan, 'servers' | 'services'>
}

const before = ({ client, nth }: Pick<TroubledRequest, 'client' | 'nth'>) =>
  ({ node: client, event: 'job-asks', nth }) as const

const aimOf = (request: TroubledRequest, fields?: Partial<FaultAim>): FaultAim => ({
  client: request.client,
  servers: request.to,
  at: before(request),
  forMs: request.forMs,
  ...fields,
})

const after = (request: TroubledRequest, afterMs: number) => ({ ...before(request), afterMs })

export const pauseAt = (request: Omit<TroubledRequest, 'to'>) =>
  AIMED.pause(aimOf({ ...request, to: [] }))[0] as AnyFaultPlan

/** Its code may go on to read a clock, or to open a connection. */
const pauseAfter = (request: TroubledRequest): AnyFaultPlan => ({
  ...pauseAt(request),
  at: after(request, 1),
})

const lagAt: JobTrouble['faults'] = (one, { readReplicas }) =>
  AIMED.lag(aimOf(one, { servers: readReplicas }))

/** The server has answered by then. */
export const ANSWERED_MS = 5

const errorAt = (node: string): string =>
  node === STORE ? '500' : node.startsWith('redis') ? 'MISCONF' : '57014'

/** Whether the user has stated that Redis keeps its data in a crash; undefined if nothing is stated. */
export const keepsData = ({ persistence, replication }: StatedOptions): boolean | undefined =>
  replication === 'synchronous' ||
  (persistence === undefined ? undefined : persistence === 'always')

/** The mildest first. A duplicated message would accuse every plain INSERT, and a power loss every lock of a session. */
const JOB_TROUBLES = {
  race: { ending: 'race', kind: 'pause', under: 'client-pause', faults: (one) => [pauseAt(one)] },
  'race-after': {
    ending: 'race',
    kind: 'pause',
    under: 'client-pause',
    followsRequest: true,
    faults: (one) => [pauseAfter(one)],
  },
  stall: {
    ending: 'race',
    kind: 'stall',
    faults: (one, { primary }) =>
      stalledAt(one.point ?? { after: 'snapshot' }, aimOf(one, { servers: primary })),
  },
  lag: { ending: 'race', kind: 'lag', hasParts: true, faults: lagAt },
  crash: {
    ending: 'interrupted',
    kind: 'crash',
    under: 'client-crash',
    faults: (one) => AIMED.crash(aimOf(one)),
  },
  'reply-lost': {
    ending: 'interrupted',
    kind: 'message',
    under: 'lost-reply',
    faults: (one) => AIMED.replyLost(aimOf(one)),
  },
  lost: {
    ending: 'interrupted',
    kind: 'message',
    under: 'lost-reply',
    faults: (one) => AIMED.lost(aimOf(one)),
  },
  restart: {
    ending: 'interrupted',
    kind: 'crash',
    under: 'server-crash',
    pausesJob: true,
    hasParts: true,
    faults: (one, { durable }) => AIMED.restart(aimOf(one, { servers: durable, forMs: 1 })),
  },
  'restart-after': {
    ending: 'interrupted',
    kind: 'crash',
    under: 'server-crash',
    pausesJob: true,
    followsRequest: true,
    faults: (one, { durable }) =>
      AIMED.restart(aimOf(one, { servers: durable, at: after(one, ANSWERED_MS), forMs: 1 })),
  },
  refused: {
    ending: 'interrupted',
    kind: 'refuse',
    byNameOnly: true,
    faults: (one) =>
      one.to.flatMap((node) =>
        refusedWith(errorAt(node), aimOf(one, { servers: [node], forMs: 0 })),
      ),
  },
  stop: {
    ending: 'interrupted',
    kind: 'stop',
    under: 'client-stop',
    byNameOnly: true,
    faults: (one) => AIMED.stop(aimOf(one, { forMs: 0 })),
  },
  pause: { ending: 'late', kind: 'pause', under: 'client-pause', faults: (one) => [pauseAt(one)] },
  'pause-after': {
    ending: 'late',
    kind: 'pause',
    under: 'client-pause',
    followsRequest: true,
    faults: (one) => [pauseAfter(one)],
  },
  late: {
    ending: 'late',
    kind: 'message',
    under: 'late-message',
    faults: (one) => AIMED.late(aimOf(one)),
  },
  'cut-off': {
    ending: 'late',
    kind: 'partition',
    under: 'partition',
    faults: (one) => AIMED.cutOff(aimOf(one)),
  },
  'long-lag': { ending: 'late', kind: 'lag', hasParts: true, faults: lagAt },
  'empty-restart': {
    ending: 'forgets',
    kind: 'crash',
    under: 'server-loss',
    pausesJob: true,
    faults: (one, { ofLocks, stated }) =>
      keepsData(stated) ? [] : AIMED.emptyRestart(aimOf(one, { servers: ofLocks, forMs: 1 })),
  },
  eviction: {
    ending: 'evicted',
    kind: 'evict',
    under: 'eviction',
    byNameOnly: true,
    pausesJob: true,
    faults: (one, { ofLocks }) => AIMED.evict(aimOf(one, { servers: ofLocks })),
    setting: () => ({ services: { redis: { eviction: WORST_POLICY } } }),
  },
  failover: {
    ending: 'failover',
    kind: 'failover',
    under: 'failover',
    pausesJob: true,
    faults(one, { ofLocks, isSingleRedis, stated, lagMs }) {
      if (!isSingleRedis || ofLocks.length === 0 || stated['replication'] === 'none') return []
      const at = before({ ...one, nth: 1 })
      return laggingFailover('redis', { at, forMs: lagMs }, before(one))
    },
    setting: ({ hasReplicas }) =>
      hasReplicas ? {} : { servers: 2, services: { redis: { replication: 'asynchronous' } } },
  },
  clock: {
    ending: 'clock',
    kind: 'clock',
    under: 'clock-jump',
    pausesJob: true,
    hasParts: true,
    faults: (one, { withClocks, jumpMs }) =>
      AIMED.clockJump(aimOf(one, { servers: withClocks, forMs: jumpMs })),
  },
} as const satisfies Readonly<Record<string, JobTrouble>>

export type JobTroubleName = keyof typeof JOB_TROUBLES

const jobServersOf = (operation: Operation, stated: StatedOptions): JobServers => {
  const { jobs, dataServers, waitsMs, leasesMs } = operation.observed
  const asked = new Set(jobs.flatMap(({ requests }) => requests.map(({ to }) => to)))
  const [redis = [], sql = []] = ['redis', 'sql'].map((name) =>
    groupsOf(operation, undefined)
      .find(({ service }) => service === name)
      ?.nodes.filter((node) => asked.has(node)),
  )
  const withoutData = redis.filter((node) => !dataServers.includes(node))
  return {
    durable: keepsData(stated) === false ? sql : [...redis, ...sql],
    ofLocks: withoutData.slice(0, majorityOf(withoutData.length)),
    withClocks: [...redis, ...sql],
    primary: sql.slice(0, 1),
    readReplicas: operation.realCode?.observed.readReplicas ?? [],
    hasReplicas: hasOwnReplicas(operation),
    isSingleRedis: operation.scales === 'redis',
    stated,
    jumpMs: longMsOf(operation, waitsMs.at(leasesMs.length > 0 ? 0 : -1) ?? 0),
    lagMs: roundedUp((jobs.at(-1)?.beganMs ?? 0) + overtakeMsOf(operation)),
  }
}

/** What a command allows. */
export interface TroubleLimits {
  /** The kinds of faults, if it names some. */
  readonly kinds?: readonly string[] | undefined
  readonly stated: StatedOptions
}

/** The part of a plan that brings a trouble about. */
export type TroublePlan = Pick<ScenarioPlan, 'servers' | 'services'> & {
  readonly faults: AnyFaultPlan[]
}

/** A trouble that can happen to an operation. */
export interface PossibleTrouble extends Omit<JobTrouble, 'faults' | 'setting'> {
  readonly name: JobTroubleName
  /** The servers that it can also hit without the others: each SQL server, and those of Redis together. */
  readonly parts: readonly (readonly string[])[]
  at(request: TroubledRequest): TroublePlan
}

const nodeOf = (fault: AnyFaultPlan): string => ('node' in fault ? fault.node : '')

const partsOf = (nodes: readonly string[]): PossibleTrouble['parts'] => {
  const redis = nodes.filter((node) => node.startsWith('redis'))
  const others = nodes.filter((node) => !redis.includes(node)).map((node) => [node])
  const parts = redis.length > 0 ? [redis, ...others] : others
  return parts.length > 1 ? parts : []
}

/** The troubles that can happen to an operation, the mildest first. */
export const troublesOf = (
  operation: Operation,
  { kinds, stated }: TroubleLimits,
): readonly PossibleTrouble[] => {
  const servers = jobServersOf(operation, stated)
  return Object.entries<JobTrouble>(JOB_TROUBLES).flatMap(([name, trouble]) => {
    const { kind, byNameOnly = false, pausesJob = false, followsRequest = false } = trouble
    const isUsual = !byNameOnly || (kind === 'evict' && statesEviction(stated))
    const sample = trouble.faults({ client: '', nth: 1, to: [STORE], forMs: 1 }, servers)
    if (!(kinds?.includes(kind) ?? isUsual) || sample.length === 0) return []
    const at = (request: TroubledRequest): TroublePlan => ({
      ...trouble.setting?.(servers),
      faults: [
        ...(pausesJob ? [(followsRequest ? pauseAfter : pauseAt)(request)] : []),
        ...trouble
          .faults(request, servers)
          .filter((one) => request.only?.includes(nodeOf(one)) ?? true),
      ],
    })
    const parts = trouble.hasParts ? partsOf(sample.map(nodeOf)) : []
    return { ...trouble, name: name as JobTroubleName, parts, at }
  })
}
