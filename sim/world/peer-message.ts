/** Messages without a reply: what a server sends to a peer, or pushes to a client. */

import type { Target } from '../kernel/index.ts'
import type { ClientConnection } from './connection.ts'
import { mixBody, operationOf } from './digest.ts'
import type { Link } from './network.ts'
import type { World } from './world.ts'

const ARRIVE = 0
const BREAK = 1

/** One message to a peer. If the link loses it, it stays lost: replicated services send their changes again themselves. */
export class PeerMessage implements Target {
  protected readonly world: World
  protected readonly link: Link
  protected readonly body: unknown
  private readonly deliver: (body: unknown) => void
  private readonly recipientIncarnation: number
  /** Whether it is in the socket buffer of a paused process. */
  private isBuffered = false

  constructor(world: World, link: Link, deliver: (body: unknown) => void, body: unknown) {
    this.world = world
    this.link = link
    this.deliver = deliver
    this.body = body
    this.recipientIncarnation = link.to.incarnation
  }

  send(): void {
    const { link, world } = this
    const { nowMs } = world.kernel
    const action = link.disturbed ? link.applyRules(operationOf(this.body)) : undefined
    if (link.cut || action?.kind === 'lose') return
    if (link.holding) {
      link.keep(this, ARRIVE, undefined)
      return
    }
    const atMs =
      action?.kind === 'reorder'
        ? nowMs + action.byMs
        : link.arrivalMs(nowMs, action?.kind === 'delay' ? action.byMs : 0)
    world.kernel.at(atMs, this, ARRIVE, undefined)
    if (action?.kind !== 'duplicate') return
    const copy = new PeerMessage(world, link, this.deliver, this.body)
    world.kernel.at(atMs + action.byMs, copy, ARRIVE, undefined)
  }

  fire(_tag: number): void {
    const { link, world } = this
    const { to } = link
    if (!to.up || to.incarnation !== this.recipientIncarnation) return
    if (!this.isBuffered && !this.getsThrough()) return
    if (!to.running) {
      this.isBuffered = true
      to.defer(this, ARRIVE, undefined)
      return
    }
    world.kernel.hash.mixAt(world.kernel.nowMs, (to.id << 16) ^ link.from.id)
    mixBody(world.kernel.hash, this.body)
    this.deliver(this.body)
  }

  protected getsThrough(): boolean {
    return !this.link.cut
  }
}

/** A message that a server pushes to a client. It travels on a connection, in order with the replies. */
export class PushMessage extends PeerMessage {
  protected readonly connection: ClientConnection

  constructor(
    world: World,
    connection: ClientConnection,
    deliver: (body: unknown) => void,
    body: unknown,
  ) {
    super(world, connection.homeward, deliver, body)
    this.connection = connection
  }

  override send(): void {
    const { body, connection, link, world } = this
    const { connections, kernel } = world
    if (!connection.isDead) connection.keepalive?.carries(link)
    if (!link.disturbed && !connection.isTroubled) {
      kernel.at(link.arrivalMs(kernel.nowMs), this, ARRIVE, undefined)
      return
    }
    if (connection.isDead) return
    const passage = connections.pass(connection, link, operationOf(body), this, ARRIVE, undefined)
    kernel.at(passage.atMs, this, passage.fate === 'breaks' ? BREAK : ARRIVE, undefined)
  }

  override fire(tag: number): void {
    if (tag === BREAK) this.world.connections.breakOff(this.connection)
    else super.fire(tag)
  }

  protected override getsThrough(): boolean {
    const { connection, link, world } = this
    if (!link.cut && !connection.isTroubled) return true
    if (connection.isDead) return false
    return world.connections.arrive(connection, link, this, ARRIVE, undefined) === 'arrives'
  }
}

/** A message that still arrives after its server has closed the connection. */
export class LastMessage extends PushMessage {
  protected override getsThrough(): boolean {
    const { connection, link, world } = this
    const fate = world.connections.arrive(connection, link, this, ARRIVE, undefined)
    return fate === 'arrives'
  }
}

/** The end of a connection: its server has closed it, or the server's process has crashed. */
export class Ending extends LastMessage {
  constructor(world: World, connection: ClientConnection) {
    super(world, connection, () => connection.ended?.(), 'end')
  }

  /** The client also learns of the end if a fault breaks the connection: its open requests would otherwise wait for ever. */
  override fire(tag: number): void {
    if (tag === BREAK) super.fire(BREAK)
    super.fire(ARRIVE)
  }
}
