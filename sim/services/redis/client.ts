/** The typed client of a group of Redis servers. */

import type { Effect } from '../../kernel/effect.ts'
import type { Mailbox } from '../../kernel/mailbox.ts'
import type { Reply } from '../../kernel/reply.ts'
import type { Port, StubEnvironment } from '../service.ts'
import type { Command } from './command.ts'
import { commands } from './commands.ts'
import type { Popped, RedisRequest } from './requests.ts'
import type { ScriptName } from './scripts.ts'

/** The default timeout of a call. */
const CALL_TIMEOUT_MS = 1000

type Method<Definition> =
  Definition extends Command<infer Args, infer _Request, infer Value>
    ? (...args: Args) => Effect<Reply<Value>>
    : never

/** A method for each command of the registry, with its doc comment. */
type CommandMethods = {
  readonly [Name in keyof typeof commands]: Method<(typeof commands)[Name]>
}

/** A connection to one server, or to the current primary at each call. */
export interface RedisClient extends CommandMethods {
  /**
   * `SET key value NX PX pxMs`: stores the value if the key does not exist; forever without `pxMs`.
   * @returns whether it was stored
   */
  setIfAbsent(key: string, value: string, pxMs?: number): Effect<Reply<boolean>>
  /**
   * A script that deletes the key if it holds this value.
   * @returns 1, or 0 if the key has another value or does not exist
   */
  deleteIfEquals(key: string, value: string): Effect<Reply<number>>
  /**
   * A script that sets the time to live if the key holds this value.
   * @returns 1, or 0 if the key has another value or does not exist
   */
  expireIfEquals(key: string, value: string, pxMs: number): Effect<Reply<number>>
  /**
   * `EVAL text`: runs a Lua script.
   * @returns its result, converted as in Redis: a number loses its fraction, nil and false are null, true is 1, a list ends at its first nil
   */
  eval<Value = unknown>(
    text: string,
    keys: readonly string[],
    args: readonly (string | number)[],
  ): Effect<Reply<Value>>
  /**
   * `EVALSHA sha`: runs a script that `scriptLoad` or `eval` has sent to this server. After a restart it is refused with `NOSCRIPT …`.
   * @returns the same as `eval`
   */
  evalsha<Value = unknown>(
    sha: string,
    keys: readonly string[],
    args: readonly (string | number)[],
  ): Effect<Reply<Value>>
  /**
   * Runs a script that locksim implements in TypeScript, which is faster than Lua.
   * @returns its result, in most cases 1 or 0
   */
  evaluate<Value = number>(
    script: ScriptName,
    keys: readonly string[],
    args: readonly string[],
  ): Effect<Reply<Value>>
  /**
   * `WATCH key …`: the next `exec` of this connection does nothing if one of these keys was written in the meantime.
   * @returns `OK`
   */
  watch(...keys: readonly string[]): Effect<Reply<'OK'>>
  /**
   * `UNWATCH`: forgets the keys of `watch`.
   * @returns `OK`
   */
  unwatch(): Effect<Reply<'OK'>>
  /**
   * `MULTI`: begins a transaction. Until `exec` or `discard`, each command on this connection returns `QUEUED`.
   * @returns `OK`
   */
  multi(): Effect<Reply<'OK'>>
  /**
   * `EXEC`: runs the queued commands in one step.
   * @returns the reply of each command, or null if a watched key was written
   */
  exec(): Effect<Reply<readonly Reply<unknown>[] | null>>
  /**
   * `DISCARD`: drops the queued commands.
   * @returns `OK`
   */
  discard(): Effect<Reply<'OK'>>
  /**
   * `BLPOP key … timeoutMs`: removes the first element of the first list that has one. Waits for it, forever if `timeoutMs` is 0.
   * @returns the key and the element, or null after `timeoutMs`
   */
  blpop(keys: readonly string[], timeoutMs: number): Effect<Reply<Popped | null>>
  /**
   * `SUBSCRIBE channel`: from now on, published messages arrive in `messages(channel)`. Each client has a connection of its own for its
   * subscriptions. They end when it breaks: subscribe again, or poll as well.
   * @returns the channel
   */
  subscribe(channel: string): Effect<Reply<string>>
  /**
   * `UNSUBSCRIBE channel`: ends a subscription.
   * @returns the channel
   */
  unsubscribe(channel: string): Effect<Reply<string>>
  /**
   * The mailbox of a subscription: `yield* receive(primary.messages(channel), timeoutMs)` waits for the next message.
   * @returns the mailbox
   */
  messages(channel: string): Mailbox<string>
  /**
   * `WAIT replicas timeoutMs`: waits until this many replicas have the writes of this connection.
   * @returns how many have them, perhaps fewer
   */
  wait(replicas: number, timeoutMs: number): Effect<Reply<number>>
  /**
   * `INFO replication`: counts the replicas that are connected to the master.
   * @returns their number
   */
  connectedReplicas(): Effect<Reply<number>>
  /**
   * The same connection with another timeout than 1 s: `yield* primary.within(200).get(key)`.
   * @returns the client
   */
  within(timeoutMs: number): RedisClient
  /**
   * A second connection, such as `duplicate()` of ioredis: for a transaction, or a command that blocks. It is opened by its first command.
   * @returns its client
   */
  connect(): RedisClient
  /** Closes the connection for good. */
  disconnect(): Effect<void>
}

/** The clients of a group. */
export interface RedisClients {
  /** The current primary, as this client knows it. After a failover, this is the new one. */
  readonly primary: RedisClient
  /** A client for each server, in order. */
  readonly servers: readonly RedisClient[]
  /**
   * A mailbox for messages between the processes of this client, see `post` and `receive`.
   * @returns the mailbox
   */
  mailbox<Message>(): Mailbox<Message>
}

/** The connection to each server for subscriptions: no other commands are possible on it. */
interface Subscribers {
  ports?: ReadonlyMap<string, Port>
}

/** One client. It is a class because a run creates dozens, and each would otherwise have thirty closures of its own. */
class Stub implements Omit<RedisClient, keyof CommandMethods> {
  private readonly port: () => Port
  private readonly timeoutMs: number
  private readonly subscribers: Subscribers

  constructor(port: () => Port, timeoutMs: number, subscribers: Subscribers) {
    this.port = port
    this.timeoutMs = timeoutMs
    this.subscribers = subscribers
  }

  setIfAbsent(key: string, value: string, pxMs?: number): Effect<Reply<boolean>> {
    return this.call(
      pxMs === undefined
        ? { op: 'set', key, value, condition: 'NX', asBoolean: true }
        : { op: 'set', key, value, condition: 'NX', pxMs, asBoolean: true },
    )
  }

  blpop(keys: readonly string[], waitMs: number): Effect<Reply<Popped | null>> {
    return this.blockingCall({ op: 'blpop', keys, timeoutMs: waitMs }, waitMs)
  }

  subscribe(channel: string): Effect<Reply<string>> {
    // The mailbox must exist before the first message arrives.
    const port = this.subscriber()
    port.channel<string>(channel)
    return port.call({ op: 'subscribe', channel }, this.timeoutMs)
  }

  unsubscribe(channel: string): Effect<Reply<string>> {
    return this.subscriber().call({ op: 'unsubscribe', channel }, this.timeoutMs)
  }

  messages(channel: string): Mailbox<string> {
    return this.subscriber().channel(channel)
  }

  private subscriber(): Port {
    const port = this.port()
    const { subscribers } = this
    let own = subscribers.ports?.get(port.server)
    if (own === undefined) {
      own = port.connect(true)
      subscribers.ports = new Map(subscribers.ports).set(port.server, own)
    }
    return own
  }

  evaluate<Value = number>(
    script: ScriptName,
    keys: readonly string[],
    args: readonly string[],
  ): Effect<Reply<Value>> {
    return this.call({ op: 'eval', script, keys, args })
  }

  eval<Value>(
    text: string,
    keys: readonly string[],
    args: readonly (string | number)[],
  ): Effect<Reply<Value>> {
    return this.call({ op: 'eval', text, keys, args: args.map(String) })
  }

  evalsha<Value>(
    sha: string,
    keys: readonly string[],
    args: readonly (string | number)[],
  ): Effect<Reply<Value>> {
    return this.call({ op: 'evalsha', sha, keys, args: args.map(String) })
  }

  watch(...keys: readonly string[]): Effect<Reply<'OK'>> {
    return this.call({ op: 'watch', keys })
  }

  unwatch(): Effect<Reply<'OK'>> {
    return this.call({ op: 'unwatch' })
  }

  multi(): Effect<Reply<'OK'>> {
    return this.call({ op: 'multi' })
  }

  exec(): Effect<Reply<readonly Reply<unknown>[] | null>> {
    return this.call({ op: 'exec' })
  }

  discard(): Effect<Reply<'OK'>> {
    return this.call({ op: 'discard' })
  }

  deleteIfEquals(key: string, value: string): Effect<Reply<number>> {
    return this.call({ op: 'eval', script: 'compare-and-delete', keys: [key], args: [value] })
  }

  expireIfEquals(key: string, value: string, pxMs: number): Effect<Reply<number>> {
    const args = [value, `${pxMs}`]
    return this.call({ op: 'eval', script: 'compare-and-expire', keys: [key], args })
  }

  connectedReplicas(): Effect<Reply<number>> {
    return this.call({ op: 'info-replication' })
  }

  wait(replicas: number, waitMs: number): Effect<Reply<number>> {
    return this.blockingCall({ op: 'wait', replicas, timeoutMs: waitMs }, waitMs)
  }

  within(otherMs: number): RedisClient {
    return clientOf(this.port, otherMs, this.subscribers)
  }

  connect(): RedisClient {
    return connectAgain(this.port, this.timeoutMs)
  }

  disconnect(): Effect<void> {
    return this.port().disconnect()
  }

  call<Value>(body: RedisRequest): Effect<Reply<Value>> {
    return this.port().call<Value>(body, this.timeoutMs)
  }

  /** A blocking command has its own timeout; that of the call must be longer. */
  private blockingCall<Value>(body: RedisRequest, waitMs: number): Effect<Reply<Value>> {
    return this.port().call<Value>(body, waitMs === 0 ? Infinity : waitMs + this.timeoutMs)
  }
}

for (const [name, { ask }] of Object.entries(commands)) {
  Object.defineProperty(Stub.prototype, name, {
    value(this: Stub, ...args: never) {
      return this.call((ask as (...args: never) => RedisRequest)(...args))
    },
  })
}

/** A client, with the methods that were added to its prototype above. */
const clientOf = (
  port: () => Port,
  timeoutMs: number,
  subscribers: Subscribers = {},
): RedisClient => new Stub(port, timeoutMs, subscribers) as Stub & CommandMethods

/** A connection to each server, opened at its first call. */
const connectAgain = (port: () => Port, timeoutMs: number): RedisClient => {
  const opened = new Map<string, Port>()
  const own = (): Port => {
    const existing = port()
    let fresh = opened.get(existing.server)
    if (fresh === undefined) {
      fresh = existing.connect(true)
      opened.set(existing.server, fresh)
    }
    return fresh
  }
  return clientOf(own, timeoutMs)
}

/** Makes the clients of a group. */
export const redisClients = (
  ports: readonly Port[],
  environment: StubEnvironment,
): RedisClients => ({
  servers: ports.map((port) => clientOf(() => port, CALL_TIMEOUT_MS)),
  primary: clientOf(() => {
    const port = ports[environment.leader()] ?? ports[0]
    if (port === undefined) throw new Error('a redis client needs at least one server')
    return port
  }, CALL_TIMEOUT_MS),
  mailbox: () => environment.mailbox(),
})
