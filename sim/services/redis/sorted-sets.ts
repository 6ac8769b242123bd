/** Commands on sorted sets. */

import { ok, refused } from '../../kernel/reply.ts'
import type { Reply } from '../../kernel/reply.ts'
import type { Origin } from '../../kernel/trace.ts'
import { lookUp, store, write } from './keys.ts'
import { wake } from './lists.ts'
import { toBytes } from '../utf8.ts'
import { NAN_SCORE, NIL, NOT_A_SCORE, ONE, WRONG_TYPE, ZERO } from './refusals.ts'
import type {
  MemberRange,
  NameRangeRequest,
  RangeOptions,
  ScoreRangeRequest,
  ZaddRequest,
  ZpopRequest,
  ZrangeRequest,
} from './requests.ts'
import type { RedisState, SortedSet } from './state.ts'
import { numberText } from './number-text.ts'

type Members = SortedSet['members']
type Member = Members[number]

const NONE: Members = []

/** The members of a sorted set, none for a missing key, undefined if the key has another type. */
const membersAt = (state: RedisState, key: string): Members | undefined => {
  const entry = lookUp(state, key)
  if (entry === undefined) return NONE
  const { value } = entry
  return typeof value === 'object' && 'type' in value && value.type === 'zset'
    ? value.members
    : undefined
}

const find = (members: Members, name: string): Member | undefined =>
  members.find(({ member }) => member === name)

/** By score; members with equal scores by the bytes of their names (commands/zrange.md). */
const inOrder = (one: Member, other: Member): number =>
  one.score - other.score || (toBytes(one.member) < toBytes(other.member) ? -1 : 1)

const put = (
  state: RedisState,
  key: string,
  members: Members,
  member: string,
  score: number,
  origin: Origin,
): void => {
  const { expiresAtMs = Infinity, origins = [] } = lookUp(state, key) ?? {}
  const next = [
    ...members.flatMap((each, index) =>
      each.member === member ? [] : [{ ...each, writer: origins[index] ?? origin }],
    ),
    { member, score, writer: origin },
  ].sort(inOrder)
  const value: SortedSet = {
    type: 'zset',
    members: next.map((each) => ({ member: each.member, score: each.score })),
  }
  const writers = next.map(({ writer }) => writer)
  store(state, key, value, expiresAtMs, origin, writers)
}

/** Whether the options of ZADD allow a new score; `old` is the current one. */
export const permitsScore = (
  condition: ZaddRequest['condition'],
  old: number | undefined,
  score: number,
): boolean => {
  if (condition === undefined) return true
  if (condition === 'NX' || condition === 'XX') return (condition === 'NX') === (old === undefined)
  return old === undefined || (condition === 'GT' ? score > old : score < old)
}

/** ZADD of one member (commands/zadd.md): 1 if it is new; an existing one gets the new score. */
export const zadd = (
  state: RedisState,
  { key, member, score, condition, countsChanges }: ZaddRequest,
  origin: Origin,
): Reply<number> => {
  const members = membersAt(state, key)
  if (members === undefined) return WRONG_TYPE
  const old = find(members, member)?.score
  if (!permitsScore(condition, old, score)) return ZERO
  put(state, key, members, member, score, origin)
  wake(state, key)
  return old === undefined || (countsChanges === true && old !== score) ? ONE : ZERO
}

/** ZINCRBY: the new score; a missing member counts from 0. */
export const zincrby = (
  state: RedisState,
  key: string,
  member: string,
  by: number,
  origin: Origin,
): Reply<number> => {
  const members = membersAt(state, key)
  if (members === undefined) return WRONG_TYPE
  const score = (find(members, member)?.score ?? 0) + by
  if (Number.isNaN(score)) return NAN_SCORE
  put(state, key, members, member, score, origin)
  wake(state, key)
  return ok(score)
}

/** ZSCORE: a number, which the protocol sends as text. */
export const zscore = (state: RedisState, key: string, member: string): Reply<number | null> => {
  const members = membersAt(state, key)
  if (members === undefined) return WRONG_TYPE
  const found = find(members, member)
  return found === undefined ? NIL : ok(found.score)
}

/** ZREM of one member: an empty sorted set is deleted. */
export const zrem = (state: RedisState, key: string, member: string): Reply<number> => {
  const members = membersAt(state, key)
  if (members === undefined) return WRONG_TYPE
  const index = members.findIndex((each) => each.member === member)
  if (index < 0) return ZERO
  const entry = lookUp(state, key)
  const left = members.toSpliced(index, 1)
  if (left.length === 0 || entry === undefined) write(state, key, undefined)
  else {
    const { expiresAtMs, origin, origins = [] } = entry
    const value: SortedSet = { type: 'zset', members: left }
    store(state, key, value, expiresAtMs, origin, origins.toSpliced(index, 1))
  }
  return ONE
}

export const scoreText = (score: number): string => numberText(score, 17)

/** Member, score, member, score … */
const scored = (members: Members): readonly string[] =>
  members.flatMap(({ member, score }) => [member, scoreText(score)])

/** The answer to ZRANGE or one of its relatives, for the members in its range. */
const listed = (
  found: Members,
  { withScores, reverses, limit: [offset, count] = [0, -1] }: RangeOptions,
): Reply<readonly string[]> => {
  const ordered = reverses === true ? found.toReversed() : found
  const shown = offset < 0 ? NONE : ordered.slice(offset, count < 0 ? undefined : offset + count)
  return ok(withScores === true ? scored(shown) : shown.map(({ member }) => member))
}

/** The members between two positions, both included; negative ones count from the end. */
const ranked = (members: Members, first: number, last: number): Members =>
  members.slice(first, last === -1 ? undefined : last + 1)

/** ZRANGE by position, lowest score first; all members by default. */
export const zrange = (
  state: RedisState,
  { key, first = 0, last = -1, reverses, ...options }: Omit<ZrangeRequest, 'op'>,
): Reply<readonly string[]> => {
  const members = membersAt(state, key)
  if (members === undefined) return WRONG_TYPE
  return listed(ranked(reverses === true ? members.toReversed() : members, first, last), options)
}

/** ZPOPMIN and ZPOPMAX: the members with their scores, lowest or highest first. */
export const zpop = (
  state: RedisState,
  { op, key, count = 1 }: ZpopRequest,
): Reply<readonly string[]> => {
  const members = membersAt(state, key)
  if (members === undefined) return WRONG_TYPE
  const found = (op === 'zpopmin' ? members : members.toReversed()).slice(0, count)
  for (const { member } of found) zrem(state, key, member)
  return ok(scored(found))
}

/** ZRANK: how many members come before this one. */
export const zrank = (state: RedisState, key: string, member: string): Reply<number | null> => {
  const members = membersAt(state, key)
  if (members === undefined) return WRONG_TYPE
  const rank = members.findIndex((each) => each.member === member)
  return rank < 0 ? NIL : ok(rank)
}

/** ZCARD: how many members there are. */
export const zcard = (state: RedisState, key: string): Reply<number> => {
  const members = membersAt(state, key)
  return members === undefined ? WRONG_TYPE : ok(members.length)
}

/** A bound of a range of scores in the syntax of Redis: `5`, `(5` without 5 itself, `-inf`. */
const boundOf = (text: string): readonly [score: number, isOpen: boolean] => {
  const isOpen = text.startsWith('(')
  const bare = isOpen ? text.slice(1) : text
  if (/^[+-]?inf$/i.test(bare)) return [bare.startsWith('-') ? -Infinity : Infinity, isOpen]
  return [bare === '' ? NaN : Number(bare), isOpen]
}

/** The members between two scores; an error if a bound is invalid. */
const membersBetween = (state: RedisState, range: MemberRange): Members | Reply<never> => {
  const [[from, isAfter], [to, isBefore]] = [boundOf(range.min), boundOf(range.max)]
  if (Number.isNaN(from) || Number.isNaN(to)) return NOT_A_SCORE
  const members = membersAt(state, range.key)
  if (members === undefined) return WRONG_TYPE
  return members.filter(
    ({ score }) =>
      (isAfter ? score > from : score >= from) && (isBefore ? score < to : score <= to),
  )
}

export const zcount = (state: RedisState, range: MemberRange): Reply<number> => {
  const found = membersBetween(state, range)
  return 'ok' in found ? found : ok(found.length)
}

/** ZRANGEBYSCORE and ZREVRANGEBYSCORE. */
export const zrangebyscore = (
  state: RedisState,
  range: ScoreRangeRequest,
): Reply<readonly string[]> => {
  const found = membersBetween(state, range)
  return 'ok' in found ? found : listed(found, range)
}

const removeAll = (state: RedisState, key: string, found: Members): Reply<number> => {
  for (const { member } of found) zrem(state, key, member)
  return ok(found.length)
}

/** ZREMRANGEBYSCORE: the number of removed members. */
export const zremrangebyscore = (state: RedisState, range: MemberRange): Reply<number> => {
  const found = membersBetween(state, range)
  return 'ok' in found ? found : removeAll(state, range.key, found)
}

/** ZREMRANGEBYRANK: the number of removed members. */
export const zremrangebyrank = (
  state: RedisState,
  key: string,
  first: number,
  last: number,
): Reply<number> => {
  const members = membersAt(state, key)
  return members === undefined ? WRONG_TYPE : removeAll(state, key, ranked(members, first, last))
}

const NAME_BOUND = /^(?:[-+]$|[[(])/

/** Whether a name is on the inner side of a bound: `[a`, `(a` without `a` itself, `-` before all names, `+` after all. */
const isWithin = (name: string, bound: string, side: 'min' | 'max'): boolean => {
  if (bound === '-' || bound === '+') return (bound === '-') === (side === 'min')
  const [bytes, limit] = [toBytes(name), toBytes(bound.slice(1))]
  return bytes === limit ? bound.startsWith('[') : bytes > limit === (side === 'min')
}

/** The members between two names. If their scores differ, the answer of Redis is unspecified (commands/zrangebylex.md). */
const membersNamed = (
  state: RedisState,
  { key, min, max }: MemberRange,
): Members | Reply<never> => {
  if (!NAME_BOUND.test(min) || !NAME_BOUND.test(max)) {
    return refused('ERR min or max not valid string range item')
  }
  const members = membersAt(state, key)
  if (members === undefined) return WRONG_TYPE
  return members.filter(
    ({ member }) => isWithin(member, min, 'min') && isWithin(member, max, 'max'),
  )
}

/** ZRANGEBYLEX and ZREVRANGEBYLEX. */
export const zrangebylex = (
  state: RedisState,
  range: NameRangeRequest,
): Reply<readonly string[]> => {
  const found = membersNamed(state, range)
  return 'ok' in found ? found : listed(found, range)
}

export const zlexcount = (state: RedisState, range: MemberRange): Reply<number> => {
  const found = membersNamed(state, range)
  return 'ok' in found ? found : ok(found.length)
}
