/** Messages in a story: requests and their replies, in one line for parallel requests. */

import { countOf } from '#checkers'
import { CONNECTION_BREAKS } from '#sim'
import type { SqlReply, TraceEvent } from '#sim'
import { errorName, modelText } from './model-text.ts'
import { nodesText } from './nodes-text.ts'
import { briefSqlText, isSqlQuery, sqlText } from './sql-text.ts'

type Sent = Extract<TraceEvent, { readonly kind: 'request-sent' }>

/** The result of a request that timed out. */
export const NO_ANSWER = 'no reply in time'

/** The result of each request, by its number. */
export type Answers = ReadonlyMap<number, string>

export const isObject = (value: unknown): value is Readonly<Record<string, unknown>> =>
  typeof value === 'object' && value !== null

/** Omits random parts of values: `client-1.1.90203396` becomes `client-1`. */
export const withoutNoise = (text: string): string => text.replace(/\.\d+\.[0-9a-f]{8}/g, '')

/** The last part of a path. The list of events has all of it. */
const lastOf = (text: string): string =>
  text.startsWith('/') ? text.slice(text.lastIndexOf('/') + 1) : text

export const valueText = (value: unknown): string => {
  if (typeof value === 'string') return shorten(lastOf(withoutNoise(value)))
  if (Array.isArray(value)) return value.map((item) => valueText(item)).join(' ')
  if (isObject(value)) {
    return shorten(
      Object.entries(value)
        .map(([name, inner]) => `${name} ${valueText(inner)}`)
        .join(', '),
    )
  }
  return String(value)
}

// Fields that only checkers and client libraries read.
const SILENT = new Set([
  'op',
  'kind',
  'type',
  'number',
  'after',
  'asBoolean',
  'ownedIf',
  'alias',
  'origin',
  'messages',
  'payload',
  'xid',
])

const shorten = (text: string): string => (text.length > 40 ? `${text.slice(0, 39)}…` : text)

const operationOf = (body: Readonly<Record<string, unknown>>): string => {
  const name = body['op'] ?? body['kind'] ?? body['type']
  return typeof name === 'string' ? shorten(name) : 'request'
}

/** The name of a request in a sentence: `"write"`. */
export const operationText = (body: unknown): string => {
  if (isSqlQuery(body)) return `"${sqlText(body).split(' ', 1).join().toUpperCase()}"`
  const operation = isObject(body) ? operationOf(body) : 'request'
  return operation === 'request' ? 'a request' : `"${operation}"`
}

/** Requests that keep a session alive. They are not shown while they succeed. */
export const isUpkeep = (body: unknown): boolean =>
  isObject(body) && ['ping', 'info', 'session', 'line'].includes(operationOf(body))

export const isScript = (body: unknown): boolean =>
  isObject(body) && ['eval', 'evalsha', 'fcall'].includes(operationOf(body))

const SHOWN_BY_PARTICIPANTS = ['prepare', 'can-commit', 'pre-commit', 'commit', 'abort', 'stage']

/** Messages of a commit protocol that arrived: the story shows how the participant reacts instead. */
export const isShownByParticipant = (node: string, body: unknown): boolean =>
  node.startsWith('participant') &&
  isObject(body) &&
  SHOWN_BY_PARTICIPANTS.includes(operationOf(body))

/** A short form of a request: `set lock client-1 NX pxMs 10000`. */
export const requestText = (body: unknown): string => {
  if (isSqlQuery(body)) return sqlText(body)
  if (!isObject(body)) return valueText(body)
  const ofModel = modelText(body)
  if (ofModel !== undefined) return withoutNoise(ofModel)
  const words = [operationOf(body)]
  for (const [name, value] of Object.entries(body)) {
    if (SILENT.has(name) || value === undefined || value === false || value === '') continue
    // Functions in a request are code of its host.
    if (typeof value === 'function') continue
    if (value === true) words.push(name)
    else if (typeof value === 'number') words.push(`${name} ${value}`)
    else words.push(valueText(value))
  }
  return words.join(' ')
}

// Fields that distinguish requests of one kind; the list of events has the rest.
const DISTINCTIVE = ['script', 'condition', 'path', 'mode', 'watch', 'name', 'statement']

/** The shortest form of a request: `set NX`. */
const briefText = (body: unknown): string => {
  if (isSqlQuery(body)) return briefSqlText(body)
  if (!isObject(body)) return valueText(body)
  const words = DISTINCTIVE.filter((name) => typeof body[name] === 'string').map((name) =>
    valueText(body[name]),
  )
  return [operationOf(body), ...words].join(' ')
}

/** ZooKeeper wraps every reply, together with its zxid. */
const answerText = (value: unknown): string => {
  if (value === undefined) return 'ok'
  if (Array.isArray(value) && value.length === 0) return 'empty'
  if (Array.isArray(value) && value.length > 1) return `${value.length} items`
  if (!isObject(value) || Array.isArray(value)) return valueText(value)
  if (typeof value['summary'] === 'string') return shorten(value['summary']) || 'ok'
  if (!('zxid' in value)) return typeof value['path'] === 'string' ? valueText(value['path']) : 'ok'
  return typeof value['code'] === 'string' ? value['code'] : answerText(value['value'])
}

/** The place that Redis adds to the error of a script, and its beginning. */
const SCRIPT_ERROR = /^(?:ERR )?(?:user_\w+:\d+: )?(.*) script: \w+, on @user_\w+:(\d+)\.$/s

/** A mistake in a script or a command is shown in full. The first word says enough of other errors. */
const errorText = (code: unknown): string =>
  typeof code === 'string' && /^ERR |^WRONGTYPE .* script: /.test(code)
    ? code.replace(SCRIPT_ERROR, 'error in line $2: $1').slice(0, 120)
    : valueText(code)

/** The short form of a reply. The search tells requests apart by it, so other words would change its plans. */
const replyText = (body: unknown): string => {
  if (!isObject(body)) return valueText(body)
  if (body['ok'] === true) return answerText(body['value'])
  return body['why'] === 'timeout' ? 'no reply' : errorText(body['code'])
}

/** Models get a boolean where the protocol of Redis has a number. */
export const asIntegers = (reply: string): string =>
  reply.replace(/^true\b/, '1').replace(/^false\b/, '0')

const isRow = (row: unknown): row is Record<'columns' | 'key', unknown> =>
  isObject(row) && 'columns' in row

/** The same for people: with the names of errors, the results of MULTI, and whether a comparison held. */
export const readableReply = (body: unknown): string => {
  const { ok, value } = isObject(body) ? body : { ok: true, value: body }
  if (ok !== true) return errorName(replyText(body))
  const { answers, summary } = Object(value) as Partial<SqlReply>
  const error =
    summary === undefined
      ? undefined
      : answers?.find((one) => one.type === 'report' && one.code === summary)
  if (error?.type === 'report') return shorten(`${error.code} ${error.text}`)
  if (isObject(value) && value['succeeded'] === false) return 'comparison failed'
  const items = isObject(value) && Array.isArray(value['kvs']) ? value['kvs'] : value
  if (!Array.isArray(items)) return replyText(body)
  if (items !== value) return countOf(items.length, 'key')
  if (items.some(isRow)) return countOf(items.length, 'row')
  const isOfMulti = items.length > 0 && items.every((one) => isObject(one) && 'ok' in one)
  return isOfMulti ? `[${items.map(replyText).map(asIntegers).join(', ')}]` : replyText(body)
}

/** Collects the replies in a trace. */
export const answersOf = (
  events: readonly TraceEvent[],
  textOf?: (reply: unknown, request: unknown) => string,
): Answers => {
  const requests = new Map<number, unknown>()
  const sent = new Map<number, string>()
  const answers = new Map<number, string>()
  for (const event of events) {
    if (event.kind === 'request-sent' && textOf) requests.set(event.message, event.body)
    else if (event.kind === 'reply-sent')
      sent.set(event.message, (textOf ?? replyText)(event.body, requests.get(event.message)))
    else if (event.kind === 'message-lost') {
      const reply = sent.get(event.message)
      if (reply !== undefined && event.why === CONNECTION_BREAKS)
        sent.set(event.message, `${reply}, but the reply is lost`)
    } else if (event.kind === 'reply-arrived') {
      if (!answers.has(event.message))
        answers.set(event.message, sent.get(event.message) ?? 'a reply')
    } else if (event.kind === 'timed-out') answers.set(event.message, NO_ANSWER)
  }
  return answers
}

/** A volley: the same request to several servers at one instant. */
export const volleyText = (volley: readonly Sent[], answers: Answers): string => {
  const byAnswer = new Map<string, string[]>()
  for (const { message, to } of volley) {
    const answer = answers.get(message) ?? 'no reply'
    const nodes = byAnswer.get(answer)
    if (nodes === undefined) byAnswer.set(answer, [to])
    else nodes.push(to)
  }
  const asked = `${briefText(volley[0]?.body)} → ${nodesText(volley.map(({ to }) => to))}`
  const outcomes = [...byAnswer]
  if (outcomes.length === 1) {
    const [answer] = outcomes[0] as [string, string[]]
    return `${asked}: ${volley.length === 1 ? '' : 'all '}${answer}`
  }
  return `${asked}: ${outcomes.map(([answer, nodes]) => `${answer} (${nodesText(nodes)})`).join(', ')}`
}
