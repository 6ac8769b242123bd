/** `tls`: the same connections without encryption. The handshake takes no time, and every certificate is trusted. */

import { outside } from './environment.ts'
import { endpointOf, functionIn } from './endpoint.ts'
import { partialModule } from './partial-modules.ts'
import { Socket } from './net.ts'
import type { SocketOptions } from './net.ts'

interface Options extends SocketOptions {
  /** An existing connection. */
  readonly socket?: Socket
  readonly servername?: string
}

const CIPHER = 'TLS_AES_256_GCM_SHA384'
const VERSION = 'TLSv1.3'

export class TLSSocket extends Socket {
  readonly encrypted = true
  readonly authorizationError = null
  authorized = false
  secureConnecting = true
  alpnProtocol: false | null = null
  servername: string | false | null = null
  /** `got` reads an internal class of Node from here while it is loaded. */
  readonly _handle: object = { _parentWrap: this }

  constructor(socket?: Socket, { allowHalfOpen, signal, servername }: Options = {}) {
    super({ allowHalfOpen: (socket?.allowHalfOpen ?? allowHalfOpen) === true, signal })
    const shakeHands = (): void => void outside.setImmediate(() => this.secured(servername))
    if (socket instanceof Socket) this.takeOver(socket)
    if (this.pending) this.once('connect', shakeHands)
    else shakeHands()
  }

  private secured(servername: string | undefined): void {
    if (this.destroyed) return
    this.authorized = true
    this.secureConnecting = false
    this.alpnProtocol = false
    this.servername = servername || false
    this.emit('secureConnect')
    this.emit('secure')
  }

  override get awaitedEvent(): string | undefined {
    return this.secureConnecting ? 'secure' : undefined
  }

  getPeerCertificate(): object | null {
    return this.destroyed ? null : {}
  }

  getProtocol(): string | null {
    return this.destroyed ? null : VERSION
  }

  getCipher(): object | null {
    return this.destroyed ? null : { name: CIPHER, standardName: CIPHER, version: VERSION }
  }

  getSession(): undefined {
    // Sessions are not resumed.
  }

  isSessionReused(): boolean {
    return false
  }

  setServername(): void {
    // The name does not select a server.
  }

  disableRenegotiation(): void {
    // There is none.
  }
}

/** `tls.connect`, which also takes options after a port, a host or a path. */
export const connectSecurely = (...given: readonly unknown[]): TLSSocket => {
  const more = given.slice(1).find((each) => typeof each === 'object')
  const options: Options = { ...endpointOf(given), ...more }
  const socket = new TLSSocket(options.socket, options)
  const done = functionIn(given)
  if (done !== undefined) socket.once('secureConnect', done)
  if (options.socket) return socket
  if (options.timeout) socket.setTimeout(options.timeout)
  return socket.connect(options)
}

export const tls = partialModule('tls', {
  available: ['getCiphers', 'convertALPNProtocols'],
  own: {
    TLSSocket,
    connect: connectSecurely,
    createSecureContext: () => ({ context: {} }),
    checkServerIdentity: () => undefined,
  },
  refusal: {
    because: 'waits for connections, but simulated processes cannot reach each other',
    instead: 'tls.connect()',
  },
})
