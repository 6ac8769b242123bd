/** The interface between the code in a simulated process and the simulation. Only numbers, strings, buffers and functions cross it. */

import type * as Assert from 'node:assert'
import type * as Crypto from 'node:crypto'
import type * as Events from 'node:events'
import type * as Fs from 'node:fs'
import type * as Http from 'node:http'
import type * as Net from 'node:net'
import type * as Os from 'node:os'
import type * as Path from 'node:path'
import type * as Url from 'node:url'
import type * as Util from 'node:util'
import type * as V8 from 'node:v8'
import type { instantIn, timeZoneNamed } from '#sim'

/** Cancels what was started, such as a timer. */
export type Cancel = () => void

/** An event of a connection for its socket. */
export type SocketEvent =
  | { readonly kind: 'connect' | 'end' }
  | { readonly kind: 'data'; readonly bytes: Buffer }
  | { readonly kind: 'response'; readonly response: HttpResponse }
  /** `code` as in Node, e.g. `ECONNRESET`. */
  | { readonly kind: 'error'; readonly code: string }

/** The peer of a connection: a server of a backend, or the HTTP services of the user's module. */
export type Peer = 'backend' | 'services'

/** A connection as its socket sees it. */
export interface Pipe {
  write(bytes: Buffer): void
  /** Sends an HTTP request as soon as the connection is open. Only connections to services have it. */
  readonly request?: ((request: HttpRequest) => void) | undefined
  /** Turns TCP keepalive of the open connection on or off. Only connections to the servers of a lock have it. */
  keepAlive?(isOn: boolean, idleSeconds: number): void
  /** Ends the writing side: the server replies to what it has received, and then closes the connection. */
  end(): void
  close(): void
}

export interface HttpRequest {
  readonly method: string
  readonly host: string
  /** With the query, e.g. `/charges?limit=1`. */
  readonly path: string
  /** Names in small letters. */
  readonly headers: Readonly<Record<string, string | readonly string[]>>
  readonly body: Buffer
}

export interface HttpResponse {
  readonly status: number
  /** Names in small letters. */
  readonly headers: Readonly<Record<string, string | readonly string[]>>
  readonly body: Buffer
}

/** The simulated process whose code is running. */
export interface Outside {
  /** Name of its machine, e.g. `client-1`. */
  hostname(): string
  /** The date, in whole ms since 1970. */
  wallMs(): number
  monotonicMs(): number
  /** A number in [0, 1). */
  random(): number
  /** Runs the task right after the current one, as `process.nextTick` does. */
  nextTick(task: () => void): void
  /** Runs the task once, `ms` from now. */
  setTimeout(ms: number, task: () => void): Cancel
  /** Runs the task after everything that follows from the current one, as `setImmediate` does. */
  setImmediate(task: () => void): Cancel
  connect(peer: Peer, host: string, port: number, onEvent: (event: SocketEvent) => void): Pipe
  print(text: string): void
  /** Data of this process, by the symbol of the module that stores it. */
  memory(): Map<symbol, unknown>
  /** Ends the process. */
  exit(why: string): void
  /** Ends the process because of an error that it does not handle. */
  died(error: unknown): void
}

/** Values that follow code through its promises, timers and sockets. */
export interface AsyncContext {
  /** Values of `AsyncLocalStorage`, by storage. */
  readonly stores?: ReadonlyMap<object, unknown> | undefined
}

/** Calls a listener or callback for the job that added it. The values of `AsyncLocalStorage` stay those of the caller. */
export type AsJob = <Result>(call: () => Result) => Result

/** Why a call is refused. Completes "called x(), which …; use …". */
export interface Refusal {
  readonly because: string
  readonly instead: string
}

/** Modules of Node that the code in the realm uses itself. */
interface Builtins {
  readonly assert: typeof Assert
  readonly crypto: typeof Crypto
  readonly events: typeof Events
  readonly fs: typeof Fs
  readonly http: typeof Http
  readonly net: typeof Net
  readonly os: typeof Os
  readonly path: typeof Path
  readonly url: typeof Url
  readonly util: typeof Util
  readonly v8: typeof V8
}

/** The paths that a program sees: its project is in the same folder on every machine. */
interface View {
  readonly folder: string
  /** The path that the program sees for a real one. */
  shown(path: string): string
  /** The real path for one that the program uses. */
  real(path: string): string
  /** Replaces the real paths in a text. */
  shownIn(text: string): string
  /** The same for an error. */
  shownError(error: unknown): unknown
}

/** What a program wants of a path. `variables` is a `.env` file that it gets as empty; `tree` lists all folders below, too. */
export type FileUse = 'existence' | 'content' | 'entries' | 'tree' | 'variables'

/** Functions of the host for all processes. */
export interface HostFunctions {
  /** An unmodified module of Node. */
  builtin<Name extends string>(name: Name): Name extends keyof Builtins ? Builtins[Name] : object
  /** The exports of a file in `builtins/`, loaded on first use. */
  part(file: string): Readonly<Record<string, unknown>>
  /** Ends the run with an error that names the call, even if the program catches it. */
  refuse(name: string, refusal: Refusal): never
  /** The same for the package with this real file. `problem` completes "the package x …". */
  refusePackage(file: string, problem: string): never
  /** Notes that the running job begins to wait at a pool, all of whose connections are in use. */
  waitForPool(size: number, isWaiting: () => boolean): void
  /** Whether a file belongs to the project or to a loaded package. If so, it is recorded as read. */
  isOfProject(file: string): boolean
  /** Notes that the running program uses a path of the project, whether it exists or not. */
  usePath(path: string, use: FileUse): void
  /** Notes that the running program has read this file of variables, whose values must be masked. */
  readEnvFile(file: string): void
  /** Whether a file is a module of a program. */
  isLoaded(file: string): boolean
  /** The packages on the stack, the innermost first. */
  callers(): readonly string[]
  /** How the running program sees the files of its project. */
  view(): View
  context(): AsyncContext
  enter(context: AsyncContext): void
  /** For a listener that is added now; undefined if no job adds it. `isOnce`: whether it is called only once. */
  follow(isOnce: boolean): AsJob | undefined
  readonly timeZoneNamed: typeof timeZoneNamed
  readonly instantIn: typeof instantIn
  readonly global: typeof globalThis
  /** A global of the host. Some are created on first use, which must happen in the host. */
  globalNamed(name: string): unknown
  readonly version: string
  readonly versions: Readonly<Record<string, string | undefined>>
}

/** The functions of the code in the realm that the simulation calls. */
export interface Inside {
  /** A module of Node for a simulated process. */
  builtin(id: string): unknown
  /** What replaces a package that exports logs or traces; undefined for any other. */
  exporter(id: string): unknown
  /** Sets the environment that the module of the running process states. */
  setEnv(variables: object): void
  /** A stub for the module with this name. */
  readonly stub: (key: string) => unknown
  /** Calls a function that may be async; `done` gets its result, or what it threw. */
  call(
    method: (...given: readonly unknown[]) => unknown,
    given: readonly unknown[],
    done: (ok: boolean, value: unknown) => void,
  ): void
  /** A promise of the realm; `start` gets the functions that settle it. */
  promise(
    start: (resolve: (value?: unknown) => void, reject: (error: unknown) => void) => void,
  ): Promise<unknown>
  /** A value with the prototypes of the realm, which `assert.deepStrictEqual` compares. */
  parse(json: string): unknown
  /** An error of the realm. */
  error(message: string): Error
  /** A function of the realm that calls ours. Ours, as the handler of a promise, would run late. */
  callback<Result>(ours: (...given: unknown[]) => Result): (...given: unknown[]) => Result
  /** Creates the globals that each process has separately. */
  makeGlobals(): Readonly<Record<string, unknown>>
  /** Reports an uncaught error to the program. Its process ends if it has no handler. */
  uncaught(error: unknown): void
  /** The same for those of the promises that are rejected. `found` gets each of them. */
  rejected(promises: readonly Promise<unknown>[], found: (promise: Promise<unknown>) => void): void
  /** Reports that such a promise has got a handler after all. */
  handledLate(promise: Promise<unknown>): void
  /** Delivers SIGTERM to the running process. `handled` is called before its handlers, if it has any. */
  terminate(isPid1: boolean, handled: () => void): void
  /** Emits an event of a process that has nothing left to do. */
  announceEnd(event: 'beforeExit' | 'exit'): void
}

/** The exports of `builtins/index.ts`. */
export interface InsideModule {
  readonly inside: Inside
}
