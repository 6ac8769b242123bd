/** Values that depend on the session, the clock or the catalog: what the comparison with one real server cannot show. */

import { describe, expect, it } from 'vitest'
import { smallPostgres } from '../../../../test/support/helpers/small-postgres.ts'

describe('a plan that is kept', () => {
  it('follows the labels that an enum has in each database', () => {
    const inOrderOf = (labels: string) =>
      smallPostgres(`CREATE TYPE e AS ENUM (${labels})`).a("SELECT 'a'::e < 'b'")
    expect(["'a', 'b'", "'b', 'a'", "'a'"].map(inOrderOf)).toEqual(['t', 'f', '22P02'])
  })

  it('reads a literal in the time zone of each session', () => {
    const { a, b } = smallPostgres('')
    const text = "SELECT extract(epoch FROM timestamptz '1970-01-01')::int"
    b("SET TIME ZONE INTERVAL '-2' HOUR")
    expect([a(text), b(text), a(text)]).toEqual(['0', '7200', '0'])
  })
})

describe('a label of an enum', () => {
  const TABLES = "CREATE TYPE e AS ENUM ('a'); CREATE TABLE t (s e DEFAULT 'a')"

  it('can be used by other sessions when the transaction that adds it has committed', () => {
    const { a, b } = smallPostgres(TABLES)
    const insert = "INSERT INTO t VALUES ('b')"
    a("BEGIN; ALTER TYPE e ADD VALUE 'b'")
    expect([b(insert), a('COMMIT'), b(insert)]).toEqual(['22P02', 'COMMIT', 'INSERT 0 1'])
  })

  it('is renamed in rows, defaults and partial indexes', () => {
    const { a } = smallPostgres(`${TABLES}; CREATE UNIQUE INDEX ON t (s) WHERE s IN ('a')`)
    a("INSERT INTO t DEFAULT VALUES; ALTER TYPE e RENAME VALUE 'a' TO 'b'")
    expect([a('SELECT s FROM t'), a('INSERT INTO t DEFAULT VALUES')]).toEqual(['b', '23505'])
  })
})

it('gives all sessions one advisory lock for the OID of a table, also after TRUNCATE', () => {
  const { a, b } = smallPostgres('CREATE TABLE jobs (); CREATE TABLE mails ()')
  const lock = (table: string) => `SELECT pg_try_advisory_lock('${table}'::regclass::int, 1)`
  a(`${lock('jobs')}; TRUNCATE jobs`)
  expect([b(lock('public.jobs')), b(lock('mails'))]).toEqual(['f', 't'])
})

it('keeps the time zone of each client that shares a backend of a pooler', () => {
  const { a, b } = smallPostgres('', { pooler: 'transaction' })
  const text = "SELECT current_setting('TimeZone')"
  a("SET TIME ZONE 'Asia/Tokyo'")
  expect([b(text), a(text)]).toEqual(['UTC', 'Asia/Tokyo'])
})

it('keeps the extension of a column', () => {
  const { a } = smallPostgres('CREATE EXTENSION citext; CREATE TABLE t (names citext[])')
  expect(a('DROP EXTENSION citext')).toBe('2BP01')
})

it('ends the run where PostgreSQL would silently compare citext as text', () => {
  const { a } = smallPostgres('CREATE SCHEMA more; CREATE EXTENSION citext WITH SCHEMA more')
  const text = "SELECT 'a'::more.citext = 'A'"
  expect(a(`SET LOCAL search_path = public, more; ${text}`)).toBe('t')
  expect(() => a(text)).toThrow('citext without its schema "more" in search_path')
})

it.each([
  "'NaN'::numeric",
  "'Jan 2 2030'::date",
  "'infinity'::interval",
  "'{{1}}'::int[]",
  "'10.0.0.1'::inet << '10.0.0.0/8'",
  "'a' ~ '\\ma'",
  "substring('ab' FROM 'a|ab')",
  "to_char(now(), 'DDth')",
  "now() AT TIME ZONE 'BST'",
  "replace('A'::citext, 'a', 'b')",
  't IS NULL FROM (SELECT NULL) t',
  'array_agg(t) FROM (SELECT 1) t',
  'sum(1) OVER (ROWS 1 PRECEDING)',
])('ends the run at %s, which PostgreSQL accepts, instead of answering wrongly', (value) => {
  expect(() => smallPostgres('').a(`SELECT ${value}`)).toThrow('does not model')
})
