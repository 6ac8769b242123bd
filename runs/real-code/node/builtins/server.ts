/** Servers that a program opens, such as one for health checks. Simulated processes cannot reach each other, so nobody connects. */

import { eachOwn, outside } from './environment.ts'
import { callable } from './callable.ts'
import { addressOfHost, endpointOf, familyOf, functionIn } from './endpoint.ts'
import type { Endpoint, Listener } from './endpoint.ts'
import { coded } from './node-errors.ts'
import { EventEmitter } from './events.ts'

type Address = string | { readonly address: string; readonly family: string; readonly port: number }

/** Ports for servers that listen on any free port. */
const freePorts = eachOwn(() => ({ next: 49_152 }))

const addressOf = ({ path, port, host }: Endpoint): Address => {
  if (path !== undefined) return path
  return {
    address: addressOfHost(host ?? '::'),
    family: `IPv${familyOf(host ?? '::')}`,
    port: Number(port ?? 0) || freePorts().next++,
  }
}

class Server extends EventEmitter {
  private at: Address | null = null

  constructor(...given: readonly unknown[]) {
    super()
    const listener = functionIn(given)
    if (listener !== undefined) this.on(this.visit, listener)
  }

  /** Name of the event for a connection or request. */
  protected get visit(): string {
    return 'connection'
  }

  get listening(): boolean {
    return this.at !== null
  }

  listen(...given: readonly unknown[]): this {
    if (this.listening) {
      const twice = 'Listen method has been called more than once without closing.'
      throw coded(new Error(twice), 'ERR_SERVER_ALREADY_LISTEN')
    }
    const done = functionIn(given)
    if (done !== undefined) this.once('listening', done)
    this.at = addressOf(endpointOf(given))
    outside.nextTick(() => this.listening && this.emit('listening'))
    return this
  }

  address(): Address | null {
    return this.at
  }

  close(done?: Listener): this {
    const wasListening = this.listening
    this.at = null
    if (done !== undefined) {
      this.once('close', () =>
        wasListening
          ? done()
          : done(coded(new Error('Server is not running.'), 'ERR_SERVER_NOT_RUNNING')),
      )
    }
    outside.nextTick(() => this.emit('close'))
    return this
  }

  getConnections(done: (error: null, count: number) => void): this {
    outside.nextTick(() => done(null, 0))
    return this
  }

  ref(): this {
    return this
  }

  unref(): this {
    return this
  }
}

/** `http.Server` and `https.Server`. */
class HttpServer extends Server {
  timeout = 0
  keepAliveTimeout = 5_000
  headersTimeout = 60_000
  requestTimeout = 300_000
  maxHeadersCount = null
  maxRequestsPerSocket = 0

  protected override get visit(): string {
    return 'request'
  }

  setTimeout(ms: number): this {
    this.timeout = ms
    return this
  }

  closeAllConnections(): void {
    // There are none.
  }

  closeIdleConnections(): void {
    // There are none.
  }
}

class HttpsServer extends HttpServer {}

/** Exports of a module for its servers. */
const exported = (Made: typeof Server): object => ({
  Server: callable(Made),
  createServer: (...given: readonly unknown[]): Server => new Made(...given),
})

/** Exports of `net`. */
export const servers = exported(Server)

/** Exports of `http`. */
export const httpServers = exported(HttpServer)

/** Exports of `https`. */
export const httpsServers = exported(HttpsServer)
