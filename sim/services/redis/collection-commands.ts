/** The part of the registry of Redis commands that is about lists, hashes, sets and sorted sets. */

import { reads, writes } from './command.ts'
import {
  hdel,
  hexists,
  hget,
  hgetall,
  hincrby,
  hkeys,
  hlen,
  hmget,
  hscan,
  hset,
  hsetnx,
  hvals,
} from './hashes.ts'
import {
  lindex,
  linsert,
  llen,
  lmove,
  lpos,
  lrange,
  lrem,
  lset,
  ltrim,
  pop,
  push,
} from './lists.ts'
import type {
  End,
  LinsertRequest,
  LmoveRequest,
  LposOptions,
  LposRequest,
  NameRangeRequest,
  ScoreRangeRequest,
  ZaddOptions,
  ZaddRequest,
  ZpopRequest,
  ZrangeRequest,
} from './requests.ts'
import { sadd, scard, sismember, smembers, srem, sscan } from './sets.ts'
import {
  zadd,
  zcard,
  zcount,
  zincrby,
  zlexcount,
  zpop,
  zrange,
  zrangebylex,
  zrangebyscore,
  zrank,
  zrem,
  zremrangebyrank,
  zremrangebyscore,
  zscore,
} from './sorted-sets.ts'

export const collectionCommands = {
  /**
   * `RPUSH key element …`: appends to a list.
   * @returns the new length
   */
  rpush: writes('rpush key elements…', (state, key, elements, origin) =>
    push(state, 'right', key, elements, origin),
  ),
  /**
   * `LPUSH key element …`: inserts at the front of a list.
   * @returns the new length
   */
  lpush: writes('lpush key elements…', (state, key, elements, origin) =>
    push(state, 'left', key, elements, origin),
  ),
  /**
   * `LPOP key`: removes the first element of a list.
   * @returns the element, or null if the list is empty
   */
  lpop: writes('lpop key', (state, key, origin) => pop(state, 'left', key, origin)),
  /**
   * `RPOP key`: removes the last element of a list.
   * @returns the element, or null if the list is empty
   */
  rpop: writes('rpop key', (state, key, origin) => pop(state, 'right', key, origin)),
  /**
   * `LMOVE key to end toEnd`: moves an element from one end of a list to an end of another or the same list.
   * @returns the element, or null if the list is empty
   */
  lmove: writes(
    (key: string, end: End, to: string, toEnd: End): LmoveRequest => ({
      op: 'lmove',
      key,
      end,
      to,
      toEnd,
    }),
    lmove,
  ),
  /**
   * `LTRIM key first last`: keeps only these elements of a list.
   * @returns `OK`
   */
  ltrim: writes('ltrim key first# last#', ltrim),
  /**
   * `LINDEX key index`: reads an element; negative indexes count from the end.
   * @returns the element, or null
   */
  lindex: reads('lindex key index#', lindex),
  /**
   * `LREM key count element`: removes equal elements: the first `count`, the last ones if it is negative, all if it
   * is 0.
   * @returns how many were removed
   */
  lrem: writes('lrem key count# element', lrem),
  /**
   * `LLEN key`: reads the length of a list.
   * @returns the length, 0 if there is no such key
   */
  llen: reads('llen key', llen),
  /**
   * `LRANGE key first last`: reads elements, both ends included; negative indexes count from the end.
   * @returns the elements
   */
  lrange: reads('lrange key first# last#', lrange),
  /**
   * `LPOS key element`: finds an element in a list.
   * @returns its index, or null; with `count`, a list of indexes
   */
  lpos: reads(
    (key: string, element: string, options?: LposOptions): LposRequest => ({
      op: 'lpos',
      key,
      element,
      ...options,
    }),
    lpos,
  ),
  /**
   * `LSET key index element`: replaces an element; negative indexes count from the end.
   * @returns `OK`
   */
  lset: writes('lset key index# element', lset),
  /**
   * `LINSERT key BEFORE pivot element`, or `AFTER`: inserts an element beside the first one that equals `pivot`.
   * @returns the new length, -1 if there is no such element, 0 if there is no such key
   */
  linsert: writes(
    (key: string, side: 'before' | 'after', pivot: string, element: string): LinsertRequest => ({
      op: 'linsert',
      key,
      side,
      pivot,
      element,
    }),
    linsert,
  ),
  /**
   * `HSET key field value`: sets a field of a hash.
   * @returns 1 if the field is new, else 0
   */
  hset: writes('hset key field value', hset),
  /**
   * `HGET key field`: reads a field of a hash.
   * @returns the value, or null
   */
  hget: reads('hget key field', hget),
  /**
   * `HDEL key field`: deletes a field of a hash, and with the last field the key.
   * @returns 1, or 0 if there is no such field
   */
  hdel: writes('hdel key field', hdel),
  /**
   * `HEXISTS key field`: checks for a field of a hash.
   * @returns 1 if it exists, else 0
   */
  hexists: reads('hexists key field', hexists),
  /**
   * `HINCRBY key field by`: adds to a number in a hash; a missing field counts as 0.
   * @returns the new number
   */
  hincrby: writes('hincrby key field by#', hincrby),
  /**
   * `HVALS key`: reads the values of a hash.
   * @returns the values
   */
  hvals: reads('hvals key', hvals),
  /**
   * `HSETNX key field value`: sets a field of a hash if it does not exist.
   * @returns 1, or 0 if it exists
   */
  hsetnx: writes('hsetnx key field value', hsetnx),
  /**
   * `HGETALL key`: reads a hash.
   * @returns field, value, field, value …
   */
  hgetall: reads('hgetall key', hgetall),
  /**
   * `HKEYS key`: reads the names of the fields of a hash.
   * @returns the names
   */
  hkeys: reads('hkeys key', hkeys),
  /**
   * `HLEN key`: counts the fields of a hash.
   * @returns their number
   */
  hlen: reads('hlen key', hlen),
  /**
   * `HMGET key field …`: reads several fields of a hash.
   * @returns the values in order, with null for each missing field
   */
  hmget: reads('hmget key fields…', hmget),
  /**
   * `HSCAN key 0 MATCH pattern`: finds fields of a hash by name, all in one call.
   * @returns the next cursor, which is always 0, and field, value, field, value …
   */
  hscan: reads('hscan key pattern', hscan),
  /**
   * `SADD key member`: adds a member to a set.
   * @returns 1, or 0 if it was in the set
   */
  sadd: writes('sadd key member', sadd),
  /**
   * `SREM key member`: removes a member from a set.
   * @returns 1, or 0 if it was not in the set
   */
  srem: writes('srem key member', srem),
  /**
   * `SISMEMBER key member`: checks for a member of a set.
   * @returns 1 if it is in the set, else 0
   */
  sismember: reads('sismember key member', sismember),
  /**
   * `SMEMBERS key`: reads a set.
   * @returns the members
   */
  smembers: reads('smembers key', smembers),
  /**
   * `SCARD key`: counts the members of a set.
   * @returns their number
   */
  scard: reads('scard key', scard),
  /**
   * `SSCAN key 0 MATCH pattern`: finds members of a set, all in one call.
   * @returns the next cursor, which is always 0, and the members
   */
  sscan: reads('sscan key pattern', sscan),
  /**
   * `ZADD key score member`: adds a member to a sorted set, or changes its score.
   * @returns 1 if it is new, else 0
   */
  zadd: writes(
    (key: string, member: string, score: number, options?: ZaddOptions): ZaddRequest => ({
      op: 'zadd',
      key,
      member,
      score,
      ...options,
    }),
    zadd,
  ),
  /**
   * `ZINCRBY key by member`: adds to the score of a member; a missing one counts as 0.
   * @returns the new score
   */
  zincrby: writes(
    (key: string, member: string, by: number) => ({ op: 'zincrby', key, member, by }),
    (state, { key, member, by }, origin) => zincrby(state, key, member, by, origin),
  ),
  /**
   * `ZSCORE key member`: reads the score of a member.
   * @returns the score, or null
   */
  zscore: reads('zscore key member', zscore),
  /**
   * `ZREM key member`: removes a member from a sorted set.
   * @returns 1, or 0 if there was none
   */
  zrem: writes('zrem key member', zrem),
  /**
   * `ZPOPMIN key count`: removes the members with the lowest scores, by default one.
   * @returns member, score, member, score …, lowest first
   */
  zpopmin: writes(
    (key: string, count?: number): ZpopRequest<'zpopmin'> =>
      count === undefined ? { op: 'zpopmin', key } : { op: 'zpopmin', key, count },
    zpop,
  ),
  /**
   * `ZPOPMAX key count`: removes the members with the highest scores, by default one.
   * @returns member, score, member, score …, highest first
   */
  zpopmax: writes(
    (key: string, count?: number): ZpopRequest<'zpopmax'> =>
      count === undefined ? { op: 'zpopmax', key } : { op: 'zpopmax', key, count },
    zpop,
  ),
  /**
   * `ZRANGE key first last`: reads members by position, lowest score first; by default all.
   * @returns the members
   */
  zrange: reads(
    (key: string, first?: number, last?: number): ZrangeRequest =>
      first === undefined || last === undefined
        ? { op: 'zrange', key }
        : { op: 'zrange', key, first, last },
    zrange,
  ),
  /**
   * `ZRANK key member`: reads the position of a member, from 0.
   * @returns the position, or null if it does not exist
   */
  zrank: reads('zrank key member', zrank),
  /**
   * `ZCARD key`: counts the members of a sorted set.
   * @returns their number
   */
  zcard: reads('zcard key', zcard),
  /**
   * `ZCOUNT key min max`: counts the members between two scores: `5`, `(5` without 5 itself, `-inf`, `+inf`.
   * @returns their number
   */
  zcount: reads('zcount key min max', (state, key, min, max) => zcount(state, { key, min, max })),
  /**
   * `ZRANGEBYSCORE key min max`: reads the members between two scores, written as for `zcount`.
   * @returns the members, lowest score first
   */
  zrangebyscore: reads(
    (
      key: string,
      min: string,
      max: string,
      limit?: readonly [offset: number, count: number],
    ): ScoreRangeRequest =>
      limit === undefined
        ? { op: 'zrangebyscore', key, min, max }
        : { op: 'zrangebyscore', key, min, max, limit },
    zrangebyscore,
  ),
  /**
   * `ZREMRANGEBYSCORE key min max`: removes the members between two scores, written as for `zcount`.
   * @returns how many were removed
   */
  zremrangebyscore: writes('zremrangebyscore key min max', (state, key, min, max) =>
    zremrangebyscore(state, { key, min, max }),
  ),
  /**
   * `ZREMRANGEBYRANK key first last`: removes members by position, both ends included; negative positions count from the end.
   * @returns how many were removed
   */
  zremrangebyrank: writes('zremrangebyrank key first# last#', zremrangebyrank),
  /**
   * `ZRANGEBYLEX key min max`: reads the members between two names, if all have the same score: `[a`, `(a` without `a` itself, `-`, `+`.
   * @returns the members in order
   */
  zrangebylex: reads(
    (key: string, min: string, max: string): NameRangeRequest => ({
      op: 'zrangebylex',
      key,
      min,
      max,
    }),
    zrangebylex,
  ),
  /**
   * `ZLEXCOUNT key min max`: counts the members between two names, written as for `zrangebylex`.
   * @returns their number
   */
  zlexcount: reads('zlexcount key min max', (state, key, min, max) =>
    zlexcount(state, { key, min, max }),
  ),
}
