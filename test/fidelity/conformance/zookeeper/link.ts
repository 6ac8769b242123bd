/** The connection of a follower to its leader, through this process, which can hold back data. */

import { connect, createServer } from 'node:net'
import type { AddressInfo, Server, Socket } from 'node:net'

const RETRY_MS = 20
const RETRIES = 100

export class Link {
  private isCut = false
  private readonly sockets = new Set<Socket>()
  private delayed: (() => void)[] = []
  private readonly server: Server

  private constructor(leaderPort: number) {
    this.server = createServer((follower) => {
      follower.pause()
      follower.on('error', () => undefined)
      this.reach(leaderPort, follower, RETRIES)
    })
  }

  static async to(leaderPort: number): Promise<Link> {
    const link = new Link(leaderPort)
    await new Promise<void>((resolve) => link.server.listen(0, '127.0.0.1', resolve))
    return link
  }

  get port(): number {
    return (this.server.address() as AddressInfo).port
  }

  /** Holds back everything that is sent from now on. */
  cut(): void {
    this.isCut = true
    for (const socket of this.sockets) socket.pause()
  }

  heal(): void {
    this.isCut = false
    for (const socket of this.sockets) socket.resume()
    for (const act of this.delayed.splice(0)) act()
  }

  /** Loses everything that was held back. */
  break(): void {
    for (const socket of this.sockets) socket.destroy()
    this.heal()
  }

  close(): void {
    this.server.close()
    this.break()
  }

  /** A new leader opens its port shortly after the election. */
  private reach(port: number, follower: Socket, retries: number): void {
    const leader = connect({ host: '127.0.0.1', port, noDelay: true })
    leader.once('connect', () => {
      leader.removeAllListeners('error')
      this.forward(follower, leader)
      this.forward(leader, follower)
    })
    leader.once('error', () => {
      if (retries === 0 || follower.destroyed) follower.destroy()
      else setTimeout(() => this.reach(port, follower, retries - 1), RETRY_MS)
    })
  }

  private forward(from: Socket, to: Socket): void {
    this.sockets.add(from)
    from.on('error', () => undefined)
    from.on('data', (data) => to.write(data))
    from.once('close', () => {
      this.sockets.delete(from)
      if (this.isCut) this.delayed.push(() => to.destroy())
      else to.destroy()
    })
    if (this.isCut) from.pause()
    else from.resume()
  }
}
