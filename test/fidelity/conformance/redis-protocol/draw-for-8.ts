/** Drawn commands for Redis 8: fields with a TTL, comparisons, functions, scripts with flags, and the rarer commands of each type. */

import fc from 'fast-check'
import { command, LISTENS, phrase, send, typed, typedByOther } from './notation.ts'
import type { DrawnCommand } from './notation.ts'
import type { Step } from './steps.ts'

/** One of these, separated by bars. */
const any = (choices: string) => fc.constantFrom(...choices.split('|'))

const HASH = any('h1|h1|h1|h1|h1|h2|s1')
const STRING = any('s1|s1|s1|s2|s2|h1')
const SET = any('m1|m1|m1|m2|m2|s1')
const SORTED = any('z1|z1|z1|z2|z2|s1')
const NAME = any('a|b|c')
const FIELDS = any(
  'FIELDS 1 a|FIELDS 1 a|fields 1 b|FIELDS 2 a b|FIELDS 3 c a a|FIELDS 2 b c|FIELDS 2 a|FIELDS 0 a',
)
const TIME = any(
  '|PX 500|PX 1500|px 1500|EX 2|PX 0|PX -1|EX x|PXAT 4000000000001|EXAT 4000000000|KEEPTTL|PERSIST',
)
const CONDITION = any('|||NX|XX|GT|LT|XX GT|LT XX|NX GT|GT LT')
const FLOAT = fc.oneof(
  any('1|0.1|-0.1|.5|3.|1e3|1e-20|1e30|x|inf'),
  fc.integer().map((whole) => `${whole / 1_000}`),
)
const SCORE = any('1|2|0|-3|0.5|inf|-inf')

const fields = fc.oneof(
  phrase(
    'hsetex',
    HASH,
    any('||FNX|FXX'),
    TIME,
    any('FIELDS 1 a 1|FIELDS 2 b 2 c x|FIELDS 2 a 3 b 4'),
  ),
  phrase('hsetex', HASH, 'FIELDS 1', NAME, '5', TIME, any('||FNX|FXX FNX|FOO')),
  phrase(any('hset|hsetnx|hincrby|hincrbyfloat'), HASH, NAME, '7'),
  phrase(
    any('hexpire|hexpire|hexpireat'),
    HASH,
    any('1|2|3|0|4000000000|99999999999'),
    CONDITION,
    FIELDS,
  ),
  phrase(
    any('hpexpire|hpexpire|hpexpireat'),
    HASH,
    any('500|1500|-1|4000000000001'),
    FIELDS,
    CONDITION,
  ),
  phrase(any('httl|hpttl|hexpiretime|hpexpiretime'), HASH, FIELDS),
  phrase(any('hpersist|hgetdel'), HASH, FIELDS),
  phrase('hgetex', HASH, TIME, FIELDS),
  phrase(any('hget|hexists|hdel|hstrlen'), HASH, NAME),
  phrase(
    any('hlen h1|exists h1|pttl h1|hscan h1 0 NOVALUES MATCH a|copy h1 h2 REPLACE|rename h2 h1'),
  ),
)

/** The digest is that of `a`. */
const COMPARISON = any(
  '|IFEQ a|IFNE a|ifeq b|IFDEQ e6c632b61e964e1f|IFDNE E6C632B61E964E1F|IFEQ|IFEQ a IFNE b',
)

const comparisons = fc.oneof(
  phrase('set', STRING, NAME, COMPARISON, any('||GET|PX 1500|KEEPTTL')),
  phrase('delex', STRING, COMPARISON),
  phrase(any('digest|get|pttl'), STRING),
  phrase('msetex', any('1 s1 a|2 s1 b s2 a|2 s2 a h1 b|2 s1 a|0 s1 a'), any('||NX|XX'), TIME),
  phrase('expire', STRING, any('1|2|3|9223372036854775807|-9223372036854775808'), CONDITION),
  phrase(
    any('set s1 a PX|set s1 a EX|pexpire s1|expireat s1'),
    any('9223372036854775807|9223372036854775808'),
  ),
)

const texts = fc.oneof(
  command('append', STRING, any('a||1|\xc3|\xa9')),
  command('setrange', STRING, any('0|1|5|-1'), any('ab||\xc3\xa9')),
  phrase('setbit', STRING, any('0|7|9|30|-1'), any('0|1|1|2')),
  phrase('getbit', STRING, any('0|1|7|9|x')),
  phrase(any('bitcount|get|getdel'), STRING),
  phrase('substr', STRING, '1 -1'),
  phrase('incrbyfloat', any('n1|n1|n1|s1|h1'), FLOAT),
  phrase('hincrbyfloat', HASH, NAME, FLOAT),
)

/** No answer has more than one member of a set, because their order is random. */
const collections = fc.oneof(
  phrase(any('rpush|lpushx|rpushx'), any('l1|l1|s1'), NAME, NAME),
  phrase(any('lpop|rpop'), any('l1|l1|s1'), any('0|1|3|-1|1 1')),
  phrase(any('sadd|sadd|smismember'), SET, NAME, NAME),
  phrase('smove', SET, SET, NAME),
  phrase(any('sunionstore|sinterstore|sdiffstore'), SET, SET, SET),
  phrase(any('sadd one a|sunion one one|sinter one m1|sdiff one m1')),
  phrase(any('spop|srandmember'), any('one|one|h1'), any('|0|2|x|1 1')),
)

const scores = fc.oneof(
  phrase('zadd', SORTED, CONDITION, 'INCR', SCORE, NAME),
  phrase('zadd', SORTED, any('NX|XX GT|LT XX|NX XX|INCR'), any('|CH'), SCORE, NAME, SCORE, NAME),
  phrase(any('zrank|zrevrank'), SORTED, NAME, any('|WITHSCORE|withscore|FOO|a b')),
  phrase('zmscore', SORTED, NAME, NAME),
  phrase('zscan', SORTED, '0', any('||MATCH [ab]|NOVALUES')),
  phrase(
    any('zunionstore|zinterstore|zdiffstore'),
    SORTED,
    any('2|2|2|0|3'),
    SORTED,
    any('z1|z2|m1'),
    any('||WEIGHTS 2 3|WEIGHTS 1 x'),
    any('||AGGREGATE MIN|AGGREGATE max|AGGREGATE COUNT'),
  ),
  phrase(any('zadd names NX 0 a 0 b 0 c|zremrangebylex names (a +|zremrangebylex names a b')),
)

const BODY = fc.constantFrom(
  "return redis.call('incr', KEYS[1])",
  "return redis.call('get', KEYS[1])",
  "return redis.pcall('del', KEYS[1])",
  "return redis.call('publish', 'c1', 'a')",
  "return {redis.call('ping', 'x'), redis.call('echo', ARGV[1]), _G.redis.REPL_ALL}",
  "return {{big_number='12'}, {double=1.5}, {map={a=1}}, {set={b=true}}, 2^63}",
  ...['return _G.nope', '_G.x = 1', "error('no')", 'x x'],
)
const SHEBANG = any(
  '#!lua|#!lua flags=|#!lua flags=no-writes|#!lua flags=allow-oom,no-cluster|#!lua flags=x|#!js|#!lua name=a|',
)
const SCRIPT = fc.tuple(SHEBANG, BODY).map((lines) => lines.join('\n'))

const LIBRARY = fc
  .tuple(
    any(
      '#!lua name=one|#!lua name=one|#!lua name=one|#!LUA name=two|#!lua|#!js name=a|#!lua name=a-b|',
    ),
    fc
      .oneof(BODY, fc.constant('n = n + 1 return n'))
      .map((body) => `local n = 0 local function f(KEYS, ARGV) ${body} end`),
    fc.constantFrom(
      ...["('f', f)", "('g', f)", "('f', 1)", "('f', f) redis.call('ping')"].map(
        (call) => `redis.register_function${call}`,
      ),
      ...["{'no-writes'}", "{'allow-oom'}, description='d'", "{'x'}"].map(
        (flags) => `redis.register_function{function_name='f', callback=f, flags=${flags}}`,
      ),
      '',
    ),
  )
  .map((lines) => lines.join('\n'))

const calls = fc.oneof(
  phrase(any('fcall|fcall|fcall_ro'), any('f|f|F|g'), '1', any('n1|s1'), 'a'),
  command(any('eval|eval|eval_ro'), SCRIPT, '1', any('n1|s1'), 'a'),
)

const functions = fc.oneof(
  command('function', 'load', 'replace', LIBRARY),
  command('function', 'load', LIBRARY),
  phrase(
    'function',
    any('delete one|flush|flush x|list libraryname O*|list withcode libraryname two|list x'),
  ),
  calls,
  calls,
)

const FORMAT = fc
  .array(any('>|<|!|!4|b|B|h|H|i|I3|l|L|f|d|x|s|c1|c0| |q'), { maxLength: 4 })
  .map((parts) => parts.join(''))
const NUMBER = any('0|1|2|-2|300|1.5|4294967297')

const structs = command(
  'eval',
  any(
    'return struct.pack(unpack(ARGV))|return struct.size(ARGV[1])|return table.concat({struct.unpack(ARGV[1], struct.pack(unpack(ARGV)))}, " ")',
  ),
  ...['0', FORMAT, NUMBER, NUMBER, NUMBER, NUMBER],
)

const word = (letters: string, maxLength: number) =>
  fc.array(any(letters), { minLength: 1, maxLength }).map((all) => all.join(''))

const patterns = fc
  .tuple(
    word('a|a|b|-|]|\xc3\xa9', 3),
    fc.array(word('a|b|*|*|?|[|]|^|-|\\', 6), { minLength: 25 }),
  )
  .map(([key, all]) => [send(['set', key, '1'], ...all.map((pattern) => ['keys', pattern]))])

const inScript = (drawn: DrawnCommand): DrawnCommand =>
  drawn.map((words) => ['eval', 'return redis.pcall(unpack(ARGV))', '0', ...words])

const sent = (...commands: readonly DrawnCommand[]) =>
  fc.oneof(...commands).map((words) => send(words))

/** No TTL is a multiple of this. Redis removes expired fields ten times per second, and counts them until then. */
const PASS: Step = { passMs: 701 }

const FIRST = typed('set s1 a', 'hset h1 a 1 b 2', 'sadd m1 a b', 'zadd z1 1 a 2 b')

const session = (
  step: fc.Arbitrary<Step>,
  before: readonly Step[] = [],
  after: readonly Step[] = [],
) =>
  fc
    .tuple(any('2|3'), fc.array(step, { minLength: 5, maxLength: 25, size: 'max' }))
    .map(([version, steps]) => [typed(`hello ${version}`), FIRST, ...before, ...steps, ...after])

const overTime = (drawn: DrawnCommand) =>
  session(fc.oneof({ weight: 7, arbitrary: sent(drawn) }, sent(inScript(drawn)), fc.constant(PASS)))

const ALL = [fields, comparisons, texts, collections, scores]

const LOADED = send([
  'function',
  'load',
  "#!lua name=one\nredis.register_function('f', function(keys) return redis.call('del', keys[1]) end)",
])

export const subjectsOf8: Readonly<Record<string, fc.Arbitrary<readonly Step[]>>> = {
  'fields with a TTL': overTime(fields),
  'comparisons and TTLs': overTime(comparisons),
  'bytes, bits and fractions': overTime(texts),
  'lists and sets': overTime(collections),
  scores: overTime(scores),
  'functions and flags': session(sent(functions)),
  struct: session(sent(structs)),
  patterns,
  'keyspace notifications': session(sent(fields, ...ALL), [typedByOther(...LISTENS)]),
  'commands in MULTI': session(
    sent(
      ...ALL,
      functions,
      phrase(any('multi|exec')),
      phrase(any('multi|exec|waitaof 0 0 0|waitaof 1 0 0')),
    ),
  ),
  'refused writes': fc
    .constantFrom(...(['OOM', 'READONLY'] as const))
    .chain((refuses) =>
      session(sent(...ALL, functions, calls), [LOADED, { refuses }], [{ refuses: null }]),
    ),
}
