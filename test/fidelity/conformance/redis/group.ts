/** Real Redis servers with clients: a single one, or a master with two replicas. */

import { ServerClock } from '../clock.ts'
import { endProgram, temporaryFolder } from '../servers.ts'
import { Connection } from './connection.ts'
import { Links } from './links.ts'
import { keysOf, startRedis } from './process.ts'
import type { RedisProcess } from './process.ts'
import { Resp } from './resp.ts'
import { heardIn, RECOVERY_MS, SWEEP_MS } from './steps.ts'
import type { Heard, Recording, Sequence, Step } from './steps.ts'

/** The frequency of a server's timers: once a second in a group, ten times for a single server, as by default. */
const HZ = { 1: 10, 3: 1 } as const
const CRON_MS = 1_000

/** The number of rounds without data after which a server counts as silent. */
const CAREFULLY = 4

const OPTIONS = [
  ...['--repl-diskless-sync-delay', '0'],
  // A master's PING counts as a write for WAIT, if nothing was written in the last ten seconds.
  ...['--repl-ping-replica-period', '3600'],
]

/** The host was too busy for servers to synchronise in time. */
class TooSlow extends Error {}

/** A single server or three, with the connections of their clients. */
export class Group {
  private readonly clock = new ServerClock()
  private readonly size: 1 | 3
  private processes: readonly RedisProcess[] = []
  private links = new Links([])
  private leaders: number[] = []
  private cutOff = new Set<number>()
  private isAlone = false
  private readonly connections = new Map<string, Connection>()
  /** The connections that were used in this sequence. */
  private readonly used = new Set<Connection>()

  private constructor(size: 1 | 3) {
    this.size = size
  }

  static async start(size: 1 | 3): Promise<Group> {
    const group = new Group(size)
    const indexes = Array.from({ length: size }, (_, index) => index)
    group.processes = await Promise.all(
      indexes.map(() =>
        startRedis(group.clock, temporaryFolder(), ['--hz', String(HZ[size]), ...OPTIONS]),
      ),
    )
    group.links = new Links(group.processes.map(({ port }) => port))
    if (size > 1) await group.links.listen()
    group.leaders = indexes
    return group
  }

  async play(sequence: Sequence, isAlone: boolean): Promise<Recording> {
    this.isAlone = isAlone
    for (;;) {
      try {
        await this.reset()
        return await this.record(sequence)
      } catch (error) {
        if (!(error instanceof TooSlow)) throw error
      }
    }
  }

  async end(): Promise<void> {
    await Promise.all(this.processes.map(({ child }) => endProgram(child)))
  }

  private async record({ steps }: Sequence): Promise<Recording> {
    const startMs = this.clock.ms
    const recorded: Recording['steps'][number][] = []
    for (const step of steps) {
      const heard = await this.take(step)
      recorded.push(heard.length === 0 ? step : { ...step, heard })
    }
    const found = await Promise.all(this.processes.map(({ control }) => keysOf(control)))
    return { servers: this.size, startMs, steps: recorded, found }
  }

  /** Deletes all keys, makes all servers replicas of server 0 again, and waits for a whole second. */
  private async reset(): Promise<void> {
    this.used.clear()
    const isMoved = this.cutOff.size > 0 || this.leaders.some((leader) => leader !== 0)
    for (const [name, connection] of this.connections) {
      const { isWaiting, isSubscribed, isInTransaction } = connection
      if (!isMoved && !isWaiting && !isSubscribed && !isInTransaction) continue
      await connection.close()
      this.connections.delete(name)
    }
    if (isMoved) {
      for (const server of this.cutOff) this.links.set(server, 'open')
      this.cutOff.clear()
      if (this.leaders[0] !== 0) await this.command(0, 'REPLICAOF', 'NO', 'ONE')
      this.leaders[0] = 0
      for (let server = 1; server < this.size; server++) await this.follow(server, 0)
      await this.recover()
    }
    do {
      await this.command(0, 'FLUSHALL')
      await this.command(0, 'SCRIPT', 'FLUSH')
      await this.settle()
      this.clock.set((Math.floor(this.clock.ms / CRON_MS) + 1) * CRON_MS)
      await this.settle(CAREFULLY)
    } while (!(await this.isWhole()))
  }

  private async take(step: Step): Promise<Heard[]> {
    const heard: Heard[] = []
    let startMs = this.clock.ms
    const note = (): void => this.hear(step, heard, this.clock.ms - startMs)
    if ('request' in step) {
      const connection = await this.connect(step.client, step.server)
      await connection.ask(step.request, startMs)
      if (this.size > 1 || this.isAnybodyListening()) await this.settle()
    } else if ('passMs' in step) {
      await this.pass(startMs + step.passMs, note)
    } else if ('jumpMs' in step) {
      await this.pass(startMs + SWEEP_MS, note)
      await this.settle()
      this.clock.jump(step.jumpMs)
      startMs = this.clock.ms
      await this.settle()
      note()
      await this.pass(startMs + SWEEP_MS, note)
      await this.settle()
    } else if ('leaves' in step) {
      for (const [name, connection] of this.connections) {
        if (connection.client !== step.leaves) continue
        await connection.close()
        this.connections.delete(name)
      }
      await this.settle()
    } else if ('cutOff' in step) {
      this.links.set(step.cutOff, step.how)
      this.cutOff.add(step.cutOff)
      await this.settle()
    } else if ('heals' in step) {
      this.links.set(step.heals, 'open')
      this.cutOff.delete(step.heals)
      await this.recover(note)
    } else if ('promotes' in step) {
      await this.command(step.promotes, 'REPLICAOF', 'NO', 'ONE')
      this.leaders[step.promotes] = step.promotes
      await this.settle()
    } else {
      await this.follow(step.follows, step.leader)
      await this.recover(note)
    }
    note()
    return heard
  }

  private hear(step: Step, heard: Heard[], afterMs: number): void {
    for (const [name, connection] of this.connections) {
      const { client, server } = connection
      for (const said of connection.take(this.clock.ms)) {
        heard.push(heardIn(step, client, server, afterMs, said))
        if ('closed' in said) this.connections.delete(name)
      }
    }
  }

  private isAnybodyListening(): boolean {
    for (const each of this.connections.values()) {
      if (each.isWaiting || each.isSubscribed) return true
    }
    return false
  }

  private async connect(client: number, server: number): Promise<Connection> {
    const name = `${client} ${server}`
    let connection = this.connections.get(name)
    if (connection === undefined) {
      const resp = await Resp.open(this.processes[server]?.socket ?? '')
      connection = new Connection(client, server, resp)
      this.connections.set(name, connection)
    }
    // WAIT refers to the last command of its connection, which must not be one of another sequence.
    if (!this.used.has(connection)) await connection.greet()
    this.used.add(connection)
    return connection
  }

  private async command(server: number, ...words: readonly string[]): Promise<unknown> {
    return this.processes[server]?.control.ask(...words)
  }

  private async follow(server: number, leader: number): Promise<void> {
    const port = String(this.links.port(server, leader))
    this.leaders[server] = leader
    await this.command(server, 'REPLICAOF', '127.0.0.1', port)
  }

  /** Lets time pass, and stops wherever something may happen. */
  private async pass(untilMs: number, note: () => void): Promise<void> {
    while (this.clock.ms < untilMs) {
      const { ms } = this.clock
      let nextMs = untilMs
      if (this.size > 1) nextMs = Math.min(nextMs, (Math.floor(ms / CRON_MS) + 1) * CRON_MS)
      for (const connection of this.connections.values()) {
        const deadlineMs = connection.deadlineMs()
        if (deadlineMs > ms) nextMs = Math.min(nextMs, deadlineMs)
        else if (deadlineMs === ms) nextMs = Math.min(nextMs, ms + 1)
      }
      this.clock.set(nextMs)
      if (this.size === 1 && !this.isAnybodyListening()) continue
      await this.settle()
      note()
    }
  }

  /** Gives the servers time until every replica that can reach its master is up to date. */
  private async recover(note: () => void = () => undefined): Promise<void> {
    const untilMs = this.clock.ms + RECOVERY_MS
    await this.settle()
    note()
    while (this.clock.ms < untilMs) {
      await this.pass(Math.min(untilMs, this.clock.ms + CRON_MS), note)
      // A full copy is made by a separate process, which does not use our clock.
      for (let attempt = 0; attempt < 20 && !(await this.isWhole()); attempt++) {
        await new Promise((resolve) => setTimeout(resolve, 1))
      }
    }
    if (!(await this.isWhole())) throw new TooSlow()
  }

  /** Whether every replica that can reach its master has acknowledged everything. */
  private async isWhole(): Promise<boolean> {
    for (const leader of new Set(this.leaders)) {
      const followers = this.leaders.filter(
        (each, server) =>
          each === leader &&
          server !== leader &&
          !this.cutOff.has(server) &&
          !this.cutOff.has(leader),
      )
      if (followers.length === 0) continue
      const replication = String(await this.command(leader, 'INFO', 'replication'))
      const offset = /master_repl_offset:(\d+)/.exec(replication)?.[1]
      const whole = [...replication.matchAll(/state=online,offset=(\d+)/g)].filter(
        ([, each]) => each === offset,
      )
      if (whole.length < followers.length) return false
    }
    return true
  }

  /** Waits until all messages between the servers and to their clients have arrived. */
  private async settle(rounds = this.isAlone ? CAREFULLY : 2): Promise<void> {
    for (let quiet = 0; quiet < rounds;) {
      const before = this.links.bytes()
      await Promise.all(this.processes.map(({ control }) => control.ask('PING')))
      await new Promise(setImmediate)
      quiet = this.links.bytes() === before ? quiet + 1 : 0
    }
  }
}
