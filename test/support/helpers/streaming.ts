/** A small world whose client uses a byte stream, as real code does. */

import type { Reply, Waiter } from '../../../sim/kernel/index.ts'
import type { Socket } from '../../../sim/services/index.ts'
import { smallWorld, wordOf } from './small-world.ts'
import type { SmallWorldOptions } from './small-world.ts'

const ORIGIN = { client: 'client-1', hold: 'client-1#1', activity: 'acquiring' } as const

/** A client that opens a stream and sends requests on it. Returns everything that it receives, with the times. */
export const streaming = (options: SmallWorldOptions = {}) => {
  const small = smallWorld({ keepaliveMs: 7_875_000, ...options })
  const { world, client } = small
  const heard: string[] = []
  const hear = (what: unknown): void => void heard.push(`${String(what)} at ${world.kernel.nowMs}`)
  const waiter = (word?: string): Waiter => ({
    accepts: () => true,
    fire: (_tag, reply) => hear(word ?? wordOf(reply as Reply<unknown>)),
  })
  const socket = world.machineOf(client).socket('obedient', 0, () => hear('ended'))
  /** Does something with the stream at a true time. */
  const at = (atMs: number, act: (socket: Socket) => void): void =>
    small.at(atMs, () => act(socket))
  const start = (effect: () => ReturnType<Socket['close']>): void =>
    small.start(function* () {
      yield* effect()
    })
  return {
    ...small,
    inputs: small.heard,
    heard,
    at,
    open: (atMs = 0) => at(atMs, () => start(() => socket.open(waiter()))),
    echo: (atMs: number, value: string) =>
      at(atMs, () => start(() => socket.send({ op: 'echo', value }, ORIGIN, waiter()))),
    order: (atMs: number, op: 'hold' | 'close') =>
      at(atMs, () => start(() => socket.send({ op }, ORIGIN, waiter()))),
    keepAlive: (atMs: number, idleSeconds: number, isOn = true) =>
      at(atMs, () => socket.keepAlive(isOn, idleSeconds, waiter())),
    serverKeepAlive: (atMs: number, afterMs: number | undefined, unacknowledgedMs?: number) =>
      at(atMs, () =>
        start(() => socket.send({ op: 'keepalive', afterMs, unacknowledgedMs }, ORIGIN, waiter())),
      ),
    close: (atMs: number) => at(atMs, () => start(() => socket.close())),
  }
}
