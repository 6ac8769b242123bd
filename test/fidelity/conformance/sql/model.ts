/** The model of a relational server with its clients, without a world. */

import type { Choice, Reply, Stream } from '../../../../sim/kernel/index.ts'
import type { Connection, Outbox } from '../../../../sim/services/index.ts'
import type { SqlOptions } from '../../../../sim/services/sql/options.ts'
import { sql } from '../../../../sim/services/sql/sql.ts'
import type { FoundRow, Statement } from '../../../../sim/services/sql/statements.ts'
import type { Answer } from './database.ts'
import { TABLE } from './steps.ts'
import type { NamedStep, Request, Setting } from './steps.ts'

/** The answer in the form of a recording. */
const answerOf = (reply: Reply<unknown>): Answer => {
  // A deadlock of named locks is 3058 in MySQL, and 1213 in MariaDB.
  if (!reply.ok) return reply.code === '3058' ? '1213' : (reply.code ?? 'no code')
  const { value } = reply
  if (!Array.isArray(value)) return value === undefined ? 'ok' : (value as Answer)
  const rows = value as readonly FoundRow[]
  return rows.map(({ key, columns }) => `${key}${columns['owner'] ?? ''}`).join(' ') || 'none'
}

/** How late a busy server may notice a timer or a message. */
const UNCERTAIN_MS = 150

/** One relational server with its clients. */
export class Model {
  private nowMs = 0
  private answers: Record<number, Answer> = {}
  private readonly state: ReturnType<typeof sql.create>
  private readonly connections: (Connection | undefined)[] = []
  /** Statements that clients have sent and the server has not begun yet: it executes a message one statement at a time. */
  private readonly rest = new Map<Connection, readonly Statement[]>()
  private readonly ready: Connection[] = []
  private readonly out: Outbox

  constructor(
    { isolation, lockWaitMs, indexed, rows }: Setting,
    server: Partial<SqlOptions>,
    choice: Choice,
  ) {
    const lockWaitTimeoutMs = lockWaitMs === 0 ? -1 : lockWaitMs
    const options = { ...sql.options, isolation, lockWaitTimeoutMs, indexed, ...server }
    this.state = sql.create({ index: 0, size: 1, options, choice, wallMs: () => this.nowMs })
    const nothing = (): void => undefined
    this.out = {
      reply: ({ connection, body }, reply) => this.hear(connection, body as Statement, reply),
      push: nothing,
      peer: nothing,
      close: nothing,
      changed: nothing,
      fact: nothing,
    }
    const statements = rows.map((key): Statement => ({
      kind: 'insert',
      table: TABLE,
      key,
      columns: { owner: '-' },
    }))
    this.send({ client: -1, statements })
  }

  /** The answers of the clients in a step that ends at `untilMs`. `order` decides the order of simultaneous messages. */
  take(
    step: NamedStep,
    atMs: number,
    untilMs: number,
    order: Stream,
  ): Readonly<Record<number, Answer>> {
    this.nowMs = Math.max(this.nowMs, atMs)
    this.answers = {}
    if ('closes' in step) this.close(step.closes)
    else if ('requests' in step) {
      const waiting = [...step.requests]
      while (waiting.length > 0) {
        const first = waiting.length > 1 ? order.pick(waiting.length) : 0
        for (const request of waiting.splice(first, 1)) this.send(request)
      }
    }
    this.passUntil(untilMs, order)
    return this.answers
  }

  private send({ client, statements }: Request): void {
    const connection = (this.connections[client] ??= { client: String(client), number: 1 })
    this.rest.set(connection, statements)
    this.ready.push(connection)
    this.execute()
  }

  private execute(): void {
    for (let next = this.ready.shift(); next !== undefined; next = this.ready.shift()) {
      const connection = next
      const [body, ...rest] = this.rest.get(connection) ?? []
      if (body === undefined) continue
      this.rest.set(connection, rest)
      const { client } = connection
      const origin = { client, hold: `${client}#1`, activity: 'acquiring' } as const
      sql.step(this.state, { kind: 'request', connection, body, origin }, this.nowMs, this.out)
    }
  }

  private hear(connection: Connection, { kind }: Statement, reply: Reply<unknown>): void {
    // COMMIT of a failed transaction is an error for drivers only: the server continues with the message.
    const goesOn = reply.ok || kind === 'commit'
    if (goesOn && this.rest.get(connection)?.length !== 0) {
      this.ready.push(connection)
      return
    }
    this.rest.delete(connection)
    const client = this.connections.indexOf(connection)
    if (client >= 0) this.answers[client] = answerOf(reply)
  }

  private close(client: number): void {
    const connection = this.connections[client]
    this.connections[client] = undefined
    if (connection === undefined) return
    this.rest.delete(connection)
    sql.step(this.state, { kind: 'closed', connection }, this.nowMs, this.out)
    this.execute()
  }

  /** If a timer and the next message are close together, it is not certain which one comes first. */
  private passUntil(ms: number, order: Stream): void {
    for (;;) {
      const wakeMs = sql.wakeAtMs?.(this.state) ?? Infinity
      const isClose = Math.abs(wakeMs - ms) < UNCERTAIN_MS && wakeMs > this.nowMs
      const isOther = isClose && order.pick(2) === 1
      if (wakeMs <= ms ? isOther : !isOther) break
      this.nowMs = Math.max(this.nowMs, wakeMs)
      sql.step(this.state, { kind: 'tick' }, this.nowMs, this.out)
      this.execute()
    }
    this.nowMs = Math.max(this.nowMs, ms)
  }
}
