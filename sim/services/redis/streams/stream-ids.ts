/** The IDs of stream entries: `ms-sequence`, two unsigned numbers of 64 bits (t_stream.c). */

// An ID is kept as the text that the server sends, so that requests and entries remain plain JSON.

import { refused } from '../../../kernel/reply.ts'

export const INVALID_ID = refused('ERR Invalid stream ID specified as stream command argument')

const PART_MAX = 2n ** 64n - 1n
export const FIRST_ID = '0-0'
export const LAST_ID = `${PART_MAX}-${PART_MAX}`

export const partsOfId = (id: string): readonly [ms: bigint, sequence: bigint] => {
  const dash = id.indexOf('-')
  return [BigInt(id.slice(0, dash)), BigInt(id.slice(dash + 1))]
}

/** Whether one ID is lower than another. Neither has leading zeros, so a shorter number is a lower one. */
export const isLower = (one: string, other: string): boolean => {
  const [dash, otherDash] = [one.indexOf('-'), other.indexOf('-')]
  if (dash !== otherDash) return dash < otherDash
  if (one.length === other.length || !other.startsWith(one.slice(0, dash))) return one < other
  return one.length < other.length
}

/** The next higher or lower ID; undefined if there is none. */
export const neighbourOf = (id: string, by: 1n | -1n): string | undefined => {
  if (id === (by > 0 ? LAST_ID : FIRST_ID)) return undefined
  const [ms, sequence] = partsOfId(id)
  const next = (ms << 64n) + sequence + by
  return `${next >> 64n}-${next & PART_MAX}`
}

/** The ID in an argument; undefined if it is not valid. Without a sequence, it is the first or the last ID of its ms. */
export const idIn = (word: string, missing: 'first' | 'last' = 'first'): string | undefined => {
  const [, ms, sequence = missing === 'first' ? 0n : PART_MAX] =
    /^\s*\+?(\d+)(?:-\s*\+?(\d+))?$/.exec(word) ?? []
  if (ms === undefined || word.length > 127) return undefined
  const parts = [BigInt(ms), BigInt(sequence)]
  return parts.some((part) => part > PART_MAX) ? undefined : parts.join('-')
}

/** The same for an end of a range, which may also be `-` or `+`. */
export const boundIn = (word: string, missing: 'first' | 'last'): string | undefined =>
  word === '-' ? FIRST_ID : word === '+' ? LAST_ID : idIn(word, missing)
