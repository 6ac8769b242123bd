/** A connection to a real ZooKeeper server without a client library, which shows all messages in their order. */

import { connect } from 'node:net'
import type { Socket } from 'node:net'
import type { WatchedPaths } from '../../../../sim/services/zookeeper/protocol.ts'
import { Reader, Writer } from './jute.ts'
import type { Request } from './requests.ts'

/** The data of a session from the server. */
export interface Session {
  readonly id: bigint
  readonly password: Buffer
  readonly timeoutMs: number
}

/** ZooDefs.OpCode. */
const CODES = {
  /** Returns only the path. The only create that a transaction may contain. */
  createPlain: 1,
  create: 15,
  createContainer: 19,
  delete: 2,
  exists: 3,
  getData: 4,
  setData: 5,
  getChildren: 8,
  sync: 9,
  check: 13,
  multi: 14,
  setWatches: 101,
  close: -11,
} as const
type Name = keyof typeof CODES
const NAMES = Object.fromEntries(Object.entries(CODES).map(([name, code]) => [code, name]))

const EVENTS = ['', 'NodeCreated', 'NodeDeleted', 'NodeDataChanged', 'NodeChildrenChanged']
/** KeeperException.Code. */
const ERRORS: Readonly<Record<number, string>> = {
  [-8]: 'BADARGUMENTS',
  [-101]: 'NONODE',
  [-103]: 'BADVERSION',
  [-108]: 'NOCHILDRENFOREPHEMERALS',
  [-110]: 'NODEEXISTS',
  [-111]: 'NOTEMPTY',
  [-112]: 'SESSIONEXPIRED',
  [-118]: 'SESSIONMOVED',
}
const CONTAINER_FLAG = 4
/** The xid of watch events. Other numbers are those of requests. */
const EVENT_XID = -1
const SET_WATCHES_XID = -8

type Part = Exclude<Request, { readonly op: 'multi' | 'sync' | 'close' }> | CheckPart
type CheckPart = Extract<Request, { readonly op: 'multi' }>['parts'][number]

/** Client libraries continue to count after a reconnect, because servers use the number to assign requests to transactions. */
let xids = 0

const nameOf = (request: Part | Request): Name =>
  request.op === 'create' && request.container ? 'createContainer' : request.op

const write = (writer: Writer, request: Part): void => {
  writer.bytes(request.path)
  if (request.op === 'create') {
    const { data, ephemeral, sequential, container } = request
    writer.bytes(data).int(1).int(31).bytes('world').bytes('anyone')
    writer.int((ephemeral ? 1 : 0) + (sequential ? 2 : 0) + (container ? CONTAINER_FLAG : 0))
    return
  }
  if (request.op === 'setData') writer.bytes(request.data)
  if ('version' in request) writer.int(request.version)
  else writer.bool(request.watch)
}

const messageOf = (request: Request): Writer => {
  const writer = new Writer().int(++xids).int(CODES[nameOf(request)])
  if (request.op === 'sync') return writer.bytes('/')
  if (request.op === 'close') return writer
  if (request.op !== 'multi') {
    write(writer, request)
    return writer
  }
  for (const part of request.parts) {
    const name = nameOf(part)
    writer
      .int(CODES[name === 'create' ? 'createPlain' : name])
      .bool(false)
      .int(-1)
    write(writer, part)
  }
  return writer.int(-1).bool(true).int(-1)
}

/** Sessions in the order in which they began; 0 for none. */
export class Sessions {
  private readonly known = [0n]

  numberOf(session: bigint): number {
    const number = this.known.indexOf(session)
    return number < 0 ? this.known.push(session) - 1 : number
  }
}

/** A bigint in an answer is the number of a transaction. */
const statIn = (reader: Reader, sessions: Sessions): unknown[] => {
  const [created, changed] = [reader.long(), reader.long()]
  reader.long()
  reader.long()
  const [version, childVersion] = [reader.int(), reader.int()]
  reader.int()
  const owner = sessions.numberOf(reader.long())
  reader.int()
  const children = reader.int()
  return [created, changed, reader.long(), version, childVersion, owner, children]
}

const valueIn = (reader: Reader, name: Name, sessions: Sessions): unknown => {
  switch (name) {
    case 'createPlain':
      return [reader.text()]
    case 'create':
    case 'createContainer':
      return [reader.text(), statIn(reader, sessions)[0]]
    case 'getData':
      return [reader.text(), ...statIn(reader, sessions)]
    case 'exists':
    case 'setData':
      return statIn(reader, sessions)
    case 'getChildren':
      return reader.strings()
    case 'multi': {
      const results: unknown[] = []
      for (;;) {
        const type = reader.int()
        const isEnd = reader.bool()
        reader.int()
        if (isEnd) return results
        if (type !== -1) results.push(valueIn(reader, NAMES[type] as Name, sessions))
        else {
          const code = reader.int()
          // The operations before the one that failed have the code 0.
          if (code !== 0) return { error: ERRORS[code] ?? String(code) }
        }
      }
    }
    default:
      return true
  }
}

interface Pending {
  readonly name: Name | 'attach'
  readonly isHeard: boolean
  readonly done: (answer: unknown) => void
}

/** One connection. `hear` is called with each answer and each watch event, in order. */
export class Connection {
  isOpen = true
  lastZxid: bigint
  readonly ended: Promise<void>
  private readonly socket: Socket
  private readonly pending: Pending[] = []
  private buffer = Buffer.alloc(0)
  private readonly sessions: Sessions
  private readonly hear: (item: unknown) => void

  constructor(port: number, sessions: Sessions, lastZxid: bigint, hear: (item: unknown) => void) {
    this.sessions = sessions
    this.lastZxid = lastZxid
    this.hear = hear
    this.socket = connect({ host: '127.0.0.1', port, noDelay: true })
    this.socket.on('data', (data) => this.take(data))
    this.socket.on('error', () => undefined)
    this.ended = new Promise((resolve) => {
      this.socket.once('close', () => {
        this.isOpen = false
        for (const { done } of this.pending.splice(0)) done(undefined)
        resolve()
      })
    })
  }

  /** Begins or resumes a session and returns it, with the id 0 if it has expired; nothing if the server closes the connection. */
  async attach(timeoutMs: number, session?: Session): Promise<Session | undefined> {
    const message = new Writer().int(0).long(this.lastZxid).int(timeoutMs)
    message.long(session?.id ?? 0n).bytes(session?.password ?? Buffer.alloc(16))
    this.socket.write(message.bool(false).packet())
    return (await this.next('attach', false)) as Session | undefined
  }

  /** Returns the answer, or nothing if the connection ends first. */
  async ask(request: Request, isHeard = true): Promise<unknown> {
    this.socket.write(messageOf(request).packet())
    return this.next(nameOf(request), isHeard)
  }

  /** Sets the watches of the last connection again. */
  async setWatches({ data, exist, child }: WatchedPaths): Promise<void> {
    const message = new Writer().int(SET_WATCHES_XID).int(CODES.setWatches).long(this.lastZxid)
    this.socket.write(message.strings(data).strings(exist).strings(child).packet())
    await this.next('setWatches', false)
  }

  async close(): Promise<void> {
    this.socket.destroy()
    await this.ended
  }

  private async next(name: Pending['name'], isHeard: boolean): Promise<unknown> {
    return this.isOpen
      ? new Promise((done) => this.pending.push({ name, isHeard, done }))
      : undefined
  }

  private take(data: Buffer): void {
    this.buffer = Buffer.concat([this.buffer, data])
    while (this.buffer.length >= 4) {
      const end = 4 + this.buffer.readInt32BE(0)
      if (this.buffer.length < end) return
      this.read(new Reader(this.buffer.subarray(4, end)))
      this.buffer = this.buffer.subarray(end)
    }
  }

  private read(reader: Reader): void {
    if (this.pending[0]?.name === 'attach') {
      reader.int()
      const timeoutMs = reader.int()
      const session: Session = { timeoutMs, id: reader.long(), password: reader.bytes() }
      this.pending.shift()?.done(session)
      return
    }
    const xid = reader.int()
    const zxid = reader.long()
    const code = reader.int()
    if (xid === EVENT_XID) {
      const type = EVENTS[reader.int()]
      reader.int()
      this.hear(`${type} ${reader.text()}`)
      return
    }
    if (zxid > this.lastZxid) this.lastZxid = zxid
    const { name, isHeard, done } = this.pending.shift() as Pending
    // For a node that does not exist, `exists` returns an error, which client libraries convert to null.
    const isAbsent = name === 'exists' && ERRORS[code] === 'NONODE'
    const answer = isAbsent
      ? null
      : code === 0
        ? valueIn(reader, name as Name, this.sessions)
        : { error: ERRORS[code] ?? String(code) }
    if (isHeard) this.hear(answer)
    done(answer)
  }
}
