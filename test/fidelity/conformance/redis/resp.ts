/** A connection to a real Redis server, in RESP3: one answer for each request, and published messages. */

import { createConnection } from 'node:net'
import type { Socket } from 'node:net'

const CR = 13

interface Parsed {
  readonly value: unknown
  /** The position of the next value. */
  readonly next: number
  readonly isPush?: boolean
}

const numberOf = (line: string): number =>
  line === 'inf' ? Infinity : line === '-inf' ? -Infinity : Number(line)

const parseList = (buffer: Buffer, from: number, count: number): Parsed | undefined => {
  const items: unknown[] = []
  let next = from
  for (let index = 0; index < count; index++) {
    const item = parse(buffer, next)
    if (item === undefined) return undefined
    items.push(item.value)
    next = item.next
  }
  return { value: items, next }
}

const parseText = (buffer: Buffer, from: number, size: number): Parsed | undefined => {
  const end = from + size
  if (buffer.length < end + 2) return undefined
  return { value: buffer.toString('utf8', from, end), next: end + 2 }
}

/** Reads the value at `at`; undefined if it is incomplete. */
export const parse = (buffer: Buffer, at: number): Parsed | undefined => {
  const end = buffer.indexOf(CR, at)
  if (end < 0 || end + 2 > buffer.length) return undefined
  const line = buffer.toString('utf8', at + 1, end)
  const next = end + 2
  switch (String.fromCodePoint(buffer[at] ?? 0)) {
    case '+':
      return { value: line, next }
    case '-':
      return { value: { error: line }, next }
    case ':':
    case ',':
      return { value: numberOf(line), next }
    case '_':
      return { value: null, next }
    case '$':
    case '=':
      return Number(line) < 0 ? { value: null, next } : parseText(buffer, next, Number(line))
    case '%':
      return parseList(buffer, next, Number(line) * 2)
    case '>': {
      const pushed = parseList(buffer, next, Number(line))
      return pushed && { ...pushed, isPush: true }
    }
    default:
      return Number(line) < 0 ? { value: null, next } : parseList(buffer, next, Number(line))
  }
}

const encode = (words: readonly string[]): string =>
  `*${words.length}\r\n${words.map((each) => `$${Buffer.byteLength(each)}\r\n${each}\r\n`).join('')}`

/** Data received on a connection: an answer, or a published message. */
export type Heard =
  | { readonly answer: unknown }
  | { readonly channel: string; readonly message: string }

export class Resp {
  /** Data that was received and not taken yet. */
  heard: Heard[] = []
  isOpen = true
  private readonly socket: Socket
  private rest: Buffer = Buffer.alloc(0)
  private onData: () => void = () => undefined

  private constructor(socket: Socket) {
    this.socket = socket
    socket.on('data', (data) => this.take(data))
    socket.on('error', () => undefined)
    socket.on('close', () => {
      this.isOpen = false
      this.onData()
    })
  }

  static async open(path: string): Promise<Resp> {
    const socket = createConnection({ path })
    await new Promise((resolve, reject) => {
      socket.once('connect', resolve).once('error', reject)
    })
    const resp = new Resp(socket)
    await resp.ask('HELLO', '3')
    return resp
  }

  send(...words: readonly string[]): void {
    this.socket.write(encode(words))
  }

  /** Waits until data have arrived, or the connection has ended. */
  async next(): Promise<void> {
    if (this.heard.length > 0 || !this.isOpen) return
    await new Promise<void>((resolve) => (this.onData = resolve))
  }

  /** Sends a request on a connection without other pending requests. */
  async ask(...words: readonly string[]): Promise<unknown> {
    this.send(...words)
    while (this.heard.length === 0 && this.isOpen) await this.next()
    const heard = this.heard.shift()
    return heard !== undefined && 'answer' in heard ? heard.answer : undefined
  }

  async close(): Promise<void> {
    if (!this.isOpen) return
    const closed = new Promise((resolve) => this.socket.once('close', resolve))
    this.socket.destroy()
    await closed
  }

  private take(data: Buffer): void {
    const buffer = this.rest.length === 0 ? data : Buffer.concat([this.rest, data])
    let at = 0
    while (at < buffer.length) {
      const found = parse(buffer, at)
      if (found === undefined) break
      at = found.next
      const { value, isPush } = found
      const [kind, channel, message] = Array.isArray(value) ? (value as string[]) : []
      if (isPush === true && kind === 'message') {
        this.heard.push({ channel: String(channel), message: String(message) })
      } else this.heard.push({ answer: value })
    }
    this.rest = buffer.subarray(at)
    this.onData()
  }
}
