/** Parses the arguments of commands on streams. Mistakes are found in the same order as in t_stream.c. */

import { NEGATIVE_TIMEOUT, notModelled } from '../../../services/redis/refusals.ts'
import { ScriptError } from '../../../services/redis/script.ts'
import { isWholeWord, refuse, refuseSyntax, whole } from './words.ts'
import type { Words, Writable } from './words.ts'
import { idIn, INVALID_ID } from '../../../services/redis/streams/stream-ids.ts'
import type { StreamTrim } from '../../../services/redis/streams/stream-nodes.ts'
import type {
  BlockingXreadRequest,
  XaddRequest,
  XrangeRequest,
  XreadRequest,
  XtrimRequest,
} from '../../../services/redis/streams/stream-requests.ts'
import { endOfRange, lowestIdFor } from '../../../services/redis/streams/streams.ts'

const notNegative = (option: string, word: string): number =>
  whole(word) < 0 ? refuse(`ERR The ${option} argument must be >= 0.`) : whole(word)

const hasThreshold = ({ maxLength, minId }: StreamTrim): boolean =>
  maxLength !== undefined || minId !== undefined

/** Reads one option for trimming into `trim`, and returns its number of words: 0 if there is none at this position. */
const readTrim = (trim: Writable<StreamTrim>, words: Words, at: number): number => {
  const [option, next, afterNext] = [words[at]?.toUpperCase(), words[at + 1], words[at + 2]]
  if (/^(?:KEEPREF|DELREF|ACKED|IDMP|IDMPAUTO)$/.test(`${option}`))
    notModelled(`${option} on a stream`)
  if (next === undefined) return 0
  if (option === 'LIMIT') {
    trim.limit = notNegative(option, next)
    return 2
  }
  if (option !== 'MAXLEN' && option !== 'MINID') return 0
  if (hasThreshold(trim)) {
    refuse('ERR syntax error, MAXLEN and MINID options at the same time are not compatible')
  }
  const hasSign = afterNext !== undefined && (next === '~' || next === '=')
  const threshold = hasSign ? afterNext : next
  if (hasSign && next === '~') trim.isApproximate = true
  if (option === 'MAXLEN') trim.maxLength = notNegative(option, threshold)
  else if (idIn(threshold) === undefined) throw new ScriptError(INVALID_ID)
  else trim.minId = threshold
  return hasSign ? 3 : 2
}

const checkTrim = (trim: StreamTrim, isNeeded: boolean): void => {
  if (!hasThreshold(trim) && (trim.limit ?? 0) > 0) {
    refuse('ERR syntax error, LIMIT cannot be used without specifying a trimming strategy')
  }
  if (!hasThreshold(trim) && isNeeded) {
    refuse('ERR syntax error, XTRIM must be called with a trimming strategy')
  }
  if (trim.limit !== undefined && trim.isApproximate !== true) {
    refuse('ERR syntax error, LIMIT cannot be used without the special ~ option')
  }
}

export const xaddIn = ([key = '', ...words]: Words): XaddRequest => {
  const trim: Writable<StreamTrim> = {}
  const request: Writable<XaddRequest> = { op: 'xadd', key, fields: [] }
  let at = 0
  for (;;) {
    const count = readTrim(trim, words, at)
    if (count === 0 && words[at]?.toUpperCase() !== 'NOMKSTREAM') break
    if (count === 0) request.needsStream = true
    at += Math.max(count, 1)
  }
  const [id = '*', ...fields] = words.slice(at)
  if (lowestIdFor(id, 0) === undefined) throw new ScriptError(INVALID_ID)
  checkTrim(trim, false)
  if (id !== '*') request.id = id
  if (hasThreshold(trim)) request.trim = trim
  return { ...request, fields }
}

export const xtrimIn = ([key = '', ...words]: Words): XtrimRequest => {
  const trim: Writable<StreamTrim> = {}
  for (let at = 0; at < words.length;) at += readTrim(trim, words, at) || refuseSyntax()
  checkTrim(trim, true)
  return { op: 'xtrim', key, trim }
}

export const xrangeIn = ([key = '', min = '', max = '', ...options]: Words): XrangeRequest => {
  for (const end of [endOfRange(min, 'first'), endOfRange(max, 'last')]) {
    if (typeof end !== 'string') throw new ScriptError(end)
  }
  const request: Writable<XrangeRequest> = { op: 'xrange', key, min, max }
  for (let at = 0; at < options.length; at += 2) {
    const count = options[at]?.toUpperCase() === 'COUNT' ? options[at + 1] : undefined
    request.count = whole(count ?? refuseSyntax())
  }
  return request
}

export const xrevrangeIn = ([key = '', max = '', min = '', ...options]: Words): XrangeRequest => ({
  ...xrangeIn([key, min, max, ...options]),
  reverses: true,
})

/** A timeout in ms. */
export const timeoutIn = (word: string): number => {
  if (!isWholeWord(word)) refuse('ERR timeout is not an integer or out of range')
  if (Number(word) < 0) throw new ScriptError(NEGATIVE_TIMEOUT)
  return Number(word)
}

const onlyForGroups = (option: string): never =>
  refuse(`ERR The ${option} option is only supported by XREADGROUP. You called XREAD instead.`)

/** XREAD. `block` reads the argument of BLOCK. */
export const xreadIn = (words: Words, block = timeoutIn): XreadRequest | BlockingXreadRequest => {
  const options: { count?: number } = {}
  let timeoutMs: number | undefined
  for (let at = 0; at < words.length; at += 2) {
    const [option, value] = [words[at]?.toUpperCase(), words[at + 1]]
    if (option === 'NOACK' || (option === 'GROUP' && at + 2 < words.length)) onlyForGroups(option)
    if (value === undefined) break
    if (option === 'BLOCK') timeoutMs = block(value)
    else if (option === 'COUNT') options.count = whole(value)
    else if (option === 'STREAMS') {
      const read = { ...streamsIn(words.slice(at + 1)), ...options }
      return timeoutMs === undefined
        ? { op: 'xread', ...read }
        : { op: 'xread-block', ...read, timeoutMs }
    } else break
  }
  return refuseSyntax()
}

const streamsIn = (words: Words): { readonly keys: Words; readonly ids: Words } => {
  if (words.length % 2 !== 0) {
    refuse(
      "ERR Unbalanced XREAD list of streams: for each stream key an ID or '$' must be specified.",
    )
  }
  if (words.includes('+', words.length / 2)) notModelled('XREAD with the ID +')
  return { keys: words.slice(0, words.length / 2), ids: words.slice(words.length / 2) }
}

/** XREAD in a script. */
export const xreadInScript = (words: Words): XreadRequest =>
  xreadIn(words, () => notModelled('XREAD with BLOCK in a script')) as XreadRequest
