/** The library `string` of Lua 5.1. */

import { SimulationError } from '../../../kernel/errors.ts'
import { functions, notModelled } from './arguments.ts'
import type { Arguments } from './arguments.ts'
import { shown } from './numbers.ts'
import { Matcher } from './patterns.ts'
import { LuaTable, NOTHING, typeOf } from './values.ts'
import type { LuaFunction, LuaValue } from './values.ts'
import { fixedText, numberText } from '../../../services/redis/number-text.ts'

/** Converts a position that counts from 1, or backwards from the end, to one that counts from 0. */
const startOf = (position: number, length: number): number =>
  position < 0 ? Math.max(0, length + position) : Math.max(0, position - 1)

const slice = (text: string, from: number, to: number): string =>
  text.slice(startOf(from, text.length), to < 0 ? Math.max(0, text.length + to + 1) : to)

/** The search of `find` and `match`. */
const search = (given: Arguments, isFind: boolean): LuaValue | readonly LuaValue[] => {
  const [text, pattern] = [given.text(1), given.text(2)]
  const start = Math.min(startOf(given.whole(3, 1), text.length), text.length)
  const isPlain = given.at(4) !== undefined && given.at(4) !== false
  if (isFind && (isPlain || !/[\^$*+?.([%-]/.test(pattern))) {
    const found = text.indexOf(pattern, start)
    return found < 0 ? undefined : [found + 1, found + pattern.length]
  }
  const isAnchored = pattern.startsWith('^')
  for (let at = start; at <= text.length; at++) {
    const matcher = new Matcher(given.run, text, isAnchored ? pattern.slice(1) : pattern)
    const end = matcher.match(at)
    if (end !== undefined) {
      if (!isFind) return matcher.values(at, end)
      return [at + 1, end, ...(matcher.captures.length === 0 ? [] : matcher.values(at, end))]
    }
    if (isAnchored) break
  }
  return undefined
}

const allMatches = (given: Arguments): LuaFunction => {
  const [text, pattern] = [given.text(1), given.text(2)]
  let at = 0
  return (run) => {
    for (; at <= text.length; at++) {
      const matcher = new Matcher(run, text, pattern)
      const end = matcher.match(at)
      if (end === undefined) continue
      const values = matcher.values(at, end)
      at = end === at ? end + 1 : end
      return values
    }
    return NOTHING
  }
}

const replacementOf = (
  given: Arguments,
  matcher: Matcher,
  start: number,
  end: number,
): LuaValue => {
  const by = given.at(3)
  if (by instanceof LuaTable) return by.get(matcher.value(0, start, end))
  if (typeof by === 'function') return by(given.run, matcher.values(start, end))[0]
  return given.text(3).replace(/%([^])/g, (_, code: string) => {
    if (!/\d/.test(code)) return code
    const value =
      code === '0' ? given.text(1).slice(start, end) : matcher.value(Number(code) - 1, start, end)
    return shown(value)
  })
}

const replaceAll = (given: Arguments): readonly LuaValue[] => {
  const [text, pattern, countMax] = [given.text(1), given.text(2), given.whole(4, Infinity)]
  const by = given.at(3)
  if (!['string', 'number', 'function'].includes(typeof by) && !(by instanceof LuaTable)) {
    given.refuse(3, 'string/function/table expected')
  }
  const isAnchored = pattern.startsWith('^')
  let result = ''
  let count = 0
  let at = 0
  while (count < countMax) {
    const matcher = new Matcher(given.run, text, isAnchored ? pattern.slice(1) : pattern)
    const end = matcher.match(at)
    if (end !== undefined) {
      count++
      const value = replacementOf(given, matcher, at, end)
      if (value === undefined || value === false) result += text.slice(at, end)
      else if (typeof value === 'string') result += value
      else if (typeof value === 'number') result += numberText(value)
      else throw given.run.error(`invalid replacement value (a ${typeOf(value)})`)
    }
    if (end !== undefined && end > at) at = end
    else if (at < text.length) result += text.charAt(at++)
    else break
    if (isAnchored) break
  }
  return [result + text.slice(at), count]
}

const quoted = (text: string): string =>
  `"${text
    .replace(/["\\\n]/g, '\\$&')
    .replaceAll('\r', '\\r')
    .replaceAll('\0', '\\000')}"`

const padded = (text: string, flags: string, width: string): string => {
  const size = Number(width)
  if (flags.includes('-')) return text.padEnd(size)
  if (!flags.includes('0')) return text.padStart(size)
  const [, sign = '', digits = ''] = /^([+-]?)([^]*)$/.exec(text) ?? []
  return sign + digits.padStart(size - sign.length, '0')
}

const withSign = (text: string, flags: string): string =>
  text.startsWith('-')
    ? text
    : flags.includes('+')
      ? `+${text}`
      : flags.includes(' ')
        ? ` ${text}`
        : text

const formatted = (given: Arguments): string => {
  let position = 1
  return given
    .text(1)
    .replace(/%(?:%|([-+ #0]*)(\d{0,2})(?:\.(\d{0,2}))?([^]?))/g, (all, ...found: string[]) => {
      if (all === '%%') return '%'
      const [flags = '', width = '', precision, kind = ''] = found as (string | undefined)[]
      position++
      switch (kind) {
        case 's': {
          const text = given.text(position)
          return padded(
            precision === undefined ? text : text.slice(0, Number(precision)),
            flags.replace('0', ''),
            width,
          )
        }
        case 'd':
        case 'i': {
          const digits = BigInt(given.whole(position)).toString()
          return padded(withSign(digits, flags), flags, width)
        }
        case 'u':
          return padded(BigInt.asUintN(64, BigInt(given.whole(position))).toString(), flags, width)
        case 'x':
        case 'X': {
          const digits = BigInt.asUintN(64, BigInt(given.whole(position))).toString(16)
          return padded(kind === 'X' ? digits.toUpperCase() : digits, flags, width)
        }
        case 'f':
          return padded(
            withSign(fixedText(given.number(position), Number(precision ?? 6)), flags),
            flags,
            width,
          )
        case 'g': {
          const digits = Math.max(1, Number(precision ?? 6))
          return padded(withSign(numberText(given.number(position), digits), flags), flags, width)
        }
        case 'c':
          return String.fromCharCode(given.whole(position))
        case 'q':
          return quoted(given.text(position))
        case 'e':
        case 'E':
        case 'G':
        case 'o':
          throw new SimulationError(
            `a Redis script formats with %${kind}, which locksim does not model`,
          )
        default:
          throw given.run.error(`invalid option '%${kind}' to 'format'`)
      }
    })
}

export const strings = new LuaTable([], {
  ...functions({
    byte(given) {
      const from = given.whole(2, 1)
      const part = slice(given.text(1), from, given.whole(3, from))
      return Array.from(part, (character) => character.charCodeAt(0))
    },
    char: (given) => String.fromCharCode(...given.numbers()),
    find: (given) => search(given, true),
    format: formatted,
    gmatch: allMatches,
    gsub: replaceAll,
    len: (given) => given.text(1).length,
    lower: (given) => given.text(1).replace(/[A-Z]+/g, (part) => part.toLowerCase()),
    match: (given) => search(given, false),
    rep(given) {
      const [text, count] = [given.text(1), Math.max(0, given.whole(2))]
      given.run.allocate(text.length * count)
      return text.repeat(count)
    },
    reverse: (given) => Array.from(given.text(1)).toReversed().join(''),
    sub: (given) => slice(given.text(1), given.whole(2), given.whole(3, -1)),
    upper: (given) => given.text(1).replace(/[a-z]+/g, (part) => part.toUpperCase()),
  }),
  ...notModelled('string.', 'dump gfind'),
})
