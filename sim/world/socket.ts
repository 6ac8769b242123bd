/** Byte streams that a client's own code opens. Each behaves like one TCP connection. */

import { CONNECTION_RESET, Effect, ok, Op, refused, TIMEOUT } from '../kernel/index.ts'
import type { Mailbox, Origin, Reply, Target, Waiter } from '../kernel/index.ts'
import type { Socket } from '../services/index.ts'
import { Call } from './call.ts'
import type { ClientConnection } from './connection.ts'
import { Keepalive } from './keepalive.ts'
import type { Link } from './network.ts'
import type { World } from './world.ts'

const SYN = 0
const ANSWER = 1

const OPEN = ok(undefined)
const REFUSED = refused('connection refused')

/** The handshake that opens a connection. The kernels do it, so it works even if the processes are paused. */
class Dial implements Target {
  private readonly world: World
  private readonly connection: ClientConnection
  private readonly waiter: Waiter
  private readonly incarnation: number

  constructor(world: World, connection: ClientConnection, waiter: Waiter) {
    this.world = world
    this.connection = connection
    this.waiter = waiter
    this.incarnation = connection.node.incarnation
  }

  send(): void {
    this.travel(this.connection.outward, SYN, undefined)
  }

  fire(tag: number, payload: unknown): void {
    const { connection, world } = this
    if (connection.isLeft) return
    if (connection.isTimedOut) {
      this.end(TIMEOUT)
      return
    }
    const link = tag === SYN ? connection.outward : connection.homeward
    if (world.connections.arrive(connection, link, this, tag, payload) !== 'arrives') return
    if (tag === ANSWER) {
      this.end(payload as Reply<undefined>)
      return
    }
    const { node } = connection.server
    if (node.up) {
      connection.isEstablished = true
      connection.serverIncarnation = node.incarnation
      connection.updateTrouble()
    }
    this.travel(connection.homeward, ANSWER, node.up ? OPEN : REFUSED)
  }

  private travel(link: Link, tag: number, payload: unknown): void {
    const { connection, world } = this
    const { atMs, fate } = world.connections.pass(connection, link, 'connect', this, tag, payload)
    if (fate === 'breaks') {
      world.connections.breakOff(connection)
      world.kernel.at(atMs, this, ANSWER, CONNECTION_RESET)
    } else if (fate === 'arrives') world.kernel.at(atMs, this, tag, payload)
  }

  private end(reply: Reply<undefined>): void {
    const { node } = this.connection
    if (!node.up || node.incarnation !== this.incarnation) return
    if (!node.running) {
      node.defer({ fire: () => this.end(reply) }, ANSWER, undefined)
      return
    }
    this.waiter.fire(0, reply)
  }
}

/** A connection that is never reopened automatically. */
export class WorldSocket implements Socket {
  readonly server: string
  private readonly world: World
  private readonly connection: ClientConnection

  constructor(world: World, connection: ClientConnection) {
    this.world = world
    this.connection = connection
    this.server = connection.server.node.name
  }

  open(waiter: Waiter): Effect<void> {
    return new Effect(Op.act, 0, new Dial(this.world, this.connection, waiter), undefined)
  }

  send(body: unknown, origin: Origin, waiter: Waiter, source?: string): Effect<void> {
    const call = new Call(this.world, this.connection, body, origin, waiter, 0, Infinity, source)
    return new Effect(Op.act, 0, call, undefined)
  }

  close(): Effect<void> {
    const { connection, world } = this
    return new Effect(
      Op.act,
      0,
      { send: () => world.connections.disconnect(connection) },
      undefined,
    )
  }

  keepAlive(isOn: boolean, idleSeconds: number, failed: Waiter): void {
    const { connection, world } = this
    connection.keepalive ??= new Keepalive(world, connection, failed)
    connection.keepalive.set(isOn, idleSeconds)
  }

  channel<Message>(channel: string): Mailbox<Message> {
    return this.connection.channel(channel, this.world.kernel) as Mailbox<Message>
  }
}
