/** Traps on the host's time, randomness and input, for locks that use them during a simulation. */

import fs from 'node:fs'
import { syncBuiltinESMExports } from 'node:module'
import { resolve } from 'node:path'
import { fileURLToPath } from 'node:url'
import { promiseHooks } from 'node:v8'
import { SimulationError } from '#sim'
import type { Place } from '#sim'
import { isOwnCode } from '../../files/version.ts'
import { TRAPS } from './trap-table.ts'
import type { Trap } from './trap-table.ts'

let depth = 0
let isLifted = false
let isLasting = false
/** The first violation, thrown at the end of the run: a promise cannot throw at once, and the lock may have caught the error. */
let noted: SimulationError | undefined
let whereNow: () => Place = () => ({})
/** Trapped functions that were called while a module was loaded. This is allowed, but may explain why runs differ. */
let loadCalls: Map<string, string> | undefined
/** Whether calls outside of runs are noted although no module is being loaded. */
let isWatched = false
/** For all modules of this thread: the traps that were passed outside of runs, by the file that called them. */
export const passedTraps = new Map<string, Set<string>>()

const isSet = (): boolean => depth > 0 && !isLifted

/** `at f (file:///home/me/my-lock.ts:12:5)`, with or without the function and the scheme. */
const FRAME = /^ *at (?:.*\()?(?:file:\/\/)?((?:\/|[A-Za-z]:[\\/]).*:\d+:\d+)\)?$/
const FOREIGN_FRAME = /[\\/]node_modules[\\/]/
const THIS_FILE = [import.meta.url, fileURLToPath(import.meta.url)]

/** The lines of a stack, starting at the caller of the trapped function. */
const framesOf = (stack: string | undefined): readonly string[] =>
  (stack ?? '')
    .split('\n')
    .slice(1)
    .filter((line) => !THIS_FILE.some((file) => line.includes(file)))

/** The first line of a stack that has a file, e.g. `/home/me/my-lock.ts:12:5`; undefined if there is none. */
const callerOf = (stack: string | undefined): string | undefined => {
  for (const frame of framesOf(stack)) {
    const path = FRAME.exec(frame)?.[1]
    if (path !== undefined) return path
  }
  return undefined
}

/** The same, but only if it is the direct caller, and neither Node nor locksim. */
const directCallerOf = (stack: string | undefined): string | undefined => {
  const path = FRAME.exec(
    framesOf(stack).find((frame) => !frame.includes('(<anonymous>)')) ?? '',
  )?.[1]
  return path === undefined || isOwnCode(path) ? undefined : path
}

/** Ends the run because the lock used this function or value. */
export const endRun = (effect: string, message: string): never => {
  const error = new SimulationError(message, { ...whereNow(), effect })
  // The lock may catch the error, so it is thrown again at the end.
  noted ??= error
  throw error
}

/** Ends the run with an error that names the function or value, and the line that uses it if that is known. */
export const refuse = (
  {
    name,
    because,
    instead,
    isValue = false,
  }: Pick<Trap, 'name' | 'because' | 'instead'> & Partial<Trap>,
  line?: string,
): never => {
  const did = isValue ? 'read' : 'called'
  const where = line === undefined ? '' : ` (${line})`
  return endRun(name, `${did} ${name}, which ${because}; use ${instead}${where}`)
}

const pass = ({ name }: Trap): void => {
  if (loadCalls === undefined && !isWatched) return
  // In a simulated process only its loader gets here, several times per file, and a stack is slow.
  if (ofProcesses?.isOurs() === true) return
  const caller = directCallerOf(new Error('who calls').stack)
  if (caller === undefined) return
  const file = caller.replace(/:\d+:\d+$/, '')
  passedTraps.set(file, (passedTraps.get(file) ?? new Set<string>()).add(name))
  if (loadCalls?.has(name) === false && !FOREIGN_FRAME.test(caller)) loadCalls.set(name, caller)
}

/** The replacement for a function or value: it behaves like the original outside of runs. */
const replacementFor = (trap: Trap): unknown => {
  const found = Reflect.get(trap.owner, trap.key) as object
  const check = (): void => (isSet() ? refuse(trap) : pass(trap))
  if (trap.isValue) {
    // Code may keep process.env in a variable and read from it later.
    if (typeof found !== 'object') return found
    return new Proxy(found, {
      get(target, key) {
        check()
        return Reflect.get(target, key) as unknown
      },
      // By default the proxy would be the receiver, which process.env refuses for a variable that exists.
      set: (target, key, value) => Reflect.set(target, key, value),
      has(target, key) {
        check()
        return Reflect.has(target, key)
      },
      getOwnPropertyDescriptor(target, key) {
        check()
        return Reflect.getOwnPropertyDescriptor(target, key)
      },
      ownKeys(target) {
        check()
        return Reflect.ownKeys(target)
      },
    })
  }
  // A proxy keeps the properties of the function (Date.now, hrtime.bigint), which have their own traps.
  return new Proxy(found as () => unknown, {
    apply(target, self, given) {
      check()
      return Reflect.apply(target, self, given) as unknown
    },
    construct(target, given, newTarget) {
      check()
      return Reflect.construct(target, given, newTarget) as object
    },
  })
}

/** Runs code that does not belong to the lock, such as a report, without traps. */
export const withoutTraps = <Result>(body: () => Result): Result => {
  const before = isLifted
  isLifted = true
  try {
    return body()
  } finally {
    isLifted = before
  }
}

const SPEAKS = ['log', 'info', 'warn', 'error', 'debug', 'trace', 'dir', 'table'] as const

/** A lock may print for debugging. The streams behind the console use timers and promises, which must not be trapped. */
const speaking = (key: (typeof SPEAKS)[number]): unknown =>
  new Proxy(console[key], {
    apply: (target, self, given) =>
      withoutTraps(() => Reflect.apply(target, self, given) as unknown),
  })

const replacements = TRAPS.map((trap) => replacementFor(trap))
const originals: unknown[] = []
let voices: readonly unknown[] = []
let stopHook: (() => void) | undefined

/** A promise would continue after the run. A hook must not throw, so the error is thrown at the end of the run. */
const watchPromise = (): void => {
  if (!isSet() || noted !== undefined) return
  const caller = callerOf(new Error('who makes it').stack)
  noted = new SimulationError(
    `created a promise${caller === undefined ? '' : ` at ${caller}`}, which runs outside of virtual time; write a generator function without async, and use \`yield*\` instead of await`,
    { ...whereNow(), effect: 'promise' },
  )
}

/** Follows the promises of simulated processes, which are allowed. */
export interface PromiseWatch {
  /** Whether the code of a simulated process is running. */
  isOurs(): boolean
  made(promise: Promise<unknown>, of: Promise<unknown> | undefined): void
  /** The code that waited for this promise continues now. */
  resumed(promise: Promise<unknown>): void
  settled(promise: Promise<unknown>): void
  runEnded(): void
}

let ofProcesses: PromiseWatch | undefined

const startHook = (): (() => void) => {
  const watch = ofProcesses
  if (watch === undefined) return promiseHooks.onInit(watchPromise) as () => void
  return promiseHooks.createHook({
    init(promise, parent) {
      if (watch.isOurs()) watch.made(promise, parent as Promise<unknown> | undefined)
      else watchPromise()
    },
    before(promise) {
      if (watch.isOurs()) watch.resumed(promise)
    },
    settled(promise) {
      if (watch.isOurs()) watch.settled(promise)
    },
  }) as () => void
}

/** Sets the object that follows the promises of simulated processes. */
export const watchPromises = (watch: PromiseWatch): void => {
  ofProcesses = watch
  if (stopHook === undefined) return
  stopHook()
  stopHook = startHook()
}

const install = (): void => {
  for (let index = 0; index < TRAPS.length; index++) {
    const { owner, key } = TRAPS[index] as Trap
    originals[index] = Reflect.get(owner, key)
    Reflect.set(owner, key, replacements[index])
  }
  // Created each time, because a test runner may have replaced the console.
  voices = SPEAKS.map((key) => console[key])
  for (const key of SPEAKS) Reflect.set(console, key, speaking(key))
  stopHook = startHook()
}

const remove = (): void => {
  TRAPS.forEach(({ owner, key }, index) => Reflect.set(owner, key, originals[index]))
  SPEAKS.forEach((key, index) => Reflect.set(console, key, voices[index]))
  stopHook?.()
  stopHook = undefined
}

/**
 * Runs `body` with the traps set. May be nested; a campaign sets them once around all its runs.
 *
 * @param where returns whose code is running. Given for the body of one run, which then also fails for a promise, and for
 *   a trapped call whose error the lock has caught.
 */
export const withTraps = <Result>(body: () => Result, where?: () => Place): Result => {
  const before = { noted, whereNow }
  noted = undefined
  if (where !== undefined) whereNow = where
  if (depth++ === 0 && !isLasting) install()
  try {
    const result = body()
    if (noted !== undefined && where !== undefined) throw noted as SimulationError
    return result
  } finally {
    if (--depth === 0 && !isLasting) remove()
    if (where !== undefined) ofProcesses?.runEnded()
    ;({ noted, whereNow } = before)
  }
}

const setForGood = (trap: Trap): void => {
  const { owner, key } = trap
  const before = Reflect.getOwnPropertyDescriptor(owner, key)
  // Some exports cannot be replaced, but they use others that can: `getRandomValues` of node:crypto uses the global one.
  if (before?.configurable === false && before.writable !== true) return
  const value = trap.isLasting ? replacementFor(trap) : replacements[TRAPS.indexOf(trap)]
  if (!trap.isValue) {
    Object.defineProperty(owner, key, { value, writable: true, configurable: true })
    return
  }
  Object.defineProperty(owner, key, {
    configurable: true,
    enumerable: true,
    get() {
      // Getting the environment object is allowed; its proxy traps reads.
      if (typeof value !== 'object') {
        if (isSet()) refuse(trap)
        pass(trap)
      }
      return value
    },
  })
}

/**
 * Sets the traps permanently, also on exports of Node's modules, in a thread or process that is about to load a user's
 * module. This also traps functions that the module keeps in variables (`const now = Date.now`) or imports by name.
 * Outside of runs the traps do nothing.
 */
export const armLastingTraps = async (): Promise<void> => {
  // It loads most of Node's own modules, which no other command needs.
  const { LASTING_TRAPS } = await import('./lasting-traps.ts')
  if (isLasting) return
  isLasting = true
  for (const trap of [...TRAPS, ...LASTING_TRAPS]) setForGood(trap)
  for (const key of SPEAKS) Reflect.set(console, key, speaking(key))
  stopHook = startHook()
  syncBuiltinESMExports()
}

/**
 * Loads a module, and records which trapped functions it calls meanwhile, with the calling line. Their results may make
 * runs differ from thread to thread.
 */
export const whileLoading = async <Result>(
  load: () => Promise<Result>,
): Promise<{
  readonly result: Result
  readonly calls: ReadonlyMap<string, string>
}> => {
  const calls = new Map<string, string>()
  loadCalls = calls
  try {
    return { result: await load(), calls }
  } finally {
    loadCalls = undefined
  }
}

/** Adds to `passedTraps` while `body` works with a model, whose functions are also called between its runs. */
export const whileWatching = <Result>(body: () => Result): Result => {
  isWatched = true
  try {
    return body()
  } finally {
    isWatched = false
  }
}

/** Functions with which a module can read files while it is loaded. */
const READERS: readonly (readonly [owner: object, key: string])[] = [
  [fs, 'readFileSync'],
  [fs, 'readFile'],
  [fs.promises, 'readFile'],
]

/** The paths that were read while a module was loaded, for each one that is being loaded. */
const recordings = new Set<Set<string>>()
let stopRecording = (): void => undefined

const recorded = (reader: () => unknown): (() => unknown) =>
  new Proxy(reader, {
    apply(target, self, given: unknown[]) {
      const [file] = given
      const path = file instanceof URL ? fileURLToPath(file) : file
      if (typeof path === 'string') for (const read of recordings) read.add(resolve(path))
      return Reflect.apply(target, self, given)
    },
  })

/** Records all reads until the returned function is called. */
const recordReads = (): (() => void) => {
  const found = READERS.map(([owner, key]) => Reflect.get(owner, key) as () => unknown)
  const setAll = (functions: readonly unknown[]): void => {
    READERS.forEach(([owner, key], index) => Reflect.set(owner, key, functions[index]))
    syncBuiltinESMExports()
  }
  setAll(found.map(recorded))
  return () => setAll(found)
}

/** Loads a module, and adds the paths of all files that are read meanwhile to `read`. Several can be loaded at the same time. */
export const whileReading = async <Result>(
  load: () => Promise<Result>,
  read: Set<string>,
): Promise<Result> => {
  if (recordings.size === 0) stopRecording = recordReads()
  recordings.add(read)
  try {
    return await load()
  } finally {
    recordings.delete(read)
    if (recordings.size === 0) stopRecording()
  }
}
