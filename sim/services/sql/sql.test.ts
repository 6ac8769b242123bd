/** Tests of the relational server. What PostgreSQL and MariaDB answer is recorded in `test/fidelity/conformance`. */

import fc from 'fast-check'
import { describe, expect, it } from 'vitest'

import { replayingChoice } from '../../kernel/index.ts'
import type { Origin } from '../../kernel/index.ts'
import type { Connection, Outbox } from '../service.ts'
import type { SqlOptions } from './options.ts'
import { both, code, database, say } from '../../../test/support/helpers/small-database.ts'
import type { Answer } from '../../../test/support/helpers/small-database.ts'
import { END } from './record-locks.ts'
import { sql } from './sql.ts'
import type { Isolation, Statement } from './statements.ts'

describe.each(both)('inserting a unique key in %s', (flavour) => {
  it('refuses a key that is committed', () => {
    const { a, b } = database(flavour)
    expect(a.insert('x')()).toBe(1)
    expect(b.insert('x')()).toBe(code(flavour, '23505', 'ER_DUP_ENTRY'))
    expect(a.remove('x')()).toBe(1)
    expect(b.remove('x')()).toBe(0)
    expect(b.insert('x')()).toBe(1)
  })

  it('continues when the uncommitted insert is rolled back', () => {
    const { a, b, view } = database(flavour)
    a.begin()
    a.insert('x')
    const answer = b.insert('x')
    a.rollback()
    expect(answer()).toBe(1)
    expect(view.row('l', 'x')?.origin.client).toBe('b')
  })
})

describe.each(both)('FOR UPDATE in %s', (flavour) => {
  const held = (options?: Partial<SqlOptions>) => {
    const world = database(flavour, options)
    world.a.insert('x')
    world.a.insert('y')
    world.a.begin()
    world.a.lock('x')
    return world
  }

  it('is granted to waiting sessions in order of arrival', () => {
    const { a, b, c, d, view } = held()
    const waits = [b, c, d].map((each) => {
      each.begin()
      return each.lock('x')
    })
    expect(view.lockHolder('l', 'x')?.client).toBe('a')
    for (const [index, each] of [a, b, c].entries()) {
      each.commit()
      expect(waits.map((answer) => answer() !== undefined)).toEqual(
        [0, 1, 2].map((at) => at <= index),
      )
      expect(view.lockWaiters('l', 'x').map(({ client }) => client)).toEqual(
        ['c', 'd'].slice(index),
      )
    }
    expect(view.lockHolder('l', 'x')?.client).toBe('d')
    d.rollback()
    expect(view.lockHolder('l', 'x')).toBeUndefined()
  })

  it('locks nothing beyond its own statement with autocommit on', () => {
    const { a, b } = held()
    a.commit()
    expect(a.lock('x')()).toEqual(['x-'])
    expect(b.lock('x')()).toEqual(['x-'])
  })

  it('is freed when the server sees that the holder is gone', () => {
    const { a, b } = held()
    const answer = b.lock('x')
    a.dies()
    expect(answer()).toEqual(['x-'])
  })

  it('keeps a dead client in the queue until it is granted, and frees it then', () => {
    const { a, b, c } = held()
    b.begin()
    b.lock('x')
    c.begin()
    const answer = c.lock('x')
    b.dies()
    expect(answer()).toBeUndefined()
    a.commit()
    expect(answer()).toEqual(['x-'])
  })

  it('does not survive a crash; committed rows do, uncommitted ones do not', () => {
    const { a, b, state, out, view } = held()
    a.insert('z')
    sql.step(state, { kind: 'crash' }, 0, out)
    sql.step(state, { kind: 'restart' }, 0, out)
    expect(b.lock('x')()).toEqual(['x-'])
    expect(view.row('l', 'z')).toBeUndefined()
    expect(a.commit()).toBe(code(flavour, '25P03', 'ECONNRESET'))
  })

  it('takes the lock and the connection from a transaction that is idle too long', () => {
    const { a, b, at, closed } = held({ idleInTransactionTimeoutMs: 300 })
    const answer = b.lock('x')
    at(299)
    expect(answer()).toBeUndefined()
    at(300)
    expect(answer()).toEqual(['x-'])
    expect(closed).toEqual(['a'])
    expect(a.commit()).toBe(code(flavour, '25P03', 'ECONNRESET'))
  })

  it('answers the statements of one connection in order, also those sent while one waits', () => {
    const { a, b } = held()
    b.begin()
    const first = b.lock('x')
    const second = b.ask({ kind: 'rollback' })
    expect(second()).toBeUndefined()
    a.commit()
    expect([first(), second()]).toEqual([['x-'], 'ok'])
  })
})

describe('a lock wait that takes too long', () => {
  it('fails after 50 s in InnoDB and rolls back the statement only', () => {
    const { a, b, at } = database('innodb')
    a.begin()
    a.insert('x')
    b.begin()
    b.insert('p')
    const answer = b.insert('x')
    at(49_999)
    expect(answer()).toBeUndefined()
    at(50_000)
    expect(answer()).toBe('1205')
    b.commit()
    expect(a.select('p')).toEqual(['p-'])
  })

  it('waits for ever in PostgreSQL unless lock_timeout is set, and then aborts the transaction', () => {
    const patient = database('postgres')
    patient.a.begin()
    patient.a.insert('x')
    const answer = patient.b.insert('x')
    patient.at(10_000_000)
    expect(answer()).toBeUndefined()

    const { a, b, at } = database('postgres', { lockWaitTimeoutMs: 1_500 })
    a.begin()
    a.insert('x')
    b.begin()
    b.insert('p')
    const limited = b.insert('x')
    at(1_500)
    expect(limited()).toBe('55P03')
    expect(b.select('p')).toBe('25P02')
    expect(b.commit()).toBe('25P02')
    expect(b.select('p')).toEqual([])
  })
})

describe('the property of an exclusive lock', () => {
  const step = fc.record({
    who: fc.nat(3),
    what: fc.constantFrom('begin', 'commit', 'rollback', 'lock', 'set', 'insert', 'remove', 'dies'),
    key: fc.constantFrom('x', 'y'),
    afterMs: fc.constantFrom(0, 0, 700, 60_000),
  })

  it('never has two sessions on one row, and every waiter is answered once the holders end', () => {
    fc.assert(
      fc.property(
        fc.array(step, { maxLength: 40 }),
        fc.constantFrom(...both),
        fc.constantFrom<Isolation>('read committed', 'repeatable read'),
        fc.constantFrom<'fifo' | 'arbitrary'>('fifo', 'arbitrary'),
        fc.boolean(),
        (steps, flavour, isolation, grantOrder, indexed) => {
          const world = database(flavour, { isolation, grantOrder, indexed })
          const { state, at } = world
          world.a.insert('x')
          let lives = 0
          const people = [world.a, world.b, world.c, world.d]
          let nowMs = 0
          for (const { who, what, key, afterMs } of steps) {
            nowMs += afterMs
            at(nowMs)
            const person = people[who] as typeof world.a
            if (what === 'dies') {
              person.dies()
              people[who] = world.session(`life-${lives++}`)
            } else if (what === 'begin' || what === 'commit' || what === 'rollback') {
              person[what]()
            } else if (what === 'set') person.set(key, 'o')
            else person[what](key)
            for (const table of state.tables.values()) {
              for (const [at, queue] of table.locks) {
                if (at === END) continue
                const held = queue.filter(({ span, wait }) => span !== 'gap' && wait === undefined)
                const sessions = new Set(held.map(({ session }) => session))
                const isExclusive = held.some(({ exclusive }) => exclusive)
                expect(isExclusive ? sessions.size : 1).toBe(1)
              }
            }
          }
          // A session that waits does this when its statement has ended.
          for (const person of people) person.ask({ kind: 'rollback' })
          at(nowMs + 10_000_000)
          for (const table of state.tables.values()) {
            expect([table.locks.size, table.turns.size, table.pending.size]).toEqual([0, 0, 0])
          }
          const living = [...state.sessions.values()].filter(
            (session) => session.backlog.length > 0,
          )
          expect(living).toEqual([])
        },
      ),
      { numRuns: 1_000 },
    )
  })
})

describe('replication', () => {
  const group = () => {
    const queue: { to: number; from: number; body: unknown }[] = []
    const servers = [0, 1].map((index) => {
      const options = { ...sql.options, replication: 'asynchronous' } as const
      const state = sql.create({ index, size: 2, options, choice: replayingChoice({}) })
      const last: Answer[] = []
      const out: Outbox = {
        reply: (_request, reply) => void last.push(say(reply)),
        push: () => undefined,
        peer: (to, body) => void queue.push({ to, from: index, body }),
        close: () => undefined,
        changed: () => undefined,
        fact: () => undefined,
      }
      const give = (input: Parameters<typeof sql.step>[1], nowMs = 0): void =>
        sql.step(state, input, nowMs, out)
      const ask = (body: Statement): Answer => {
        const connection: Connection = { client: 'a', number: 1 }
        const origin: Origin = { client: 'a', hold: 'a#1', activity: 'acquiring' }
        give({ kind: 'request', connection, body, origin })
        return last.at(-1)
      }
      return { give, ask, view: sql.view(state) }
    })
    const [first, second] = servers as [(typeof servers)[0], (typeof servers)[0]]
    const deliver = (): void => {
      for (let message = queue.shift(); message !== undefined; message = queue.shift()) {
        const { to, from, body } = message
        servers[to]?.give({ kind: 'peer', from, body: body as never })
      }
    }
    return { first, second, deliver, queue }
  }
  const insert = (key: string): Statement => ({ kind: 'insert', table: 'l', key, columns: {} })

  it('brings committed rows to the replica later, and the replica refuses writes', () => {
    const { first, second, deliver } = group()
    first.ask(insert('x'))
    expect(second.view.row('l', 'x')).toBeUndefined()
    deliver()
    expect(second.view.row('l', 'x')?.origin.client).toBe('a')
    expect(second.ask(insert('y'))).toBe('25006')
  })

  it('loses with a failover what had not arrived, and row locks always', () => {
    const { first, second, deliver, queue } = group()
    first.ask(insert('x'))
    deliver()
    first.ask(insert('y'))
    queue.length = 0
    first.ask({ kind: 'begin' })
    first.ask({ kind: 'select for update', table: 'l', key: 'x', ifLocked: 'wait' })
    second.give({ kind: 'promote' })
    first.give({ kind: 'demote', leader: 1 })
    deliver()
    expect(second.ask(insert('y'))).toBe(1)
    deliver()
    expect(
      second.ask({ kind: 'select for update', table: 'l', key: 'x', ifLocked: 'nowait' }),
    ).toEqual(['x'])
    expect(first.view.lockHolder('l', 'x')).toBeUndefined()
    expect(first.view.row('l', 'y')).toBeDefined()
  })

  it('fetches again what was lost on the way', () => {
    const { first, second, deliver, queue } = group()
    first.ask(insert('x'))
    queue.length = 0
    second.give({ kind: 'tick' }, 5_000)
    deliver()
    expect(second.view.row('l', 'x')).toBeDefined()
  })
})
