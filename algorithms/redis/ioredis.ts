/** A connection of ioredis with its default options: it reconnects by itself, and resends commands without an answer. */

import { receive, refused, sleep, spawn, post } from '#sim'
import type { Effect, Mailbox, Process, RedisClient, Reply } from '#sim'

/** The source, for models that use this connection. */
export const IOREDIS = 'redis/ioredis 6.2.0 lib/redis/event_handler.ts and RedisOptions.ts'

/** The defaults of `retryStrategy`, `maxRetriesPerRequest` and `connectTimeout`. */
const FIRST_RETRY_MS = 50
const LAST_RETRY_MS = 5_000
const RETRY_JITTER_MS = 199
const RETRIES_MAX = 20
const CONNECT_MS = 10_000

const REFUSED = 'connection refused'

/** Whether no answer came: the server or the network is down. */
const isUnanswered = (reply: Reply<unknown>): boolean =>
  !reply.ok && (reply.why === 'timeout' || reply.code === REFUSED)

/** Whether `commandTimeout` has passed: the connection stays open. */
const hasTimedOut = (reply: Reply<unknown>): boolean => !reply.ok && reply.code === 'timeout'

/** Whether the server has become a replica. */
const isReadOnly = (reply: Reply<unknown>): boolean =>
  !reply.ok && reply.code?.startsWith('READONLY') === true

/** What it needs of its client. */
interface User {
  jitterMs(maxMs: number): number
  readonly services: { readonly redis: { mailbox<Message>(): Mailbox<Message> } }
}

export class IoredisConnection {
  private readonly user: User
  private readonly find: () => RedisClient
  private readonly timeoutMs: number
  /** The server of the open connection. After a failover it stays the same until the connection ends. */
  private server: RedisClient
  private isOpen = true
  /** Commands that wait until the connection is open. */
  private waiting: Mailbox<boolean>[] = []

  /** `find` returns the server behind the host name. `timeoutMs` is `commandTimeout`; 0, the default, for none. */
  constructor(user: User, find: () => RedisClient, timeoutMs: number) {
    this.user = user
    this.find = find
    this.timeoutMs = timeoutMs === 0 ? Infinity : timeoutMs
    this.server = find()
  }

  /**
   * Sends a command. If the server is down it waits, for about 73 s. A command whose answer was lost is executed
   * twice.
   */
  *command<Value>(ask: (server: RedisClient) => Effect<Reply<Value>>): Process<Reply<Value>> {
    let reply: Reply<Value> = refused(REFUSED)
    for (;;) {
      if (!this.isOpen && !(yield* this.opened())) return reply
      reply = yield* ask(this.server.within(this.timeoutMs))
      // A server that becomes a replica closes its connections.
      const isClosed = isReadOnly(reply) && this.find() !== this.server
      if (!isClosed && (!isUnanswered(reply) || hasTimedOut(reply))) return reply
      if (this.isOpen) {
        this.isOpen = false
        yield* spawn('reconnect', this.reconnect())
      }
    }
  }

  private *opened(): Process<boolean> {
    const told = this.user.services.redis.mailbox<boolean>()
    this.waiting.push(told)
    return (yield* receive(told, this.timeoutMs)) ?? false
  }

  private *reconnect(): Process {
    for (let failed = 0; !this.isOpen; failed++) {
      if (failed > 0 && failed % (RETRIES_MAX + 1) === RETRIES_MAX) yield* this.tell(false)
      const delayMs = Math.min(FIRST_RETRY_MS * 2 ** failed, LAST_RETRY_MS)
      yield* sleep(delayMs + this.user.jitterMs(RETRY_JITTER_MS))
      this.server = this.find()
      this.isOpen = !isUnanswered(yield* this.server.within(CONNECT_MS).connectedReplicas())
    }
    yield* this.tell(true)
  }

  private *tell(isOpen: boolean): Process {
    for (const told of this.waiting.splice(0)) yield* post(told, isOpen)
  }
}
