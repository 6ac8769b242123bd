/** TCP keepalive at the client's end of a byte stream, as Linux does it for Node. */

import { CONNECTION_RESET, TIMEOUT } from '../kernel/index.ts'
import type { Reply, Target, Waiter } from '../kernel/index.ts'
import type { ClientConnection } from './connection.ts'
import type { Link } from './network.ts'
import type { World } from './world.ts'

/** When a kernel sends probes, and after how many unanswered ones it gives up. */
interface Probing {
  readonly idleMs: number
  readonly intervalMs: number
  readonly count: number
}

/** The defaults of Linux: tcp_keepalive_time, tcp_keepalive_intvl and tcp_keepalive_probes in tcp(7). */
const OF_SYSTEM: Probing = { idleMs: 7_200_000, intervalMs: 75_000, count: 9 }
/** What libuv 1.46 (Node 20) sets after the idle time. It sets neither if Linux refuses that time. */
const OF_LIBUV = { intervalMs: 1_000, count: 10 }
/** MAX_TCP_KEEPIDLE of Linux. */
const IDLE_MAX_SECONDS = 32_767

const isOpen = (link: Link): boolean => !link.cut && !link.holding

/**
 * The probes of one connection. Only those that may fail are events: the times of the others follow from the last message. A probe and its
 * answer take no time, and rules for single messages do not apply to them.
 */
export class Keepalive implements Target {
  private readonly world: World
  private readonly connection: ClientConnection
  private readonly failed: Waiter
  private probing = OF_SYSTEM
  private isOn = false
  /** When the client's machine last got a message or an acknowledgement. */
  private heardAtMs: number
  private unanswered = 0
  /** Whether the client has sent data since the network stopped working. Linux sends no probes while it retransmits. */
  private isUnacknowledged = false
  /** Since when a probe would fail; undefined while it would not, or none is sent. */
  private failingSinceMs: number | undefined

  constructor(world: World, connection: ClientConnection, failed: Waiter) {
    this.world = world
    this.connection = connection
    this.failed = failed
    this.heardAtMs = world.kernel.nowMs
  }

  /** Turns it on or off. An idle time that Linux refuses, such as 0, keeps the times as they are. */
  set(isOn: boolean, idleSeconds: number): void {
    this.isOn = isOn
    if (isOn && idleSeconds >= 1 && idleSeconds <= IDLE_MAX_SECONDS) {
      this.probing = { ...OF_LIBUV, idleMs: idleSeconds * 1_000 }
    }
    this.rest()
    this.review()
  }

  /** A message is sent on the connection, in the direction of this link. */
  carries(link: Link): void {
    const isOutward = link === this.connection.outward
    if (isOutward && !this.isLinked) this.isUnacknowledged = true
    if (isOutward ? !this.isReachable : !isOpen(link)) return
    this.heardAtMs = this.world.kernel.nowMs
    this.rest()
    this.review()
  }

  /** Schedules the next probe if it may fail. Called after each change to the network, to a machine or to the connection. */
  review(): void {
    if (this.isLinked) this.isUnacknowledged = false
    const isInUse = this.isOn && !this.connection.broken
    // After an unanswered probe, only an answer starts the idle time again.
    if (!isInUse || (this.isAnswered && this.unanswered === 0)) this.rest()
    else if (this.failingSinceMs === undefined) {
      const { kernel } = this.world
      const { idleMs } = this.probing
      const probes = Math.floor((kernel.nowMs - this.heardAtMs) / idleMs) + 1
      this.failingSinceMs = kernel.nowMs
      kernel.at(this.heardAtMs + probes * idleMs, this, 0, undefined)
    }
  }

  /** A probe is due. */
  fire(): void {
    const { connection, probing } = this
    const { kernel } = this.world
    // The kernel of a suspended machine does not run either.
    if (connection.node.suspends > 0) {
      this.rest()
      connection.node.defer({ fire: () => this.review() }, 0, undefined)
    } else if (this.isUnacknowledged || connection.isRetransmitting) this.rest()
    else if (this.unanswered === probing.count) this.fail(TIMEOUT)
    else if (this.isAnswered) this.carries(connection.homeward)
    else if (this.isReachable) this.fail(CONNECTION_RESET)
    else {
      this.unanswered++
      kernel.at(kernel.nowMs + probing.intervalMs, this, 0, undefined)
    }
  }

  /** Whether the network works in both directions. */
  private get isLinked(): boolean {
    return isOpen(this.connection.outward) && isOpen(this.connection.homeward)
  }

  private get isReachable(): boolean {
    return this.isLinked && this.connection.server.node.powered
  }

  /** Whether the server's machine acknowledges a probe. It does so for a paused process, too. */
  private get isAnswered(): boolean {
    const { isDead, server, serverIncarnation } = this.connection
    const { up, incarnation } = server.node
    return this.isReachable && !isDead && up && incarnation === serverIncarnation
  }

  /** Takes back the next probe, so that it does not keep a run going. */
  private rest(): void {
    if (this.failingSinceMs === undefined) return
    this.failingSinceMs = undefined
    this.unanswered = 0
    this.world.kernel.queue.remove(this)
  }

  private fail(reply: Reply<unknown>): void {
    const { connection, failed, world } = this
    const { node } = connection
    world.connections.forget(connection, this.failingSinceMs as number)
    // Behind the data that a paused process has yet to read.
    const tell = (): void => {
      if (!node.up || node.incarnation !== connection.clientIncarnation) return
      if (node.running) failed.fire(0, reply)
      else node.defer({ fire: tell }, 0, undefined)
    }
    tell()
  }
}
