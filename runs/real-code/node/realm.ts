/** The realm: one context per thread in which the code of simulated processes runs, with promises that locksim drains. */

// Promises are drained synchronously, so that `run()` and its callers stay synchronous. That covers
// only those of the context: a built-in function that returns a promise must be created inside it.

import { createRequire } from 'node:module'
import { join } from 'node:path'
import { createContext, Script } from 'node:vm'
import { instantIn, timeZoneNamed } from '#sim'
import type { Caller, Origin } from '#sim'
import '../../../sim/wire/redis-wire.ts'
import '../../../sim/wire/sql-wire.ts'
import { PACKAGE_FOLDER } from '../../files/version.ts'
import { watchPromises } from '../../user-code/traps/traps.ts'
import { CallRecorder } from './call-recorder.ts'
import type { CodeWaits } from './code-waits.ts'
import { ActivityLog } from './activity-log.ts'
import type { KeptModules } from './loader/kept-modules.ts'
import type { DescribeWait, Jobs } from './jobs.ts'
import { Links } from './links.ts'
import { Modules } from './loader/modules.ts'
import { OwnGlobals } from './own-globals.ts'
import type { Owner } from './own-globals.ts'
import type {
  AsJob,
  AsyncContext,
  HostFunctions,
  HttpRequest,
  Inside,
  InsideModule,
  Outside,
} from './outside.ts'
import { Patcher } from './patches/library-patch.ts'
import type { ClientLibraries } from './patches/library-patch.ts'
import { fullPool } from './patches/postgres-attribution.ts'
import { Promises } from './promises.ts'
import type { PromiseSource } from './promises.ts'
import { Refusals } from './refusals.ts'
import { packagesOnStack } from './source-line.ts'
import type { SourceLine } from './source-line.ts'

/** The client for which code runs. Timers and promises continue in the frame in which they were created. */
export interface Frame extends AsyncContext {
  readonly origin: Origin
  /** The line of the user's code that last called a library. Known only while a full trace is recorded. */
  readonly line?: string | undefined
  /** Set for what a client library does by itself after an event of its socket. */
  readonly followsSocket?: true
}

/** A frame with the values of `AsyncLocalStorage` of another one. */
export const withStores = (frame: Frame, { stores }: AsyncContext): Frame =>
  frame.stores === stores ? frame : { ...frame, stores }

/** A simulated process in the realm. */
export interface RealmProcess extends Outside, Owner {
  readonly jobs?: Jobs
  readonly waits?: CodeWaits | undefined
  beginWait?(frame: Frame, describe: DescribeWait): void
}

/** The path of the bundle of a file in `builtins/`. */
const builtinsFile = (name: string): string =>
  join(PACKAGE_FOLDER, `dist/bundle/builtins/${name}.cjs`)

/** Globals of the language that modules use often. */
const LANGUAGE = (
  'Object Array String Number Boolean Symbol BigInt Function Error TypeError RangeError Promise Map Set WeakMap WeakSet ' +
  'Math JSON RegExp Reflect Proxy parseInt'
).split(' ')
/** The same with the globals of Node. */
const GLOBALS = [
  ...LANGUAGE,
  ...'Date Buffer Uint8Array setTimeout clearTimeout setInterval clearInterval'.split(' '),
  ...'setImmediate clearImmediate queueMicrotask process console'.split(' '),
]

/** Enough to get out of a library for assertions. */
const ERROR_FRAMES = 12

const require = createRequire(import.meta.url)

/** Runs all simulated processes of a thread, one at a time. A turn ends when the process has nothing left to do. */
export class Realm {
  readonly inside: Inside
  readonly modules: Modules
  readonly patches: Patcher
  readonly refusals: Refusals
  /** Whether code has ended a run by using a backend that is not simulated. */
  usedOtherBackend = false
  /** Whether errors have lines, to explain why a module does not load. */
  hasStacks = false
  private readonly own: OwnGlobals
  private readonly errors: ErrorConstructor
  frame: Frame | undefined
  caller: Caller | undefined
  /** Where the promise was made whose rejection is being reported to the program. */
  unhandled: PromiseSource | undefined
  private running: RealmProcess | undefined
  /** Finds the current line of the user's code, if a trace needs it. */
  lineNow: (() => SourceLine | undefined) | undefined
  private readonly context = createContext({}, { microtaskMode: 'afterEvaluate' })
  private readonly nothing = new Script('0')
  /** Only for a run that may be compared with another. */
  activity: ActivityLog | undefined
  /** How many timers, connections and outputs processes have asked for. */
  private effects = 0
  private readonly calls = new CallRecorder()
  private readonly promises = new Promises()
  /** The frame that got a line in the running task, and the frame before that. */
  private lined: { readonly inner: Frame; readonly outer: Frame } | undefined

  constructor(libraries: readonly ClientLibraries[]) {
    this.patches = new Patcher(libraries)
    const currentProcess = (): RealmProcess => {
      if (this.running === undefined) throw new Error('no simulated process is running')
      return this.running
    }
    const affectedProcess = (): RealmProcess => {
      this.effects++
      return currentProcess()
    }
    const sending = (data: Buffer | HttpRequest, owner?: object): void =>
      this.activity?.send(data, owner === this.running)
    const random = (): number => currentProcess().random()
    let draws = true
    const links = new Links()
    // Globals are created once, but processes for each run, so calls go to the running process.
    const outside: Outside = {
      hostname: () => currentProcess().hostname(),
      wallMs: () => currentProcess().wallMs(),
      monotonicMs: () => currentProcess().monotonicMs(),
      random: () => (draws ? this.calls.make(random) : 0),
      nextTick: (task) => currentProcess().nextTick(task),
      setTimeout: (ms, task) => {
        this.activity?.timer(this.frame?.origin, ms)
        return links.cancel(affectedProcess().setTimeout(ms, task))
      },
      setImmediate: (task) => links.cancel(affectedProcess().setImmediate(task)),
      connect: (peer, host, port, onEvent) =>
        links.pipe(affectedProcess().connect(peer, host, port, onEvent), currentProcess(), sending),
      print: (text) => affectedProcess().print(text),
      memory: () => currentProcess().memory(),
      exit: (why) => currentProcess().exit(why),
      died: (error) => currentProcess().died(error),
    }
    const global = new Script('globalThis').runInContext(this.context) as object
    this.errors = (global as typeof globalThis).Error
    const language = new Map(LANGUAGE.map((name) => [name, Reflect.get(global, name) as unknown]))
    const builtin = (id: string): unknown => {
      const found = this.inside.builtin(id)
      this.own.watch(found)
      return found
    }
    const alone = <Result>(body: () => Result): Result =>
      this.alone(() => {
        this.own.forwardEnvironment()
        return body()
      })
    const shared = {
      context: this.context,
      libraries,
      builtin,
      inside: () => this.inside,
      alone,
      withoutDraws: (body: () => void) => {
        draws = false
        try {
          body()
        } finally {
          draws = true
        }
      },
      recorded: (call: () => unknown) => this.calls.make(call),
      forwarded: (value: unknown) => this.own.forwarded(value),
      memory: () => currentProcess().memory(),
    }
    const inner = new Modules({
      ...shared,
      globals: LANGUAGE,
      valueOfGlobal: (name) => language.get(name),
      isBuiltIn: true,
      beforeUse: () => undefined,
      evaluated: () => undefined,
      loaded: () => undefined,
    }).loader()
    this.modules = new Modules({
      ...shared,
      globals: GLOBALS,
      valueOfGlobal: (name) => this.own.valueNamed(name),
      beforeUse: (exports) => this.own.watchLibrary(exports),
      evaluated: (file, module) => this.patches.apply(file, module, this),
      loaded: (file) => this.own.loaded(file),
      forgotten: (file) => this.own.forget(file),
    })
    this.refusals = new Refusals(this)
    const parts = new Map<string, object>()
    /** Loaded on first use. */
    const partNamed = (name: string): object => {
      const known = parts.get(name)
      if (known !== undefined) return known
      const part = this.alone(() => {
        const made = inner.load(builtinsFile(name))
        this.own.adopt()
        return made
      }, BUILTINS_PROCESS)
      parts.set(name, part)
      return part
    }
    // Node creates it on first use, and since version 22 crashes if this happens in the realm.
    Reflect.get(globalThis, 'DOMException')
    const host: HostFunctions = {
      builtin: (name) => require(`node:${name}`) as never,
      part: (name) => partNamed(name) as Record<string, unknown>,
      refuse: (name, refusal) => this.refusals.call(name, refusal),
      refusePackage: (file, problem) => this.refusals.package(file, problem),
      waitForPool: (size, isWaiting) =>
        this.beginWait(() => (isWaiting() ? fullPool(size) : undefined)),
      isOfProject: (path) => this.modules.isOfProject(path),
      usePath: (path, use) => this.modules.onUse?.(path, use),
      readEnvFile: (file) => this.modules.secrets.addEnvFile(file),
      context: () => this.frame ?? {},
      enter: (context) => {
        this.frame = context as Frame
      },
      follow: (isOnce) => this.follow(isOnce),
      isLoaded: (file) => this.modules.isLoaded(file),
      callers: () => packagesOnStack((file) => this.modules.isLoaded(file)),
      view: () => this.modules.view,
      timeZoneNamed,
      instantIn,
      global: globalThis,
      version: process.version,
      versions: process.versions,
      globalNamed: (name) => Reflect.get(globalThis, name) as unknown,
    }
    Reflect.set(this.context, 'locksim', { outside, host })
    this.inside = (inner.load(builtinsFile('index')) as InsideModule).inside
    this.own = new OwnGlobals(global, this.context, () => ({ ...this.inside.makeGlobals() }))
    watchPromises({
      isOurs: () => this.running !== undefined,
      made: (promise, of) => this.made(promise, of),
      resumed: (promise) => {
        this.lined = undefined
        this.running?.waits?.runs(promise)
        const frame = (this.frame = this.promises.resume(promise))
        if (frame !== undefined) this.running?.jobs?.resumed(frame)
      },
      settled: (promise) => {
        this.promises.settle(promise)
        this.running?.waits?.settles(promise)
      },
      runEnded: () => {
        links.cut()
        this.own.runEnded()
      },
    })
  }

  /** Runs code of a process. Its promises wait for `drain`. */
  enter(running: RealmProcess, frame: Frame | undefined, task: () => void): void {
    this.running = running
    this.frame = frame
    this.lined = undefined
    this.own.enter(running)
    try {
      task()
    } catch (error) {
      this.inside.uncaught(error)
    }
    this.running = undefined
  }

  /** Runs the promises of a process until none has anything left to do. */
  drain(running: RealmProcess): void {
    if (!this.promises.needDrain) return
    this.running = running
    this.nothing.runInContext(this.context)
    this.promises.needDrain = false
    this.running = undefined
  }

  /** Runs the pending promises of a process that is given up, and ignores their errors, so that no other process gets them. */
  discard(promises: readonly Promise<unknown>[]): void {
    this.nothing.runInContext(this.context)
    const ignore = this.inside.callback(() => undefined)
    for (const promise of promises.slice()) {
      // A subclass may start its work in `then`.
      if (promise.constructor.name === 'Promise') void promise.then(ignore, ignore)
    }
    this.nothing.runInContext(this.context)
    this.promises.forgetSettled()
  }

  /** Returns a function that calls a listener for the job that is adding it now, or undefined if no job is. */
  follow(isOnce: boolean): AsJob | undefined {
    const { frame: adder, running } = this
    const jobs = running?.jobs
    if (jobs === undefined || adder === undefined || adder.origin.activity === 'opening') {
      return undefined
    }
    return (call) => {
      const emitter = this.frame
      if (emitter === undefined || this.running !== running) return call()
      if (!jobs.runsForAdder(adder.origin, emitter.origin, isOnce)) return call()
      this.frame = withStores(adder, emitter)
      try {
        return call()
      } finally {
        // What a listener sets with `enterWith` stays set for the emitter.
        this.frame = withStores(emitter, this.frame ?? emitter)
      }
    }
  }

  get buffered(): Jobs['buffered'] | undefined {
    return this.running?.jobs?.buffered
  }

  /** Records what the running process has patched, so that no other process sees it. */
  notePatches(): void {
    this.own.note()
  }

  /** A number that changes when the running process gets a timer, a connection, a listener or a variable, or prints. */
  sideEffects(): number {
    const process = this.own.valueNamed('process') as NodeJS.Process
    const listeners = process.eventNames().map((name) => process.listenerCount(name))
    return listeners.reduce(
      (sum, count) => sum + count,
      this.effects + Object.keys(process.env).length,
    )
  }

  /** Runs code, and returns a function that draws as many random numbers in another process, and changes its globals alike. */
  recordEffects(body: () => void): () => void {
    return this.calls.record(() => this.own.recordChanges(body))
  }

  /** Makes a run that may be compared with another, with these kept modules or with none. */
  watchRun(kept: KeptModules | undefined, run: () => void): ActivityLog {
    const { modules, own } = this
    const activity = (this.activity = new ActivityLog())
    modules.kept = kept
    own.searchesOnlyBetweenRuns = kept !== undefined && !own.hasStrayed
    try {
      run()
      // The start of a process makes the search.
      if (own.searchesOnlyBetweenRuns) activity.isSuspect ||= this.alone(() => own.hasStrayed)
      return activity
    } finally {
      this.activity = modules.kept = undefined
      own.searchesOnlyBetweenRuns = false
    }
  }

  /** Notes that a call of a process has ended. Through a kept package, another process may have continued it. */
  callEnded(caller: RealmProcess, origin: Origin, ok: boolean): void {
    if (this.activity === undefined) return
    this.activity.step(origin, ok ? 'returned' : 'threw')
    this.activity.isSuspect ||= caller !== this.running
  }

  /** From now on, the errors of the running process know where they were made. Their stacks still show no lines. */
  keepFrames(): void {
    this.errors.stackTraceLimit = ERROR_FRAMES
  }

  /** Notes that the running job begins to wait. */
  beginWait(describe: DescribeWait): void {
    if (this.frame !== undefined) this.running?.beginWait?.(this.frame, describe)
  }

  /** Evaluates code for all processes, independently of the running one. */
  alone<Result>(body: () => Result, by: RealmProcess = { ...NULL_PROCESS }): Result {
    const { running, frame, effects } = this
    // The running process may be loading a module that patches the language.
    if (running !== undefined) this.own.note()
    this.running = by
    this.own.enter(by)
    try {
      return this.calls.without(body)
    } finally {
      if (running !== undefined) this.own.enter(running)
      this.running = running
      this.frame = frame
      this.effects = effects
    }
  }

  /** Reports unhandled rejections to a process, and earlier ones that it has handled by now. */
  tellRejections(running: RealmProcess): void {
    this.tellUnhandled(running)
    for (const promise of this.promises.takeHandledLate()) {
      running.nextTick(() => this.inside.handledLate(promise))
    }
  }

  private tellUnhandled(running: RealmProcess): void {
    const lost = this.promises.takeUnhandled()
    if (lost.length === 0) return
    this.running = running
    const { lineNow } = this
    // These promises are locksim's own, so no stack is taken for them.
    this.lineNow = undefined
    this.inside.rejected(lost, (promise) => {
      this.unhandled = this.promises.report(promise)
    })
    this.lineNow = lineNow
    this.drain(running)
    this.unhandled = undefined
    this.promises.forgetSettled()
  }

  /** Each promise keeps its own line, because requests may run in parallel, or begin only when they are awaited. */
  private noteLine(): string | undefined {
    const { frame } = this
    if (frame === undefined) return undefined
    const line = this.lineNow?.()?.text
    // When a callback of the user has returned, its library goes on with the line that called it.
    const outer = this.lined?.inner === frame ? this.lined.outer : frame
    this.frame = line === undefined ? outer : { ...outer, line }
    this.lined = { inner: this.frame, outer }
    return line
  }

  private made(promise: Promise<unknown>, parent: Promise<unknown> | undefined): void {
    const line = this.lineNow === undefined ? undefined : this.noteLine()
    this.promises.made(promise, this.frame, line)
    if (parent !== undefined && this.promises.follow(promise, parent))
      this.running?.waits?.awaits(promise)
  }
}

/** A process without time and connections. */
export const NULL_PROCESS: RealmProcess = {
  hostname: () => 'localhost',
  died: () => undefined,
  wallMs: () => 0,
  monotonicMs: () => 0,
  random: () => 0,
  nextTick: () => undefined,
  setTimeout: () => () => undefined,
  setImmediate: () => () => undefined,
  connect: () => ({ write: () => undefined, end: () => undefined, close: () => undefined }),
  print: () => undefined,
  memory: () => new Map(),
  exit: () => undefined,
}

/** The same, for loading Node's own modules. */
const BUILTINS_PROCESS: RealmProcess = { ...NULL_PROCESS }
