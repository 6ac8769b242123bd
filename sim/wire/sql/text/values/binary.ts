/** The binary format of parameters and results. Bytes are written like a `bytea`. */

import { fromBytes, toBytes } from '../../../../services/utf8.ts'
import type { Value } from '../../../../services/sql/values.ts'
import { raise, unmodelled } from '../errors.ts'
import { storedWhole } from './built-in-types.ts'
import { bytesInHex, hexOf, hexOfWhole } from './bytes.ts'
import { YEAR_2000_MS } from './times.ts'
import { aboutType, isEnum, isText, valueIn } from './types.ts'
import type { Type } from './types.ts'
import { DAY_MS } from '../../../../services/sql/stored-dates.ts'

/** A format with a fixed number of bytes, which are read as one signed number. */
type Fixed = readonly [size: number, read: (bits: bigint) => Value, write: (value: never) => bigint]

const since2000 = (ms: number): number =>
  Number.isFinite(ms) ? ms - YEAR_2000_MS : unmodelled('an infinite timestamp in binary format')

const TIMESTAMP: Fixed = [
  8,
  (micros) => YEAR_2000_MS + Number(micros) / 1_000,
  (ms) => BigInt(Math.round(since2000(ms) * 1_000)),
]

const FIXED: Readonly<Partial<Record<Type, Fixed>>> = {
  bool: [1, (bits) => Number(bits !== 0n), BigInt],
  int2: [2, Number, BigInt],
  int4: [4, Number, BigInt],
  int8: [8, storedWhole, BigInt],
  oid: [4, (bits) => Number(bits) >>> 0, BigInt],
  float8: [
    8,
    (bits) => new Float64Array(BigInt64Array.of(bits).buffer)[0] as number,
    (value) => new BigInt64Array(Float64Array.of(value).buffer)[0] as bigint,
  ],
  date: [4, (days) => YEAR_2000_MS + Number(days) * DAY_MS, (ms) => BigInt(since2000(ms) / DAY_MS)],
  timestamp: TIMESTAMP,
  timestamptz: TIMESTAMP,
  uuid: [
    16,
    (bits) => valueIn('uuid', hexOfWhole(bits, 16).slice(2)),
    (uuid: string) => BigInt(`0x${uuid.replaceAll('-', '')}`),
  ],
}

const fixedFormat = (type: Type): Fixed =>
  FIXED[type] ?? unmodelled(`the binary format of the type ${aboutType(type).label}`)

const isSentAsText = (type: Type): boolean =>
  isText(type) || isEnum(type) || type === 'json' || type === 'void'

/** The value of a parameter. `position` counts from 1. */
export const fromBinary = (type: Type, hex: string, position: number): Value => {
  if (type === 'bytea') return hex
  if (isSentAsText(type)) return valueIn(type, fromBytes(bytesInHex(hex)))
  const [size, read] = fixedFormat(type)
  const digits = hex.slice(2)
  if (digits.length < size * 2)
    raise('08P01', `${size === 1 ? 'no' : 'insufficient'} data left in message`)
  if (digits.length > size * 2)
    raise('22P03', `incorrect binary data format in bind parameter ${position}`)
  return read(BigInt.asIntN(size * 8, BigInt(`0x${digits}`)))
}

export const toBinary = (type: Type, value: Value): string => {
  if (type === 'bytea') return value as string
  if (isSentAsText(type)) return hexOf(toBytes(value as string))
  const [size, , write] = fixedFormat(type)
  return hexOfWhole(write(value as never), size)
}
