/** A connection to a real memcached, with the translation between its protocol and the requests of the model. */

import { createConnection } from 'node:net'
import type { Socket } from 'node:net'
import type { Request } from './steps.ts'

/** The last line of every answer. */
const LAST_LINE =
  /(^|\r\n)(END|OK|STORED|NOT_STORED|EXISTS|NOT_FOUND|DELETED|ERROR|VERSION .*|(CLIENT|SERVER)_ERROR .*)\r\n$/
const FOUND = /^VALUE \S+ \d+ \d+(?: (?<unique>\d+))?\r\n(?<value>[^]*)\r\nEND\r\n$/
/** Pads values. */
const FILLER = '~'

const lineOf = (request: Request, unique: number, valueLength: number): string => {
  const { op, key, value, exptimeSeconds } = request
  if (value === undefined) return `${op} ${key}`
  const filled = value + FILLER.repeat(Math.max(0, valueLength - Buffer.byteLength(value)))
  const last = op === 'cas' ? ` ${unique}` : ''
  return `${op} ${key} 0 ${exptimeSeconds} ${Buffer.byteLength(filled)}${last}\r\n${filled}`
}

/** The answer in the form of the model, and its "cas unique". */
interface Answered {
  readonly answer: unknown
  readonly unique?: number
}

const parse = ({ op }: Request, text: string): Answered => {
  const found = FOUND.exec(text)?.groups
  if (found !== undefined) {
    const answer = found['value']?.replaceAll(FILLER, '')
    return found['unique'] === undefined ? { answer } : { answer, unique: Number(found['unique']) }
  }
  const line = text.trim()
  if (line === 'END') return { answer: null }
  if (line.includes('ERROR')) return { answer: { error: line } }
  return { answer: op === 'delete' ? line === 'DELETED' : line }
}

/** One connection, for one request at a time. */
export class Connection {
  private readonly socket: Socket
  private text = ''
  private done: (answer: string) => void = () => undefined

  private constructor(socket: Socket) {
    this.socket = socket
    socket.on('error', () => undefined)
    socket.on('data', (data) => {
      this.text += String(data)
      if (!LAST_LINE.test(this.text.slice(-200))) return
      const answer = this.text
      this.text = ''
      this.done(answer)
    })
  }

  static async open(port: number): Promise<Connection> {
    const socket = createConnection({ host: '127.0.0.1', port, noDelay: true })
    await new Promise((resolve, reject) => {
      socket.once('connect', resolve).once('error', reject)
    })
    return new Connection(socket)
  }

  async ask(line: string): Promise<string> {
    const answer = new Promise<string>((resolve) => (this.done = resolve))
    this.socket.write(`${line}\r\n`)
    return answer
  }

  /** `valueLength` is the minimum length of a value; shorter ones are padded. */
  async request(request: Request, unique: number, valueLength: number): Promise<Answered> {
    return parse(request, await this.ask(lineOf(request, unique, valueLength)))
  }

  close(): void {
    this.socket.destroy()
  }
}
