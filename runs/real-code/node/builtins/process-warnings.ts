/** Warnings of a process: notes of the run, and events of `process`. */

import { currentProcess, outside } from './environment.ts'
import { checkType, wrongType } from './node-errors.ts'
import { print } from './program-output.ts'

const isDeprecation = ({ name }: Error): boolean => name === 'DeprecationWarning'

/** Emits a warning in the next tick. */
export const announce = (warning: Error): void =>
  outside.nextTick(() => {
    if (isDeprecation(warning) && currentProcess().throwDeprecation) throw warning
    currentProcess().emit('warning', warning)
  })

/** The same, and prints a text at once. */
export const warn = (warning: Error, text = `${warning.name}: ${warning.message}`): void => {
  if (isDeprecation(warning) && currentProcess().noDeprecation === true) return
  print(text)
  announce(warning)
}

/** Creates a warning. Properties without a value are left out. */
export const warningOf = (name: string, message: string, properties: object = {}): Error => {
  const given = Object.entries(properties).filter(([, value]) => value !== undefined)
  return Object.assign(new Error(message), { name }, Object.fromEntries(given))
}

interface Details {
  readonly type?: unknown
  readonly code?: unknown
  readonly detail?: unknown
}

/** A function in place of type or code only shortens the stack. */
const textOf = (name: string, value: unknown): string | undefined => {
  if (value === undefined || typeof value === 'function') return undefined
  checkType(name, 'string', value)
  return value as string
}

/** `process.emitWarning`. */
export const emitWarning = (warning: unknown, second?: unknown, third?: unknown): void => {
  const { type, code, detail }: Details =
    typeof second === 'object' && second !== null ? second : { type: second, code: third }
  const name = textOf('type', type) || 'Warning'
  const properties = {
    code: textOf('code', code),
    detail: typeof detail === 'string' ? detail : undefined,
  }
  if (typeof warning === 'string') warn(warningOf(name, warning, properties), warning)
  else if (warning instanceof Error) warn(warning)
  else throw wrongType('warning', 'of type string or an instance of Error', warning)
}
