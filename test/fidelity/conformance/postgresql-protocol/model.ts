/** The simulated PostgreSQL with two `pg` clients, without a network. With callbacks, `pg` needs no event loop. */

import { EventEmitter } from 'node:events'
import type { Duplex } from 'node:stream'
import { SimulationError } from '../../../../sim/kernel/errors.ts'
import type { Reply } from '../../../../sim/kernel/reply.ts'
import type { Connection, Outbox } from '../../../../sim/services/service.ts'
import { sql } from '../../../../sim/services/sql/sql.ts'
import { cancelRequest, hasEnded, Witness } from './client.ts'
import { AFTER_WAIT_MS, DEADLOCK_TIMEOUT_MS, REFUSALS } from './steps.ts'
import type { Heard, Sequence, Step } from './steps.ts'

const PORT = 5432
const EPOCH_MS = 1_800_000_000_000
/** Longer than every timer that a step waits for. */
const PATIENCE_MS = 10_000

type Input = Parameters<typeof sql.step>[1]

/** What `pg` uses of a socket. */
class Socket extends EventEmitter {
  readonly writable = true
  readonly mailboxes = new Map<string, (letter: unknown) => void>()
  write: (bytes: Buffer) => unknown = () => undefined
  setNoDelay(): void {}
  connect(): void {}
  destroy(): void {}
}

export class Model {
  private nowMs = 0
  private error: string | undefined
  private readonly state
  private readonly sockets = new Map<Connection, Socket>()
  private readonly answers = new Map<unknown, (reply: Reply<unknown>) => void>()
  /** What is on its way in either direction. Neither side is called while it runs. */
  private readonly pending: (() => void)[] = []
  private readonly both: readonly [Witness, Witness]
  private readonly out: Outbox = {
    reply: (request, reply) => this.pending.push(() => this.answers.get(request)?.(reply)),
    push: (connection, channel, letter) =>
      this.pending.push(() => this.sockets.get(connection)?.mailboxes.get(channel)?.(letter)),
    close: (connection) => this.pending.push(() => this.hangUp(connection)),
    peer: () => undefined,
    changed: () => undefined,
    fact: () => undefined,
  }

  constructor(startup?: Sequence['startup']) {
    this.state = sql.create({
      index: 0,
      size: 1,
      options: { ...sql.options, epochMs: EPOCH_MS, deadlockTimeoutMs: DEADLOCK_TIMEOUT_MS },
      choice: { stream: () => ({ pick: () => 0 }) },
      wallMs: () => this.nowMs,
      refuses: (error) => error === this.error,
    })
    const witness = (): Witness => {
      const socket = this.open()
      const made = new Witness({ ...startup, stream: () => socket as unknown as Duplex })
      socket.emit('connect')
      return made
    }
    this.both = [witness(), witness()]
    this.pass(1)
  }

  take(step: Step): Heard {
    const { both } = this
    const [own, other] = step.client === 0 ? both : [both[1], both[0]]
    this.error = 'refused' in step ? REFUSALS[step.refused] : undefined
    if ('cancels' in step) this.open().write(cancelRequest(own))
    else own.send(step, other)
    this.pass(1)
    if (hasEnded(step, own, other) === false) this.pass(PATIENCE_MS)
    else if (own.isBusy) this.pass(AFTER_WAIT_MS)
    return both.map((each) => each.report())
  }

  private open(): Socket {
    const { pending, sockets } = this
    const socket = new Socket()
    const client = String(sockets.size)
    const connection = { client, number: 1 }
    const origin = { client, hold: `${client}#1`, activity: 'acquiring' } as const
    sockets.set(connection, socket)
    if (sql.wire === undefined) throw new Error('PostgreSQL has no protocol')
    const take = sql.wire(PORT).open({
      memory: new Map(),
      ask: (body, done) => {
        const request = { kind: 'request', connection, origin, body } as Input
        this.answers.set(request, done)
        pending.push(() => this.feed(request))
      },
      say: (bytes) => pending.push(() => socket.emit('data', Buffer.from(bytes, 'latin1'))),
      hear: (channel, heard) => socket.mailboxes.set(channel, heard),
      hangUp: () => pending.push(() => this.hangUp(connection)),
      giveUp: (why) => {
        throw new SimulationError(why)
      },
    })
    socket.write = (bytes) => pending.push(() => take(bytes.toString('latin1')))
    return socket
  }

  /** After what the server has said before. */
  private hangUp(connection: Connection): void {
    this.pending.push(() => {
      const socket = this.sockets.get(connection)
      socket?.emit('close')
      socket?.removeAllListeners()
      this.feed({ kind: 'closed', connection })
    })
  }

  private feed(input: Input): void {
    sql.step(this.state, input, this.nowMs, this.out)
  }

  private pass(ms: number): void {
    const endMs = this.nowMs + ms
    for (;;) {
      while (this.pending.length > 0) this.pending.shift()?.()
      const wakeMs = sql.wakeAtMs?.(this.state) ?? Infinity
      this.nowMs = Math.max(this.nowMs, Math.min(wakeMs, endMs))
      if (wakeMs > endMs) return
      this.feed({ kind: 'tick' })
    }
  }
}
