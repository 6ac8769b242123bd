/** Commands on parts of strings, their bits and their digests, and MSETEX (t_string.c, bitops.c). */

import { fromBytes, toBytes } from '../../../services/utf8.ts'
import { digestOf } from '../../../services/redis/digest.ts'
import { lookUp, store } from '../../../services/redis/keys.ts'
import { call } from '../../../services/redis/script.ts'
import { get, set } from '../../../services/redis/strings.ts'
import {
  pairs,
  refuse,
  refuseSyntax,
  refuseTime,
  setOptions,
  whole,
  wholeFrom,
} from '../forms/words.ts'
import { longDoubleIn, sumText } from './long-double.ts'
import { growing, reading } from './word-command.ts'
import type { Execution } from './word-command.ts'
import { notModelled } from '../../../services/redis/refusals.ts'

const LENGTH_MAX = 2 ** 24

const bytesAt = ({ state }: Execution, key: string): string => toBytes(call(get(state, key)) ?? '')

/** The key keeps its time to live and its owner, as with INCRBY. Returns the new length. */
const rewrite = (
  { name, state, origin, announce }: Execution,
  key: string,
  bytes: string,
): number => {
  const old = lookUp(state, key)
  const owner = old === undefined || old.value === '0' ? origin : old.origin
  store(state, key, fromBytes(bytes), old?.expiresAtMs ?? Infinity, owner)
  announce(['$', name])
  return bytes.length
}

const overwritten = (bytes: string, at: number, part: string): string => {
  if (at > LENGTH_MAX) notModelled(`a string of more than ${LENGTH_MAX / 2 ** 20} MB`)
  return bytes.slice(0, at).padEnd(at, '\0') + part + bytes.slice(at + part.length)
}

const bitOffset = (word: string): number =>
  wholeFrom(0, word, 'ERR bit offset is not an integer or out of range', 2 ** 32 - 1)

const bitAt = (bytes: string, offset: number): number =>
  (bytes.charCodeAt(offset >>> 3) >> (7 - (offset % 8))) & 1

export const textCommands = {
  echo: reading((_, [text]) => text),
  digest: reading(({ state }, [key = '']) => {
    const value = call(get(state, key))
    return value === null ? null : digestOf(value)
  }),
  append: growing((execution, [key = '', part = '']) =>
    rewrite(execution, key, bytesAt(execution, key) + toBytes(part)),
  ),
  setrange: growing((execution, [key = '', offset = '', part = '']) => {
    if (whole(offset) < 0) refuse('ERR offset is out of range')
    const bytes = bytesAt(execution, key)
    if (part === '') return bytes.length
    return rewrite(execution, key, overwritten(bytes, whole(offset), toBytes(part)))
  }),
  incrbyfloat: growing((execution, [key = '', by = '']) => {
    const sum = sumText(longDoubleIn(call(get(execution.state, key)) ?? '0'), longDoubleIn(by))
    rewrite(execution, key, sum)
    return sum
  }),
  getbit: reading((execution, [key = '', word = '']) => {
    const offset = bitOffset(word)
    return bitAt(bytesAt(execution, key), offset)
  }),
  setbit: growing((execution, [key = '', word = '', value = '']) => {
    const offset = bitOffset(word)
    const bit = wholeFrom(0, value, 'ERR bit is not an integer or out of range', 1)
    const bytes = bytesAt(execution, key)
    const old = bitAt(bytes, offset)
    const byte = bytes.charCodeAt(offset >>> 3) ^ ((old ^ bit) << (7 - (offset % 8)))
    const next = overwritten(bytes, offset >>> 3, String.fromCharCode(byte))
    if (next !== bytes) rewrite(execution, key, next)
    return old
  }),
  bitcount: reading((execution, [key = '', ...range]) => {
    if (range.length > 0) notModelled('BITCOUNT with a range')
    const bytes = bytesAt(execution, key)
    let count = 0
    for (let offset = 0; offset < 8 * bytes.length; offset++) count += bitAt(bytes, offset)
    return count
  }),
  msetex: growing(({ name, state, origin, announce }, [count = '', ...words]) => {
    const end = 2 * wholeFrom(1, count, 'ERR invalid numkeys value', 2 ** 31 - 1)
    if (end > words.length) refuse('ERR wrong number of key-value pairs')
    if (words.slice(end).some((word) => /^(?:get|if)/i.test(word))) refuseSyntax()
    const { condition, ...options } = setOptions(name, words.slice(end))
    const time = options.pxMs ?? options.exSeconds ?? options.pxAtMs
    if (time !== undefined && time <= 0) refuseTime(name)
    const all = pairs(name, words.slice(0, end))
    if (all.some(([key]) => condition === (lookUp(state, key) === undefined ? 'XX' : 'NX')))
      return 0
    for (const [key, value] of all) {
      call(set(state, { op: 'set', key, value, ...options }, origin))
      if (time === undefined) announce(['$', 'set'])
      else announce(['g', 'expire'], ['$', 'set'])
    }
    return 1
  }),
}
