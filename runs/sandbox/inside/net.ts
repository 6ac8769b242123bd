/** `net`: sockets over the simulated network, and servers without clients. */

import { Duplex } from 'node:stream'
import type { DuplexOptions } from 'node:stream'
import type { Heard, Pipe } from '../process/outside.ts'
import { host, outside } from './environment.ts'
import { endpointOf } from './endpoint.ts'
import { coded, connectionError, systemError } from './node-errors.ts'
import { partialModule } from './partial-modules.ts'
import { servers } from './server.ts'
import { timers } from './timers.ts'

const { Buffer } = host.global

type Done = (error?: Error | null) => void

interface Chunk {
  readonly chunk: Buffer | string
  readonly encoding: BufferEncoding
}

const bytesOf = ({ chunk, encoding }: Chunk): Buffer =>
  typeof chunk === 'string' ? Buffer.from(chunk, encoding) : chunk

export class Socket extends Duplex {
  connecting = false
  timeout = 0
  bytesRead = 0
  bytesWritten = 0
  remoteAddress: string | undefined
  remotePort: number | undefined
  readonly remoteFamily = 'IPv4'
  readonly localAddress = '127.0.0.1'
  readonly localPort = 1
  /** The receiver of its data: itself, or the secure socket that has taken over. */
  protected receiver: Socket = this
  private pipeline: Pipe | undefined
  private idle: ReturnType<typeof timers.setTimeout> | undefined

  constructor(options: DuplexOptions = {}) {
    super({
      ...options,
      allowHalfOpen: options.allowHalfOpen === true,
      emitClose: false,
      autoDestroy: true,
      decodeStrings: false,
    })
    if (options.allowHalfOpen !== true) this.once('end', () => this.refuseWrites())
  }

  connect(...given: readonly unknown[]): this {
    const { path, host = path ?? 'localhost', port = 0 } = endpointOf(given)
    const done = given.find((each) => typeof each === 'function')
    if (done !== undefined) this.once('connect', done as Done)
    if (this.destroyed) (this as unknown as { _undestroy(): void })._undestroy()
    this.connecting = true
    this.remotePort = Number(port)
    this.remoteAddress = host
    this.pipeline = outside.connect(host, this.remotePort, (heard) => this.receiver.hear(heard))
    return this
  }

  /** Takes over the connection of another socket. */
  protected takeOver(other: Socket): void {
    other.receiver = this
    this.pipeline = other.pipeline
    this.connecting = other.connecting
    this.remoteAddress = other.remoteAddress
    this.remotePort = other.remotePort
  }

  private hear(heard: Heard): void {
    if (this.destroyed) return
    this.touch()
    switch (heard.kind) {
      case 'connect':
        this.connecting = false
        this.emit('connect')
        this.emit('ready')
        if (!this.isPaused()) this.read(0)
        return
      case 'data':
        this.bytesRead += heard.bytes.length
        this.handOut(heard.bytes)
        return
      case 'end':
        this.push(null)
        this.read(0)
        return
      case 'error':
        this.destroy(
          this.connecting
            ? connectionError(heard.code, this.remoteAddress ?? '', this.remotePort ?? 0)
            : systemError('read', heard.code),
        )
    }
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
    const isOpen = this.pipeline !== undefined && !this.connecting && this.writable
    if (!isOpen || rest.length > 0 || this.writableLength > 0) {
      return Reflect.apply(super.write, this, [chunk, ...rest]) as boolean
    }
    this._write(chunk, 'utf8', () => undefined)
    return true
  }

  override _write(chunk: Buffer | string, encoding: BufferEncoding, done: Done): void {
    this._writev([{ chunk, encoding }], done)
  }

  override _writev(chunks: readonly Chunk[], done: Done): void {
    if (this.connecting) {
      this.whenConnected(() => this._writev(chunks, done), done)
      return
    }
    if (this.pipeline === undefined) {
      done(coded(new Error('Socket is closed'), 'ERR_SOCKET_CLOSED'))
      return
    }
    this.touch()
    const [first] = chunks
    const bytes = chunks.length === 1 ? bytesOf(first as Chunk) : Buffer.concat(chunks.map(bytesOf))
    this.bytesWritten += bytes.length
    this.pipeline.write(bytes)
    done()
  }

  private whenConnected(next: () => void, done: Done): void {
    const closed = (): void =>
      done(
        coded(
          new Error('Socket closed before the connection was established'),
          'ERR_SOCKET_CLOSED_BEFORE_CONNECTION',
        ),
      )
    this.once('close', closed)
    this.once('connect', () => {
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
      if (typeof done === 'function') outside.tick(() => (done as Done)(error))
      this.destroy(error)
      return false
    }) as typeof this.write
  }

  override _final(done: Done): void {
    if (this.pending) {
      this.once('connect', () => this._final(done))
      return
    }
    outside.soon(() => {
      this.pipeline?.end()
      done()
    })
  }

  override _destroy(error: Error | null, done: Done): void {
    this.connecting = false
    this.idle?.close()
    const isOpen = this.pipeline !== undefined
    this.pipeline?.close()
    this.pipeline = undefined
    done(error)
    const close = (): void => void this.emit('close', isOpen && error !== null)
    if (isOpen) outside.soon(close)
    else outside.tick(close)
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

  setKeepAlive(): this {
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

  address(): object {
    return { address: this.localAddress, port: this.localPort, family: this.remoteFamily }
  }
}

const connect = (...given: readonly unknown[]): Socket => {
  const [options] = given
  return new Socket(typeof options === 'object' ? (options as DuplexOptions) : {}).connect(...given)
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
