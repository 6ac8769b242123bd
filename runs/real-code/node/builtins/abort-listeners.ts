/** Node's own listeners of an `AbortSignal`, which `stopImmediatePropagation` of another listener cannot suppress. */

import { queueMicrotask } from './failures.ts'
import { checkFunction, checkSignal } from './node-errors.ts'

type Listener = (event?: object) => void

/** The listeners that were not called yet. */
const waiting = new WeakMap<object, Set<Listener>>()

/** Adds such a listener, and returns a function that removes it. */
export const onAbort = (signal: AbortSignal, listener: Listener): (() => void) => {
  const listeners = waiting.get(signal) ?? new Set()
  const call: Listener = (event) => {
    listeners.delete(call)
    listener.call(signal, event)
  }
  waiting.set(signal, listeners.add(call))
  signal.addEventListener('abort', call, { once: true })
  return () => {
    listeners.delete(call)
    signal.removeEventListener('abort', call)
  }
}

/** Calls those that an event has not reached. */
export const callSkipped = (signal: object, event: object): void => {
  for (const call of waiting.get(signal) ?? []) call(event)
}

/** `events.addAbortListener`. */
export const addAbortListener = (signal: AbortSignal, listener: Listener): Disposable => {
  checkSignal('signal', signal)
  checkFunction('listener', listener)
  if (!signal.aborted) return { [Symbol.dispose]: onAbort(signal, listener) }
  queueMicrotask(listener)
  return { [Symbol.dispose]: () => undefined }
}
