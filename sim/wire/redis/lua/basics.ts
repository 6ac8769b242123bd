/** The functions of Lua 5.1 that scripts see: the basic ones, `table` and `math`. */

import { functions, notModelled } from './arguments.ts'
import type { Arguments } from './arguments.ts'
import { shown, toNumber } from './numbers.ts'
import { isBefore, power } from './operators.ts'
import { isTrue, LuaError, LuaTable, NOTHING, typeOf } from './values.ts'
import type { LuaFunction, LuaValue } from './values.ts'

/** `pcall` of Redis: if an error is a table with `err`, it returns only that text (script_lua.c, luaRedisPcall). */
const pcall: LuaFunction = (run, [callee, ...args]) => {
  const depth = run.callers.length
  run.line = 0
  try {
    if (typeof callee === 'function') return [true, ...callee(run, args)]
    return [false, `attempt to call a ${typeOf(callee)} value`]
  } catch (error) {
    if (!(error instanceof LuaError)) throw error
    run.callers.length = depth
    const { value } = error
    return [false, value instanceof LuaTable ? (value.get('err') ?? value) : value]
  }
}

const raise = (given: Arguments): never => {
  const [value, level] = [given.at(1), given.whole(2, 1)]
  const { run } = given
  const line = level === 1 ? run.line : level === 2 ? (run.callers.at(-1) ?? 0) : 0
  const isText = typeof value === 'string' || typeof value === 'number'
  throw new LuaError(isText ? run.placeOf(line) + shown(value) : value, run.line)
}

const DIGITS = '0123456789abcdefghijklmnopqrstuvwxyz'

const inBase = (text: string, base: number): number | undefined => {
  const [, sign, digits = ''] = /^\s*(-?)([\da-z]+)\s*$/i.exec(text) ?? []
  let number = 0
  for (const digit of digits.toLowerCase()) {
    const value = DIGITS.indexOf(digit)
    if (value >= base) return undefined
    number = number * base + value
  }
  return digits === '' ? undefined : sign === '-' ? -number : number
}

const nextOf = (given: Arguments): LuaValue | readonly LuaValue[] => {
  const table = given.table(1)
  const keys = table.keys()
  const last = given.at(2)
  const key = keys[last === undefined ? 0 : keys.indexOf(last) + 1]
  return key === undefined ? undefined : [key, table.get(key)]
}

const inPairs = (given: Arguments): readonly LuaValue[] => {
  const table = given.table(1)
  const keys = table.keys()
  let at = 0
  const next: LuaFunction = () => {
    // Fields that the loop has removed are skipped.
    while (at < keys.length && table.get(keys[at]) === undefined) at++
    const key = keys[at++]
    return key === undefined ? NOTHING : [key, table.get(key)]
  }
  return [next, table, undefined]
}

const inList: LuaFunction = (_, [table, index]) => {
  const next = Number(index) + 1
  const value = table instanceof LuaTable ? table.get(next) : undefined
  return value === undefined ? NOTHING : [next, value]
}

export const basics = {
  pcall,
  _VERSION: 'Lua 5.1',
  ...functions({
    assert(given) {
      if (!isTrue(given.at(1))) throw given.run.error(given.text(2, 'assertion failed!'))
      return given.all
    },
    error: raise,
    ipairs: (given) => [inList, given.table(1), 0],
    next: nextOf,
    pairs: inPairs,
    rawequal: (given) => given.at(1) === given.at(2),
    rawget: (given) => given.table(1).get(given.at(2)),
    select(given) {
      if (given.at(1) === '#') return given.all.length - 1
      const from = given.whole(1)
      const start = from < 0 ? given.all.length + from : from
      if (start < 1) given.refuse(1, 'index out of range')
      return given.all.slice(start)
    },
    tonumber(given) {
      if (given.all.length === 0) given.refuse(1, 'value expected')
      const base = given.whole(2, 10)
      return base === 10 ? toNumber(given.at(1)) : inBase(given.text(1), base)
    },
    tostring: (given) => shown(given.at(1)),
    type: (given) => typeOf(given.at(1)),
    unpack(given) {
      const table = given.table(1)
      const values: LuaValue[] = []
      const to = given.whole(3, table.length)
      for (let at = given.whole(2, 1); at <= to; at++) {
        given.run.step()
        values.push(table.get(at))
      }
      return values
    },
  }),
  ...notModelled(
    '',
    'collectgarbage gcinfo getfenv getmetatable load loadstring newproxy rawset setfenv setmetatable xpcall',
  ),
}

/** The items of a list, for functions that use all of them. */
const itemsOf = (table: LuaTable): LuaValue[] =>
  Array.from({ length: table.length }, (_, index) => table.get(index + 1))

const replaceItems = (table: LuaTable, items: readonly LuaValue[]): void => {
  for (let at = Math.max(items.length, table.length); at > items.length; at--)
    table.set(at, undefined)
  items.forEach((item, index) => table.set(index + 1, item))
}

export const tables = new LuaTable([], {
  ...functions({
    concat(given) {
      const [table, between] = [given.table(1), given.text(2, '')]
      const [from, to] = [given.whole(3, 1), given.whole(4, table.length)]
      const parts: string[] = []
      for (let at = from; at <= to; at++) {
        const item = table.get(at)
        if (typeof item !== 'string' && typeof item !== 'number') {
          throw given.run.error(
            `invalid value (${typeOf(item)}) at index ${at} in table for 'concat'`,
          )
        }
        parts.push(shown(item))
      }
      return parts.join(between)
    },
    getn: (given) => given.table(1).length,
    insert(given) {
      const table = given.ownTable(1)
      const items = itemsOf(table)
      if (given.all.length === 2) {
        table.set(items.length + 1, given.at(2))
      } else if (given.all.length === 3) {
        const at = given.whole(2)
        if (at > items.length) table.set(at, given.at(3))
        else replaceItems(table, items.toSpliced(at - 1, 0, given.at(3)))
      } else {
        throw given.run.error("wrong number of arguments to 'insert'")
      }
      return NOTHING
    },
    maxn: (given) =>
      Math.max(
        0,
        ...given
          .table(1)
          .keys()
          .filter((key) => typeof key === 'number'),
      ),
    remove(given) {
      const table = given.ownTable(1)
      const items = itemsOf(table)
      const at = given.whole(2, items.length)
      if (at < 1 || at > items.length) return NOTHING
      replaceItems(table, items.toSpliced(at - 1, 1))
      return items[at - 1]
    },
    sort(given) {
      const [table, by] = [given.ownTable(1), given.at(2)]
      const { run } = given
      const isFirst = (one: LuaValue, other: LuaValue): boolean =>
        typeof by === 'function'
          ? isTrue(by(run, [one, other])[0])
          : isBefore(run, one, other, false, run.line)
      const compare = (one: LuaValue, other: LuaValue): number => {
        run.step()
        return isFirst(one, other) ? -1 : isFirst(other, one) ? 1 : 0
      }
      replaceItems(table, itemsOf(table).sort(compare))
      return NOTHING
    },
  }),
  ...notModelled('table.', 'foreach foreachi setn'),
})

/** `math.random` of Redis (rand.c): the same numbers after each start of the server. */
const nextRandom = (given: Arguments): number => {
  const { redis } = given.run
  redis.random.state = (redis.random.state * 0x5deece66dn + 0xbn) & 0xffff_ffff_ffffn
  const drawn = Number(redis.random.state >> 17n)
  return (drawn % 0x7fff_ffff) / 0x7fff_ffff
}

export const maths = new LuaTable([], {
  huge: Infinity,
  pi: Math.PI,
  ...functions({
    abs: (given) => Math.abs(given.number(1)),
    ceil: (given) => Math.ceil(given.number(1)),
    floor: (given) => Math.floor(given.number(1)),
    fmod: (given) => given.number(1) % given.number(2),
    max: (given) => Math.max(given.number(1), ...given.numbers()),
    min: (given) => Math.min(given.number(1), ...given.numbers()),
    modf(given) {
      const whole = Math.trunc(given.number(1))
      return [whole, given.number(1) - whole]
    },
    pow: (given) => power(given.number(1), given.number(2)),
    random(given) {
      const drawn = nextRandom(given)
      if (given.all.length === 0) return drawn
      const [from, to] =
        given.all.length === 1 ? [1, given.whole(1)] : [given.whole(1), given.whole(2)]
      if (from > to) given.refuse(given.all.length, 'interval is empty')
      return Math.floor(drawn * (to - from + 1)) + from
    },
    randomseed(given) {
      given.run.redis.random.state = (BigInt.asUintN(32, BigInt(given.whole(1))) << 16n) | 0x330en
      return NOTHING
    },
    sqrt: (given) => Math.sqrt(given.number(1)),
  }),
  ...notModelled(
    'math.',
    'acos asin atan atan2 cos cosh deg exp frexp ldexp log log10 mod rad sin sinh tan tanh',
  ),
})
