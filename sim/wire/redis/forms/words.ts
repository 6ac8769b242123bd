/** Parses the arguments of a command that a script calls: numbers, pairs and options. */

import { refused } from '../../../kernel/reply.ts'
import type { CommandRequest } from '../../../services/redis/commands.ts'
import { fits64Bits } from '../../../services/redis/integers.ts'
import { wrongNumber } from './known-commands.ts'
import { NOT_AN_INTEGER, notModelled, SYNTAX_ERROR } from '../../../services/redis/refusals.ts'
import type {
  Comparison,
  End,
  ExpireAtRequest,
  GetexRequest,
  Pairs,
  PexpireRequest,
  ScanRequest,
  SetOptions,
  SetRequest,
  ZpopRequest,
} from '../../../services/redis/requests.ts'
import { ScriptError } from '../../../services/redis/script.ts'

export type Words = readonly string[]

const WHOLE = /^(?:0|-?[1-9]\d{0,18})$/

const at = (words: Words, index: number): string => words[index] ?? ''

/** The error of a command that fails when it is executed. */
export const refuse = (error: string): never => {
  throw new ScriptError(refused(error))
}

export const isWholeWord = (word: string): boolean =>
  WHOLE.test(word) && (Number.isSafeInteger(Number(word)) || fits64Bits(BigInt(word)))

export const whole = (word: string): number => {
  if (!isWholeWord(word)) throw new ScriptError(NOT_AN_INTEGER)
  return Number(word)
}

/** A whole number in a range, with one error for all other words. */
export const wholeFrom = (least: number, word: string, error: string, most = Infinity): number =>
  isWholeWord(word) && Number(word) >= least && Number(word) <= most ? Number(word) : refuse(error)

export const countIn = (word: string): number =>
  wholeFrom(0, word, 'ERR value is out of range, must be positive')

export const score = (word: string, error = 'ERR value is not a valid float'): number => {
  if (/^[+-]?inf(?:inity)?$/i.test(word)) return word.startsWith('-') ? -Infinity : Infinity
  return word.trim() !== word || word === '' || Number.isNaN(Number(word))
    ? refuse(error)
    : Number(word)
}

export const refuseTime = (name: string): never =>
  refuse(`ERR invalid expire time in '${name}' command`)

/** Stands for the current date, to which Redis adds a duration before it checks for an overflow. */
const TODAY_MS = 1_800_000_000_000n
/** The highest number below 2^63. */
const TIME_MAX = 2 ** 63 - 1_024

/** A duration or a date in its unit. As a date in ms it must fit into 64 bits. */
const timeIn = (name: string, word: string, unitMs: number, isDate: boolean): number => {
  const time = whole(word)
  const ms = BigInt(word) * BigInt(unitMs)
  return fits64Bits(ms) && (isDate || fits64Bits(ms + TODAY_MS))
    ? Math.min(time, TIME_MAX)
    : refuseTime(name)
}

export const pairs = (name: string, words: Words): Pairs => {
  if (words.length % 2 !== 0) refuse(wrongNumber(name))
  return Array.from({ length: words.length / 2 }, (_, index) => [
    at(words, 2 * index),
    at(words, 2 * index + 1),
  ])
}

export type Writable<Request> = { -readonly [Name in keyof Request]: Request[Name] }

const COMPARISONS: ReadonlyMap<string, keyof Comparison> = new Map([
  ['IFEQ', 'ifEqual'],
  ['IFNE', 'ifNotEqual'],
  ['IFDEQ', 'ifDigestEqual'],
  ['IFDNE', 'ifDigestNotEqual'],
])

/** The options of SET and MSETEX. */
export const setOptions = (name: string, words: Words): SetOptions => {
  const options: Writable<SetOptions> = {}
  let compared: string | undefined
  for (let index = 0; index < words.length; index++) {
    const option = at(words, index).toUpperCase()
    if (option === 'GET') options.get = true
    else if (option === 'KEEPTTL') options.keepTtl = true
    else if (option === 'NX' || option === 'XX') {
      if ((options.condition ?? option) !== option) refuseSyntax()
      options.condition = option
    } else {
      const value = words[++index] ?? refuseSyntax()
      if (option === 'PX') options.pxMs = timeIn(name, value, 1, false)
      else if (option === 'EX') options.exSeconds = timeIn(name, value, 1_000, false)
      else if (option === 'PXAT') options.pxAtMs = timeIn(name, value, 1, true)
      else if (option === 'EXAT') options.pxAtMs = timeIn(name, value, 1_000, true) * 1_000
      else {
        compared ??= option
        if (compared !== option || options.condition !== undefined) refuseSyntax()
        options[COMPARISONS.get(option) ?? refuseSyntax()] = value
      }
    }
  }
  return options
}

export const set = ([key = '', value = '', ...options]: Words, name = 'set'): SetRequest => ({
  op: 'set',
  key,
  value,
  ...setOptions(name, options),
})

/** GETEX. Its time is validated only if the key exists. */
export const getex = ([key = '', option, time, ...others]: Words): GetexRequest => {
  if (option === undefined) return { op: 'getex', key }
  const name = option.toUpperCase()
  if (name === 'PERSIST' && time === undefined) return { op: 'getex', key, persists: true }
  if (time === undefined || others.length > 0) return refuseSyntax()
  const value = isWholeWord(time)
    ? timeIn('getex', time, name.startsWith('P') ? 1 : 1_000, name.endsWith('AT'))
    : NaN
  if (name === 'PX') return { op: 'getex', key, pxMs: value }
  if (name === 'EX') return { op: 'getex', key, pxMs: value * 1_000 }
  if (name === 'PXAT') return { op: 'getex', key, pxAtMs: value }
  return name === 'EXAT' ? { op: 'getex', key, pxAtMs: value * 1_000 } : refuseSyntax()
}

export const setWith =
  (name: string, option: 'EX' | 'PX') =>
  ([key = '', time = '', value = '']: Words): SetRequest =>
    whole(time) <= 0 ? refuseTime(name) : set([key, value, option, time], name)

const conditionIn = (words: Words): Pick<PexpireRequest, 'condition'> => {
  const unknown = words.find((word) => !/^(?:nx|xx|gt|lt)$/i.test(word))
  if (unknown !== undefined) refuse(`ERR Unsupported option ${unknown}`)
  const [condition, second] = (['NX', 'GT', 'LT', 'XX'] as const).filter((one) =>
    words.some((word) => word.toUpperCase() === one),
  )
  if (condition === undefined) return {}
  if (second === undefined) return { condition }
  if (condition === 'NX')
    refuse('ERR NX and XX, GT or LT options at the same time are not compatible')
  if (second === 'LT') refuse('ERR GT and LT options at the same time are not compatible')
  // GT implies XX.
  return { condition: condition === 'LT' ? 'XX LT' : condition }
}

export const expire = (
  [key = '', time = '', ...options]: Words,
  unitMs: number,
): PexpireRequest => ({
  op: 'pexpire',
  key,
  ...conditionIn(options),
  pxMs: timeIn(unitMs === 1 ? 'pexpire' : 'expire', time, unitMs, false) * unitMs,
})

export const expireAt = (
  [key = '', time = '', ...options]: Words,
  unitMs: number,
): ExpireAtRequest => ({
  op: 'pexpireat',
  key,
  ...conditionIn(options),
  atMs: timeIn(unitMs === 1 ? 'pexpireat' : 'expireat', time, unitMs, true) * unitMs,
})

interface ScanOptions extends Omit<ScanRequest, 'op'> {
  readonly omitsValues?: true
}

/** SCAN and its relatives: the server has so few keys that one call returns all of them. */
export const scan = (name: string, [cursor = '', ...words]: Words): ScanOptions => {
  if (!/^\d+$/.test(cursor)) refuse('ERR invalid cursor')
  const options: Writable<ScanOptions> = { pattern: '*' }
  for (let index = 0; index < words.length; index++) {
    const option = at(words, index).toUpperCase()
    if (option === 'NOSCORES' && name === 'zscan') notModelled('ZSCAN with NOSCORES')
    if (option === 'NOVALUES') {
      options.omitsValues =
        name === 'hscan' || refuse('ERR NOVALUES option can only be used in HSCAN')
      continue
    }
    const value = words[++index] ?? refuseSyntax()
    if (option === 'MATCH') options.pattern = value
    else if (option === 'TYPE' && name === 'scan') options.type = value
    else if (option !== 'COUNT' || whole(value) < 1) refuseSyntax()
  }
  return options
}

export const delex = ([key = '', option, text, ...others]: Words): CommandRequest => {
  if (option === undefined) return { op: 'del', keys: [key] }
  if (text === undefined || others.length > 0) return refuse(wrongNumber('delex'))
  const name =
    COMPARISONS.get(option.toUpperCase()) ??
    refuse('ERR Invalid condition. Use IFEQ, IFNE, IFDEQ, or IFDNE')
  return { op: 'delex', key, comparison: { [name]: text } }
}

export const refuseSyntax = (): never => {
  throw new ScriptError(SYNTAX_ERROR)
}

export const copy = ([key = '', to = '', ...options]: Words): CommandRequest => {
  if (options.slice(0, -1).some((each) => /^db$/i.test(each))) return notModelled('COPY with DB')
  if (options.some((each) => !/^replace$/i.test(each))) return refuseSyntax()
  return options.length === 0 ? { op: 'copy', key, to } : { op: 'copy', key, to, replaces: true }
}

/** An end of a list in LMOVE. */
export const end = (word = ''): End => {
  const name = word.toLowerCase()
  return name === 'left' || name === 'right' ? name : refuseSyntax()
}

export const zpop =
  (op: ZpopRequest['op']) =>
  ([key = '', word, ...others]: Words): CommandRequest => {
    if (others.length > 0) return refuseSyntax()
    return word === undefined ? { op, key } : { op, key, count: countIn(word) }
  }
