/** Drawn Lua programs, and the published scripts of lock libraries. */

import fc from 'fast-check'
import type { RedisRequest } from '../../../../sim/services/redis/requests.ts'
import { KEYS } from './steps.ts'

type Texts = fc.Arbitrary<string>

const { constantFrom: pick, tuple } = fc

const KEY = pick('KEYS[1]', 'KEYS[1]', 'KEYS[2]')
const WORD = pick('ARGV[1]', 'ARGV[2]', "'a'", "'b'", '1', '2.5', "'10'")
const PLACE = pick('0', '1', '-1')

/** A command in Lua, with its arguments after its name. */
const calling = (name: string, ...args: readonly Texts[]): Texts =>
  tuple(pick('call', 'call', 'call', 'pcall'), ...args).map(
    ([how, ...given]) => `redis.${how}(${[`'${name}'`, ...given].join(', ')})`,
  )

/** Keys of every type, so that many commands get a key of the wrong type. */
const COMMAND: Texts = fc.oneof(
  calling('get', KEY),
  calling('set', KEY, WORD),
  calling('set', KEY, WORD, pick("'px', 50", "'nx'", "'xx', 'px', 10", "'nx', 'get'", "'px'")),
  calling('del', KEY),
  calling('exists', KEY, KEY),
  calling('pexpire', KEY, pick('10', '1000', 'ARGV[2]', '0', "'x'")),
  calling('pttl', KEY),
  calling('incrby', KEY, WORD),
  calling('decr', KEY),
  calling('msetnx', KEY, WORD, KEY, WORD),
  calling('getrange', KEY, PLACE, PLACE),
  calling('hset', KEY, WORD, WORD),
  calling('hget', KEY, WORD),
  calling('hincrby', KEY, WORD, WORD),
  calling('hmget', KEY, WORD, WORD),
  calling('rpush', KEY, WORD, WORD),
  calling('lpop', KEY),
  calling('lrange', KEY, PLACE, PLACE),
  calling('zadd', KEY, WORD, WORD),
  calling('zscore', KEY, WORD),
  calling('zcount', KEY, pick("'-inf'", "'(1'", '1'), pick("'+inf'", '2', 'ARGV[2]')),
)

const OPERATOR = pick('+', '-', '*', '/', '%', '..', '==', '~=', '<', '<=', '>', 'and', 'or')

const { expression } = fc.letrec<{ expression: string }>((tie) => ({
  expression: fc.oneof(
    { depthSize: 'small', withCrossShrink: true },
    WORD,
    pick('x', 'y', 'nil', 'true', 'false', '0', 'KEYS[1]', '#KEYS', 'ARGV[3]'),
    COMMAND,
    tuple(tie('expression'), OPERATOR, tie('expression')).map(
      ([left, sign, right]) => `(${left} ${sign} ${right})`,
    ),
    tuple(WORD, pick('+', '*', '/', '%'), WORD).map(
      ([left, sign, right]) => `tostring(${left} ${sign} ${right})`,
    ),
    tuple(pick('tonumber', 'type', 'not ', '-', '#'), tie('expression')).map(
      ([name, value]) => `${name}(${value})`,
    ),
    fc.array(tie('expression'), { maxLength: 3 }).map((items) => `{${items.join(', ')}}`),
  ),
}))

const { statement } = fc.letrec<{ statement: string }>((tie) => ({
  statement: fc.oneof(
    { depthSize: 'small', withCrossShrink: true },
    COMMAND,
    tuple(pick('x', 'y'), expression).map(([name, value]) => `${name} = ${value}`),
    tuple(expression, tie('statement'), tie('statement')).map(
      ([condition, yes, no]) => `if ${condition} then ${yes} else ${no} end`,
    ),
    tuple(pick('1, 3', '3, 1, -1', '1, #KEYS'), tie('statement')).map(
      ([range, body]) => `for i = ${range} do ${body} end`,
    ),
    tie('statement').map((body) => `local ok, why = pcall(function() ${body} end) x = why`),
  ),
}))

const program = tuple(fc.array(statement, { maxLength: 3 }), expression).map(
  ([statements, result]) => ['local x, y = 1, "b"', ...statements, `return ${result}`].join('\n'),
)

const anyKey = pick(...KEYS.string, ...KEYS.list, ...KEYS.hash, ...KEYS.zset, ...KEYS.count)

/** EVAL of small programs. Their errors are compared too, including the line. */
export const programs: fc.Arbitrary<RedisRequest> = fc.record({
  op: fc.constant('eval' as const),
  text: program,
  keys: tuple(anyKey, anyKey),
  args: tuple(pick('a', 'b', 'é'), pick('1', '2', '10', '1.5', 'x')),
})

/** redlock 5.0.0-beta.2, src/index.ts (MIT, Mike Marcacci). */
const REDLOCK_ACQUIRE = `
  -- Return 0 if an entry already exists.
  for i, key in ipairs(KEYS) do
    if redis.call("exists", key) == 1 then
      return 0
    end
  end

  -- Create an entry for each provided key.
  for i, key in ipairs(KEYS) do
    redis.call("set", key, ARGV[1], "PX", ARGV[2])
  end

  -- Return the number of entries added.
  return #KEYS
`
const REDLOCK_RELEASE = `
  local count = 0
  for i, key in ipairs(KEYS) do
    -- Only remove entries for *this* lock value.
    if redis.call("get", key) == ARGV[1] then
      redis.pcall("del", key)
      count = count + 1
    end
  end

  -- Return the number of entries removed.
  return count
`

/** redis-semaphore 5.8.0, lib/multiSemaphore (MIT, Alexander Mochalin). */
const SEMAPHORE_ACQUIRE = `
  local key = KEYS[1]
  local limit = tonumber(ARGV[1])
  local permits = tonumber(ARGV[2])
  local identifier = ARGV[3]
  local lockTimeout = tonumber(ARGV[4])
  local now = tonumber(ARGV[5])
  local expiredTimestamp = now - lockTimeout
  local args = {}

  redis.call('zremrangebyscore', key, '-inf', expiredTimestamp)

  if (redis.call('zcard', key) + permits) <= limit then
    for i=0, permits - 1 do
      table.insert(args, now)
      table.insert(args, identifier .. '_' .. i)
    end
    redis.call('zadd', key, unpack(args))
    redis.call('pexpire', key, lockTimeout)
    return 1
  else
    return 0
  end`
const SEMAPHORE_RELEASE = `
  local key = KEYS[1]
  local permits = tonumber(ARGV[1])
  local identifier = ARGV[2]
  local args = {}

  for i=0, permits - 1 do
    table.insert(args, identifier .. '_' .. i)
  end

  return redis.call('zrem', key, unpack(args))
`

/** redis-py, redis/lock.py, Lock.extend, rewritten: extends the remaining lease. */
const EXTEND = `
  if redis.call('get', KEYS[1]) ~= ARGV[1] then return 0 end
  local left = redis.call('pttl', KEYS[1])
  if left < 0 then left = 0 end
  redis.call('pexpire', KEYS[1], ARGV[2] + left)
  return 1`

const script = (text: string, keys: readonly string[], ...args: readonly Texts[]) =>
  fc.record({
    op: fc.constant('eval' as const),
    text: fc.constant(text),
    keys: fc.constant(keys),
    args: tuple(...args),
  })

const owner = pick('a', 'b')
const leaseMs = pick('10', '100')
const nowMs = pick('1900000000000', '1900000000050', '1900000000120')
const permits = pick('1', '2')

/** Locks and semaphores, as two libraries acquire and release them. */
export const libraries: fc.Arbitrary<RedisRequest> = fc.oneof(
  script(REDLOCK_ACQUIRE, ['lock', 'counter'], owner, leaseMs),
  script(REDLOCK_ACQUIRE, ['lock'], owner, leaseMs),
  script(REDLOCK_RELEASE, ['lock', 'counter'], owner),
  script(EXTEND, ['lock'], owner, leaseMs),
  script(SEMAPHORE_ACQUIRE, ['times'], pick('2', '3'), permits, owner, leaseMs, nowMs),
  script(SEMAPHORE_RELEASE, ['times'], permits, owner),
)
