/** The faults `refuse` and `evict`, compared with a Redis that is really full, read-only, loading or unable to save. */

import fc from 'fast-check'
import { EVICTION_POLICIES } from '../../../../sim/services/redis/eviction.ts'
import { sha1 } from '../../../../sim/wire/redis/lua/sha1.ts'
import { defineComparison } from '../comparison.ts'
import type { Comparison, Covered } from '../comparison.ts'
import { redisProtocol } from '../redis-protocol/index.ts'
import { LISTENS, STOPS_LISTENING, typed, typedByOther } from '../redis-protocol/notation.ts'
import type { Recording, RedisError, Step } from '../redis-protocol/steps.ts'

const SET = "redis.call('set','s','2')"
const DEL = "redis.call('del','s')"

/** None reads a time or lists keys: provoking an error moves the real clock, and adds keys. */
const COMMANDS = [
  ...`set s 1 nx px 900000, setnx s 1, getset s 3, incr s, incrby s 2, mset s 1 t 2, msetnx t 1, copy s t, get s, exists s t,
  pexpire s 900000, expire s 900, pexpireat s 1900000000000, persist s, getex s persist, renamenx s t, rename s t, getdel t, del s, unlink s,
  rpush l a, lpush l b, lset l 0 c, linsert l before c d, lmove l l left right, lrem l 1 a, ltrim l 0 5, lpop l, rpop l,
  hset h a 1 b 2, hsetnx h c 1, hincrby h a 1, hdel h a b, sadd e a, srem e a, xadd x 1-1 a b, xdel x 1-1, xtrim x maxlen 0,
  zadd z 1 a, zincrby z 1 a, zrem z a, zpopmin z, zpopmax z, zremrangebyscore z 0 1, zremrangebyrank z 0 1,
  ping, echo a, publish c m, select 0, client setname a, unwatch, script load return, get`.split(
    /,\s+/,
  ),
  ...[SET, `${DEL};${SET}`, `${SET};${DEL}`, "return(redis.call('get','s'))"].map(
    (text) => `eval ${text} 0`,
  ),
  `eval redis.pcall('incr','s');${SET} 0`,
]

const some = fc
  .array(
    fc.oneof(
      fc.constantFrom(...COMMANDS),
      fc.constantFrom('multi', 'multi', 'exec', 'discard', 'incr s'),
    ),
    { maxLength: 6 },
  )
  .map((lines) => lines.map((line) => typed(line)))

const during = (refuses: RedisError, ...steps: readonly Step[]): readonly Step[] => [
  { refuses },
  ...steps,
  { refuses: null },
]

const around = (error: RedisError) =>
  fc
    .tuple(some, some, some)
    .map(([before, meanwhile, after]) => [
      ...before,
      ...during(error, ...meanwhile),
      ...after,
      typed('exec', 'get s'),
    ])

const everything = (error: RedisError): readonly Step[] => [
  typed('set s 1', 'multi', 'get s', 'incr s'),
  ...during(
    error,
    typed('exec'),
    ...COMMANDS.map((line) => typed(line)),
    typed('multi', 'get s', 'del s'),
  ),
  typed('exec', 'incr s'),
]

const [FIRST, SECOND] = [SET, DEL].map((text) => `evalsha ${sha1(text)} 0`) as [string, string]

const flushed = some.map((after) => [
  typed(`script load ${SET}`, `eval ${DEL} 0`, FIRST),
  ...during('NOSCRIPT', typed(FIRST)),
  typed(SECOND, `script exists ${sha1(SET)}`),
  ...after,
  typed(FIRST, 'exec'),
])

/** Only one key is evicted while a client listens, because their order is random. */
const evicted = fc
  .constantFrom(...EVICTION_POLICIES)
  .map((evicts) => [
    typed('set s 1 px 900000', 'set t 1', 'watch s'),
    { evicts },
    typed('mget s t', 'multi', 'exec', 'del t', 'set s 1 px 900000'),
    typedByOther(...LISTENS),
    { evicts },
    typedByOther(...STOPS_LISTENING),
  ])

/** Each command that got an error. */
function* covers({ steps }: Recording): Iterable<Covered> {
  for (const step of steps) {
    if ('evicts' in step) yield [step.evicts, 'full memory']
    if (!('commands' in step)) continue
    const error = /^-(?!ERR)([A-Z]+)/.exec(step.heard[0]?.text ?? '')?.[1]
    if (error !== undefined) yield [`${step.commands[0]?.[0]}`, error]
  }
}

const LASTING = ['OOM', 'MISCONF', 'READONLY', 'LOADING'] as const

export const redisErrors = defineComparison<readonly Step[], Recording>({
  ...(redisProtocol as Comparison<readonly Step[], Recording>),
  name: 'redis-errors',
  server: 'Redis 7.0 while it refuses requests or evicts keys',
  subjects: {
    ...Object.fromEntries(LASTING.map((error) => [error, around(error)])),
    NOSCRIPT: flushed,
    eviction: evicted,
  },
  examples: Object.fromEntries(
    LASTING.map((error) => [`which commands get ${error}`, everything(error)]),
  ),
  known: [],
  mistakes: [
    {
      fault: 'a full server queues commands that only read',
      file: 'sim/services/redis/admission.ts',
      find: 'isInTransaction && ',
      replace: 'false && ',
    },
  ],
  covers,
})
