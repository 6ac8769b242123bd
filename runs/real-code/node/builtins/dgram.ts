/** `dgram`: sockets whose datagrams go nowhere, as those of metrics do if nobody listens. */

import type { AddressInfo } from 'node:net'
import { host, outside } from './environment.ts'
import { EventEmitter } from './events.ts'

type Listener = (...given: unknown[]) => void

const callbackIn = (given: readonly unknown[]): Listener | undefined =>
  given.findLast((each): each is Listener => typeof each === 'function')

class Socket extends EventEmitter {
  bind(...given: readonly unknown[]): this {
    return this.announce('listening', given)
  }

  connect(...given: readonly unknown[]): void {
    this.announce('connect', given)
  }

  close(...given: readonly unknown[]): this {
    return this.announce('close', given)
  }

  send(data: string | Buffer | (string | Buffer)[], ...given: readonly unknown[]): void {
    const done = callbackIn(given)
    const size = [data].flat().reduce((sum, part) => sum + host.global.Buffer.byteLength(part), 0)
    if (done !== undefined) outside.nextTick(() => done(null, size))
  }

  address(): AddressInfo {
    return { address: '0.0.0.0', family: 'IPv4', port: 49_152 }
  }

  private announce(event: string, given: readonly unknown[]): this {
    const done = callbackIn(given)
    if (done !== undefined) this.once(event, done)
    outside.nextTick(() => this.emit(event))
    return this
  }
}

const WITHOUT_EFFECT =
  'ref unref disconnect addMembership dropMembership setBroadcast setTTL setMulticastTTL setMulticastInterface setMulticastLoopback setRecvBufferSize setSendBufferSize'

/** A method that does nothing, and can be chained. */
export const deaf = function <This>(this: This): This {
  return this
}

for (const name of WITHOUT_EFFECT.split(' ')) Reflect.set(Socket.prototype, name, deaf)

export const dgram = { Socket, createSocket: (): Socket => new Socket() }
