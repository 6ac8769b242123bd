/** A simulated Node process: its clocks, timers and event loop. */

import { EPOCH_MS } from '../../engine/plan/epoch.ts'
import { stripVTControlCharacters } from 'node:util'
import { clock, mark, monotonic, note, receive, SimulationError, wordsOf } from '#sim'
import type {
  Effect,
  Machine,
  MachineAlarm,
  Mailbox,
  Memory,
  Origin,
  Process,
  Runtime,
  ServerLog,
  ServiceName,
} from '#sim'
import { POOL_CONNECTION } from '../../engine/endings/rules/work-ends.ts'
import { withoutTraps } from '../../user-code/traps/traps.ts'
import { CodeWaits } from './code-waits.ts'
import { connectToCollector, isCollector } from './collectors.ts'
import { Jobs } from './jobs.ts'
import type { Cancel, SocketEvent, Peer, Pipe } from './outside.ts'
import type { Frame, Realm, RealmProcess } from './realm.ts'
import { connect, joiningData } from './connect-socket.ts'
import { connectToServices } from './send-http.ts'
import type { Service } from './send-http.ts'
import {
  followCode,
  ownLinesNow,
  placeOfError,
  placeText,
  withHiddenFrames,
} from './source-line.ts'
import { connectToRest, isRestHost } from './upstash/connect-rest.ts'
import type { DescribeWait, JobCall } from './jobs.ts'

export { EPOCH_MS }
const TICK_MS = 1 / 8
/** Longest note from the output of a program, in characters. */
const NOTE_MAX = 200
/** Number of rounds of `setImmediate` before time advances, for programs that poll with it. */
const IMMEDIATES_MAX = 50

/** A function to run in a frame. */
export interface Task {
  readonly frame: Frame | undefined
  readonly run: () => void
}

interface Timer extends Task {
  readonly dueMs: number
  /** Set while a run is explained. */
  readonly logEnd: ReturnType<ServerLog['timer']> | undefined
}

/** The server to which a connection leads. */
export interface Destination {
  readonly service: ServiceName
  readonly server: number
  /** Whether the first bytes are in the protocol of this service, if that is not certain. Otherwise nothing is sent. */
  readonly accepts?: (bytes: Buffer) => boolean
}

/** What a process needs from its client. */
export interface ProcessEnvironment {
  /** Name of its machine. */
  readonly name: string
  readonly machine: Machine
  random(): number
  /** The file of the module; other file names are relative to its folder. */
  readonly module: string
  /** Whether a fact precedes each request, so that faults can begin there. */
  readonly statesRequests?: boolean | undefined
  /** Whether replies that arrive together are one event of their socket. */
  readonly joinsReplies?: boolean | undefined
  /** Whether an error in a background task is meant to end the process. */
  readonly endsProcessOnLoss?: boolean | undefined
  /** The service that answers HTTP requests to this host. */
  serviceOf(host: string): Service | undefined
  /** The server with this name, or undefined. */
  find(host: string, port: number): Destination | undefined
}

/** The first line: the rest is a stack. */
const firstLine = (text: string): string => text.split('\n', 1)[0] as string

/**
 * Runs code whose errors have stacks without lines, for all realms: the lines contain folders of the real machine and depend
 * on the version of Node, and programs print them. A limit of 0 is not enough, because libraries raise it.
 */
const withoutStacks = (body: () => void): void => {
  const { prepareStackTrace } = Error
  Error.prepareStackTrace = withHiddenFrames
  try {
    body()
  } finally {
    Error.prepareStackTrace = prepareStackTrace
  }
}

/** A connection that sends nothing unless its first bytes are accepted. */
const checked = (pipe: Pipe, accepts: (bytes: Buffer) => boolean): Pipe => {
  let isAccepted: boolean | undefined
  return {
    ...pipe,
    write(bytes) {
      isAccepted ??= accepts(bytes)
      if (isAccepted) pipe.write(bytes)
    },
  }
}

/** One run of a process, until it exits or crashes. */
export class NodeProcess implements RealmProcess, Runtime {
  readonly realm: Realm
  readonly environment: ProcessEnvironment
  readonly inbox: Mailbox<Task>
  readonly jobs: Jobs
  /** Only in a run that is explained. */
  readonly waits: CodeWaits | undefined
  /** Effects that its code has requested in this turn. */
  readonly asked: (() => Effect<void>)[] = []
  /** Tasks that run at the end of each turn, to look at the state of the program. */
  readonly watchers = new Set<Task>()
  private readonly alarm: MachineAlarm
  private ticks: Task[] = []
  private immediates: Task[] = []
  private readonly timers: Timer[] = []
  private readonly connections = new Set<Pipe>()
  private readonly mayBeIdle: () => void
  private wall = 0
  private steady = 0
  private isOver = false
  private isAbandoned = false
  /** The timer whose callback is running. */
  private firing: Timer | undefined
  /** Data of this process, which a restart loses. */
  private readonly own: Memory = new Map()
  private lineNow: ReturnType<typeof followCode> | undefined

  constructor(realm: Realm, environment: ProcessEnvironment, jobs = new Jobs()) {
    this.jobs = jobs
    this.realm = realm
    this.environment = environment
    const { machine } = environment
    this.waits = machine.serverLog && new CodeWaits(realm, machine.serverLog)
    this.inbox = machine.mailbox()
    const ring: Task = { frame: undefined, run: () => undefined }
    this.alarm = machine.alarm(() => this.inbox.put(ring))
    this.mayBeIdle = machine.runs(this)
  }

  /** For texts that are cut before they become events, after which a secret would not be recognised. */
  get mask(): (text: string) => string {
    return this.realm.modules.secrets.mask
  }

  /** Notes that a job may have to wait inside of its client library. */
  beginWait(frame: Frame, describe: DescribeWait): void {
    this.jobs.beginWait(frame, describe)
    const { serverLog } = this.environment.machine
    // Only a pool that counts its connections knows at once that it has none.
    const what = serverLog && describe()
    if (what !== undefined && what !== POOL_CONNECTION) serverLog?.queues(frame.origin, what)
  }

  get isIdle(): boolean {
    const { timers, connections, inbox } = this
    return this.isAbandoned || timers.length + connections.size + inbox.waiting === 0
  }

  terminate(isPid1: boolean, handled: () => void): void {
    this.inShutdown(() => this.realm.inside.terminate(isPid1, handled))
  }

  /** As in Node, listeners of `beforeExit` may give it something to do again. */
  runOut(why: string): void {
    const { inside } = this.realm
    this.inShutdown(() => {
      inside.announceEnd('beforeExit')
      this.setImmediate(() => {
        if (!this.isIdle) return
        inside.announceEnd('exit')
        this.exit(why)
      })
    })
  }

  private inShutdown(run: () => void): void {
    this.inbox.put({ frame: { origin: this.jobs.originOfSignal(this.environment.name) }, run })
  }

  hostname(): string {
    return this.environment.name
  }

  wallMs(): number {
    return EPOCH_MS + Math.floor(this.wall)
  }

  monotonicMs(): number {
    return this.steady
  }

  random(): number {
    return this.environment.random()
  }

  memory(): Memory {
    return this.own
  }

  print(text: string): void {
    if (this.isOver) return
    // An object that is printed over several lines becomes one note.
    const shown = this.mask(stripVTControlCharacters(text))
      .trimEnd()
      .replace(/\s*\n\s*/g, ' ')
    this.asked.push(() => note(shown.slice(0, NOTE_MAX)))
  }

  died(reason: unknown): void {
    const { realm, environment } = this
    const { frame } = realm.unhandled ?? this.firing ?? {}
    const inBackground =
      environment.endsProcessOnLoss !== true && frame !== undefined && this.isOfLock(frame)
    const { serverLog } = environment.machine
    if (inBackground && !this.isOver && serverLog !== undefined) {
      const place = placeOfError(reason, (file) => realm.modules.isLoaded(file))
      serverLog.uncaught({
        origin: frame.origin,
        isRejection: realm.unhandled !== undefined,
        madeAt: place && placeText(environment.module, place),
        startedAt: realm.unhandled?.line,
      })
    }
    this.exit(firstLine(this.mask(wordsOf(reason))), inBackground)
  }

  /** Whether the lock has started a task, and not its client library or the work. A process may also refuse to start without its servers. */
  private isOfLock(frame: Frame): boolean {
    if (frame.followsSocket === true) return false
    const { activity } = frame.origin
    return activity === 'opening' ? this.jobs.hasHolder : activity !== 'holding'
  }

  onSocketEvent(frame: Frame | undefined, run: () => void): void {
    this.inbox.put({ frame: frame && { ...frame, followsSocket: true }, run })
  }

  exit(why: string, inBackground = false): void {
    if (this.isOver) return
    this.isOver = true
    this.asked.push(() => this.environment.machine.exit(why, inBackground))
  }

  /** Stops its event loop, while its machine goes on. */
  abandon(): void {
    this.isAbandoned = true
  }

  /** Ends the run, because the code needs something that locksim does not simulate. */
  giveUp(why: string): void {
    this.asked.push(() => {
      throw new SimulationError(why)
    })
  }

  nextTick(run: () => void): void {
    this.ticks.push({ frame: this.realm.frame, run })
  }

  setImmediate(run: () => void): Cancel {
    const task = { frame: this.realm.frame, run }
    this.immediates.push(task)
    return () => {
      this.immediates = this.immediates.filter((other) => other !== task)
      // Its round may have begun already.
      task.run = () => undefined
    }
  }

  setTimeout(ms: number, run: () => void, frame = this.realm.frame): Cancel {
    const timer = { dueMs: this.steady + ms, frame, run, logEnd: this.logTimer(ms, frame) }
    const { timers } = this
    let at = timers.length
    while (at > 0 && (timers[at - 1] as Timer).dueMs > timer.dueMs) at--
    timers.splice(at, 0, timer)
    return () => {
      const place = timers.indexOf(timer)
      if (place >= 0) timers.splice(place, 1)[0]?.logEnd?.('cleared')
    }
  }

  private logTimer(ms: number, frame: Frame | undefined): Timer['logEnd'] {
    const { machine, module } = this.environment
    if (machine.serverLog === undefined || frame === undefined) return undefined
    const places = ownLinesNow((file) => this.realm.modules.isLoaded(file))
    const lines = places.map((place) => placeText(module, place))
    return lines.length === 0 ? undefined : machine.serverLog.timer(frame.origin, ms, lines)
  }

  connect(peer: Peer, host: string, port: number, onEvent: (event: SocketEvent) => void): Pipe {
    if (isCollector(host, port) && this.environment.serviceOf(host) === undefined)
      return connectToCollector(this, onEvent)
    const pipe = this.openPipe(peer, host, port, onEvent)
    // Node's agents and `fetch` do not let an idle connection keep the process alive.
    if (peer !== 'services') this.connections.add(pipe)
    const close = (): void => {
      this.connections.delete(pipe)
      pipe.close()
    }
    return { ...pipe, close }
  }

  private openPipe(
    peer: Peer,
    host: string,
    port: number,
    onEvent: (event: SocketEvent) => void,
  ): Pipe {
    if (peer === 'services') {
      const isRedis = isRestHost(host) && this.environment.serviceOf(host) === undefined
      return isRedis ? connectToRest(this, host, onEvent) : connectToServices(this, onEvent)
    }
    const found = this.environment.find(host, port)
    if (found !== undefined) {
      const receiver = this.environment.joinsReplies === true ? joiningData(this, onEvent) : onEvent
      const pipe = connect(this, found.service, found.server, [host, port], receiver)
      return found.accepts === undefined ? pipe : checked(pipe, found.accepts)
    }
    this.setImmediate(() => onEvent({ kind: 'error', code: 'ENOTFOUND' }))
    return { write: () => undefined, end: () => undefined, close: () => undefined }
  }

  /** Calls an async function on behalf of a client; `done` gets its result. */
  call(
    origin: Origin,
    method: (...given: readonly unknown[]) => unknown,
    given: readonly unknown[],
    done: (ok: boolean, value: unknown) => void,
  ): JobCall {
    const call = this.jobs.begin(origin)
    const run = (): void =>
      this.realm.inside.call(method, given, (ok, value) => {
        this.jobs.end(call)
        this.realm.callEnded(this, origin, ok)
        done(ok, value)
      })
    this.inbox.put({ frame: call.frame, run })
    return call
  }

  /** Whether a timer is set that this call has started. */
  hasTimerOf(call: JobCall): boolean {
    return this.timers.some(({ frame }) => frame?.origin === call.frame.origin)
  }

  /** The frame to which a request belongs that is sent now. */
  frameOfRequest(body?: unknown): Frame {
    return this.jobs.frameOfRequest(this.realm.frame as Frame, body)
  }

  /** States that a request is about to be sent, if its workload wants that. */
  announce(origin: Origin, to: string, textOf: () => string, source?: string): void {
    const { hold } = origin
    const { activity, modules } = this.realm
    const { statesRequests = false } = this.environment
    if (!statesRequests && !activity && !modules.survey) return
    const text = textOf()
    activity?.request(origin, text)
    modules.survey?.sent(text)
    if (statesRequests)
      this.asked.push(() => mark({ kind: 'job-asks', hold, to, text, ...(source && { source }) }))
  }

  /** The event loop, which runs as long as the process lives. */
  *run(): Process {
    const { asked, inbox, timers } = this
    for (;;) {
      const task = (yield* receive(inbox)) as Task
      if (this.isAbandoned) return
      this.wall = yield* clock()
      this.steady = yield* monotonic()
      withoutTraps(() =>
        this.realm.hasStacks ? this.turn(task) : withoutStacks(() => this.turn(task)),
      )
      for (let next = asked.shift(); next !== undefined; next = asked.shift()) yield* next()
      this.alarm.set(timers[0]?.dueMs ?? Infinity)
      this.mayBeIdle()
    }
  }

  /**
   * One turn of the event loop, as in libuv: first everything that has arrived, then immediates, then timers. It runs
   * without traps, because the code can only reach what the realm provides.
   */
  private turn(first: Task): void {
    const { inbox, timers } = this
    for (let task: Task | undefined = first; task !== undefined; task = inbox.take())
      this.runTask(task)
    this.runImmediates()
    while ((timers[0]?.dueMs ?? Infinity) < this.steady + TICK_MS) {
      const timer = timers.shift() as Timer
      timer.logEnd?.('fired')
      this.runTask(timer, timer)
    }
    this.runImmediates()
    for (const watcher of this.watchers) this.runTask(watcher)
  }

  private runImmediates(): void {
    for (let round = 0; this.immediates.length > 0; round++) {
      const due = this.immediates.splice(0)
      if (round < IMMEDIATES_MAX) for (const each of due) this.runTask(each)
      else for (const each of due) this.setTimeout(1, () => each.run(), each.frame)
    }
  }

  private runTask(task: Task, timer?: Timer): void {
    const { environment, realm } = this
    if (environment.machine.isTraced) this.lineNow ??= followCode(environment.module, this.runTask)
    realm.lineNow = this.lineNow
    this.waits?.runs()
    this.jobs.task = task.frame?.origin
    this.firing = timer
    realm.enter(this, task.frame, task.run)
    this.firing = undefined
    // As in Node: all ticks, then all promises, until nothing is left.
    do {
      while (this.ticks.length > 0) {
        for (const each of this.ticks.splice(0)) realm.enter(this, each.frame, each.run)
      }
      realm.drain(this)
      if (this.ticks.length === 0) realm.tellRejections(this)
    } while (this.ticks.length > 0)
  }
}
