/** Fields with a TTL, functions, WAITAOF and snapshots across crashes and promotions, which one real server cannot show. */

import { describe, expect, it } from 'vitest'
import { connectionOf, redisOnATable } from '../../../../test/support/helpers/redis-on-a-table.ts'
import { askedBy } from '../protocol/commands.ts'
import { SESSION_COMMANDS } from '../protocol/session.ts'

const typed = (line: string) => askedBy(line.replace(/ .*/, ''), line.split(' ')).request

const restart = ({ feed }: ReturnType<typeof redisOnATable>, index = 0): void => {
  feed({ kind: 'crash' }, index)
  feed({ kind: 'restart' }, index)
}

const TAKE = typed('hsetex lock FNX PX 5000 FIELDS 1 owner a')
const LEFT = typed('hpttl lock FIELDS 1 owner')

describe('a field with a TTL', () => {
  it('keeps its date across a restart, and then expires without a request', () => {
    const table = redisOnATable({ persistence: 'always' })
    table.ask(TAKE)
    table.pass(2_000)
    restart(table)
    expect(table.ask(LEFT)).toEqual([3_000])
    table.pass(3_001)
    expect(table.view().size()).toBe(0)
    expect(table.causes.at(-1)?.[0]).toBe('expired')
  })

  it('is hidden by a replica whose clock is ahead, and deleted at its promotion', () => {
    const { ask, deliver, clockMs, feed, view } = redisOnATable({ replication: 'asynchronous' }, 2)
    ask(TAKE)
    deliver()
    expect(ask(LEFT, undefined, 1)).toEqual([5_000])
    clockMs[1] = 5_001
    expect([ask(LEFT, undefined, 1), view(1).size()]).toEqual([[-2], 1])
    feed({ kind: 'promote' }, 1)
    expect(view(1).size()).toBe(0)
  })

  it('can depend on its key, as in Valkey', () => {
    const { ask } = redisOnATable()
    const answers = ['XX', 'NX', 'NX', 'XX'].map((word) =>
      ask(typed(`hsetex h ${word} FIELDS 1 a 1`)),
    )
    expect(answers).toEqual([0, 1, 0, 1])
    expect(ask(typed('delifeq h 1'))).toMatch(/^WRONGTYPE/)
  })
})

describe('a library', () => {
  const code =
    "#!lua name=one\nlocal n = 0 redis.register_function('f', function() n = n + 1 return n end)"
  const [LOAD, CALL] = [{ op: 'function-load', words: [code] } as const, typed('fcall f 0')]

  it.each([
    ['always', 1],
    ['none', 'ERR Function not found'],
  ] as const)('survives a crash as keys do, without its variables: %s', (persistence, answer) => {
    const table = redisOnATable({ persistence })
    expect([LOAD, CALL, CALL].map((request) => table.ask(request))).toEqual(['one', 1, 2])
    restart(table)
    expect(table.ask(CALL)).toBe(answer)
  })

  it.each(['the stream', 'a full copy'])('reaches a replica in %s', (way) => {
    const table = redisOnATable({ replication: 'asynchronous' }, 2)
    table.ask(LOAD)
    if (way === 'a full copy') restart(table, 1)
    table.deliver()
    expect(table.ask(CALL, undefined, 1)).toMatch(/^READONLY/)
    table.feed({ kind: 'promote' }, 1)
    expect(table.ask(CALL, undefined, 1)).toBe(1)
  })
})

describe('WAITAOF', () => {
  it('waits for the fsync of its own writes, which then survive a crash', () => {
    const table = redisOnATable({ persistence: 'everysec' })
    table.ask(TAKE)
    const [short, long] = [table.send(typed('waitaof 1 0 100')), table.send(typed('waitaof 1 0 0'))]
    expect(table.ask(typed('waitaof 1 0 0'), connectionOf('client-2'))).toEqual([1, 0])
    table.pass(999)
    expect([short, long].map(table.answerTo)).toMatchObject([{ value: [0, 0] }, undefined])
    table.pass(1)
    expect(table.answerTo(long)).toMatchObject({ value: [1, 0] })
    restart(table)
    expect(table.ask(LEFT)).toEqual([4_000])
  })

  it.each(['always', 'everysec'] as const)(
    'counts a replica after its fsync: %s',
    (persistence) => {
      const table = redisOnATable({ persistence, replication: 'asynchronous' }, 2)
      table.ask(TAKE)
      const waiting = table.send(typed('waitaof 0 1 0'))
      table.deliver()
      expect(table.answerTo(waiting) !== undefined).toBe(persistence === 'always')
      table.pass(1_000)
      table.deliver()
      expect(table.answerTo(waiting)).toMatchObject({ value: [1, 1] })
    },
  )
})

it('brings back a released lock from the last snapshot, and loses a newer one', () => {
  const table = redisOnATable({ persistence: 'snapshots' })
  table.ask(typed('set old a'))
  table.pass(60_000)
  table.ask(typed('del old'))
  table.ask(typed('set new a'))
  table.pass(59_000)
  restart(table)
  expect(table.view().names()).toEqual(['old'])
})

it.each([
  ['always', 'yes,always,'],
  ['everysec', 'yes,everysec,'],
  ['snapshots', 'no,everysec,60 1'],
] as const)('shows persistence=%s in CONFIG GET', (persistence, values) => {
  const asked = SESSION_COMMANDS['config']?.(['get', 'appendonly', 'appendfsync', 'save'])
  const lines = asked?.write(redisOnATable({ persistence }).ask(asked.request), 2).split('\r\n')
  expect([4, 8, 12].map((index) => lines?.[index]).join()).toBe(values)
})
