/** The operators of Lua 5.1, with its error messages. */

import { SimulationError } from '../../../kernel/errors.ts'
import { toNumber, toText } from './numbers.ts'
import { GlobalNames, LuaTable, typeOf } from './values.ts'
import type { LuaValue, Run } from './values.ts'

/** The position of an operator, and the names of its operands: `local 'x'`. */
export interface Spot {
  readonly line: number
  readonly left?: string | undefined
  readonly right?: string | undefined
}

const wrongType = (
  run: Run,
  what: string,
  value: LuaValue,
  name: string | undefined,
  line: number,
): unknown => {
  const type = typeOf(value)
  return run.error(
    name === undefined
      ? `attempt to ${what} a ${type} value`
      : `attempt to ${what} ${name} (a ${type} value)`,
    line,
  )
}

/** `x ^ n`. Other exponents are not supported, because the last bits of the result differ between machines. */
export const power = (base: number, exponent: number): number => {
  if (exponent === 0.5) return Math.sqrt(base)
  if (!Number.isInteger(exponent) || Math.abs(exponent) > 1024) {
    throw new SimulationError(
      `a Redis script computes ${base} ^ ${exponent}; locksim supports only whole exponents up to 1024, and 0.5`,
    )
  }
  let result = 1
  for (let count = Math.abs(exponent); count > 0; count--) result *= base
  return exponent < 0 ? 1 / result : result
}

export const ARITHMETIC = {
  '+': (left: number, right: number) => left + right,
  '-': (left: number, right: number) => left - right,
  '*': (left: number, right: number) => left * right,
  '/': (left: number, right: number) => left / right,
  '%': (left: number, right: number) => left - Math.floor(left / right) * right,
  '^': power,
} as const

export type ArithmeticSign = keyof typeof ARITHMETIC

export const isArithmetic = (sign: string): sign is ArithmeticSign => sign in ARITHMETIC

export const calculate = (
  run: Run,
  sign: ArithmeticSign,
  left: LuaValue,
  right: LuaValue,
  spot: Spot,
): number => {
  const first = toNumber(left)
  const second = toNumber(right)
  if (first !== undefined && second !== undefined) return ARITHMETIC[sign](first, second)
  throw first === undefined
    ? wrongType(run, 'perform arithmetic on', left, spot.left, spot.line)
    : wrongType(run, 'perform arithmetic on', right, spot.right, spot.line)
}

export const concatenate = (run: Run, left: LuaValue, right: LuaValue, spot: Spot): string => {
  const first = toText(left)
  const second = toText(right)
  if (first !== undefined && second !== undefined) {
    run.allocate(first.length + second.length, spot.line)
    return first + second
  }
  throw first === undefined
    ? wrongType(run, 'concatenate', left, spot.left, spot.line)
    : wrongType(run, 'concatenate', right, spot.right, spot.line)
}

/** `left < right`, or `left <= right`. Texts are compared byte by byte. */
export const isBefore = (
  run: Run,
  left: LuaValue,
  right: LuaValue,
  orEqual: boolean,
  line: number,
): boolean => {
  if (typeof left === 'number' && typeof right === 'number') {
    return orEqual ? left <= right : left < right
  }
  if (typeof left === 'string' && typeof right === 'string') {
    return orEqual ? left <= right : left < right
  }
  const [one, other] = [typeOf(left), typeOf(right)]
  throw run.error(
    one === other
      ? `attempt to compare two ${one} values`
      : `attempt to compare ${one} with ${other}`,
    line,
  )
}

export const lengthOf = (run: Run, value: LuaValue, spot: Spot): number => {
  if (typeof value === 'string' || value instanceof LuaTable) return value.length
  throw wrongType(run, 'get length of', value, spot.left, spot.line)
}

/** `object[key]`. The methods of strings are in the library `string`. */
export const fieldOf = (run: Run, object: LuaValue, key: LuaValue, spot: Spot): LuaValue => {
  if (object instanceof GlobalNames && typeof key === 'string')
    return object.read(run, key, spot.line)
  if (object instanceof LuaTable) return object.get(key)
  const methods = typeof object === 'string' ? run.globals.get('string') : undefined
  if (methods instanceof LuaTable) return methods.get(key)
  throw wrongType(run, 'index', object, spot.left, spot.line)
}

export const setField = (
  run: Run,
  object: LuaValue,
  key: LuaValue,
  value: LuaValue,
  spot: Spot,
): void => {
  if (!(object instanceof LuaTable)) throw wrongType(run, 'index', object, spot.left, spot.line)
  if (object.isLocked) throw run.error('Attempt to modify a readonly table', spot.line)
  if (key === undefined) throw run.error('table index is nil', spot.line)
  if (Number.isNaN(key)) throw run.error('table index is NaN', spot.line)
  object.set(key, value)
}

export const callValue = (
  run: Run,
  callee: LuaValue,
  args: readonly LuaValue[],
  spot: Spot,
): readonly LuaValue[] => {
  if (typeof callee !== 'function') throw wrongType(run, 'call', callee, spot.left, spot.line)
  run.line = spot.line
  return callee(run, args)
}
