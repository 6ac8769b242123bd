/** Translates each request of the model to a command of the real server, and the real answer to the form of the model. */

import type { Reply } from '../../../../sim/kernel/reply.ts'
import type { Comparison, RedisRequest } from '../../../../sim/services/redis/requests.ts'
import { LUA } from './scripts.ts'

type Request<Op extends RedisRequest['op']> = Extract<RedisRequest, { readonly op: Op }>

interface Wire<Op extends RedisRequest['op']> {
  readonly command: (request: Request<Op>) => readonly (string | number)[]
  /** Omitted if the model gives the answer in the same form. */
  readonly answer?: (answer: unknown) => unknown
}

const given = (name: string, value: string | number | undefined): readonly (string | number)[] =>
  value === undefined ? [] : name === '' ? [value] : [name, value]

const flag = (name: string, isGiven: boolean | undefined): readonly string[] =>
  isGiven === true ? [name] : []

const comparing = ({ ifEqual, ifNotEqual }: Comparison): readonly (string | number)[] => [
  ...given('IFEQ', ifEqual),
  ...given('IFNE', ifNotEqual),
]

/** SUBSCRIBE returns its own name, the channel, and the number of channels. */
const secondOf = (answer: unknown): unknown => (answer as readonly unknown[])[1]

/** One line for each request that is compared here. `redis-protocol` compares the others by their bytes. */
const WIRE: { readonly [Op in RedisRequest['op']]?: Wire<Op> } = {
  set: {
    command: ({ key, value, condition, get, pxMs, exSeconds, pxAtMs, keepTtl, ...comparison }) => [
      ...['SET', key, value, ...given('', condition), ...flag('GET', get)],
      ...[...given('PX', pxMs), ...given('EX', exSeconds), ...given('PXAT', pxAtMs)],
      ...[...flag('KEEPTTL', keepTtl), ...comparing(comparison)],
    ],
  },
  setnx: { command: ({ key, value }) => ['SETNX', key, value], answer: (answer) => answer === 1 },
  get: { command: ({ key }) => ['GET', key] },
  getset: { command: ({ key, value }) => ['GETSET', key, value] },
  del: { command: ({ keys }) => ['DEL', ...keys] },
  exists: { command: ({ keys }) => ['EXISTS', ...keys] },
  pexpire: {
    command: ({ key, pxMs, condition }) => ['PEXPIRE', key, pxMs, ...given('', condition)],
  },
  expire: { command: ({ key, exSeconds }) => ['EXPIRE', key, exSeconds] },
  pttl: { command: ({ key }) => ['PTTL', key] },
  incr: { command: ({ key }) => ['INCR', key] },
  incrby: { command: ({ key, by }) => ['INCRBY', key, by] },
  ttl: { command: ({ key }) => ['TTL', key] },
  persist: { command: ({ key }) => ['PERSIST', key] },
  mset: { command: ({ pairs }) => ['MSET', ...pairs.flat()] },
  msetnx: { command: ({ pairs }) => ['MSETNX', ...pairs.flat()] },
  getrange: { command: ({ key, first, last }) => ['GETRANGE', key, first, last] },
  delex: { command: ({ key, comparison }) => ['DELEX', key, ...comparing(comparison)] },
  time: { command: () => ['TIME'] },
  rpush: { command: ({ key, elements }) => ['RPUSH', key, ...elements] },
  lpush: { command: ({ key, elements }) => ['LPUSH', key, ...elements] },
  lpop: { command: ({ key }) => ['LPOP', key] },
  lindex: { command: ({ key, index }) => ['LINDEX', key, index] },
  lrem: { command: ({ key, count, element }) => ['LREM', key, count, element] },
  llen: { command: ({ key }) => ['LLEN', key] },
  lrange: { command: ({ key, first, last }) => ['LRANGE', key, first, last] },
  hset: { command: ({ key, field, value }) => ['HSET', key, field, value] },
  hget: { command: ({ key, field }) => ['HGET', key, field] },
  hdel: { command: ({ key, field }) => ['HDEL', key, field] },
  hexists: { command: ({ key, field }) => ['HEXISTS', key, field] },
  hincrby: { command: ({ key, field, by }) => ['HINCRBY', key, field, by] },
  hgetall: { command: ({ key }) => ['HGETALL', key] },
  hkeys: { command: ({ key }) => ['HKEYS', key] },
  hlen: { command: ({ key }) => ['HLEN', key] },
  hmget: { command: ({ key, fields }) => ['HMGET', key, ...fields] },
  zadd: { command: ({ key, member, score }) => ['ZADD', key, score, member] },
  zincrby: { command: ({ key, member, by }) => ['ZINCRBY', key, by, member] },
  zscore: { command: ({ key, member }) => ['ZSCORE', key, member] },
  zrem: { command: ({ key, member }) => ['ZREM', key, member] },
  zrange: { command: ({ key, first = 0, last = -1 }) => ['ZRANGE', key, first, last] },
  zcard: { command: ({ key }) => ['ZCARD', key] },
  zcount: { command: ({ key, min, max }) => ['ZCOUNT', key, min, max] },
  zrangebyscore: {
    command: ({ key, min, max, limit }) => [
      ...['ZRANGEBYSCORE', key, min, max],
      ...(limit === undefined ? [] : ['LIMIT', ...limit]),
    ],
  },
  zremrangebyscore: { command: ({ key, min, max }) => ['ZREMRANGEBYSCORE', key, min, max] },
  scriptLoad: { command: ({ text }) => ['SCRIPT', 'LOAD', text] },
  scriptExists: { command: ({ shas }) => ['SCRIPT', 'EXISTS', ...shas] },
  scriptFlush: { command: () => ['SCRIPT', 'FLUSH'] },
  publish: { command: ({ channel, message }) => ['PUBLISH', channel, message] },
  'info-replication': {
    command: () => ['INFO', 'replication'],
    answer: (answer) => Number(/connected_slaves:(\d+)/.exec(String(answer))?.[1]),
  },
  blpop: {
    command: ({ keys, timeoutMs }) => ['BLPOP', ...keys, timeoutMs / 1000],
    answer: (answer) => (Array.isArray(answer) ? { key: answer[0], element: answer[1] } : answer),
  },
  wait: { command: ({ replicas, timeoutMs }) => ['WAIT', replicas, timeoutMs] },
  subscribe: { command: ({ channel }) => ['SUBSCRIBE', channel], answer: secondOf },
  unsubscribe: { command: ({ channel }) => ['UNSUBSCRIBE', channel], answer: secondOf },
  evalsha: { command: ({ sha, keys, args }) => ['EVALSHA', sha, keys.length, ...keys, ...args] },
  watch: { command: ({ keys }) => ['WATCH', ...keys] },
  unwatch: { command: () => ['UNWATCH'] },
  multi: { command: () => ['MULTI'] },
  exec: { command: () => ['EXEC'] },
  discard: { command: () => ['DISCARD'] },
  eval: {
    command: (request) => {
      const { keys, args } = request
      const text = 'script' in request ? LUA[request.script] : request.text
      return ['EVAL', text, keys.length, ...keys, ...args]
    },
  },
}

const isError = (answer: unknown): answer is { readonly error: string } =>
  typeof answer === 'object' && answer !== null && 'error' in answer

/** The command that a client sends to the real server for a request of the model. */
export const commandOf = <Op extends RedisRequest['op']>(request: Request<Op>): readonly string[] =>
  (WIRE[request.op as never] as unknown as Wire<Op>).command(request).map(String)

/** The answer in the form of the model. */
export const answerOf = (request: RedisRequest, answer: unknown): unknown => {
  // An error that ended a script contains the script and its line, which those in TypeScript do not have.
  if (isError(answer) && 'script' in request) {
    return { error: answer.error.replace(/ script: [0-9a-f]{40}.*$/, '') }
  }
  if (isError(answer) || answer === 'QUEUED') return answer
  const translate = (WIRE[request.op as never] as Wire<never>).answer
  return translate === undefined ? answer : translate(answer)
}

const isReply = (value: unknown): value is Reply<unknown> =>
  typeof value === 'object' && value !== null && 'ok' in value

/** An answer of the model as plain JSON. Answers inside a list have the form of the protocol. */
export const plainOf = (reply: Reply<unknown>): unknown => {
  if (!reply.ok) return { error: reply.code }
  return Array.isArray(reply.value) ? reply.value.map(protocolOf) : reply.value
}

/** The answers to the commands of a transaction, as returned by EXEC. */
export const answersOf = (queued: readonly RedisRequest[], answers: unknown): unknown =>
  Array.isArray(answers)
    ? answers.map((answer, index) => protocolOf(answerOf(queued[index] as RedisRequest, answer)))
    : answers

const protocolOf = (value: unknown): unknown => {
  if (isReply(value)) return value.ok ? protocolOf(value.value) : { error: value.code }
  if (isError(value)) return value
  if (typeof value === 'boolean') return value ? 1 : 0
  if (Array.isArray(value)) return value.map(protocolOf)
  return typeof value === 'object' && value !== null ? Object.values(value) : value
}

/**
 * An answer without random parts: if several replicas acknowledge at the same time, WAIT may count all of them or only
 * as many as it needs.
 */
export const withoutChance = (request: RedisRequest, answer: unknown): unknown =>
  request.op === 'wait' && request.replicas > 0 && typeof answer === 'number'
    ? Math.min(answer, request.replicas)
    : answer
