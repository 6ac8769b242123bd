/** Parses the options of commands that search in lists, hashes, sets and sorted sets. */

import type { CommandRequest } from '../../../services/redis/commands.ts'
import type {
  ImmediateRequest,
  LposRequest,
  RangeOptions,
} from '../../../services/redis/requests.ts'
import { pairs, refuse, refuseSyntax, scan, score, whole, wholeFrom } from './words.ts'
import type { Words, Writable } from './words.ts'

const notNegative = (option: string, word: string): number =>
  wholeFrom(0, word, `ERR ${option} can't be negative`)

export const lposIn = ([key = '', element = '', ...options]: Words): LposRequest => {
  const request: Writable<LposRequest> = { op: 'lpos', key, element }
  for (let at = 0; at < options.length; at += 2) {
    const [option, value = refuseSyntax()] = [options[at]?.toUpperCase(), options[at + 1]]
    if (option === 'COUNT') request.count = notNegative(option, value)
    else if (option === 'MAXLEN') request.maxLength = notNegative(option, value)
    else if (option !== 'RANK') refuseSyntax()
    else if (whole(value) !== 0) request.rank = whole(value)
    else {
      refuse(
        "ERR RANK can't be zero: use 1 to start from the first match, 2 from the second ... or use negative to start from the end of the list",
      )
    }
  }
  return request
}

export const linsertIn = ([
  key = '',
  word = '',
  pivot = '',
  element = '',
]: Words): CommandRequest => {
  const side = word.toLowerCase()
  if (side !== 'before' && side !== 'after') return refuseSyntax()
  return { op: 'linsert', key, side, pivot, element }
}

/** HSCAN and SSCAN. They have the options of SCAN, except TYPE. */
export const scanOf =
  (op: 'hscan' | 'sscan') =>
  ([key = '', ...words]: Words): ImmediateRequest => {
    const { pattern, omitsValues } = scan(op, words)
    if (op === 'sscan') return { op, key, pattern }
    return omitsValues === true ? { op, words: [key, ...words] } : { op, key, pattern }
  }

/** The words of ZADD after its key. */
export const zaddWords = (words: Words) => {
  const start = words.findIndex((word) => !/^(?:nx|xx|gt|lt|ch|incr)$/i.test(word))
  if (start < 0 || (words.length - start) % 2 !== 0) refuseSyntax()
  const has = (option: string): boolean =>
    words.slice(0, start).some((word) => word.toUpperCase() === option)
  if (has('NX') && has('XX')) refuse('ERR XX and NX options at the same time are not compatible')
  if (['NX', 'GT', 'LT'].filter(has).length > 1)
    refuse('ERR GT, LT, and/or NX options at the same time are not compatible')
  if (has('INCR') && words.length - start > 2)
    refuse('ERR INCR option supports a single increment-element pair')
  return {
    conditions: (['NX', 'XX', 'GT', 'LT'] as const).filter(has),
    increments: has('INCR'),
    countsChanges: has('CH'),
    scored: pairs('zadd', words.slice(start)).map(([number, member]) => ({
      member,
      score: score(number),
    })),
  }
}

export const zaddIn = ([key = '', ...words]: Words):
  | ImmediateRequest
  | readonly CommandRequest[] => {
  const { conditions, increments, countsChanges, scored } = zaddWords(words)
  if (increments || conditions.length > 1) return { op: 'zadd', words: [key, ...words] }
  const [condition] = conditions
  const options = { ...(condition && { condition }), ...(countsChanges && { countsChanges }) }
  return scored.map((one) => ({ op: 'zadd', key, ...one, ...options }))
}

type RangeKind = 'zrange' | 'zrangebyscore' | 'zrangebylex'

const KINDS: ReadonlyMap<string, RangeKind> = new Map([
  ['BYSCORE', 'zrangebyscore'],
  ['BYLEX', 'zrangebylex'],
])

/**
 * ZRANGE, and its older forms, whose names give the kind of range and the direction (t_zset.c, zrangeGenericCommand). In reverse, the
 * higher score or name is the first argument.
 */
export const rangeOf =
  (named?: RangeKind, direction?: 'reversed') =>
  ([key = '', from = '', to = '', ...words]: Words): CommandRequest => {
    const options: Writable<RangeOptions> = direction === undefined ? {} : { reverses: true }
    let kind = named
    for (let at = 0; at < words.length; at++) {
      const option = `${words[at]}`.toUpperCase()
      if (option === 'WITHSCORES') options.withScores = true
      else if (option === 'LIMIT' && at + 2 < words.length) {
        options.limit = [whole(`${words[++at]}`), whole(`${words[++at]}`)]
      } else if (option === 'REV' && named === undefined && options.reverses === undefined) {
        options.reverses = true
      } else kind = (kind === undefined ? KINDS.get(option) : undefined) ?? refuseSyntax()
    }
    if (kind === undefined || kind === 'zrange') {
      const { limit = [0, -1], ...others } = options
      if (limit[1] !== -1) {
        refuse(
          'ERR syntax error, LIMIT is only supported in combination with either BYSCORE or BYLEX',
        )
      }
      return { op: 'zrange', key, first: whole(from), last: whole(to), ...others }
    }
    if (kind === 'zrangebylex' && options.withScores === true) {
      refuse('ERR syntax error, WITHSCORES not supported in combination with BYLEX')
    }
    const [min, max] = options.reverses === true ? [to, from] : [from, to]
    return { op: kind, key, min, max, ...options }
  }
