/** The types of values: how each is stored, read from text, written as text and compared. */

import { toBytes } from '../../../utf8.ts'
import type { Value } from '../../values.ts'
import { raise, unmodelled } from '../errors.ts'
import { compareDecimals, decimalIn } from './decimals.ts'
import { intervalIn, intervalText, lengthMs, spanOf, timestampIn, timestampText } from './times.ts'

/** A value, or NULL. */
export type Datum = Value | null

/** `unknown` is the type of a quoted literal or a parameter until its place decides. */
export type Type =
  | 'bool'
  | WholeType
  | 'numeric'
  | 'float8'
  | 'text'
  | 'varchar'
  | 'name'
  | 'uuid'
  | 'bytea'
  | 'bit'
  | 'json'
  | 'jsonb'
  | 'timestamp'
  | 'timestamptz'
  | 'interval'
  | 'void'
  | 'unknown'

export type WholeType = 'int2' | 'int4' | 'int8'

interface TypeDefinition {
  readonly oid: number
  /** Its name in messages. */
  readonly label: string
  /** Types of one category can be mixed (manual, typeconv). */
  readonly category: string
  /** Undefined if the text is no such value. */
  read(text: string): Value | undefined
  write(value: never): string
  /** Missing if values cannot be compared. */
  readonly compare?: (left: never, right: never) => number
}

const BITS = { int2: 16, int4: 32, int8: 64 }

const fits = (whole: bigint, type: WholeType): boolean => BigInt.asIntN(BITS[type], whole) === whole

/** A whole number is stored as text if a JavaScript number would lose digits. */
export const wholeAs = (type: WholeType, whole: bigint): Value => {
  if (!fits(whole, type)) return raise('22003', `${TYPES[type].label} out of range`)
  return Number.isSafeInteger(Number(whole)) ? Number(whole) : String(whole)
}

const inOrder = <Sortable>(left: Sortable, right: Sortable): number =>
  left < right ? -1 : Number(left > right)

const wholeType = (type: WholeType, oid: number, label: string): TypeDefinition => ({
  oid,
  label,
  category: 'number',
  read(text) {
    if (!/^\s*[+-]?\d+\s*$/.test(text)) return undefined
    const whole = BigInt(text)
    if (fits(whole, type)) return wholeAs(type, whole)
    return raise('22003', `value "${text}" is out of range for type ${label}`)
  },
  write: String,
  compare: (left: Value, right: Value) =>
    typeof left === 'number' && typeof right === 'number'
      ? left - right
      : inOrder(BigInt(left), BigInt(right)),
})

/** A type whose values are stored as their text. Texts are ordered by their code, as with the collation C. */
const textual = (
  oid: number,
  label: string,
  category: string,
  read: TypeDefinition['read'] = (text) => text,
): TypeDefinition => ({ oid, label, category, read, write: String, compare: inOrder })

const jsonType = (oid: number, label: string): TypeDefinition => ({
  oid,
  label,
  category: label,
  read(text) {
    try {
      JSON.parse(text)
      return text
    } catch {
      return raise('22P02', 'invalid input syntax for type json')
    }
  },
  write: String,
})

const timeType = (oid: number, label: string, zone: string): TypeDefinition => ({
  oid,
  label,
  category: 'time',
  read: (text) => timestampIn(text, zone !== ''),
  write: (ms: number) => timestampText(ms, zone),
  compare: inOrder,
})

const floatText = (value: number): string => {
  const size = Math.abs(value)
  if (size === 0 || !Number.isFinite(value) || (size >= 1e-4 && size < 1e15)) return String(value)
  return value.toExponential().replace(/(?<=e[+-])(?=\d$)/, '0')
}

/** Bytes, one character each, as the text of a `bytea`. */
export const hexOf = (bytes: string): string =>
  `\\x${bytes.replace(/[^]/g, (byte) => byte.charCodeAt(0).toString(16).padStart(2, '0'))}`

/** The reverse. */
export const bytesInHex = (hex: string): string =>
  hex.slice(2).replace(/../g, (digits) => String.fromCharCode(parseInt(digits, 16)))

export const TYPES: Readonly<Record<Type, TypeDefinition>> = {
  bool: {
    ...textual(16, 'boolean', 'bool'),
    read(text) {
      if (/^\s*(?:t|true|y|yes|on|1)\s*$/i.test(text)) return 1
      return /^\s*(?:f|false|n|no|off|0)\s*$/i.test(text) ? 0 : undefined
    },
    write: (value: number) => (value === 1 ? 't' : 'f'),
  },
  int2: wholeType('int2', 21, 'smallint'),
  int4: wholeType('int4', 23, 'integer'),
  int8: wholeType('int8', 20, 'bigint'),
  numeric: {
    ...textual(1700, 'numeric', 'number', (text) => decimalIn(text.trim())),
    compare: compareDecimals,
  },
  float8: {
    ...textual(701, 'double precision', 'number'),
    read(text) {
      if (/nan|inf/i.test(text)) return unmodelled(`the number ${text}`)
      return decimalIn(text.trim()) === undefined ? undefined : Number(text)
    },
    write: floatText,
  },
  text: textual(25, 'text', 'text'),
  varchar: textual(1043, 'character varying', 'text'),
  name: textual(19, 'name', 'text'),
  uuid: textual(2950, 'uuid', 'uuid', (text) => {
    const digits = text.toLowerCase().replace(/^\{(.*)\}$/, '$1')
    return /^(?:[\da-f]{4}-?){7}[\da-f]{4}$/.test(digits)
      ? digits.replaceAll('-', '').replace(/^(.{8})(.{4})(.{4})(.{4})/, '$1-$2-$3-$4-')
      : undefined
  }),
  bytea: textual(17, 'bytea', 'bytea', (text) => {
    if (/^\\x(?:[\da-fA-F]{2})*$/.test(text)) return text.toLowerCase()
    return text.includes('\\') ? unmodelled('a bytea with escapes') : hexOf(toBytes(text))
  }),
  bit: textual(1560, 'bit', 'bit', (text) => {
    if (!/^x[\da-f]*$/i.test(text)) return /^[01]*$/.test(text) ? text : undefined
    return text.slice(1).replace(/./g, (digit) => parseInt(digit, 16).toString(2).padStart(4, '0'))
  }),
  json: jsonType(114, 'json'),
  jsonb: jsonType(3802, 'jsonb'),
  timestamp: timeType(1114, 'timestamp without time zone', ''),
  timestamptz: timeType(1184, 'timestamp with time zone', '+00'),
  interval: {
    ...textual(1186, 'interval', 'interval', intervalIn),
    write: intervalText,
    compare: (left: string, right: string) => lengthMs(spanOf(left)) - lengthMs(spanOf(right)),
  },
  void: { oid: 2278, label: 'void', category: 'void', read: () => '', write: () => '' },
  unknown: textual(705, 'unknown', 'unknown'),
}

/** All types. */
export const TYPE_NAMES = Object.keys(TYPES) as readonly Type[]

export const isTime = (type: Type): boolean => TYPES[type].category === 'time'

export const isText = (type: Type): boolean => TYPES[type].category === 'text'

/** The value of a text. */
export const valueIn = (type: Type, text: string): Value => {
  const value = TYPES[type].read(text)
  if (value !== undefined) return value
  const label = type === 'timestamp' ? type : TYPES[type].label
  const code = isTime(type) || type === 'interval' ? '22007' : '22P02'
  return raise(code, `invalid input syntax for type ${label}: "${text}"`)
}

/** The text of a value. */
export const textOf = (type: Type, value: Value): string => TYPES[type].write(value as never)

/** The order of the values of a type. */
export const orderOf = (type: Type): ((left: Value, right: Value) => number) =>
  (TYPES[type].compare as ((left: Value, right: Value) => number) | undefined) ??
  unmodelled(`a comparison of values of the type ${TYPES[type].label}`)
