/** Remembers which client a command or callback belongs to, because client libraries keep them in queues and lists. */

import { failCaller, inFrame, replaceMethod, withCaller } from './library-patch.ts'
import type { FrameHolder, LibraryExports, LibraryPatches, LibraryMethod } from './library-patch.ts'
import type { AsJob } from '../outside.ts'
import type { Frame } from '../realm.ts'

const FRAME = Symbol('frame of a command')

interface Kept {
  [FRAME]?: Frame | undefined
}

/** Stores the frame of a command when it is first seen. */
const remember = (place: FrameHolder, command: Kept): Frame | undefined =>
  (command[FRAME] ??= place.frame)

/** Runs a method that takes a command in the frame in which the command was created. */
const onBehalf = (owner: object | undefined, name: string, place: FrameHolder): void =>
  replaceMethod(
    owner,
    name,
    (send) =>
      function (this: unknown, ...given) {
        const frame = remember(place, given[0] as Kept)
        return inFrame(place, frame, () => Reflect.apply(send, this, given))
      },
  )

/** Shows the arguments of a method to `see` before each call. */
const beforeCall = (
  owner: object | undefined,
  name: string,
  see: (...given: never[]) => void,
): void =>
  replaceMethod(
    owner,
    name,
    (method) =>
      function (this: unknown, ...given) {
        Reflect.apply(see, undefined, given)
        return Reflect.apply(method, this, given)
      },
  )

interface Writer {
  write(bytes: unknown): void
}

/** Collects the commands of a pipeline of `ioredis`, and writes them to its destination after the last one. */
interface Collector extends Writer {
  readonly isPipeline?: boolean
  destination?: { readonly redis: { readonly stream: Writer } }
}

const split = new WeakSet<Collector>()

/** Makes a pipeline with commands of several origins write each command in its own frame. The socket gets the same bytes. */
const splitByFrame = (collector: Collector | undefined, place: FrameHolder): void => {
  if (collector?.isPipeline !== true || split.has(collector)) return
  const { destination } = collector
  if (destination === undefined) return
  split.add(collector)
  const collect = collector.write.bind(collector)
  const parts: { readonly frame: Frame | undefined; readonly bytes: unknown }[] = []
  const write = (all: unknown): void => {
    const { stream } = destination.redis
    const due = parts.splice(0)
    if (due.every(({ frame }) => frame?.origin === place.frame?.origin)) stream.write(all)
    else for (const { frame, bytes } of due) inFrame(place, frame, () => stream.write(bytes))
  }
  collector.write = (bytes) => {
    parts.push({ frame: place.frame, bytes })
    collector.destination = { redis: { stream: { write } } }
    try {
      collect(bytes)
    } finally {
      collector.destination = destination
    }
  }
}

const ofIoredis = ({ default: Redis }: LibraryExports, place: FrameHolder): void => {
  beforeCall(Redis?.prototype, 'sendCommand', (_: Kept, collector: Collector | undefined) =>
    splitByFrame(collector, place),
  )
  replaceMethod(
    Redis?.prototype,
    'sendCommand',
    (send) =>
      function (this: unknown, ...given) {
        const command = given[0] as object
        const watch = () => beforeCall(command, 'reject', (error) => failCaller(command, error))
        return withCaller(place, command, () => Reflect.apply(send, this, given), watch)
      },
  )
  onBehalf(Redis?.prototype, 'sendCommand', place)
}

/** Several clients may add commands to one pipeline, as with `enableAutoPipelining`. */
const ofPipeline = ({ default: Pipeline }: LibraryExports, place: FrameHolder): void =>
  beforeCall(Pipeline?.prototype, 'sendCommand', (command: Kept) => remember(place, command))

/** This library sends commands right after it has encoded them. */
const ofEncoder = (exports: LibraryExports, place: FrameHolder): void =>
  beforeCall(exports, 'default', (command: Kept) => {
    place.frame = remember(place, command)
  })

interface Command {
  checkFlag?(flag: string, name: string): boolean
}

/** Fills a cache that is created on first use. Otherwise each program would seem to change this class. */
const ofCommand = (exports: LibraryExports): void =>
  void (exports['default'] as Command | undefined)?.checkFlag?.('WILL_DISCONNECT', 'quit')

/** A function that calls a callback for the job that `jobOf` returns, if there is one. */
const forJob = (callback: LibraryMethod, jobOf: () => AsJob | undefined): LibraryMethod =>
  function (this: unknown, ...given) {
    const call = (): unknown => Reflect.apply(callback, this, given)
    const asJob = jobOf()
    return asJob === undefined ? call() : asJob(call)
  }

/** When a connection fails, this library calls the callbacks of all its commands. */
const ofCallbacks = ({ RedisClient }: LibraryExports, place: FrameHolder): void => {
  onBehalf(RedisClient?.prototype, 'internal_send_command', place)
  beforeCall(
    RedisClient?.prototype,
    'internal_send_command',
    (command: Kept & { callback?: unknown }) => {
      if (FRAME in command || typeof command.callback !== 'function') return
      const asJob = place.follow(true)
      command.callback = forJob(command.callback as LibraryMethod, () => asJob)
    },
  )
}

/** The listeners of channels are in sets of the library, not in an emitter. */
const ofSubscriber = ({ PubSub }: LibraryExports, place: FrameHolder): void => {
  /** The function that is subscribed in place of each listener. The library may move it to another connection. */
  const standIns = new WeakMap<object, LibraryMethod>()
  const jobs = new WeakMap<object, AsJob | undefined>()
  const standInFor = (listener: LibraryMethod): LibraryMethod => {
    const known = standIns.get(listener)
    if (known === listener) return known
    jobs.set(listener, place.follow(false))
    const standIn = known ?? forJob(listener, () => jobs.get(listener))
    standIns.set(listener, standIn).set(standIn, standIn)
    return standIn
  }
  const replaceListener = (name: string, by: (listener: LibraryMethod) => LibraryMethod): void =>
    replaceMethod(
      PubSub?.prototype,
      name,
      (method) =>
        function (this: unknown, type, channels, listener, ...rest) {
          const own = typeof listener === 'function' ? by(listener as LibraryMethod) : listener
          return Reflect.apply(method, this, [type, channels, own, ...rest])
        },
    )
  replaceListener('subscribe', standInFor)
  replaceListener('unsubscribe', (listener) => standIns.get(listener) ?? listener)
}

/** How to follow commands and callbacks in each client library of Redis. */
export const REDIS_ATTRIBUTION: LibraryPatches = {
  'ioredis/built/Redis.js': ofIoredis,
  'ioredis/built/Command.js': ofCommand,
  'ioredis/built/Pipeline.js': ofPipeline,
  // Version 4.
  'ioredis/built/redis/index.js': ofIoredis,
  'ioredis/built/command.js': ofCommand,
  'ioredis/built/pipeline.js': ofPipeline,
  // Its promises have their own queue, which calls the callbacks of several clients one after the other.
  'bluebird/js/release/bluebird.js': (exports) =>
    void (exports as Record<string, LibraryMethod>)['config']?.({ asyncHooks: true }),
  '@redis/client/dist/lib/client/commands-queue.js': ({ default: Queue }, place) =>
    replaceMethod(
      Queue?.prototype,
      'addCommand',
      (add) =>
        function (this: unknown, command, ...rest) {
          // The same list may be sent again for another client.
          const own: object = Object.assign([], command)
          remember(place, own as Kept)
          return Reflect.apply(add, this, [own, ...rest])
        },
    ),
  '@redis/client/dist/lib/client/pub-sub.js': ofSubscriber,
  '@redis/client/dist/lib/RESP/encoder.js': ofEncoder,
  // Version 4 of `redis`.
  '@redis/client/dist/lib/client/RESP2/encoder.js': ofEncoder,
  // Its versions 2 and 3.
  'node_modules/redis/index.js': ofCallbacks,
}
