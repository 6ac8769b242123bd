/** `events`: emitters like Node's, with promises and errors of the realm. */

// The package `events` lacks captured rejections, `on`, `errorMonitor` and signals, and the host's emitter would use the host's promises.

import type * as Events from 'node:events'
import { addAbortListener, onAbort } from './abort-listeners.ts'
import { eachOwn, host, outside } from './environment.ts'
import { jobOf, noteJob } from './listener-jobs.ts'
import { aborted, checkFunction, coded, wrongType } from './node-errors.ts'
import { warn, warningOf } from './process-warnings.ts'

type Name = string | symbol
type Listener = ((this: unknown, ...given: unknown[]) => unknown) & { listener?: Listener }
type Listeners = Record<Name, Listener | (Listener[] & { hasWarned?: boolean }) | undefined>

/** Node's own symbols, because a library may get them from another module. */
const { errorMonitor, captureRejectionSymbol } = host.builtin('events')
const { inspect } = host.builtin('util')
const CAPTURES = Symbol('captures rejections')

/** The data of an emitter, with the property names of Node, which some libraries use. */
interface Emitter {
  _events: Listeners | undefined
  _eventsCount: number
  _maxListeners: number | undefined
  [CAPTURES]: boolean
  [captureRejectionSymbol]?: (error: unknown, name: Name, ...given: readonly unknown[]) => void
  emit(name: Name, ...given: unknown[]): boolean
  on(name: Name, listener: Listener): Emitter
  removeListener(name: Name, listener: Listener): Emitter
  removeAllListeners(name?: Name): Emitter
  getMaxListeners(): number
}

const limits = eachOwn(() => ({ listeners: 10 }))

const listOf = (emitter: Emitter, name: Name): readonly Listener[] => {
  const found = emitter._events?.[name]
  if (found === undefined) return []
  return typeof found === 'function' ? [found] : [...found]
}

const unwrapped = (listener: Listener): Listener => listener.listener ?? listener

/** Throws an error event that has no listener. */
const throwUnheard = (reason: unknown): never => {
  if (reason instanceof Error) throw reason
  const error = coded(new Error(`Unhandled error. (${inspect(reason)})`), 'ERR_UNHANDLED_ERROR')
  throw Object.assign(error, { context: reason })
}

/** Handles the rejected promise of a listener: an error event of the emitter, if `captureRejections` is set. */
const capture = (
  emitter: Emitter,
  result: unknown,
  name: Name,
  given: readonly unknown[],
): void => {
  const { then } = result as PromiseLike<unknown>
  if (typeof then !== 'function') return
  then.call(result as PromiseLike<unknown>, undefined, (error: unknown) =>
    outside.nextTick(() => {
      const own = emitter[captureRejectionSymbol]
      if (typeof own === 'function') {
        own.call(emitter, error, name, ...given)
        return
      }
      const before = emitter[CAPTURES]
      emitter[CAPTURES] = false
      try {
        emitter.emit('error', error)
      } finally {
        emitter[CAPTURES] = before
      }
    }),
  )
}

const callListener = (emitter: Emitter, listener: Listener, name: Name, given: unknown[]): void => {
  const asJob = jobOf(emitter, listener)
  const result =
    asJob === undefined
      ? listener.apply(emitter, given)
      : asJob(() => listener.apply(emitter, given))
  if (emitter[CAPTURES] && result !== undefined && result !== null) {
    capture(emitter, result, name, given)
  }
}

const warnOfMany = (emitter: Emitter, name: Name, count: number): void => {
  const max = emitter.getMaxListeners()
  if (max === 0 || count <= max) return
  const found = emitter._events?.[name] as Listener[] & { hasWarned?: boolean }
  if (found.hasWarned === true) return
  found.hasWarned = true
  const text = `Possible EventEmitter memory leak detected. ${count} ${String(name)} listeners added. MaxListeners is ${max}.`
  warn(warningOf('MaxListenersExceededWarning', text, { emitter, type: name, count }))
}

const add = (emitter: Emitter, name: Name, listener: Listener, isFirst: boolean): Emitter => {
  checkFunction('listener', listener)
  if (emitter._events?.['newListener'] !== undefined) {
    emitter.emit('newListener', name, unwrapped(listener))
  }
  // A socket serves all jobs, and each reply arrives in the frame of its request.
  if (!('_readableState' in emitter)) noteJob(emitter, listener, listener.listener !== undefined)
  const events = (emitter._events ??= Object.create(null) as Listeners)
  const found = events[name]
  if (found === undefined) {
    events[name] = listener
    emitter._eventsCount++
    return emitter
  }
  const list = typeof found === 'function' ? [found] : found
  if (isFirst) list.unshift(listener)
  else list.push(listener)
  events[name] = list
  warnOfMany(emitter, name, list.length)
  return emitter
}

const onceOnly = (emitter: Emitter, name: Name, listener: Listener): Listener => {
  checkFunction('listener', listener)
  let isOver = false
  // Bound, so that it has the same name as in Node.
  const wrapped: Listener = function onceWrapper(...given: unknown[]) {
    if (isOver) return undefined
    isOver = true
    emitter.removeListener(name, wrapped)
    return listener.apply(emitter, given)
  }.bind(undefined)
  wrapped.listener = listener
  return wrapped
}

const forget = (emitter: Emitter, name: Name): void => {
  if (--emitter._eventsCount === 0) emitter._events = Object.create(null) as Listeners
  else delete emitter._events?.[name]
}

function on(this: Emitter, name: Name, listener: Listener): Emitter {
  return add(this, name, listener, false)
}

function removeListener(this: Emitter, name: Name, listener: Listener): Emitter {
  checkFunction('listener', listener)
  const found = this._events?.[name]
  if (found === undefined) return this
  const list = typeof found === 'function' ? [found] : found
  const at = list.findLastIndex((each) => each === listener || each.listener === listener)
  const removed = list[at]
  if (removed === undefined) return this
  if (list.length === 1) forget(this, name)
  else {
    list.splice(at, 1)
    if (list.length === 1) (this._events as Listeners)[name] = list[0]
  }
  if (this._events?.['removeListener'] !== undefined) {
    this.emit('removeListener', name, typeof found === 'function' ? unwrapped(removed) : listener)
  }
  return this
}

/** The methods. They are enumerable as in Node, because old libraries copy them. */
const methods = {
  setMaxListeners(this: Emitter, count: number): Emitter {
    this._maxListeners = count
    return this
  },

  getMaxListeners(this: Emitter): number {
    return this._maxListeners ?? limits().listeners
  },

  emit(this: Emitter, name: Name, ...given: unknown[]): boolean {
    const events = this._events
    if (name === 'error') {
      if (events?.[errorMonitor] !== undefined) this.emit(errorMonitor, ...given)
      if (events?.['error'] === undefined) return throwUnheard(given[0])
    }
    const found = events?.[name]
    if (found === undefined) return false
    if (typeof found === 'function') callListener(this, found, name, given)
    else for (const listener of [...found]) callListener(this, listener, name, given)
    return true
  },

  addListener: on,
  on,

  prependListener(this: Emitter, name: Name, listener: Listener): Emitter {
    return add(this, name, listener, true)
  },

  once(this: Emitter, name: Name, listener: Listener): Emitter {
    return this.on(name, onceOnly(this, name, listener))
  },

  prependOnceListener(this: Emitter, name: Name, listener: Listener): Emitter {
    return add(this, name, onceOnly(this, name, listener), true)
  },

  removeListener,
  off: removeListener,

  removeAllListeners(this: Emitter, ...names: readonly [Name?]): Emitter {
    const events = this._events
    if (events === undefined) return this
    if (events['removeListener'] === undefined) {
      const [name] = names
      if (name === undefined) {
        this._events = Object.create(null) as Listeners
        this._eventsCount = 0
      } else if (events[name] !== undefined) forget(this, name)
      return this
    }
    const others = Reflect.ownKeys(events).filter((name) => name !== 'removeListener')
    for (const name of names[0] === undefined ? [...others, 'removeListener'] : [names[0]]) {
      for (const listener of listOf(this, name).toReversed()) this.removeListener(name, listener)
    }
    return this
  },

  listeners(this: Emitter, name: Name): readonly Listener[] {
    return listOf(this, name).map(unwrapped)
  },

  rawListeners: function (this: Emitter, name: Name): readonly Listener[] {
    return listOf(this, name)
  },

  listenerCount(this: Emitter, name: Name, listener?: Listener): number {
    const list = listOf(this, name)
    if (listener === undefined || listener === null) return list.length
    return list.filter((each) => each === listener || each.listener === listener).length
  },

  eventNames(this: Emitter): readonly Name[] {
    return this._events === undefined ? [] : Reflect.ownKeys(this._events)
  },
}

interface Options {
  readonly signal?: AbortSignal
  readonly close?: readonly string[]
}

/** An emitter or an event target. */
interface Source {
  on?(name: Name, listener: Listener): unknown
  removeListener(name: Name, listener: Listener): unknown
  addEventListener(name: Name, listener: Listener): void
  removeEventListener(name: Name, listener: Listener): void
}

/** Adds a listener, and returns a function that removes it. */
const listen = (source: Source, name: Name, listener: Listener): (() => void) => {
  if (typeof source.on === 'function') {
    source.on(name, listener)
    return () => void source.removeListener(name, listener)
  }
  if (typeof source.addEventListener !== 'function') {
    throw wrongType('emitter', 'an instance of EventEmitter', source)
  }
  source.addEventListener(name, listener)
  return () => source.removeEventListener(name, listener)
}

const once = async (source: Source, name: Name, { signal }: Options = {}): Promise<unknown> => {
  if (signal?.aborted === true) throw aborted(signal)
  return new Promise((resolve, reject) => {
    const stops: (() => void)[] = []
    const stop = (): void => {
      for (const each of stops) each()
    }
    const failed = (error: unknown): void => {
      stop()
      reject(error as Error)
    }
    const came = (...given: readonly unknown[]): void => {
      stop()
      resolve(given)
    }
    stops.push(listen(source, name, came))
    if (name !== 'error' && typeof source.on === 'function') {
      stops.push(listen(source, 'error', failed))
    }
    if (signal !== undefined) {
      stops.push(onAbort(signal, () => failed(aborted(signal))))
    }
  })
}

interface Waiting {
  readonly resolve: (result: IteratorResult<unknown, undefined>) => void
  readonly reject: (error: unknown) => void
}

/** Iterates over all events from now on. */
const onEach = (source: Source, name: Name, { signal, close = [] }: Options = {}) => {
  if (signal?.aborted === true) throw aborted(signal)
  const come: unknown[] = []
  const waiting: Waiting[] = []
  const stops: (() => void)[] = []
  let failure: { readonly error: unknown } | undefined
  let isOver = false
  const finish = (): void => {
    for (const stop of stops.splice(0)) stop()
    isOver = true
    for (const { resolve } of waiting.splice(0)) resolve({ value: undefined, done: true })
  }
  const fail = (error: unknown): void => {
    const first = waiting.shift()
    if (first === undefined) failure = { error }
    else first.reject(error)
    finish()
  }
  stops.push(
    listen(source, name, (...given) => {
      const first = waiting.shift()
      if (first === undefined) come.push(given)
      else first.resolve({ value: given, done: false })
    }),
  )
  if (name !== 'error' && typeof source.on === 'function') stops.push(listen(source, 'error', fail))
  for (const each of close) stops.push(listen(source, each, finish))
  if (signal !== undefined) {
    stops.push(onAbort(signal, () => fail(aborted(signal))))
  }
  return {
    next: (): Promise<IteratorResult<unknown, undefined>> =>
      new Promise((resolve, reject) => {
        if (come.length > 0) resolve({ value: come.shift(), done: false })
        else if (failure !== undefined) {
          reject(failure.error as Error)
          failure = undefined
        } else if (isOver) resolve({ value: undefined, done: true })
        else waiting.push({ resolve, reject })
      }),
    return: async () => {
      finish()
      return { value: undefined, done: true }
    },
    throw: async (error: unknown) => {
      fail(error)
      return { value: undefined, done: true }
    },
    [Symbol.asyncIterator]() {
      return this
    },
  }
}

function init(this: Emitter, options?: { readonly captureRejections?: boolean }): void {
  // An object that inherits from an emitter needs its own listeners.
  if (!Object.hasOwn(this, '_events') || this._events === undefined) {
    this._events = Object.create(null) as Listeners
    this._eventsCount = 0
  }
  this._maxListeners ||= undefined
  if (options?.captureRejections === true) this[CAPTURES] = true
}

/** A function, not a class, because old libraries call it without `new`. */
export const EventEmitter = function (this: Emitter, options?: { captureRejections?: boolean }) {
  init.call(this, options)
} as unknown as typeof Events.EventEmitter

Object.defineProperty(EventEmitter, 'name', { value: 'EventEmitter' })
Object.assign(EventEmitter.prototype, methods, { _eventsCount: 0 })
for (const key of ['_events', '_maxListeners']) Reflect.set(EventEmitter.prototype, key, undefined)
Object.defineProperty(EventEmitter.prototype, CAPTURES, { value: false, writable: true })

const countOf = (emitter: Emitter, name: Name): number => listOf(emitter, name).length

Object.assign(EventEmitter, {
  EventEmitter,
  once,
  on: onEach,
  init,
  errorMonitor,
  captureRejectionSymbol,
  usingDomains: false,
  listenerCount: countOf,
  getEventListeners: (emitter: Emitter, name: Name) => listOf(emitter, name).map(unwrapped),
  getMaxListeners: (emitter: Emitter) => emitter.getMaxListeners?.() ?? limits().listeners,
  setMaxListeners(
    count: number,
    ...emitters: readonly { setMaxListeners?(count: number): void }[]
  ) {
    if (emitters.length === 0) limits().listeners = count
    for (const emitter of emitters) emitter.setMaxListeners?.(count)
  },
  addAbortListener,
})
Object.defineProperties(EventEmitter, {
  defaultMaxListeners: {
    enumerable: true,
    get: () => limits().listeners,
    set(count: number) {
      limits().listeners = count
    },
  },
  captureRejections: {
    enumerable: true,
    get: () => Reflect.get(EventEmitter.prototype, CAPTURES) as boolean,
    set(isOn: boolean) {
      Reflect.set(EventEmitter.prototype, CAPTURES, isOn)
    },
  },
})
