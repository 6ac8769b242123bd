/** Connections: how TCP handles loss, delays, pauses and crashes. */

import fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { sleep, spawn } from '../kernel/index.ts'
import type { Port } from '../services/index.ts'
import { smallWorld, wordOf } from '../../test/support/helpers/small-world.ts'
import type { SmallWorldOptions } from '../../test/support/helpers/small-world.ts'
import type { MessageAction } from './network.ts'

const TIMEOUT = 'timeout: timeout'
const RESET = 'timeout: connection reset'

function* asking(port: Port) {
  yield* port.call({ op: 'echo', value: 'a' }, Infinity)
}

/** A world whose first client notes each answer with its time. */
const calling = (options: SmallWorldOptions = {}) => {
  const small = smallWorld({ keepaliveMs: 7_875_000, ...options })
  const { world, client, server } = small
  const said: unknown[] = []
  return {
    ...small,
    said,
    /** Asks for an echo at a given time, on the client's first connection or on another. */
    ask(atMs: number, value: unknown, timeoutMs = 100, choose = (first: Port) => first): void {
      small.start(function* ({ first }) {
        const port = choose(first)
        yield* sleep(atMs)
        const reply = yield* port.call({ op: 'echo', value }, timeoutMs)
        said.push([wordOf(reply), world.kernel.nowMs])
      })
    },
    cut(fromMs: number, untilMs: number, from = client, to = server): void {
      small.at(fromMs, () => world.cut(from, to, false))
      small.at(untilMs, () => world.heal(from, to, false))
    },
    apply(action: MessageAction, from = client, to = server): void {
      const rule = { operation: undefined, skip: 0, left: 1, action, applied: () => undefined }
      world.addRule(from, to, rule)
    },
  }
}

/** The values that the server was sent, in order of arrival, with their times. */
const arrivals = (heard: readonly string[]): readonly string[] =>
  heard
    .filter((line) => line.startsWith('echo'))
    .map((line) => line.replace(/^echo (\S+) .* at /, '$1 '))

describe('what is sent into a cut network', () => {
  it('is sent again after 200 ms, 400 ms, 800 ms …, and arrives long after its caller has given up', () => {
    const { ask, cut, run, said, heard } = calling()
    cut(5, 1_500)
    ask(10, 'a')
    run()
    expect(said).toEqual([[TIMEOUT, 110]])
    // 10 + 200 + 400 + 800 + 1,600, and 1 ms on its way.
    expect(arrivals(heard())).toEqual(['a 3011'])
  })

  it('was under way when the link was cut: it is sent again as well, and nothing overtakes it', () => {
    const { ask, cut, run, heard } = calling()
    cut(10.5, 11.25)
    ask(10, 'a', Infinity)
    ask(10.75, 'b', Infinity)
    ask(20, 'c', Infinity)
    run()
    expect(arrivals(heard())).toEqual(['a 211.75', 'b 211.75', 'c 211.75'])
  })

  it('is not lost if it is a reply: a caller that still waits gets it', () => {
    const { ask, cut, run, said, heard, client, server } = calling()
    cut(10.5, 500, server, client)
    ask(10, 'a', 10_000)
    run()
    expect(arrivals(heard())).toEqual(['a 11'])
    expect(said).toEqual([['a', 612]])
  })

  it('breaks the connection in the end: no caller waits for ever', () => {
    const { ask, cut, run, said, heard } = calling()
    cut(5, 5_000_000)
    ask(10, 'a', Infinity)
    run(10_000_000)
    expect(said).toHaveLength(1)
    const [[word, atMs]] = said as [[string, number]]
    expect(word).toBe(RESET)
    expect(atMs).toBeGreaterThan(924_600)
    expect(arrivals(heard())).toEqual([])
  })
})

describe('a client library that got no answer in time', () => {
  it('opens another connection, on which its next request does not wait for the last', () => {
    const { ask, cut, run, said, heard } = calling()
    cut(5, 1_500)
    ask(10, 'a')
    ask(1_600, 'b')
    run()
    expect(said).toEqual([
      [TIMEOUT, 110],
      ['b', 1_602],
    ])
    expect(arrivals(heard())).toEqual(['b 1601', 'a 3011'])
  })

  it('sends nothing on a connection that could not be opened by then', () => {
    const { ask, cut, run, said, heard } = calling()
    cut(5, 5_000)
    ask(10, 'a')
    ask(1_000, 'b')
    ask(4_500, 'c', 10_000)
    run()
    // The connection for c is tried again after 1 s.
    expect(said).toEqual([
      [TIMEOUT, 110],
      [TIMEOUT, 1_100],
      ['c', 5_502],
    ])
    expect(arrivals(heard())).toEqual(['c 5501', 'a 6211'])
  })
})

describe('a connection that is closed before it could be opened', () => {
  it('has sent nothing', () => {
    const { start, cut, run, heard } = calling()
    cut(5, 5_000)
    start(function* ({ first }) {
      yield* sleep(10)
      const port = first.connect()
      yield* spawn('asks', asking(port))
      yield* sleep(100)
      yield* port.disconnect()
    })
    run()
    expect(heard()).toEqual([])
  })
})

describe('a message that is late', () => {
  it('delays those behind it on its connection, and no others', () => {
    const { ask, apply, run, heard } = calling()
    apply({ kind: 'delay', byMs: 500 })
    ask(10, 'a', Infinity)
    ask(20, 'b', Infinity)
    ask(30, 'c', Infinity, (first) => first.connect())
    run()
    expect(arrivals(heard())).toEqual(['c 31', 'a 510', 'b 510'])
  })

  it('is overtaken if it travels on another connection of a pool', () => {
    const { ask, apply, run, heard } = calling()
    apply({ kind: 'reorder', byMs: 50 })
    ask(10, 'a', Infinity)
    ask(20, 'b', Infinity)
    run()
    expect(arrivals(heard())).toEqual(['b 21', 'a 60'])
  })
})

describe('a connection that breaks', () => {
  it('leaves the client in doubt about a request that did not arrive', () => {
    const { ask, apply, run, said, heard } = calling()
    apply({ kind: 'lose' })
    ask(10, 'a')
    ask(20, 'b')
    run()
    expect(said).toEqual([
      [RESET, 12],
      ['b', 22],
    ])
    expect(heard()).toEqual(['closed client-1 at 11', 'echo b of client-1 at 21'])
  })

  it('leaves it in the same doubt about a request that was done', () => {
    const { ask, apply, run, said, heard, client, server } = calling()
    apply({ kind: 'lose' }, server, client)
    ask(10, 'a')
    run()
    expect(said).toEqual([[RESET, 12]])
    expect(arrivals(heard())).toEqual(['a 11'])
  })

  it('ends all calls that wait on it, and is refused from then on unless its library reconnects', () => {
    const { start, apply, at, run } = calling()
    const said: unknown[] = []
    start(function* ({ first }) {
      const port = first.connect()
      yield* port.call({ op: 'echo', value: 'a' })
      said.push(wordOf(yield* port.call({ op: 'hold' }, Infinity)))
      said.push(wordOf(yield* port.call({ op: 'echo', value: 'b' })))
    })
    start(function* ({ first }) {
      yield* sleep(50)
      yield* first.call({ op: 'echo', value: 'c' })
    })
    at(100, () => apply({ kind: 'lose' }))
    start(function* ({ first }) {
      yield* sleep(200)
      said.push(wordOf(yield* first.call({ op: 'echo', value: 'd' })))
    })
    run(10_000)
    // Only the first connection broke: the other still waits.
    expect(said).toEqual([RESET])
  })

  it('is closed by a server whose keepalive got no answer; the client notices at its next request', () => {
    const { ask, cut, run, said, heard, client, server } = calling({ keepaliveMs: 3_000 })
    ask(10, 'a')
    cut(100, 5_000)
    cut(100, 5_000, server, client)
    ask(6_000, 'b')
    ask(7_000, 'c')
    run()
    expect(heard()).toEqual([
      'echo a of client-1 at 11',
      'closed client-1 at 3100',
      'echo c of client-1 at 7001',
    ])
    expect(said).toEqual([
      ['a', 12],
      [RESET, 6_002],
      ['c', 7_002],
    ])
  })
})

describe('what a server pushes', () => {
  it('is sent again after a cut, in order with the replies', () => {
    const { start, run, cut, client, server, world } = calling()
    const got: unknown[] = []
    cut(10.5, 500, server, client)
    start(function* ({ first }) {
      const news = first.channel('news')
      yield* sleep(10)
      const answer = yield* first.call({ op: 'push', channel: 'news', value: 'hello' }, Infinity)
      got.push(wordOf(answer), news.take(), world.kernel.nowMs)
    })
    run()
    expect(got).toEqual([true, 'hello', 612])
  })
})

describe('a server that lost power', () => {
  it('resets what was sent to it when it is back', () => {
    const { ask, at, run, said, world, server } = calling()
    at(5, () => world.crash(server, true))
    at(500, () => world.restart(server))
    ask(10, 'a', Infinity)
    run()
    // It was sent again 200 ms and 600 ms after it did not arrive.
    expect(said).toEqual([[RESET, 613]])
  })
})

describe('a pause', () => {
  it('that ends exactly at the deadline of a request does not lose the reply in the socket buffer', () => {
    const { ask, at, run, said, world, client } = calling()
    ask(10, 'a', 100)
    at(11.5, () => world.pause(client, false))
    at(110, () => world.resume(client, false))
    run()
    expect(said).toEqual([['a', 110]])
  })

  it('does not lose what is in a socket buffer when the link is cut', () => {
    const { ask, at, cut, run, said, heard, world, client, server } = calling()
    ask(10, 'a', Infinity)
    at(10.5, () => world.pause(server, false))
    cut(20, 1e6)
    at(50, () => world.resume(server, false))
    at(50.5, () => world.pause(client, false))
    cut(60, 1e6, server, client)
    at(70, () => world.resume(client, false))
    run(1_000)
    expect(arrivals(heard())).toEqual(['a 50'])
    expect(said).toEqual([['a', 70]])
  })
})

describe('any connection', () => {
  it('delivers in order and once what it delivers, whatever the network does', () => {
    const cuts = fc.array(
      fc.record({ atMs: fc.nat(3_000), forMs: fc.nat(3_000), isOutward: fc.boolean() }),
      { maxLength: 4 },
    )
    const late = fc.array(fc.nat(800), { maxLength: 3 })
    fc.assert(
      fc.property(cuts, late, (cutList, delays) => {
        const { at, run, heard, world, client, server, start, apply } = calling()
        for (const { atMs, forMs, isOutward } of cutList) {
          const [from, to] = isOutward ? [client, server] : [server, client]
          at(atMs, () => world.cut(from, to, false))
          at(atMs + forMs, () => world.heal(from, to, false))
        }
        for (const byMs of delays) apply({ kind: 'delay', byMs })
        const answers: unknown[] = []
        for (let value = 0; value < 30; value++) {
          start(function* ({ first }) {
            yield* sleep(value * 100)
            answers.push(wordOf(yield* first.call({ op: 'echo', value }, Infinity)))
          })
        }
        run()
        const inOrder = Array.from({ length: 30 }, (_, value) => value)
        expect(arrivals(heard()).map((line) => Number(line.split(' ')[0]))).toEqual(inOrder)
        expect(answers).toEqual(inOrder)
      }),
      { numRuns: 200 },
    )
  })
})
