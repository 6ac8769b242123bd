/** Drawn requests, by subject: few keys, each mostly with one type of value, and edge values. */

import fc from 'fast-check'
import type { RedisRequest } from '../../../../sim/services/redis/requests.ts'
import type { ScriptName } from '../../../../sim/services/redis/scripts.ts'
import { libraries, programs } from './programs.ts'
import { KEYS } from './steps.ts'

type Requests = fc.Arbitrary<RedisRequest>
type Texts = fc.Arbitrary<string>

const { constant, constantFrom: pick, record, tuple } = fc

/** Mostly the usual one. */
const mostly = <Value>(usual: fc.Arbitrary<Value>, other: fc.Arbitrary<Value>) =>
  fc.oneof({ weight: 20, arbitrary: usual }, { weight: 1, arbitrary: other })

const few = (texts: Texts, maxLength = 3) => fc.array(texts, { minLength: 1, maxLength })

const anyKey = pick(...KEYS.string, ...KEYS.list, ...KEYS.hash, ...KEYS.zset, ...KEYS.count, '')
const keyOf = (type: keyof typeof KEYS): Texts => mostly(pick<string>(...KEYS[type]), anyKey)

const token = pick('a', 'b', 'c')
const lease = pick('1', '50', '1000')
const small = pick(-3, -2, -1, 0, 1, 2, 3, 100)
const latch = pick('', '', ...KEYS.latch)
const channel = pick('c1', 'c2')

const script = (name: ScriptName, keys: readonly Texts[], args: readonly Texts[]): Requests =>
  record({
    op: constant('eval' as const),
    script: constant(name),
    keys: tuple(...keys),
    args: tuple(...args),
  })

/** The parts of requests: as locks use them, or with arguments that no lock uses. */
interface Values {
  readonly text: Texts
  readonly ms: fc.Arbitrary<number>
  readonly waitMs: fc.Arbitrary<number>
  readonly by: fc.Arbitrary<number>
  readonly lock: Texts
}

const usual: Values = {
  text: pick('a', 'b', 'c', '1', '-1', '1.5', '', 'x y', 'é'),
  ms: fc.oneof({ weight: 5, arbitrary: pick(1, 2, 10, 50, 100, 1000) }, pick(0, -1, -1000)),
  waitMs: pick(0, 1, 10, 100, 1000),
  by: pick(-1, 0, 1, 5),
  lock: constant('lock'),
}

/** Fractions, numbers beyond 2^53, negative timeouts, a lock's script on a key of another type. */
const strange: Values = {
  text: mostly(usual.text, pick('01', '9007199254740991', '9223372036854775807')),
  ms: mostly(usual.ms, pick(1.5, 9_007_199_254_740_991)),
  waitMs: mostly(usual.waitMs, constant(-1000)),
  by: mostly(usual.by, pick(1.5, 9_007_199_254_740_991)),
  lock: keyOf('hash'),
}

const set = ({ text, ms }: Values): Requests => {
  const plain = { op: constant('set' as const), key: keyOf('string'), value: text }
  const condition = pick('NX' as const, 'XX' as const)
  const pxAtMs = pick(1, 0, -5, 1_800_000_000_000, 4_000_000_000_000)
  const requiredKeys: ['op', 'key', 'value'] = ['op', 'key', 'value']
  return fc.oneof(
    { weight: 5, arbitrary: record({ ...plain, condition, pxMs: ms }, { requiredKeys }) },
    record(
      { ...plain, condition, pxMs: ms, get: constant(true), keepTtl: constant(true) },
      { requiredKeys },
    ),
    record({ ...plain, condition, exSeconds: ms, pxAtMs }, { requiredKeys }),
  )
}

const pairs = (key: Texts, value: Texts) =>
  fc.array(tuple(key, value), { minLength: 1, maxLength: 2 })

const strings = (values: Values): Requests => {
  const { text, ms } = values
  const key = keyOf('string')
  return fc.oneof(
    { weight: 6, arbitrary: set(values) },
    record({ op: constant('setnx' as const), key, value: text }),
    record({ op: constant('get' as const), key }),
    record({ op: constant('getset' as const), key, value: text }),
    record({ op: constant('incr' as const), key: fc.oneof(keyOf('count'), key) }),
    record({ op: constant('incrby' as const), key: keyOf('count'), by: values.by }),
    record({ op: constant('mset' as const), pairs: pairs(key, text) }),
    record({ op: constant('msetnx' as const), pairs: pairs(key, text) }),
    record({ op: constant('getrange' as const), key, first: small, last: small }),
    script('compare-and-delete', [key], [text]),
    script('compare-and-expire', [key], [text, ms.map(String)]),
    script('set-or-extend', [key], [text, ms.map(String)]),
    script('set-and-count', [key, keyOf('count')], [text, ms.map(String)]),
  )
}

/** Requests for keys of any type, and about the server. */
const keys = ({ ms }: Values, key: Texts): Requests =>
  fc.oneof(
    record({ op: constant('del' as const), keys: few(key) }),
    record({ op: constant('exists' as const), keys: few(key) }),
    {
      weight: 3,
      arbitrary: record(
        {
          op: constant('pexpire' as const),
          key,
          pxMs: ms,
          condition: pick('NX' as const, 'XX' as const, 'GT' as const, 'LT' as const),
        },
        { requiredKeys: ['op', 'key', 'pxMs'] },
      ),
    },
    record({ op: constant('expire' as const), key, exSeconds: ms }),
    { weight: 2, arbitrary: record({ op: constant('pttl' as const), key }) },
    record({ op: constant('ttl' as const), key }),
    record({ op: constant('persist' as const), key }),
  )

const lists = ({ waitMs }: Values): Requests => {
  const key = keyOf('list')
  const push = { key, elements: few(token) }
  return fc.oneof(
    { weight: 4, arbitrary: record({ op: constant('rpush' as const), ...push }) },
    { weight: 2, arbitrary: record({ op: constant('lpush' as const), ...push }) },
    record({ op: constant('lpop' as const), key }),
    record({ op: constant('lindex' as const), key, index: small }),
    {
      weight: 2,
      arbitrary: record({ op: constant('lrem' as const), key, count: small, element: token }),
    },
    record({ op: constant('llen' as const), key }),
    record({ op: constant('lrange' as const), key, first: small, last: small }),
    {
      weight: 4,
      arbitrary: record({ op: constant('blpop' as const), keys: few(key, 2), timeoutMs: waitMs }),
    },
    script('create-token', [keyOf('string'), key], [token]),
    script('return-token', [keyOf('string'), key], [token, token]),
  )
}

/** Several clients wait for few elements. */
const blocking = (): Requests => {
  const key = constant('l1')
  const timeoutMs = pick(0, 0, 0, 10, 100)
  return fc.oneof(
    {
      weight: 3,
      arbitrary: record({ op: constant('blpop' as const), keys: tuple(key), timeoutMs }),
    },
    record({ op: constant('rpush' as const), key, elements: few(token, 2) }),
    record({ op: constant('lpush' as const), key, elements: few(token, 2) }),
  )
}

const hashes = ({ text, by }: Values): Requests => {
  const at = { key: keyOf('hash'), field: token }
  return fc.oneof(
    record({ op: constant('hset' as const), ...at, value: text }),
    record({ op: constant('hget' as const), ...at }),
    record({ op: constant('hdel' as const), ...at }),
    record({ op: constant('hexists' as const), ...at }),
    record({ op: constant('hincrby' as const), ...at, by }),
    record({ op: constant('hgetall' as const), key: at.key }),
    record({ op: constant('hkeys' as const), key: at.key }),
    record({ op: constant('hlen' as const), key: at.key }),
    record({ op: constant('hmget' as const), key: at.key, fields: few(token) }),
  )
}

const sortedSets = (): Requests => {
  const at = { key: keyOf('zset'), member: token }
  const range = {
    key: at.key,
    min: pick('-inf', '0', '(0', '1', 'x'),
    max: pick('+inf', '1', '(1', '1.5'),
  }
  return fc.oneof(
    record({ op: constant('zadd' as const), ...at, score: pick(-1, 0, 1, 0.1, 1.5, 1e17) }),
    record({ op: constant('zincrby' as const), ...at, by: pick(-1, 0, 1, 0.1, 0.2) }),
    record({ op: constant('zscore' as const), ...at }),
    record({ op: constant('zrem' as const), ...at }),
    record({ op: constant('zrange' as const), key: at.key, first: small, last: small }),
    record({ op: constant('zcard' as const), key: at.key }),
    record({ op: constant('zcount' as const), ...range }),
    record({ op: constant('zrangebyscore' as const), ...range }),
    record({ op: constant('zremrangebyscore' as const), ...range }),
  )
}

const channels = (): Requests =>
  fc.oneof(
    record({ op: constant('publish' as const), channel, message: usual.text }),
    record({ op: constant('subscribe' as const), channel }),
    record({ op: constant('unsubscribe' as const), channel }),
  )

const reentrant = ({ lock, ms }: Values): Requests =>
  fc.oneof(
    { weight: 3, arbitrary: script('reentrant-acquire', [lock, latch], [token, lease, lease]) },
    script('reentrant-acquire-and-count', [lock, constant('counter')], [token, lease]),
    script('reentrant-renew', [lock], [token, ms.map(String)]),
    {
      weight: 3,
      arbitrary: script('reentrant-release', [lock, constant('c1'), latch], [token, lease, lease]),
    },
    channels(),
  )

/** Only its own scripts use the keys of a fair lock, with the times of their callers. */
const fair = (): Requests => {
  const names = KEYS.fair.map((name) => constant(name))
  const nowMs = pick(0, 0, 0, -20, 20, 50, 100, 500).map((ms) => `${1_900_000_000_000 + ms}`)
  const waitMs = pick('5', '50', '1000')
  const how = pick('', 'estimate')
  return fc.oneof(
    { weight: 3, arbitrary: script('queued-acquire', names, [token, lease, waitMs, nowMs, how]) },
    {
      weight: 2,
      arbitrary: script(
        'queued-release',
        [...names, constant('c1'), latch],
        [token, lease, lease, nowMs],
      ),
    },
    script('queued-leave', names.slice(1), [token, waitMs]),
    record({ op: constant('subscribe' as const), channel: token.map((each) => `c1:${each}`) }),
    constant({ op: 'del', keys: ['fair'] }),
  )
}

/** WAIT and INFO, which report about replicas. */
const aboutReplicas: Requests = fc.oneof(
  record({ op: constant('wait' as const), replicas: pick(0, 1, 2, 3), timeoutMs: pick(10, 100) }),
  constant({ op: 'info-replication' }),
)

/** Few keys and short TTLs, so that watched keys are changed or expire. */
const transactions: Requests = fc.oneof(
  { weight: 4, arbitrary: constant({ op: 'multi' }) },
  { weight: 4, arbitrary: constant({ op: 'exec' }) },
  {
    weight: 3,
    arbitrary: record({ op: constant('watch' as const), keys: few(keyOf('string'), 2) }),
  },
  constant({ op: 'unwatch' }),
  constant({ op: 'discard' }),
  { weight: 10, arbitrary: strings(usual).filter((request) => !('script' in request)) },
  { weight: 3, arbitrary: keys(usual, keyOf('string')) },
  { weight: 3, arbitrary: lists(usual).filter((request) => !('script' in request)) },
  { weight: 2, arbitrary: libraries },
)

/** Requests to a master and its replicas that change offsets or depend on them. */
export const forReplicas: Requests = fc.oneof(
  { weight: 4, arbitrary: aboutReplicas },
  { weight: 4, arbitrary: set(usual) },
  { weight: 2, arbitrary: record({ op: constant('get' as const), key: keyOf('string') }) },
  { weight: 2, arbitrary: channels() },
  keys(usual, keyOf('string')),
  record({ op: constant('incr' as const), key: constant('n1') }),
  record({ op: constant('rpush' as const), key: constant('l1'), elements: few(token, 2) }),
  record({ op: constant('blpop' as const), keys: constant(['l1']), timeoutMs: pick(10, 100, 0) }),
  script('compare-and-delete', [keyOf('string')], [token]),
  { weight: 2, arbitrary: reentrant(usual) },
  libraries,
  { weight: 3, arbitrary: transactions },
)

/** Scripts by the names that a server gives them, which it can forget. */
const SCRIPTS = {
  e0e1f9fabfc9d4800c877a703b823ac0578ff8db: 'return 1',
  a5260dd66ce02462c5b5231c727b3f7772c0bcc5: 'return redis.call("get", KEYS[1])',
  abc: 'return return',
}

const scriptCache = (): Requests => {
  const text = pick(...Object.values(SCRIPTS))
  const sha = pick(...Object.keys(SCRIPTS))
  const called = { keys: tuple(keyOf('string')), args: constant([]) }
  return fc.oneof(
    record({ op: constant('eval' as const), text, ...called }),
    { weight: 3, arbitrary: record({ op: constant('evalsha' as const), sha, ...called }) },
    record({ op: constant('scriptLoad' as const), text }),
    record({ op: constant('scriptExists' as const), shas: few(sha) }),
    constant({ op: 'scriptFlush' }),
  )
}

/** Writes for a server that loses power. */
export const writes: Requests = fc.oneof(
  { weight: 3, arbitrary: set(usual) },
  record({ op: constant('del' as const), keys: few(keyOf('string')) }),
  record({ op: constant('rpush' as const), key: constant('l1'), elements: few(token) }),
  record({ op: constant('pexpire' as const), key: keyOf('string'), pxMs: usual.ms }),
  script('compare-and-delete', [keyOf('string')], [token]),
)

const everything = (values: Values): Requests =>
  fc.oneof(
    strings(values),
    keys(values, anyKey),
    lists(values),
    hashes(values),
    sortedSets(),
    channels(),
    reentrant(values),
    aboutReplicas,
  )

/** Mostly one subject, because with all commands in one sequence few of them would affect each other. */
const about = (requests: Requests, key: Texts): Requests =>
  fc.oneof(
    { weight: 8, arbitrary: requests },
    { weight: 3, arbitrary: keys(usual, key) },
    { weight: 1, arbitrary: everything(usual) },
  )

/** The requests for each subject. */
export const requests = {
  strings: about(strings(usual), keyOf('string')),
  lists: about(lists(usual), keyOf('list')),
  blocking: blocking(),
  hashes: about(hashes(usual), keyOf('hash')),
  'sorted sets': about(sortedSets(), keyOf('zset')),
  'a reentrant lock': about(reentrant(usual), usual.lock),
  'a fair lock': fair(),
  transactions,
  'scripts in Lua': fc.oneof(
    { weight: 8, arbitrary: programs },
    { weight: 2, arbitrary: everything(usual) },
  ),
  'scripts of libraries': fc.oneof(
    { weight: 6, arbitrary: libraries },
    { weight: 1, arbitrary: scriptCache() },
  ),
  everything: everything(usual),
  'strange arguments': everything(strange),
} satisfies Readonly<Record<string, Requests>>
