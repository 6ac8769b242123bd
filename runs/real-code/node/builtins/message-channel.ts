/** `MessageChannel`, with both ports in the same process. */

import structuredClone from '@ungap/structured-clone'
import { defineEventAttribute } from 'event-target-shim'
import { host, outside } from './environment.ts'
import { Event, EventTarget } from './event-target.ts'

class MessageEvent extends Event {
  readonly data: unknown

  constructor(data: unknown) {
    super('message')
    this.data = data
  }
}

type Listener = (value: unknown) => void
type Transfer = readonly unknown[] | { readonly transfer?: readonly unknown[] }

/** Runs a task in the next round of the event loop, after the immediates of this one. */
const nextRound = (task: () => void): void =>
  void outside.setImmediate(() => outside.setImmediate(task))

/** The other port of each open port. */
const peers = new WeakMap<MessagePort, MessagePort>()

export class MessagePort extends EventTarget {
  /** Messages that have arrived. They wait for the first listener. */
  private readonly messages: unknown[] = []
  /** The listeners that were added as to an emitter, with the functions that call them. */
  private readonly adapters = new Map<Listener, (event: Event) => void>()
  private isStarted = false

  postMessage(value: unknown, transfer: Transfer = []): void {
    const moved = Array.isArray(transfer) ? transfer : Reflect.get(transfer, 'transfer')
    if ((moved as readonly unknown[] | undefined)?.some((each) => each instanceof MessagePort)) {
      host.refuse('postMessage()', {
        because: 'cannot transfer a port in a simulated process',
        instead: 'the port itself',
      })
    }
    const copy = structuredClone(value)
    const peer = peers.get(this)
    if (peer === undefined) return
    peer.messages.push(copy)
    nextRound(() => peer.deliver())
  }

  /** Each message is a task of its own, so that promises run between two of them. */
  private deliver(): void {
    if (this.isStarted && this.messages.length > 0) {
      this.dispatchEvent(new MessageEvent(this.messages.shift()))
    }
  }

  start(): void {
    if (this.isStarted) return
    this.isStarted = true
    this.messages.forEach(() => nextRound(() => this.deliver()))
  }

  close(): void {
    const peer = peers.get(this)
    if (peer === undefined) return
    this.messages.length = 0
    for (const port of [this, peer]) {
      peers.delete(port)
      nextRound(() => port.dispatchEvent(new Event('close')))
    }
  }

  override addEventListener(...given: Parameters<EventTarget['addEventListener']>): void {
    super.addEventListener(...given)
    if (given[0] === 'message') this.start()
  }

  get onmessage(): unknown {
    return Reflect.get(ATTRIBUTES, 'onmessage', this) as unknown
  }

  set onmessage(listener: unknown) {
    Reflect.set(ATTRIBUTES, 'onmessage', listener, this)
    if (typeof listener === 'function') this.start()
  }

  private listen(type: string, listener: Listener, once: boolean): this {
    const adapter =
      this.adapters.get(listener) ??
      ((event) => listener.call(this, event instanceof MessageEvent ? event.data : event))
    this.adapters.set(listener, adapter)
    this.addEventListener(type, adapter, { once })
    return this
  }

  on(type: string, listener: Listener): this {
    return this.listen(type, listener, false)
  }

  once(type: string, listener: Listener): this {
    return this.listen(type, listener, true)
  }

  off(type: string, listener: Listener): this {
    const adapter = this.adapters.get(listener)
    if (adapter !== undefined) this.removeEventListener(type, adapter)
    return this
  }

  addListener(type: string, listener: Listener): this {
    return this.on(type, listener)
  }

  removeListener(type: string, listener: Listener): this {
    return this.off(type, listener)
  }

  ref(): void {}
  unref(): void {}
}

/** The usual `onmessage`, which does not start a port. */
const ATTRIBUTES = {} as EventTarget
defineEventAttribute(ATTRIBUTES, 'message')

export class MessageChannel {
  readonly port1 = new MessagePort()
  readonly port2 = new MessagePort()

  constructor() {
    peers.set(this.port1, this.port2).set(this.port2, this.port1)
  }
}
