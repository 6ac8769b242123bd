/** `http.OutgoingMessage`: collects the headers and the body of a request. */

import { Stream } from 'node:stream'
import type { HttpRequest } from '../outside.ts'
import { outside } from './environment.ts'
import { functionIn } from './endpoint.ts'
import { coded, wrongType } from './node-errors.ts'

/** The value of a header. */
export type HeaderValue = string | number | readonly string[]

/** The parts of a request that its message provides. */
export type Content = Pick<HttpRequest, 'headers' | 'body'>

const bytesOf = (chunk: unknown, encoding: unknown): Buffer => {
  if (chunk instanceof Uint8Array) return Buffer.from(chunk)
  if (typeof chunk !== 'string') {
    throw wrongType('chunk', 'of type string or an instance of Buffer or Uint8Array', chunk)
  }
  return Buffer.from(chunk, typeof encoding === 'string' ? (encoding as BufferEncoding) : 'utf8')
}

/** As in Node it is no `Writable`: its socket decides when it has finished, failed or closed. */
export abstract class OutgoingMessage extends Stream {
  writable = true
  destroyed = false
  /** Whether `end` was called. */
  finished = false
  writableFinished = false
  shouldKeepAlive = false
  /** Whether it gets a header for the length of its body if it has none. */
  useChunkedEncodingByDefault = true
  private readonly fields = new Map<string, readonly [name: string, value: HeaderValue]>()
  private readonly chunks: Buffer[] = []
  /** The headers as they are sent, once they can no longer be changed. */
  private head: Record<string, string | readonly string[]> | undefined

  /** Sends the complete message, as soon as there is a socket. */
  protected abstract send(content: Content): void

  get headersSent(): boolean {
    return this.head !== undefined
  }

  get writableEnded(): boolean {
    return this.finished
  }

  write(chunk: unknown, ...rest: readonly unknown[]): boolean {
    const bytes = bytesOf(chunk, rest[0])
    const done = functionIn(rest)
    if (this.finished || this.destroyed) {
      this.refuseData(done)
      return false
    }
    this.flushHeaders()
    this.chunks.push(bytes)
    if (done !== undefined) outside.nextTick(done)
    return true
  }

  end(...given: readonly unknown[]): this {
    const [chunk, encoding] = given
    const done = functionIn(given)
    const hasData = Boolean(chunk) && chunk !== done
    if (this.finished && hasData) this.refuseData(done)
    else if (this.writableFinished) {
      const message = 'Cannot call end after a stream was finished'
      done?.(coded(new Error(message), 'ERR_STREAM_ALREADY_FINISHED'))
    } else if (done !== undefined) this.once('finish', done)
    if (this.finished) return this
    if (hasData) this.chunks.push(bytesOf(chunk, encoding))
    const body = Buffer.concat(this.chunks)
    const headers = (this.head ??= this.headWith(body.length))
    this.finished = true
    // A server finds no body in a request that does not announce one.
    const isAnnounced = 'content-length' in headers || 'transfer-encoding' in headers
    this.send({ headers, body: isAnnounced ? body : Buffer.alloc(0) })
    return this
  }

  private refuseData(done: ((error: Error) => void) | undefined): void {
    const error = this.finished
      ? coded(new Error('write after end'), 'ERR_STREAM_WRITE_AFTER_END')
      : coded(new Error('Cannot call write after a stream was destroyed'), 'ERR_STREAM_DESTROYED')
    outside.nextTick(() => {
      done?.(error)
      if (!this.destroyed) this.emit('error', error)
    })
  }

  /** The headers with those that Node adds. `length`: that of the body, if it is known. */
  private headWith(length?: number): Record<string, string | readonly string[]> {
    const head: Record<string, string | readonly string[]> = {}
    for (const [name, [, value]] of this.fields) {
      head[name] = typeof value === 'object' ? value : String(value)
    }
    head['connection'] ??= this.shouldKeepAlive ? 'keep-alive' : 'close'
    this.shouldKeepAlive = !/\bclose\b/i.test(String(head['connection']))
    const isAnnounced = 'content-length' in head || 'transfer-encoding' in head
    if (isAnnounced || !this.useChunkedEncodingByDefault) return head
    return length === undefined
      ? { ...head, 'transfer-encoding': 'chunked' }
      : { ...head, 'content-length': String(length) }
  }

  /** Fixes the headers. They are sent together with the body. */
  flushHeaders(): void {
    this.head ??= this.headWith()
  }

  private checkUnsent(verb: string): void {
    if (!this.headersSent) return
    const message = `Cannot ${verb} headers after they are sent to the client`
    throw coded(new Error(message), 'ERR_HTTP_HEADERS_SENT')
  }

  setHeader(name: string, value: HeaderValue): this {
    this.checkUnsent('set')
    this.fields.set(name.toLowerCase(), [name, value])
    return this
  }

  appendHeader(name: string, value: string | readonly string[]): this {
    this.checkUnsent('append')
    const known = this.getHeader(name)
    return this.setHeader(name, known === undefined ? value : [known, value].flat().map(String))
  }

  removeHeader(name: string): void {
    this.checkUnsent('remove')
    this.fields.delete(name.toLowerCase())
  }

  getHeader(name: string): HeaderValue | undefined {
    return this.fields.get(name.toLowerCase())?.[1]
  }

  hasHeader(name: string): boolean {
    return this.fields.has(name.toLowerCase())
  }

  getHeaders(): Record<string, HeaderValue> {
    const headers = Object.create(null) as Record<string, HeaderValue>
    for (const [name, [, value]] of this.fields) headers[name] = value
    return headers
  }

  getHeaderNames(): readonly string[] {
    return [...this.fields.keys()]
  }

  getRawHeaderNames(): readonly string[] {
    return [...this.fields.values()].map(([name]) => name)
  }

  cork(): void {
    // Nothing is sent before the end.
  }

  uncork(): void {
    // Nothing is sent before the end.
  }
}
