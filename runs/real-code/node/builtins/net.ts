/** `net`: sockets over the simulated network, and servers without clients. */

import { Duplex } from 'node:stream'
import type { DuplexOptions } from 'node:stream'
import type { SocketEvent, HttpRequest, Pipe } from '../outside.ts'
import { eachOwn, host, outside } from './environment.ts'
import { addressOfHost, endpointOf, familyOf, functionIn, LOOPBACK } from './endpoint.ts'
import type { Endpoint } from './endpoint.ts'
import { coded, connectionError, systemError } from './node-errors.ts'
import { partialModule } from './partial-modules.ts'
import { servers } from './server.ts'
import { checkEndpoint, checkTimeout } from './socket-arguments.ts'
import { timers } from './timers.ts'

const { Buffer } = host.global
const { isIP } = host.builtin('net')

/** The event of a socket for an HTTP response. */
export const RESPONSE = Symbol('response')

type Done = (error?: Error | null) => void

interface Chunk {
  readonly chunk: Buffer | string
  readonly encoding: BufferEncoding
}

const bytesOf = ({ chunk, encoding }: Chunk): Buffer =>
  typeof chunk === 'string' ? Buffer.from(chunk, encoding) : chunk

/** Where a socket connects to. The path of a Unix socket counts as a host. */
interface Remote {
  readonly host: string
  readonly port: number
}

const remoteOf = ({ path, host, port }: Endpoint): Remote => ({
  host: host ?? path ?? 'localhost',
  port: Number(port ?? 0),
})

const nameOf = ({ host, port }: Remote): string => `${host}:${port}`

/** The endpoints to which this process has sent HTTP requests. All others are servers of a store. */
const ofServices = eachOwn(() => new Set<string>())

/** Makes sockets to this endpoint lead to the services, whichever agent opens them. */
export const expectHttp = (endpoint: Endpoint): void =>
  void ofServices().add(nameOf(remoteOf(endpoint)))

/** Ends the run, because an HTTP request got a socket that does not lead to its service. */
export const refuseConnection = (): never =>
  host.refuse('http.request() with an agent', {
    because: 'does not connect to the host and port of the request',
    instead: 'an agent without a proxy',
  })

/** The options of `new Socket`. */
interface OwnOptions extends DuplexOptions {
  readonly keepAlive?: boolean
  readonly keepAliveInitialDelay?: number
}

/** The idle time that libuv 1.46 sets if keepalive is turned on while a socket connects. It stays if no other one is given. */
const CONNECTING_IDLE_SECONDS = 60

const wholeSeconds = (ms: number | undefined): number => Math.trunc(Number(ms) / 1_000) || 0

/** The options of `net.connect`. */
export interface SocketOptions extends OwnOptions, Endpoint {
  readonly timeout?: number
}

export class Socket extends Duplex {
  connecting = false
  timeout: number | undefined
  bytesRead = 0
  bytesWritten = 0
  remoteAddress: string | undefined
  remotePort: number | undefined
  remoteFamily: string | undefined
  private remote: Remote = { host: '', port: 0 }
  /** `ended`: the other side has closed the connection. `gone`: it has also rejected data since. */
  private peerState: 'open' | 'ended' | 'gone' = 'open'
  /** The receiver of its data: itself, or the secure socket that has taken over. */
  protected receiver: Socket = this
  private pipeline: Pipe | undefined
  private idle: ReturnType<typeof timers.setTimeout> | undefined
  /** The idle time of TCP keepalive, 0 for that of the system; undefined if it is off. */
  private keepAliveSeconds: number | undefined

  constructor(options: OwnOptions = {}) {
    super({
      ...options,
      allowHalfOpen: options.allowHalfOpen === true,
      emitClose: false,
      autoDestroy: true,
      decodeStrings: false,
    })
    if (options.keepAlive) this.keepAliveSeconds = wholeSeconds(options.keepAliveInitialDelay)
    if (options.allowHalfOpen !== true) this.once('end', () => this.refuseWrites())
  }

  connect(...given: readonly unknown[]): this {
    const endpoint = endpointOf(given)
    checkEndpoint(endpoint)
    const done = functionIn(given)
    if (done !== undefined) this.once('connect', done)
    if (this.destroyed) (this as unknown as { _undestroy(): void })._undestroy()
    this.connecting = true
    this.peerState = 'open'
    this.remoteAddress = this.remotePort = this.remoteFamily = undefined
    this.touch()
    const { host, port } = (this.remote = remoteOf(endpoint))
    const peer = ofServices().has(nameOf(this.remote)) ? 'services' : 'backend'
    this.pipeline = outside.connect(peer, host, port, (event) => this.receiver.onEvent(event))
    if (!endpoint.path && isIP(host) === 0) outside.setImmediate(() => this.receiver.lookedUp())
    return this
  }

  private lookedUp(): void {
    const { host } = this.remote
    if (this.connecting) this.emit('lookup', null, addressOfHost(host), familyOf(host), host)
  }

  /** Takes over the connection of another socket. Closing one of them closes both. */
  protected takeOver(other: Socket): void {
    other.receiver = this
    this.pipeline = other.pipeline
    this.connecting = other.connecting
    this.remote = other.remote
    if (!other.pending) this.opened()
    else this.once('connect', () => other.announce())
    other.pipeline &&= { ...other.pipeline, close: () => this.destroy() }
    this.once('close', () => other.destroy())
  }

  private opened(): void {
    const { host, port } = this.remote
    this.connecting = false
    this.remoteAddress = addressOfHost(host)
    this.remotePort = port
    this.remoteFamily = `IPv${familyOf(host)}`
  }

  private announce(): void {
    this.opened()
    if (this.keepAliveSeconds !== undefined) this.pipeline?.keepAlive?.(true, this.keepAliveSeconds)
    this.emit('connect')
    this.emit('ready')
    if (!this.isPaused()) this.read(0)
  }

  private onEvent(event: SocketEvent): void {
    if (this.destroyed) return
    this.touch()
    switch (event.kind) {
      case 'connect':
        this.announce()
        return
      case 'data':
        this.bytesRead += event.bytes.length
        this.handOut(event.bytes)
        return
      case 'response':
        this.emit(RESPONSE, event.response)
        return
      case 'end':
        if (this.peerState === 'open') this.peerState = 'ended'
        this.push(null)
        this.read(0)
        return
      case 'error':
        this.fail(event.code)
    }
  }

  private fail(code: string): void {
    if (this.connecting) {
      const { host, port } = this.remote
      const error = connectionError(code, host, port)
      if (code === 'ENOTFOUND') this.emit('lookup', error, undefined, undefined, host)
      this.destroy(error)
    } else if (this.peerState === 'open') this.destroy(systemError('read', code))
    // Nothing is read after the end, so only the next write notices the error.
    else this.peerState = 'gone'
  }

  /** Sends an HTTP request, at once or when the connection is open. */
  sendRequest(request: HttpRequest): void {
    if (this.destroyed) return
    const send = this.pipeline?.request ?? refuseConnection()
    this.touch()
    send(request)
  }

  /** The event to wait for before data can be sent, if any. */
  get awaitedEvent(): string | undefined {
    return this.connecting ? 'connect' : undefined
  }

  /** Delivers data: directly if there is a reader and the buffer is empty. */
  private handOut(bytes: Buffer): void {
    const isAwaited = this.readableFlowing === true && this.readableLength === 0
    if (isAwaited && this.readableEncoding === null) this.emit('data', bytes)
    else this.push(bytes)
  }

  override _read(): void {
    // Data arrives without being requested.
  }

  /** Does nothing, because each write must be sent at once to be attributed to its client. */
  override cork(): void {}
  override uncork(): void {}

  /** Sends directly if possible, because the queue of a stream would be as slow as the rest of a request. */
  override write(chunk: Buffer | string, ...rest: readonly unknown[]): boolean {
    const isOpen = this.pipeline !== undefined && this.awaitedEvent === undefined && this.writable
    if (!isOpen || this.peerState !== 'open' || rest.length > 0 || this.writableLength > 0) {
      return Reflect.apply(super.write, this, [chunk, ...rest]) as boolean
    }
    this._write(chunk, 'utf8', () => undefined)
    return true
  }

  override _write(chunk: Buffer | string, encoding: BufferEncoding, done: Done): void {
    this._writev([{ chunk, encoding }], done)
  }

  override _writev(chunks: readonly Chunk[], done: Done): void {
    const { awaitedEvent } = this
    if (awaitedEvent !== undefined) {
      this.waitFor(awaitedEvent, () => this._writev(chunks, done), done)
      return
    }
    if (this.pipeline === undefined) {
      done(coded(new Error('Socket is closed'), 'ERR_SOCKET_CLOSED'))
      return
    }
    if (this.peerState === 'gone') {
      done(systemError('write', 'EPIPE'))
      return
    }
    this.touch()
    const [first] = chunks
    const bytes = chunks.length === 1 ? bytesOf(first as Chunk) : Buffer.concat(chunks.map(bytesOf))
    this.bytesWritten += bytes.length
    this.pipeline.write(bytes)
    done()
  }

  private waitFor(event: string, next: () => void, done: Done): void {
    const closed = (): void =>
      done(
        coded(
          new Error('Socket closed before the connection was established'),
          'ERR_SOCKET_CLOSED_BEFORE_CONNECTION',
        ),
      )
    this.once('close', closed)
    this.once(event, () => {
      this.off('close', closed)
      next()
    })
  }

  /** Handles the end of the connection by the other side: later writes fail. */
  private refuseWrites(): void {
    this.write = ((chunk: string, ...rest: readonly unknown[]): boolean => {
      if (!this.writableEnded)
        return Reflect.apply(Duplex.prototype.write, this, [chunk, ...rest]) as boolean
      const error = coded(new Error('This socket has been ended by the other party'), 'EPIPE')
      const done = rest.at(-1)
      if (typeof done === 'function') outside.nextTick(() => (done as Done)(error))
      this.destroy(error)
      return false
    }) as typeof this.write
  }

  override _final(done: Done): void {
    const event = this.pending ? 'connect' : this.awaitedEvent
    if (event !== undefined) {
      this.once(event, () => this._final(done))
      return
    }
    outside.setImmediate(() => {
      this.pipeline?.end()
      done()
    })
  }

  override _destroy(error: Error | null, done: Done): void {
    this.connecting = false
    this.idle?.close()
    this.idle = undefined
    const isOpen = this.pipeline !== undefined
    this.pipeline?.close()
    this.pipeline = undefined
    done(error)
    const close = (): void => void this.emit('close', isOpen && error !== null)
    if (isOpen) outside.setImmediate(close)
    else outside.nextTick(close)
  }

  destroySoon(): void {
    if (this.writable) this.end()
    if (this.writableFinished) this.destroy()
    else this.once('finish', () => this.destroy())
  }

  resetAndDestroy(): this {
    return this.destroy()
  }

  private touch(): void {
    this.idle?.refresh()
  }

  setTimeout(ms: number, done?: Done): this {
    if (this.destroyed) return this
    checkTimeout(ms)
    this.idle?.close()
    this.idle = undefined
    this.timeout = ms
    if (ms > 0) {
      this.idle = timers.setTimeout(() => this.emit('timeout'), ms)
      if (done !== undefined) this.once('timeout', done)
    } else if (done !== undefined) this.off('timeout', done)
    return this
  }

  setNoDelay(): this {
    return this
  }

  setKeepAlive(isOn = false, delayMs?: number): this {
    const seconds = wholeSeconds(delayMs)
    const byDefault = this.connecting ? CONNECTING_IDLE_SECONDS : 0
    this.keepAliveSeconds = isOn ? seconds || byDefault : undefined
    if (!this.connecting) this.pipeline?.keepAlive?.(isOn, seconds)
    return this
  }

  ref(): this {
    return this
  }

  unref(): this {
    return this
  }

  get pending(): boolean {
    return this.connecting || this.pipeline === undefined
  }

  get readyState(): string {
    if (this.connecting) return 'opening'
    if (this.readable) return this.writable ? 'open' : 'readOnly'
    return this.writable ? 'writeOnly' : 'closed'
  }

  get localAddress(): string | undefined {
    return this.pending ? undefined : LOOPBACK
  }

  get localPort(): number | undefined {
    return this.pending ? undefined : 1
  }

  get localFamily(): string | undefined {
    return this.pending ? undefined : 'IPv4'
  }

  address(): object {
    if (this.pending) return {}
    return { address: this.localAddress, family: this.localFamily, port: this.localPort }
  }
}

/** `net.connect`. */
export const connect = (...given: readonly unknown[]): Socket => {
  const options: SocketOptions = endpointOf(given)
  const socket = new Socket(options)
  if (options.timeout) socket.setTimeout(options.timeout)
  return socket.connect(...given)
}

export const net = partialModule('net', {
  available: ['isIP', 'isIPv4', 'isIPv6', 'BlockList', 'SocketAddress'],
  own: {
    Socket,
    Stream: Socket,
    connect,
    createConnection: connect,
    ...servers,
    getDefaultAutoSelectFamily: () => true,
    setDefaultAutoSelectFamily: () => undefined,
  },
  refusal: {
    because: 'waits for connections, but simulated processes cannot reach each other',
    instead: '`export const services` in the module, which answers requests over http',
  },
})
