/** Replays a recording on the model, at the times at which the real servers saw it. */

import { CONNECTION_RESET } from '../../../../sim/kernel/index.ts'
import type { Reply } from '../../../../sim/kernel/index.ts'
import type { Connection } from '../../../../sim/services/index.ts'
import type { Answer, Ask, Body } from '../../../../sim/services/zookeeper/protocol.ts'
import { compareAnswers } from '../comparison.ts'
import type { Difference } from '../comparison.ts'
import { ModelEnsemble } from './model.ts'
import { RecordedAnswers } from './recorded-answers.ts'
import { parseRequest } from './requests.ts'
import {
  certain,
  CLIENTS,
  CONTAINER_CHECK_MS,
  FUTILE,
  isInTouch,
  SYNC_LIMIT,
  TICK_MS,
  timeoutOf,
} from './steps.ts'
import type { Fault, RecordedStep } from './steps.ts'
import { Watched } from './watched.ts'

const BASE = '/base'

/** One connection of a client. */
interface Line {
  readonly client: Client
  readonly server: number
  readonly connection: Connection
  /** Number of the last request. */
  xid: number
}

interface Client {
  readonly number: number
  line: Line | undefined
  lines: number
  session: number
  lastZxid: number
  watched: Watched
  heard: unknown[]
}

type ClientStep = Extract<RecordedStep, { readonly client: number }>
type Attached = { readonly session: number; readonly timeoutMs: number }
type Take = (reply: Reply<Answer>) => void

const ignore: Take = () => undefined

class Replay {
  private readonly clients: readonly Client[]
  private readonly recorded = new RecordedAnswers(BASE)
  private readonly lines = new Map<Connection, Line>()
  private readonly expected = new Map<Body, Take>()
  private readonly ensemble: ModelEnsemble
  private readonly leader: number
  private readonly timeoutMs: number
  private fault: Fault | 'none' = 'none'

  constructor(size: number, timeoutMs: number, first?: number) {
    this.leader = size - 1
    this.timeoutMs = timeoutMs
    this.clients = Array.from({ length: CLIENTS }, (_, number) => ({
      number,
      line: undefined,
      lines: 0,
      session: 0,
      lastZxid: 0,
      watched: new Watched(),
      heard: [],
    }))
    const options = {
      tickTimeMs: TICK_MS,
      initLimit: 50,
      syncLimit: SYNC_LIMIT,
      containerCheckMs: CONTAINER_CHECK_MS,
    }
    this.ensemble = new ModelEnsemble(
      size,
      options,
      {
        answer: ({ body }, reply) => {
          const take = this.expected.get(body)
          this.expected.delete(body)
          take?.(reply)
        },
        event: (connection, { type, path }) => this.hear(connection, `${type} ${path}`),
        closed: (connection) => this.end(connection),
      },
      first,
    )
  }

  run(recording: readonly RecordedStep[]): Difference | undefined {
    for (const client of this.clients) this.attach(client, client.number)
    const first = this.clients[0]?.line
    if (first !== undefined) this.send(first, parseRequest('create /', BASE), ignore)
    for (const client of this.clients) client.heard = []
    for (const [index, step] of recording.entries()) {
      this.ensemble.passTo(step.atMs)
      this.take(step)
      this.sync(step)
      const difference = this.compare(index, step)
      if (difference !== undefined) return difference
    }
    return undefined
  }

  private take(step: RecordedStep): void {
    if ('client' in step) {
      this.takeOf(this.clients[step.client] as Client, step)
    } else if ('fault' in step) this.suffer(step.fault)
  }

  private suffer(fault: Fault | 'none'): void {
    const { ensemble, leader } = this
    const apart = fault === 'follower is cut off' ? 0 : fault === 'leader is cut off' ? leader : -1
    this.fault = fault
    if (fault === 'leader is dead') this.killLeader()
    ensemble.isCut = (from, to) => from === apart || to === apart
    ensemble.deliver()
    for (const { line } of fault === 'none' ? [] : this.clients) {
      if (line !== undefined && isInTouch(fault, line.server)) {
        this.send(line, parseRequest(FUTILE, BASE), ignore)
      }
    }
  }

  private takeOf(client: Client, step: ClientStep): void {
    const { line } = client
    if ('asks' in step) {
      for (const text of step.asks) if (line !== undefined) this.ask(line, text)
    } else if (step.does === 'attach') this.attach(client, step.to ?? 0)
    else if (line === undefined) return
    else if (step.does === 'drop') this.leave(line)
    else if (step.does === 'close') {
      this.send(line, { op: 'close' }, ignore)
      client.session = 0
      client.watched = new Watched()
    } else if (step.does === 'move') {
      this.forget(client)
      this.attach(client, step.to ?? 0)
      if (step.late !== undefined) {
        let late: unknown = 'closed'
        const request = parseRequest(step.late, BASE)
        this.send(line, request, (reply) => (late = this.recorded.answerOf(request, reply) ?? late))
        client.heard.push(['late', late])
      }
      this.leave(line)
    }
  }

  private killLeader(): void {
    const { ensemble, leader } = this
    ensemble.loseMessages()
    ensemble.give(leader, { kind: 'crash' })
    for (const { line } of this.clients) {
      if (line?.server === leader) this.end(line.connection)
    }
    for (let other = 0; other < leader; other++) {
      ensemble.give(other, { kind: 'peer-closed', from: leader })
    }
  }

  private ask(line: Line, text: string): void {
    const request = parseRequest(text, BASE)
    line.client.watched.ask(request)
    this.send(line, request, (reply) => {
      const answer = this.recorded.answerOf(request, reply)
      if (answer !== undefined) this.hear(line.connection, answer)
    })
  }

  private send(line: Line, ask: Ask, take: Take): void {
    const body = { ...ask, xid: line.xid++ } as Body
    const hold = `client-${line.client.number}#1`
    const origin = { client: line.connection.client, hold, activity: 'acquiring' } as const
    this.expected.set(body, (reply) => {
      const { client } = line
      if (reply.ok && client.line === line && reply.value.zxid > client.lastZxid) {
        client.lastZxid = reply.value.zxid
      }
      take(reply)
    })
    this.ensemble.give(line.server, {
      kind: 'request',
      connection: line.connection,
      body,
      origin,
    })
  }

  /** Connects and begins a session, or resumes the last one. */
  private attach(client: Client, to: number): void {
    const { session, lastZxid } = client
    const { timeoutMs } = this
    const server = to % (this.leader + 1)
    const connection = { client: `client-${client.number}`, number: ++client.lines }
    const line: Line = { client, server, connection, xid: 0 }
    const watches = session === 0 ? undefined : client.watched.paths
    client.line = line
    this.lines.set(connection, line)
    let isAnswered = false
    const take: Take = (reply) => {
      if (client.line !== line) return
      isAnswered = true
      const attached = reply.ok ? (reply.value.value as Attached) : undefined
      client.heard.push(
        attached === undefined
          ? 'turned away'
          : attached.session === 0
            ? 'expired'
            : `attached ${attached.timeoutMs}`,
      )
      if (attached === undefined || attached.session === 0) this.forget(client)
      if (attached === undefined) return
      client.session = attached.session
      if (attached.session === 0) {
        client.watched = new Watched()
        client.lastZxid = 0
      } else this.recorded.noteSession(attached.session)
    }
    if (this.ensemble.isUp(server)) {
      this.send(line, { op: 'connect', session, timeoutMs, lastZxid, watches }, take)
    } else take(CONNECTION_RESET)
    if (isAnswered) return
    client.heard.push('no answer')
    this.leave(line)
  }

  /** All clients except a silent one bring their servers up to date. */
  private sync(step: RecordedStep): void {
    const silence = 'does' in step && step.does.endsWith('silence') ? step : undefined
    for (const [at, ms] of step.syncsMs.entries()) {
      this.ensemble.passTo(ms)
      const isLast = at === step.syncsMs.length - 1
      const isHeardAgain = isLast && silence?.does === 'silence'
      for (const { number, line } of this.clients) {
        if (line === undefined || !isInTouch(this.fault, line.server)) continue
        if (number !== silence?.client || isHeardAgain) this.send(line, { op: 'sync' }, ignore)
      }
    }
  }

  private compare(index: number, step: RecordedStep): Difference | undefined {
    for (const client of this.clients) {
      const real = step.heard[client.number] ?? []
      const asks = 'asks' in step && step.client === client.number ? [...step.asks] : []
      const heard = certain(step, client.heard)
      for (let at = 0; at < Math.max(real.length, heard.length); at++) {
        const model = this.recorded.translate(heard[at], real[at])
        const name =
          typeof real[at] === 'string' ? 'event' : (asks.shift()?.split(' ')[0] ?? 'event')
        const difference = compareAnswers(index, name, real[at], model)
        if (difference !== undefined) return difference
      }
      client.heard = []
    }
    return undefined
  }

  private hear(connection: Connection, item: unknown): void {
    const line = this.lines.get(connection)
    if (line === undefined || line.client.line !== line) return
    line.client.heard.push(item)
    line.client.watched.hear(item)
  }

  /** A server has ended a connection. */
  private end(connection: Connection): void {
    const line = this.lines.get(connection)
    if (line === undefined || line.client.line !== line) return
    line.client.heard.push('closed')
    this.forget(line.client)
  }

  private leave(line: Line): void {
    if (line.client.line === line) this.forget(line.client)
    this.ensemble.give(line.server, { kind: 'closed', connection: line.connection })
  }

  private forget(client: Client): void {
    client.line = undefined
    client.watched.disconnect()
  }
}

/**
 * Replays a recording on the model; returns the first difference. Requests of clients to several servers during a cut
 * reach the leader in any order: if the first order does not lead to the recorded answers, others are tried.
 */
export const replay = (
  size: number,
  recording: readonly RecordedStep[],
): Difference | undefined => {
  const timeoutMs = timeoutOf(recording)
  const difference = new Replay(size, timeoutMs).run(recording)
  if (difference === undefined || size === 1) return difference
  for (let first = 0; first < size; first++) {
    if (new Replay(size, timeoutMs, first).run(recording) === undefined) return undefined
  }
  return difference
}
