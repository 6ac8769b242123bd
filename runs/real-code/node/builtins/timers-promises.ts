/** `timers/promises`. */

import { onAbort } from './abort-listeners.ts'
import { aborted, checkSignal, checkType } from './node-errors.ts'
import { timers } from './timers.ts'
import { PROMISIFIED } from './util.ts'

interface Options {
  readonly signal?: AbortSignal
  readonly ref?: boolean
}

/** Checks the arguments of a timer, and returns its signal. Throws if that is aborted already. */
const signalOf = (ms: unknown, options: Options = {}): AbortSignal | undefined => {
  if (ms !== undefined) checkType('delay', 'number', ms)
  checkType('options', 'object', options)
  const { signal, ref } = options
  if (signal !== undefined) checkSignal('options.signal', signal)
  if (ref !== undefined) checkType('options.ref', 'boolean', ref)
  if (signal?.aborted === true) throw aborted(signal)
  return signal
}

const promised = <Value>(
  start: (task: () => void, ms: number | undefined) => Disposable,
  ms: number | undefined,
  value: Value,
  options: Options | undefined,
): Promise<Value> =>
  new Promise((resolve, reject) => {
    const signal = signalOf(ms, options)
    const timer = start(() => {
      stopListening?.()
      resolve(value)
    }, ms)
    const stopListening =
      signal &&
      onAbort(signal, () => {
        timer[Symbol.dispose]()
        reject(aborted(signal))
      })
  })

const { setTimeout, setInterval, setImmediate } = timers

const later = <Value>(ms?: number, value?: Value, options?: Options) =>
  promised(setTimeout, ms, value, options)
const soon = <Value>(value?: Value, options?: Options) =>
  promised((task) => setImmediate(task), undefined, value, options)

/** One timer repeats, however long the body of the loop takes. Periods that have passed meanwhile are yielded at once. */
async function* repeatedly<Value>(ms?: number, value?: Value, options?: Options) {
  const signal = signalOf(ms, options)
  let due = 0
  let wake: (() => void) | undefined
  const timer = setInterval(() => {
    due++
    wake?.()
  }, ms)
  const stopListening =
    signal &&
    onAbort(signal, () => {
      timer.close()
      wake?.()
    })
  try {
    while (signal?.aborted !== true) {
      if (due === 0) await new Promise<void>((resolve) => (wake = resolve))
      for (; due > 0; due--) yield value
    }
    throw aborted(signal)
  } finally {
    timer.close()
    stopListening?.()
  }
}

export const timersPromises = {
  setTimeout: later,
  setImmediate: soon,
  setInterval: repeatedly,
  scheduler: {
    wait: (ms: number, options?: Options) => later(ms, undefined, options),
    yield: () => soon(),
  },
}

Object.assign(setTimeout, { [PROMISIFIED]: later })
Object.assign(setImmediate, { [PROMISIFIED]: soon })
