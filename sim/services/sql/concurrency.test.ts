/** Concurrent sessions, each case with the shortest schedule for which PostgreSQL 15 and MariaDB 10.11 gave these answers. */

import { describe, expect, it } from 'vitest'

import { both, code, database } from '../../../test/support/helpers/small-database.ts'
import type { Answer } from '../../../test/support/helpers/small-database.ts'
import { replayingChoice } from '../../kernel/index.ts'
import type { SqlOptions } from './options.ts'
import type { Flavour, Statement } from './statements.ts'

/** A server with some rows. `picks`: its choices in each random stream; the first one if left out. */
const filled = (
  flavour: Flavour,
  keys: string,
  options: Partial<SqlOptions> = {},
  picks: Record<string, readonly number[]> = {},
) => {
  const world = database(flavour, options, replayingChoice(picks))
  for (const key of keys) world.a.insert(key)
  return world
}

/** Choices in the stream `wake:0`: when a thread wakes up. */
const [NOW, SOON, LATE] = [0, 1, 4]

describe('a row that becomes free while two wait for it', () => {
  const served = (flavour: Flavour) => {
    const { a, b, c, d, at } = filled(flavour, 'x', {}, { 'wake:0': [SOON] })
    a.begin()
    a.lock('x')
    const answers = [b, c, d].map((each, index): (() => Answer) => {
      each.begin()
      // The last request arrives when the row is free and no waiting session has woken up.
      if (index === 2) a.commit()
      return each.lock('x')
    })
    at(1)
    return answers.map((answer) => answer())
  }

  it('goes to a newcomer in PostgreSQL, if the first has not woken up yet', () => {
    expect(served('postgres')).toEqual([undefined, undefined, ['x-']])
  })

  it('belongs to the first in InnoDB before it has woken up', () => {
    expect(served('innodb')).toEqual([['x-'], undefined, undefined])
  })
})

it('grants advisory locks in order of arrival, even if a later waiter wakes up first', () => {
  const lock: Statement = {
    kind: 'advisory lock',
    key: 'x',
    scope: 'transaction',
    ifLocked: 'wait',
  }
  const { a, b, c, at } = filled('postgres', '', {}, { 'wake:0': [LATE] })
  for (const each of [a, b, c]) each.begin()
  a.ask(lock)
  const first = b.ask(lock)
  a.commit()
  const second = c.ask(lock)
  at(2)
  expect([first(), second()]).toEqual([undefined, undefined])
  at(3)
  expect([first(), second()]).toEqual(['ok', undefined])
})

it('aborts a session that is ahead of a deadlocked one in a queue, as PostgreSQL does', () => {
  const lock: Statement = { kind: 'advisory lock', key: 'n', scope: 'session', ifLocked: 'wait' }
  const { a, b, c, at } = filled('postgres', 'x', { deadlockTimeoutMs: 100 })
  b.ask(lock)
  a.begin()
  a.lock('x')
  // c waits for b, a waits behind c, and b for a.
  const outsider = c.ask(lock)
  const inside = a.ask(lock)
  const last = b.lock('x')
  at(500)
  expect([outsider(), inside(), last()]).toEqual(['40P01', '40P01', ['x-']])
})

it('takes the snapshot of PostgreSQL before it waits for an advisory lock', () => {
  const { a, b } = filled('postgres', 'x', { isolation: 'repeatable read' })
  const lock: Statement = {
    kind: 'advisory lock',
    key: 'x',
    scope: 'transaction',
    ifLocked: 'wait',
  }
  a.begin()
  a.ask(lock)
  b.begin()
  b.ask(lock)
  a.set('x', 'A')
  a.commit()
  expect(b.select('x')).toEqual(['x-'])
})

it.each(both)(
  'keeps the row locked for the session that lost a compare-and-set in %s',
  (flavour) => {
    const { a, b } = filled(flavour, 'x', { isolation: 'read committed' })
    a.begin()
    a.set('x', 'A', '-')
    b.begin()
    const lost = b.set('x', 'B', '-')
    a.commit()
    expect(lost()).toBe(0)
    const released = a.set('x', '-', 'A')
    expect(released()).toBeUndefined()
    b.commit()
    expect(released()).toBe(1)
  },
)

it.each(both)('gives each worker a row of its own with SKIP LOCKED in %s', (flavour) => {
  const { a, b, c } = filled(flavour, 'xyz', { isolation: 'repeatable read' })
  const next: Statement = {
    kind: 'select for update',
    table: 'l',
    limit: 1,
    ifLocked: 'skip locked',
  }
  const found = [a, b, c].map((each) => {
    each.begin()
    return each.ask(next)()
  })
  expect(found).toEqual([['x-'], ['y-'], ['z-']])
})

it('lets an INSERT of InnoDB pass another that waits for the same gap', () => {
  const { a, b } = filled('innodb', '')
  a.begin()
  a.lock('x')
  const other = b.insert('x')
  expect([a.insert('x')(), other()]).toEqual([1, undefined])
})

describe.each(both)('INSERTs of one key that wait in %s', (flavour) => {
  it('are served in the order in which they wake up', () => {
    const { a, b, c, at, view } = filled(flavour, '', {}, { 'wake:0': [LATE, NOW] })
    a.begin()
    a.insert('x')
    const answers = [b.insert('x'), c.insert('x')]
    a.rollback()
    at(10)
    expect(view.row('l', 'x')?.origin.client).toBe('c')
    expect(answers.map((answer) => answer())).toEqual([code(flavour, '23505', '1213'), 1])
  })
})

it('can make a single INSERT of InnoDB the victim of a deadlock', () => {
  // The DELETE keeps its lock until it is on disk. Then the two waiting sessions share the lock of the record, but each needs it alone.
  const { a, b, c, at } = filled('innodb', 'x', {}, { 'disk:0': [NOW, LATE] })
  const deleted = a.remove('x')
  const answers = [b.insert('x'), c.insert('x')]
  expect([deleted(), ...answers.map((answer) => answer())]).toEqual([
    undefined,
    undefined,
    undefined,
  ])
  at(100)
  expect([deleted(), ...answers.map((answer) => answer())]).toEqual([1, 1, '1213'])
})

describe('an UPDATE of PostgreSQL', () => {
  const all: Statement = { kind: 'update', table: 'l', set: { owner: 'B' } }

  it('has written the rows before the one that it waits for', () => {
    const { a, b, c } = filled('postgres', 'xy')
    a.begin()
    a.lock('y')
    b.ask(all)
    const answer = c.insert('x')
    expect(answer()).toBeUndefined()
    a.commit()
    expect(answer()).toBe('23505')
  })
})

it('does not take a new row of the same key for the one it waited for in PostgreSQL', () => {
  const { a, b } = filled('postgres', 'x')
  a.begin()
  a.remove('x')
  const answer = b.lock('x')
  a.insert('x')
  a.commit()
  expect(answer()).toEqual([])
})

it('begins lock_timeout again with each lock that a statement waits for in PostgreSQL', () => {
  const { a, b, c, at } = filled('postgres', 'x', { lockWaitTimeoutMs: 500 })
  a.begin()
  a.lock('x')
  const answers = [b.lock('x')]
  at(100)
  answers.push(c.lock('x'))
  at(600)
  expect(answers.map((answer) => answer())).toEqual(['55P03', undefined])
  at(1_000)
  expect(answers[1]?.()).toBe('55P03')
})

it('lets an UPDATE of InnoDB that scans at READ COMMITTED pass rows that did not match', () => {
  const { a, b, c } = filled('innodb', 'xy', { isolation: 'read committed', indexed: false })
  a.begin()
  a.lock('x')
  expect([b.set('y', 'B')(), c.remove('y')()]).toEqual([1, undefined])
})

it('undoes what a statement of InnoDB has written that waits for too long, and nothing else', () => {
  const { a, b, at } = filled('innodb', 'xyz')
  a.begin()
  a.lock('z')
  b.begin()
  b.set('x', 'first')
  const answer = b.ask({ kind: 'update', table: 'l', set: { owner: 'second' } })
  at(50_000)
  expect(answer()).toBe('1205')
  b.commit()
  expect(a.select()).toEqual(['xfirst', 'y-', 'z-'])
})
