/** Sequences that are always compared: how client libraries connect, and what locks send. */

import { queueExamples } from './examples-for-queues.ts'
import { LISTENS, other, send, STOPS_LISTENING, typed, typedByOther } from './notation.ts'
import type { Step } from './steps.ts'

/** Commands whose answers differ between the versions of the protocol. */
const inVersion = (version: string): Readonly<Record<string, readonly Step[]>> => ({
  [`keys are renamed and copied (RESP${version})`]: [
    typed(`hello ${version}`, 'rename a b', 'renamenx a b', 'rename a'),
    typed(
      'set a 1 px 50000',
      'set b 2',
      'renamenx a b',
      'renamenx a a',
      'rename a a',
      'rename a c',
    ),
    typed('pttl c', 'renamenx c d', 'copy d e', 'copy d e', 'copy d e replace', 'copy d d'),
    typed(
      'copy d e foo',
      'copy d e db',
      'copy x e',
      'pttl e',
      'touch d d e x',
      'rename e b',
      'get b',
    ),
  ],
  [`elements are moved (RESP${version})`]: [
    typed(`hello ${version}`, 'lmove l m left right', 'set s 1', 'lmove s m left right'),
    typed('rpush l 1 2 3', 'lmove l s left right', 'lmove l m up right', 'lmove l m LEFT right'),
    typed('rpoplpush l m', 'rpoplpush x y', 'rpoplpush s y', 'rpoplpush x s', 'lrange m 0 -1'),
    typed(
      'rpush m 4',
      'lmove m m left left',
      'lmove m m right right',
      'rpoplpush m m',
      'lrange m 0 -1',
    ),
    typed('lmove m m left right', 'lrange m 0 -1', 'pexpire l 900', 'rpoplpush l l', 'pttl l'),
  ],
  [`clients wait for elements to move (RESP${version})`]: [
    typed(`hello ${version}`, 'set s 1', 'rpush l 1', 'blmove l m left left 1'),
    typed('blmove l m left left x', 'blmove l m up left x', 'blmove l m left left -1'),
    typed('brpoplpush l m -1', 'brpoplpush s y 1', 'blmove x y left right 0.05'),
    { passMs: 60 },
    typed('brpoplpush x y 0.05'),
    { passMs: 60 },
    typed(
      'multi',
      'blmove x y left right 1',
      'brpoplpush x y 1',
      'blpop x 1',
      'bzpopmin x 1',
      'exec',
    ),
    typedByOther('blmove p q left right 1'),
    typed('rpush p 1 2'),
    typedByOther('brpoplpush e s 1'),
    typed('rpush e 1'),
    typed('lrange e 0 -1', 'lrange p 0 -1'),
    typedByOther('brpoplpush x y 0'),
    typed('rename q x'),
    typedByOther('blpop x 0'),
    typed('copy p x'),
    typedByOther('blpop f 0'),
    typed('zadd f 1 a'),
    typed('del f'),
    typed('rpush f a'),
  ],
  [`members are popped (RESP${version})`]: [
    typed(
      `hello ${version}`,
      'zadd z 1 a 2 b 2.5 c 4 d',
      'zpopmin z',
      'zpopmin z 1',
      'zpopmax z 2',
    ),
    typed('zpopmin z', 'zpopmax z 1', 'zpopmin z x', 'zpopmin z -1', 'zadd z 1 a', 'zpopmin z 0'),
    typed('set s 1', 'zpopmin s', 'zpopmin s x', 'zpopmin z 1 2', 'bzpopmin z 1', 'bzpopmin s 1'),
    typed('bzpopmin z x', 'zadd z inf a', 'zpopmax z', 'bzpopmin x 0.05'),
    { passMs: 60 },
    typedByOther('bzpopmin x y 0'),
    typed('zadd y 5 e 6 f'),
    typed('zadd y 7 g 1 h', 'zpopmin y 9', 'exists y'),
  ],
  [`scripts only read (RESP${version})`]: [
    typed(`hello ${version}`, 'set s 1', 'evalsha_ro ffff 0', 'eval_ro x 1'),
    ...['return redis.call("get", "s")', 'return redis.call("set", "s", "x")'].map((text) =>
      send(['eval_ro', text, '0']),
    ),
    send(['eval_ro', 'return redis.pcall("del", "s")', '0']),
    send(['eval_ro', 'return redis.call("publish", "s", "x")', '0']),
    typed('script load return(1)', 'evalsha_ro 930269f31393d0be681588b6ab08dccee7d6bb67 0'),
    send(['eval', 'redis.call("zadd", "z", 2.5, "b") return redis.call("zpopmin", "z")', '0']),
    send(['eval', 'return redis.call("rename", "x", "y")', '0']),
    send(['eval', 'return redis.call("lmove", "x", "y", "a", "left")', '0']),
    send([
      'eval',
      'redis.call("rpush", "x", "1") return redis.call("lmove", "x", "y", "left", "left")',
      '0',
    ]),
  ],
  [`subscribers are counted (RESP${version})`]: [
    typed(`hello ${version}`, 'pubsub numsub', 'pubsub numsub a b'),
    typedByOther('subscribe a', 'psubscribe a*'),
    typed('pubsub numsub a b a', 'pubsub foo', 'pubsub'),
  ],
})

export const examples: Readonly<Record<string, readonly Step[]>> = {
  ...inVersion('2'),
  ...inVersion('3'),
  ...queueExamples,
  'a client hears of keys that move': [
    typedByOther(...LISTENS),
    typed('rpush l 1 2 3', 'lmove l l left right', 'lmove l m left right', 'rpoplpush m n'),
    typed(
      'zadd z 1 a 2 b 3 c',
      'zpopmin z',
      'zpopmax z 1',
      'bzpopmin z 1',
      'blmove l m right left 1',
    ),
    typed(
      'rename l k',
      'rename k k',
      'renamenx k j',
      'copy j k',
      'set x 1',
      'rename j x',
      'touch x',
    ),
    typedByOther(...STOPS_LISTENING),
  ],
  'ioredis connects, locks and releases': [
    send(['hello', '3']),
    send(['set', 'lock', 'a', 'PX', '10000', 'NX']),
    other(['set', 'lock', 'b', 'PX', '10000', 'NX']),
    send(['get', 'lock'], ['del', 'lock']),
  ],
  'a lock in a transaction that somebody disturbs': [
    send(['watch', 'lock'], ['get', 'lock']),
    other(['set', 'lock', 'b']),
    send(['multi'], ['set', 'lock', 'a'], ['exec']),
    send(['multi'], ['get', 'lock'], ['incr', 'lock'], ['exec']),
    send(['multi'], ['get'], ['set', 'lock', 'a'], ['exec'], ['get', 'lock']),
  ],
  'a client that listens in RESP2 can do nothing else': [
    send(['subscribe', 'released'], ['get', 'lock'], ['ping'], ['client', 'id'], ['nope']),
    other(['publish', 'released', '1']),
    send(['unsubscribe'], ['get', 'lock']),
  ],
  'a client that listens in RESP3 goes on': [
    send(['hello', '3'], ['subscribe', 'released'], ['get', 'lock']),
    other(['publish', 'released', '1']),
    send(['publish', 'released', '2'], ['unsubscribe', 'released']),
  ],
  'a client hears what happens to keys': [
    other(['config', 'set', 'notify-keyspace-events', 'KEA'], ['psubscribe', '__key*@0__:*']),
    send(['set', 'a', '1', 'PX', '1000'], ['setnx', 'a', '2'], ['getset', 'a', '3'], ['incr', 'a']),
    send(['mset', 'a', '1', 'b', '2'], ['pexpire', 'a', '50'], ['persist', 'a'], ['persist', 'a']),
    send(['getex', 'a', 'EX', '10'], ['getex', 'a', 'PERSIST'], ['getex', 'a'], ['getdel', 'a']),
    send(['del', 'a', 'b', 'c'], ['set', 'a', '1'], ['pexpire', 'a', '0'], ['get', 'a']),
    send(
      ['rpush', 'l', '1', '2', '3'],
      ['lpop', 'l'],
      ['lrem', 'l', '0', '2'],
      ['brpop', 'l', '1'],
    ),
    send(['hset', 'h', 'a', '1', 'b', '2'], ['hincrby', 'h', 'a', '1'], ['hdel', 'h', 'a', 'b']),
    send(['zadd', 'z', '1', 'a', '2', 'b'], ['zincrby', 'z', '1', 'a'], ['zrem', 'z', 'a']),
    send(
      ['zremrangebyscore', 'z', '0', '9'],
      ['sadd', 's', 'a'],
      ['sadd', 's', 'a'],
      ['srem', 's', 'a'],
    ),
    send([
      ...['eval', 'redis.call("hset", KEYS[1], "a", 1, "b", 2) return redis.call("del", KEYS[1])'],
      ...['1', 'a'],
    ]),
    send(['multi'], ['set', 'a', '1'], ['del', 'a'], ['exec'], ['set', 'a', '1'], ['flushall']),
    other(['punsubscribe'], ['config', 'set', 'notify-keyspace-events', '']),
  ],
  'a client that waits for a blocked one hears of both': [
    other(['config', 'set', 'notify-keyspace-events', 'El'], ['hello', '3']),
    other(['subscribe', '__keyevent@0__:lpop', '__keyspace@0__:l']),
    { client: 2, commands: [['blpop', 'l', '1']] },
    send(['rpush', 'l', '1'], ['set', 'a', '1']),
    other(['config', 'set', 'notify-keyspace-events', '']),
  ],
  'which notifications are sent is configured': [
    send(
      ['config', 'get', 'notify-keyspace-events'],
      ['config', 'set', 'notify-keyspace-events', 'x$K'],
    ),
    send(
      ['config', 'get', 'notify-keyspace-events'],
      ['config', 'set', 'notify-keyspace-events', 'Kq'],
    ),
    send(['config', 'set', 'notify-keyspace-events', 'Eg$lshzxetdmn']),
    send(['config', 'get', 'notify-keyspace-events'], ['config', 'set', 'a', 'b', 'c']),
    send(['config', 'set', 'notify-keyspace-events', 'AKE'], ['config', 'set', 'a']),
    send(
      ['config', 'get', 'notify-keyspace-events'],
      ['config', 'set', 'Notify-Keyspace-Events', ''],
    ),
    send(['config', 'get', 'notify-keyspace-events']),
  ],
  'a server is emptied': [
    send(['mset', 'a', '1', 'b', '2'], ['dbsize'], ['flushall'], ['dbsize'], ['flushdb', 'async']),
    send(['flushall', 'now'], ['flushall', 'sync', 'twice']),
  ],
  'the script of a lock that selects its database': [
    send([
      'eval',
      'redis.pcall("SELECT", tonumber(ARGV[1])) return redis.call("set", KEYS[1], ARGV[2], "PX", ARGV[3])',
      ...['1', 'lock', '0', 'a', '10000'],
    ]),
    send(['pttl', 'lock']),
  ],
}
