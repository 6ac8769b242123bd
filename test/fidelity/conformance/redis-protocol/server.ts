/** A real Redis server that gets the bytes of clients, with a clock that stops meanwhile. */

import { createConnection } from 'node:net'
import type { Socket } from 'node:net'
import { ServerClock } from '../clock.ts'
import type { RealServer } from '../comparison.ts'
import { startRedis } from '../redis/process.ts'
import type { RedisProcess } from '../redis/process.ts'
import { endProgram, temporaryFolder } from '../servers.ts'
import { evictKeys, provoke, PROVOKING_OPTIONS } from './provoke.ts'
import type { Recover } from './provoke.ts'
import { textOf, withoutIdentity } from './steps.ts'
import type { Heard, Recording, Step } from './steps.ts'

/** The number of rounds without data after which the server counts as silent. */
const ROUNDS = { alone: 4, together: 2 } as const

/** One client's connection. */
class Client {
  private readonly socket: Socket
  private heard = ''
  isClosed = false
  bytes = 0

  private constructor(socket: Socket) {
    this.socket = socket
    socket.on('data', (data) => {
      this.heard += data.toString('latin1')
      this.bytes += data.length
    })
    socket.on('error', () => undefined)
    socket.on('close', () => {
      this.isClosed = true
      this.bytes++
    })
  }

  static async open(path: string): Promise<Client> {
    const socket = createConnection({ path })
    await new Promise((resolve, reject) => {
      socket.once('connect', resolve).once('error', reject)
    })
    return new Client(socket)
  }

  send(text: string): void {
    this.socket.write(Buffer.from(text, 'latin1'))
  }

  take(): string {
    const { heard } = this
    this.heard = ''
    return withoutIdentity(heard)
  }

  close(): void {
    this.socket.destroy()
  }
}

class Player {
  private readonly clock: ServerClock
  private readonly process: RedisProcess
  private clients = new Map<number, Client>()
  private recover: Recover | undefined
  private rounds: number = ROUNDS.together

  private constructor(clock: ServerClock, process: RedisProcess) {
    this.clock = clock
    this.process = process
  }

  static async start(program?: string): Promise<Player> {
    const clock = new ServerClock()
    return new Player(clock, await startRedis(clock, temporaryFolder(), PROVOKING_OPTIONS, program))
  }

  async play(steps: readonly Step[], isAlone: boolean): Promise<Recording> {
    this.rounds = isAlone ? ROUNDS.alone : ROUNDS.together
    for (const client of this.clients.values()) client.close()
    this.clients = new Map()
    await this.process.control.ask('FLUSHALL')
    await this.process.control.ask('SCRIPT', 'FLUSH')
    await this.process.control.ask('FUNCTION', 'FLUSH')
    await this.process.control.ask('CONFIG', 'SET', 'notify-keyspace-events', '')
    await this.settle()
    const startMs = this.clock.ms
    const recorded: Recording['steps'][number][] = []
    for (const step of steps) recorded.push({ ...step, heard: await this.take(step) })
    return { startMs, steps: recorded }
  }

  async end(): Promise<void> {
    await endProgram(this.process.child)
  }

  private async take(step: Step): Promise<readonly Heard[]> {
    if ('passMs' in step) this.clock.pass(step.passMs)
    else if ('evicts' in step) await evictKeys(this.process, step.evicts)
    else if ('refuses' in step) {
      await this.recover?.()
      this.recover =
        step.refuses === null ? undefined : await provoke[step.refuses](this.process, this.clock)
    } else {
      const known = this.clients.get(step.client)
      const client = known ?? (await Client.open(this.process.socket))
      this.clients.set(step.client, client)
      client.send(textOf(step))
    }
    await this.settle()
    return [...this.clients].flatMap(([client, connection]) => {
      const text = connection.take()
      if (connection.isClosed) this.clients.delete(client)
      if (text === '' && !connection.isClosed) return []
      return [{ client, text, ...(connection.isClosed ? { isClosed: true as const } : {}) }]
    })
  }

  /** Waits until everything that the server has sent has arrived. */
  private async settle(): Promise<void> {
    const bytes = (): number =>
      [...this.clients.values()].reduce((sum, client) => sum + client.bytes, 0)
    for (let quiet = 0; quiet < this.rounds;) {
      const before = bytes()
      await this.process.control.ask('PING')
      await new Promise(setImmediate)
      quiet = bytes() === before ? quiet + 1 : 0
    }
  }
}

export const start = async (program?: string): Promise<RealServer<readonly Step[], Recording>> => {
  const players = new Map<number, Promise<Player>>()
  return {
    async play(steps, { lane, alone }) {
      const player = players.get(lane) ?? Player.start(program)
      players.set(lane, player)
      const recording = await (await player).play(steps, alone)
      // A server that has been a replica keeps a replication offset, which ROLE shows.
      if (steps.some((step) => 'refuses' in step && step.refuses === 'READONLY')) {
        players.delete(lane)
        await (await player).end()
      }
      return recording
    },
    async end() {
      for (const player of await Promise.all(players.values())) await player.end()
    },
  }
}
