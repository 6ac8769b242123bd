/** The library `cmsgpack` of scripts (lua_cmsgpack.c of Redis 7.0). */

import { SimulationError } from '../../../kernel/errors.ts'
import { functions } from './arguments.ts'
import type { Arguments } from './arguments.ts'
import { LuaError, LuaTable } from './values.ts'
import type { LuaValue, Run } from './values.ts'

/** A table at this depth is packed as nil, so a table that contains itself has an end. */
const PACKED_DEPTH_MAX = 16
/** Low enough for every JavaScript engine. Redis stops at about 4,000. */
const UNPACKED_DEPTH_MAX = 1_000

/** The first byte of each format. Those of a list are for 1, 2, 4 and 8 bytes that follow it. */
const NIL = 0xc0
const FALSE = 0xc2
const TRUE = 0xc3
const FLOAT = 0xca
const DOUBLE = 0xcb
const UNSIGNED = [0xcc, 0xcd, 0xce, 0xcf]
const SIGNED = [0xd0, 0xd1, 0xd2, 0xd3]

/** A format with a size. Below `shortBelow`, the size is added to the byte `short`. */
interface SizedFormat {
  readonly short: number
  readonly shortBelow: number
  readonly long: readonly (number | undefined)[]
}

const TEXT: SizedFormat = { short: 0xa0, shortBelow: 32, long: [0xd9, 0xda, 0xdb] }
const ARRAY: SizedFormat = { short: 0x90, shortBelow: 16, long: [undefined, 0xdc, 0xdd] }
const MAP: SizedFormat = { short: 0x80, shortBelow: 16, long: [undefined, 0xde, 0xdf] }

/** The result of 0/0 on x86. JavaScript does not fix the bits of NaN. */
const PACKED_NAN = '\xcb\xff\xf8\0\0\0\0\0\0'

/** Converts between numbers and their bytes. It keeps nothing from one use to the next. */
const scratch = new DataView(new ArrayBuffer(8))

const byte = (code: number): string => String.fromCharCode(code)

/** A first byte, and the last bytes of the scratch space. */
const withScratch = (first: number, count: number): string => {
  let bytes = byte(first)
  for (let at = 8 - count; at < 8; at++) bytes += byte(scratch.getUint8(at))
  return bytes
}

/** A whole number in the shortest of these formats that can hold it. */
const packWhole = (value: number, formats: SizedFormat['long']): string => {
  const exact = BigInt(value)
  const cut = (bits: number): bigint =>
    value < 0 ? BigInt.asIntN(bits, exact) : BigInt.asUintN(bits, exact)
  const index = formats.findIndex((first, at) => first !== undefined && cut(8 << at) === exact)
  scratch.setBigInt64(0, exact)
  return withScratch(formats[index] as number, 1 << index)
}

const packNumber = (value: number): string => {
  if (Number.isInteger(value) && value >= -(2 ** 63) && value < 2 ** 63) {
    if (value >= -32 && value < 128) return byte(value & 0xff)
    return packWhole(value, value < 0 ? SIGNED : UNSIGNED)
  }
  if (Number.isNaN(value)) return PACKED_NAN
  if (Math.fround(value) === value) {
    scratch.setFloat32(4, value)
    return withScratch(FLOAT, 4)
  }
  scratch.setFloat64(0, value)
  return withScratch(DOUBLE, 8)
}

const packSize = (size: number, { short, shortBelow, long }: SizedFormat): string =>
  size < shortBelow ? byte(short + size) : packWhole(size, long)

const pack = (run: Run, value: LuaValue, depth: number): string => {
  if (typeof value === 'string') return packSize(value.length, TEXT) + value
  if (typeof value === 'number') return packNumber(value)
  if (typeof value === 'boolean') return byte(value ? TRUE : FALSE)
  if (!(value instanceof LuaTable) || depth === PACKED_DEPTH_MAX) return byte(NIL)
  run.step()
  const keys = value.keys()
  const isArray = keys.every((key, index) => key === index + 1)
  const items = keys.flatMap((key) => (isArray ? [value.get(key)] : [key, value.get(key)]))
  const packed = items.map((item) => pack(run, item, depth + 1))
  return packSize(keys.length, isArray ? ARRAY : MAP) + packed.join('')
}

/** Reads one value after the other. */
class Unpacker {
  at: number
  private readonly run: Run
  private readonly bytes: string

  constructor(run: Run, bytes: string, at: number) {
    this.run = run
    this.bytes = bytes
    this.at = at
  }

  value(depth: number): LuaValue {
    const first = this.bytes.charCodeAt(this.skip(1))
    if (first < 0x80) return first
    if (first >= 0xe0) return first - 0x100
    if (first === NIL) return undefined
    if (first === TRUE || first === FALSE) return first === TRUE
    if (first === FLOAT) return this.load(4).getFloat32(4)
    if (first === DOUBLE) return this.load(8).getFloat64(0)
    const length = this.size(first, TEXT)
    if (length !== undefined) return this.bytes.slice(this.skip(length), this.at)
    return this.whole(first) ?? this.table(first, depth)
  }

  /** Moves on, and returns the position before that. */
  private skip(count: number): number {
    const { at } = this
    if (at + count > this.bytes.length) throw this.run.error('Missing bytes in input.')
    this.at += count
    return at
  }

  /** Copies the next bytes to the end of the scratch space, after zeros. */
  private load(count: number): DataView {
    const start = this.skip(count) + count - 8
    for (let at = 0; at < 8; at++) {
      scratch.setUint8(at, at < 8 - count ? 0 : this.bytes.charCodeAt(start + at))
    }
    return scratch
  }

  private whole(first: number): number | undefined {
    const isSigned = SIGNED.includes(first)
    const index = (isSigned ? SIGNED : UNSIGNED).indexOf(first)
    if (index < 0) return undefined
    // Redis reads an unsigned number of 64 bits as a signed one.
    const exact = this.load(1 << index).getBigInt64(0)
    return Number(isSigned ? BigInt.asIntN(8 << index, exact) : exact)
  }

  private size(first: number, { short, shortBelow, long }: SizedFormat): number | undefined {
    if (first >= short && first < short + shortBelow) return first - short
    const index = long.indexOf(first)
    return index < 0 ? undefined : this.load(1 << index).getUint32(4)
  }

  /** An array or a map. Redis does not know the formats `bin` and `ext`. */
  private table(first: number, depth: number): LuaTable {
    const { run } = this
    const length = this.size(first, ARRAY)
    const size = length ?? this.size(first, MAP)
    if (size === undefined) throw run.error('Bad data format in input.')
    if (depth === UNPACKED_DEPTH_MAX) {
      throw new SimulationError(
        `a Redis script unpacks more than ${depth} nested tables (line ${run.line}), which locksim does not model`,
      )
    }
    const table = new LuaTable()
    for (let index = 1; index <= size; index++) {
      const key = length === undefined ? this.value(depth + 1) : index
      const value = this.value(depth + 1)
      if (key === undefined || Number.isNaN(key)) {
        throw new LuaError(`table index is ${key === undefined ? 'nil' : 'NaN'}`, run.line)
      }
      table.set(key, value)
    }
    return table
  }
}

/** Up to `limit` values, after the offset of the next one or -1. If both numbers are 0: all values, and no offset. */
const unpack = (given: Arguments, limit: number, offset: number): readonly LuaValue[] => {
  const { run } = given
  const bytes = given.text(1)
  const { length } = bytes
  if (offset < 0 || limit < 0) {
    // Redis prints the length in place of the limit.
    throw run.error(`Invalid request to unpack with offset of ${offset} and limit of ${length}.`)
  }
  if (offset > length) {
    throw run.error(`Start offset ${offset} greater than input length ${length}.`)
  }
  const isAll = limit === 0 && offset === 0
  const unpacker = new Unpacker(run, bytes, offset)
  const values: LuaValue[] = []
  while (unpacker.at < length && (isAll || values.length < limit)) values.push(unpacker.value(0))
  return isAll ? values : [unpacker.at === length ? -1 : unpacker.at, ...values]
}

export const messagePack = new LuaTable(
  [],
  functions({
    pack(given) {
      if (given.all.length === 0) given.refuse(0, 'MessagePack pack needs input.')
      return given.all.map((value) => pack(given.run, value, 0)).join('')
    },
    unpack: (given) => unpack(given, 0, 0),
    unpack_one: (given) => unpack(given, 1, given.whole(2, 0)),
    unpack_limit: (given) => unpack(given, given.whole(2), given.whole(3, 0)),
  }),
)
