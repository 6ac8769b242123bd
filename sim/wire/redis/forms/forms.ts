/** The syntax of Redis commands that do not block, as clients and scripts write them. */

// Aliases and older forms are converted to the equivalent command of the model.

import { refused } from '../../../kernel/reply.ts'
import { linsertIn, lposIn, rangeOf, scanOf, zaddIn } from './collection-words.ts'
import { commands } from '../../../services/redis/commands.ts'
import type { CommandRequest } from '../../../services/redis/commands.ts'
import { argumentCounts, knownName } from './known-commands.ts'
import { notModelled, SYNTAX_ERROR } from '../../../services/redis/refusals.ts'
import type { ImmediateRequest, WordsRequest } from '../../../services/redis/requests.ts'
import { ScriptError } from '../../../services/redis/script.ts'
import { xaddIn, xrangeIn, xreadInScript, xrevrangeIn, xtrimIn } from './stream-words.ts'
import { requestOf, syntaxOf } from '../../../services/redis/syntax.ts'
import type { CommandSyntax } from '../../../services/redis/syntax.ts'
import { wordCommands } from '../word-commands/index.ts'
import {
  copy,
  delex,
  end,
  expire,
  expireAt,
  getex,
  pairs,
  scan,
  score,
  set,
  setWith,
  whole,
  zpop,
} from './words.ts'
import type { Words } from './words.ts'

/** The syntax of a command. */
export interface Form {
  /** The minimum and maximum number of arguments. */
  readonly least: number
  readonly most: number
  /** The request for these arguments. If the model's command takes one item, several items become several requests. */
  readonly read: (words: Words) => ImmediateRequest | readonly CommandRequest[]
  /** The form of the answer in the protocol, if it differs from that of the model: a score is a text, and some commands only return OK. */
  readonly answer?: 'score' | 'status'
}

const MANY = Infinity

const plainForm = (syntax: CommandSyntax): Form => {
  const { fields } = syntax
  return {
    least: fields.length,
    most: fields.at(-1)?.kind === 'list' ? MANY : fields.length,
    read: (words) => requestOf(syntax, words, whole) as CommandRequest,
  }
}

/** The commands that are defined by a line. */
const PLAIN = Object.values(commands).flatMap(({ syntax }) =>
  syntax === undefined ? [] : [[syntax.op, plainForm(syntax)] as const],
)

/** The commands that read their own words. Subcommands are not among the forms. */
const OF_WORDS = (Object.keys(wordCommands) as WordsRequest['op'][]).flatMap(
  (op): [string, Form][] =>
    knownName([op]) === undefined
      ? []
      : [[op, { ...argumentCounts(op), read: (words) => ({ op, words }) }]],
)

/** The command of this line; with more words, the command `op` that reads them. */
const withOptions = (line: string, op: WordsRequest['op'], most = MANY): Form => {
  const { least, read } = plainForm(syntaxOf(line))
  return { least, most, read: (words) => (words.length > least ? { op, words } : read(words)) }
}

const members =
  (op: 'sadd' | 'srem' | 'zrem'): Form['read'] =>
  ([key = '', ...names]) =>
    names.map((member) => ({ op, key, member }))

const fields =
  (name: string): Form['read'] =>
  ([key = '', ...words]) =>
    pairs(name, words).map(([field, value]) => ({ op: 'hset', key, field, value }))

const count =
  (sign: 1 | -1): Form['read'] =>
  ([key = '', by = '1']) => ({ op: 'incrby', key, by: sign * whole(by) })

const flush: Form['read'] = ([option = 'sync', ...others]) => {
  if (/^a?sync$/i.test(option) && others.length === 0) return { op: 'flushall' }
  throw new ScriptError(SYNTAX_ERROR)
}

const DATABASES = 16

/** The database number of SELECT. */
export const database = (word: string): number => {
  const number = whole(word)
  if (number >= 0 && number < DATABASES) return number
  throw new ScriptError(refused('ERR DB index is out of range'))
}

/** Every command that does not block, in lower case. An entry replaces the line of a command where the protocol allows more. */
export const FORMS: Readonly<Record<string, Form>> = {
  ...Object.fromEntries([...OF_WORDS, ...PLAIN]),
  ping: withOptions('ping', 'echo', 1),
  substr: plainForm(syntaxOf('getrange key first# last#')),
  getset: plainForm(syntaxOf('getset key value')),
  set: { least: 2, most: MANY, read: set },
  setex: { least: 3, most: 3, read: setWith('setex', 'EX') },
  psetex: { least: 3, most: 3, read: setWith('psetex', 'PX') },
  unlink: plainForm(syntaxOf('del keys…')),
  touch: plainForm(syntaxOf('exists keys…')),
  copy: { least: 2, most: MANY, read: copy },
  expire: { least: 2, most: MANY, read: (words) => expire(words, 1_000) },
  pexpire: { least: 2, most: MANY, read: (words) => expire(words, 1) },
  expireat: { least: 2, most: MANY, read: (words) => expireAt(words, 1_000) },
  pexpireat: { least: 2, most: MANY, read: (words) => expireAt(words, 1) },
  getex: { least: 1, most: MANY, read: getex },
  scan: { least: 1, most: MANY, read: (words) => ({ op: 'scan', ...scan('scan', words) }) },
  flushall: { least: 0, most: MANY, read: flush },
  flushdb: { least: 0, most: MANY, read: flush },
  select: {
    least: 1,
    most: 1,
    read: ([word = '']) => ({ op: 'select', database: database(word) }),
  },
  incr: { least: 1, most: 1, read: count(1) },
  decr: { least: 1, most: 1, read: count(-1) },
  incrby: { least: 2, most: 2, read: count(1) },
  decrby: { least: 2, most: 2, read: count(-1) },
  mset: { least: 2, most: MANY, read: (words) => ({ op: 'mset', pairs: pairs('mset', words) }) },
  msetnx: {
    least: 2,
    most: MANY,
    read: (words) => ({ op: 'msetnx', pairs: pairs('msetnx', words) }),
  },
  delex: { least: 1, most: MANY, read: delex },
  delifeq: {
    least: 2,
    most: 2,
    read: ([key = '', ifEqual = '']) => ({
      op: 'delex',
      key,
      comparison: { ifEqual },
      alias: 'delifeq',
    }),
  },
  lpop: withOptions('lpop key', 'lpop'),
  rpop: withOptions('rpop key', 'rpop'),
  lmove: {
    least: 4,
    most: 4,
    read: ([key = '', to = '', from, into]) => ({
      op: 'lmove',
      key,
      end: end(from),
      to,
      toEnd: end(into),
    }),
  },
  rpoplpush: {
    least: 2,
    most: 2,
    read: ([key = '', to = '']) => ({ op: 'lmove', key, end: 'right', to, toEnd: 'left' }),
  },
  lpos: { least: 2, most: MANY, read: lposIn },
  linsert: { least: 4, most: 4, read: linsertIn },
  sscan: { least: 2, most: MANY, read: scanOf('sscan') },
  hscan: { least: 2, most: MANY, read: scanOf('hscan') },
  sadd: { least: 2, most: MANY, read: members('sadd') },
  srem: { least: 2, most: MANY, read: members('srem') },
  hset: { least: 3, most: MANY, read: fields('hset') },
  hmset: { least: 3, most: MANY, read: fields('hmset'), answer: 'status' },
  hdel: {
    least: 2,
    most: MANY,
    read: ([key = '', ...names]) => names.map((field) => ({ op: 'hdel', key, field })),
  },
  zadd: { least: 3, most: MANY, read: zaddIn },
  zrank: withOptions('zrank key member', 'zrank'),
  zincrby: {
    least: 3,
    most: 3,
    read: ([key = '', by = '', member = '']) => ({ op: 'zincrby', key, member, by: score(by) }),
    answer: 'score',
  },
  zscore: { ...plainForm(syntaxOf('zscore key member')), answer: 'score' },
  zrem: { least: 2, most: MANY, read: members('zrem') },
  zpopmin: { least: 1, most: MANY, read: zpop('zpopmin') },
  zpopmax: { least: 1, most: MANY, read: zpop('zpopmax') },
  zrange: { least: 3, most: MANY, read: rangeOf() },
  zrevrange: { least: 3, most: MANY, read: rangeOf('zrange', 'reversed') },
  zrangebyscore: { least: 3, most: MANY, read: rangeOf('zrangebyscore') },
  zrevrangebyscore: { least: 3, most: MANY, read: rangeOf('zrangebyscore', 'reversed') },
  zrangebylex: { least: 3, most: MANY, read: rangeOf('zrangebylex') },
  zrevrangebylex: { least: 3, most: MANY, read: rangeOf('zrangebylex', 'reversed') },
  xadd: { least: 4, most: MANY, read: xaddIn },
  xtrim: { least: 3, most: MANY, read: xtrimIn },
  xrange: { least: 3, most: MANY, read: xrangeIn },
  xrevrange: { least: 3, most: MANY, read: xrevrangeIn },
  xread: { least: 3, most: MANY, read: xreadInScript },
}

/** Commands that a real server does not allow in scripts (CMD_NOSCRIPT). */
const NOT_IN_SCRIPTS = new Set(
  (
    'acl auth bgrewriteaof bgsave client config debug ' +
    'discard eval eval_ro evalsha evalsha_ro exec failover fcall fcall_ro function hello latency module monitor multi ' +
    'psubscribe psync punsubscribe quit replconf replicaof reset role save script shutdown slaveof ssubscribe ' +
    'subscribe sunsubscribe sync unsubscribe unwatch watch'
  ).split(' '),
)

/** The syntax of a command; undefined if it is not modelled. */
export const formNamed = (name: string): Form | undefined =>
  Object.hasOwn(FORMS, name) ? FORMS[name] : undefined

/** The request for these words: one, or several that are executed as one. */
export const requestIn = (name: string, { answer, read }: Form, words: Words): ImmediateRequest => {
  const asked = read(words)
  if (!('length' in asked)) return asked
  const [only] = asked
  if (asked.length === 1 && only !== undefined && answer !== 'status') return only
  return { op: 'together', name, requests: asked, isStatus: answer === 'status' }
}

/** The syntax of a command that a script calls; throws if it is not allowed. */
export const formOf = (name: string, words: Words): Form => {
  const small = name.toLowerCase()
  if (NOT_IN_SCRIPTS.has(small) && knownName([name, ...words]) !== `${small}|help`) {
    throw new ScriptError(refused('ERR This Redis command is not allowed from script'))
  }
  const form = formNamed(small)
  if (form !== undefined) return form
  if (knownName([small]) !== undefined) notModelled(`${name.toUpperCase()} in a script`)
  throw new ScriptError(refused('ERR Unknown Redis command called from script'))
}
