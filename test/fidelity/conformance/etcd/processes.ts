/** Real etcd servers: a single one, or three whose connections to each other can be delayed. */

import type { ChildProcess } from 'node:child_process'
import { readdirSync, readFileSync, readlinkSync } from 'node:fs'
import { connect, createServer } from 'node:net'
import type { Server as NetServer, Socket } from 'node:net'
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { endProgram, freePort, startProgram, temporaryFolder, until } from '../servers.ts'
import { Gateway } from './gateway.ts'
import { base64 } from './translate.ts'

/** Short, to make elections fast. */
export const HEARTBEAT_MS = 50
export const ELECTION_TIMEOUT_MS = 500

const placeOf = (port = 0): string => `0100007F:${port.toString(16).toUpperCase().padStart(4, '0')}`

/** The process that has opened this connection on the same machine (Linux only); -1 if it is not found. */
const findOwner = ({ remotePort, localPort }: Socket, pids: readonly number[]): number => {
  // Closed connections stay in the list for a while, and their ports are used again.
  const ends = [placeOf(remotePort), placeOf(localPort)]
  const lines = readFileSync('/proc/net/tcp', 'utf8').split('\n')
  const inode = lines
    .map((line) => line.trim().split(/\s+/))
    .find((words) => words[1] === ends[0] && words[2] === ends[1])?.[9]
  return pids.findIndex((pid) => {
    try {
      const folder = `/proc/${pid}/fd`
      return readdirSync(folder).some((file) => {
        try {
          return readlinkSync(join(folder, file)) === `socket:[${inode}]`
        } catch {
          return false
        }
      })
    } catch {
      return false
    }
  })
}

const LOOKS_MAX = 5
const LOOK_AGAIN_MS = 5

/** Tries several times, because the system's list can miss a connection while others change. */
const ownerOf = async (socket: Socket, pids: () => readonly number[]): Promise<number> => {
  for (let look = 0; look < LOOKS_MAX && !socket.destroyed; look++) {
    if (look > 0) await sleep(LOOK_AGAIN_MS)
    const owner = findOwner(socket, pids())
    if (owner >= 0) return owner
  }
  return -1
}

/** One server, which can be killed and restarted with its disk. */
export class Server {
  readonly gateway: Gateway
  private readonly words: readonly string[]
  private program: ChildProcess

  constructor(port: number, words: readonly string[]) {
    this.gateway = new Gateway(port)
    this.words = words
    this.program = startProgram('etcd', words)
  }

  get pid(): number {
    return this.program.pid ?? 0
  }

  signal(name: 'SIGSTOP' | 'SIGCONT'): void {
    this.program.kill(name)
  }

  async kill(): Promise<void> {
    await endProgram(this.program)
  }

  restart(): void {
    this.program = startProgram('etcd', this.words)
  }

  /** Waits until it answers reads that need a leader. */
  async ready(): Promise<number> {
    return until(async () => {
      const answer = await this.gateway.post('kv/range', { key: base64('x') }, 1_000)
      const header = answer?.['header'] as { readonly revision: string } | undefined
      if (header === undefined) throw new Error('etcd does not answer')
      return Number(header.revision)
    })
  }
}

const wordsOf = (
  name: string,
  client: number,
  listen: number,
  advertised: number,
  cluster: string,
): readonly string[] => {
  const url = (port: number) => `http://127.0.0.1:${port}`
  const options = {
    name,
    'data-dir': join(temporaryFolder(), name),
    'listen-client-urls': url(client),
    'advertise-client-urls': url(client),
    'listen-peer-urls': url(listen),
    'initial-advertise-peer-urls': url(advertised),
    'initial-cluster': cluster,
    'heartbeat-interval': HEARTBEAT_MS,
    'election-timeout': ELECTION_TIMEOUT_MS,
    // The default from version 3.5 on.
    'pre-vote': true,
    'unsafe-no-fsync': true,
    'log-level': 'fatal',
  }
  return Object.entries(options).map(([option, value]) => `--${option}=${value}`)
}

/** Starts a server without a cluster. */
export const startAlone = async (): Promise<Server> => {
  const [client, peer] = [await freePort(), await freePort()]
  const server = new Server(
    client,
    wordsOf('one', client, peer, peer, `one=http://127.0.0.1:${peer}`),
  )
  try {
    await server.ready()
  } catch (error) {
    await server.kill()
    throw error
  }
  return server
}

interface Leadership {
  readonly index: number
  readonly term: number
}

/** Three servers. Their messages to each other pass through this process. */
export class Cluster {
  readonly servers: Server[] = []
  /** The two ends of each connection between servers: the one that opened it, and the other one. */
  private readonly links = new Map<Socket, readonly number[]>()
  private readonly relays: NetServer[] = []
  private readonly cutOff = new Set<number>()

  static async start(): Promise<Cluster> {
    const cluster = new Cluster()
    const [clients, listens, advertised]: number[][] = [[], [], []]
    for (const ports of [clients, listens, advertised]) {
      for (let each = 0; each < 3; each++) ports?.push(await freePort())
    }
    const all = advertised?.map((port, index) => `n${index}=http://127.0.0.1:${port}`).join(',')
    for (let index = 0; index < 3; index++) {
      const [client, listen, public_] = [clients?.[index], listens?.[index], advertised?.[index]]
      cluster.relay(index, public_ as number, listen as number)
      cluster.servers.push(
        new Server(
          client as number,
          wordsOf(`n${index}`, client as number, listen as number, public_ as number, all ?? ''),
        ),
      )
    }
    try {
      for (const server of cluster.servers) await server.ready()
    } catch (error) {
      await cluster.end()
      throw error
    }
    return cluster
  }

  private relay(index: number, from: number, to: number): void {
    const relay = createServer((incoming) => {
      incoming.on('error', () => undefined)
      const outgoing = connect({ host: '127.0.0.1', port: to, noDelay: true })
      outgoing.on('error', () => undefined).on('close', () => incoming.destroy())
      // Most connections are to a server that is down, and looking for their owners is slow.
      outgoing.once('connect', () => {
        void ownerOf(incoming, () => this.servers.map(({ pid }) => pid)).then((owner) => {
          // A connection with an unknown owner could not be cut. Its server connects again.
          if (owner < 0 || incoming.destroyed) outgoing.destroy()
          else this.connect(incoming, outgoing, [owner, index])
        })
      })
    })
    relay.listen(from, '127.0.0.1')
    this.relays.push(relay)
  }

  /** Forwards the data of two connections, while none of these servers is cut off. */
  private connect(incoming: Socket, outgoing: Socket, ends: readonly number[]): void {
    for (const [socket, other] of [
      [incoming, outgoing],
      [outgoing, incoming],
    ] as const) {
      this.links.set(socket, ends)
      socket.setNoDelay(true)
      socket.on('error', () => undefined)
      socket.on('data', (data) => other.write(data))
      socket.on('close', () => {
        this.links.delete(socket)
        other.destroy()
      })
      if (ends.some((end) => this.cutOff.has(end))) socket.pause()
    }
  }

  /** Stops all data from and to this server; TCP sends it later. */
  cut(index: number): void {
    this.cutOff.add(index)
    for (const [socket, ends] of this.links) if (ends.includes(index)) socket.pause()
  }

  join(index: number): void {
    this.cutOff.delete(index)
    for (const [socket, ends] of this.links) if (ends.includes(index)) socket.resume()
  }

  /** The index of the leader that these servers agree on, and its term. */
  async leader(among: readonly number[]): Promise<Leadership> {
    return until(async () => {
      const seen = await Promise.all(
        among.map(async (index) => {
          const status = await this.servers[index]?.gateway.post('maintenance/status', {}, 500)
          const { leader, header } = (status ?? {}) as {
            readonly leader?: string
            readonly header?: { readonly member_id: string; readonly raft_term: string }
          }
          return { index, leader, own: header?.member_id, term: Number(header?.raft_term) }
        }),
      )
      const leader = seen.find(({ own, leader: known }) => own !== undefined && own === known)
      if (leader === undefined || seen.some((each) => each.leader !== leader.leader)) {
        throw new Error('no leader')
      }
      return leader
    })
  }

  async end(): Promise<void> {
    for (const server of this.servers) await server.kill()
    for (const relay of this.relays) relay.close()
  }
}
