/** The rarer commands on lists and sets (t_list.c, t_set.c). */

import { wrongNumber } from '../forms/known-commands.ts'
import { llen, pop, push } from '../../../services/redis/lists.ts'
import type { End } from '../../../services/redis/requests.ts'
import { call } from '../../../services/redis/script.ts'
import { sadd, sismember, smembers, srem } from '../../../services/redis/sets.ts'
import type { RedisState } from '../../../services/redis/state.ts'
import { delOne } from '../../../services/redis/strings.ts'
import { countIn, refuse, refuseSyntax, whole } from '../forms/words.ts'
import type { Words } from '../forms/words.ts'
import { changing, growing, reading } from './word-command.ts'
import { notModelled } from '../../../services/redis/refusals.ts'

const popSeveral = (end: End) =>
  changing(({ name, state, origin, announce }, [key = '', word = '', ...others]) => {
    if (others.length > 0) refuse(wrongNumber(name))
    const [count, length] = [countIn(word), call(llen(state, key))]
    const elements = Array.from({ length: Math.min(count, length) }, () =>
      call(pop(state, end, key, origin)),
    )
    announce(['l', name])
    return length === 0 ? null : elements
  })

const pushIfExists = (end: End) =>
  growing(({ name, state, origin, announce }, [key = '', ...elements]) => {
    const length = call(llen(state, key)) && call(push(state, end, key, elements, origin))
    announce(['l', name.slice(0, -1)])
    return length
  })

/** Up to `count` different members. */
const drawMembers = (state: RedisState, key: string, count: number): Words => {
  const left = [...call(smembers(state, key))]
  if (count >= left.length) return left
  return Array.from({ length: count }).flatMap(() => left.splice(state.pick(left.length), 1))
}

export type SetOperation = (sets: readonly Words[]) => Words

export const union: SetOperation = (sets) => [...new Set(sets.flat())]
export const intersection: SetOperation = ([first = [], ...others]) =>
  first.filter((member) => others.every((set) => set.includes(member)))
export const difference: SetOperation = ([first = [], ...others]) =>
  first.filter((member) => !others.some((set) => set.includes(member)))

const setsAt = (state: RedisState, keys: Words) => keys.map((key) => call(smembers(state, key)))

const combined = (operation: SetOperation) =>
  reading(({ state }, keys) => operation(setsAt(state, keys)))

const stored = (operation: SetOperation) =>
  growing(({ name, state, origin, announce }, [to = '', ...keys]) => {
    const members = operation(setsAt(state, keys))
    delOne(state, to)
    for (const member of members) sadd(state, to, member, origin)
    if (members.length > 0) announce(['s', name])
    return members.length
  })

export const collectionWordCommands = {
  lpop: popSeveral('left'),
  rpop: popSeveral('right'),
  lpushx: pushIfExists('left'),
  rpushx: pushIfExists('right'),
  smismember: reading(({ state }, [key = '', ...members]) =>
    members.map((member) => call(sismember(state, key, member))),
  ),
  spop: changing(({ name, state, announce }, [key = '', count, ...others]) => {
    if (others.length > 0) refuseSyntax()
    const members = drawMembers(state, key, countIn(count ?? '1'))
    for (const member of members) srem(state, key, member)
    announce(['s', name])
    return count === undefined ? (members[0] ?? null) : members
  }),
  srandmember: reading(({ state }, [key = '', word, ...others]) => {
    if (others.length > 0) refuseSyntax()
    if (word === undefined) return drawMembers(state, key, 1)[0] ?? null
    return whole(word) < 0
      ? notModelled('SRANDMEMBER with a negative count')
      : drawMembers(state, key, whole(word))
  }),
  smove: changing(({ state, origin, announce }, [key = '', to = '', member = '']) => {
    const members = call(smembers(state, key))
    if (members.length > 0) call(smembers(state, to))
    if (!members.includes(member)) return 0
    if (key === to) return 1
    srem(state, key, member)
    announce(['s', 'srem'])
    sadd(state, to, member, origin)
    announce(['s', 'sadd'])
    return 1
  }),
  sunion: combined(union),
  sinter: combined(intersection),
  sdiff: combined(difference),
  sunionstore: stored(union),
  sinterstore: stored(intersection),
  sdiffstore: stored(difference),
}
