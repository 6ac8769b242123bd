/** The simulated Redis server with clients that send bytes, without a network. */

import { SimulationError } from '../../../../sim/kernel/errors.ts'
import type { Reply } from '../../../../sim/kernel/reply.ts'
import type { Line } from '../../../../sim/services/machine.ts'
import { redis } from '../../../../sim/services/redis/redis.ts'
import type { RedisRequest } from '../../../../sim/services/redis/requests.ts'
import type { Connection, Outbox, RequestInput } from '../../../../sim/services/service.ts'
import { textOf, withoutIdentity } from './steps.ts'
import type { Heard, Step } from './steps.ts'

const PORT = 6379
/** A real server counts whole ms only; see the replay of `redis`. */
const EARLIER_MS = 1 / 4096

type Request = RequestInput<RedisRequest>

/** One client's connection to the model. */
class Client {
  readonly connection: Connection
  heard = ''
  isClosed = false
  private readonly take: (bytes: string) => void
  private readonly answers = new Map<unknown, (reply: Reply<unknown>) => void>()
  private readonly mailboxes = new Map<string, (letter: unknown) => void>()

  constructor(client: number, number: number, feed: (request: Request) => void) {
    this.connection = { client: `${client}`, number }
    const origin = { client: `${client}`, hold: `${client}#1`, activity: 'acquiring' } as const
    const line: Line = {
      memory: new Map(),
      ask: (body, done) => {
        const { connection } = this
        const request = { kind: 'request', connection, origin, body: body as RedisRequest } as const
        this.answers.set(request, done)
        feed(request)
      },
      say: (bytes) => {
        this.heard += bytes
      },
      hear: (channel, heard) => this.mailboxes.set(channel, heard),
      hangUp: () => {
        this.isClosed = true
      },
      giveUp: (why) => {
        throw new SimulationError(why)
      },
    }
    const { wire } = redis
    if (wire === undefined) throw new Error('Redis has no protocol')
    this.take = wire(PORT).open(line)
  }

  send(text: string): void {
    this.take(text)
  }

  answer(request: unknown, reply: Reply<unknown>): void {
    this.answers.get(request)?.(reply)
  }

  push(channel: string, letter: unknown): void {
    this.mailboxes.get(channel)?.(letter)
  }
}

/** The simulated server with its clients. Its clock begins at 0, as in a run. */
export class Model {
  private ms = 0
  private inputs = 0
  private error: string | null = null
  private readonly options
  private readonly state
  private readonly clients = new Map<number, Client>()
  private readonly out: Outbox

  constructor(epochMs = 0) {
    this.options = { ...redis.options, epochMs }
    this.state = redis.create({
      index: 0,
      size: 1,
      options: this.options,
      refuses: (error) => error === this.error,
      choice: { stream: () => ({ pick: () => 0 }) },
    })
    const of = ({ client }: Connection): Client | undefined => this.clients.get(Number(client))
    this.out = {
      reply: (request, reply) => of(request.connection)?.answer(request, reply),
      push: (connection, channel, letter) => of(connection)?.push(channel, letter),
      peer: () => undefined,
      close: () => undefined,
      changed: () => undefined,
      fact: () => undefined,
    }
  }

  take(step: Step): readonly Heard[] {
    if ('passMs' in step) this.pass(step.passMs)
    else if ('refuses' in step) this.error = step.refuses
    else if ('evicts' in step) {
      this.options.eviction = step.evicts
      if (redis.fillMemory?.(this.state) === true) this.feed({ kind: 'tick' })
    } else this.clientOf(step.client).send(textOf(step))
    return [...this.clients].flatMap(([client, { connection, heard, isClosed }]) => {
      if (heard === '' && !isClosed) return []
      if (isClosed) {
        this.clients.delete(client)
        this.feed({ kind: 'closed', connection })
      } else (this.clients.get(client) as Client).heard = ''
      return [{ client, text: withoutIdentity(heard), ...(isClosed ? { isClosed } : {}) }]
    })
  }

  private clientOf(client: number): Client {
    const known = this.clients.get(client)
    if (known !== undefined) return known
    const fresh = new Client(client, this.inputs, (request) => this.feed(request))
    this.clients.set(client, fresh)
    return fresh
  }

  private feed(input: Parameters<typeof redis.step>[1]): void {
    redis.step(this.state, input, this.ms + 1 - ++this.inputs * EARLIER_MS, this.out)
  }

  /** The clock jumps, as that of the real server does. So a command behind one that times out runs at the end of the step. */
  private pass(ms: number): void {
    this.ms += ms
    if (Math.ceil(redis.wakeAtMs(this.state)) <= this.ms) this.feed({ kind: 'tick' })
  }
}
