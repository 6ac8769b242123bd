/** The interface between a machine and real code that runs on it and uses sockets directly. */

import { Effect, Mailbox, Op } from '../kernel/index.ts'
import type { Origin, Process } from '../kernel/index.ts'
import type {
  Directory,
  Machine,
  MachineAlarm,
  Memory,
  Runtime,
  Socket,
} from '../services/index.ts'
import type { Node } from './node.ts'
import { WorldSocket } from './socket.ts'
import type { World } from './world.ts'

/** One life of a process on a node, from a start to a crash. */
export class WorldMachine implements Machine {
  private readonly world: World
  private readonly node: Node

  constructor(world: World, node: Node) {
    this.world = world
    this.node = node
  }

  get isTraced(): boolean {
    return this.world.config.namesLines === true
  }

  get serverLog(): Machine['serverLog'] {
    return this.world.config.serverLog
  }

  get memory(): Memory {
    return this.node.process.memory
  }

  socket(service: string, server: number, ended: () => void): Socket {
    const { connections } = this.world
    const { incarnation } = this.node
    const hears = (): void => {
      if (this.node.incarnation === incarnation) ended()
    }
    const connection = connections.openStream(
      this.node,
      this.world.serverOf(service, server),
      hears,
    )
    return new WorldSocket(this.world, connection)
  }

  leaderOf(service: string): number {
    return this.world.leaderOf(service, this.node.name)
  }

  directory(service: string): Directory {
    const leader = this.leaderOf(service)
    return { servers: this.world.namesOf(service), leader, formerLeader: leader }
  }

  onNewLeader(service: string, told: (directory: Directory) => void): void {
    const { incarnation } = this.node
    let formerLeader = this.leaderOf(service)
    this.world.onPromotion(() => {
      const { leader, servers } = this.directory(service)
      if (this.node.incarnation !== incarnation || leader === formerLeader) return
      told({ servers, leader, formerLeader })
      formerLeader = leader
    })
  }

  mailbox<Message>(): Mailbox<Message> {
    return new Mailbox(this.world.kernel)
  }

  alarm(ring: () => void): MachineAlarm {
    return this.world.alarm(this.node, 'monotonic', ring)
  }

  exit(why: string, inBackground = false): Effect<void> {
    const send = (): void => this.world.exit(this.node, why, inBackground)
    return new Effect(Op.act, 0, { send }, undefined)
  }

  get isStopping(): boolean {
    this.world.config.observer.stopNoticed?.()
    return this.node.isStopping
  }

  onStop(told: () => void): void {
    this.world.config.observer.stopNoticed?.()
    this.world.shutdownOf(this.node).listen(told)
  }

  start(name: string, body: Process<unknown>, origin: Origin): void {
    this.world.start(this.node, name, body, origin)
  }

  runs(runtime: Runtime): () => void {
    const shutdown = this.world.shutdownOf(this.node)
    shutdown.deliverTo(runtime)
    return () => shutdown.exitIfIdle()
  }
}
