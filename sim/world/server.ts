/** A server: a node that runs one service, passes inputs to it and sends its outputs. */

import { assert, LocksimBug, quantise, SimulationError, wordsOf } from '../kernel/index.ts'
import type {
  Choice,
  CommitFact,
  Origin,
  Place,
  Reply,
  RevokeCause,
  StoreFact,
} from '../kernel/index.ts'
import { STATED_CAUSES } from '../kernel/trace.ts'
import { isBuiltIn, services } from '../services/index.ts'
import type {
  AnyService,
  Connection,
  Content,
  Disk,
  Input,
  Outbox,
  Refuses,
  RequestInput,
  ServerConfig,
  Stalls,
} from '../services/index.ts'
import type { Clock } from './clock.ts'
import { Call } from './call.ts'
import { Ending, LastMessage, PeerMessage, PushMessage } from './peer-message.ts'
import type { ClientConnection } from './connection.ts'
import { Alarm } from './node.ts'
import { Ping } from './ping.ts'
import type { Node } from './node.ts'
import type { SlowDisk } from './slow-disk.ts'
import type { World } from './world.ts'
import { changedTexts, fieldTexts } from './data-text.ts'

/** Calls a function of a service. If it throws, the mistake is the user's, unless the service is built-in. */
export const callService = <Answer>(
  service: AnyService,
  place: Place,
  what: string,
  call: () => Answer,
): Answer => {
  try {
    return call()
  } catch (error) {
    throw failureOf(service, place, what, error)
  }
}

const failureOf = (service: AnyService, place: Place, what: string, error: unknown): Error => {
  // A script of the lock did something that is not allowed.
  if (error instanceof SimulationError) return error.at(place)
  if (!isBuiltIn(service)) {
    return new SimulationError(
      `the service ${service.name} threw ${wordsOf(error)} (${what})`,
      place,
      error,
    )
  }
  const said = error instanceof Error ? (error.stack ?? error.message) : String(error)
  return new LocksimBug(`${place.node} failed (${what}): ${said}`)
}

/** Why an input ends a grant if the service does not say; `lost` for the others. */
const CAUSES: Readonly<Partial<Record<Input<unknown>['kind'], RevokeCause>>> = {
  request: 'request',
  tick: 'expired',
  closed: 'session-ended',
}

const isReply = (reply: unknown): boolean =>
  typeof reply === 'object' && reply !== null && typeof (reply as Reply<unknown>).ok === 'boolean'

/** One server of a group. */
export class Server implements Outbox {
  readonly node: Node
  readonly service: AnyService
  readonly index: number
  /** All servers of the group, in order. */
  readonly group: readonly Server[]
  /** Whether requests to it count as costs of the lock. Requests to the protected store do not. */
  readonly counted: boolean
  /** Whether its service is the user's, new or changed, so that its outputs are checked. */
  private readonly isOwn: boolean
  /** Whether its service is new: it need not state its changes. */
  private readonly isNew: boolean
  private readonly comparesLeaseEnds: boolean
  /** Requests that have arrived and are not answered. */
  readonly outstanding: Call[] = []
  /** Requests that were sent and have neither arrived nor been lost yet. */
  underWay = 0
  /** Whether it lost power, so that its clients get no reset. */
  silent = false
  /** Whether its disk is lost, which takes effect at the restart. */
  losesDisk = false
  readonly config: ServerConfig<unknown>
  readonly disk: Disk<unknown> | undefined
  /** Set while a fault slows its disk. */
  slowDisk: SlowDisk | undefined
  /** The faults that currently make it refuse requests. */
  refusing: readonly Refuses[] = []
  /** Those that currently hold up its statements. */
  stalling: readonly Stalls[] = []
  view: unknown
  /** Set while it lags: the messages of other servers that it has yet to handle. */
  private peerBacklog: Input<unknown, unknown>[] | undefined
  /** Whether it knows of them already. */
  private receivesBacklog = false
  private readonly world: World
  private state: unknown
  private readonly alarm: Alarm
  private readonly wallAlarm: Alarm | undefined
  private readonly clock: Clock
  /** The reason why the data changed in the current step, if they did, and the request that caused it. */
  private cause: RevokeCause | undefined
  private lastStepMs = -1
  private by: Origin | undefined
  /** Whether the observer has seen that change, so that a further one has its own reason. */
  private isChangeSeen = false
  /** What the service stated with `prolonged` in the current step. */
  private prolongations: (readonly [by: Origin, without: unknown])[] | undefined

  constructor(
    world: World,
    node: Node,
    service: AnyService,
    index: number,
    group: readonly Server[],
    size: number,
    options: unknown,
    choice: Choice,
  ) {
    this.world = world
    this.node = node
    this.service = service
    this.index = index
    this.group = group
    this.counted = service.name !== 'store'
    this.isOwn = !isBuiltIn(service)
    this.isNew = !Object.hasOwn(services, service.name)
    this.comparesLeaseEnds = service.comparesLeaseEnds ?? this.isNew
    const which = service.clockWith?.(options) ?? service.clock
    this.clock = node[which]
    const wallMs = (): number => node.wall.read(world.kernel.nowMs)
    this.disk = service.disk?.(options)
    const writeMs = (): number => this.slowDisk?.write() ?? 0
    const refuses: Refuses = (error, connection, isState) =>
      this.refusing.length > 0 && this.refusing.some((each) => each(error, connection, isState))
    const stalls: Stalls = (point, connection) =>
      this.stalling.reduce((ms, each) => ms + each(point, connection), 0)
    const { serverLog } = world.config
    this.config = { index, size, options, choice, wallMs, writeMs, refuses, stalls, serverLog }
    this.lose()
    this.alarm = new Alarm(world.kernel, node, which, () => this.ring())
    if (service.wakeAtWallMs !== undefined) {
      this.wallAlarm = new Alarm(world.kernel, node, 'wall', () => this.ring())
    }
  }

  /** Schedules the first tick, if the service needs one. */
  begin(): void {
    callService(this.service, this.place(), 'wakeAtMs', () => this.setAlarms())
  }

  /** `tickMs`: the time of the tick that was just handled. */
  private setAlarms(tickMs = -Infinity): void {
    const wakeMs = this.service.wakeAtMs(this.state)
    if (this.isOwn) this.checkAlarm(wakeMs, tickMs)
    this.alarm.set(wakeMs)
    this.wallAlarm?.set(this.service.wakeAtWallMs?.(this.state) ?? Infinity)
  }

  private checkAlarm(wakeMs: unknown, tickMs: number): void {
    const isTime = typeof wakeMs === 'number' && !Number.isNaN(wakeMs)
    if (isTime && !(this.isNew && wakeMs <= tickMs)) return
    const expected = isTime
      ? `after the tick at ${tickMs}; step must handle everything that is due, or it gets the same tick again`
      : 'expected a time of its own clock, or Infinity for never'
    throw new SimulationError(
      `wakeAtMs of the service ${this.service.name} returned ${String(wakeMs)}, ${expected}`,
    )
  }

  /**
   * Starts as a new server with an empty disk. This happens at the restart, not at the crash: until then its last data still show its
   * grants, which may not have reached the other servers yet (the leader commits first, its followers one message later).
   */
  lose(): void {
    const { service } = this
    callService(service, this.place(), 'create', () => {
      this.state = service.create(this.config)
      this.view = service.view(this.state)
    })
  }

  /** Passes one input to the service; all outputs are sent at this instant. */
  take(input: Input<unknown, unknown>): void {
    const nowMs = this.clock.read(this.world.kernel.nowMs)
    const { service, state, slowDisk } = this
    if (this.node.up) this.lastStepMs = this.world.kernel.nowMs
    const compareLeaseEnds =
      this.comparesLeaseEnds && input.kind === 'request'
        ? this.world.config.observer.handling?.(this, input.origin)
        : undefined
    // Searches record traffic, too, but only reports need the fields.
    const isShown = input.kind === 'peer' && this.isNew && this.world.config.namesLines === true
    const before = isShown ? fieldTexts(state) : undefined
    try {
      if (slowDisk === undefined) service.step(state, input, nowMs, this)
      else slowDisk.around(state, () => service.step(state, input, nowMs, slowDisk))
      this.setAlarms(input.kind === 'tick' ? nowMs : undefined)
    } catch (error) {
      throw failureOf(service, this.place(), input.kind, error)
    }
    const fields = before && changedTexts(before, fieldTexts(state))
    if (fields !== undefined && fields.length > 0)
      this.world.traffic(this.node, { kind: 'state-changed', fields })
    if (this.world.kernel.recording) this.world.config.observer.handled?.(this, input)
    const { cause } = this
    if (cause !== undefined) {
      this.cause = undefined
      this.world.changed(this, cause, this.by)
    } else if (this.isNew) this.lookAgain(input)
    compareLeaseEnds?.()
    this.world.config.observer.stepped?.(this, input)
    const { prolongations } = this
    if (prolongations === undefined) return
    this.prolongations = undefined
    for (const [by, without] of prolongations) {
      this.world.config.observer.prolonged?.(this, by, without)
    }
  }

  /** The checkers read the data of a new service after each input: a change that it forgets to state would give a wrong verdict. */
  private lookAgain(input: Input<unknown, unknown>): void {
    const by = input.kind === 'request' ? input.origin : undefined
    this.world.changed(this, CAUSES[input.kind] ?? 'lost', by, false)
  }

  /** Whether a request would have the same effect now on a new connection, on which a driver sends it again. */
  isRepeatable(request: RequestInput<unknown>): boolean {
    return this.service.isRepeatable?.(this.state, request) ?? true
  }

  /** The true time at which its grant to a hold ends unless it is renewed; Infinity for never, undefined if it does not know. */
  leaseEndMs(hold: string): number | undefined {
    const { service, state, clock, node } = this
    const { nowMs } = this.world.kernel
    const localMs = service.leaseEndMs?.(state, hold)
    if (localMs !== undefined) return clock.whenShows(localMs, nowMs)
    const wallMs = service.leaseEndWallMs?.(state, hold)
    return wallMs === undefined ? undefined : node.wall.whenShows(wallMs, nowMs)
  }

  /** What it stores, with true times. */
  contents(): readonly Content[] {
    const { service, state, clock, node } = this
    const { nowMs } = this.world.kernel
    const listed = callService(service, this.place(), 'contents', () =>
      service.contents?.(state).map((one) => ({ ...one, name: String(one.name as unknown) })),
    )
    if (listed === undefined)
      return [...fieldTexts(state)].map(([name, value]) => ({ name, value }))
    return listed.map((one) => {
      if (one.expiresAtMs === undefined) return one
      const own = one.isWallTime === true ? node.wall : clock
      // A time that has passed stays in the past.
      const leftMs = one.expiresAtMs - own.read(nowMs)
      return {
        ...one,
        expiresAtMs: leftMs < 0 ? nowMs + leftMs : own.whenShows(one.expiresAtMs, nowMs),
      }
    })
  }

  /** An input from an external authority: a paused process reads it after it resumes, a crashed one never. */
  tell(input: Input<unknown, unknown>): void {
    if (!this.node.up) return
    if (this.node.running) this.take(input)
    else this.node.defer({ fire: () => this.tell(input) }, 0, undefined)
  }

  /** Returns the function that lets it handle them; undefined if they are held already. */
  holdPeerMessages(receives = false): (() => void) | undefined {
    if (this.peerBacklog !== undefined) return undefined
    this.receivesBacklog = receives
    const backlog = (this.peerBacklog = [])
    return () => {
      this.peerBacklog = undefined
      for (const input of backlog) this.tell(input)
    }
  }

  /** Prepares its promotion; false if it must not be promoted. */
  takeOver(): boolean {
    const { service, state, group, world } = this
    const leader = group[world.leaderOf(service.name, '')] as Server
    const ask = () => service.takeOver?.(state, leader.state)
    return callService(service, this.place(), 'takeOver', ask) !== false
  }

  /** Other data fill its memory. `evicting` is called before it evicts anything. */
  fillMemory(evicting: () => void): void {
    const { node, service, state } = this
    if (!node.up || !node.running) return
    if (
      callService(service, this.place(), 'fillMemory', () => service.fillMemory?.(state)) !== true
    )
      return
    evicting()
    this.ring()
  }

  /** Lets the service prepare for a clean end of its process. */
  shutDown(): void {
    const { node, service, state } = this
    if (!node.running) return
    callService(service, this.place(), 'shutDown', () => service.shutDown?.(state))
    this.ring()
  }

  /** A clock of the node has changed: a timer of the service may be due. */
  ring(): void {
    if (!this.node.up) return
    if (!this.node.running) {
      this.node.defer({ fire: () => this.ring() }, 0, undefined)
      return
    }
    this.take({ kind: 'tick' })
  }

  reply(request: RequestInput<unknown>, reply: Reply<unknown>): void {
    if (!(request instanceof Call))
      throw this.misuse('out.reply takes the request that is answered, as it came to step')
    if (this.isOwn && !isReply(reply)) {
      throw this.misuse('out.reply takes ok(value) or refused(code) as the answer')
    }
    this.assertUp()
    this.world.config.observer.answered?.(request, reply)
    request.answer(reply)
  }

  push(connection: Connection, channel: string, body: unknown, isLast = false): void {
    const to = connection as ClientConnection
    this.assertUp()
    this.world.costs.wakeUps++
    const deliver = (message: unknown): void => {
      if (this.world.kernel.recording) {
        this.world.kernel.host.traffic(to.node, {
          kind: 'push-arrived',
          from: this.node.name,
          body: message,
        })
      }
      to.channel(channel, this.world.kernel).put(message)
    }
    new (isLast ? LastMessage : PushMessage)(this.world, to, deliver, body).send()
  }

  peer(to: number, body: unknown): void {
    const other = this.group[to]
    if (other === undefined) throw this.misuse(`out.peer: there is no server ${to}`)
    this.assertUp()
    this.world.costs.peerMessages++
    const sentMs = this.world.kernel.nowMs
    const deliver = (message: unknown): void => {
      if (this.world.kernel.recording) {
        this.world.kernel.host.traffic(other.node, {
          kind: 'peer-arrived',
          from: this.node.name,
          body: message,
          ...(this.isNew && { sentMs }),
        })
      }
      const input = { kind: 'peer', from: this.index, body: message } as const
      if (other.peerBacklog === undefined) return other.take(input)
      other.peerBacklog.push(input)
      if (other.receivesBacklog) other.service.receiveEarly?.(other.state, message as never)
    }
    new PeerMessage(
      this.world,
      this.world.network.link(this.node, other.node),
      deliver,
      body,
    ).send()
  }

  ping(client: string): void {
    new Ping(this.world, this, client).send()
  }

  /** A step is atomic: if one of its facts triggers the crash, its other outputs still leave. */
  private assertUp(): void {
    const isUp = this.node.up || this.lastStepMs === this.world.kernel.nowMs
    assert(isUp, 'a node that is down sends nothing', this.node.name)
  }

  private misuse(what: string): Error {
    return this.isOwn ? new SimulationError(what) : new LocksimBug(what)
  }

  private place(): Place {
    return { node: this.node.name, atMs: this.world.kernel.nowMs }
  }

  /** Removes an answered request from the list of open ones. */
  forget(call: Call): void {
    const position = this.outstanding.indexOf(call)
    if (position >= 0) this.outstanding.splice(position, 1)
  }

  /** Notifies the other servers of the group that this one's process has crashed. */
  tellPeers(): void {
    for (const other of this.group) {
      if (other === this) continue
      const link = this.world.network.link(this.node, other.node)
      const deliver = (): void => other.take({ kind: 'peer-closed', from: this.index })
      new PeerMessage(this.world, link, deliver, undefined).send()
    }
  }

  close(connection: Connection): void {
    const closed = connection as ClientConnection
    if (closed.isByteStream) {
      this.world.connections.end(closed, new Ending(this.world, closed))
      return
    }
    for (const call of [...this.outstanding]) {
      if (call.connection === connection) call.reset()
    }
    closed.tellBroken()
  }

  closeStreams(): void {
    const { connections } = this.world
    for (const stream of connections.streamsTo(this)) {
      connections.end(stream, new Ending(this.world, stream))
    }
  }

  keepAlive(connection: Connection, afterMs: number | undefined, unacknowledgedMs?: number): void {
    if (afterMs !== undefined && !(afterMs >= 0)) {
      throw this.misuse(`out.keepAlive takes a time in ms or undefined, not ${afterMs}`)
    }
    const ms = afterMs === undefined ? undefined : quantise(afterMs)
    const own = connection as ClientConnection
    own.serverGivesUpMs = unacknowledgedMs && quantise(unacknowledgedMs)
    this.world.connections.setServerKeepalive(own, ms)
  }

  changed(cause: RevokeCause, by?: Origin): void {
    // The checkers would take another word for a change that no request has made, and miss what that request did.
    if (this.isOwn && !STATED_CAUSES.some((one) => one === cause)) {
      const causes = STATED_CAUSES.map((one) => `'${one}'`).join(', ')
      throw this.misuse(
        `out.changed got the cause ${JSON.stringify(cause)}; expected one of ${causes}. A release or a renewal is a 'request'`,
      )
    }
    // If there are several reasons in one step, the first one took the grant away.
    if (this.cause !== undefined && !this.isChangeSeen) return
    this.cause = cause
    this.by = by
    this.isChangeSeen = false
  }

  nextCommand(): void {
    if (this.cause === undefined || this.isChangeSeen) return
    this.world.config.observer.changing?.(this, this.cause, this.by)
    this.by = undefined
    this.isChangeSeen = true
  }

  deadline(afterMs: number): void {
    this.world.config.observer.deadline?.(afterMs)
  }

  exit(why: string): void {
    const { world, node } = this
    world.when(world.kernel.nowMs, () => world.crash(node, false, false, why))
  }

  prolonged(by: Origin, without: unknown): void {
    this.prolongations ??= []
    this.prolongations.push([by, without])
  }

  fact(fact: StoreFact | CommitFact): void {
    this.world.state(this.node, fact)
  }
}
