/** The simulated ensemble without a world: messages between its servers take no time, unless they are held back. */

import type { Reply } from '../../../../sim/kernel/index.ts'
import type { Connection, Outbox, RequestInput } from '../../../../sim/services/index.ts'
import type { Answer, Body, Peer, Push } from '../../../../sim/services/zookeeper/protocol.ts'
import type { ZooKeeperOptions, ZooKeeperState } from '../../../../sim/services/zookeeper/state.ts'
import { zookeeper } from '../../../../sim/services/zookeeper/zookeeper.ts'

interface Message {
  readonly from: number
  readonly to: number
  readonly body: Peer
}

/** Receives the messages to clients. */
export interface Ears {
  answer(request: RequestInput<Body>, reply: Reply<Answer>): void
  event(connection: Connection, event: Push): void
  closed(connection: Connection): void
}

export class ModelEnsemble {
  /** Whether messages from one server to another are held back. */
  isCut: (from: number, to: number) => boolean = () => false
  /** The server whose messages are delivered first, because real servers may read those of several in any order. */
  readonly first: number | undefined
  private nowMs = 0
  private readonly servers: ZooKeeperState[] = []
  private readonly messages: Message[] = []
  private readonly ears: Ears

  constructor(size: number, options: Partial<ZooKeeperOptions>, ears: Ears, first?: number) {
    this.ears = ears
    this.first = first
    const choice = { stream: () => ({ pick: () => 0 }) }
    const config = { size, options: { ...zookeeper.options, ...options }, choice }
    for (let index = 0; index < size; index++) {
      this.servers.push(zookeeper.create({ ...config, index }))
    }
  }

  /** Lets time pass until `ms`. */
  passTo(ms: number): void {
    for (;;) {
      const wakes = this.servers.map((server) => zookeeper.wakeAtMs(server))
      const wakeMs = Math.min(...wakes)
      if (wakeMs > ms) break
      this.nowMs = Math.max(this.nowMs, wakeMs)
      this.give(wakes.indexOf(wakeMs), { kind: 'tick' })
    }
    this.nowMs = Math.max(this.nowMs, ms)
  }

  /** Sends an input to a server, and all resulting messages to the others. */
  give(server: number, input: Parameters<typeof zookeeper.step>[1]): void {
    this.step(server, input)
    this.deliver()
  }

  /** Loses all messages that are held back. */
  loseMessages(): void {
    this.messages.length = 0
  }

  isUp(server: number): boolean {
    return this.servers[server]?.up === true
  }

  /** Delivers the messages that are not held back. */
  deliver(): void {
    for (;;) {
      const isFree = ({ from, to }: Message): boolean => !this.isCut(from, to)
      const preferred = this.messages.findIndex((each) => each.from === this.first && isFree(each))
      const at = preferred < 0 ? this.messages.findIndex(isFree) : preferred
      if (at < 0) return
      const [message] = this.messages.splice(at, 1) as [Message]
      const { from, to, body } = message
      if (this.isUp(to)) this.step(to, { kind: 'peer', from, body })
    }
  }

  private step(index: number, input: Parameters<typeof zookeeper.step>[1]): void {
    const { ears, messages } = this
    const out: Outbox = {
      reply: (request, reply) => ears.answer(request as RequestInput<Body>, reply as Reply<Answer>),
      push: (connection, _channel, body) => ears.event(connection, body as Push),
      peer: (to, body) => messages.push({ from: index, to, body: body as Peer }),
      close: (connection) => ears.closed(connection),
      changed: () => undefined,
      fact: () => undefined,
    }
    zookeeper.step(this.servers[index] as ZooKeeperState, input, this.nowMs, out)
  }
}
