/** Compiled expressions, and how operators combine them. */

import { ARITHMETIC, calculate, concatenate, isArithmetic, isBefore } from './operators.ts'
import type { ArithmeticSign, Spot } from './operators.ts'
import type { Frame } from './scope.ts'
import { isTrue, NOTHING } from './values.ts'
import type { LuaValue } from './values.ts'

export type Values = readonly LuaValue[]

/** A compiled expression. */
export interface Expression {
  readonly one: (frame: Frame) => LuaValue
  /** All of its values, if there can be more or fewer than one: for a call, and for `...`. */
  readonly all?: (frame: Frame) => Values
  /** Its name in error messages. */
  readonly name?: string | undefined
  /** The value, for a constant. */
  readonly constant?: { readonly value: LuaValue }
  /** For an expression that can be assigned to: evaluates the table and the key first, and stores later. */
  readonly target?: (frame: Frame) => (value: LuaValue) => void
}

/** The result of a statement that ends the loop or function around it. */
export type Outcome = Values | undefined
export type Statement = (frame: Frame) => Outcome

export const constant = (value: LuaValue): Expression => ({
  one: () => value,
  constant: { value },
})

/** An operation on two constant numbers, which Lua computes at compile time (lcode.c, constfolding). */
const folded = (
  sign: ArithmeticSign,
  { constant: left }: Expression,
  { constant: right }: Expression,
): Expression | undefined => {
  if (typeof left?.value !== 'number' || typeof right?.value !== 'number') return undefined
  const value = ARITHMETIC[sign](left.value, right.value)
  return right.value === 0 && (sign === '/' || sign === '%') ? undefined : constant(value)
}

/** The values of a list of expressions; the last one may have several. */
export const valuesOf = (list: readonly Expression[]): ((frame: Frame) => Values) => {
  const last = list.at(-1)?.all
  const singles = last === undefined ? list : list.slice(0, -1)
  if (singles.length === 0) return last ?? (() => NOTHING)
  return (frame) => {
    const values: LuaValue[] = []
    for (const each of singles) values.push(each.one(frame))
    if (last !== undefined) values.push(...last(frame))
    return values
  }
}

/** An operator between two operands. */
export const binary = (
  sign: string,
  left: Expression,
  right: Expression,
  line: number,
): Expression => {
  const [first, second] = [left.one, right.one]
  const spot: Spot = { line, left: left.name, right: right.name }
  if (isArithmetic(sign)) {
    return (
      folded(sign, left, right) ?? {
        one: (frame) => calculate(frame.run, sign, first(frame), second(frame), spot),
      }
    )
  }
  // If the constant operand does not decide the result, the other operand is returned unchanged, with its name.
  if (left.constant !== undefined && isTrue(left.constant.value) === (sign === 'and')) {
    if (sign === 'and' || sign === 'or') return { one: second, name: right.name }
  }
  switch (sign) {
    case 'and':
      return {
        one(frame) {
          const value = first(frame)
          return isTrue(value) ? second(frame) : value
        },
      }
    case 'or':
      return {
        one(frame) {
          const value = first(frame)
          return isTrue(value) ? value : second(frame)
        },
      }
    case '==':
      return { one: (frame) => first(frame) === second(frame) }
    case '~=':
      return { one: (frame) => first(frame) !== second(frame) }
    case '..':
      return { one: (frame) => concatenate(frame.run, first(frame), second(frame), spot) }
    case '<':
    case '<=':
      return {
        one: (frame) => isBefore(frame.run, first(frame), second(frame), sign === '<=', line),
      }
    default:
      return {
        one(frame) {
          const value = first(frame)
          return isBefore(frame.run, second(frame), value, sign === '>=', line)
        },
      }
  }
}
