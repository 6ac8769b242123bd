/** `http` and `https`: requests to simulated services. */

import { Readable, Writable } from 'node:stream'
import type { Cancel, HttpOutcome, HttpResponse } from '../process/outside.ts'
import { host as node, outside } from './environment.ts'
import { aborted, coded, connectionError } from './node-errors.ts'
import { EventEmitter } from './events.ts'
import { partialModule } from './partial-modules.ts'
import { Socket } from './net.ts'
import { httpServers, httpsServers } from './server.ts'
import { timers } from './timers.ts'

type Done = (error?: Error | null) => void
type Value = string | number | readonly string[]

interface Options {
  readonly protocol?: string
  readonly hostname?: string
  readonly host?: string
  readonly port?: number | string
  readonly path?: string
  readonly method?: string
  readonly headers?: Readonly<Record<string, Value>> | readonly string[]
  readonly auth?: string
  readonly timeout?: number
  readonly signal?: AbortSignal
  readonly agent?: unknown
}

const { urlToHttpOptions } = node.builtin('url')
const { STATUS_CODES } = node.builtin('http')

/** `http.Agent`: stores its options, but pools no connections. */
class Agent extends EventEmitter {
  readonly options: object
  readonly requests = {}
  readonly sockets = {}
  readonly freeSockets = {}
  readonly maxSockets = Infinity
  readonly protocol: string = 'http:'
  readonly defaultPort: number = 80

  constructor(options: object = {}) {
    super()
    this.options = options
    Object.assign(this, options)
  }

  addRequest(): void {
    // Requests do not use the connections of an agent.
  }

  destroy(): void {
    // There is nothing to close.
  }
}

class SecureAgent extends Agent {
  override readonly protocol = 'https:'
  override readonly defaultPort = 443
}

/** `http.IncomingMessage`: a response. */
export class IncomingMessage extends Readable {
  readonly httpVersion = '1.1'
  readonly httpVersionMajor = 1
  readonly httpVersionMinor = 1
  readonly statusCode: number
  readonly statusMessage: string
  readonly headers: HttpResponse['headers']
  readonly rawHeaders: readonly string[]
  readonly trailers = {}
  readonly rawTrailers = []
  readonly socket: Socket
  readonly connection: Socket
  complete = false
  aborted = false

  constructor(socket: Socket, { status, headers, body }: HttpResponse) {
    super({ read: () => undefined })
    this.socket = this.connection = socket
    this.statusCode = status
    this.statusMessage = STATUS_CODES[status] ?? ''
    this.headers = headers
    this.rawHeaders = Object.entries(headers).flatMap(([name, value]) =>
      [value].flat().flatMap((each) => [name, each as string]),
    )
    this.once('end', () => {
      this.complete = true
    })
    if (body.length > 0) this.push(body)
    this.push(null)
  }

  setTimeout(): this {
    return this
  }
}

const hungUp = (): Error => coded(new Error('socket hang up'), 'ECONNRESET')

export class ClientRequest extends Writable {
  readonly method: string
  readonly protocol: string
  readonly host: string
  readonly path: string
  readonly agent: unknown
  readonly socket = new Socket()
  readonly connection = this.socket
  reusedSocket = false
  aborted = false
  headersSent = false
  res: IncomingMessage | null = null
  private readonly port: number
  private readonly fields = new Map<string, { readonly name: string; readonly value: Value }>()
  private readonly chunks: Buffer[] = []
  private cancel: Cancel | undefined
  private idle: ReturnType<typeof timers.setTimeout> | undefined

  constructor(defaults: Agent, options: Options, done?: (response: IncomingMessage) => void) {
    super({ autoDestroy: false })
    this.protocol = options.protocol ?? defaults.protocol
    if (this.protocol !== defaults.protocol) {
      const wrong = `Protocol "${this.protocol}" not supported. Expected "${defaults.protocol}"`
      throw coded(new TypeError(wrong), 'ERR_INVALID_PROTOCOL')
    }
    this.method = (options.method ?? 'GET').toUpperCase()
    this.host = options.hostname ?? options.host ?? 'localhost'
    this.port = Number(options.port || defaults.defaultPort)
    this.path = options.path ?? '/'
    this.agent = options.agent ?? defaults
    this.takeHeaders(options.headers)
    const isUsual = this.port === defaults.defaultPort
    if (!this.hasHeader('host')) {
      this.setHeader('Host', isUsual ? this.host : `${this.host}:${this.port}`)
    }
    if (options.auth !== undefined && options.auth !== null) {
      this.setHeader('Authorization', `Basic ${Buffer.from(options.auth).toString('base64')}`)
    }
    if (done !== undefined) this.once('response', done)
    if (options.timeout !== undefined) this.setTimeout(options.timeout)
    this.obey(options.signal)
    outside.tick(() => this.emit('socket', this.socket))
  }

  private takeHeaders(headers: Options['headers'] = {}): void {
    const list = Array.isArray(headers) ? (headers as readonly string[]) : undefined
    if (list === undefined) {
      for (const [name, value] of Object.entries(headers)) this.setHeader(name, value as Value)
    }
    for (let at = 0; list !== undefined && at < list.length; at += 2) {
      this.setHeader(list[at] as string, list[at + 1] as string)
    }
  }

  private obey(signal: AbortSignal | undefined): void {
    const abort = (): void => void this.destroy(aborted(signal))
    if (signal?.aborted === true) outside.tick(abort)
    else signal?.addEventListener('abort', abort, { once: true })
  }

  override _write(chunk: Buffer, _encoding: BufferEncoding, done: Done): void {
    this.chunks.push(chunk)
    done()
  }

  override _final(done: Done): void {
    this.headersSent = true
    const request = {
      method: this.method,
      host: this.host,
      port: this.port,
      isSecure: this.protocol === 'https:',
      path: this.path,
      headers: Object.fromEntries(
        [...this.fields].map(([name, { value }]) => [
          name,
          typeof value === 'object' ? value : String(value),
        ]),
      ),
      body: Buffer.concat(this.chunks),
    }
    this.cancel = outside.request(request, (outcome) => this.hear(outcome))
    done()
  }

  private hear(outcome: HttpOutcome): void {
    this.cancel = undefined
    if (this.destroyed) return
    if ('code' in outcome) {
      const { code } = outcome
      this.destroy(code === 'ECONNRESET' ? hungUp() : connectionError(code, this.host, this.port))
      return
    }
    this.idle?.refresh()
    const response = new IncomingMessage(this.socket, outcome)
    this.res = response
    response.once('end', () => this.destroy())
    response.once('close', () => this.destroy())
    if (!this.emit('response', response)) response.resume()
  }

  override _destroy(error: Error | null, done: Done): void {
    this.idle?.close()
    this.cancel?.()
    if (this.res === null) done(error ?? hungUp())
    else {
      if (!this.res.complete) this.res.destroy(error ?? coded(new Error('aborted'), 'ECONNRESET'))
      done(null)
    }
  }

  abort(): void {
    if (this.aborted) return
    this.aborted = true
    outside.tick(() => this.emit('abort'))
    this.destroy()
  }

  setTimeout(ms: number, done?: () => void): this {
    if (done !== undefined) this.once('timeout', done)
    this.idle?.close()
    this.idle = ms > 0 ? timers.setTimeout(() => this.emit('timeout'), ms) : undefined
    return this
  }

  setHeader(name: string, value: Value): this {
    this.fields.set(name.toLowerCase(), { name, value })
    return this
  }

  getHeader(name: string): Value | undefined {
    return this.fields.get(name.toLowerCase())?.value
  }

  hasHeader(name: string): boolean {
    return this.fields.has(name.toLowerCase())
  }

  removeHeader(name: string): void {
    this.fields.delete(name.toLowerCase())
  }

  getHeaders(): Record<string, Value> {
    return Object.fromEntries([...this.fields].map(([name, { value }]) => [name, value]))
  }

  getHeaderNames(): readonly string[] {
    return [...this.fields.keys()]
  }

  getRawHeaderNames(): readonly string[] {
    return [...this.fields.values()].map(({ name }) => name)
  }

  flushHeaders(): void {
    // Headers are sent with the body.
  }

  setNoDelay(): void {
    // There is nothing to set.
  }

  setSocketKeepAlive(): void {
    // There is nothing to set.
  }
}

type Given = readonly [first: string | URL | Options, ...rest: readonly unknown[]]

const optionsOf = ([first, second]: Given): Options => {
  const more = (typeof second === 'object' ? second : {}) as Options
  if (typeof first !== 'string' && !(first instanceof URL)) return first
  return { ...(urlToHttpOptions(new URL(first)) as Options), ...more }
}

const client = (name: string, Own: typeof Agent, servers: object): object => {
  const globalAgent = new Own()
  const request = (...given: Given): ClientRequest =>
    new ClientRequest(
      globalAgent,
      optionsOf(given),
      given.find((each) => typeof each === 'function') as () => void,
    )
  return partialModule(name, {
    available: ['validateHeaderName', 'validateHeaderValue'],
    own: {
      Agent: Own,
      globalAgent,
      ...servers,
      request,
      get(...given: Given): ClientRequest {
        const made = request(...given)
        made.end()
        return made
      },
      ...(name === 'http'
        ? { ClientRequest, IncomingMessage, OutgoingMessage: ClientRequest }
        : {}),
    },
    refusal: {
      because: 'waits for requests, but simulated processes cannot reach each other',
      instead: '`export const services` in the module, which answers requests',
    },
  })
}

export const http = client('http', Agent, httpServers)

export const https = client('https', SecureAgent, httpsServers)
