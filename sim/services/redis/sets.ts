/** Commands on sets. */

import { ok } from '../../kernel/reply.ts'
import type { Reply } from '../../kernel/reply.ts'
import type { Origin } from '../../kernel/trace.ts'
import { matcherOf } from './glob.ts'
import { lookUp, store, write } from './keys.ts'
import { ONE, WRONG_TYPE, ZERO } from './refusals.ts'
import type { RedisState } from './state.ts'

type Members = readonly string[]

const NONE: Members = []

/** The members of a set, none for a missing key, undefined if the key has another type. */
const membersAt = (state: RedisState, key: string): Members | undefined => {
  const entry = lookUp(state, key)
  if (entry === undefined) return NONE
  const { value } = entry
  return typeof value === 'object' && 'type' in value && value.type === 'set'
    ? value.members
    : undefined
}

/** SADD of one member: 1 if it is new. The key keeps its time to live. */
export const sadd = (
  state: RedisState,
  key: string,
  member: string,
  origin: Origin,
): Reply<number> => {
  const members = membersAt(state, key)
  if (members === undefined) return WRONG_TYPE
  if (members.includes(member)) return ZERO
  const { expiresAtMs = Infinity, origins = [] } = lookUp(state, key) ?? {}
  const value = { type: 'set', members: [...members, member] } as const
  store(state, key, value, expiresAtMs, origin, [...origins, origin])
  return ONE
}

/** SREM of one member. An empty set is deleted. */
export const srem = (state: RedisState, key: string, member: string): Reply<number> => {
  const members = membersAt(state, key)
  if (members === undefined) return WRONG_TYPE
  const entry = lookUp(state, key)
  const index = members.indexOf(member)
  if (entry === undefined || index < 0) return ZERO
  const left = members.toSpliced(index, 1)
  const { expiresAtMs, origin, origins = [] } = entry
  if (left.length === 0) write(state, key, undefined)
  else {
    const writers = origins.toSpliced(index, 1)
    store(state, key, { type: 'set', members: left }, expiresAtMs, origin, writers)
  }
  return ONE
}

export const sismember = (state: RedisState, key: string, member: string): Reply<number> => {
  const members = membersAt(state, key)
  if (members === undefined) return WRONG_TYPE
  return members.includes(member) ? ONE : ZERO
}

/** SMEMBERS. In Redis the order is undefined. */
export const smembers = (state: RedisState, key: string): Reply<Members> => {
  const members = membersAt(state, key)
  return members === undefined ? WRONG_TYPE : ok(members)
}

export const scard = (state: RedisState, key: string): Reply<number> => {
  const members = membersAt(state, key)
  return members === undefined ? WRONG_TYPE : ok(members.length)
}

/** SSCAN: one call returns all members that match. In Redis the order is undefined. */
export const sscan = (
  state: RedisState,
  key: string,
  pattern: string,
): Reply<readonly [cursor: string, found: Members]> => {
  const members = membersAt(state, key)
  return members === undefined ? WRONG_TYPE : ok(['0', members.filter(matcherOf(pattern))])
}
