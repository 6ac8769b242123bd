/** Converts the commands of clients to requests of the model, and the answers of the model to the protocol. */

import { formNamed, requestIn } from '../forms/forms.ts'
import { knownName, mistakeIn, wrongNumber } from '../forms/known-commands.ts'
import type { RedisRequest, WordsRequest } from '../../../services/redis/requests.ts'
import { timeoutIn, xreadIn } from '../forms/stream-words.ts'
import { countIn, end, isWholeWord, refuse, whole } from '../forms/words.ts'
import type { Words } from './reader.ts'
import {
  byKey,
  double,
  fields,
  list,
  plain,
  scores,
  unordered,
  verbatim,
  withScore,
} from './resp.ts'
import type { Write } from './resp.ts'
import { notModelled } from '../../../services/redis/refusals.ts'

/** The request for a command. */
export interface Asked {
  readonly request: RedisRequest
  readonly write: Write
}

/** A command that always fails. `isRejected`: the server does not even queue it in a transaction. */
export const wrong = (name: string, error: string, isRejected: boolean): Asked => ({
  request: { op: 'wrong', name, error, isRejected },
  write: plain,
})

/** The keys and arguments of a script, which follow its text or name. */
const script = ([, count = '', ...words]: Words): {
  readonly keys: Words
  readonly args: Words
} => {
  const keys = whole(count)
  if (keys > words.length) refuse("ERR Number of keys can't be greater than number of args")
  if (keys < 0) refuse("ERR Number of keys can't be negative")
  return { keys: words.slice(0, keys), args: words.slice(keys) }
}

const waitMs = (word: string): number => {
  const seconds = Number(word)
  if (word === '' || Number.isNaN(seconds)) refuse('ERR timeout is not a float or out of range')
  return seconds * 1_000
}

interface Direct {
  readonly read: (words: Words) => RedisRequest
  readonly write?: Write
}

const pops =
  (end: 'left' | 'right'): Direct['read'] =>
  (words) => ({
    op: 'blpop',
    keys: words.slice(0, -1),
    timeoutMs: waitMs(words.at(-1) ?? ''),
    ...(end === 'right' ? { end } : {}),
  })

const popped: Write = (value, version) => {
  const { key, element } = (value ?? {}) as { readonly key?: string; readonly element?: string }
  return list(plain)(key === undefined ? null : [key, element], version)
}

/** BLMOVE. The null after its timeout differs from the one for no element. */
const moved: Write = (value, version) => (value === null ? list(plain) : plain)(value, version)

const evaluates =
  (options?: { readonly isReadOnly: true }): Direct['read'] =>
  (words) => ({ op: 'eval', text: words[0] ?? '', ...script(words), ...options })

const evaluatesKnown =
  (options?: { readonly isReadOnly: true }): Direct['read'] =>
  (words) => ({ op: 'evalsha', sha: words[0] ?? '', ...script(words), ...options })

const calls =
  (options?: { readonly isReadOnly: true }): Direct['read'] =>
  (words) =>
    isWholeWord(`${words[1]}`)
      ? { op: 'fcall', name: words[0] ?? '', ...script(words), ...options }
      : refuse('ERR Bad number of keys provided')

const waitsForDisks: Direct['read'] = ([word = '', replicas = '', ms = '']) => {
  const local = whole(word)
  if (local !== 0 && local !== 1) refuse('ERR value is out of range, value must between 0 and 1')
  return { op: 'waitaof', local, replicas: countIn(replicas), timeoutMs: timeoutIn(ms) }
}

/** Commands that scripts cannot send, or not with all options, by their full names. */
export const DIRECT: ReadonlyMap<string, Direct> = new Map<string, Direct>([
  ['eval', { read: evaluates() }],
  ['eval_ro', { read: evaluates({ isReadOnly: true }) }],
  ['evalsha', { read: evaluatesKnown() }],
  ['evalsha_ro', { read: evaluatesKnown({ isReadOnly: true }) }],
  ['fcall', { read: calls() }],
  ['fcall_ro', { read: calls({ isReadOnly: true }) }],
  ...(['load', 'delete', 'flush', 'list'] as const).map((name): [string, Direct] => [
    `function|${name}`,
    { read: ([, ...words]) => ({ op: `function-${name}`, words }) },
  ]),
  ['script|load', { read: ([, text = '']) => ({ op: 'scriptLoad', text }) }],
  ['script|exists', { read: ([, ...shas]) => ({ op: 'scriptExists', shas }) }],
  [
    'script|flush',
    {
      read: ([, option = 'sync', ...others]) =>
        /^a?sync$/i.test(option) && others.length === 0
          ? { op: 'scriptFlush' }
          : refuse('ERR SCRIPT FLUSH only support SYNC|ASYNC option'),
    },
  ],
  ['blpop', { read: pops('left'), write: popped }],
  ['brpop', { read: pops('right'), write: popped }],
  [
    'blmove',
    {
      read: ([key = '', to = '', from, into, seconds = '']) => ({
        op: 'blmove',
        keys: [key],
        end: end(from),
        to,
        toEnd: end(into),
        timeoutMs: waitMs(seconds),
      }),
      write: moved,
    },
  ],
  [
    'brpoplpush',
    {
      read: ([key = '', to = '', seconds = '']) => ({
        op: 'blmove',
        keys: [key],
        end: 'right',
        to,
        toEnd: 'left',
        timeoutMs: waitMs(seconds),
      }),
      write: moved,
    },
  ],
  [
    'bzpopmin',
    {
      read: (words) => ({
        op: 'bzpopmin',
        keys: words.slice(0, -1),
        timeoutMs: waitMs(words.at(-1) ?? ''),
      }),
      write: withScore,
    },
  ],
  ['xread', { read: xreadIn, write: byKey }],
  ['pubsub|numsub', { read: ([, ...channels]) => ({ op: 'pubsub', channels }) }],
  [
    'wait',
    {
      read: ([replicas = '', ms = '']) => ({
        op: 'wait',
        replicas: whole(replicas),
        timeoutMs: whole(ms),
      }),
    },
  ],
  ['waitaof', { read: waitsForDisks }],
  ['watch', { read: (keys) => ({ op: 'watch', keys }) }],
  ['unwatch', { read: () => ({ op: 'unwatch' }) }],
  ['info', { read: (sections) => ({ op: 'info', sections }), write: verbatim }],
  ['role', { read: () => ({ op: 'role' }) }],
])

/** The formatting of the answers to some commands; all others are written unchanged. */
const WRITES: Readonly<Partial<Record<RedisRequest['op'], Write>>> = {
  hgetall: fields,
  smembers: unordered,
  sunion: unordered,
  sinter: unordered,
  sdiff: unordered,
  zmscore: list(double),
  zadd: (value, version) => (typeof value === 'string' ? double : plain)(value, version),
  zscore: double,
  zincrby: double,
  xrange: list(plain),
}

/** The formats that depend on an option. */
const writeOfWords = ({ op, words }: WordsRequest): Write | undefined => {
  if (op === 'lpop' || op === 'rpop') return list(plain)
  if (op === 'spop' && words.length > 1) return unordered
  return (op === 'zrank' || op === 'zrevrank') && words.length > 2 ? withScore : WRITES[op]
}

const writeOf = (request: RedisRequest): Write => {
  if ('words' in request) return writeOfWords(request) ?? plain
  if ('withScores' in request) return scores
  if (request.op === 'zpopmin' || request.op === 'zpopmax') {
    return request.count === undefined ? withScore : scores
  }
  return WRITES[request.op] ?? plain
}

/**
 * The request for these words; `name` is the first one in lower case.
 *
 * @throws ScriptError for a command that fails when it is executed
 * @throws SimulationError for a command that the real server has and the model lacks
 */
export const askedBy = (name: string, [word = '', ...words]: Words): Asked => {
  const form = DIRECT.has(name) ? undefined : formNamed(name)
  if (form !== undefined) {
    if (words.length < form.least || words.length > form.most)
      return wrong(name, wrongNumber(name), true)
    const request = requestIn(name, form, words)
    return { request, write: writeOf(request) }
  }
  const mistake = mistakeIn([word, ...words])
  if (mistake !== undefined) return wrong(name, mistake, true)
  const full = knownName([word, ...words]) ?? name
  const direct = DIRECT.get(full)
  if (direct === undefined) return notModelled(full.toUpperCase().replace('|', ' '))
  return { request: direct.read(words), write: direct.write ?? plain }
}
