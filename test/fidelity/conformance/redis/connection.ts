/** A client's connection to a real server, with its pending requests and their deadlines. */

import type { RedisRequest } from '../../../../sim/services/redis/requests.ts'
import type { Resp } from './resp.ts'
import type { Said } from './steps.ts'
import { answerOf, answersOf, commandOf, withoutChance } from './wire.ts'

/** One client's connection to one server. */
export class Connection {
  readonly client: number
  readonly server: number
  private readonly resp: Resp
  /** Requests without an answer. */
  private readonly asked: RedisRequest[] = []
  /** The commands of the transaction so far. */
  private readonly queued: RedisRequest[] = []
  /** The time since when the first of them is served. */
  private servedSinceMs = 0
  isSubscribed = false
  /** Whether it has begun something that must not affect the next sequence. */
  isInTransaction = false

  constructor(client: number, server: number, resp: Resp) {
    this.client = client
    this.server = server
    this.resp = resp
  }

  get isWaiting(): boolean {
    return this.asked.length > 0
  }

  async ask(request: RedisRequest, nowMs: number): Promise<void> {
    if (request.op === 'subscribe') this.isSubscribed = true
    if (request.op === 'multi' || request.op === 'watch') this.isInTransaction = true
    if (!this.isWaiting) this.servedSinceMs = nowMs
    this.asked.push(request)
    this.resp.send(...commandOf(request))
    const mayBlock = this.asked.some(({ op }) => op === 'blpop' || op === 'wait')
    if (!mayBlock) await this.resp.next()
  }

  async greet(): Promise<void> {
    await this.resp.ask('PING')
  }

  /** The deadline of a blocked request. */
  deadlineMs(): number {
    const [first] = this.asked
    const isBlocking = first?.op === 'blpop' || first?.op === 'wait'
    return isBlocking && first.timeoutMs > 0 ? this.servedSinceMs + first.timeoutMs : Infinity
  }

  /** The data received since the last call. */
  take(nowMs: number): Said[] {
    const heard = this.resp.heard.splice(0).map((each) => {
      if (!('answer' in each)) return each
      this.servedSinceMs = nowMs
      const request = this.asked.shift()
      if (request === undefined) return each
      if (request.op === 'exec') return { answer: answersOf(this.queued.splice(0), each.answer) }
      if (request.op === 'discard') this.queued.length = 0
      if (each.answer === 'QUEUED') this.queued.push(request)
      return { answer: withoutChance(request, answerOf(request, each.answer)) }
    })
    return this.resp.isOpen ? heard : [...heard, { closed: true }]
  }

  async close(): Promise<void> {
    await this.resp.close()
  }
}
