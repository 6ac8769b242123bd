/** Draws one plan of a campaign: each has its own subset and weights of faults, clocks, latencies, clients and work. */

import { faults, pickMs, pickOne } from '#sim'
import type { AnyFaultPlan, FaultTargets, Stream } from '#sim'
import { lockSetupOf, withClients } from '../../engine/run/resolve-plan.ts'
import { workloadOf } from '../../engine/workloads/index.ts'
import type { Latency, Shape, Shapes, Workload } from '../../engine/workloads/workload.ts'
import type { ClassDraw, FaultClass } from './classes/index.ts'
import { isClient } from '../../engine/plan/lock-setup.ts'
import { ensembleOf } from '../scenarios/scenario.ts'
import type { LockSetup, LockWithClients } from '../../engine/plan/lock-setup.ts'
import { aimedMoment, requestMoment } from './aims.ts'
import { isForGood, mayBeWrong } from './kinds.ts'
import type { FaultKindName } from './kinds.ts'

/** Faults that the plans of a campaign may have. */
export interface Menu {
  readonly workload: Workload
  /** Kinds of faults that may be drawn. */
  readonly kinds: readonly FaultKindName[]
  /** Classes that apply to this lock and have such faults. */
  readonly classes: readonly FaultClass[]
  /** Whether each plan has faults of one of these classes and no others. */
  readonly isOneClass: boolean
}

/** Clients, work and network of a plan, with its faults. */
export interface Swarm {
  readonly shape: Shape
  readonly drawn: ClassDraw
}

/** Latencies with which every call is answered in time: constant, narrow, wide. */
const CALM_NETWORKS: readonly Latency[] = [
  { minMs: 1, maxMs: 1 },
  { minMs: 0.5, maxMs: 1.5 },
  { minMs: 0.5, maxMs: 25 },
]

/** For plans with one fault, which must hit the right moment. */
const CALM_SHAPES: Shapes = {
  networks: CALM_NETWORKS,
  longOneIn: 5,
  laterOneIn: 10,
  spreadOneIn: 4,
}

/** For plans with many faults. On the last network some calls time out, but not so many that nothing works. */
const ALL_SHAPES: Shapes = {
  networks: [...CALM_NETWORKS, { minMs: 5, maxMs: 5 }, { minMs: 0.125, maxMs: 35 }],
  longOneIn: 12,
  laterOneIn: 16,
  spreadOneIn: 8,
}

const nothing: ClassDraw = { faults: [] }

/** The latency of a slow message, by which aimed faults are timed. */
const latencyOf = ({ network }: Shape): number => network.latencyMs.maxMs

/** Removes faults of other kinds than allowed: a failover, for instance, may keep only its promotion. */
const onlyOf = (kinds: readonly FaultKindName[], draw: ClassDraw): ClassDraw => {
  const { faults: drawn, clocks, ...rest } = draw
  return {
    ...rest,
    faults: drawn.filter(({ kind }) => kinds.includes(kind)),
    ...(clocks !== undefined && mayBeWrong('clocks', kinds) ? { clocks } : {}),
  }
}

/** Whether a leader that is down for good is replaced for certain. Another promotion, or a crash of its replica, could undo that. */
const isReplaced = ({ faults: drawn }: ClassDraw): boolean =>
  drawn.filter(({ kind }) => kind === 'failover').length === 1 &&
  drawn.filter((fault) => fault.kind === 'crash' && !isClient(fault.node)).length === 1

const BACK_LEASES = 2

/** Restarts every server, except half of those that are replaced: only they show a client that waits for its old leader for ever. */
const healed = (stream: Stream, draw: ClassDraw, { leaseMs }: LockWithClients): ClassDraw => {
  if (!draw.faults.some(isForGood) || (isReplaced(draw) && stream.pick(2) === 0)) return draw
  const forMs = BACK_LEASES * leaseMs
  return { ...draw, faults: draw.faults.map((one) => (isForGood(one) ? { ...one, forMs } : one)) }
}

/** Merges two draws into one plan. */
const both = (one: ClassDraw, other: ClassDraw): ClassDraw => ({
  ...one,
  ...other,
  faults: [...one.faults, ...other.faults],
  clocks: { ...one.clocks, ...other.clocks },
  services: { ...one.services, ...other.services },
})

const drawClass = (
  stream: Stream,
  menu: Menu,
  faultClass: FaultClass,
  targets: LockWithClients,
) => {
  const draw = faultClass.draw(stream, targets)
  return 'skip' in draw ? nothing : onlyOf(menu.kinds, draw)
}

/** The targets after a draw, which may need another number of servers. */
const targetsOf = ({ servers }: ClassDraw, targets: LockWithClients): LockWithClients =>
  servers === undefined
    ? targets
    : withClients(
        lockSetupOf(targets.algorithm, targets.parameters, servers),
        targets.clients.length,
      )

/** Moves a single fault to another moment. Several faults of one draw depend on each other and stay. */
const retimed = (
  stream: Stream,
  draw: ClassDraw,
  targets: LockWithClients,
  latencyMs: number,
): ClassDraw => {
  const [fault] = draw.faults
  if (fault === undefined || draw.faults.length > 1 || stream.pick(3) === 0) return draw
  return { ...draw, faults: [sharpened(stream, fault, targets, latencyMs)] }
}

/** Aims a fault at an event of the client that it hits, or at any event. Half of the server faults hit the leader. */
const sharpened = (
  stream: Stream,
  fault: AnyFaultPlan,
  targets: LockWithClients,
  latencyMs: number,
): AnyFaultPlan => {
  const { algorithm, clients, servers } = targets
  const client = faults[fault.kind].nodes(fault).find((node) => clients.includes(node))
  const isOfServer = 'node' in fault && servers.includes(fault.node)
  const hasRequests = workloadOf(algorithm).plans.requestAims.length > 0
  const at =
    (isOfServer || client !== undefined) && hasRequests && stream.pick(2) === 0
      ? requestMoment(stream, targets, latencyMs, client)
      : aimedMoment(stream, targets, latencyMs, client)
  const leader = ensembleOf(targets)?.leader
  return leader !== undefined && isOfServer && stream.pick(2) === 0
    ? { ...fault, at, node: leader }
    : { ...fault, at }
}

/** Number of draws per plan: a single fault rarely hits the moment at which a lock is vulnerable. */
const DRAWS = [3, 4, 5] as const

/** One draw of one fault class, as for the table, at the moments of its class or at any other. */
const drawOneClass = (stream: Stream, setup: LockSetup, menu: Menu): Swarm => {
  const shape = menu.workload.plans.drawShape(stream, setup, CALM_SHAPES)
  const targets = withClients(setup, shape.clients)
  const drawn = drawClass(stream, menu, pickOne(stream, menu.classes), targets)
  if (stream.pick(2) === 0) return { shape, drawn }
  return { shape, drawn: retimed(stream, drawn, targetsOf(drawn, targets), latencyOf(shape)) }
}

/** Several draws of one or two classes, at moments of all kinds. */
const drawClasses = (stream: Stream, setup: LockSetup, menu: Menu): Swarm => {
  const shape = menu.workload.plans.drawShape(stream, setup, ALL_SHAPES)
  let targets = withClients(setup, shape.clients)
  const classes = [pickOne(stream, menu.classes), pickOne(stream, menu.classes)]
  const mixed = stream.pick(2) === 0 ? classes : classes.slice(0, 1)
  let drawn = nothing
  const draws = pickOne(stream, DRAWS)
  for (let count = draws; count > 0; count--) {
    const one = drawClass(stream, menu, pickOne(stream, mixed), targets)
    if (one.servers !== undefined) {
      // Other servers have other names, so earlier faults would have no target.
      if (drawn !== nothing) continue
      targets = targetsOf(one, targets)
    }
    drawn = both(drawn, retimed(stream, one, targets, latencyOf(shape)))
  }
  return { shape, drawn: healed(stream, drawn, targets) }
}

const FAULTS_MAX = 4
const WEIGHTS = [0, 0, 1, 2, 4] as const

/** Draws a weight for each kind of fault in this plan; many are 0. */
const drawKinds = (stream: Stream, kinds: readonly FaultKindName[]): readonly FaultKindName[] => {
  const weighted = kinds.flatMap((kind) =>
    Array.from({ length: pickOne(stream, WEIGHTS) }, () => kind),
  )
  return weighted.length > 0 || kinds.length === 0 ? weighted : [pickOne(stream, kinds)]
}

/** Several kinds of faults at once, with weights of their own for each plan. */
const drawKindsMixed = (stream: Stream, setup: LockSetup, menu: Menu): Swarm => {
  const shape = menu.workload.plans.drawShape(stream, setup, ALL_SHAPES)
  const targets = withClients(setup, shape.clients)
  const faultTargets: FaultTargets = {
    ...targets,
    spanMs: pickMs(stream, targets.leaseMs / 2, targets.leaseMs * 4),
  }
  const kinds = drawKinds(stream, menu.kinds)
  const mixed: AnyFaultPlan[] = []
  if (kinds.length > 0) {
    for (let count = 1 + stream.pick(FAULTS_MAX); count > 0; count--) {
      const fault = faults[pickOne(stream, kinds)].draw(stream, faultTargets) as
        | AnyFaultPlan
        | undefined
      if (fault === undefined) continue
      mixed.push(stream.pick(3) === 0 ? sharpened(stream, fault, targets, latencyOf(shape)) : fault)
    }
  }
  const clocks = mayBeWrong('clocks', menu.kinds) ? drawClocks(stream, targets) : {}
  return { shape, drawn: { faults: mixed, clocks, services: drawServices(stream, setup, menu) } }
}

/** Half of all runs have exact clocks; in the others some clocks are wrong and drift as on real machines. */
const drawClocks = (
  stream: Stream,
  { clients, servers }: LockWithClients,
): NonNullable<ClassDraw['clocks']> => {
  if (stream.pick(2) === 0) return {}
  const clocks: Record<string, { offsetMs: number; driftPpm: number }> = {}
  for (const node of [...clients, ...servers]) {
    if (stream.pick(3) !== 0) continue
    clocks[node] = {
      offsetMs: stream.pick(2_001) - 1_000,
      driftPpm: stream.pick(401) - 200,
    }
  }
  return clocks
}

/** Draws the persistence of Redis, if servers may crash. */
const drawServices = (stream: Stream, setup: LockSetup, { kinds }: Menu) => {
  const hasRedis = setup.groups.some(({ service }) => service === 'redis')
  return hasRedis && mayBeWrong('services', kinds)
    ? { redis: { persistence: pickOne(stream, ['none', 'everysec', 'always']) } }
    : {}
}

/** One in `MIXED_ONE_IN` plans has faults of many kinds; the others have several faults of one or two classes. */
const MIXED_ONE_IN = 10

/** Draws clients, work, network and faults of one plan. */
export const drawSwarm = (stream: Stream, setup: LockSetup, menu: Menu): Swarm => {
  if (menu.isOneClass) return drawOneClass(stream, setup, menu)
  const isMixed = menu.classes.length === 0 || stream.pick(MIXED_ONE_IN) === 0
  return isMixed ? drawKindsMixed(stream, setup, menu) : drawClasses(stream, setup, menu)
}
