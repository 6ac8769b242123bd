/** Converts the commands of clients to requests of the model, and the answers of the model to the protocol. */

import { formNamed, requestIn } from '../forms.ts'
import { knownName, mistakeIn, wrongNumber } from '../known-commands.ts'
import type { RedisRequest } from '../requests.ts'
import { xreadIn } from '../streams/stream-words.ts'
import { end, notModelled, refuse, whole } from '../words.ts'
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

/** Commands that scripts cannot send, or not with all options, by their full names. */
const DIRECT: ReadonlyMap<string, Direct> = new Map<string, Direct>([
  ['eval', { read: evaluates() }],
  ['eval_ro', { read: evaluates({ isReadOnly: true }) }],
  ['evalsha', { read: evaluatesKnown() }],
  ['evalsha_ro', { read: evaluatesKnown({ isReadOnly: true }) }],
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
  ['watch', { read: (keys) => ({ op: 'watch', keys }) }],
  ['unwatch', { read: () => ({ op: 'unwatch' }) }],
  ['info', { read: (sections) => ({ op: 'info', sections }), write: verbatim }],
  ['role', { read: () => ({ op: 'role' }) }],
])

/** The formatting of the answers to some commands; all others are written unchanged. */
const WRITES: Readonly<Partial<Record<RedisRequest['op'], Write>>> = {
  hgetall: fields,
  smembers: unordered,
  zscore: double,
  zincrby: double,
  xrange: list(plain),
}

const writeOf = (request: RedisRequest): Write => {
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
