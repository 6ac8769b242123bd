/** The client's end of a connection. The clients of services are built on it. */

import { Effect, Op } from '../kernel/index.ts'
import type { Mailbox, Reply } from '../kernel/index.ts'
import type { Port } from '../services/index.ts'
import type { ClientConnection } from './connection.ts'
import type { Node } from './node.ts'
import type { Server } from './server.ts'
import type { World } from './world.ts'

/** The default timeout of a call, in ms. */
const CALL_TIMEOUT_MS = 1_000

/** The kernel passes this to the world: the connection of an `Op.call`. */
class WorldPort implements Port {
  readonly server: string
  readonly connection: ClientConnection
  private readonly world: World

  constructor(world: World, connection: ClientConnection) {
    this.world = world
    this.connection = connection
    this.server = connection.server.node.name
  }

  call<Value>(body: unknown, timeoutMs = CALL_TIMEOUT_MS): Effect<Reply<Value>> {
    const effect = new Effect<Reply<Value>>(Op.call, timeoutMs, this, body)
    const line = this.world.config.lineNow?.()
    if (line === undefined) return effect
    this.world.lines.set(effect, line)
    const stack = this.world.config.linesNow?.()
    if (stack !== undefined) (this.world.stacks ??= new WeakMap()).set(effect, stack)
    return effect
  }

  connect(reopens = false): Port {
    const { connections } = this.world
    const { node, server } = this.connection
    return new WorldPort(this.world, connections.open(node, server, reopens))
  }

  disconnect(): Effect<void> {
    const { world, connection } = this
    return new Effect(
      Op.stop,
      0,
      { kill: () => world.connections.disconnect(connection) },
      undefined,
    )
  }

  channel<Message>(channel: string): Mailbox<Message> {
    const { connections, kernel } = this.world
    return connections.current(this.connection).channel(channel, kernel) as Mailbox<Message>
  }
}

/** A port on the default connection between a client and a server. */
export const makePort = (world: World, node: Node, server: Server): Port =>
  new WorldPort(world, world.connections.first(node, server))
