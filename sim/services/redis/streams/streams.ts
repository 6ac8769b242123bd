/** Commands on streams, without consumer groups (t_stream.c of Redis 7.0). */

import { ok, refused } from '../../../kernel/reply.ts'
import type { Reply } from '../../../kernel/reply.ts'
import type { Origin } from '../../../kernel/trace.ts'
import type { Outbox } from '../../service.ts'
import { lookUp, store } from '../keys.ts'
import { wake } from '../lists.ts'
import { notify } from '../notifications.ts'
import { NIL, WRONG_TYPE, ZERO } from '../refusals.ts'
import type { RedisState } from '../state.ts'
import {
  boundIn,
  FIRST_ID,
  idIn,
  INVALID_ID,
  isLower,
  LAST_ID,
  neighbourOf,
  partsOfId,
} from './stream-ids.ts'
import { EMPTY_STREAM, entriesBetween, trimmed, withEntry, withoutEntry } from './stream-nodes.ts'
import type { StreamEntry, StreamTrim, StreamValue } from './stream-nodes.ts'
import type { StreamRead, XaddRequest, XrangeRequest, XtrimRequest } from './stream-requests.ts'

const ZERO_ID = refused('ERR The ID specified in XADD must be greater than 0-0')
const LOW_ID = refused(
  'ERR The ID specified in XADD is equal or smaller than the target stream top item',
)
const NO_MORE_IDS = refused(
  'ERR The stream has exhausted the last possible ID, unable to add more items',
)
const ONLY_FOR_GROUPS = refused(
  'ERR The > ID can be specified only when calling XREADGROUP using the GROUP <group> <consumer> option.',
)

/** A stream, `EMPTY_STREAM` itself for a missing key, undefined if the key has another type. */
const streamAt = (state: RedisState, key: string): StreamValue | undefined => {
  const value = lookUp(state, key)?.value ?? EMPTY_STREAM
  return typeof value === 'object' && 'type' in value && value.type === 'stream' ? value : undefined
}

/** Stores what is left of a stream, and returns the number of removed entries. The key keeps its owner. */
const shrink = (state: RedisState, key: string, before: StreamValue, left: StreamValue): number => {
  const entry = lookUp(state, key)
  const removed = before.size - left.size
  if (entry !== undefined && removed > 0) store(state, key, left, entry.expiresAtMs, entry.origin)
  return removed
}

/** The same trim with a complete ID; undefined if that is not valid. */
const checked = (trim: StreamTrim): StreamTrim | undefined => {
  if (trim.minId === undefined) return trim
  const minId = idIn(trim.minId)
  return minId === undefined ? undefined : { ...trim, minId }
}

/** XTRIM: the number of removed entries. */
export const xtrim = (state: RedisState, request: XtrimRequest): Reply<number> => {
  const trim = checked(request.trim)
  if (trim === undefined) return INVALID_ID
  const stream = streamAt(state, request.key)
  if (stream === undefined) return WRONG_TYPE
  return ok(shrink(state, request.key, stream, trimmed(stream, trim)))
}

/** The lowest ID that the argument of XADD allows: an ID, `ms-*`, or `*` for the date of the server. Undefined if it is not valid. */
export const lowestIdFor = (word: string, dateMs: number): string | undefined =>
  word === '*' ? `${Math.max(0, dateMs)}-0` : idIn(word.replace(/-\*$/, '-0'))

/** The ID of a new entry; undefined if it would not be higher than the last one. With `*`, IDs increase even if the clock is set back. */
const newId = (word: string, lowest: string, lastId: string): string | undefined => {
  if (isLower(lastId, lowest)) return lowest
  const next = word.endsWith('*') ? neighbourOf(lastId, 1n) : undefined
  if (next === undefined || word === '*') return next
  return partsOfId(next)[0] === partsOfId(lowest)[0] ? next : undefined
}

/** XADD: the ID of the new entry. */
export const xadd = (
  state: RedisState,
  request: XaddRequest,
  origin: Origin,
  out: Outbox,
): Reply<string | null> => {
  const { key, fields, id: word = '*', trim, needsStream } = request
  const lowest = lowestIdFor(word, state.nowMs + state.options.epochMs)
  if (lowest === undefined || checked(trim ?? {}) === undefined) return INVALID_ID
  if (fields.length === 0 || fields.length % 2 !== 0) {
    return refused("ERR wrong number of arguments for 'xadd' command")
  }
  if (lowest === FIRST_ID && !word.endsWith('*')) return ZERO_ID
  const stream = streamAt(state, key)
  if (stream === undefined) return WRONG_TYPE
  if (stream === EMPTY_STREAM && needsStream === true) return NIL
  if (stream.lastId === LAST_ID) return NO_MORE_IDS
  const id = newId(word, lowest, stream.lastId)
  if (id === undefined) return LOW_ID
  const expiresAtMs = lookUp(state, key)?.expiresAtMs ?? Infinity
  store(state, key, withEntry(stream, [id, fields]), expiresAtMs, origin)
  wake(state, key)
  if (trim !== undefined) {
    // Adding and trimming are two events for subscribers.
    notify(state, request, out)
    const trimming = { op: 'xtrim', key, trim } as const
    xtrim(state, trimming)
    notify(state, trimming, out)
  }
  return ok(id)
}

/** XDEL: the number of removed entries. */
export const xdel = (state: RedisState, key: string, words: readonly string[]): Reply<number> => {
  const stream = streamAt(state, key)
  if (stream === undefined) return WRONG_TYPE
  if (stream === EMPTY_STREAM) return ZERO
  const ids = words.flatMap((word) => idIn(word) ?? [])
  if (ids.length < words.length) return INVALID_ID
  return ok(shrink(state, key, stream, ids.reduce(withoutEntry, stream)))
}

export const xlen = (state: RedisState, key: string): Reply<number> => {
  const stream = streamAt(state, key)
  return stream === undefined ? WRONG_TYPE : ok(stream.size)
}

/** An end of the range of XRANGE. `(` excludes the ID after it. */
export const endOfRange = (word: string, end: 'first' | 'last'): string | Reply<never> => {
  if (!word.startsWith('(')) return boundIn(word, end) ?? INVALID_ID
  const id = idIn(word.slice(1), end)
  if (id === undefined) return INVALID_ID
  const name = end === 'first' ? 'start' : 'end'
  return (
    neighbourOf(id, end === 'first' ? 1n : -1n) ??
    refused(`ERR invalid ${name} ID for the interval`)
  )
}

/** XRANGE and XREVRANGE. With a count of 0, an existing stream gives null. */
export const xrange = (
  state: RedisState,
  { key, min, max, count = Infinity, reverses }: XrangeRequest,
): Reply<readonly StreamEntry[] | null> => {
  const [from, to] = [endOfRange(min, 'first'), endOfRange(max, 'last')]
  if (typeof from !== 'string') return from
  if (typeof to !== 'string') return to
  const stream = streamAt(state, key)
  if (stream === undefined) return WRONG_TYPE
  if (count <= 0) return stream === EMPTY_STREAM ? ok([]) : NIL
  const found = entriesBetween(stream, from, to)
  return ok((reverses === true ? found.toReversed() : found).slice(0, count))
}

/** The answer of XREAD: the streams that have new entries. */
type NewEntries = readonly (readonly [key: string, entries: readonly StreamEntry[]])[]

const entriesAfter = (stream: StreamValue, id: string, count: number): readonly StreamEntry[] => {
  const from = neighbourOf(id, 1n)
  return from === undefined ? [] : entriesBetween(stream, from, LAST_ID).slice(0, count)
}

/** The ID after which XREAD reads. `$` is the last ID that the stream has now. */
export const positionIn = (state: RedisState, key: string, word = ''): string | undefined =>
  word === '$' ? streamAt(state, key)?.lastId : idIn(word)

/** XREAD without waiting: null if no stream has new entries. */
export const xread = (
  state: RedisState,
  { keys, ids, count = 0 }: StreamRead,
): Reply<NewEntries | null> => {
  const found: NewEntries[number][] = []
  for (const [index, key] of keys.entries()) {
    const stream = streamAt(state, key)
    if (stream === undefined) return WRONG_TYPE
    const id = positionIn(state, key, ids[index])
    if (id === undefined) return ids[index] === '>' ? ONLY_FOR_GROUPS : INVALID_ID
    const entries = entriesAfter(stream, id, count > 0 ? count : Infinity)
    if (entries.length > 0) found.push([key, entries])
  }
  return found.length === 0 ? NIL : ok(found)
}

/** XREAD_BLOCKED_DEFAULT_COUNT. */
const COUNT_AFTER_WAITING = 1_000

/**
 * The answer to a blocked XREAD after a write to one of its keys; undefined if it goes on waiting. It has only this stream, even if the new
 * entries are already deleted (blocked.c, serveClientsBlockedOnStreamKey).
 */
export const readAfterWaiting = (
  state: RedisState,
  { keys, ids, count = 0 }: StreamRead,
  key: string,
): Reply<NewEntries> | undefined => {
  const [stream, id] = [streamAt(state, key), ids[keys.indexOf(key)]]
  if (stream === undefined || id === undefined || !isLower(id, stream.lastId)) return undefined
  return ok([[key, entriesAfter(stream, id, count > 0 ? count : COUNT_AFTER_WAITING)]])
}
