/** An operation in one run: `setup`, the jobs of all clients, a quiet time, and `invariant`. */

import type { CallExport, JobResult, Operation } from '#algorithms'
import { mark, quantise, services, sleep } from '#sim'
import type { AnyFaultPlan, FactEvent, Node, Origin, Process } from '#sim'
import { given } from '../../plan/defaults.ts'
import { briefRequest } from '../../plan/job-words.ts'
import { INVARIANT_NODE, isClient, SETUP_NODE } from '../../plan/lock-setup.ts'
import { newClient } from '../run-context.ts'
import type { ClientProgress, RunContext, RunningWorkload } from '../run-context.ts'
import { leave, rest } from '../stopping.ts'
import { checkData, doubtFailure, resultOfReturned, VALUE_MAX } from './check-data.ts'
import type { Checked } from './check-data.ts'
import { redisViewOf, watchExpiringKeys } from './expiring-keys.ts'
import { INVARIANT_EVENTS_MAX, InvariantWatch } from './invariant-watch.ts'
import { lengthOfFault, shortMsOf } from './operation-times.ts'

/** Time for late messages, and for work that nobody has awaited. */
const QUIET_MS = 5_000
/** Time for the servers to notice that the clients are gone, and to roll back. */
const HANG_UP_MS = 500
/** Time for assertions that the invariant has not awaited, as in `rows.forEach(async …)`. They end its process. */
const UNAWAITED_MS = 200

const outsideJobs = (name: string): Origin => ({ client: name, hold: name, activity: 'opening' })

export class OperationRun implements RunningWorkload {
  readonly changed
  private readonly operation: Operation
  private readonly context: RunContext
  private readonly origins = new Map<Node, Origin>()
  private readonly results: JobResult[] = []
  private isCalm = true
  private isOver = false
  private isDeserted = false
  /** The end of `setup`, from which the plan counts the times of its clients. */
  private readyMs = 0
  /** When the last job has begun or ended, and every fault is over. */
  private busyUntilMs = 0
  private watch: InvariantWatch | undefined
  /** The result of the invariant's first call. */
  private checked: Checked | undefined

  constructor(operation: Operation, context: RunContext) {
    this.operation = operation
    this.context = context
    context.world.addServers(services.store, 1, {})
    this.changed = watchExpiringKeys(context.world)
  }

  begin(): void {
    const { world } = this.context
    const node = world.addNode(SETUP_NODE)
    world.start(node, 'client', this.prepare(node), outsideJobs(node.name))
  }

  saw(event: FactEvent): void {
    const { world, resolved } = this.context
    const { kind, atMs, node } = event
    if (kind === 'job-began' || kind === 'job-ended') this.stayUntil(atMs)
    if (kind === 'job-asks' && node === INVARIANT_NODE) this.watch?.see(event)
    if (kind === 'crashed' && isClient(node)) this.isCalm = false
    if (kind === 'crashed' && node === INVARIANT_NODE) this.after(0, () => this.failWith(event.why))
    if (kind !== 'fault-began') return
    const fault = resolved.plan.faults[event.fault] as AnyFaultPlan
    // A job waits as long behind a few others, so its error still means that it has failed.
    const isOrdinary =
      (fault.kind === 'stall' || fault.kind === 'lag') &&
      lengthOfFault(fault) <= shortMsOf(this.operation)
    this.isCalm &&= isOrdinary
    // The invariant would fail for a reason other than the data.
    if (this.isOver && !isClient(node)) world.kernel.halt()
    // TCP may send again as long after a cut as the cut has lasted.
    this.stayUntil(atMs + lengthOfFault(fault) * (fault.kind === 'partition' ? 2 : 1))
  }

  deserted(): void {
    this.isDeserted = true
    this.after(0, () => this.endWhenQuiet())
  }

  private stayUntil(atMs: number): void {
    this.busyUntilMs = Math.max(this.busyUntilMs, atMs)
  }

  private after(ms: number, fire: () => void): void {
    const { kernel } = this.context.world
    kernel.at(kernel.nowMs + quantise(Math.ceil(ms)), { fire }, 0, undefined)
  }

  private load(node: Node): Process<CallExport> {
    const { world, stream } = this.context
    const { name } = node
    const jitter = stream('jitter', name)
    this.origins.set(node, outsideJobs(name))
    return this.operation.load({
      name,
      machine: world.machineOf(node),
      origin: () => this.origins.get(node) as Origin,
      jitterMs: (maxMs) => jitter.pick(Math.floor(maxMs) + 1),
    })
  }

  private *prepare(node: Node): Process {
    const { world } = this.context
    const result = this.operation.hasSetup ? yield* (yield* this.load(node))('setup') : undefined
    const filled = world.servers.flatMap((one) => (redisViewOf(one)?.size() ? one.node.name : []))
    if (result?.hasReturned === false) {
      yield* mark({ kind: 'data-prepared', filled, why: result.text })
      return world.kernel.halt()
    }
    this.after(0, () => {
      if (result !== undefined) world.crash(node, false)
      world.state(node, { kind: 'data-prepared', filled })
      this.startClients()
    })
  }

  private startClients(): void {
    const { world, clients, resolved } = this.context
    this.readyMs = world.kernel.nowMs
    this.stayUntil(this.readyMs)
    for (const [index, node] of clients.entries()) {
      const client = newClient(node, index, resolved.plan)
      const start = () => world.start(node, 'client', this.runJobs(client), outsideJobs(node.name))
      world.onRestart(node, start)
      if (node.up) start()
    }
    this.after(0, () => this.endWhenQuiet())
  }

  /** Waits until the next job of a client may begin. */
  private *awaitTurn({ script, roundsDone, startMs }: ClientProgress): Process {
    const atMs = this.readyMs + Math.max(startMs, script?.[roundsDone]?.atMs ?? 0)
    const earlyMs = atMs - this.context.world.kernel.nowMs
    this.stayUntil(atMs)
    if (earlyMs > 0) yield* sleep(earlyMs)
  }

  /** A client from the start of its process. A job that a crash cuts off counts as a round. */
  private *runJobs(client: ClientProgress): Process {
    if (this.isOver) return
    const { node, script } = client
    const { plan } = this.context.resolved
    const rounds = script?.length ?? plan.rounds
    yield* this.awaitTurn(client)
    const call = yield* this.load(node)
    while (client.roundsDone < rounds && !node.isStopping) {
      node.isWorking = true
      yield* this.runJob(client, call)
      if (client.roundsDone >= rounds) break
      rest(node)
      this.stayUntil(this.context.world.kernel.nowMs + plan.workload.thinkMs)
      yield* sleep(plan.workload.thinkMs)
      yield* this.awaitTurn(client)
    }
    yield* leave(node, client.roundsDone >= rounds)
  }

  private *runJob(client: ClientProgress, call: CallExport): Process {
    const { results } = this
    const n = results.length + 1
    const hold = `${client.name}#${++client.roundsDone}`
    const origin: Origin = { client: client.name, hold, activity: 'holding' }
    results.push({ n, outcome: 'unknown' })
    this.origins.set(client.node, origin)
    yield* mark({ kind: 'job-began', hold, n }, origin)
    const { hasReturned, text } = yield* call('job', n)
    // After a fault an error proves nothing: the reply to COMMIT may have been lost.
    const outcome = hasReturned ? 'ok' : this.isCalm ? 'failed' : 'unknown'
    results[n - 1] = hasReturned ? resultOfReturned(n, text) : { n, outcome, error: text }
    const errors = this.context.replies?.errorsOf(hold, hasReturned ? undefined : text)
    yield* mark({ kind: 'job-ended', hold, n, outcome, text: text.slice(0, VALUE_MAX), ...errors })
  }

  /** Ends the clients when all are done or none gets on, so that nothing changes while the invariant reads. */
  private endWhenQuiet(): void {
    if (this.isOver) return
    const { world, clients, resolved } = this.context
    const { progressWithinMs } = resolved.plan
    const quietMs = this.isDeserted ? QUIET_MS : progressWithinMs
    const leftMs = this.busyUntilMs + quietMs - world.kernel.nowMs
    if (leftMs > 0) return this.after(leftMs, () => this.endWhenQuiet())
    this.isOver = true
    const node = world.addNode(INVARIANT_NODE)
    world.state(node, { kind: 'jobs-over' })
    for (const client of clients) world.crash(client, false)
    const watch = (this.watch = new InvariantWatch(world))
    // The limits of the plan are for the jobs. The watch gives up before the kernel does.
    world.kernel.prolong(2 * INVARIANT_EVENTS_MAX)
    world.start(node, 'client', this.check(node, watch), outsideJobs(node.name))
    this.awaitInvariant(node, watch)
  }

  private awaitInvariant(node: Node, watch: InvariantWatch): void {
    const { world } = this.context
    const [ms, { last }] = [watch.nextLookMs(), watch]
    if (ms > 0) return this.after(ms, () => this.awaitInvariant(node, watch))
    const source = last?.source ?? this.operation.lineOfInvariant()
    const where = given({ source, request: last && briefRequest(last.text) })
    world.state(
      node,
      this.checked ?? { kind: 'invariant-unended', waitedMs: watch.waitedMs(), ...where },
    )
    world.kernel.halt()
  }

  private failWith(why = 'it ended its process'): void {
    const { world } = this.context
    world.state(world.node(INVARIANT_NODE), { kind: 'data-checked', why })
    world.kernel.halt()
  }

  private *check(node: Node, watch: InvariantWatch): Process {
    const { world } = this.context
    yield* sleep(HANG_UP_MS)
    const canRead = world.servers.every(
      (one) => one.node.up || one.index !== world.leaderOf(one.service.name, node.name),
    )
    if (canRead) {
      const call = yield* this.load(node)
      const { results, operation } = this
      let checked = (this.checked = yield* checkData(call, results, watch))
      if (checked.why === undefined) yield* sleep(UNAWAITED_MS)
      else checked = yield* doubtFailure(checked, call, results, watch, operation.observed)
      yield* mark(checked)
    }
    world.kernel.halt()
  }
}
