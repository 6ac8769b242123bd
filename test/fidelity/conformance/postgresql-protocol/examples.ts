/** Sessions that chance would not draw: timers, signals, startup settings, binary parameters, and what packages send. */

import { TYPE_NAMES } from '../../../../sim/wire/sql/text/values/types.ts'
import { OTHER_PID } from './steps.ts'
import type { Query, Sequence, Side, Step } from './steps.ts'

const on =
  (client: Side) =>
  (sql: string, more: Omit<Query, 'client' | 'sql'> = {}): Query => ({ client, sql, ...more })
export const [a, b] = [on(0), on(1)]

const ROWS = a(
  "CREATE TABLE t (k text PRIMARY KEY, n int); INSERT INTO t VALUES ('x', 1), ('y', 2)",
)
export const bump = (key: string): string => `UPDATE t SET n = n + 1 WHERE k = '${key}' RETURNING n`
const LOCK = 'SELECT pg_advisory_lock(1)'
const TRY = 'SELECT pg_try_advisory_lock(1)'
export const withRows = (...steps: readonly Step[]): Sequence => ({ steps: [ROWS, ...steps] })

const waitsFor = (first: string, second: string): Sequence =>
  withRows(
    ...['ROLLBACK', 'COMMIT'].flatMap((end) => [
      a('BEGIN'),
      a(first),
      b(second),
      a(end),
      b('DELETE FROM t WHERE n = 0'),
    ]),
  )

export const examples: Readonly<Record<string, Sequence>> = {
  'an UPDATE waits for another one': waitsFor(bump('x'), bump('x')),
  'an INSERT waits for one with the same key': waitsFor(
    "INSERT INTO t VALUES ('z', 0)",
    "INSERT INTO t VALUES ('z', 0)",
  ),
  'FOR UPDATE waits for a DELETE': waitsFor(
    "DELETE FROM t WHERE k = 'x'",
    "SELECT * FROM t WHERE k = 'x' FOR UPDATE",
  ),
  'a query within another locks only the rows that are read': withRows(
    ...[
      'WITH l AS (SELECT k FROM t ORDER BY k FOR UPDATE) SELECT EXISTS (SELECT 1 FROM l)',
      'WITH l AS (SELECT k FROM t ORDER BY k FOR UPDATE) SELECT k FROM (SELECT k FROM l) m LIMIT 1',
      "WITH l AS (SELECT k FROM t FOR UPDATE) SELECT k FROM l WHERE k = 'x'",
      "SELECT k FROM (SELECT k FROM t FOR UPDATE) l WHERE k = 'y'",
      "SELECT k FROM (SELECT k FROM t LIMIT 2 FOR UPDATE) l WHERE k = 'y'",
    ].flatMap((sql) => [
      a('BEGIN'),
      a(sql),
      b('SELECT k FROM t FOR UPDATE SKIP LOCKED'),
      a('COMMIT'),
    ]),
  ),
  'the clock has microseconds, and moves within a statement': withRows(
    a(`SELECT count(DISTINCT at) > 1, bool_and(at = date_trunc('milliseconds', at))
       FROM (SELECT clock_timestamp() AS at FROM generate_series(1, 500)) times`),
  ),
  'CREATE TABLE waits for one with the same name': withRows(
    a('BEGIN'),
    a('CREATE TABLE m (id int)'),
    b('CREATE TABLE IF NOT EXISTS m (id int)'),
    a('COMMIT'),
  ),
  'an INSERT waits for a row that an open transaction has inserted and deleted': waitsFor(
    "INSERT INTO t VALUES ('z', 0); DELETE FROM t WHERE k = 'z'",
    "INSERT INTO t VALUES ('z', 0)",
  ),
  'a row that waits at its second index is already in its first': withRows(
    a('CREATE UNIQUE INDEX ON t (n)'),
    a("BEGIN; DELETE FROM t WHERE k = 'x'"),
    b("INSERT INTO t VALUES ('z', 1)"),
    a("INSERT INTO t VALUES ('z', 3)"),
  ),
  'a row that was updated and then deleted counts as updated': withRows(
    a('BEGIN ISOLATION LEVEL REPEATABLE READ; SELECT 1'),
    b(bump('x')),
    b('DELETE FROM t'),
    a(bump('x')),
  ),
  'the channels at the end of a transaction decide which notifications arrive': withRows(
    a('LISTEN old'),
    a('BEGIN; UNLISTEN old; LISTEN fresh'),
    b('NOTIFY old; NOTIFY fresh'),
    a('COMMIT'),
  ),
  'a duplicate after a wait is a failure to serialize': withRows(
    ...[a, b].map((each) => each('BEGIN ISOLATION LEVEL SERIALIZABLE; SELECT count(*) FROM t')),
    a(bump('x')),
    b("INSERT INTO t VALUES ('x', 0)"),
    a('COMMIT'),
  ),
  'an INSERT that has waited for a deleted row fails to serialize': withRows(
    ...[a, b].map((each) => each('BEGIN ISOLATION LEVEL SERIALIZABLE; SELECT count(*) FROM t')),
    a("DELETE FROM t WHERE k = 'x'"),
    b("INSERT INTO t VALUES ('x', 0)"),
    a('COMMIT'),
  ),
  'a doomed transaction fails only when it finds a row': withRows(
    ...[a, b].map((each) => each('BEGIN ISOLATION LEVEL SERIALIZABLE; SELECT count(*) FROM t')),
    a(bump('y')),
    b(`${bump('x')}; COMMIT`),
    a(bump('z')),
    a(bump('y')),
  ),
  'the usual keys of advisory locks': withRows(
    a("SELECT hashtext('job'), hashtextextended('a name of more than 12 bytes', -77)"),
    a("SELECT ('x' || substr(md5($1), 1, 16))::bit(64)::bigint", { values: ['job'] }),
    a("SELECT ('x' || md5($1))::bit(32)::int", { values: ['long'.repeat(20)] }),
  ),
  'a deadlock of rows': withRows(
    a('BEGIN'),
    b('BEGIN'),
    a(bump('x')),
    b(bump('y')),
    a(bump('y')),
    b(bump('x')),
    b('COMMIT'),
    a('COMMIT'),
  ),
  'a deadlock of a row and an advisory lock': withRows(
    a(LOCK),
    b('BEGIN'),
    b(bump('x')),
    b(LOCK),
    a(bump('x')),
    a('SELECT pg_advisory_unlock(1)'),
  ),
  'lock_timeout ends a wait': withRows(
    a(LOCK),
    b('SET lock_timeout = 20'),
    b(LOCK, { until: 'answered' }),
  ),
  'statement_timeout ends a wait': withRows(
    a(LOCK),
    b(`SET statement_timeout = 200; ${LOCK}`, { until: 'answered' }),
  ),
  'a statement that waits is cancelled': withRows(
    a(LOCK),
    b('BEGIN'),
    b(LOCK),
    { client: 1, cancels: true },
    b('SELECT 1'),
    b('ROLLBACK'),
    b(TRY),
  ),
  'a session that is idle in a transaction is closed': withRows(
    a(LOCK),
    a(`BEGIN; ${bump('x')}; SET idle_in_transaction_session_timeout = 20`, { until: 'closed' }),
    b(bump('x')),
    b(TRY),
  ),
  'pg_terminate_backend frees the locks of a session': withRows(
    a(LOCK),
    b('SELECT pg_terminate_backend($1)', { values: [OTHER_PID], until: 'other closed' }),
    b(TRY),
  ),
  'pg_terminate_backend ends a session that waits': withRows(
    b(LOCK),
    a(LOCK),
    b('SELECT pg_terminate_backend($1)', { values: [OTHER_PID], until: 'other closed' }),
  ),
  'settings in the startup message': {
    startup: {
      application_name: 'locks',
      statement_timeout: 90_000,
      options: '-c lock_timeout=20',
    },
    steps: [
      a('SHOW application_name; SHOW statement_timeout'),
      a('SET lock_timeout = 0; RESET lock_timeout; SHOW lock_timeout'),
      a(LOCK),
      b(LOCK, { until: 'answered' }),
    ],
  },
  'binary parameters': withRows(
    a('SELECT $1::int, $2::bigint, $3::boolean, $4::text, $5::bytea', {
      values: ['fffffffe', '0020000000000001', '01', 'c3a9', '00ff'].map((hex) => ({ hex })),
    }),
    a('SELECT pg_advisory_lock($1)', { values: [{ hex: '0000000000000001' }] }),
    b(TRY),
    b('UPDATE t SET n = $1 WHERE k = $2 RETURNING *', {
      values: [{ hex: '00000007' }, { hex: '78' }],
    }),
  ),
  'what ORMs send when they connect': {
    steps: [
      a('SELECT * FROM current_schema()'),
      a("SET TIME ZONE INTERVAL '+00:00' HOUR TO MINUTE"),
      a("SELECT current_setting('timezone'), timestamptz '2030-01-01 12:00+02'"),
      a('CREATE EXTENSION IF NOT EXISTS "uuid-ossp"'),
      a('SELECT uuid_generate_v4() IS NULL'),
      a(`SELECT typname, oid::int, typarray::int, typtype::text, typcategory::text, typelem::int, typbasetype::int, typdelim::text
         FROM pg_type WHERE typname IN ('${TYPE_NAMES.join("', '")}')`),
      a(`SELECT typname, oid::int, typarray::int, typtype::text, rngsubtype::int
         FROM pg_range, pg_type WHERE oid = rngtypid AND typname <> 'daterange'`),
    ],
  },
  'functions in FROM': {
    steps: [
      a('SELECT got FROM pg_try_advisory_lock($1) AS got', { values: ['1'] }),
      b('SELECT 1 FROM pg_catalog.pg_advisory_lock(1)'),
      a('SELECT * FROM pg_advisory_unlock(1)'),
      a('SELECT * FROM count(*)'),
    ],
  },
  'wrong numbers of parameters and statements': withRows(
    a('SELECT $1::int, $2::int', { values: ['1'] }),
    a('SELECT $1::int'),
    a('SELECT $1::int; SELECT 2', { values: [null] }),
    a('-- nothing'),
  ),
}
