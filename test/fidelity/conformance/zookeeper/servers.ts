/** Real ZooKeeper servers: a single one, or an ensemble whose leader can be killed or cut off. */

import type { ChildProcess } from 'node:child_process'
import { mkdirSync, writeFileSync } from 'node:fs'
import { connect } from 'node:net'
import { join } from 'node:path'
import { endProgram, freePort, startProgram, temporaryFolder, until } from '../servers.ts'
import { Connection, Sessions } from './connection.ts'
import { Link } from './link.ts'
import { parseRequest } from './requests.ts'
import { CONTAINER_CHECK_MS, SYNC_LIMIT, TICK_MS } from './steps.ts'
import type { Fault } from './steps.ts'

const JAR = '/usr/share/java/zookeeper.jar'
/** The required files and their packages. */
export const NEEDS = { java: 'default-jre-headless', [JAR]: 'zookeeper' } as const

const JAVA = [
  ...['-Xmx128m', '-XX:+UseSerialGC', '-XX:TieredStopAtLevel=1'],
  ...['-Dzookeeper.forceSync=no', '-Dzookeeper.4lw.commands.whitelist=srvr'],
  `-Dznode.container.checkIntervalMs=${CONTAINER_CHECK_MS}`,
  ...['-cp', JAR, 'org.apache.zookeeper.server.quorum.QuorumPeerMain'],
]

const MODE_WITHIN_MS = 1_000
/** A JVM takes seconds to start, and much longer on a busy machine. */
const LEADER_WITHIN_MS = 120_000

interface Server {
  readonly port: number
  readonly quorumPort: number
  readonly electionPort: number
  readonly configuration: string
  program: ChildProcess | undefined
}

/** `leader`, `follower`, `standalone`; undefined while it serves no clients. */
const modeOf = async ({ port }: Server): Promise<string | undefined> =>
  new Promise((resolve) => {
    let text = ''
    const socket = connect({ host: '127.0.0.1', port }, () => socket.write('srvr'))
    socket.on('error', () => undefined)
    // A server that is starting may never answer.
    socket.setTimeout(MODE_WITHIN_MS, () => socket.destroy())
    socket.on('data', (data) => (text += String(data)))
    socket.once('close', () => resolve(/^Mode: (?<mode>\w+)$/m.exec(text)?.groups?.['mode']))
  })

const run = (server: Server): void => {
  server.program = startProgram('java', [...JAVA, server.configuration])
}

/** Servers by their index in the model, where the last one is the leader. */
export class Ensemble {
  private readonly servers: Server[] = []
  /** Links from each server to each other one. */
  private readonly links: Link[][] = []
  /** Index in the model → number of the real server. */
  private order: number[] = []
  /** One of the times at which a single server searches for empty containers. */
  private containerCheckMs = 0

  get size(): number {
    return this.servers.length
  }

  static async start(size: number): Promise<Ensemble> {
    const ensemble = new Ensemble()
    const { servers, links } = ensemble
    for (let index = 0; index < size; index++) {
      const [port, quorumPort, electionPort] = [
        await freePort(),
        await freePort(),
        await freePort(),
      ]
      const configuration = join(temporaryFolder(), 'zoo.cfg')
      servers.push({ port, quorumPort, electionPort, configuration, program: undefined })
    }
    for (const [index, { port, configuration }] of servers.entries()) {
      const data = join(configuration, '..', 'data')
      const lines = [
        ...[`tickTime=${TICK_MS}`, 'initLimit=50', `syncLimit=${SYNC_LIMIT}`, `dataDir=${data}`],
        ...[`clientPort=${port}`, 'clientPortAddress=127.0.0.1', 'maxClientCnxns=0'],
        'admin.enableServer=false',
      ]
      const row: Link[] = []
      for (const [other, { quorumPort, electionPort }] of size > 1 ? servers.entries() : []) {
        const link = await Link.to(quorumPort)
        row.push(link)
        const reached = other === index ? quorumPort : link.port
        lines.push(`server.${other + 1}=127.0.0.1:${reached}:${electionPort}`)
      }
      links.push(row)
      mkdirSync(data)
      writeFileSync(join(data, 'myid'), `${index + 1}`)
      writeFileSync(configuration, lines.join('\n'))
    }
    await ensemble.settle()
    if (size === 1) await ensemble.awaitContainerCheck()
    return ensemble
  }

  /** The client port of the server with this index. */
  portOf(place: number): number {
    return (this.servers[this.order[place] as number] as Server).port
  }

  /** The next time at which a single server searches for empty containers. */
  nextContainerCheckMs(): number {
    const sinceMs = performance.now() - this.containerCheckMs
    return this.containerCheckMs + Math.ceil(sinceMs / CONTAINER_CHECK_MS) * CONTAINER_CHECK_MS
  }

  /** Causes a fault, and returns its time after the servers have handled it. */
  async suffer(fault: Fault | 'none'): Promise<number> {
    const first = this.order[0] as number
    const leader = this.order.at(-1) as number
    const links = this.linksOf(fault === 'follower is cut off' ? first : leader)
    const { program } = this.servers[leader] as Server
    if (fault === 'none') for (const link of this.links.flat()) link.heal()
    else if (fault !== 'leader is dead') for (const link of links) link.cut()
    else if (program !== undefined) {
      await endProgram(program)
      for (const link of links) link.break()
    }
    const sinceMs = performance.now()
    if (fault === 'leader is dead') await this.untilOthersLead(leader)
    return sinceMs
  }

  /** Restarts crashed servers, and finds the leader. */
  async settle(): Promise<void> {
    for (const server of this.servers) {
      if (server.program === undefined || server.program.signalCode !== null) run(server)
    }
    const modes = await this.allServe()
    const leader = modes.findIndex((mode) => mode !== 'follower')
    this.order = [...modes.keys()].filter((index) => index !== leader)
    this.order.push(leader)
  }

  async end(): Promise<void> {
    for (const link of this.links.flat()) link.close()
    await Promise.all(this.servers.map(async ({ program }) => program && endProgram(program)))
  }

  private async awaitContainerCheck(): Promise<void> {
    const connection = new Connection(this.portOf(0), new Sessions(), 0n, () => undefined)
    await connection.attach(20 * TICK_MS)
    const ask = async (text: string): Promise<unknown> => connection.ask(parseRequest(text, ''))
    for (const text of ['create -c /check', 'create /check/a', 'delete /check/a']) await ask(text)
    for (;;) {
      const answer = await ask('stat /check')
      if (answer === undefined) throw new Error('ZooKeeper has ended the connection')
      if (answer === null) break
      this.containerCheckMs = performance.now()
    }
    await connection.close()
  }

  private linksOf(server: number): readonly Link[] {
    return this.links.flatMap((row, from) =>
      row.filter((_link, to) => from === server || to === server),
    )
  }

  private async allServe(): Promise<readonly (string | undefined)[]> {
    return until(async () => {
      const modes = await Promise.all(this.servers.map(modeOf))
      const followers = modes.filter((mode) => mode === 'follower').length
      if (modes.includes(undefined) || followers !== modes.length - 1)
        throw new Error('ZooKeeper has no leader')
      return modes
    }, LEADER_WITHIN_MS)
  }

  private async untilOthersLead(than: number): Promise<void> {
    const others = this.servers.filter((_server, index) => index !== than)
    await until(async () => {
      const modes = await Promise.all(others.map(modeOf))
      if (modes.includes(undefined) || !modes.includes('leader'))
        throw new Error('ZooKeeper has no leader')
    }, LEADER_WITHIN_MS)
  }
}
