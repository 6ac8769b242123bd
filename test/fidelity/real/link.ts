/** A connection from one client to one server. It records every command, and can delay or lose what is sent on it. */

import { createConnection, createServer } from 'node:net'
import type { AddressInfo, Server, Socket } from 'node:net'
import { setTimeout as sleep } from 'node:timers/promises'
import type { Framing } from './framing.ts'

/** The commands that a server received on one connection. */
export type Conversation = readonly (readonly string[])[]

/** A fault of some messages. A late one delays everything that is sent after it, and a lost one breaks its connection. */
export interface Rule {
  readonly direction: 'request' | 'reply'
  /** Only messages of this command. */
  readonly operation: string | undefined
  /** Only messages of a command whose words match. */
  readonly text?: RegExp
  readonly byMs: number
  /** Called for an affected message, which waits for the result. */
  readonly wait?: () => Promise<void>
  readonly isLost: boolean
  /** How many messages pass before the first affected one. */
  passing: number
  /** How many messages are affected. */
  left: number
}

/** The data on one connection. */
class Connection {
  readonly commands: (readonly string[])[] = []
  /** The commands that wait for their replies. */
  private readonly asked: (readonly string[])[] = []
  private readonly link: Link
  private readonly client: Socket
  private readonly server: Socket
  private readonly framing: Framing
  /** Keeps the order of the data in each direction. */
  private outward = Promise.resolve()
  private homeward = Promise.resolve()

  constructor(link: Link, client: Socket, port: number, framing: Framing) {
    this.link = link
    this.framing = framing
    this.client = client
    this.server = createConnection({ host: '127.0.0.1', port, noDelay: true })
    const end = (): void => this.end()
    for (const socket of [this.client, this.server]) socket.on('error', end).on('close', end)
    this.client.on('data', (bytes: Buffer) => this.takeCommands(bytes))
    this.server.on('data', (bytes: Buffer) => this.takeReplies(bytes))
  }

  get isQuiet(): boolean {
    return this.client.destroyed || this.asked.length === 0
  }

  private end(): void {
    this.client.destroy()
    this.server.destroy()
  }

  /** Passes a message on after the previous one, unless it is lost. */
  private pass(previous: Promise<void>, rules: readonly Rule[], write: () => void): Promise<void> {
    const delayMs = rules.reduce((sum, { byMs }) => sum + byMs, 0)
    return previous
      .then(() => this.link.open(delayMs))
      .then(() => Promise.all(rules.flatMap(({ wait }) => wait?.() ?? [])))
      .then(() => (rules.some(({ isLost }) => isLost) ? this.end() : write()))
  }

  private takeCommands(bytes: Buffer): void {
    for (const { words, bytes: request } of this.framing.requests(bytes)) {
      this.commands.push(words)
      this.asked.push(words)
      const rules = this.link.rulesFor('request', words)
      this.outward = this.pass(this.outward, rules, () => void this.server.write(request))
    }
  }

  private takeReplies(bytes: Buffer): void {
    for (const { bytes: reply, value, isPush } of this.framing.replies(bytes)) {
      const words = isPush === true ? [] : (this.asked.shift() ?? [])
      this.link.answered(words, value)
      const rules = this.link.rulesFor('reply', words)
      this.homeward = this.pass(this.homeward, rules, () => void this.client.write(reply))
    }
  }
}

/** The link from a client to a server, with all connections that the client opens on it. */
export class Link {
  readonly rules: Rule[] = []
  readonly answered: (words: readonly string[], reply: unknown) => void
  private readonly connections: Connection[] = []
  private readonly listener: Server
  private port = 0
  private closed: Promise<void> | undefined
  private reopen: () => void = () => undefined

  /**
   * @param target returns the port of the server at the moment of connecting, when it has started
   * @param framing creates the reader of the server's protocol for a connection
   * @param answered receives the server's reply to each command, however late it arrives
   */
  constructor(
    target: () => Promise<number>,
    framing: () => Framing,
    answered: (words: readonly string[], reply: unknown) => void,
  ) {
    this.answered = answered
    this.listener = createServer({ noDelay: true }, (client) => {
      client.on('error', () => client.destroy())
      void target().then((port) => {
        if (!client.destroyed) this.connections.push(new Connection(this, client, port, framing()))
      })
    })
  }

  /** Returns the port that replaces that of the server. */
  async listen(): Promise<number> {
    await new Promise<void>((resolve) => this.listener.listen(this.port, '127.0.0.1', resolve))
    this.port = (this.listener.address() as AddressInfo).port
    return this.port
  }

  /** Refuses connections, as a server that is down does, until it listens again. */
  refuse(): void {
    this.listener.close()
  }

  get conversations(): readonly Conversation[] {
    return this.connections.map(({ commands }) => commands)
  }

  /** Whether every command has got its reply. */
  get isQuiet(): boolean {
    return this.connections.every((connection) => connection.isQuiet)
  }

  /** Nothing arrives any more, in either direction, until it is joined again. */
  cut(): void {
    this.closed ??= new Promise((resolve) => (this.reopen = resolve))
  }

  join(): void {
    this.reopen()
    this.closed = undefined
  }

  /** Waits for the delay of a message, and until the link is not cut. */
  async open(delayMs: number): Promise<void> {
    if (delayMs > 0) await sleep(delayMs)
    await this.closed
  }

  /** Waits for the next message of a command that matches, and holds it back until the returned function is called. */
  hold(direction: Rule['direction'], text: RegExp, { isLost = false } = {}): Promise<() => void> {
    return new Promise((held) => {
      const wait = (): Promise<void> => new Promise((goOn) => held(goOn))
      this.rules.push({
        direction,
        operation: undefined,
        text,
        byMs: 0,
        wait,
        isLost,
        passing: 0,
        left: 1,
      })
    })
  }

  /** Counts a message, and returns the rules that affect it. */
  rulesFor(direction: Rule['direction'], words: readonly string[]): readonly Rule[] {
    const name = words[0]?.toLowerCase()
    const found: Rule[] = []
    for (const rule of this.rules) {
      if (rule.direction !== direction || (rule.operation ?? name) !== name) continue
      if (rule.text?.test(words.join(' ')) === false) continue
      if (rule.passing > 0) rule.passing--
      else if (rule.left > 0) {
        rule.left--
        found.push(rule)
      }
    }
    return found
  }

  end(): void {
    this.listener.close()
  }
}
