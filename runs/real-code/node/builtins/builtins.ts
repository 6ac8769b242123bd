/** Node's own modules for a simulated process. */

import type { Refusal } from '../outside.ts'
import { assert } from './assert.ts'
import { eachOwn, host } from './environment.ts'
import { asyncHooks } from './async-context.ts'
import { crypto } from './crypto.ts'
import { deaf, dgram } from './dgram.ts'
import { diagnostics } from './diagnostics.ts'
import { EventEmitter } from './events.ts'
import { MessageChannel, MessagePort } from './message-channel.ts'
import { partialModule } from './partial-modules.ts'
import { os } from './os.ts'
import { path, url } from './path.ts'
import { perfHooks } from './performance.ts'
import { timersPromises } from './timers-promises.ts'
import { timers } from './timers.ts'
import { util } from './util.ts'

/** Modules that neither wait nor depend on the machine. */
const AVAILABLE = /^(?:buffer|constants|punycode|querystring|string_decoder|util\/types)$/

const part = (file: string, name: string) => (): unknown => host.part(file)[name]

const NO_OTHERS = 'would start something outside of the simulation'

const general = (name: string): Refusal => ({
  because: `is not available in a simulated process, like all of node:${name}`,
  instead: 'a package written in JavaScript, or leave it out of the test',
})

/** The data of `worker_threads.setEnvironmentData`. */
const environmentData = eachOwn(() => new Map<unknown, unknown>())

const worker = (): object =>
  partialModule('worker_threads', {
    available: ['markAsUncloneable', 'markAsUntransferable'],
    own: {
      isMainThread: true,
      threadId: 0,
      parentPort: null,
      workerData: null,
      resourceLimits: {},
      MessageChannel,
      MessagePort,
      getEnvironmentData: (key: unknown) => environmentData().get(key),
      setEnvironmentData: (key: unknown, value: unknown) => void environmentData().set(key, value),
    },
    refusal: { because: NO_OTHERS, instead: 'an async function' },
  })

/** Its event methods do nothing, because there are no other processes. */
const cluster = (): object =>
  partialModule('cluster', {
    own: {
      isPrimary: true,
      isMaster: true,
      isWorker: false,
      workers: {},
      on: deaf,
      once: deaf,
      off: deaf,
      removeListener: deaf,
    },
    refusal: {
      because: NO_OTHERS,
      instead: '`--clients`, which says how many processes there are',
    },
  })

/** Copies of the language's own objects, and an empty heap. */
const v8 = (): object =>
  partialModule('v8', {
    available: ['serialize'],
    own: {
      deserialize: (bytes: Buffer): unknown =>
        structuredClone(host.builtin('v8').deserialize(bytes)),
      getHeapStatistics: () => ({ total_heap_size: 0, used_heap_size: 0, heap_size_limit: 0 }),
      getHeapSpaceStatistics: () => [],
      // The client of MongoDB asks this while it is loaded, even in a program whose lock is on Redis.
      startupSnapshot: { isBuildingSnapshot: () => false },
    },
    refusal: general('v8'),
  })

/** The modules that are implemented here, by name. Large ones are loaded on first use. */
const OWN: Readonly<Record<string, () => unknown>> = {
  assert: () => assert,
  'assert/strict': () => assert.strict,
  async_hooks: asyncHooks,
  cluster,
  crypto,
  dgram: () => dgram,
  diagnostics_channel: () => diagnostics,
  dns: part('dns', 'dns'),
  'dns/promises': part('dns', 'dnsPromises'),
  events: () => EventEmitter,
  fs: part('fs', 'fs'),
  'fs/promises': part('fs', 'fsPromises'),
  http: part('http', 'http'),
  https: part('http', 'https'),
  net: part('net', 'net'),
  os,
  path: () => path,
  'path/posix': () => path.posix,
  'path/win32': () => path.win32,
  perf_hooks: perfHooks,
  stream: part('stream', 'stream'),
  'stream/promises': part('stream', 'promises'),
  'stream/consumers': part('stream', 'consumers'),
  'stream/web': part('web', 'webStreams'),
  timers: () => ({ ...timers, promises: timersPromises }),
  'timers/promises': () => timersPromises,
  tls: part('tls', 'tls'),
  tty: () => partialModule('tty', { own: { isatty: () => false }, refusal: general('tty') }),
  url: () => url,
  util: () => util,
  v8,
  worker_threads: worker,
  zlib: part('zlib', 'zlib'),
}

const REFUSALS: Readonly<Record<string, Refusal>> = {
  child_process: { because: NO_OTHERS, instead: 'a function of the module itself' },
  http2: { because: 'reaches machines outside of the simulation', instead: 'node:http or fetch()' },
}

const make = (name: string): unknown => {
  if (Object.hasOwn(OWN, name)) return OWN[name]?.()
  if (AVAILABLE.test(name)) return host.builtin(name)
  return partialModule(name, { refusal: REFUSALS[name] ?? general(name) })
}

const made = new Map<string, unknown>()

/** Modules that are also a global of the process. */
const OF_PROCESS = ['console', 'process']

/** A module of Node by its name, with or without `node:`. */
export const builtin = (id: string): unknown => {
  const name = id.replace(/^node:/, '')
  if (OF_PROCESS.includes(name)) return Reflect.get(globalThis, name)
  if (!made.has(name)) made.set(name, make(name))
  return made.get(name)
}
