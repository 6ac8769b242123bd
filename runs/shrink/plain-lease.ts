/** The reference lease: runs the same plan with a plain lease on one server that never fails. */

import { isProtocol } from '#algorithms'
import type { AnyAlgorithm } from '#algorithms'
import { faults as faultKinds } from '#sim'
import type { AnyFaultPlan } from '#sim'
import type { Plan } from '../plan/plan.ts'
import { groupsOf, isClient, STORE } from '../plan/lock-setup.ts'
import { algorithmNamed, leaseOf, resolvePlan } from '../plan/resolve.ts'
import { checkersOf } from '../run/outcome.ts'
import { run } from '../run/run-plan.ts'
import { withLengths } from './simpler-faults.ts'
import { momentOfClient } from './simpler-moments.ts'
import { renamed } from './node-names.ts'

/** SET NX PX, released by compare-and-delete. */
const LEASE = 'redis-set-px'
const SERVER = 'redis'

/** Guarantees that a lease with fencing tokens always holds, if the store refuses old tokens. */
const KEPT_BY_FENCING: readonly string[] = ['exclusion/effect', 'lost-update', 'fencing']

const isServer = (name: string): boolean => !isClient(name) && name !== STORE

/**
 * Whether a fault can affect a plain lease on a server that never fails. Faults of clients, the store and the network
 * can. Faults of clocks cannot, because this lease reads none of its clients' clocks. A client that is cut off from a
 * few of many servers still reaches the lock.
 */
const carriesOver = (fault: AnyFaultPlan, servers: number): boolean => {
  const { effect, nodes } = faultKinds[fault.kind]
  const affected = nodes(fault)
  if (fault.kind === 'clock' || effect === 'repair' || affected.every(isServer)) return false
  const cutOff = new Set(affected.filter(isServer)).size
  return effect !== 'cut' || cutOff === 0 || 2 * cutOff > servers
}

/** Whether a fault waits for a message. With a lock that sends other messages, it takes effect elsewhere or not at all. */
const isCounted = ({ kind }: AnyFaultPlan): boolean =>
  faultKinds[kind].fields.some(({ name }) => name === 'nth')

/** A fault of a client, aimed at what the client was doing, because the reference lease does that at another time. */
const inPhase = (algorithm: AnyAlgorithm, plan: Plan, index: number): AnyFaultPlan => {
  const fault = plan.faults[index] as AnyFaultPlan
  const client = faultKinds[fault.kind].nodes(fault).find(isClient)
  if (client === undefined || isCounted(fault)) return fault
  const at = momentOfClient(plan, algorithm, index, client)
  return at === undefined ? fault : { ...fault, at }
}

/** The faults of a plan that can affect the reference lease, by their index. */
const carriedOver = (algorithm: AnyAlgorithm, plan: Plan): readonly number[] => {
  const servers = groupsOf(algorithm, plan.servers).flatMap(({ nodes }) => nodes).length
  return [...plan.faults.keys()].filter((index) =>
    carriesOver(plan.faults[index] as AnyFaultPlan, servers),
  )
}

/** Whether nothing in a plan can affect the reference lease. Then it need not be run. */
export const isCalmForReference = (algorithm: AnyAlgorithm, plan: Plan): boolean =>
  isProtocol(algorithm) ||
  (carriedOver(algorithm, plan).length === 0 &&
    2 * plan.workload.workMs <= leaseOf(algorithm, plan.parameters))

/** The plan with the reference lease, and the same clients, work, network and store. */
const referencePlan = (algorithm: AnyAlgorithm, plan: Plan): Plan => {
  const { servers: _servers, scenario: _scenario, sequence: _sequence, ...rest } = plan
  const faults = carriedOver(algorithm, plan).map((index) => inPhase(algorithm, plan, index))
  return {
    ...rest,
    algorithm: LEASE,
    parameters: { ttlMs: leaseOf(algorithm, plan.parameters) },
    services: {},
    store: {},
    workload: { ...plan.workload, nested: false },
    ...renamed({ faults, clocks: {} }, (name) => (isServer(name) ? SERVER : name)),
  }
}

const ROUNDS = 20
/** A fault that lasts for most of a lease, including work, could outlast the lease of another lock, which renews or counts differently. */
const ABOUT_A_LEASE = 0.8

/** In the crowded plan, the time between rounds as a share of the work, so that each client gets its turn. */
const PAUSE_SHARE = 0.5
/** Absent clients also return later, by this share of the work: then another client has the lock. */
const SHIFTS = [0, 0.7]
/**
 * Shrinking tries thousands of plans and prefers those that the reference survives, even by luck. So the last plan is
 * tried with more shifts.
 */
const ALL_SHIFTS = Array.from({ length: 16 }, (_, index) => index / 8)

/**
 * The plan with clients that come again and again. A client that is absent for about a lease returns while another one
 * has the lock, so whether two of them meet does not depend on a few ms.
 */
const crowded = (plan: Plan, shift: number): Plan => {
  const leaseMs = Number(plan.parameters['ttlMs'])
  const workMs = Math.max(plan.workload.workMs, leaseMs / 100)
  const pauseMs = PAUSE_SHARE * workMs
  const backMs = leaseMs + 2 * pauseMs + (1 + shift) * workMs
  return {
    ...plan,
    rounds: Math.max(plan.rounds, ROUNDS),
    workload: { ...plan.workload, workMs, thinkMs: pauseMs, retryMs: pauseMs },
    faults: plan.faults.map((fault) =>
      withLengths(fault, (ms) => (ms + workMs > leaseMs * ABOUT_A_LEASE ? backMs : ms)),
    ),
  }
}

/** Guarantees that no lease holds if a message arrives at the store after its hold, and the store accepts it. */
const LOST_TO_LATE_MESSAGES: readonly string[] = ['exclusion/effect', 'lost-update']
/** Guarantees that no lease holds if its holder is paused until it has expired. */
const LOST_TO_PAUSES: readonly string[] = [...LOST_TO_LATE_MESSAGES, 'exclusion/belief']

/** Guarantees that no lease holds under this fault. `isLong` is whether it lasts for the rest of a lease. */
const lostTo = (fault: AnyFaultPlan, isLong: boolean): readonly string[] => {
  const affected = faultKinds[fault.kind].nodes(fault)
  // At any time: its client may have given up before and have released the lock.
  if (isCounted(fault) && affected.includes(STORE)) return LOST_TO_LATE_MESSAGES
  const isPause = fault.kind === 'pause' || fault.kind === 'suspend'
  return isPause && isLong && affected.some(isClient) ? LOST_TO_PAUSES : []
}

const drifts = ({ clocks, faults }: Plan): boolean =>
  [...Object.values(clocks), ...faults].some(
    (one) => 'driftPpm' in one && one.driftPpm !== undefined && one.driftPpm !== 0,
  )

/** Whether no lease can hold this guarantee here, whenever the fault takes effect. Then nothing need be run. */
const isHopeless = (plan: Plan, leaseMs: number, guarantee: string): boolean =>
  // Work that takes almost a lease outlasts it if a clock runs fast.
  (drifts(plan) &&
    plan.workload.workMs > leaseMs * ABOUT_A_LEASE &&
    LOST_TO_PAUSES.includes(guarantee)) ||
  plan.faults.some((fault) => {
    let longestMs = 0
    withLengths(fault, (ms) => (longestMs = Math.max(longestMs, ms)))
    const isLong = longestMs + plan.workload.workMs > leaseMs * ABOUT_A_LEASE
    return lostTo(fault, isLong).includes(guarantee)
  })

/** The result with the reference lease; `untested` if the faults of clients never took effect there. */
type OnReference = 'fails' | 'survives' | 'untested'

/** Whether the reference lease violates a guarantee under the same plan, or a similar one. There is none for commit protocols. */
export const onReference = (
  algorithm: AnyAlgorithm,
  plan: Plan,
  guarantee: string,
  { thorough = false } = {},
): OnReference => {
  if (isProtocol(algorithm)) return 'survives'
  const isFenced = resolvePlan(plan, algorithm).fencing !== 'off'
  if (isFenced && KEPT_BY_FENCING.includes(guarantee)) return 'survives'
  if (isHopeless(plan, leaseOf(algorithm, plan.parameters), guarantee)) return 'fails'
  if (isCalmForReference(algorithm, plan)) return 'survives'
  const same = referencePlan(algorithm, plan)
  const lease = algorithmNamed(LEASE)
  const checkers = checkersOf(lease).filter((checker) => checker.guarantee === guarantee)
  let tookEffect = false
  for (const one of [
    same,
    ...(thorough ? ALL_SHIFTS : SHIFTS).map((shift) => crowded(same, shift)),
  ]) {
    const { verdicts, landed } = run(one, { algorithm: lease, checkers })
    if (verdicts[0]?.verdict === 'violated') return 'fails'
    tookEffect ||= one.faults.every((fault, index) => isCounted(fault) || landed.includes(index))
  }
  return tookEffect ? 'survives' : 'untested'
}
