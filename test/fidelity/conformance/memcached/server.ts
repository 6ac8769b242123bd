/** Real memcached servers with a clock that the test sets: one with much memory, and a small one. */

import type { ChildProcess } from 'node:child_process'
import { ServerClock } from '../clock.ts'
import type { RealServer } from '../comparison.ts'
import { endProgram, freePort, startProgram, until } from '../servers.ts'
import { Connection } from './connection.ts'
import { CLIENTS } from './steps.ts'
import type { Request, Step } from './steps.ts'

export type RecordedStep = Step & { readonly answer?: unknown }

const SECOND_MS = 1_000
/** No item was ever given this "cas unique". */
const NEVER_GIVEN = 999_999_999

/** The last two "cas unique" that each client got for each key. */
export class Seen {
  private readonly known = new Map<string, readonly number[]>()

  note(client: number, key: string, unique: number): void {
    const name = `${client} ${key}`
    this.known.set(name, [unique, ...(this.known.get(name) ?? [])])
  }

  of(client: number, { key, seen }: Request): number {
    const [last, before] = this.known.get(`${client} ${key}`) ?? []
    return (seen === 'last' ? last : seen === 'before' ? before : undefined) ?? NEVER_GIVEN
  }
}

/** One server with its clock, and a connection for each client. */
class Server {
  private readonly clock: ServerClock
  private readonly port: number
  private readonly program: ChildProcess
  private readonly clients: readonly Connection[]
  /** The length to which values are padded, so that few of them fit into the cache. */
  private readonly valueLength: number
  private sequences = 0
  private stores = 0
  private wasRead = false

  private constructor(
    clock: ServerClock,
    port: number,
    program: ChildProcess,
    clients: readonly Connection[],
    valueLength: number,
  ) {
    this.clock = clock
    this.port = port
    this.program = program
    this.clients = clients
    this.valueLength = valueLength
  }

  static async start(valueLength: number, options: readonly string[]): Promise<Server> {
    const clock = new ServerClock()
    const port = await freePort()
    const address = ['-u', 'nobody', '-l', '127.0.0.1', '-p', String(port), '-t', '1']
    const program = startProgram('memcached', [...address, ...options], { env: clock.environment })
    const clients = await until(() =>
      Promise.all(Array.from({ length: CLIENTS }, () => Connection.open(port))),
    )
    return new Server(clock, port, program, clients, valueLength)
  }

  /** The server checks its timer when a client connects. The first client may be served before that, the second is not. */
  private async wake(): Promise<void> {
    for (let visit = 0; visit < 2; visit++) {
      const visitor = await Connection.open(this.port)
      await visitor.ask('version')
      visitor.close()
    }
  }

  async pass(ms: number): Promise<void> {
    const { clock } = this
    const untilMs = clock.ms + ms
    for (let nextMs = clock.ms; ;) {
      nextMs = (Math.floor(nextMs / SECOND_MS) + 1) * SECOND_MS
      if (nextMs > untilMs) break
      clock.set(nextMs)
      await this.wake()
    }
    clock.set(untilMs)
  }

  /** Keys remain after their sequence, so each sequence has its own. All have the same length, because it matters for evictions. */
  private keyOf(key: string): string {
    return `${this.sequences}-${key}`.padEnd(20, '-')
  }

  private async ask(client: number, request: Request, unique: number) {
    const { clients, valueLength } = this
    const connection = clients[client] as Connection
    return connection.request({ ...request, key: this.keyOf(request.key) }, unique, valueLength)
  }

  /** Waits until the thread that moves items between the queues has done so a few times. */
  private async settle(): Promise<void> {
    const [connection] = this.clients as readonly [Connection]
    const rounds = async () => Number(/juggles (\d+)/.exec(await connection.ask('stats'))?.[1])
    const first = await rounds()
    while ((await rounds()) < first + 6);
  }

  private async storeOthers(count: number): Promise<void> {
    for (let store = 0; store < count; store++) {
      const key = `others-${++this.stores}`
      await this.ask(0, { op: 'set', key, value: '', exptimeSeconds: 0 }, 0)
      // While nothing was read, items stay in the order in which they were stored.
      if (this.wasRead) await this.settle()
    }
    await this.settle()
  }

  /** Fills the cache with other items, and returns their number. */
  private async fill(): Promise<number> {
    const [connection] = this.clients as readonly [Connection]
    const evictions = async () => Number(/evictions (\d+)/.exec(await connection.ask('stats'))?.[1])
    const first = await evictions()
    while ((await evictions()) === first) await this.storeOthers(1)
    const room = Number(/curr_items (\d+)/.exec(await connection.ask('stats'))?.[1])
    await this.storeOthers(room)
    return room
  }

  async play(sequence: readonly Step[]): Promise<readonly RecordedStep[]> {
    this.sequences++
    this.wasRead = false
    // Each sequence begins with a whole second.
    await this.pass(SECOND_MS - (this.clock.ms % SECOND_MS))
    const seen = new Seen()
    const recording: RecordedStep[] = []
    const isSmall = this.valueLength > 0
    for (const step of sequence) {
      if ('isFull' in step) recording.push({ isFull: true, room: await this.fill() })
      else if ('others' in step) {
        await this.storeOthers(step.others)
        recording.push(step)
      } else if ('passMs' in step) {
        await this.pass(step.passMs)
        if (isSmall) await this.settle()
        recording.push(step)
      } else {
        const { client, request } = step
        const { answer, unique } = await this.ask(client, request, seen.of(client, request))
        if (request.op === 'get' || request.op === 'gets') this.wasRead = true
        if (unique !== undefined) seen.note(client, request.key, unique)
        if (isSmall) await this.settle()
        recording.push({ ...step, answer })
      }
    }
    // Items that were read stay in the cache for long.
    if (isSmall) for (const key of ['a', 'b']) await this.ask(0, { op: 'delete', key }, 0)
    return recording
  }

  async end(): Promise<void> {
    for (const client of this.clients) client.close()
    await endProgram(this.program)
  }
}

/** Starts memcached like Debian's package, and a second one with the minimum of memory. */
export const start = async (): Promise<RealServer<readonly Step[], readonly RecordedStep[]>> => {
  const large = await Server.start(0, [])
  const small = await Server.start(90_000, ['-m', '2', '-f', '4'])
  return {
    play: async (sequence) =>
      (sequence[0] !== undefined && 'isFull' in sequence[0] ? small : large).play(sequence),
    async end() {
      await large.end()
      await small.end()
    },
  }
}
