/** TCP keepalive at both ends of a byte stream. */

import { describe, expect, it } from 'vitest'
import { streaming } from '../../test/support/helpers/streaming.ts'

/** A client that has sent a request at 10 ms and waits for its reply. */
const waiting = (idleSeconds?: number) => {
  const small = streaming()
  const { world, client, server, at } = small
  small.open()
  if (idleSeconds !== undefined) small.keepAlive(5, idleSeconds)
  small.order(10, 'hold')
  const bothWays = (act: 'cut' | 'heal', hold: boolean): void => {
    world[act](client, server, hold)
    world[act](server, client, hold)
  }
  return {
    ...small,
    losePower: (atMs: number) => at(atMs, () => world.crash(server, true)),
    partition(fromMs: number, untilMs: number, hold = false) {
      at(fromMs, () => bothWays('cut', hold))
      at(untilMs, () => bothWays('heal', hold))
    },
    /** Runs, and returns what the client heard after the connection was open. */
    outcome() {
      small.run(10_000_000)
      return small.heard.slice(1)
    },
    closings: () => small.inputs().filter((input) => input.startsWith('closed client-1.1')),
  }
}

describe('a client whose server loses power', () => {
  it.each([
    ['waits for ever without keepalive', undefined, 100, []],
    ['times out after the idle time and 10 probes', 5, 100, ['timeout: timeout at 15010']],
    ['counts the idle time from the last answered probe', 5, 12_000, ['timeout: timeout at 25010']],
    ['has the times of the system with an idle time of 0', 0, 100, ['timeout: timeout at 7875010']],
  ])('%s', (_what, idleSeconds, atMs, expected) => {
    const { losePower, outcome } = waiting(idleSeconds)
    losePower(atMs)
    expect(outcome()).toEqual(expected)
  })

  it('is reset by the first probe after the restart', () => {
    const { world, server, at, losePower, outcome } = waiting(5)
    losePower(100)
    at(7_500, () => world.restart(server))
    expect(outcome()).toEqual(['timeout: connection reset at 8010'])
  })

  it('sends no probes while it retransmits a request', () => {
    const { losePower, echo, run, heard } = waiting(5)
    losePower(100)
    echo(200, 'a')
    run(900_000)
    expect(heard).toHaveLength(1)
  })

  it('sends none after keepalive is turned off, or the socket is closed', () => {
    for (const how of ['off', 'closed']) {
      const { losePower, keepAlive, close, outcome } = waiting(5)
      losePower(100)
      if (how === 'off') keepAlive(7_000, 0, false)
      else close(7_000)
      expect(outcome()).toEqual([])
    }
  })

  it('gets the error when it resumes, if it is paused', () => {
    const { world, client, at, losePower, outcome } = waiting(5)
    losePower(100)
    at(200, () => world.pause(client, false))
    at(20_000, () => world.resume(client, false))
    expect(outcome()).toEqual(['timeout: timeout at 20000'])
  })
})

describe('the keepalive of a client', () => {
  it('has no events while the machine of the server answers, even if its process is paused', () => {
    const { world, server, at, run } = waiting(5)
    at(100, () => world.pause(server, false))
    expect([run(), world.kernel.nowMs]).toEqual(['idle', 100])
  })

  it('leaves no event behind when the network works again before a probe', () => {
    const { world, partition, run } = waiting(5)
    partition(100, 200, true)
    expect([run(), world.kernel.nowMs]).toEqual(['idle', 200])
  })

  it('survives a partition that ends before the last probe', () => {
    const { partition, outcome } = waiting(5)
    partition(100, 14_000)
    expect(outcome()).toEqual([])
  })

  it('gives up in a longer one, and only the keepalive of the server then notices', () => {
    const { partition, close, outcome, closings } = waiting(5)
    partition(100, 20_000)
    close(15_011)
    expect(outcome()).toEqual(['timeout: timeout at 15010'])
    expect(closings()).toEqual(['closed client-1.1 at 7875100'])
  })

  it('resets a later reply on a connection that it has given up', () => {
    const { at, start, partition, outcome, closings } = waiting(5)
    partition(100, 20_000)
    at(30_000, () =>
      start(function* ({ first }) {
        yield* first.call({ op: 'free' })
      }),
    )
    expect(outcome()).toEqual(['timeout: timeout at 15010'])
    expect(closings()).toEqual(['closed client-1.1 at 30002'])
  })

  it('is reset by a server that has given up on the connection', () => {
    const { open, keepAlive, serverKeepAlive, world, client, server, at, run, heard } = streaming()
    open()
    keepAlive(5, 5)
    serverKeepAlive(10, 1_000)
    at(100, () => world.cut(client, server, false))
    at(2_000, () => world.heal(client, server, false))
    run()
    expect(heard.at(-1)).toBe('timeout: connection reset at 5011')
  })
})

describe('the keepalive that a service sets for one connection', () => {
  it.each([
    ['decides when a client without power is noticed', [3_000], 3_100],
    ['is the default again after undefined', [3_000, undefined], 7_875_100],
  ])('%s', (_what, settings, atMs) => {
    const { world, client, at, serverKeepAlive, outcome, closings } = waiting()
    for (const afterMs of settings) serverKeepAlive(20, afterMs)
    at(100, () => world.crash(client, true))
    outcome()
    expect(closings()).toEqual([`closed client-1.1 at ${atMs}`])
  })

  it.each([
    ['ends a connection whose reply is not acknowledged', true, ['closed client-1.1 at 2021']],
    ['does not end a silent one', false, []],
  ])('with a user timeout %s', (_what, sends, expected) => {
    const { world, client, server, at, echo, serverKeepAlive, run, closings } = waiting()
    serverKeepAlive(12, undefined, 2_000)
    at(18, () => world.cut(server, client, false))
    if (sends) echo(20, 'a')
    run(60_000)
    expect(closings()).toEqual(expected)
  })

  it.each([
    [3_000, ['closed client-1.1 at 3100']],
    [6_000, []],
  ])('of %i ms ends the connection only in a partition that lasts longer', (afterMs, expected) => {
    const { partition, serverKeepAlive, outcome, closings } = waiting()
    serverKeepAlive(20, afterMs)
    partition(100, 5_000)
    outcome()
    expect(closings()).toEqual(expected)
  })
})
