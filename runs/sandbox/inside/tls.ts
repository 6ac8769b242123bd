/** `tls`: the same connections without encryption. */

import { outside } from './environment.ts'
import { partialModule } from './partial-modules.ts'
import { Socket } from './net.ts'

interface Options {
  /** An existing connection. */
  readonly socket?: Socket
}

export class TLSSocket extends Socket {
  readonly encrypted = true
  readonly authorized = true
  readonly authorizationError = null
  readonly alpnProtocol = false
  /** `got` reads an internal class of Node from here while it is loaded. */
  readonly _handle: object = { _parentWrap: this }

  constructor(socket?: Socket) {
    super()
    const secure = (): void => void this.emit('secureConnect')
    this.once('connect', secure)
    if (socket === undefined) return
    this.takeOver(socket)
    if (!socket.connecting) outside.soon(secure)
  }

  getPeerCertificate(): object {
    return {}
  }

  getProtocol(): string {
    return 'TLSv1.3'
  }

  getCipher(): object {
    return { name: 'TLS_AES_256_GCM_SHA384', version: 'TLSv1.3' }
  }

  isSessionReused(): boolean {
    return false
  }
}

export const tls = partialModule('tls', {
  available: ['getCiphers', 'convertALPNProtocols'],
  own: {
    TLSSocket,
    connect(...given: readonly unknown[]): TLSSocket {
      const done = given.find((each) => typeof each === 'function') as (() => void) | undefined
      const { socket: under } = (given.find((each) => typeof each === 'object') ?? {}) as Options
      const socket = new TLSSocket(under)
      if (done !== undefined) socket.once('secureConnect', done)
      return under === undefined ? socket.connect(...given.filter((each) => each !== done)) : socket
    },
    createSecureContext: () => ({}),
    checkServerIdentity: () => undefined,
  },
  refusal: {
    because: 'waits for connections, but simulated processes cannot reach each other',
    instead: 'tls.connect()',
  },
})
