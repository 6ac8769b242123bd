/** Byte streams that real code opens, and processes that end by themselves or have several clients. */

import { describe, expect, it } from 'vitest'
import { smallWorld } from '../../test/support/helpers/small-world.ts'
import { streaming } from '../../test/support/helpers/streaming.ts'

describe('a byte stream', () => {
  it('is open after one round trip, and answers in order', () => {
    const { open, echo, run, heard } = streaming()
    open()
    echo(5, 'a')
    echo(5, 'b')
    run()
    expect(heard).toEqual(['undefined at 2', 'a at 7', 'b at 7'])
  })

  it('is refused where no process listens, and opened where one is paused', () => {
    const { world, server, open, run, heard } = streaming()
    world.crash(server, false)
    open()
    run()
    expect(heard).toEqual(['refused: connection refused at 2'])

    const paused = streaming()
    paused.world.pause(paused.server, false)
    paused.open()
    paused.run()
    expect(paused.heard).toEqual(['undefined at 2'])
  })

  it('ends for an idle client when the process of its server crashes', () => {
    const { world, server, open, at, run, heard } = streaming()
    open()
    at(10, () => world.crash(server, false))
    run()
    expect(heard).toEqual(['undefined at 2', 'ended at 11'])
  })

  it('ends cleanly if its server crashes after it has read a request', () => {
    const { world, server, open, order, at, run, heard } = streaming()
    open()
    order(5, 'hold')
    at(10, () => world.crash(server, false))
    run()
    expect(heard).toEqual(['undefined at 2', 'ended at 11'])
  })

  it('ends even if the message that says so is lost', () => {
    const { world, client, server, open, order, at, run, heard } = streaming()
    const lose = { skip: 0, left: 1, action: { kind: 'lose' }, applied: () => undefined } as const
    open()
    order(5, 'hold')
    at(9, () => world.addRule(server, client, { ...lose, operation: undefined }))
    at(10, () => world.crash(server, false))
    run()
    expect(heard).toEqual(['undefined at 2', 'ended at 11'])
  })

  it('ends cleanly if its server closes it with requests unanswered', () => {
    const { open, order, run, heard } = streaming()
    open()
    order(5, 'hold')
    order(10, 'close')
    run()
    expect(heard.slice(0, 2)).toEqual(['undefined at 2', 'ended at 12'])
    expect(heard).not.toContain('timeout: connection reset at 12')
  })

  it('is reset if its server crashes before it has read a request', () => {
    const { world, server, open, echo, at, run, heard } = streaming()
    open()
    at(4, () => world.pause(server, false))
    echo(5, 'a')
    at(10, () => world.crash(server, false))
    run()
    expect(heard).toEqual(['undefined at 2', 'timeout: connection reset at 11'])
  })

  it('does not notice a server that lost power until it has restarted and gets a request', () => {
    const { world, server, open, at, echo, run, heard } = streaming()
    open()
    at(10, () => world.crash(server, true))
    at(1_000, () => world.restart(server))
    echo(2_000, 'a')
    run()
    expect(heard).toEqual(['undefined at 2', 'timeout: connection reset at 2002'])
  })

  it('keeps its order where messages could overtake one another, and is lost for good with one message', () => {
    const { world, client, server, open, echo, run, heard } = streaming()
    const apply = (action: { kind: 'reorder'; byMs: number } | { kind: 'lose' }, skip: number) =>
      world.addRule(client, server, {
        operation: 'echo',
        skip,
        left: 1,
        action,
        applied: () => undefined,
      })
    apply({ kind: 'reorder', byMs: 50 }, 0)
    apply({ kind: 'lose' }, 1)
    open()
    echo(5, 'a')
    echo(6, 'b')
    echo(100, 'c')
    echo(200, 'd')
    run()
    expect(heard).toEqual([
      'undefined at 2',
      'a at 56',
      'b at 56',
      'timeout: connection reset at 102',
      'refused: connection closed at 200',
    ])
  })

  it('is opened late through a network that was cut, as the kernel asks again after a second', () => {
    const { world, client, server, open, at, run, heard } = streaming()
    world.cut(client, server, false)
    at(500, () => world.heal(client, server, false))
    open()
    run()
    expect(heard).toEqual(['undefined at 1002'])
  })
})

describe('a process that ends by itself', () => {
  it('is started again, twice as late each time', () => {
    const { world, client, at, facts, run } = streaming()
    for (const atMs of [0, 1_000, 2_000]) at(atMs, () => world.exit(client, 'an error'))
    run()
    const times = facts.filter(({ kind }) => kind === 'restarted').map(({ atMs }) => atMs)
    expect(times).toEqual([100, 1_200, 2_400])
    expect(facts[0]).toMatchObject({ kind: 'crashed', silent: false, why: 'an error' })
  })
})

describe('a supervisor', () => {
  it('does not restart a process that has crashed again for another reason', () => {
    const { world, client, at, facts, run } = streaming()
    at(0, () => world.exit(client, 'an error'))
    at(10, () => world.restart(client))
    at(20, () => world.crash(client, true))
    run()
    expect(facts.map(({ kind, atMs }) => `${kind} at ${atMs}`)).toEqual([
      'crashed at 0',
      'restarted at 10',
      'crashed at 20',
    ])
  })
})

describe('clients of one process', () => {
  const both = () => {
    const small = smallWorld()
    const { world, client } = small
    const beside = world.addNode('client-2', client)
    const told = (kind: string) =>
      small.facts.filter((fact) => fact.kind === kind).map(({ node }) => node)
    return { ...small, beside, told }
  }

  it('are paused, crash and are back together', () => {
    const { world, beside, told } = both()
    world.pause(beside, false)
    world.resume(beside, false)
    world.crash(beside, false)
    world.restart(beside)
    for (const kind of ['paused', 'resumed', 'crashed', 'restarted']) {
      expect(told(kind)).toEqual(['client-1', 'client-2'])
    }
  })

  it('have one clock, which jumps once', () => {
    const { world, client, beside } = both()
    world.jumpClock(beside, 500)
    expect([world.wallMs(client), world.wallMs(beside)]).toEqual([500, 500])
  })

  it('have one memory, until their process starts again', () => {
    const { world, client, beside } = both()
    const { memory } = world.machineOf(client)
    expect(world.machineOf(beside).memory).toBe(memory)
    world.crash(client, false)
    world.restart(client)
    expect(world.machineOf(beside).memory).not.toBe(memory)
  })
})
