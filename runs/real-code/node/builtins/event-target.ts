/** `EventTarget` and `AbortSignal`; errors of listeners are reported to their own process. */

import {
  defineEventAttribute,
  Event,
  EventTarget as PlainTarget,
  setErrorHandler,
  setWarningHandler,
} from 'event-target-shim'
import { callSkipped } from './abort-listeners.ts'
import { host, outside } from './environment.ts'
import { jobOf, noteJob } from './listener-jobs.ts'
import { checkSignal, checkUint32, coded } from './node-errors.ts'
import { timers } from './timers.ts'

setErrorHandler((error) =>
  outside.nextTick(() => {
    throw error
  }),
)
setWarningHandler(() => undefined)

type Handler = (this: object, event: Event) => void
type Callback = Handler | { handleEvent?: Handler }

/** The function that is registered in place of each callback. */
const handlers = new WeakMap<Callback, Handler>()

const handlerOf = (callback: Callback): Handler =>
  function (event) {
    const call = (): void =>
      typeof callback === 'function' ? callback.call(this, event) : callback.handleEvent?.(event)
    const asJob = jobOf(this, callback)
    if (asJob === undefined) call()
    else asJob(call)
  }

/** Calls each listener for the job that added it. */
export class EventTarget extends PlainTarget {
  override addEventListener(type: string, given?: unknown, options?: unknown): void {
    const callback = given as Callback
    if (Object(callback) === callback) {
      noteJob(this, callback, Boolean((options as { readonly once?: unknown } | undefined)?.once))
      if (!handlers.has(callback)) handlers.set(callback, handlerOf(callback))
    }
    super.addEventListener(type, (handlers.get(callback) ?? callback) as never, options as never)
  }

  override removeEventListener(type: string, given?: unknown, ...rest: readonly unknown[]): void {
    const handler = handlers.get(given as Callback) ?? given
    Reflect.apply(super.removeEventListener, this, [type, handler, ...rest])
  }
}

export class CustomEvent extends Event {
  readonly detail: unknown

  constructor(type: string, options: { readonly detail?: unknown } = {}) {
    super(type, options)
    this.detail = options.detail ?? null
  }
}

const exception = (message: string, name: string): Error =>
  new host.global.DOMException(message, name)

/** The argument without which no signal can be constructed. */
const PERMIT = Symbol('permit')

/** The signals of `AbortSignal.any` that follow a signal, and the signals that each of those follows. */
const followers = new WeakMap<AbortSignal, AbortSignal[]>()
const sources = new WeakMap<AbortSignal, readonly AbortSignal[]>()

export class AbortSignal extends EventTarget {
  aborted = false
  reason: unknown

  constructor(permit: symbol) {
    if (permit !== PERMIT)
      throw coded(new TypeError('Illegal constructor'), 'ERR_ILLEGAL_CONSTRUCTOR')
    super()
  }

  throwIfAborted(): void {
    if (this.aborted) throw this.reason
  }

  static abort(reason?: unknown): AbortSignal {
    const signal = new AbortSignal(PERMIT)
    abort(signal, reason)
    return signal
  }

  static timeout(ms: number): AbortSignal {
    checkUint32('delay', ms)
    const signal = new AbortSignal(PERMIT)
    const error = exception('The operation was aborted due to timeout', 'TimeoutError')
    timers.setTimeout(() => abort(signal, error), ms)
    return signal
  }

  static any(signals: Iterable<AbortSignal>): AbortSignal {
    const given = [...signals]
    given.forEach((each, index) => checkSignal(`signals[${index}]`, each))
    const first = given.find((each) => each.aborted)
    if (first !== undefined) return AbortSignal.abort(first.reason)
    const signal = new AbortSignal(PERMIT)
    const followed = [...new Set(given.flatMap((each) => sources.get(each) ?? [each]))]
    sources.set(signal, followed)
    for (const each of followed) {
      const known = followers.get(each)
      if (known === undefined) followers.set(each, [signal])
      else known.push(signal)
    }
    return signal
  }
}
defineEventAttribute(AbortSignal.prototype, 'abort')

const abort = (signal: AbortSignal, reason?: unknown): void => {
  if (signal.aborted) return
  signal.aborted = true
  signal.reason =
    reason === undefined ? exception('This operation was aborted', 'AbortError') : reason
  const event = new Event('abort')
  signal.dispatchEvent(event)
  callSkipped(signal, event)
  for (const follower of followers.get(signal) ?? []) abort(follower, signal.reason)
}

export class AbortController {
  readonly signal = new AbortSignal(PERMIT)

  abort(reason?: unknown): void {
    abort(this.signal, reason)
  }
}

// Libraries such as `node-fetch` recognise a signal by this name.
for (const [value, { prototype }] of Object.entries({ AbortController, AbortSignal })) {
  Object.defineProperty(prototype, Symbol.toStringTag, { value, configurable: true })
}

export { Event }
