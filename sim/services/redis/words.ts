/** Parses the arguments of a command that a script calls: numbers, pairs and options. */

import { SimulationError } from '../../kernel/errors.ts'
import { refused } from '../../kernel/reply.ts'
import type { CommandRequest } from './commands.ts'
import { NOT_A_COUNT, NOT_A_FLOAT, NOT_AN_INTEGER, SYNTAX_ERROR } from './refusals.ts'
import type {
  End,
  ExpireAtRequest,
  GetexRequest,
  Pairs,
  PexpireRequest,
  ScanRequest,
  SetRequest,
  ZaddRequest,
  ZpopRequest,
} from './requests.ts'
import { ScriptError } from './script.ts'

export type Words = readonly string[]

const WHOLE = /^(?:0|-?[1-9]\d{0,18})$/

const at = (words: Words, index: number): string => words[index] ?? ''

/** The error of a command that fails when it is executed. */
export const refuse = (error: string): never => {
  throw new ScriptError(refused(error))
}

export const isWholeWord = (word: string): boolean => WHOLE.test(word)

export const whole = (word: string): number => {
  if (!WHOLE.test(word)) throw new ScriptError(NOT_AN_INTEGER)
  return Number(word)
}

export const score = (word: string): number => {
  if (/^[+-]?inf(?:inity)?$/i.test(word)) return word.startsWith('-') ? -Infinity : Infinity
  if (word.trim() !== word || word === '' || Number.isNaN(Number(word))) {
    throw new ScriptError(NOT_A_FLOAT)
  }
  return Number(word)
}

/** A feature that the real server has and the model lacks. This ends the run, because the lock must not get a wrong error. */
export const notModelled = (command: string): never => {
  throw new SimulationError(`the Redis client uses ${command}, which locksim does not model`)
}

export const only = (name: string, words: Words, count: number): void => {
  if (words.length > count) notModelled(`${name} with “${words.slice(count).join(' ')}”`)
}

export const pairs = (name: string, words: Words): Pairs => {
  if (words.length % 2 !== 0) {
    throw new ScriptError(refused(`ERR wrong number of arguments for '${name}' command`))
  }
  return Array.from({ length: words.length / 2 }, (_, index) => [
    at(words, 2 * index),
    at(words, 2 * index + 1),
  ])
}

export type Writable<Request> = { -readonly [Name in keyof Request]: Request[Name] }

export const set = (words: Words): SetRequest => {
  const request: Writable<SetRequest> = { op: 'set', key: at(words, 0), value: at(words, 1) }
  for (let index = 2; index < words.length; index++) {
    const option = at(words, index).toUpperCase()
    if (option === 'GET') request.get = true
    else if (option === 'KEEPTTL') request.keepTtl = true
    else if (option === 'NX' || option === 'XX') {
      if ((request.condition ?? option) !== option) throw new ScriptError(SYNTAX_ERROR)
      request.condition = option
    } else {
      const value = words[++index]
      if (value === undefined) throw new ScriptError(SYNTAX_ERROR)
      if (option === 'PX') request.pxMs = whole(value)
      else if (option === 'EX') request.exSeconds = whole(value)
      else if (option === 'PXAT') request.pxAtMs = whole(value)
      else if (option === 'EXAT') request.pxAtMs = whole(value) * 1_000
      else if (option === 'IFEQ') request.ifEqual = value
      else if (option === 'IFNE') request.ifNotEqual = value
      else throw new ScriptError(SYNTAX_ERROR)
    }
  }
  return request
}

/** GETEX. Its time is validated only if the key exists. */
export const getex = ([key = '', option, time, ...others]: Words): GetexRequest => {
  if (option === undefined) return { op: 'getex', key }
  const name = option.toUpperCase()
  if (name === 'PERSIST' && time === undefined) return { op: 'getex', key, persists: true }
  if (time === undefined || others.length > 0) return refuseSyntax()
  const value = WHOLE.test(time) ? Number(time) : NaN
  if (name === 'PX') return { op: 'getex', key, pxMs: value }
  if (name === 'EX') return { op: 'getex', key, pxMs: value * 1_000 }
  if (name === 'PXAT') return { op: 'getex', key, pxAtMs: value }
  return name === 'EXAT' ? { op: 'getex', key, pxAtMs: value * 1_000 } : refuseSyntax()
}

export const setWith =
  (name: string, option: 'EX' | 'PX') =>
  ([key = '', time = '', value = '']: Words): SetRequest => {
    if (whole(time) <= 0) {
      throw new ScriptError(refused(`ERR invalid expire time in '${name}' command`))
    }
    return set([key, value, option, time])
  }

const conditionIn = (words: Words): Pick<PexpireRequest, 'condition'> => {
  if (words.length === 2) return {}
  only('PEXPIRE', words, 3)
  const condition = at(words, 2).toUpperCase()
  if (condition !== 'NX' && condition !== 'XX' && condition !== 'GT' && condition !== 'LT') {
    throw new ScriptError(refused(`ERR Unsupported option ${at(words, 2)}`))
  }
  return { condition }
}

export const expire = (words: Words, unitMs: number): PexpireRequest => ({
  op: 'pexpire',
  key: at(words, 0),
  ...conditionIn(words),
  pxMs: whole(at(words, 1)) * unitMs,
})

export const expireAt = (words: Words, unitMs: number): ExpireAtRequest => ({
  op: 'pexpireat',
  key: at(words, 0),
  ...conditionIn(words),
  atMs: whole(at(words, 1)) * unitMs,
})

/** SCAN: the server has so few keys that one call returns all of them. */
export const scan = ([cursor = '', ...options]: Words): ScanRequest => {
  if (!/^\d+$/.test(cursor)) throw new ScriptError(refused('ERR invalid cursor'))
  const request: Writable<ScanRequest> = { op: 'scan', pattern: '*' }
  for (let index = 0; index < options.length; index += 2) {
    const [name, value] = [at(options, index).toUpperCase(), options[index + 1]]
    if (value === undefined) return refuseSyntax()
    if (name === 'MATCH') request.pattern = value
    else if (name === 'TYPE') request.type = value
    else if (name !== 'COUNT' || whole(value) < 1) return refuseSyntax()
  }
  return request
}

export const delex = (words: Words): CommandRequest => {
  const [key = '', option, text = ''] = words
  if (option === undefined) return { op: 'del', keys: [key] }
  const name = option.toUpperCase()
  if (words.length === 3 && name === 'IFEQ')
    return { op: 'delex', key, comparison: { ifEqual: text } }
  if (words.length === 3 && name === 'IFNE') {
    return { op: 'delex', key, comparison: { ifNotEqual: text } }
  }
  return /^IFDN?EQ?$/.test(name) ? notModelled(`DELEX with ${name}`) : refuseSyntax()
}

export const refuseSyntax = (): never => {
  throw new ScriptError(SYNTAX_ERROR)
}

export const zadd = ([key = '', ...words]: Words): readonly CommandRequest[] => {
  const options: Writable<Pick<ZaddRequest, 'condition' | 'countsChanges'>> = {}
  let index = 0
  for (; /^(?:nx|xx|gt|lt|ch|incr)$/i.test(at(words, index)); index++) {
    const option = at(words, index).toUpperCase()
    if (option === 'CH') options.countsChanges = true
    else if (option === 'INCR' || options.condition !== undefined)
      notModelled(`ZADD with ${option}`)
    else options.condition = option as ZaddRequest['condition'] & string
  }
  const scored = words.slice(index)
  if (scored.length === 0 || scored.length % 2 !== 0) refuseSyntax()
  return pairs('zadd', scored).map(([number, member]) => ({
    op: 'zadd',
    key,
    member,
    score: score(number),
    ...options,
  }))
}

export const copy = ([key = '', to = '', ...options]: Words): CommandRequest => {
  const [option = ''] = options
  if (/^db$/i.test(option) && options.length > 1) return notModelled('COPY with DB')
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
    if (word === undefined) return { op, key }
    if (!WHOLE.test(word) || Number(word) < 0) throw new ScriptError(NOT_A_COUNT)
    return { op, key, count: Number(word) }
  }
