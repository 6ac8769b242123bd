/** Drawn commands of the kinds that job queues use: streams, ranges, and scripts with binary arguments. */

import fc from 'fast-check'
import { command, phrase } from './notation.ts'

const { constantFrom: pick } = fc

/** One of the usual choices, or rarely one of the mistakes. */
const mostly = (usual: readonly string[], mistakes: readonly string[]): fc.Arbitrary<string> =>
  fc.oneof({ weight: 9, arbitrary: pick(...usual) }, pick(...mistakes))

const MAX = '18446744073709551615'
const STREAM = mostly(['x1', 'x1', 'x1', 'x2'], ['s1'])
const IDS = ['0', '1', '1-1', '2-0', '2-9', '2-10', '10', '1800000000000', '4000000000000-1']
/** No `ms-*` follows the last ID of its ms: the error of Redis then depends on an earlier `errno`. */
const ODD_IDS = ['x', '-', '+', '1-', '-1', '01-01', '+2', `3-${MAX}`, `${MAX}-${MAX}`, `${MAX}0`]
const ID = mostly(IDS, [...ODD_IDS, '1-*'])
const NEW_ID = fc.oneof(ID, mostly(['*', '*', '1-*', '2-*', '2-*', '0-*'], ['*-*', '1-1-*']))
const BOUND = fc.oneof(
  ID,
  ID.map((id) => `(${id}`),
)
const SIZE = mostly(['0', '1', '2', '3'], ['-1', 'x'])
const COUNT = mostly(
  ['', '', 'COUNT 1', 'count 2'],
  ['COUNT 0', 'COUNT -1', 'COUNT x', 'COUNT', 'A 1'],
)
const SIGN = pick('', '', '=', '~')
const TRIM = fc
  .tuple(
    fc.oneof(phrase('MAXLEN', SIGN, SIZE), phrase('minid', SIGN, ID)),
    mostly([''], ['LIMIT 0', 'LIMIT 1', 'LIMIT -1', 'LIMIT', 'MAXLEN 1', 'NOMKSTREAM']),
  )
  .map(([words, more]) => [...words, more].join(' ').trim())
const FIELDS = mostly(['a 1', 'a 2 b \xff\0', 'b \xc3\xa9 b 2'], ['a', 'a 1 b'])
const POSITION = fc.oneof(ID, mostly(['$', '0'], ['>']))
/** No sum of steps comes close to 900 ms. */
const BLOCK = mostly(['', 'BLOCK 0', 'block 900'], ['BLOCK -1', 'BLOCK 0.5', 'NOACK', 'GROUP a b'])

const xadd = phrase('xadd', STREAM, NEW_ID, FIELDS)
const onStreams = fc.oneof(
  { weight: 4, arbitrary: xadd },
  phrase(
    'xadd',
    STREAM,
    pick('', 'NOMKSTREAM'),
    fc.oneof(TRIM, pick('', 'LIMIT 1')),
    NEW_ID,
    FIELDS,
  ),
  phrase(
    'xtrim',
    STREAM,
    fc.oneof({ weight: 9, arbitrary: TRIM }, pick('LIMIT 0', 'LIMIT 1', 'A 1')),
  ),
  phrase('xdel', STREAM, ID, fc.oneof(ID, pick(''))),
  phrase(pick('xlen', 'xlen', 'type', 'del'), STREAM),
  phrase('xrange', STREAM, '- +', COUNT),
  phrase('xrevrange', STREAM, '+ -', COUNT),
  phrase(pick('xrange', 'xrevrange'), STREAM, BOUND, BOUND, COUNT),
  phrase('xread', COUNT, 'STREAMS', STREAM, POSITION),
)

/** A command on its own, or called by a script. */
const sometimesInScript = (commands: fc.Arbitrary<readonly string[]>) =>
  fc.oneof(
    { weight: 4, arbitrary: commands },
    commands.map((words) => ['eval', 'return {redis.pcall(unpack(ARGV))}', '0', ...words]),
  )

export const streams = fc.oneof(
  { weight: 12, arbitrary: sometimesInScript(onStreams) },
  pick('rename x1 x2', 'copy x2 x1 REPLACE', 'set s1 a', 'get x1', 'pexpire x1 50', 'pttl x1').map(
    (line) => line.split(' '),
  ),
)

export const readers = fc.oneof(
  phrase('xread', BLOCK, COUNT, 'streams', STREAM, POSITION),
  phrase('xread', BLOCK, 'STREAMS x1 x2', POSITION, fc.oneof(POSITION, pick('$', ''))),
)

const LIST = mostly(['l1'], ['s1', 'l2'])
const SORTED = mostly(['z1'], ['s1', 'z3'])
/** Its members all have the same score. */
const NAMES = mostly(['z2'], ['s1', 'z3'])
const ITEM = pick('a', 'a', 'b', 'c', 'ab', '\xc3\xa9', '\xff')
const INDEX = mostly(['0', '0', '1', '2', '-1', '-1', '-2', '-9', '9'], ['x'])
const SCORE = mostly(['-inf', '+inf', '1', '(1', '2', '(3'], ['x'])
const NAME = mostly(['-', '+', '[a', '(a', '[b', '(c', '[', '[\xc3\xa9'], ['a', '+a'])
const LIMIT = mostly(
  ['', '', 'LIMIT 0 1', 'limit 1 -1', 'LIMIT 1 2'],
  ['LIMIT -1 1', 'LIMIT 0 0', 'LIMIT 1', 'LIMIT x 1'],
)
const WITH = mostly(['', 'WITHSCORES'], ['REV', 'BYSCORE', 'FOO'])
const SEARCH = mostly(
  ['', '', 'RANK 2', 'RANK -1', 'rank -2', 'COUNT 0', 'COUNT 2', 'MAXLEN 2', 'MAXLEN 0'],
  ['RANK 0', 'RANK x', 'COUNT -1', 'COUNT x', 'MAXLEN -1', 'RANK', 'FOO 1'],
)
const MATCH = pick('', 'MATCH a*', 'COUNT 5 match [b2]')

export const ranges = sometimesInScript(
  fc.oneof(
    phrase('rpush l1', ITEM, ITEM, ITEM),
    phrase('zadd z1 1', ITEM, '2', ITEM, pick('2', '2.5', '3'), ITEM),
    phrase('zadd z2 0', ITEM, '0', ITEM, '0', ITEM),
    // Only the members of a small set of numbers have a defined order.
    phrase(pick('hset h1 a 1 b 2', 'hset h1 ab 3', 'sadd m1 1 2', 'set s1 a', 'lrange l1 0 -1')),
    phrase('lpos', LIST, ITEM, SEARCH, SEARCH),
    phrase('lset', LIST, pick('0', '1', '-1', '-3', '9', '-9'), ITEM),
    phrase('linsert', LIST, mostly(['BEFORE', 'after'], ['FOO']), ITEM, ITEM),
    phrase(pick('hscan h1', 'sscan m1', 'hscan s1', 'sscan h1'), mostly(['0'], ['x']), MATCH),
    phrase(
      pick('zrange', 'zrevrange'),
      SORTED,
      INDEX,
      INDEX,
      WITH,
      mostly([''], ['LIMIT 0 1', 'LIMIT 1 -1']),
    ),
    phrase(pick('zrangebyscore', 'zrevrangebyscore'), SORTED, SCORE, SCORE, WITH, LIMIT),
    phrase('zrange', SORTED, SCORE, SCORE, pick('BYSCORE', 'rev byscore'), LIMIT, WITH),
    phrase(pick('zrangebylex', 'zrevrangebylex'), NAMES, NAME, NAME, LIMIT),
    phrase(
      'zrange',
      NAMES,
      NAME,
      NAME,
      pick('BYLEX', 'BYLEX REV'),
      LIMIT,
      mostly([''], ['WITHSCORES']),
    ),
    phrase('zlexcount', NAMES, NAME, NAME),
    phrase('zremrangebyrank', SORTED, INDEX, INDEX),
  ),
)

/** Appends entries of drawn shapes, and finds the ends of the nodes by trimming. */
const NODES = `local count, step, shapes = tonumber(ARGV[1]), tonumber(ARGV[2]), {unpack(ARGV, 3)}
for i = 1, count do
  local shape = shapes[i % #shapes + 1]
  redis.call('xadd', 'x', i * step + 1 .. '-' .. i % 3 * 100, #shape % 2 == 0 and 'a' or 'bc', shape, 'n', i)
end
local removed = {}
for i = count, 0, -1 do
  local n = redis.call('xtrim', 'x', 'MAXLEN', '~', i)
  if n > 0 then removed[#removed + 1] = n end
end
redis.call('del', 'x')
return removed`

const SHAPE = fc.oneof(
  fc.nat(200).map((length) => 'x'.repeat(length)),
  fc.tuple(pick(1n, -1n), fc.nat(64)).map(([sign, bits]) => `${sign << BigInt(bits)}`),
)

export const nodes = command(
  'eval',
  NODES,
  '0',
  pick('60', '130'),
  pick('1', '100', '70000'),
  SHAPE,
  SHAPE,
  SHAPE,
)

const NUMBER = fc.oneof(
  fc
    .tuple(pick('', '-'), fc.nat(65), pick('', '-1', '+1', '+0.5', '/3'))
    .map(([sign, bits, more]) => `(${sign}2^${bits}${more})`),
  pick('0', '0.1', '1.5', '2.5', '1/0', '-1/0', '1e300', '1e-40'),
)
const LENGTH = pick(0, 1, 15, 16, 31, 32, 255, 256)

/** A Lua expression. Its maps have one key, because the order of several is undefined. */
const { value: VALUE } = fc.letrec<{ value: string }>((tie) => ({
  value: fc.oneof(
    { maxDepth: 3 },
    NUMBER,
    pick('true', 'false', 'nil', 'cjson.null', 'type', String.raw`"\255\0\195"`),
    LENGTH.map((length) => `string.rep("a", ${length})`),
    LENGTH.map((length) => `{string.byte(string.rep("a", ${length}), 1, -1)}`),
    fc.tuple(NUMBER, tie('value')).map(([first, last]) => `{${first}, ${last}}`),
    fc
      .tuple(pick('"a"', '0', '1', '2', '1.5', 'true'), tie('value'))
      .map(([key, value]) => `{[${key}] = ${value}}`),
  ),
}))

/** Any bytes, often the first ones of a format. Those of maps with several keys are left out, as are those of NaN. */
const PACKED = fc
  .array(
    fc.oneof(
      fc.nat(3),
      pick(0x80, 0x81, 0x90, 0x91, 0x92, 0xa1, 0xa2, 0xe0),
      fc.integer({ min: 0xc0, max: 0xdd }),
    ),
    { maxLength: 14, size: 'max' },
  )
  .map((codes) => String.fromCharCode(...codes))

const script = (text: fc.Arbitrary<string>) => command('eval', text, '0')

export const binaryScripts = fc.oneof(
  script(VALUE.map((value) => `return cmsgpack.pack(${value})`)),
  script(VALUE.map((value) => `return cmsgpack.pack(cmsgpack.unpack(cmsgpack.pack(${value}, 1)))`)),
  command(
    'eval',
    pick(
      'unpack(ARGV[1])',
      'unpack_one(ARGV[1], ARGV[2])',
      'unpack_limit(ARGV[1], ARGV[3], ARGV[2])',
    ).map((call) => `return cmsgpack.pack(0, cmsgpack.${call})`),
    '0',
    PACKED,
    SIZE,
    SIZE,
  ),
  script(
    fc
      .tuple(
        pick(...'arshift band bnot bor bswap bxor lshift rol ror rshift tobit'.split(' ')),
        NUMBER,
        NUMBER,
      )
      .map(([name, one, other]) => `return bit.${name}(${one}, ${other})`),
  ),
  script(
    fc
      .tuple(NUMBER, pick('', ', 0', ', 3', ', -4', ', 9'))
      .map(([number, digits]) => `return bit.tohex(${number}${digits})`),
  ),
)
