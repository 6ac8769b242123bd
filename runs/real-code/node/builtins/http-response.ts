/** `http.IncomingMessage`: the response to a request. */

import { Readable } from 'node:stream'
import type { HttpResponse } from '../outside.ts'
import { host, outside } from './environment.ts'
import type { Socket } from './net.ts'

const { STATUS_CODES } = host.builtin('http')

export class IncomingMessage extends Readable {
  readonly httpVersion = '1.1'
  readonly httpVersionMajor = 1
  readonly httpVersionMinor = 1
  readonly url = ''
  readonly method = null
  readonly statusCode: number
  readonly statusMessage: string
  readonly headers: HttpResponse['headers']
  readonly rawHeaders: readonly string[]
  readonly trailers = {}
  readonly rawTrailers = []
  readonly req: object
  /** Null once the connection is back in its pool. */
  socket: Socket | null
  /** Whether all of it has arrived. */
  complete = false
  aborted = false

  constructor(socket: Socket, request: object, { status, headers }: HttpResponse) {
    super({ read: () => undefined })
    this.socket = socket
    this.req = request
    this.statusCode = status
    this.statusMessage = STATUS_CODES[status] ?? ''
    this.headers = headers
    this.rawHeaders = Object.entries(headers).flatMap(([name, value]) =>
      [value].flat().flatMap((each) => [name, each as string]),
    )
  }

  get connection(): Socket | null {
    return this.socket
  }

  setTimeout(ms: number, done?: () => void): this {
    if (done !== undefined) this.on('timeout', done)
    this.socket?.setTimeout(ms)
    return this
  }

  /** Discards the body. */
  _dump(): void {
    this.removeAllListeners('data')
    this.resume()
  }

  override _destroy(error: Error | null, done: (error: Error | null) => void): void {
    if (!this.readableEnded || !this.complete) {
      this.aborted = true
      this.emit('aborted')
      this.socket?.destroy(error ?? undefined)
    }
    // Unlike other streams, it emits an error only if there is a listener.
    outside.nextTick(() => done(this.listenerCount('error') === 0 ? null : error))
  }
}
