/** `util`, with promises and warnings of the realm. */

import type * as Util from 'node:util'
import { onAbort } from './abort-listeners.ts'
import { eachOwn, host, outside } from './environment.ts'
import { checkFunction, coded } from './node-errors.ts'
import { warn, warningOf } from './process-warnings.ts'

const found = host.builtin('util')

/** The property with the function that `util.promisify` returns. */
export const PROMISIFIED = Symbol.for('nodejs.util.promisify.custom')

type Callback = (error: unknown, value?: unknown) => void
type Call = (this: unknown, ...given: readonly unknown[]) => unknown

const promisify = (call: Call & { [PROMISIFIED]?: Call }): Call => {
  checkFunction('original', call)
  if (call[PROMISIFIED] !== undefined) return call[PROMISIFIED]
  const promised = function (this: unknown, ...given: readonly unknown[]) {
    return new Promise((resolve, reject) => {
      const done: Callback = (error, value) => (error ? reject(error as Error) : resolve(value))
      call.call(this, ...given, done)
    })
  }
  Object.setPrototypeOf(promised, Object.getPrototypeOf(call) as object)
  return Object.defineProperties(promised, Object.getOwnPropertyDescriptors(call))
}
Object.assign(promisify, { custom: PROMISIFIED })

/** The error that Node creates for a promise that was rejected without a reason. */
const reasonOf = (reason: unknown): unknown =>
  reason ||
  coded(
    Object.assign(new Error('Promise was rejected with falsy value'), { reason }),
    'ERR_FALSY_VALUE_REJECTION',
  )

const callbackify = (call: (...given: readonly unknown[]) => Promise<unknown>): Call => {
  checkFunction('original', call)
  return function (this: unknown, ...given: readonly unknown[]) {
    const done = given.at(-1) as Callback
    checkFunction('last argument', done)
    call.apply(this, given.slice(0, -1)).then(
      (value) => outside.nextTick(() => done(null, value)),
      (error: unknown) => outside.nextTick(() => done(reasonOf(error))),
    )
  }
}

/** The codes, or else the functions, of which a process was warned. A function may be in a library that all of them share. */
const warned = eachOwn(() => new Set<unknown>())

const deprecate = (call: Call, message: string, code?: string): Call => {
  const key = code ?? Symbol('deprecated')
  return function (this: unknown, ...given: readonly unknown[]) {
    if (!warned().has(key)) {
      warned().add(key)
      const text = `DeprecationWarning: ${code === undefined ? '' : `[${code}] `}${message}`
      warn(warningOf('DeprecationWarning', message, { code }), text)
    }
    return new.target === undefined
      ? call.apply(this, [...given])
      : (Reflect.construct(call, given, new.target) as unknown)
  }
}

const silent = (): object => Object.assign(() => undefined, { enabled: false })

export const util = Object.assign(Object.create(null), found, {
  promisify,
  callbackify,
  deprecate,
  debuglog: silent,
  debug: silent,
  inherits(own: Call, parent: Call) {
    Object.defineProperty(own, 'super_', { value: parent, writable: true, configurable: true })
    Object.setPrototypeOf(own.prototype as object, parent.prototype as object)
  },
  aborted: (signal: AbortSignal) =>
    new Promise<void>((resolve) => (signal.aborted ? resolve() : onAbort(signal, () => resolve()))),
  // There is no terminal, so no colours.
  styleText: (_style: unknown, text: string) => text,
}) as typeof Util
