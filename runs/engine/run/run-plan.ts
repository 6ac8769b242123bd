/** One run: a plan in, verdicts and a trace hash out. */

import type { Checker, GuaranteeName, RunEnd } from '#checkers'
import {
  armFaults,
  faults,
  isBuiltIn,
  LocksimBug,
  randomChoice,
  SimulationError,
  stackOfLastEffect,
  streamOfNode,
  World,
} from '#sim'
import type {
  Caller,
  Choice,
  ClockConfig,
  Connection,
  Costs,
  ExtraRequest,
  FactEvent,
  FactOf,
  FaultPlan,
  Node,
  Origin,
  Server,
  ServerLog,
  StopReason,
  TraceEvent,
} from '#sim'
import type { AnyAlgorithm, Caveat } from '#algorithms'
import { isRealCode } from '#algorithms'
import { checkersOf, workloadOf } from '../workloads/index.ts'
import { heartbeat } from './heartbeat.ts'
import { judge } from './judge.ts'
import type { Judged } from './judge.ts'
import { currentHost, hostGlobals } from '../plan/host.ts'
import { moduleOf } from '../plan/loaded.ts'
import type { Plan } from '../plan/plan.ts'
import { resolvePlan } from './resolve-plan.ts'
import { remarksOf } from './warnings.ts'
import type { Remark } from './warnings.ts'
import type { RunContext } from '../workloads/run-context.ts'
import { headerOf, setupOf } from './setup.ts'
import type { RunSetup } from './setup.ts'
import { optionsInRun } from '../plan/service-options.ts'
import { masking } from './masked-events.ts'

/** Options of a run besides its plan. Only the last three affect what happens in it. */
export interface RunOptions<Guarantee extends string = GuaranteeName> {
  /** Receives every event of the full trace, facts and traffic, in order. */
  readonly record?: (event: TraceEvent) => void
  /** Whether the events of a built-in lock name the lines that send requests, as those of other locks do. `'none'` names none, which is faster. */
  readonly lines?: boolean | 'none'
  /** Receives every fact. */
  readonly fact?: (event: FactEvent) => void
  /** Receives each step of a client right before it is taken: the moments at which `at: { node, step }` begins a fault. */
  readonly step?: (node: string, step: number) => void
  /** Receives the hold for which a request is sent, right before its event. */
  readonly requested?: (origin: Origin) => void
  /** @internal Receives what the trace does not have about each request. `sends` comes right before its event. */
  readonly log?: ServerLog & {
    sends(connection: Connection, caller: Caller | undefined): void
    returned(process: string, origin: Origin, atMs: number): void
  }
  /** @internal Receives what a diagram shows besides the trace. It needs `record`. */
  readonly inspect?: {
    /** Called at the start, after each input of the server, and when its clock has changed. */
    readonly server: (server: Server, cause: string, atMs: number) => void
    /** These two come right before their event. */
    readonly ranAt: (line: string) => void
    readonly sends: (connection: Connection) => void
  }
  /** Called when the lock's code looks for SIGTERM, or handles it. */
  readonly stopNoticed?: () => void
  /** Called when a server sets a timeout that no heartbeat can put off. */
  readonly deadline?: (afterMs: number) => void
  /** The checkers; all if left out. The list may contain your own. */
  readonly checkers?: readonly Checker<Guarantee>[]
  /** The lock itself, if it is not built-in. */
  readonly algorithm?: AnyAlgorithm
  /** Ends the run after the first fact for which it returns true, as if the horizon were there. */
  readonly until?: (event: FactEvent) => boolean
  readonly extraRequest?: ExtraRequest
  /** The source of random choices; by default the plan's seed. */
  readonly choice?: Choice
}

/** The result of a run. */
export interface RunResult<Guarantee extends string = GuaranteeName> extends Judged<Guarantee> {
  readonly plan: Plan
  readonly algorithm: AnyAlgorithm
  /** The data of the lock that reports and checkers need. */
  readonly setup: RunSetup
  /** A 64-bit hash of everything that happened, in hexadecimal. */
  readonly hash: string
  /** Events of the simulator. */
  readonly events: number
  readonly endedAtMs: number
  readonly why: 'finished' | 'horizon' | 'event-budget'
  /** Whether no event was left although a client still wanted the lock, or a participant may have been in doubt. */
  readonly idle: boolean
  /** True time after which no fault was active; null if one was still active at the end. */
  readonly faultsOverAtMs: number | null
  /** The faults that took effect, by their index in the plan. */
  readonly landed: readonly number[]
  readonly costs: Costs
  /** Likely mistakes in the lock's code that no guarantee covers, such as a release that never returns. */
  readonly remarks: readonly Remark[]
  /** Where real code has met an intended difference from real servers; left out if nowhere. */
  readonly caveats?: readonly Caveat[]
}

/** The result of a run, and its facts. */
export interface RunWithFacts {
  readonly result: RunResult
  readonly facts: readonly FactEvent[]
}

/** Collects more of one run than its result. */
export interface RunRecorder<Done> {
  readonly listeners: RunOptions
  readonly finish: (result: RunResult) => Done
}

const EXACT: ClockConfig = { offsetMs: 0, driftPpm: 0 }

/** Simulates a plan. Only a `Runner` calls this. */
export const simulate = (plan: Plan, lock: AnyAlgorithm, options: RunOptions): RunResult => {
  const resolved = resolvePlan(plan, lock)
  heartbeat()
  const { algorithm, clients, groups } = resolved
  algorithm.realCode?.hooks.load?.()
  const { mask, watchReplies } = algorithm.realCode?.hooks ?? {}
  const setup = setupOf(resolved)
  const choice = options.choice ?? randomChoice(plan.seed)
  const facts: FactEvent[] = []
  const replies = watchReplies?.()
  const living = new Set(clients)
  // Whether the fault that crashes a node right now will restart it.
  let revives = false

  const namesLines = options.record !== undefined && options.lines !== 'none'
  const world: World = new World({
    choice,
    latency: plan.network.latencyMs,
    keepaliveMs: plan.network.keepaliveMs,
    extraRequest: options.extraRequest,
    datagrams: plan.network.transport === 'datagram',
    namesLines,
    serverLog: options.log,
    lineNow: namesLines ? lineFinder(algorithm, options.lines === true) : undefined,
    linesNow: options.inspect && (() => currentHost().linesIn(moduleOf(algorithm))),
    clockOf: (node) => plan.clocks[node] ?? EXACT,
    observer: {
      fact: masking(mask, (event: FactEvent) => {
        heartbeat()
        facts.push(event)
        options.fact?.(event)
        if (options.until?.(event) === true) world.kernel.halt()
        if (event.kind === 'fault-began') revives = hasEnd(plan.faults[event.fault])
        if (event.kind === 'finished' || event.kind === 'crashed') departed(event)
        workload.saw?.(event)
      }),
      changed: (server, cause, by, isStated) => workload.changed?.(server, cause, by, isStated),
      changing: (server, cause, by) => workload.changing?.(server, cause, by),
      requested(by, connection, caller) {
        workload.requested?.(by, connection, caller)
        options.requested?.(by)
        options.log?.sends(connection, caller)
        options.inspect?.sends(connection)
      },
      handling: (server, by) => workload.handling?.(server, by),
      prolonged: (server, by, without) => workload.prolonged?.(server, by, without),
      stepped: (server, input) => workload.stepped?.(server, input),
      answered: replies?.see,
      ranAt: options.inspect?.ranAt,
      handled(server, input) {
        options.inspect?.server(server, input?.kind ?? 'clock', world.kernel.nowMs)
        workload.handled?.(server)
      },
      returned: (name, origin) => options.log?.returned(name, origin, world.kernel.nowMs),
      stopNoticed: () => options.stopNoticed?.(),
      deadline: (afterMs) => options.deadline?.(afterMs),
      ...(options.record === undefined ? {} : { record: masking(mask, options.record) }),
    },
  })
  const nodes: Node[] = []
  for (const [index, name] of clients.entries()) {
    const { clientsPerProcess } = plan.workload
    nodes.push(world.addNode(name, nodes[index - (index % clientsPerProcess)]))
  }
  const addServers = (): void => {
    for (const group of groups) {
      world.addServers(group.definition, group.nodes.length, optionsInRun(resolved, plan, group))
    }
  }
  if (groups.every(({ definition }) => isBuiltIn(definition))) addServers()
  else currentHost().guarded(addServers)
  const context: RunContext = {
    world,
    resolved,
    clients: nodes,
    replies,
    services: (node) =>
      Object.fromEntries(
        groups.map(({ service, definition }) => [service, world.clientOf(definition, node)]),
      ),
    stream: (kind, client) => choice.stream(streamOfNode(kind, client)),
  }
  const { start, outlivesClients = false } = workloadOf(algorithm, plan.workload).clients
  const workload = start(context)

  const comesBack = ({ node, why, stopped }: FactOf<'crashed'>): boolean => {
    if (world.node(node).process.shutdown?.signal?.isReplaced === true) return true
    // A supervisor restarts a process that ended by itself.
    return stopped === undefined && (revives || why !== undefined)
  }
  const departed = (event: FactEvent): void => {
    if (event.kind === 'crashed' && comesBack(event)) return
    // A client that crashes after its last round is not counted again.
    if (living.delete(event.node) && living.size === 0) workload.deserted?.()
  }

  const injection = armFaults(world, plan.faults, ({ kind }) => {
    const found = faults[kind as keyof typeof faults]
    if (found === undefined) throw new LocksimBug(`the schema let the fault ${kind} pass`)
    return found
  })
  const { step } = options
  if (step !== undefined) for (const node of clients) reportSteps(world, node, 1, step)
  if (options.inspect)
    for (const server of world.servers) options.inspect.server(server, 'start', 0)
  workload.begin()

  const stopped = runWorld(world, plan, algorithm)
  hostGlobals.locksimCountEvents?.(world.kernel.events, isRealCode(algorithm))
  const end: RunEnd = {
    atMs: world.kernel.nowMs,
    why: reasonOf(stopped, living.size),
    idle: stopped === 'idle' && (living.size > 0 || outlivesClients),
    faultsOverAtMs: injection.overAtMs(),
  }
  const faultsOverAtMs = end.faultsOverAtMs === Infinity ? null : end.faultsOverAtMs
  const caveats = replies?.caveats() ?? []
  return {
    plan,
    algorithm,
    setup,
    hash: world.kernel.hash.digest(),
    events: world.kernel.events,
    endedAtMs: end.atMs,
    why: end.why,
    idle: end.idle === true,
    faultsOverAtMs,
    remarks: remarksOf(plan, facts, { ...end, endedAtMs: end.atMs, faultsOverAtMs }),
    landed: [...injection.tookEffect].sort((one, other) => one - other),
    costs: world.costs,
    ...judge(options.checkers ?? checkersOf(algorithm), headerOf(plan, setup), facts, end),
    ...(caveats.length > 0 && { caveats }),
  }
}

/** Reports this step of a node, and each later one. */
const reportSteps = (
  world: World,
  node: string,
  step: number,
  report: NonNullable<RunOptions['step']>,
): void =>
  world.when({ node, step }, () => {
    report(node, step)
    reportSteps(world, node, step + 1, report)
  })

/** Finds the running line of a model. Real code finds its lines itself. */
const lineFinder = (
  algorithm: AnyAlgorithm,
  ofBuiltIn: boolean,
): (() => string | undefined) | undefined => {
  const module = moduleOf(algorithm)
  if (isRealCode(algorithm) || (module === undefined && !ofBuiltIn)) return undefined
  const { lineIn } = currentHost()
  return () => lineIn(module)
}

const hasEnd = (fault: FaultPlan | undefined): boolean => fault?.forMs !== undefined

/** Why a run ended. If no event is left while a client still wants the lock, it waits forever. */
const reasonOf = (stopped: StopReason, living: number): RunEnd['why'] => {
  switch (stopped) {
    case 'halted':
    case 'idle':
      return living > 0 ? 'horizon' : 'finished'
    default:
      return stopped
  }
}

/** Whether a plan is being run again to find the line of its error. */
let isLocating = false

/** The line of a model that has caused an error. Real code names its lines itself. */
const lineOfError = (
  error: SimulationError,
  plan: Plan,
  algorithm: AnyAlgorithm,
): string | undefined => {
  const module = moduleOf(algorithm)
  if (module === undefined || isRealCode(algorithm) || isLocating) return undefined
  let stack = error.culprit ?? (error.cause instanceof Error ? error.cause : error).stack
  if (stack === 'unknown') {
    isLocating = true
    stack = stackOfLastEffect(() => simulate(plan, algorithm, { checkers: [] }))
    isLocating = false
  }
  return stack && currentHost().lineInStack(module, stack)
}

const runWorld = (world: World, plan: Plan, algorithm: AnyAlgorithm) => {
  const { name: lock, realCode } = algorithm
  try {
    return currentHost().guarded(
      () => world.kernel.run(plan.horizonMs, plan.eventsMax),
      () => world.kernel.place(),
    )
  } catch (error) {
    if (error instanceof SimulationError) {
      const { node, process: name, effect, atMs } = error.place
      const line = lineOfError(error, plan, algorithm)
      const where = [
        `${lock}, on ${node ?? 'a node'}`,
        ...(name === undefined || name === 'client' ? [] : [`in its process "${name}"`]),
        `at ${atMs ?? 0} ms`,
        ...(effect === undefined ? [] : [`(effect ${effect})`]),
      ].join(' ')
      const message = realCode?.hooks.mask(error.message) ?? error.message
      error.message = `${where}: ${message}${line === undefined ? '' : ` (${line})`}`
    }
    throw error
  }
}
