/** Sessions that send SQL text to one relational server without a world, for tests. */

import { replayingChoice } from '../../../sim/kernel/index.ts'
import type { Origin, Reply } from '../../../sim/kernel/index.ts'
import type { Outbox, StallPoint } from '../../../sim/services/service.ts'
import type { SqlOptions } from '../../../sim/services/sql/options.ts'
import type { PeerBody } from '../../../sim/services/sql/replication.ts'
import { sql } from '../../../sim/services/sql/sql.ts'
import type {
  Answer,
  Answered,
  Cell,
  ClientRequest,
  FrontendMessage,
} from '../../../sim/services/sql/client-requests.ts'

/** The SQLSTATE of an error, the rows of the last statement as `a,1 b,2`, or else its tag. */
const short = ({ answers, summary }: Answered): string => {
  const failed = answers.some((each) => each.type === 'report' && /ERROR|FATAL/.test(each.severity))
  const from = answers.findLastIndex(({ type }) => type === 'fields')
  if (failed || from < 0) return summary
  return answers
    .slice(from)
    .flatMap((each) => (each.type === 'row' ? each.cells.map(String).join() : []))
    .join(' ')
}

const messagesFor = (
  text: string,
  parameters: readonly Cell[] | undefined,
): readonly FrontendMessage[] =>
  parameters === undefined
    ? [{ type: 'query', sql: text }]
    : [
        { type: 'parse', name: '', sql: text, types: [] },
        { type: 'bind', portal: '', name: '', parameters, formats: [], resultFormats: [] },
        { type: 'describe', of: 'portal', name: '' },
        { type: 'execute', portal: '', most: 0 },
        { type: 'sync' },
      ]

/** Its place in a group, and where its messages to the other servers go. */
interface Place {
  readonly index: number
  readonly size: number
  readonly send: Outbox['peer']
}

const ALONE: Place = { index: 0, size: 1, send: () => undefined }

/** A server on which nothing takes time, with four sessions. Its date begins at 2023-11-14 22:13:20. */
export const smallPostgres = (
  tables: string,
  options: Partial<SqlOptions> = {},
  { index, size, send } = ALONE,
) => {
  let nowMs = 0
  /** How long each of the next points stalls. */
  const stallsMs: Record<StallPoint, number[]> = { snapshot: [], lock: [] }
  const state = sql.create({
    index,
    size,
    options: { ...sql.options, tables, epochMs: 1_700_000_000_000, ...options },
    choice: replayingChoice({}),
    wallMs: () => nowMs,
    stalls: (point) => stallsMs[point].shift() ?? 0,
  })
  const replies = new Map<unknown, Reply<unknown>>()
  const pushed: (readonly [client: string, answer: Answer])[] = []
  const closed: string[] = []
  const out: Outbox = {
    reply: (request, reply) => void replies.set(request, reply),
    push: ({ client }, _, body) => void pushed.push([client, body as Answer]),
    close: ({ client }) => void closed.push(client),
    peer: send,
    changed: () => undefined,
    fact: () => undefined,
  }
  const at = (ms: number): void => {
    for (let wake = sql.wakeAtMs(state); wake <= ms; wake = sql.wakeAtMs(state)) {
      nowMs = Math.max(nowMs, wake)
      sql.step(state, { kind: 'tick' }, nowMs, out)
    }
    nowMs = ms
  }
  /** The sessions that were used before it are over. */
  const restart = (after: 'crash' | 'shutdown'): void => {
    if (after === 'shutdown') {
      sql.shutDown?.(state)
      sql.step(state, { kind: 'tick' }, nowMs, out)
    }
    for (const kind of ['crash', 'restart'] as const) sql.step(state, { kind }, nowMs, out)
  }
  const session = (client: string, number: number) => {
    const connection = { client, number }
    const origin: Origin = { client, hold: `${client}#1`, activity: 'acquiring' }
    /** Returns a function that gives the reply, or `waits`. */
    const ask = (body: ClientRequest): (() => string) => {
      const request = { kind: 'request', connection, body, origin } as const
      sql.step(state, request, nowMs, out)
      at(nowMs)
      return () => {
        const reply = replies.get(request)
        if (reply === undefined) return 'waits'
        return reply.ok ? short(reply.value as Answered) : reply.code
      }
    }
    const start = (text: string, parameters?: readonly Cell[]) =>
      ask({ kind: 'query', statement: text, messages: messagesFor(text, parameters) })
    return Object.assign(
      (text: string, parameters?: readonly Cell[]) => start(text, parameters)(),
      { start, ask, close: () => sql.step(state, { kind: 'closed', connection }, nowMs, out) },
    )
  }
  return {
    a: session('a', 1),
    b: session('b', 2),
    c: session('c', 3),
    d: session('d', 4),
    at,
    restart,
    receive(from: number, body: PeerBody) {
      sql.step(state, { kind: 'peer', from, body }, nowMs, out)
      at(nowMs)
    },
    stallsMs,
    answered: () =>
      [...replies.values()].flatMap((reply) => (reply.ok ? (reply.value as Answered) : [])),
    pushed,
    closed,
    view: sql.view(state),
  }
}
