/** What joins, foreign keys and the order of conditions mean for locks. */

import { describe, expect, it } from 'vitest'
import { smallPostgres } from '../../../../../test/support/helpers/small-postgres.ts'

const SHOP = `CREATE TABLE accounts (id int PRIMARY KEY, n int);
  CREATE TABLE orders (id int PRIMARY KEY, account int REFERENCES accounts ON DELETE CASCADE);
  INSERT INTO accounts SELECT n, n FROM generate_series(1, 3) n; INSERT INTO orders VALUES (1, 1)`

describe('an advisory lock in a query', () => {
  it.each([
    ['SELECT FROM accounts WHERE pg_try_advisory_lock(id) AND id = 2', ['2']],
    ['SELECT FROM accounts WHERE pg_try_advisory_lock(id) AND n = 2', ['2']],
    ['SELECT FROM accounts WHERE n + 1 + 1 = 4 AND pg_try_advisory_lock(id)', ['1', '2', '3']],
    ['SELECT FROM accounts WHERE pg_try_advisory_lock(id) LIMIT 1', ['1']],
    ['SELECT pg_try_advisory_lock(id) FROM accounts ORDER BY n DESC LIMIT 1', ['3']],
    ['SELECT EXISTS (SELECT pg_advisory_lock(9))', []],
  ])('is taken for the rows that PostgreSQL evaluates: %s', (sql, names) => {
    const { a, view } = smallPostgres(SHOP)
    a(sql)
    expect(view.advisoryNames()).toEqual(names)
  })
})

describe('a foreign key', () => {
  it.each([
    ['UPDATE', 'waits'],
    ['NO KEY UPDATE', 'INSERT 0 1'],
  ])('locks the parent of a new row: after FOR %s, the answer is "%s"', (mode, answer) => {
    const { a, b } = smallPostgres(SHOP)
    a(`BEGIN; SELECT FROM accounts WHERE id = 2 FOR ${mode}`)
    expect(b('INSERT INTO orders VALUES (2, 2)')).toBe(answer)
  })

  it('deadlocks two who each insert a child and then lock its parent', () => {
    const { a, b, at } = smallPostgres(SHOP)
    a('BEGIN; INSERT INTO orders VALUES (2, 2)')
    b('BEGIN; INSERT INTO orders VALUES (3, 2)')
    const replies = [a, b].map(({ start }) =>
      start('SELECT n FROM accounts WHERE id = 2 FOR UPDATE'),
    )
    at(1_000)
    expect(replies.map((reply) => reply())).toEqual(['40P01', '2'])
  })

  it('deletes a child that was committed while the deletion of its parent waited', () => {
    const { a, b } = smallPostgres(SHOP)
    a('BEGIN; INSERT INTO orders VALUES (2, 1)')
    b('DELETE FROM accounts WHERE id = 1')
    expect(a('COMMIT')).toBe('COMMIT')
    expect(a('SELECT count(*) FROM orders')).toBe('0')
  })
})

describe('a join with FOR UPDATE OF', () => {
  const LOCK = 'SELECT o.id FROM orders o JOIN accounts a ON a.id = o.account FOR UPDATE OF o'

  it('locks only the rows of the named table', () => {
    const { a, view } = smallPostgres(SHOP)
    a(`BEGIN; ${LOCK}`)
    expect(['orders', 'accounts'].map((table) => view.lockedRows(table).length)).toEqual([1, 0])
  })

  it('loses a row that got another partner during the wait', () => {
    const { a, b } = smallPostgres(SHOP)
    a('BEGIN; UPDATE orders SET account = 2')
    const locked = b.start(LOCK)
    a('COMMIT')
    expect(locked()).toBe('')
  })
})

describe('a lookup by a unique key', () => {
  it.each([
    'id = 2',
    'id IN (2, 7, 8, 9, 10, 11, 12, 13)',
    'id = (SELECT 2)',
    'id IN (SELECT 2)',
    "id = ANY ('{2}')",
  ])('reads no other row for %s', (condition) => {
    const { a, b } = smallPostgres(`${SHOP}; CREATE TABLE log (n int)`)
    // A scan would also read the row that the other transaction changes, and one of them would fail.
    a(`BEGIN ISOLATION LEVEL SERIALIZABLE; SELECT FROM accounts WHERE ${condition}`)
    b('BEGIN ISOLATION LEVEL SERIALIZABLE; SELECT FROM log; UPDATE accounts SET n = 0 WHERE id = 3')
    expect([a('INSERT INTO log VALUES (1); COMMIT'), b('COMMIT')]).toEqual(['COMMIT', 'COMMIT'])
  })

  it('finds a row by the key that it had in the snapshot, also after a new index', () => {
    const { a, b } = smallPostgres(SHOP)
    a('BEGIN ISOLATION LEVEL REPEATABLE READ; SELECT 1')
    b('UPDATE accounts SET id = 9 WHERE id = 2')
    b('CREATE UNIQUE INDEX ON accounts (n)')
    expect([2, 9].map((id) => a(`SELECT n FROM accounts WHERE id = ${id}`))).toEqual(['2', ''])
  })
})

it('refuses a lock on a subquery that PostgreSQL would merge with the query around it', () => {
  const sql = 'SELECT FROM (SELECT * FROM accounts) a JOIN orders ON account = a.id FOR UPDATE'
  expect(() => smallPostgres(SHOP).a(sql)).toThrow('a subquery in FROM without LIMIT or ORDER BY')
})

describe('a temporary function', () => {
  const CREATE = `CREATE FUNCTION pg_temp.f(OUT made accounts, OUT detail text) LANGUAGE plpgsql AS $$ BEGIN
    INSERT INTO accounts VALUES (4, 0) RETURNING * INTO made;
    EXCEPTION WHEN unique_violation THEN GET STACKED DIAGNOSTICS detail = PG_EXCEPTION_DETAIL; END $$`

  it.each([
    ['COMMIT', 'null,Key (id)=(4) already exists.'],
    ['ROLLBACK', '4,null'],
  ])('waits for another insert of its key, and after %s returns %s', (end, result) => {
    const { a, b } = smallPostgres(SHOP)
    a('BEGIN; INSERT INTO accounts VALUES (4, 1)')
    const reply = b.start(`BEGIN; ${CREATE}; SELECT (made).id, detail FROM pg_temp.f()`)
    expect([reply(), a(end), reply(), b('SELECT 1')]).toEqual(['waits', end, result, '1'])
  })

  it('is summarized by the rows that it has inserted', () => {
    const { a, answered } = smallPostgres(SHOP)
    const text = `${CREATE}; SELECT detail FROM pg_temp.f(); DROP FUNCTION pg_temp.f()`
    a(text)
    a(text)
    expect(answered().map(({ summary }) => summary)).toEqual(['INSERT 0 1', 'INSERT 0 0'])
  })

  it('is gone after a rollback, and ends the run at a commit', () => {
    const { a } = smallPostgres(SHOP)
    expect(a(`BEGIN; ${CREATE}; ROLLBACK; DROP FUNCTION pg_temp.f()`)).toBe('42883')
    expect(() => a(CREATE)).toThrow('a temporary function that outlives its transaction')
  })
})
