/** The rarer commands and options of sorted sets (t_zset.c). */

import { zaddWords } from '../forms/collection-words.ts'
import { matcherOf } from '../../../services/redis/glob.ts'
import { wrongNumber } from '../forms/known-commands.ts'
import { NAN_SCORE } from '../../../services/redis/refusals.ts'
import { call, ScriptError } from '../../../services/redis/script.ts'
import { smembers } from '../../../services/redis/sets.ts'
import {
  permitsScore,
  scoreText,
  zadd,
  zcard,
  zrange,
  zrangebylex,
  zrank,
  zrem,
  zscore,
} from '../../../services/redis/sorted-sets.ts'
import type { RedisState } from '../../../services/redis/state.ts'
import { delOne } from '../../../services/redis/strings.ts'
import { refuse, refuseSyntax, scan, score, whole } from '../forms/words.ts'
import type { Words } from '../forms/words.ts'
import { difference, intersection, union } from './collections.ts'
import type { SetOperation } from './collections.ts'
import { changing, growing, reading } from './word-command.ts'

const textAt = (state: RedisState, key: string, member: string): string | null => {
  const found = call(zscore(state, key, member))
  return found === null ? null : scoreText(found)
}

const ranking = reading(({ name, state }, [key = '', member = '', option, ...others]) => {
  if (others.length > 0) refuse(wrongNumber(name))
  if (option !== undefined && option.toUpperCase() !== 'WITHSCORE') refuseSyntax()
  const lower = call(zrank(state, key, member))
  if (lower === null) return null
  const rank = name === 'zrank' ? lower : call(zcard(state, key)) - 1 - lower
  return option === undefined ? rank : [rank, textAt(state, key, member)]
})

/** The members of a plain set have the score 1. */
const scoresAt = (state: RedisState, key: string): ReadonlyMap<string, number> => {
  const plain = smembers(state, key)
  if (plain.ok) return new Map(plain.value.map((member) => [member, 1]))
  return new Map(
    call(zrange(state, { key })).map((member) => [member, call(zscore(state, key, member)) ?? 0]),
  )
}

const weighingIn = (words: Words, count: number) => {
  const rest = [...words]
  let weights: readonly number[] = []
  let aggregate = 'SUM'
  while (rest.length > 0) {
    const option = rest.shift()?.toUpperCase()
    if (option === 'WEIGHTS' && rest.length >= count) {
      weights = rest.splice(0, count).map((word) => score(word, 'ERR weight value is not a float'))
    } else if (option === 'AGGREGATE' && /^(?:sum|min|max|count)$/i.test(`${rest[0]}`)) {
      aggregate = `${rest.shift()}`.toUpperCase()
    } else refuseSyntax()
  }
  return { weights, aggregate }
}

/** Where infinite scores give NaN, Redis takes 0. */
const aggregated = (aggregate: string, scores: readonly number[]): number => {
  if (aggregate === 'MIN') return Math.min(...scores)
  return aggregate === 'MAX' ? Math.max(...scores) : scores.reduce((sum, one) => sum + one || 0)
}

const stored = (operation: SetOperation) =>
  growing(({ name, state, origin, announce }, [to = '', word = '', ...words]) => {
    const count = whole(word)
    if (count < 1) refuse(`ERR at least 1 input key is needed for '${name}' command`)
    if (count > words.length) refuseSyntax()
    const sets = words.slice(0, count).map((key) => scoresAt(state, key))
    if (operation === difference && words.length > count) refuseSyntax()
    const { weights, aggregate } = weighingIn(words.slice(count), count)
    const members = operation(sets.map((set) => [...set.keys()]))
    delOne(state, to)
    for (const member of members) {
      const scores = sets.flatMap((set, index) => {
        const own = set.get(member)
        return own === undefined
          ? []
          : (aggregate === 'COUNT' ? 1 : own) * (weights[index] ?? 1) || 0
      })
      zadd(state, { op: 'zadd', key: to, member, score: aggregated(aggregate, scores) }, origin)
    }
    if (members.length > 0) announce(['z', name])
    return members.length
  })

export const scoreCommands = {
  /** With INCR, or with several conditions. */
  zadd: growing(({ state, origin, announce }, [key = '', ...words]) => {
    const { conditions, increments, countsChanges, scored } = zaddWords(words)
    let count = 0
    let last: string | null = null
    for (const { member, score: given } of scored) {
      const old = call(zscore(state, key, member)) ?? undefined
      const next = increments ? (old ?? 0) + given : given
      if (Number.isNaN(next) && !conditions.includes('NX')) throw new ScriptError(NAN_SCORE)
      if (!conditions.every((one) => permitsScore(one, old, next))) continue
      last = scoreText(next)
      if (next === old) continue
      zadd(state, { op: 'zadd', key, member, score: next }, origin)
      if (old === undefined || countsChanges) count++
    }
    announce(['z', increments ? 'zincr' : 'zadd'])
    return increments ? last : count
  }),
  zrank: ranking,
  zrevrank: ranking,
  zmscore: reading(({ state }, [key = '', ...members]) =>
    members.map((member) => textAt(state, key, member)),
  ),
  zscan: reading(({ name, state }, [key = '', cursor = '', ...options]) => {
    scan(name, [cursor])
    const all = call(zrange(state, { key }))
    // The options are only read if the key exists.
    const found =
      all.length === 0 ? all : all.filter(matcherOf(scan(name, [cursor, ...options]).pattern))
    return ['0', found.flatMap((member) => [member, textAt(state, key, member)])]
  }),
  zremrangebylex: changing(({ name, state, announce }, [key = '', min = '', max = '']) => {
    const members = call(zrangebylex(state, { op: 'zrangebylex', key, min, max }))
    for (const member of members) zrem(state, key, member)
    announce(['z', name])
    return members.length
  }),
  zunionstore: stored(union),
  zinterstore: stored(intersection),
  zdiffstore: stored(difference),
}
