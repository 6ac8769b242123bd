/** A scene: one fixed run, in which each client follows a script. */

import type { AnyAlgorithm } from '#algorithms'
import type { AnyFaultPlan, FaultPlan } from '#sim'
import { STEADY_NETWORK } from './lock-intent.ts'
import { withDurableServers } from './sturdier-plans.ts'
import { progressOf } from '../random/draw.ts'
import { withClientCopies } from '../../engine/plan/client-copies.ts'
import { given } from '../../engine/plan/defaults.ts'
import type { Plan, PlanInput, ScriptTurn } from '../../engine/plan/plan.ts'
import { statedFor } from '../../engine/plan/service-options.ts'
import { lockSetupWith } from '../../engine/run/resolve-plan.ts'
import { trialPlan } from '../../engine/run/trial.ts'
import type { ClassOverrides } from '../scenarios/index.ts'
import { onStatedServers } from '../scenarios/stated-servers.ts'

export const FIRST = 'client-1'
export const SECOND = 'client-2'
export const THIRD = 'client-3'

export interface Scene {
  /** The jobs of each client. */
  readonly scripts: readonly (readonly ScriptTurn[])[]
  readonly faults?: readonly AnyFaultPlan[]
  readonly clocks?: PlanInput['clocks']
  /** Whether the first two clients are jobs of one process. */
  readonly isShared?: boolean
  /** Whether all clients are. */
  readonly isCrowded?: boolean
  /** Whether servers that crash keep their data. */
  readonly keepsData?: boolean
  /** How often a refused client asks within a lease. */
  readonly polls?: number
  /** Whether it is written for a semaphore, so that its clients need no copies. */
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
}

const POLLS = 12

/** Clients that poll without a pause reach this first. */
const EVENTS_MAX = 40_000

/** When all work and all faults of a scene are over, if nobody waits in vain. */
const lengthOf = ({ scripts, faults = [] }: Scene, ownWorkMs = 0): number => {
  const turns = scripts.flat()
  const ends = faults.map(
    (one: FaultPlan) => (typeof one.at === 'number' ? one.at : 0) + (one.forMs ?? 0),
  )
  const lastMs = Math.max(...ends, ...turns.map(({ atMs = 0 }) => atMs))
  return turns.reduce((sum, { workMs = 0 }) => sum + Math.max(workMs, ownWorkMs), lastMs)
}

const wholeMs = ({ atMs = 0, workMs, ...rest }: ScriptTurn): ScriptTurn =>
  given({ atMs: Math.round(atMs) || undefined, workMs: workMs && Math.round(workMs), ...rest })

/** The plan of a scene, on the servers that the user has stated. */
export const planScene = (lock: AnyAlgorithm, scene: Scene, options: ClassOverrides): Plan => {
  const { parameters = {}, fencing, service } = options
  const { scripts, faults = [], clocks = {}, polls = POLLS } = scene
  const setup = lockSetupWith(lock, parameters)
  const retryMs = Math.ceil(setup.leaseMs / polls)
  const progressWithinMs = progressOf(setup, retryMs)
  const written = trialPlan(lock, {
    parameters,
    clients: scripts.length,
    workload: {
      retryMs,
      clientsPerProcess:
        scene.isCrowded === true ? scripts.length : scene.isShared === true ? 2 : 1,
      scripts: scripts.map((turns) => turns.map(wholeMs)),
    },
    network: STEADY_NETWORK,
    store: given({ fencing }),
    clocks,
    faults: [...faults],
    progressWithinMs,
    horizonMs: Math.ceil(
      lengthOf(scene, lock.observedWork?.ms) + 2 * setup.leaseMs + progressWithinMs,
    ),
    eventsMax: EVENTS_MAX,
  })
  const plan = (scene.isComplete ?? scene.isCrowded) ? written : withClientCopies(written, lock)
  return onStatedServers(
    scene.keepsData === true ? withDurableServers(lock, plan) : plan,
    statedFor(lock, service),
  )
}
