/** The flags of commands by which Redis decides whether to refuse them: `write`, `denyoom` and `loading` in `COMMAND INFO`. */

import { commands } from './commands.ts'
import type { RedisRequest } from './requests.ts'
import { redisSlot } from './wire-slot.ts'

/** Whether a request is a command that writes, which a replica refuses. A script is refused at its first write. */
export const isWrite = (request: RedisRequest): boolean => {
  if ('words' in request) return redisSlot.get().effectOf(request) !== 'reads'
  switch (request.op) {
    case 'subscribe':
    case 'unsubscribe':
    case 'psubscribe':
    case 'punsubscribe':
    case 'session':
    case 'reset':
    case 'wrong':
    case 'wait':
    case 'xread-block':
    case 'eval':
    case 'evalsha':
    case 'fcall':
    case 'waitaof':
    case 'multi':
    case 'exec':
    case 'discard':
    case 'watch':
    case 'unwatch':
      return false
    case 'blpop':
    case 'blmove':
    case 'bzpopmin':
      return true
    case 'together':
      return request.requests.some(isWrite)
    default:
      return commands[request.op].writes
  }
}

const WRITES_WITHOUT_MEMORY: ReadonlySet<RedisRequest['op']> = new Set([
  ...(['del', 'delex', 'getdel', 'flushall', 'rename', 'renamenx'] as const),
  ...(['expire', 'pexpire', 'pexpireat', 'persist', 'getex'] as const),
  ...(['lpop', 'rpop', 'blpop', 'lrem', 'ltrim', 'hdel', 'srem', 'xdel', 'xtrim'] as const),
  ...(['zrem', 'zpopmin', 'zpopmax', 'bzpopmin', 'zremrangebyscore', 'zremrangebyrank'] as const),
])

/** Whether a command may need more memory, so that a full server refuses it. */
export const needsMemory = (request: RedisRequest): boolean => {
  if ('words' in request) return redisSlot.get().effectOf(request) === 'grows'
  return request.op === 'together'
    ? request.requests.some(needsMemory)
    : isWrite(request) && !WRITES_WITHOUT_MEMORY.has(request.op)
}

const ANSWERED_WHILE_LOADING: ReadonlySet<RedisRequest['op']> = new Set([
  ...(['session', 'info', 'role', 'time', 'reset', 'wrong', 'publish', 'pubsub'] as const),
  ...(['subscribe', 'unsubscribe', 'psubscribe', 'punsubscribe'] as const),
  ...(['multi', 'exec', 'discard', 'watch', 'unwatch'] as const),
])

/** Whether a server refuses a command until it has loaded its data. */
export const needsData = ({ op }: RedisRequest): boolean => !ANSWERED_WHILE_LOADING.has(op)
