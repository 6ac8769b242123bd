/** The Consul model as a single server without a simulated network. The machine of its client is always reachable. */

import type { Reply } from '../../../../sim/kernel/index.ts'
import { consul } from '../../../../sim/services/consul/consul.ts'
import type { ConsulRequest, Read } from '../../../../sim/services/consul/requests.ts'
import type { Outbox } from '../../../../sim/services/index.ts'
import { errorOf, Sessions } from './names.ts'
import type { Answer, Request, Watch } from './steps.ts'

type Input = Parameters<typeof consul.step>[1]

/** A request, with its answer and the time of that once there is one. */
export interface Asked {
  answer?: Answer
  answeredMs?: number
}

const CLIENT = 'client-1'
const ORIGIN = { client: CLIENT, hold: `${CLIENT}#1`, activity: 'acquiring' } as const
/** Blocking reads get no random extra time. */
const LOWEST = { stream: () => ({ pick: () => 0 }) }

export class Model {
  private nowMs = 0
  private readonly server = consul.create({
    index: 0,
    size: 1,
    options: consul.options,
    choice: LOWEST,
    wallMs: () => 0,
  })
  private readonly sessions = new Sessions()
  private readonly asked = new Map<unknown, Asked>()
  private readonly expiredAtMs: number[] = []
  private isPinged = false

  private readonly out: Outbox = {
    reply: (request, reply) => {
      const answer = this.answerOf(request.body as ConsulRequest, reply)
      Object.assign(this.asked.get(request) ?? {}, { answer, answeredMs: this.nowMs })
    },
    ping: () => {
      this.isPinged = true
    },
    push: () => undefined,
    peer: () => undefined,
    close: () => undefined,
    changed: () => undefined,
    fact: () => undefined,
  }

  /** The times at which sessions and lock-delays have ended or will end. */
  get deadlines(): readonly number[] {
    const { timers, delays } = this.server.data
    return [...this.expiredAtMs, ...timers.values(), ...delays.values()]
  }

  /** Lets time pass, and wakes the server whenever it asks for it. */
  runUntil(untilMs: number): void {
    const { server } = this
    for (let dueMs = consul.wakeAtMs(server); dueMs <= untilMs; dueMs = consul.wakeAtMs(server)) {
      this.nowMs = Math.max(this.nowMs, dueMs)
      this.expiredAtMs.push(...[...server.data.timers.values()].filter((atMs) => atMs <= dueMs))
      this.take({ kind: 'tick' })
    }
    this.nowMs = Math.max(this.nowMs, untilMs)
  }

  ask(request: Request): Asked {
    return this.send(this.bodyOf(request))
  }

  watch({ key, mode, waitMs }: Omit<Watch, 'meanwhile'>, index: number): Asked {
    return this.send({ op: 'get', key, mode, index, waitMs })
  }

  private send(body: ConsulRequest): Asked {
    const asked: Asked = {}
    const connection = { client: CLIENT, number: 0 }
    const request = { kind: 'request', connection, body, origin: ORIGIN } as const
    this.asked.set(request, asked)
    this.take(request)
    return asked
  }

  private take(input: Input): void {
    consul.step(this.server, input, this.nowMs, this.out)
    if (!this.isPinged) return
    this.isPinged = false
    this.take({ kind: 'alive', client: CLIENT })
  }

  private bodyOf(request: Request): ConsulRequest {
    if (request.op === 'get') return { ...request, index: 0, waitMs: 0 }
    if ('session' in request) {
      return { ...request, session: this.sessions.idOf(request.session) }
    }
    if (request.op !== 'session-create') return request
    const { op, ttlMs, behaviour, lockDelayMs } = request
    return { op, options: { ttlMs, behaviour, lockDelayMs } }
  }

  private answerOf({ op }: ConsulRequest, reply: Reply<unknown>): Answer {
    if (!reply.ok) return errorOf(reply.code)
    if (op === 'session-create') return this.sessions.add(reply.value as string)
    if (op !== 'get') return reply.value as boolean
    const { index, pair } = reply.value as Read
    if (pair === undefined) return { index }
    return { index, pair: { ...pair, session: this.sessions.numberOf(pair.session) } }
  }
}
