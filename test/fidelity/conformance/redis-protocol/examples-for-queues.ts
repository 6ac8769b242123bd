/** Sequences that are always compared, of the commands that job queues use. */

import { LISTENS, send, STOPS_LISTENING, typed, typedByOther } from './notation.ts'
import type { Step } from './steps.ts'

const scripts = (...texts: readonly string[]): readonly Step[] =>
  texts.map((text) => send(['eval', text, '0']))

const FILL = "for i = 1, 250 do redis.call('xadd', 'x', i, 'a', i) end"

const waitsForEntries = (version: string): readonly Step[] => [
  typed(
    `hello ${version}`,
    'xadd x 1 a 1',
    'xread block 50 streams x 0',
    'xread block 50 streams x $',
  ),
  { passMs: 60 },
  typed('xread block 0 streams x y $ $', 'ping'),
  { client: 2, commands: [['xread', 'count', '1', 'block', '0', 'streams', 'y', '5']] },
  typedByOther('xadd y 2 a 1'),
  typedByOther('multi', 'xadd y 6 a 1', 'xadd y 7 a 1'),
  typedByOther('exec'),
  typed('xread block 0 streams x $'),
  typedByOther('xadd x maxlen 0 * a 1'),
  typed('xread block 0 streams z 0'),
  typedByOther('rpush z a', 'del z'),
  typedByOther('rename y z'),
  typed('multi', 'xread block 0 streams x $', 'xread block 0 streams z 6', 'exec'),
  ...scripts("return redis.call('XREAD', 'BLOCK', 1, 'STREAMS', 'x', 0)"),
]

export const queueExamples: Readonly<Record<string, readonly Step[]>> = {
  'clients wait for entries of streams (RESP2)': waitsForEntries('2'),
  'clients wait for entries of streams (RESP3)': waitsForEntries('3'),
  'approximate trimming removes whole nodes': [
    ...scripts(FILL),
    typed('xtrim x maxlen ~ 151', 'xtrim x maxlen ~ 0 limit 99', 'xtrim x minid ~ 100'),
    typed(
      'xdel x 100',
      'xtrim x minid ~ 100',
      'xtrim x minid 100',
      'xtrim x maxlen ~ 150',
      'xlen x',
    ),
    typed('xtrim x maxlen 140', 'xadd x maxlen ~ 51 * a 1', 'xlen x', 'xrange x - + count 1'),
    typed('xtrim x maxlen ~ 0 limit 0', 'xlen x', 'type x', 'xadd x 250 a 1', 'scan 0 type stream'),
  ],
  'a client hears of streams, lists and ranks': [
    typedByOther(...LISTENS),
    typed('xadd x 1 a 1', 'xadd x maxlen 5 2 a 1', 'xadd x maxlen 2 3 a 1', 'xdel x 9', 'xdel x 2'),
    typed('xtrim x maxlen 1', 'xtrim x maxlen 0', 'xadd y nomkstream * a 1', 'del x'),
    typed('rpush l a', 'lset l 0 b', 'linsert l before a c', 'linsert l before b c'),
    typed(
      'zadd z 1 a 2 b',
      'zremrangebyrank z 5 6',
      'zremrangebyrank z 0 0',
      'zremrangebyrank z 0 0',
    ),
    typedByOther(...STOPS_LISTENING),
  ],
  'bytes that are not UTF-8 pass through a script': [
    send([
      'eval',
      `local job = cmsgpack.unpack(ARGV[1])
redis.call('hset', 'h', 'whole', ARGV[1], 'name', job[1])
redis.call('xadd', 'x', 1, job[1], cmsgpack.pack(job))
return {#ARGV[1], job[2], job[3].a, redis.call('hget', 'h', 'whole') == ARGV[1]}`,
      '0',
      '\x93\xa7\xc3\xa9\xed\xb2\x80\xff\xc3\xcb\x42\x7a\x31\x85\xc5\0\0\0\x81\xa1a\xcd\xc3\xa9',
    ]),
    typed('hgetall h', 'xrange x - +'),
  ],
  'limits and mistakes of cmsgpack and bit': scripts(
    'return cmsgpack.pack()',
    'return cmsgpack.unpack()',
    'return cmsgpack.unpack({})',
    'return cmsgpack.unpack(12)',
    'return cmsgpack.unpack_limit("a")',
    'return select("#", cmsgpack.unpack(""))',
    'return {pcall(cmsgpack.unpack, "\\193")}',
    'return cmsgpack.unpack("\\196\\1a")',
    'return cmsgpack.unpack("\\129\\192\\1")',
    'return cmsgpack.unpack("\\129" .. cmsgpack.pack(0/0, 1))',
    'return cmsgpack.unpack("\\221\\255\\255\\255\\255\\1")',
    'return tostring(cmsgpack.unpack("\\207" .. string.rep("\\255", 8)))',
    'local t = cmsgpack.unpack("\\147\\1\\192\\3") return {t[1], t[2] == nil, t[3]}',
    'local t = cmsgpack.unpack("\\222\\0\\2\\161a\\1\\161b\\2") return {t.a, t.b}',
    'return cmsgpack.unpack("\\223\\0\\0\\0\\1\\161a\\1").a',
    'local t = {} t[1] = t return cmsgpack.pack(t)',
    'local t = {} t[2] = 2 t[1] = 1 return cmsgpack.pack(t, {}, 0/0)',
    'local t = {} for i = 1, 16 do t["k" .. i] = i end return cmsgpack.pack(t):sub(1, 3)',
    'return {cmsgpack.pack(string.rep("a", 65535)):sub(1, 4), cmsgpack.pack(string.rep("a", 65536)):sub(1, 6)}',
    'cmsgpack.pack = 1',
    'return bit.band()',
    'return bit.bor(1, {}, "x")',
    'return bit.lshift(1)',
    'return bit.tohex(1, nil)',
    'return {bit.band("4097", 0xfff, 3), bit.tobit(0/0)}',
  ),
}
