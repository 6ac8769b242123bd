/** Drawn commands, as client libraries send them: few keys, and some mistakes. */

import fc from 'fast-check'
import { binaryScripts, nodes, ranges, readers, streams } from './draw-for-queues.ts'
import { command } from './notation.ts'
import type { DrawnCommand } from './notation.ts'
import type { Step } from './steps.ts'

const { constantFrom: pick } = fc

const STRING = pick('s1', 's2', 'l1', 'h1')
const LIST = pick('l1', 'l1', 'l1', 's1')
const HASH = pick('h1', 'h1', 'h1', 's1')
const SET = pick('m1', 'm1', 'm1', 's1')
const SORTED = pick('z1', 'z1', 'z1', 's1')
const KEY = pick('s1', 's2', 'l1', 'h1', 'm1', 'z1')
const TEXT = pick(
  'a',
  'b',
  '1',
  '',
  'x y',
  '\xc3\xa9',
  '\xff\0\r\n',
  '\xf0\x9f\x94\x92',
  '\xed\xa0\x80',
)
const MS = pick('1', '50', '1000', '1000', '0', '-1', 'x', '1.5')
const SECONDS = pick('1', '10', '0', 'x')
/** Seconds that no sum of steps comes close to, because the clock of the real server jumps. */
const PATIENCE = pick('0.9', '0.9', 'x', '-1')
const DATE_MS = pick('1', '1800000000500', '4000000000000', '0')
const DATE = pick('1', '4000000000')
const WHOLE = pick('0', '1', '-1', '2')
const END = pick('LEFT', 'RIGHT', 'left', 'right')
const SCORE = pick('1', '2', '0.1', '-inf', '1e100', 'x')

const condition = pick('NX', 'XX', 'GT', 'LT', 'FOO')

const strings = fc.oneof(
  command('set', STRING, TEXT),
  command('SET', STRING, TEXT, 'PX', MS, 'NX'),
  command('set', STRING, TEXT, 'NX', 'EX', SECONDS),
  command('set', STRING, TEXT, 'PXAT', DATE_MS),
  command('set', STRING, TEXT, 'XX', 'GET'),
  command('set', STRING, TEXT, pick('FOO', 'PX', 'KEEPTTL', 'EXAT')),
  command('get', STRING),
  command('GET', STRING),
  command('getset', STRING, TEXT),
  command('getdel', STRING),
  command('getex', STRING, pick('PX', 'EX', 'PXAT', 'EXAT', 'FOO'), pick('10', '50', '0', 'x')),
  command('getex', STRING, pick('PERSIST', 'FOO')),
  command('mget', KEY, KEY),
  command('mset', STRING, TEXT, STRING, TEXT),
  command('msetnx', STRING, TEXT),
  command('strlen', STRING),
  command('getrange', STRING, WHOLE, WHOLE),
  command('setnx', STRING, TEXT),
  command('setex', STRING, SECONDS, TEXT),
  command('psetex', STRING, MS, TEXT),
  command(pick('incr', 'decr'), STRING),
  command(pick('incrby', 'decrby'), STRING, pick('1', '-5', 'x')),
)

const keys = fc.oneof(
  command(pick('del', 'unlink', 'exists'), KEY, KEY),
  command(pick('ttl', 'pttl', 'expiretime', 'pexpiretime', 'persist', 'type'), KEY),
  command('pexpire', KEY, MS),
  command('expire', KEY, SECONDS, condition),
  command('pexpireat', KEY, DATE_MS),
  command('expireat', KEY, DATE, condition),
  command(pick('rename', 'renamenx', 'copy', 'touch'), KEY, KEY),
  command('copy', KEY, KEY, pick('REPLACE', 'FOO')),
  command('keys', pick('s1', 's[1]', 'h?', 'x*')),
  command('scan', pick('0', 'x'), 'MATCH', pick('s1', 'h?'), 'COUNT', '100'),
  command('scan', '0', 'MATCH', pick('s1', 'h?'), 'TYPE', pick('string', 'hash')),
)

const collections = fc.oneof(
  command(pick('rpush', 'lpush'), LIST, TEXT, TEXT),
  command(pick('lpop', 'rpop', 'llen'), LIST),
  command('ltrim', LIST, WHOLE, WHOLE),
  command('lmove', LIST, LIST, END, END),
  command('rpoplpush', LIST, pick('l1', 'l2')),
  command('blmove', LIST, pick('l1', 'l2'), END, END, PATIENCE),
  command('brpoplpush', LIST, LIST, PATIENCE),
  command(pick('sadd', 'srem', 'sismember'), SET, 'a'),
  command(pick('smembers', 'scard'), SET),
  command('lrange', LIST, '0', '-1'),
  command('lindex', LIST, WHOLE),
  command('lrem', LIST, WHOLE, TEXT),
  command(pick('blpop', 'brpop'), LIST, PATIENCE),
  command('hset', HASH, TEXT, TEXT),
  command('hset', HASH, TEXT, TEXT, TEXT),
  command('hmset', HASH, TEXT, TEXT),
  command('hsetnx', HASH, TEXT, TEXT),
  command(pick('hget', 'hexists', 'hdel', 'hmget'), HASH, TEXT),
  command(pick('hgetall', 'hkeys', 'hvals', 'hlen'), HASH),
  command('hincrby', HASH, TEXT, WHOLE),
  command('zadd', SORTED, SCORE, TEXT),
  command('zadd', SORTED, pick('NX', 'XX', 'GT', 'LT', 'CH'), SCORE, TEXT),
  command('zadd', SORTED, pick('NX', 'XX', 'GT', 'LT'), 'CH', SCORE, TEXT, SCORE, TEXT),
  command('zincrby', SORTED, SCORE, TEXT),
  command(pick('zscore', 'zrank', 'zrem'), SORTED, TEXT),
  command('zrange', SORTED, '0', '-1'),
  command('zrange', SORTED, '0', '-1', 'WITHSCORES'),
  command('zcard', SORTED),
  command(pick('zpopmin', 'zpopmax'), SORTED),
  command(pick('zpopmin', 'zpopmax'), SORTED, WHOLE),
  command('bzpopmin', SORTED, PATIENCE),
  command(
    pick('zcount', 'zrangebyscore', 'zremrangebyscore'),
    SORTED,
    pick('-inf', '(1', 'x'),
    '2',
  ),
)

const scripts = fc.oneof(
  command('eval', 'return redis.call("get", KEYS[1])', '1', STRING),
  command(
    'eval',
    'return redis.call("set", KEYS[1], ARGV[1], "PX", ARGV[2])',
    '1',
    STRING,
    TEXT,
    MS,
  ),
  command(
    'eval',
    'if redis.call("get", KEYS[1]) == ARGV[1] then return redis.call("del", KEYS[1]) else return 0 end',
    '1',
    STRING,
    TEXT,
  ),
  command('eval', 'return {1, false, "x", {true, 1.9}, redis.call("type", KEYS[1])}', '1', KEY),
  command('eval', 'return redis.pcall("incr", KEYS[1])', '1', STRING),
  command('eval', 'return {redis.pcall("incr", KEYS[1]), ARGV[1]}', '1', STRING, TEXT),
  command(
    'eval',
    pick('return redis.status_reply("FINE")', 'return redis.error_reply("NO way")'),
    '0',
  ),
  command('eval', pick('return redis.call("nope")', 'return redis.call("get")', 'x'), '0'),
  command(
    'eval',
    'redis.pcall("SELECT", tonumber(ARGV[1])) return redis.call("exists", KEYS[1])',
    '1',
    STRING,
    '0',
  ),
  command('eval', 'return 1', pick('1', '-1', 'x')),
  command('evalsha', pick('e0e1f9fabfc9d4800c877a703b823ac0578ff8db', 'ffff'), '0'),
  command(
    'eval_ro',
    pick('return redis.call("get", KEYS[1])', 'return redis.call("del", KEYS[1])'),
    '1',
    STRING,
  ),
  command('evalsha_ro', 'e0e1f9fabfc9d4800c877a703b823ac0578ff8db', '0'),
  command('script', 'load', 'return 1'),
  command('script', 'exists', 'e0e1f9fabfc9d4800c877a703b823ac0578ff8db', 'ffff'),
  command('script', 'flush', pick('sync', 'FOO')),
)

const mistakes = fc.oneof(
  command(pick('get', 'SET', 'hget', 'nope', 'script', 'client', 'ping', 'watch', 'x\r\ny')),
  command(pick('get', 'set', 'nope', 'multi', 'client', 'script'), TEXT, TEXT),
  command('client', pick('setname', 'id', 'nope'), TEXT, TEXT),
)

const session = fc.oneof(
  command('hello', pick('2', '3', '3', '4', 'x')),
  command('hello', '3', pick('SETNAME', 'FOO'), pick('one', 'one two')),
  command('ping'),
  command(pick('ping', 'echo'), TEXT),
  command('select', pick('0', '0', '16', 'x')),
  command('client', 'setname', pick('one', '', 'one two')),
  command('client', 'getname'),
  command('client', 'no-evict', pick('on', 'x')),
  command('client', 'reply', pick('on', 'on', 'off', 'skip', 'x')),
  command('config', 'get', 'maxmemory-policy'),
  command(pick('readonly', 'role', 'reset')),
)

const transactions = fc.oneof(
  { weight: 3, arbitrary: command('multi') },
  { weight: 3, arbitrary: command('exec') },
  command('discard'),
  command('watch', STRING),
  command(pick('unwatch', 'unwatch', 'quit')),
)

/** No connection has more than one channel, because the order of several is random. */
const listening = fc.oneof(
  command('subscribe', 'c1'),
  command('unsubscribe', 'c1'),
  command('unsubscribe'),
  command('psubscribe', 'c?'),
  command('punsubscribe'),
  command('publish', pick('c1', 'c2'), TEXT),
  command('publish', 'c1', TEXT),
  command('pubsub', 'numsub', 'c1', 'c2'),
)

const line = pick(
  ...[
    'PING\r\n',
    'get s1\n',
    'SET s1 "a\\x41 b\\n"\r\n',
    "set s1 'it\\'s'\r\n",
    '\r\n',
    'nope\r\n',
  ],
  ...['get "s1\r\n', 'get "s1"x\r\n', '*1\r\n$4\r\nPI', 'NG\r\n', '*x\r\n', '*1\r\nPING\r\n'],
  ...['*1\r\n$x\r\n', '*1\r\n$-1\r\n', '*0\r\n', '*-1\r\n', '*2\r\n$3\r\nget\r\n$2\r\ns1\r\n'],
)

const CLIENTS = 2
const client = fc.nat(CLIENTS - 1)

const steps = (...commands: readonly DrawnCommand[]): fc.Arbitrary<readonly Step[]> => {
  const sent = fc.array(fc.oneof(...commands), { minLength: 1, maxLength: 3 })
  const step: fc.Arbitrary<Step> = fc.oneof(
    { weight: 9, arbitrary: fc.record({ client, commands: sent }) },
    { weight: 1, arbitrary: fc.record({ passMs: pick(1, 49, 50, 1000) }) },
  )
  return fc.array(step, { minLength: 1, maxLength: 25, size: 'max' })
}

const hello = command('hello', pick('2', '3'))

/** The subjects of sequences. */
export const subjects: Readonly<Record<string, fc.Arbitrary<readonly Step[]>>> = {
  strings: steps(hello, strings, strings, strings, strings, keys),
  keys: steps(hello, strings, collections, keys, keys, keys),
  collections: steps(hello, collections, collections, collections, collections, keys),
  'scripts in Lua': steps(hello, scripts, scripts, scripts, strings),
  streams: steps(hello, streams, streams, streams, streams, streams, streams),
  'readers of streams': steps(hello, readers, streams, streams, streams, streams),
  'nodes of streams': nodes.map((words) => [{ client: 0, commands: [words] }]),
  ranges: steps(hello, ranges, ranges, ranges, ranges, ranges, ranges),
  'cmsgpack and bit': steps(binaryScripts),
  transactions: steps(
    hello,
    transactions,
    transactions,
    transactions,
    strings,
    collections,
    mistakes,
  ),
  subscriptions: steps(hello, listening, listening, listening, strings, command('ping'), mistakes),
  sessions: steps(session, session, session, command('multi'), command('exec'), mistakes, strings),
  'plain text': fc.array(fc.record({ client, text: line }), { minLength: 1, maxLength: 10 }),
}
