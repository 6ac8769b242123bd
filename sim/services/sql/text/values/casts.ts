/** Conversions between types, and where PostgreSQL applies them (pg_cast; manual, typeconv). */

import type { Value } from '../../values.ts'
import { raise, unknownToModel, unmodelled } from '../errors.ts'
import type { TypeName } from '../syntax/tree.ts'
import { decimalIn, roundDecimal } from './decimals.ts'
import { inMicros } from './times.ts'
import { isText, isTime, textOf, TYPES, valueIn, wholeAs } from './types.ts'
import type { Type, WholeType } from './types.ts'

/** A type with the numbers in its brackets: `varchar(20)`. */
export interface SizedType {
  readonly type: Type
  readonly sizes: readonly number[]
}

/** Where a conversion is asked for; each allows those of the places before it. */
export type Occasion = 'implicit' | 'assignment' | 'explicit'

/** Each converts implicitly to those after it. */
const NUMBERS: readonly Type[] = ['int2', 'int4', 'int8', 'numeric', 'float8']

/** The type that a name stands for. */
export const typeNamed = ({ names, typmods = [], arrayBounds }: TypeName): SizedType => {
  const name = names.at(-1)?.String.sval ?? ''
  if (arrayBounds !== undefined) return unmodelled(`an array of ${name} other than in "= ANY (…)"`)
  if (!Object.hasOwn(TYPES, name))
    return unknownToModel(`the type ${name === 'bpchar' ? 'char' : name}`)
  return { type: name as Type, sizes: typmods.map(({ A_Const }) => A_Const.ival?.ival ?? 0) }
}

/** Whether values of one type are used as the other without being asked. */
export const isImplicit = (from: Type, to: Type): boolean =>
  from === to ||
  (isText(from) && isText(to)) ||
  (from === 'timestamp' && to === 'timestamptz') ||
  (NUMBERS.includes(from) && NUMBERS.indexOf(from) < NUMBERS.indexOf(to))

/** Halves are rounded to the even number. */
export const roundFloat = (value: number): number => {
  const rounded = Math.round(value)
  return Math.abs(value % 1) === 0.5 && rounded % 2 !== 0 ? rounded - 1 : rounded
}

type Convert = (value: Value) => Value

const same: Convert = (value) => value

const toNumber = (from: Type, to: Type): Convert => {
  if (to === 'float8') return Number
  if (to === 'numeric') {
    return from === 'float8'
      ? (value) => decimalIn(String(Number(Number(value).toPrecision(15)))) as string
      : String
  }
  const whole: Convert =
    from === 'float8'
      ? (value) => roundFloat(value as number)
      : from === 'numeric'
        ? (value) => roundDecimal(value as string, 0)
        : same
  return (value) => wholeAs(to as WholeType, BigInt(whole(value)))
}

const EXPLICIT: Readonly<Record<string, Convert>> = {
  'bool int4': same,
  'int4 bool': (value) => Number(value !== 0),
  'bit int4': (bits) => wholeAs('int4', BigInt.asIntN(32, BigInt(`0b0${bits}`))),
  'bit int8': (bits) => wholeAs('int8', BigInt.asIntN(64, BigInt(`0b0${bits}`))),
}

/** The function that converts a value; undefined if there is none for this occasion. */
export const conversion = (from: Type, to: Type, occasion: Occasion): Convert | undefined => {
  if (occasion === 'implicit' && !isImplicit(from, to)) return undefined
  if (from === to || (isTime(from) && isTime(to))) return same
  if (from.startsWith('json') && to.startsWith('json')) return same
  if (NUMBERS.includes(from) && NUMBERS.includes(to)) return toNumber(from, to)
  if (isText(to)) {
    return from === 'bool' ? (value) => String(value === 1) : (value) => textOf(from, value)
  }
  if (occasion !== 'explicit') return undefined
  if (isText(from)) return (value) => valueIn(to, value as string)
  if (from === 'jsonb' || to === 'bit') return unmodelled(`a cast from ${from} to ${to}`)
  return EXPLICIT[`${from} ${to}`]
}

/** The function that makes a value fit the size of its type; undefined if every value does. */
export const sizing = ({ type, sizes }: SizedType, occasion: Occasion): Convert | undefined => {
  const [size, scale = 0] = sizes
  if (size === undefined) return undefined
  if (type === 'bit') return (bits) => String(bits).slice(0, size).padEnd(size, '0')
  if (isTime(type)) {
    const stepMs = Number(`1e${3 - size}`)
    return (ms) => inMicros(Math.round((ms as number) / stepMs) * stepMs)
  }
  if (type === 'numeric') {
    return (value) => {
      const rounded = roundDecimal(value as string, scale)
      const digits = rounded.replace(/^-?0*|\..*/g, '').length
      return digits > size - scale ? raise('22003', 'numeric field overflow') : rounded
    }
  }
  if (type !== 'varchar') return unmodelled(`the type ${type} with a precision`)
  return (value) => {
    if ((value as string).length <= size) return value
    const characters = Array.from(value as string)
    const isCut = occasion === 'explicit' || characters.slice(size).every((each) => each === ' ')
    return isCut
      ? characters.slice(0, size).join('')
      : raise('22001', `value too long for type character varying(${size})`)
  }
}

/** The type to which the values of CASE, COALESCE or IN are converted; the two types that do not match if there is none. */
export const commonType = (types: readonly Type[]): Type | readonly [Type, Type] => {
  let common: Type = 'unknown'
  for (const type of types) {
    if (type === 'unknown') continue
    if (common !== 'unknown' && TYPES[common].category !== TYPES[type].category)
      return [common, type]
    if (common === 'unknown' || !isImplicit(type, common)) common = type
  }
  return common === 'unknown' ? 'text' : common
}
