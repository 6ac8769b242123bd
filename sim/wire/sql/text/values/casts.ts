/** Conversions between types, and where PostgreSQL applies them (pg_cast; manual, typeconv). */

import type { Value } from '../../../../services/sql/values.ts'
import { raise, unmodelled } from '../errors.ts'
import { withPrefix } from './addresses.ts'
import { mapElements, packed } from './arrays.ts'
import { BITS, unpadded } from './built-in-types.ts'
import type { WholeType } from './built-in-types.ts'
import { hexOfWhole } from './bytes.ts'
import type { Context } from './context.ts'
import { decimalIn, roundDecimal } from './decimals.ts'
import { asJsonb, kindOf } from './json.ts'
import { FLOAT_DIGITS, floatAs } from './numbers.ts'
import { floorTo, intervalOf, spanOf, timeOfDay } from './times.ts'
import { aboutType, elementOf, isText, textOf, valueIn, wholeAs } from './types.ts'
import type { Datum, Type } from './types.ts'
import { fromLocal, toLocal } from './zones.ts'
import { DAY_MS } from '../../../../services/sql/stored-dates.ts'

/** A type with the numbers in its brackets: `varchar(20)`. */
export interface SizedType {
  readonly type: Type
  readonly sizes: readonly number[]
}

const OCCASIONS = ['implicit', 'assignment', 'explicit'] as const

/** Where a conversion is asked for; each allows those of the places before it. */
export type Occasion = (typeof OCCASIONS)[number]

export const WHOLES: readonly WholeType[] = ['int2', 'int4', 'int8']

/** Each converts implicitly to those after it. */
export const NUMBERS: readonly Type[] = [...WHOLES, 'numeric', 'float4', 'float8']

/** In doubt, these are chosen among the types of their category. */
export const PREFERRED: readonly Type[] = [
  'bool',
  'float8',
  'oid',
  'text',
  'inet',
  'timestamptz',
  'interval',
]

/** Halves are rounded to the even number. */
export const roundFloat = (value: number): number => {
  const rounded = Math.round(value)
  return Math.abs(value % 1) === 0.5 && rounded % 2 !== 0 ? rounded - 1 : rounded
}

type Convert<From = Value> = (value: From, context: Context) => Datum

type Cast = readonly [least: Occasion, convert: Convert<never>]

const same = (value: Value): Value => value

const toNumber = (from: Type, to: Type, value: Value): Value => {
  if (to === 'float4' || to === 'float8') return floatAs(to, Number(value))
  if (from === 'float4' || from === 'float8') {
    return to === 'numeric'
      ? (decimalIn(String(Number(Number(value).toPrecision(FLOAT_DIGITS[from])))) as string)
      : wholeAs(to as WholeType, BigInt(roundFloat(value as number)))
  }
  if (to === 'numeric') return String(value)
  return wholeAs(
    to as WholeType,
    BigInt(from === 'numeric' ? roundDecimal(value as string, 0) : value),
  )
}

const fromJsonb = (to: Type, json: string): Datum => {
  const kind = kindOf(json)
  if (kind === 'null') return null
  if (kind !== (to === 'bool' ? 'boolean' : 'number'))
    raise(
      '22023',
      `cannot cast jsonb ${kind === 'number' ? 'numeric' : kind} to type ${aboutType(to).label}`,
    )
  return to === 'bool' ? Number(json === 'true') : toNumber('numeric', to, json)
}

/** The number with these binary digits in two's complement. */
const fromBits = (to: WholeType, digits: string, count: number): Value =>
  count > BITS[to]
    ? raise('22003', `${aboutType(to).label} out of range`)
    : wholeAs(to, BigInt.asIntN(BITS[to], BigInt(digits)))

const toOid = (whole: Value): Value =>
  Number(whole) >>> 0 === whole ? whole : raise('22003', 'OID out of range')

const toClock = (ms: number): Datum => (Number.isFinite(ms) ? timeOfDay(ms) : null)

const toInstant: Cast = ['implicit', (ms: number, context) => fromLocal(context.zone(), ms)]

const ofLocalTime = (convert: (ms: number) => Datum): Cast => [
  'assignment',
  (ms: number, context) => convert(toLocal(context.zone(), ms)),
]

const toRelation: Cast = ['implicit', (name: string, context) => context.relationOid(name)]

const toBits: Cast = ['explicit', () => unmodelled('a cast of a number to bit')]

const oidCasts = (oid: Type): Record<string, Cast> => ({
  [`int2 ${oid}`]: ['implicit', (whole: number) => whole >>> 0],
  [`int4 ${oid}`]: ['implicit', (whole: number) => whole >>> 0],
  [`int8 ${oid}`]: ['implicit', toOid],
  [`${oid} int4`]: ['assignment', (whole: number) => whole | 0],
  [`${oid} int8`]: ['assignment', same],
})

const byteaCasts = (whole: WholeType): Record<string, Cast> => ({
  [`bytea ${whole}`]: [
    'explicit',
    (hex: string) => fromBits(whole, `0x0${hex.slice(2)}`, (hex.length - 2) * 4),
  ],
  [`${whole} bytea`]: ['explicit', (value: Value) => hexOfWhole(BigInt(value), BITS[whole] / 8)],
})

const CASTS: Readonly<Record<string, Cast>> = {
  ...oidCasts('oid'),
  ...oidCasts('regclass'),
  ...byteaCasts('int2'),
  ...byteaCasts('int4'),
  ...byteaCasts('int8'),
  'oid regclass': ['implicit', same],
  'regclass oid': ['implicit', same],
  'text regclass': toRelation,
  'varchar regclass': toRelation,
  'xid8 xid': ['explicit', (whole: Value) => Number(BigInt.asUintN(32, BigInt(whole)))],
  'bool int4': ['explicit', same],
  'int4 bool': ['explicit', (whole: number) => Number(whole !== 0)],
  'bit int4': ['explicit', (bits: string) => fromBits('int4', `0b0${bits}`, bits.length)],
  'bit int8': ['explicit', (bits: string) => fromBits('int8', `0b0${bits}`, bits.length)],
  'int4 bit': toBits,
  'int8 bit': toBits,
  'json jsonb': ['assignment', asJsonb],
  'jsonb json': ['assignment', same],
  'date timestamp': ['implicit', same],
  'date timestamptz': toInstant,
  'timestamp timestamptz': toInstant,
  'timestamp date': ['assignment', (ms: number) => floorTo(ms, DAY_MS)],
  'timestamp time': ['assignment', toClock],
  'timestamptz timestamp': ofLocalTime(same),
  'timestamptz date': ofLocalTime((ms) => floorTo(ms, DAY_MS)),
  'timestamptz time': ofLocalTime(toClock),
  'time interval': ['implicit', (ms: number) => intervalOf([0, 0, ms])],
  'interval time': ['assignment', (interval: string) => timeOfDay(spanOf(interval)[2])],
}

const toText = (from: Type, to: Type): Cast => {
  if (to === 'citext') return ['assignment', toText(from, 'text')[1]]
  if (from === 'citext' && (to === 'bpchar' || to === 'name'))
    return ['assignment', toText('text', to)[1]]
  if (from === 'bpchar') return ['implicit', (text: string) => valueIn(to, unpadded(text))]
  if (from === 'bool' && to !== 'name') return ['assignment', (value) => String(value === 1)]
  if (from === 'inet' && to !== 'name') return ['assignment', withPrefix]
  return [
    isText(from) && (from !== 'name' || to === 'text') ? 'implicit' : 'assignment',
    (value, context) => valueIn(to, textOf(from, value, context)),
  ]
}

const ofElements = ([least, convert]: Cast): Cast => [
  least,
  (array, context) => packed(mapElements(array, (each) => convert(each as never, context))),
]

const castBetween = (from: Type, to: Type): Cast | undefined => {
  if (from === to) return ['implicit', same]
  const listed = CASTS[`${from} ${to}`]
  if (listed !== undefined) return listed
  if (NUMBERS.includes(from) && NUMBERS.includes(to)) {
    const isWider = NUMBERS.indexOf(from) < NUMBERS.indexOf(to)
    return [isWider ? 'implicit' : 'assignment', (value) => toNumber(from, to, value)]
  }
  if (from === 'jsonb' && (to === 'bool' || NUMBERS.includes(to)))
    return ['explicit', (json) => fromJsonb(to, json)]
  if (isText(to)) return toText(from, to)
  if (isText(from)) return ['explicit', (text, context) => valueIn(to, text, context)]
  const [one, other] = [elementOf(from), elementOf(to)]
  const inner = one && other && castBetween(one, other)
  return inner && ofElements(inner)
}

/** The function that converts a value; undefined if there is none for this occasion. */
export const conversion = (from: Type, to: Type, occasion: Occasion): Convert | undefined => {
  const [least = occasion, convert] = castBetween(from, to) ?? []
  return OCCASIONS.indexOf(least) <= OCCASIONS.indexOf(occasion)
    ? (convert as Convert | undefined)
    : undefined
}

/** Whether values of one type are used as the other without being asked. */
export const isImplicit = (from: Type, to: Type): boolean =>
  castBetween(from, to)?.[0] === 'implicit'

/** The type to which the values of CASE, COALESCE or IN are converted; the two types that do not match if there is none. */
export const commonType = (types: readonly Type[]): Type | readonly [Type, Type] => {
  const [first = 'text', ...others] = types.filter((type) => type !== 'unknown')
  let common: Type = first
  for (const type of others) {
    if (aboutType(common).category !== aboutType(type).category) return [common, type]
    if (!PREFERRED.includes(common) && isImplicit(common, type) && !isImplicit(type, common))
      common = type
  }
  return common
}

/** The same; undefined unless all of them can be converted to it. */
export const compatibleType = (types: readonly Type[]): Type | undefined => {
  const common = commonType(types)
  if (typeof common !== 'string') return undefined
  return types.every((type) => type === 'unknown' || isImplicit(type, common)) ? common : undefined
}
