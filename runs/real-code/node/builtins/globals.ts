/** The globals of a program, in addition to those of the language. */

import clone from '@ungap/structured-clone'
import { host, outside } from './environment.ts'
import { builtin } from './builtins.ts'
import { makeConsole } from './console.ts'
import { globalCrypto } from './crypto.ts'
import { AbortController, AbortSignal, CustomEvent, Event, EventTarget } from './event-target.ts'
import { queueMicrotask } from './failures.ts'
import { MessageChannel, MessagePort } from './message-channel.ts'
import { refused } from './partial-modules.ts'
import { PerformanceObserver } from './performance.ts'
import { makeProcess } from './process.ts'
import { makePerformance, SimulatedDate } from './time.ts'
import { timers } from './timers.ts'

/** Globals that neither wait nor depend on the machine. They work on bytes, so both sides must use the same classes. */
const AVAILABLE = (
  'ArrayBuffer SharedArrayBuffer DataView Uint8Array Int8Array Uint16Array Int16Array Uint32Array Int32Array ' +
  'Uint8ClampedArray Float32Array Float64Array BigInt64Array BigUint64Array URL URLSearchParams TextEncoder TextDecoder ' +
  'DOMException atob btoa Buffer Crypto CryptoKey SubtleCrypto'
).split(' ')

/** Globals that few programs use; they are loaded on first use. */
const LATE: readonly (readonly [file: string, name: string | undefined, keys: string])[] = [
  ['fetch', 'fetching', 'fetch FormData Headers Request Response'],
  ['web', undefined, 'Blob File'],
  [
    'web',
    'webStreams',
    'ReadableStream ReadableStreamDefaultReader WritableStream TransformStream ByteLengthQueuingStrategy CountQueuingStrategy',
  ],
]

const REFUSED = ['BroadcastChannel', 'EventSource', 'WebSocket']

/** Defines a global that is created on first use. Programs may replace it. */
const defineLate = (key: string, read: () => unknown): void => {
  Object.defineProperty(globalThis, key, {
    configurable: true,
    get: read,
    set(value: unknown) {
      Object.defineProperty(globalThis, key, {
        value,
        writable: true,
        enumerable: true,
        configurable: true,
      })
    },
  })
}

/** The part of WebAssembly that is used here, which Node's types lack. */
interface Assembly {
  Module: new (bytes: Uint8Array) => object
  Instance: new (module: object, imports?: object) => object
}

/** Compiles synchronously, because the engine would do it outside of the simulation. */
const fixWebAssembly = (): void => {
  const assembly = Reflect.get(globalThis, 'WebAssembly') as Assembly
  Object.assign(assembly, {
    compile: async (bytes: Uint8Array) => new assembly.Module(bytes),
    async instantiate(source: Uint8Array | object, imports?: object) {
      if (source instanceof assembly.Module) return new assembly.Instance(source, imports)
      const module = new assembly.Module(source as Uint8Array)
      return { module, instance: new assembly.Instance(module, imports) }
    },
  })
}

/** Web streams clone the buffer of each chunk, which the library would copy byte by byte. */
const structuredClone = (value: unknown): unknown =>
  value instanceof ArrayBuffer ? value.slice(0) : clone(value)

/** Sets the globals that all processes share. */
export const setGlobals = (): void => {
  for (const name of AVAILABLE) Reflect.set(globalThis, name, host.globalNamed(name))
  Object.assign(globalThis, timers, {
    global: globalThis,
    AbortController,
    AbortSignal,
    CustomEvent,
    Date: SimulatedDate,
    Event,
    EventTarget,
    MessageChannel,
    MessagePort,
    PerformanceObserver,
    crypto: globalCrypto,
    queueMicrotask,
    structuredClone,
  })
  for (const [file, name, keys] of LATE) {
    for (const key of keys.split(' ')) {
      defineLate(key, () => {
        const found = host.part(file)
        return (name === undefined ? found : (found[name] as typeof found))[key]
      })
    }
  }
  for (const name of REFUSED) {
    const refusal = {
      because: 'connects to machines outside of the simulation',
      instead: 'fetch() or node:net',
    }
    Reflect.set(globalThis, name, refused(`new ${name}()`, refusal))
  }
  fixWebAssembly()
  Math.random = () => outside.random()
  // Stacks contain folders of the real machine and lines of this version of Node, and client libraries print them.
  Error.stackTraceLimit = 0
}

/** Creates the globals of one process. */
export const makeGlobals = () => ({
  process: Object.assign(makeProcess(), { getBuiltinModule: builtin }),
  console: makeConsole(),
  performance: makePerformance(),
})
