/** The types that every database has: how each is stored, read from text, written as text and compared (pg_type.dat). */

import type { Value } from '../../../../services/sql/values.ts'
import { raise, unmodelled } from '../errors.ts'
import { truncated } from '../syntax/tokens.ts'
import { compareInet, inetIn } from './addresses.ts'
import { byteaIn } from './bytes.ts'
import type { Context } from './context.ts'
import { compareDecimals, shortestDecimal } from './decimals.ts'
import { asJsonb, compareJsonb, jsonbKey, jsonIn } from './json.ts'
import { floatIn, floatText, numericIn, wholeIn } from './numbers.ts'
import type { FloatType } from './numbers.ts'
import { compareLists, inOrder } from './order.ts'
import { dateIn, intervalIn, timeIn, timestampIn } from './time-input.ts'
import { clockText, dateText, intervalText, lengthMs, spanOf, timestampText } from './times.ts'

/** Types of one category can be mixed (manual, typeconv). The letters are those of `pg_type`. */
export const CATEGORIES = {
  array: 'A',
  bool: 'B',
  time: 'D',
  enum: 'E',
  address: 'I',
  number: 'N',
  void: 'P',
  range: 'R',
  text: 'S',
  interval: 'T',
  other: 'U',
  bit: 'V',
  unknown: 'X',
}

export interface TypeDefinition {
  readonly oid: number
  /** 0 if there are no arrays of it. */
  readonly arrayOid: number
  /** Its name in messages. */
  readonly label: string
  readonly category: keyof typeof CATEGORIES
  /** Undefined if the text is no such value. */
  read(text: string, context: Context): Value | undefined
  write(value: never, context: Context): string
  /** Undefined if its values have no order. */
  readonly compare: ((left: never, right: never) => number) | undefined
  /** For a type whose equal values can be stored differently: what they have in common. */
  readonly key?: (value: never) => Value
}

type Names = readonly [oid: number, arrayOid: number, label: string]

/** By default, values are stored as their text, and ordered by their code as with the collation C. */
export const defineType = (
  [oid, arrayOid, label]: Names,
  category: TypeDefinition['category'],
  own: Partial<TypeDefinition> = {},
): TypeDefinition => ({
  oid,
  arrayOid,
  label,
  category,
  read: String,
  write: String,
  compare: inOrder,
  ...own,
})

export const BITS = { int2: 16, int4: 32, int8: 64 }

export type WholeType = keyof typeof BITS

/** A whole number is stored as text if a JavaScript number would lose digits. */
export const storedWhole = (whole: bigint): Value =>
  Number.isSafeInteger(Number(whole)) ? Number(whole) : String(whole)

const compareWholes = (left: Value, right: Value): number =>
  typeof left === 'number' && typeof right === 'number'
    ? left - right
    : inOrder(BigInt(left), BigInt(right))

const wholeType = (type: WholeType, names: Names): TypeDefinition =>
  defineType(names, 'number', {
    read(text) {
      const whole = wholeIn(text)
      if (whole === undefined) return undefined
      if (BigInt.asIntN(BITS[type], whole) === whole) return storedWhole(whole)
      return raise('22003', `value "${text}" is out of range for type ${names[2]}`)
    },
    compare: compareWholes,
  })

const floatType = (type: FloatType, names: Names): TypeDefinition =>
  defineType(names, 'number', {
    read: (text) => floatIn(type, names[2], text),
    write: (value: number) => floatText(type, value),
  })

const unsignedIn = (text: string, bits: number): Value | undefined => {
  if (!/\d/.test(text)) return undefined
  const isPlain = /^\s*(?:0|[1-9]\d*)\s*$/.test(text) && BigInt(text) >> BigInt(bits) === 0n
  return isPlain ? storedWhole(BigInt(text)) : unmodelled(`an identifier in the form '${text}'`)
}

export const boolIn = (text: string): number | undefined => {
  if (/^\s*(?:t|tr|true?|y|yes?|on|1)\s*$/i.test(text)) return 1
  return /^\s*(?:f|fal?|false?|no?|off?|0)\s*$/i.test(text) ? 0 : undefined
}

const uuidIn = (text: string): string | undefined => {
  const digits = text.toLowerCase().replace(/^\{(.*)\}$/, '$1')
  return /^(?:[\da-f]{4}-?){7}[\da-f]{4}$/.test(digits)
    ? digits.replaceAll('-', '').replace(/^(.{8})(.{4})(.{4})(.{4})/, '$1-$2-$3-$4-')
    : undefined
}

const bitsIn = (text: string): string => {
  const isHex = /^x/i.test(text)
  const digits = text.replace(/^[bx]/i, '')
  const wrong = (isHex ? /[^\da-f]/iu : /[^01]/u).exec(digits)?.[0]
  if (wrong) raise('22P02', `"${wrong}" is not a valid ${isHex ? 'hexadecimal' : 'binary'} digit`)
  return isHex
    ? digits.replace(/./g, (digit) => parseInt(digit, 16).toString(2).padStart(4, '0'))
    : digits
}

/** The spaces at the end of a `char(n)` do not count. */
export const unpadded = (text: string): string => text.replace(/ +$/, '')

/** Only ASCII, as with the collation C. */
export const lower = (text: string): string => text.replace(/[A-Z]+/g, (word) => word.toLowerCase())

const placeOf = (tid: string): readonly number[] => tid.slice(1, -1).split(',').map(Number)

const tidIn = (text: string): string | undefined => {
  if (/^\( *\d{1,9}, *\d{1,5}\)$/.test(text)) return `(${placeOf(text).join()})`
  return text.includes(',') ? unmodelled(`a tid in the form '${text}'`) : undefined
}

const lsnIn = (text: string): Value | undefined => {
  const [, high, low = ''] = /^([\da-f]{1,8})\/([\da-f]{1,8})$/i.exec(text) ?? []
  return high === undefined ? undefined : storedWhole(BigInt(`0x${high}${low.padStart(8, '0')}`))
}

const lsnText = (lsn: Value): string =>
  [BigInt(lsn) >> 32n, BigInt.asUintN(32, BigInt(lsn))]
    .map((half) => half.toString(16).toUpperCase())
    .join('/')

/** For a type whose values are compared by something else than what is stored. */
const comparedBy = (key: (value: string) => Value) => ({
  key,
  compare: (left: string, right: string) => inOrder(key(left), key(right)),
})

export const BUILT_IN_TYPES = {
  bool: defineType([16, 1000, 'boolean'], 'bool', {
    read: boolIn,
    write: (value: number) => (value === 1 ? 't' : 'f'),
  }),
  int2: wholeType('int2', [21, 1005, 'smallint']),
  int4: wholeType('int4', [23, 1007, 'integer']),
  int8: wholeType('int8', [20, 1016, 'bigint']),
  numeric: defineType([1700, 1231, 'numeric'], 'number', {
    read: numericIn,
    compare: compareDecimals,
    key: shortestDecimal,
  }),
  float4: floatType('float4', [700, 1021, 'real']),
  float8: floatType('float8', [701, 1022, 'double precision']),
  oid: defineType([26, 1028, 'oid'], 'number', { read: (text) => unsignedIn(text, 32) }),
  regclass: defineType([2205, 2210, 'regclass'], 'number', {
    read: (text, context) =>
      /^\d+$/.test(text) ? unsignedIn(text, 32) : context.relationOid(text),
    write: (oid: number, context) => context.relationName(oid),
  }),
  xid: defineType([28, 1011, 'xid'], 'other', {
    read: (text) => unsignedIn(text, 32),
    compare: undefined,
  }),
  xid8: defineType([5069, 271, 'xid8'], 'other', {
    read: (text) => unsignedIn(text, 64),
    compare: compareWholes,
  }),
  tid: defineType([27, 1010, 'tid'], 'other', {
    read: tidIn,
    compare: (left: string, right: string) => compareLists(placeOf(left), placeOf(right), inOrder),
  }),
  pg_lsn: defineType([3220, 3221, 'pg_lsn'], 'other', {
    read: lsnIn,
    write: lsnText,
    compare: compareWholes,
  }),
  text: defineType([25, 1009, 'text'], 'text'),
  varchar: defineType([1043, 1015, 'character varying'], 'text'),
  bpchar: defineType([1042, 1014, 'character'], 'text', comparedBy(unpadded)),
  name: defineType([19, 1003, 'name'], 'text', { read: truncated }),
  uuid: defineType([2950, 2951, 'uuid'], 'other', { read: uuidIn }),
  bytea: defineType([17, 1001, 'bytea'], 'other', { read: byteaIn }),
  bit: defineType([1560, 1561, 'bit'], 'bit', { read: bitsIn }),
  inet: defineType([869, 1041, 'inet'], 'address', { read: inetIn, compare: compareInet }),
  json: defineType([114, 199, 'json'], 'other', { read: jsonIn, compare: undefined }),
  jsonb: defineType([3802, 3807, 'jsonb'], 'other', {
    read: (text) => asJsonb(jsonIn(text)),
    compare: compareJsonb,
    key: jsonbKey,
  }),
  date: defineType([1082, 1182, 'date'], 'time', { read: dateIn, write: dateText }),
  time: defineType([1083, 1183, 'time without time zone'], 'time', {
    read: timeIn,
    write: clockText,
  }),
  timestamp: defineType([1114, 1115, 'timestamp without time zone'], 'time', {
    read: (text) => timestampIn(text),
    write: (ms: number) => timestampText(ms),
  }),
  timestamptz: defineType([1184, 1185, 'timestamp with time zone'], 'time', {
    read: (text, context) => timestampIn(text, context.zone()),
    write: (ms: number, context) => timestampText(ms, context.zone()),
  }),
  interval: defineType([1186, 1187, 'interval'], 'interval', {
    read: intervalIn,
    write: intervalText,
    ...comparedBy((interval) => lengthMs(spanOf(interval))),
  }),
  void: defineType([2278, 0, 'void'], 'void', { read: () => '', compare: undefined }),
  /** The type of a quoted literal or a parameter until its place decides. */
  unknown: defineType([705, 0, 'unknown'], 'unknown'),
}

/** A real server numbers them when it creates the extension. */
export const EXTENSION_TYPES = {
  citext: defineType([16_385, 16_390, 'citext'], 'text', comparedBy(lower)),
}
