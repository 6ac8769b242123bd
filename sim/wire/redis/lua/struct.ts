/** The library `struct` of scripts: values as the bytes of C types, on a little-endian machine of 64 bits (lua_struct.c). */

import { littleEndian } from '../../../services/redis/integers.ts'
import { functions } from './arguments.ts'
import type { Arguments } from './arguments.ts'
import { toNumber } from './numbers.ts'
import { LuaTable } from './values.ts'
import type { LuaValue } from './values.ts'

const SIZES: Readonly<Record<string, number>> = {
  b: 1,
  B: 1,
  h: 2,
  H: 2,
  i: 4,
  I: 4,
  l: 8,
  L: 8,
  T: 8,
  f: 4,
  d: 8,
  x: 1,
  c: 1,
  s: 0,
}
const INTEGER_SIZE_MAX = 32

/** One value of a format. */
interface Item {
  readonly letter: string
  readonly size: number
  readonly alignment: number
  readonly isBigEndian: boolean
}

function* itemsOf(given: Arguments, format = given.text(1)): Generator<Item> {
  let isBigEndian = false
  let widest = 1
  for (const [option] of format.matchAll(/[iIc!]\d+|[^ ]/g)) {
    const letter = option.charAt(0)
    const size = option.length > 1 ? Number(option.slice(1)) : SIZES[letter]
    if (letter === '<' || letter === '>') isBigEndian = letter === '>'
    else if (letter === '!') {
      widest = size ?? 8
      if (!/^10*$/.test(widest.toString(2)))
        throw given.run.error(`alignment ${widest} is not a power of 2`)
    } else if (size === undefined) given.refuse(1, `invalid format option '${letter}'`)
    else if (letter !== 'c' && size > INTEGER_SIZE_MAX) {
      throw given.run.error(`integral size ${size} is larger than limit of ${INTEGER_SIZE_MAX}`)
    } else
      yield {
        letter,
        size,
        isBigEndian,
        alignment: letter === 'c' ? 1 : Math.min(size || 1, widest),
      }
  }
}

const aligned = (at: number, { alignment }: Item): number =>
  at + ((alignment - (at & (alignment - 1))) & (alignment - 1))

const inOrder = (bytes: string, { isBigEndian }: Item): string =>
  isBigEndian ? Array.from(bytes).reverse().join('') : bytes

const scratch = new DataView(new ArrayBuffer(8))

const packNumber = (number: number, item: Item): string => {
  if (item.letter === 'f') scratch.setFloat32(0, number, true)
  else if (item.letter === 'd') scratch.setFloat64(0, number, true)
  else scratch.setBigUint64(0, Number.isFinite(number) ? BigInt(Math.trunc(number)) : 0n, true)
  const bytes = String.fromCharCode(...new Uint8Array(scratch.buffer))
  return inOrder(bytes.slice(0, item.size).padEnd(item.size, '\0'), item)
}

const unpackNumber = (bytes: string, item: Item): number => {
  const { letter, size } = item
  scratch.setBigUint64(0, littleEndian(inOrder(bytes, item)), true)
  if (letter === 'f') return scratch.getFloat32(0, true)
  if (letter === 'd') return scratch.getFloat64(0, true)
  const bits = scratch.getBigUint64(0, true)
  return Number(/[a-z]/.test(letter) ? BigInt.asIntN(8 * Math.min(size, 8), bits) : bits)
}

const pack = (given: Arguments): string => {
  let bytes = ''
  let position = 1
  for (const item of itemsOf(given)) {
    const { letter, size } = item
    bytes = bytes.padEnd(aligned(bytes.length, item), '\0')
    if (letter === 'x') bytes += '\0'
    else if (letter === 's') bytes += `${given.text(++position)}\0`
    else if (letter === 'c') {
      const text = given.text(++position)
      if (text.length < size) given.refuse(position + 1, 'string too short')
      bytes += text.slice(0, size || Infinity)
    } else bytes += packNumber(given.number(++position), item)
  }
  return bytes
}

const unpack = (given: Arguments): readonly LuaValue[] => {
  const bytes = given.text(2)
  const values: LuaValue[] = []
  let at = given.whole(3, 1) - 1
  if (at < 0) given.refuse(3, 'offset must be 1 or greater')
  const take = (size: number): string => {
    if (size < 0 || at + size > bytes.length) given.refuse(2, 'data string too short')
    at += size
    return bytes.slice(at - size, at)
  }
  for (const item of itemsOf(given)) {
    at = aligned(at, item)
    const part = take(item.size)
    if (item.letter === 's') {
      const end = bytes.indexOf('\0', at)
      if (end < 0) throw given.run.error('unfinished string in data')
      values.push(take(end + 1 - at).slice(0, -1))
    } else if (item.letter === 'c' && item.size === 0) {
      const size = toNumber(values.pop())
      if (size === undefined) throw given.run.error("format 'c0' needs a previous size")
      values.push(take(Math.trunc(size) % 2 ** 64))
    } else if (item.letter !== 'x')
      values.push(item.letter === 'c' ? part : unpackNumber(part, item))
  }
  return [...values, at + 1]
}

/** Unlike the others, it skips unknown letters. */
const size = (given: Arguments): number =>
  [
    ...itemsOf(
      given,
      given.text(1).replace(/[a-z]/gi, (letter) => (letter in SIZES ? letter : ' ')),
    ),
  ].reduce((at, item) => {
    if (item.size === 0)
      given.refuse(1, `option '${item.letter === 's' ? 's' : 'c0'}' has no fixed size`)
    return aligned(at, item) + item.size
  }, 0)

export const struct = new LuaTable([], functions({ pack, unpack, size }))
