/** A scene: one systematic run, in which each client follows a script. */

import type { AnyAlgorithm } from '#algorithms'
import { isRealCode } from '#algorithms'
import type { AnyFaultPlan } from '#sim'
import { LONG_WORK_LEASES } from '../../engine/runner/measure-lock.ts'
import { withDurableServers } from './sturdier-plans.ts'
import { progressOf } from '../random/draw.ts'
import { withClientCopies } from '../../engine/plan/client-copies.ts'
import { given } from '../../engine/plan/defaults.ts'
import type { LockSetup, MeasuredLock } from '../../engine/plan/lock-setup.ts'
import { workMaxMsOf } from '../../engine/plan/lock-setup.ts'
import type { Plan, PlanInput, ScriptTurn } from '../../engine/plan/plan.ts'
import { statedFor } from '../../engine/plan/service-options.ts'
import { lockSetupWith } from '../../engine/run/resolve-plan.ts'
import { STEADY_NETWORK, trialPlan } from '../../engine/runner/trial.ts'
import { lengthOfFault } from '../../engine/workloads/operation/operation-times.ts'
import type { ClassOverrides } from '../scenarios/index.ts'
import { onStatedServers } from '../scenarios/stated-servers.ts'

export const FIRST = 'client-1'
export const SECOND = 'client-2'

export interface Scene extends Pick<PlanInput, 'servers' | 'services'> {
  /** The jobs of each client. */
  readonly scripts: readonly (readonly ScriptTurn[])[]
  readonly faults?: readonly AnyFaultPlan[]
  readonly clocks?: PlanInput['clocks']
  /** Whether the first two clients are jobs of one process. */
  readonly isShared?: boolean
  /** For a read/write lock: the numbers of the clients that only read. */
  readonly readers?: readonly number[]
  /** Whether all clients are jobs of one process. */
  readonly isCrowded?: boolean
  /** Whether servers that crash keep their data. */
  readonly keepsData?: boolean
  /** Whether a client asks again in the tick of its release, and real code gets both replies at once. */
  readonly isHasty?: boolean
  /** Whether a holder checks its validity, and whether it was told of a loss, before it writes. */
  readonly isCareful?: boolean
  /** How often a refused client asks within a lease. */
  readonly polls?: number
  /** Whether it has all its clients. Otherwise a semaphore gets copies of them, and a scheduler at least two. */
  readonly isComplete?: boolean
}

/** The times by which the scenes of a lock scale. */
export interface SceneTimes {
  readonly leaseMs: number
  /** When a process is ready to ask, and when the first client has the lock. */
  readonly readyMs: number
  readonly heldMs: number
  /** A brief job, a job that lasts for most of a lease, and the longest one that the lock allows. */
  readonly shortMs: number
  readonly usualMs: number
  readonly fullMs: number
  /** Whether a hold is meant to outlast a lease. */
  readonly lasts: boolean
  /** The time from a grant until its work is under way, and until its first renewal, if that is known. */
  readonly settleMs: number
  readonly renewsAfterMs?: number | undefined
  /** Work, and a time without any job, that outlast the timeouts of servers and clients. Shorter if heartbeats make them costly. */
  readonly endlessMs: number
  readonly idleMs: number
}

const SHORT_MAX_MS = 1_000

/** The times of a lock as far as they follow from its lease. */
export const declaredTimes = (
  setup: LockSetup,
  { renewal, carrier, work }: MeasuredLock,
  readyMs: number,
  settleMs: number,
): SceneTimes => {
  const { leaseMs } = setup
  const workMaxMs = workMaxMsOf(setup)
  const lasts = setup.renews || renewal === 'tries' || carrier !== 'lease'
  const usualMs = 0.7 * Math.min(leaseMs, workMaxMs)
  const fullMs = lasts
    ? Math.max(LONG_WORK_LEASES * leaseMs, (renewal && work?.ms) ?? 0)
    : 1.2 * usualMs
  return {
    leaseMs,
    readyMs,
    settleMs,
    heldMs: readyMs + settleMs,
    shortMs: Math.round(Math.min(leaseMs / 10, workMaxMs / 2, SHORT_MAX_MS)),
    usualMs,
    fullMs,
    lasts,
    endlessMs: fullMs,
    idleMs: leaseMs,
  }
}

/** How often a refused client asks within a lease, unless its scene says otherwise. */
export const POLLS = 8

/** Clients that poll without a pause reach this first. */
export const FIXED_EVENTS_MAX = 40_000
/** Enough for a few brief jobs. */
const BRIEF_EVENTS_MAX = 1_500

/** The events of a systematic run. Few if a wait for the lease would be cut off in any case. */
export const fixedEventsOf = ({ realCode }: AnyAlgorithm): number =>
  realCode?.observed.whyOutlastsRuns === undefined ? FIXED_EVENTS_MAX : BRIEF_EVENTS_MAX

/** When the last fault of a scene is over. */
export const faultsEndMs = ({ faults = [] }: Scene): number =>
  Math.max(
    0,
    ...faults.map((one) => (typeof one.at === 'number' ? one.at : 0) + lengthOfFault(one)),
  )

/** When all work and all faults of a scene are over, if no client waits for a free lock. */
const lengthOf = (scene: Scene, ownWorkMs = 0): number => {
  const turns = scene.scripts.flat()
  const lastMs = Math.max(faultsEndMs(scene), ...turns.map(({ atMs = 0 }) => atMs))
  return turns.reduce((sum, { workMs = 0 }) => sum + Math.max(workMs, ownWorkMs), lastMs)
}

const wholeMs = ({ atMs = 0, workMs, ...rest }: ScriptTurn): ScriptTurn =>
  given({ atMs: Math.round(atMs) || undefined, workMs: workMs && Math.round(workMs), ...rest })

/** The plan of a scene, on the servers that the user has stated. */
export const planScene = (lock: AnyAlgorithm, scene: Scene, options: ClassOverrides): Plan => {
  const { parameters = {}, fencing, service } = options
  const { scripts, faults = [], clocks = {}, polls = POLLS, servers, services, isHasty } = scene
  const setup = lockSetupWith(lock, parameters)
  const retryMs = Math.ceil(setup.leaseMs / polls)
  const progressWithinMs = progressOf(setup, retryMs)
  const written = trialPlan(lock, {
    parameters,
    clients: scripts.length,
    ...given({ servers, services }),
    workload: {
      retryMs,
      ...(isHasty && { thinkMs: 0 }),
      ...(scene.isCareful === true && { careful: true }),
      clientsPerProcess:
        scene.isCrowded === true ? scripts.length : scene.isShared === true ? 2 : 1,
      scripts: scripts.map((turns) => turns.map(wholeMs)),
      ...(scene.readers && { readers: [...scene.readers] }),
    },
    network: { ...STEADY_NETWORK, ...(isHasty && isRealCode(lock) && { joinsReplies: true }) },
    store: given({ fencing }),
    clocks,
    faults: [...faults],
    progressWithinMs,
    horizonMs: Math.ceil(
      lengthOf(scene, lock.realCode?.observed.work?.ms) + 2 * setup.leaseMs + progressWithinMs,
    ),
    eventsMax: fixedEventsOf(lock),
  })
  const plan = (scene.isComplete ?? scene.isCrowded) ? written : withClientCopies(written, lock)
  return onStatedServers(
    scene.keepsData === true ? withDurableServers(lock, plan) : plan,
    statedFor(lock, service),
  )
}
