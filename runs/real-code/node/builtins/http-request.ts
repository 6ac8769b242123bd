/** `http.ClientRequest`: gets a socket from its agent, sends a request on it, and reports what happens. */

import type { HttpResponse } from '../outside.ts'
import { outside } from './environment.ts'
import { snapshot } from './async-context.ts'
import { createWith } from './http-agent.ts'
import type { Agent, AgentOptions, Created, PooledRequest, PooledSocket } from './http-agent.ts'
import { OutgoingMessage } from './http-message.ts'
import type { Content, HeaderValue } from './http-message.ts'
import { IncomingMessage } from './http-response.ts'
import { expectHttp, refuseConnection, RESPONSE, Socket } from './net.ts'
import { aborted, coded } from './node-errors.ts'

/** The options of `http.request`. */
export interface RequestOptions extends AgentOptions {
  readonly protocol?: string
  readonly hostname?: string
  readonly defaultPort?: number
  readonly method?: string
  /** As an object, or names and values in turn. */
  readonly headers?: Readonly<Record<string, HeaderValue>> | readonly string[] | null
  readonly setHost?: boolean
  readonly auth?: string | null
  readonly signal?: AbortSignal
  readonly agent?: Agent | false | null
  readonly createConnection?: (options: object, done: Created) => Socket | undefined
}

const WITHOUT_BODY = ['GET', 'HEAD', 'DELETE', 'OPTIONS', 'TRACE', 'CONNECT']
const EMPTY_STATUSES = [204, 304]

const hungUp = (): Error => coded(new Error('socket hang up'), 'ECONNRESET')

const agentOf = ({ agent, createConnection }: RequestOptions, usual: Agent): Agent | undefined => {
  if (agent === false) return new (usual.constructor as typeof Agent)()
  return agent ?? (createConnection === undefined ? usual : undefined)
}

export class ClientRequest extends OutgoingMessage implements PooledRequest {
  readonly method: string
  readonly protocol: string
  readonly host: string
  readonly agent: Agent | undefined
  readonly timeout: number | undefined
  readonly inOwnContext: (task: () => void) => void = snapshot()
  path: string
  socket: PooledSocket | null = null
  res: IncomingMessage | null = null
  reusedSocket = false
  aborted = false
  closed = false
  /** The complete message, while it waits for a socket. */
  private content: Content | undefined
  /** The reason for which it was destroyed. */
  private reason: Error | undefined
  private hasFailed = false
  /** Whether it reports the next timeout of its socket. */
  private isTimed: boolean
  /** Functions that remove its listeners from the socket and the signal. */
  private readonly stops: (() => void)[] = []

  constructor(usual: Agent, options: RequestOptions, done?: (response: IncomingMessage) => void) {
    super()
    const agent = (this.agent = agentOf(options, usual))
    this.protocol = options.protocol || usual.protocol
    const expected = agent?.protocol || usual.protocol
    if (this.protocol !== expected) {
      const wrong = `Protocol "${this.protocol}" not supported. Expected "${expected}"`
      throw coded(new TypeError(wrong), 'ERR_INVALID_PROTOCOL')
    }
    this.method = (options.method || 'GET').toUpperCase()
    this.host = options.hostname || options.host || 'localhost'
    this.path = options.path || '/'
    this.timeout = options.timeout
    this.isTimed = options.timeout !== undefined || Boolean(agent?.options?.timeout)
    this.useChunkedEncodingByDefault = !WITHOUT_BODY.includes(this.method)
    this.shouldKeepAlive =
      agent !== undefined && (agent.keepAlive || Number.isFinite(agent.maxSockets))
    const defaultPort = options.defaultPort || agent?.defaultPort || usual.defaultPort
    const port = options.port || defaultPort
    this.takeHeaders(options, Number(port) === defaultPort ? '' : `:${port}`)
    if (done !== undefined) this.once('response', done)
    const { signal, ...others } = options
    if (signal) this.obey(signal)
    this.askForSocket({ ...others, host: this.host, port })
  }

  get connection(): Socket | null {
    return this.socket
  }

  private takeHeaders({ headers, setHost, auth }: RequestOptions, port: string): void {
    if (Array.isArray(headers)) {
      const list = headers as readonly string[]
      for (let at = 0; at < list.length; at += 2) {
        this.appendHeader(list[at] as string, list[at + 1] as string)
      }
      return
    }
    for (const [name, value] of Object.entries(headers ?? {})) this.setHeader(name, value)
    if (setHost !== false && !this.hasHeader('host')) {
      this.setHeader('Host', (this.host.includes(':') ? `[${this.host}]` : this.host) + port)
    }
    if (auth && !this.hasHeader('authorization')) {
      this.setHeader('Authorization', `Basic ${Buffer.from(auth).toString('base64')}`)
    }
  }

  private obey(signal: AbortSignal): void {
    const abort = (): void => void this.destroy(aborted(signal))
    if (signal.aborted) abort()
    else signal.addEventListener('abort', abort)
    this.stops.push(() => signal.removeEventListener('abort', abort))
  }

  private askForSocket(options: RequestOptions & { host: string; port: number | string }): void {
    expectHttp({ host: options.host, port: options.port })
    if (this.agent !== undefined) {
      this.agent.addRequest(this, options)
      return
    }
    createWith(
      (created) => options.createConnection?.({ ...options, path: options.socketPath }, created),
      (error, socket) => this.onSocket(socket, error ?? undefined),
    )
  }

  /** Takes the socket, or the reason why there is none. */
  onSocket(socket: PooledSocket | undefined, error?: Error): void {
    this.inOwnContext(() =>
      outside.nextTick(() => {
        if (this.destroyed || error !== undefined) this.decline(socket, error)
        else this.use(socket instanceof Socket ? socket : refuseConnection())
      }),
    )
  }

  private decline(socket: Socket | undefined, error: Error | undefined): void {
    if (error === undefined && this.agent !== undefined) socket?.emit('free')
    else socket?.destroy()
    const reason = error ?? this.reason
    if (reason !== undefined || !this.aborted) this.emit('error', reason ?? hungUp())
    this.close()
  }

  private use(socket: PooledSocket): void {
    this.socket = socket
    socket._httpMessage = this
    this.listen(RESPONSE, (response: HttpResponse) => this.receive(socket, response))
    this.listen('error', (error: Error) => this.fail(error))
    this.listen('end', () => this.fail(this.missingResponse()))
    this.listen('close', () => this.socketClosed())
    this.listen('timeout', () => this.timedOut())
    this.emit('socket', socket)
    if (this.content !== undefined) this.send(this.content)
  }

  /** Listens to the socket, which may have been opened by other code. */
  private listen<Value>(event: string | symbol, heard: (value: Value) => void): void {
    const { socket } = this
    const listener = (value: Value): void => this.inOwnContext(() => heard(value))
    socket?.on(event, listener)
    this.stops.push(() => socket?.off(event, listener))
  }

  protected send(content: Content): void {
    const { socket, method, host, path } = this
    this.content = content
    if (socket === null || this.destroyed) return
    this.content = undefined
    this.inOwnContext(() => socket.sendRequest({ method, host, path, ...content }))
    const finish = (): void =>
      outside.nextTick(() => {
        this.writableFinished = true
        this.emit('finish')
      })
    if (socket.awaitedEvent === undefined) finish()
    else this.listen(socket.awaitedEvent, finish)
  }

  private receive(socket: Socket, answer: HttpResponse): void {
    const response = (this.res = new IncomingMessage(socket, this, answer))
    if (/\bclose\b/i.test(String(answer.headers['connection']))) this.shouldKeepAlive = false
    response.on('end', () => this.inOwnContext(() => this.release(socket, response)))
    if (!this.emit('response', response)) response._dump()
    const hasBody = this.method !== 'HEAD' && !EMPTY_STATUSES.includes(answer.status)
    if (hasBody && answer.body.length > 0 && !this.destroyed) response.push(answer.body)
    response.complete = true
    response.push(null)
  }

  /** Gives the socket back when the response has been read. */
  private release(socket: Socket, response: IncomingMessage): void {
    if (this.closed || socket.destroyed) return
    if (!this.shouldKeepAlive) {
      socket.destroySoon()
      return
    }
    if (this.isTimed) socket.setTimeout(0)
    this.stopListening()
    this.destroyed = true
    response.socket = null
    outside.nextTick(() => {
      this.close()
      socket.emit('free')
    })
  }

  private timedOut(): void {
    const { isTimed } = this
    this.isTimed = false
    if (isTimed) this.emit('timeout')
    this.res?.emit('timeout')
  }

  /** The error for a connection that ends now, if one is due. */
  private missingResponse(): Error | undefined {
    return this.res === null && !this.hasFailed ? hungUp() : undefined
  }

  private fail(error: Error | undefined): void {
    if (error !== undefined) {
      this.hasFailed = true
      this.emit('error', error)
    }
    this.socket?.destroy()
  }

  private socketClosed(): void {
    this.destroyed = true
    this.fail(this.missingResponse())
    this.close()
  }

  private stopListening(): void {
    for (const stop of this.stops.splice(0)) stop()
  }

  private close(): void {
    this.stopListening()
    this.destroyed = this.closed = true
    this.emit('close')
  }

  destroy(error?: Error): this {
    if (this.destroyed) return this
    this.destroyed = true
    this.reason = error
    this.res?._dump()
    this.socket?.destroy(error)
    return this
  }

  abort(): void {
    if (this.aborted) return
    this.aborted = true
    outside.nextTick(() => this.emit('abort'))
    this.destroy()
  }

  /** Unlike the option `timeout`, it does not count the time until the connection is open. */
  setTimeout(ms: number, done?: () => void): this {
    if (this.res?.readableEnded === true) return this
    this.isTimed = true
    if (done !== undefined) this.once('timeout', done)
    const start = (socket: Socket): void => {
      if (socket.connecting) socket.once('connect', () => socket.setTimeout(ms))
      else socket.setTimeout(ms)
    }
    if (this.socket === null) this.once('socket', start)
    else start(this.socket)
    return this
  }

  clearTimeout(done?: () => void): void {
    this.setTimeout(0, done)
  }

  setNoDelay(): void {
    // There is nothing to set.
  }

  setSocketKeepAlive(): void {
    // There is nothing to set.
  }
}
