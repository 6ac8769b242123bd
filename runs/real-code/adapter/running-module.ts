/** The module of real code in a simulated process: starts it, and calls its functions. */

import type { AnyLock, Client, Grant } from '#algorithms'
import { receive, spawn } from '#sim'
import type { Machine, Mailbox, Process } from '#sim'
import type { Jobs } from '../node/jobs.ts'
import type { Loader } from '../node/loader/modules.ts'
import { EPOCH_MS, NodeProcess } from '../node/node-process.ts'
import type { Service } from '../node/send-http.ts'
import type { ServerFinder } from './backends/endpoints.ts'
import type { BackendService } from './backends/backend.ts'
import { namedExports } from './module-exports.ts'
import type { RealLock } from './real-lock.ts'
import type { Frame } from '../node/realm.ts'

type Callable = (...given: readonly unknown[]) => unknown

type Exports = Readonly<Partial<Record<string, Callable>>> & {
  readonly services?: Readonly<Record<string, Service>>
}

/** A process in which the module runs, for all clients in it. */
export interface Program {
  readonly nodeProcess: NodeProcess
  exports: Exports
  /** The clients that wait for its top-level `await`, as long as that lasts. */
  waiting?: Mailbox<true>[] | undefined
}

/** Follows how a process loads a module with top-level `await`, after which it ends. */
export interface LoadWatch {
  begin(loader: Loader): void
  end(result: CallResult): void
}

/** The module to run, and its servers. */
export interface ProgramSource extends Pick<
  RealLock,
  'file' | 'exportName' | 'realm' | 'endsProcessOnLoss'
> {
  readonly find: ServerFinder
  readonly watch?: LoadWatch
  readonly statesRequests?: boolean
}

/** The services of real code, as a type. A run has only those that the code uses. */
export type RealNeeds = Readonly<Record<BackendService, number>>

/** A client of real code. */
export type RealClient<Session = undefined> = Client<RealNeeds, Session>

/** The same before it has a session. */
export type StartingClient = Omit<RealClient, 'session'>

/** What a process needs of its client. */
type ProcessOwner = Pick<StartingClient, 'name' | 'machine' | 'origin' | 'jitterMs' | 'job'>

/** A client whose program runs. */
export type ProgramClient = RealClient<{ readonly program: Program }>

/** A grant, with what the code made of it. */
export interface RealGrant extends Grant {
  readonly value: unknown
  /** If the code has called the work: the arguments, and the values of `AsyncLocalStorage`. */
  readonly called?: { readonly given: readonly unknown[]; readonly stores: Frame['stores'] }
  /** What the work has returned or thrown. */
  outcome?: CallResult
}

/** The message of an error without its class name. */
export const messageOf = (error: unknown): string =>
  String((error as Error | undefined)?.message ?? error).split('\n', 1)[0] as string

/** Gets token and validity from the module, right after the grant. */
export const grantOf = ({ token, validUntil }: Exports, value: unknown): RealGrant => ({
  ...(token === undefined ? {} : { token: Number(token(value)) }),
  ...(validUntil === undefined ? {} : { validUntilMs: Number(validUntil(value)) - EPOCH_MS }),
  value,
})

/** Loads a module with top-level `await`. As in Node, an error is an uncaught exception. */
const loadAwaiting = (
  program: Program,
  { file, exportName, realm, watch }: ProgramSource,
): void => {
  const { nodeProcess } = program
  const loader = realm.modules.loader()
  const patches = { frame: realm.frame, run: () => realm.notePatches() }
  nodeProcess.watchers.add(patches)
  watch?.begin(loader)
  let exports = {}
  const load = (): unknown => {
    exports = loader.load(file)
    return loader.evaluations()?.endOf(exports)
  }
  realm.inside.call(load, [], (ok, error) => {
    nodeProcess.watchers.delete(patches)
    patches.run()
    if (watch !== undefined) {
      watch.end({ ok, value: ok ? exports : error })
      nodeProcess.exit('it was only loaded')
    } else if (ok) {
      program.exports = namedExports(exports, exportName) as Exports
      for (const client of program.waiting ?? []) client.put(true)
      program.waiting = undefined
    } else realm.inside.uncaught(error)
  })
}

function* whenLoaded({ machine }: ProcessOwner, program: Program): Process<Program> {
  if (program.waiting === undefined) return program
  const loaded = machine.mailbox<true>()
  program.waiting.push(loaded)
  yield* receive(loaded)
  return program
}

/** Starts a process, which loads the module. */
export function* startProgram(
  me: ProcessOwner,
  source: ProgramSource,
  jobs?: Jobs,
): Process<Program> {
  const { file, exportName, find, realm } = source
  const { machine } = me
  const nodeProcess = new NodeProcess(
    realm,
    {
      name: me.name,
      machine,
      random: () => me.jitterMs(2 ** 32 - 2) / (2 ** 32 - 1),
      find: (host, port) => find(machine, host, port),
      module: file,
      joinsReplies: me.job?.joinsReplies,
      statesRequests: source.statesRequests,
      endsProcessOnLoss: source.endsProcessOnLoss,
      serviceOf: (host) => program.exports.services?.[host],
    },
    jobs,
  )
  const program: Program = { nodeProcess, exports: {} }
  if (realm.modules.awaiting.has(file)) program.waiting = []
  machine.memory.set(PROGRAM, program)
  yield* spawn('event loop', nodeProcess.run())
  // Calls of the clients are queued after it.
  nodeProcess.inbox.put({
    frame: { origin: me.origin() },
    run: () => {
      if (machine.serverLog !== undefined) realm.keepFrames()
      if (program.waiting === undefined)
        program.exports = namedExports(realm.modules.loader().load(file), exportName) as Exports
      else loadAwaiting(program, source)
      // Node evaluates an ES module in a promise, so that its promises run before its ticks.
      if (realm.modules.isEsModule(file)) realm.drain(nodeProcess)
    },
  })
  return yield* whenLoaded(me, program)
}

/** Key of the program in the memory of its machine. */
const PROGRAM = Symbol('program')

/** The program that another client has started on this machine. */
const programOn = ({ memory }: Machine): Program | undefined =>
  memory.get(PROGRAM) as Program | undefined

/** The program of a client: that of its machine, if clients share a process. A repair tries a lock with another `sharesProcess`. */
export function* programFor(
  { sharesProcess }: Pick<AnyLock, 'sharesProcess'>,
  me: ProcessOwner,
  source: ProgramSource,
): Process<Program> {
  const known = sharesProcess === true ? programOn(me.machine) : undefined
  return yield* known === undefined ? startProgram(me, source) : whenLoaded(me, known)
}

/** The result of a function of the module, or what it threw. */
export interface CallResult {
  readonly ok: boolean
  readonly value: unknown
}

/** Calls a function of the module and waits for its result. `seen` gets it, or `caught` its error, while the process still runs. */
export function* callProgram(
  me: Pick<StartingClient, 'machine' | 'origin'>,
  program: Program,
  call: (exports: Exports) => unknown,
  seen: (value: unknown) => unknown = (value) => value,
  caught: (error: unknown) => unknown = (error) => error,
): Process<CallResult> {
  const answers = me.machine.mailbox<CallResult>()
  program.nodeProcess.call(
    me.origin(),
    () => call(program.exports),
    [],
    (ok, value) => answers.put({ ok, value: ok ? seen(value) : caught(value) }),
  )
  return (yield* receive(answers)) as CallResult
}

/** A hold that the code reports as lost. */
interface Loss {
  readonly hold: string
  readonly why: string
}

/** Notifies the application of lost holds, as long as the client lives. */
function* tellLosses(me: StartingClient, losses: Mailbox<Loss>): Process {
  for (;;) {
    const { hold, why } = (yield* receive(losses)) as Loss
    if (me.origin().hold === hold) yield* me.lost(why)
  }
}

/** Reports that a hold is lost, with the reason that the code gave. */
export type ReportLoss = (hold: string, why: unknown) => void

/** Starts to pass on the losses that the code reports. */
export function* watchLosses(me: StartingClient): Process<ReportLoss> {
  const losses = me.machine.mailbox<Loss>()
  yield* spawn('losses', tellLosses(me, losses))
  return (hold, why) =>
    losses.put({ hold, why: why === undefined ? 'its library said so' : messageOf(why) })
}
