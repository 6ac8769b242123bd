/** Errors with Node's messages and codes, but with the classes of the realm. */

import { host } from './environment.ts'

const { inspect } = host.builtin('util')

/** Sets the code of an error. */
export const coded = <Made extends Error>(error: Made, code: string): Made => {
  Object.defineProperty(error, 'code', { value: code, enumerable: true, configurable: true })
  return error
}

const received = (value: unknown): string => {
  if (value === undefined || value === null) return `Received ${String(value)}`
  if (typeof value === 'function') return `Received function ${value.name}`
  if (typeof value === 'object') {
    const name = (value.constructor as { readonly name?: string } | undefined)?.name ?? ''
    return name === ''
      ? `Received ${inspect(value, { depth: -1 })}`
      : `Received an instance of ${name}`
  }
  return `Received type ${typeof value} (${inspect(value, { colors: false }).slice(0, 28)})`
}

/** The error for an argument of the wrong type, e.g. `of type function`. */
export const wrongType = (name: string, expected: string, value: unknown): TypeError =>
  coded(
    new TypeError(
      `The "${name}" ${name.includes('.') ? 'property' : 'argument'} must be ${expected}. ${received(value)}`,
    ),
    'ERR_INVALID_ARG_TYPE',
  )

/** Throws if a value is not a function. */
export const checkFunction: (name: string, value: unknown) => asserts value is Function = (
  name,
  value,
) => {
  if (typeof value !== 'function') throw wrongType(name, 'of type function', value)
}

/** Throws if a value has another type. Null and arrays do not count as objects. */
export const checkType = (name: string, type: string, value: unknown): void => {
  if (typeof value !== type || value === null || Array.isArray(value)) {
    throw wrongType(name, `of type ${type}`, value)
  }
}

/** Throws if a value is not a signal. As in Node, the signal of a library counts, too. */
export const checkSignal = (name: string, value: unknown): void => {
  if (typeof value !== 'object' || value === null || !('aborted' in value)) {
    throw wrongType(name, 'an instance of AbortSignal', value)
  }
}

/** Throws if a value is not an integer that fits into 32 bits without a sign. */
export const checkUint32 = (name: string, value: number): void => {
  checkType(name, 'number', value)
  if (value >>> 0 === value) return
  const range = Number.isInteger(value) ? `>= 0 && <= ${2 ** 32 - 1}` : 'an integer'
  throw coded(
    new RangeError(
      `The value of "${name}" is out of range. It must be ${range}. Received ${value}`,
    ),
    'ERR_OUT_OF_RANGE',
  )
}

/** The error for an operation that a signal has aborted. */
export const aborted = (signal?: AbortSignal): Error =>
  coded(
    Object.assign(new Error('The operation was aborted', { cause: signal?.reason }), {
      name: 'AbortError',
    }),
    'ABORT_ERR',
  )

const { errno } = host.builtin('os').constants

/** The error for a failed system call, e.g. `read ECONNRESET`. */
export const systemError = (call: string, code: string, where = '', more: object = {}): Error => {
  const number = code === 'ENOTFOUND' ? -3008 : -((errno as Record<string, number>)[code] ?? 1)
  return Object.assign(new Error(`${call} ${code}${where}`), {
    errno: number,
    code,
    syscall: call,
    ...more,
  })
}

/** The error for a connection that could not be opened. */
export const connectionError = (code: string, host: string, port: number): Error =>
  code === 'ENOTFOUND'
    ? systemError('getaddrinfo', code, ` ${host}`, { hostname: host })
    : systemError('connect', code, ` ${host}:${port}`, { address: host, port })
