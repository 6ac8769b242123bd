/** The library `bit` of scripts: operations on signed numbers of 32 bits (lua_bit.c, Lua BitOp 1.0.2). */

import { functions } from './arguments.ts'
import type { Arguments } from './arguments.ts'
import { LuaTable } from './values.ts'

/** 2^52 + 2^51. The sum with it has the rounded number in its lowest bits. */
const ROUNDING = 6_755_399_441_055_744

const scratch = new DataView(new ArrayBuffer(8))

const bitsAt = (given: Arguments, position: number): number => {
  const number = given.number(position)
  if (Number.isNaN(number)) return 0
  scratch.setFloat64(0, number + ROUNDING)
  return scratch.getInt32(4)
}

type Operation = (one: number, other: number) => number

/** Of any number of arguments. They are checked in this order: the first, then from the last to the second. */
const ofAll =
  (operation: Operation) =>
  (given: Arguments): number => {
    let result = bitsAt(given, 1)
    for (let at = given.all.length; at > 1; at--) result = operation(result, bitsAt(given, at))
    return result
  }

const shift =
  (operation: Operation) =>
  (given: Arguments): number =>
    operation(bitsAt(given, 1), bitsAt(given, 2) & 31) | 0

export const bits = new LuaTable(
  [],
  functions({
    tobit: (given) => bitsAt(given, 1),
    bnot: (given) => ~bitsAt(given, 1),
    band: ofAll((one, other) => one & other),
    bor: ofAll((one, other) => one | other),
    bxor: ofAll((one, other) => one ^ other),
    lshift: shift((value, by) => value << by),
    rshift: shift((value, by) => value >>> by),
    arshift: shift((value, by) => value >> by),
    rol: shift((value, by) => (value << by) | (value >>> (32 - by))),
    ror: shift((value, by) => (value >>> by) | (value << (32 - by))),
    bswap(given) {
      scratch.setInt32(0, bitsAt(given, 1))
      return scratch.getInt32(0, true)
    },
    tohex(given) {
      const all = (bitsAt(given, 1) >>> 0).toString(16).padStart(8, '0')
      const count = given.all.length < 2 ? 8 : bitsAt(given, 2)
      const digits = all.slice(Math.max(0, 8 - Math.abs(count)))
      return count < 0 ? digits.toUpperCase() : digits
    },
  }),
)
