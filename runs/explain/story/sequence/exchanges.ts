/** The requests of a trace, each with its words and its fate. */

import type { TraceEvent } from '#sim'
import { receiverOf } from '../../../engine/plan/job-words.ts'
import { jobRequestsIn } from '../../../engine/requests/job-requests.ts'
import { isObject, isUpkeep } from '../../../engine/requests/message-rows.ts'
import { quotedText, spokenWords } from '../../../engine/requests/quoted-text.ts'
import { replyTo } from '../../../engine/requests/reply-words.ts'
import { isSqlQuery } from '../../../engine/requests/sql-text.ts'
import type { RunSetup } from '../../../engine/run/setup.ts'
import { resultText } from '../jobs/result-text.ts'
import { PROMPT_MS } from '../sentences.ts'

type Sent = Extract<TraceEvent, { kind: 'request-sent' }>

export interface ExchangeInput {
  readonly events: readonly TraceEvent[]
  readonly setup: RunSetup
  /** By the index of an event: the callers of the line that sends a request, or the lines at which a peer uses its state. */
  readonly furtherLines?: ReadonlyMap<number, ReadonlySet<string>> | undefined
  /** By the index of a request: the number of its connection. */
  readonly connections?: ReadonlyMap<number, number> | undefined
}

export interface Exchange {
  readonly sent: Sent
  /** Its server; for HTTP, its host. */
  readonly receiver: string
  readonly text: string
  /** The line that sends it, and its callers. */
  readonly sources: readonly (string | undefined)[]
  /** What its text leaves out: the code of its script, or which of several connections it uses. */
  readonly details: readonly string[]
  /** The same for one request to several servers. */
  readonly volley: string
  readonly isUpkeep: boolean
  readonly replyText: (body: unknown) => string
  /** Whether it arrives soon, and before a fault stops its sender. Otherwise its sending is a step of its own. */
  isPrompt: boolean
  /** The time of its first arrival. */
  arrivesMs?: number
  /** Set if it is lost as soon as it is sent. */
  isLostAtOnce?: boolean
}

/** In place of a reply. The client does not know whether its request was executed. */
export const RESET = 'connection reset'

const operationOf = (body: unknown): unknown => (isObject(body) ? body['op'] : undefined)

/** A transaction and its locks belong to one connection, so a statement on another one is a common mistake. */
const sqlConnectionsIn = (events: readonly TraceEvent[], numbers: ExchangeInput['connections']) => {
  const used = new Map<string, Set<number | undefined>>()
  for (const [index, event] of events.entries())
    if (event.kind === 'request-sent' && isSqlQuery(event.body))
      used.set(
        event.node,
        (used.get(event.node) ?? new Set<number | undefined>()).add(numbers?.get(index)),
      )
  return ({ node, body }: Sent, index: number): number | undefined => {
    const own = [...(used.get(node) ?? [])]
    return isSqlQuery(body) && own.length > 1 ? own.indexOf(numbers?.get(index)) + 1 : undefined
  }
}

/** By the number of the request. */
export const exchangesIn = ({
  events,
  setup,
  furtherLines,
  connections,
}: ExchangeInput): ReadonlyMap<number, Exchange> => {
  const { lock, nodes } = setup
  const connectionOf = sqlConnectionsIn(events, connections)
  const asked = new Map(jobRequestsIn(events).map((one) => [one.sent, one.asked]))
  const redis = nodes.servers.find(({ service }) => service === 'redis')?.nodes ?? []
  const exchanges = new Map<number, Exchange>()
  const stoppedAt = new Map<string, number>()
  const sentAt = new Map<number, number>()
  const exchangeOf = (sent: Sent, index: number): Exchange => {
    const { node, to, body, atMs } = sent
    const job = asked.get(sent)
    const isHttp = operationOf(body) === 'host'
    const isOfStore = nodes.stores.includes(to) && !isHttp
    const {
      op,
      value,
      token,
      method,
      host,
      path,
      text: script,
    } = Object(body) as Record<string, string | undefined>
    const text =
      job?.text ??
      (isObject(body) && body['kind'] === 'session' ? 'connect' : undefined) ??
      (isOfStore
        ? [op, value, token === undefined ? undefined : `with token ${token}`]
            .filter((one) => one !== undefined)
            .join(' ')
        : isHttp
          ? `${method} ${host}${path}`
          : quotedText(body))
    const connection = connectionOf(sent, index)
    const hasValues = job !== undefined || isHttp || isSqlQuery(body) || redis.includes(to)
    return {
      sent,
      receiver: job ? receiverOf(job) : isHttp ? String(host) : to,
      text,
      sources: [job?.source ?? sent.source, ...(furtherLines?.get(index) ?? [])],
      details: [
        ...(op === 'eval' && typeof script === 'string'
          ? [`script: ${spokenWords([script])}`]
          : []),
        ...(connection === undefined ? [] : [`on connection ${connection}`]),
      ],
      volley: `${node} ${Math.floor(atMs / PROMPT_MS)} ${text}`,
      isUpkeep: lock.kind === 'operation' ? job === undefined || node === 'setup' : isUpkeep(body),
      replyText(reply) {
        const isOk = isObject(reply) && reply['ok'] === true
        if (isObject(reply) && reply['why'] === 'timeout') return RESET
        if (isOk && isOfStore && op === 'write' && reply['value'] === true) return 'ok'
        return isOk && hasValues ? resultText(reply, text) : replyTo(reply, body)
      },
      isPrompt: false,
    }
  }
  for (const [index, event] of events.entries()) {
    if (event.kind === 'paused' || event.kind === 'crashed') stoppedAt.set(event.node, index)
    if (!('message' in event) || event.message === undefined) continue
    // With this request, the model of ZooKeeper's client notices that its connection breaks. A real client sends none.
    if (event.kind === 'request-sent' && operationOf(event.body) !== 'line') {
      exchanges.set(event.message, exchangeOf(event, index))
      sentAt.set(event.message, index)
    }
    const one = exchanges.get(event.message)
    if (one === undefined || one.arrivesMs !== undefined) continue
    if (event.kind === 'message-lost') one.isLostAtOnce ||= event.atMs - one.sent.atMs < PROMPT_MS
    if (event.kind !== 'request-arrived') continue
    one.arrivesMs = event.atMs
    const isStopped = (stoppedAt.get(one.sent.node) ?? -1) > (sentAt.get(event.message) ?? 0)
    one.isPrompt = !isStopped && event.atMs - one.sent.atMs < PROMPT_MS
  }
  return exchanges
}
