/** Commands on lists, except the blocking ones. */

import { ok, refused } from '../../kernel/reply.ts'
import type { Reply } from '../../kernel/reply.ts'
import type { Origin } from '../../kernel/trace.ts'
import { lookUp, ownerAfter, store, write } from './keys.ts'
import { NIL, NO_SUCH_KEY, OK, WRONG_TYPE, ZERO } from './refusals.ts'
import type { End, LinsertRequest, LmoveRequest, LposRequest } from './requests.ts'
import type { RedisState, Value } from './state.ts'

const EMPTY: readonly string[] = []

// Array.isArray alone does not narrow the type of a read-only list.
const isList = (value: Value): value is readonly string[] => Array.isArray(value)
const NOBODY: readonly Origin[] = []

/** The elements of a list, none for a missing key, undefined if the key has another type. */
const listAt = (state: RedisState, key: string): readonly string[] | undefined => {
  const entry = lookUp(state, key)
  if (entry === undefined) return EMPTY
  return isList(entry.value) ? entry.value : undefined
}

const pushersAt = (state: RedisState, key: string): readonly Origin[] =>
  lookUp(state, key)?.origins ?? NOBODY

/** For the checkers: a client has taken an element of this list. A release does not take it for its own client. */
const takeOut = (state: RedisState, key: string, origin: Origin): void => {
  if (origin.activity !== 'releasing') state.taken.push({ key, origin })
}

/**
 * For the checkers: an element was put back. A client puts back its own element. A release does not put back those of others; any other
 * request (of a watchdog) does so for the client that has had one for longest.
 */
const bringBack = (state: RedisState, key: string, origin: Origin): void => {
  const { taken } = state
  let index = taken.findIndex((each) => each.key === key && each.origin.hold === origin.hold)
  if (index < 0 && origin.activity !== 'releasing') {
    index = taken.findIndex((each) => each.key === key)
  }
  if (index >= 0) taken.splice(index, 1)
}

/** An empty list is deleted. */
const replaceList = (
  state: RedisState,
  key: string,
  elements: readonly string[],
  pushers: readonly Origin[],
  origin: Origin,
): void => {
  if (elements.length === 0) write(state, key, undefined)
  else store(state, key, elements, lookUp(state, key)?.expiresAtMs ?? Infinity, origin, pushers)
}

/** Must be called when a key gets elements: clients that are blocked on it are served after the command. */
export const wake = (state: RedisState, key: string): void => {
  if (state.blocked.length > 0) state.ready.push(key)
}

/** RPUSH and LPUSH: the new length. LPUSH inserts the elements one after another at the front. */
export const push = (
  state: RedisState,
  end: End,
  key: string,
  elements: readonly string[],
  origin: Origin,
): Reply<number> => {
  const list = listAt(state, key)
  if (list === undefined) return WRONG_TYPE
  const pushers = pushersAt(state, key)
  const added = elements.map(() => origin)
  if (end === 'right') {
    replaceList(state, key, [...list, ...elements], [...pushers, ...added], origin)
  } else {
    replaceList(state, key, [...elements.toReversed(), ...list], [...added, ...pushers], origin)
  }
  if (state.taken.length > 0) for (const _ of elements) bringBack(state, key, origin)
  wake(state, key)
  return ok(list.length + elements.length)
}

/** A list and its element at one end, or the answer if there is none. */
const lookAtEnd = (
  state: RedisState,
  key: string,
  end: End,
): { readonly list: readonly string[]; readonly element: string } | Reply<null> => {
  const list = listAt(state, key)
  if (list === undefined) return WRONG_TYPE
  const element = list.at(end === 'left' ? 0 : -1)
  return element === undefined ? NIL : { list, element }
}

/** LPOP and RPOP: the first or the last element, or null. */
export const pop = (
  state: RedisState,
  end: End,
  key: string,
  origin: Origin,
): Reply<string | null> => {
  const found = lookAtEnd(state, key, end)
  if ('ok' in found) return found
  const { list, element } = found
  const range = end === 'left' ? ([1] as const) : ([0, -1] as const)
  replaceList(state, key, list.slice(...range), pushersAt(state, key).slice(...range), origin)
  takeOut(state, key, origin)
  return ok(element)
}

/** Moves an element from one end to another, even of the same list. */
const turned = <Item>(items: readonly Item[], from: End, to: End): readonly Item[] => {
  if (from === to) return items
  return from === 'left'
    ? [...items.slice(1), ...items.slice(0, 1)]
    : [...items.slice(-1), ...items.slice(0, -1)]
}

/** LMOVE: the element, or null if there is none. */
export const lmove = (
  state: RedisState,
  { key, end, to, toEnd }: LmoveRequest,
  origin: Origin,
): Reply<string | null> => {
  const found = lookAtEnd(state, key, end)
  if ('ok' in found) return found
  const { list, element } = found
  if (listAt(state, to) === undefined) return WRONG_TYPE
  const pushers = pushersAt(state, key)
  if (key === to) {
    const moved = turned(list, end, toEnd)
    replaceList(state, key, moved, turned(pushers, end, toEnd), origin)
    return ok(element)
  }
  const pusher = pushers.at(end === 'left' ? 0 : -1) ?? origin
  push(state, toEnd, to, [element], ownerAfter(pusher, origin))
  return pop(state, end, key, origin)
}

/** LTRIM: keeps the elements between two indexes, both included. */
export const ltrim = (
  state: RedisState,
  key: string,
  first: number,
  last: number,
  origin: Origin,
): Reply<string> => {
  const list = listAt(state, key)
  if (list === undefined) return WRONG_TYPE
  const range = [first, last === -1 ? undefined : last + 1] as const
  if (list.length > 0) {
    replaceList(state, key, list.slice(...range), pushersAt(state, key).slice(...range), origin)
  }
  return OK
}

/** LINDEX: negative indexes count from the end. */
export const lindex = (state: RedisState, key: string, index: number): Reply<string | null> => {
  const list = listAt(state, key)
  if (list === undefined) return WRONG_TYPE
  const element = list.at(index)
  return element === undefined ? NIL : ok(element)
}

/** LREM: removes up to `count` equal elements from the front, from the back if negative, all if 0. */
export const lrem = (
  state: RedisState,
  key: string,
  count: number,
  element: string,
  origin: Origin,
): Reply<number> => {
  const list = listAt(state, key)
  if (list === undefined) return WRONG_TYPE
  let left = count === 0 ? Infinity : Math.abs(count)
  const stays = list.map(() => true)
  const [from, step] = count < 0 ? [list.length - 1, -1] : [0, 1]
  for (let index = from; index >= 0 && index < list.length && left > 0; index += step) {
    if (list[index] !== element) continue
    stays[index] = false
    left--
  }
  const kept = list.filter((_, index) => stays[index])
  const removed = list.length - kept.length
  if (removed === 0) return ZERO
  const pushers = pushersAt(state, key).filter((_, index) => stays[index])
  replaceList(state, key, kept, pushers, origin)
  return ok(removed)
}

export const llen = (state: RedisState, key: string): Reply<number> => {
  const list = listAt(state, key)
  return list === undefined ? WRONG_TYPE : ok(list.length)
}

/** LRANGE with both ends included; negative indexes count from the end. */
export const lrange = (
  state: RedisState,
  key: string,
  first: number,
  last: number,
): Reply<readonly string[]> => {
  const list = listAt(state, key)
  if (list === undefined) return WRONG_TYPE
  return ok(list.slice(first, last === -1 ? undefined : last + 1))
}

/** LPOS: the index of a match or null; with `count`, the indexes of several. */
export const lpos = (
  state: RedisState,
  { key, element, rank = 1, count, maxLength = 0 }: LposRequest,
): Reply<number | null | readonly number[]> => {
  const list = listAt(state, key)
  if (list === undefined) return WRONG_TYPE
  const indexes = [...list.keys()]
  const found = (rank < 0 ? indexes.toReversed() : indexes)
    .slice(0, maxLength || Infinity)
    .filter((index) => list[index] === element)
    .slice(Math.abs(rank) - 1)
  return ok(count === undefined ? (found[0] ?? null) : found.slice(0, count || Infinity))
}

/** LSET: negative indexes count from the end. */
export const lset = (
  state: RedisState,
  key: string,
  index: number,
  element: string,
  origin: Origin,
): Reply<string> => {
  const list = listAt(state, key)
  if (list === undefined) return WRONG_TYPE
  if (list.length === 0) return NO_SUCH_KEY
  if (list.at(index) === undefined) return refused('ERR index out of range')
  const pushers = pushersAt(state, key).toSpliced(index, 1, origin)
  replaceList(state, key, list.with(index, element), pushers, origin)
  return OK
}

/** LINSERT: the new length, -1 without the pivot, 0 without the key. */
export const linsert = (
  state: RedisState,
  { key, side, pivot, element }: LinsertRequest,
  origin: Origin,
): Reply<number> => {
  const list = listAt(state, key)
  if (list === undefined) return WRONG_TYPE
  if (!list.includes(pivot)) return list.length === 0 ? ZERO : ok(-1)
  const index = list.indexOf(pivot) + (side === 'after' ? 1 : 0)
  const pushers = pushersAt(state, key).toSpliced(index, 0, origin)
  replaceList(state, key, list.toSpliced(index, 0, element), pushers, origin)
  bringBack(state, key, origin)
  return ok(list.length + 1)
}
