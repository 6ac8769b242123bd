/** The network between real servers. It can hold back data, as if segments were lost and sent again, or break connections. */

import { createConnection, createServer } from 'node:net'
import type { AddressInfo, Server, Socket } from 'node:net'

type Condition = 'open' | 'holds' | 'breaks'

interface Pipe {
  readonly near: Socket
  readonly far: Socket
  /** Data that was held back, in order. */
  readonly held: (() => void)[]
}

/** The connection from one server to another: the address that the first uses for the second. */
class Link {
  port = 0
  /** The number of forwarded bytes. */
  bytes = 0
  private condition: Condition = 'open'
  private readonly pipes = new Set<Pipe>()
  private readonly listener: Server

  constructor(targetPort: number) {
    this.listener = createServer((near) => {
      if (this.condition === 'breaks') {
        near.destroy()
        return
      }
      const far = createConnection({ host: '127.0.0.1', port: targetPort, noDelay: true })
      near.setNoDelay(true)
      const pipe: Pipe = { near, far, held: [] }
      this.pipes.add(pipe)
      this.pass(pipe, near, far)
      this.pass(pipe, far, near)
    })
  }

  async listen(): Promise<void> {
    await new Promise<void>((resolve) => this.listener.listen(0, '127.0.0.1', resolve))
    this.port = (this.listener.address() as AddressInfo).port
  }

  set(condition: Condition): void {
    if (condition === this.condition) return
    this.condition = condition
    for (const { near, far, held } of this.pipes) {
      if (condition === 'breaks') {
        near.destroy()
        far.destroy()
      } else if (condition === 'open') for (const write of held.splice(0)) write()
    }
  }

  private pass(pipe: Pipe, from: Socket, to: Socket): void {
    const orHold = (act: () => void): void => {
      if (this.condition === 'holds') pipe.held.push(act)
      else act()
    }
    from.on('data', (data) => {
      orHold(() => {
        this.bytes += data.length
        to.write(data)
      })
    })
    from.on('error', () => undefined)
    from.on('close', () => {
      this.bytes++
      orHold(() => {
        this.pipes.delete(pipe)
        to.end()
      })
    })
  }
}

/** A link for each pair of servers, in both directions. */
export class Links {
  private readonly links: readonly (readonly Link[])[]
  private readonly conditions: Condition[]

  constructor(ports: readonly number[]) {
    this.links = ports.map(() => ports.map((port) => new Link(port)))
    this.conditions = ports.map(() => 'open')
  }

  async listen(): Promise<void> {
    await Promise.all(this.links.flat().map((link) => link.listen()))
  }

  /** The port that one server uses for another. */
  port(from: number, to: number): number {
    return this.links[from]?.[to]?.port ?? 0
  }

  /** Changes the links between one server and all others. */
  set(server: number, condition: Condition): void {
    this.conditions[server] = condition
    this.links.forEach((row, from) => {
      row.forEach((link, to) => {
        const both = [this.conditions[from], this.conditions[to]]
        link.set(both.includes('breaks') ? 'breaks' : both.includes('holds') ? 'holds' : 'open')
      })
    })
  }

  bytes(): number {
    let sum = 0
    for (const link of this.links.flat()) sum += link.bytes
    return sum
  }
}
