/** The subjects of drawn sessions. */

// Where transactions overlap, a statement locks one row, or several in the order of ORDER BY. Any other order is the planner's choice.

import { among, maybe, oneOf, q, sessions } from './texts.ts'
import { valueStatements } from './draw-values.ts'

const key = among('{x} | {y} | {z}')
const owner = among('{a} | {b} | {c}')
const number = among('0 | 1 | 2 | 5')
const date = among("now() + interval '1 hour' | now() - {1 hour}::interval | NULL")
const not = maybe('NOT ')

const TABLE = `CREATE TABLE t (k text PRIMARY KEY, n integer NOT NULL DEFAULT 1, owner text, until timestamptz)`
const FILLED = `${TABLE}; INSERT INTO t (k, n) VALUES ('x', 1), ('y', 2)`

const simpleTest = oneOf(
  q`n ${among('= | < | > | <= | >= | <> | !=')} ${number}`,
  q`owner ${among('= | <> | < | >=')} ${owner}`,
  q`owner IS ${not}NULL`,
  q`until ${among('< | >')} now()`,
  q`n + ${number} > ${number} * 2`,
  q`coalesce(owner, 'b') = ${owner}`,
  q`n ${not}IN (${number}, ${number}${maybe(', NULL')})`,
  q`n ${not}BETWEEN ${number} AND ${number}`,
  q`owner IS ${not}DISTINCT FROM ${owner}`,
  q`k ${not}LIKE ${among("'x%' | '_' | {%y}")}`,
  q`(owner = ${owner}) IS ${not}${among('TRUE | FALSE')}`,
)
const test = oneOf(simpleTest, q`${not}(${simpleTest} ${among('AND | OR')} ${simpleTest})`)
const byKey = q`WHERE k = ${key}${maybe(q` AND ${test}`)}`
const anyRows = oneOf(byKey, q`WHERE ${test}`, '')
const change = oneOf(
  q`owner = ${oneOf(owner, 'NULL')}`,
  q`n = n + ${number}`,
  q`n = ${number}, owner = ${owner}`,
  q`until = ${date}`,
  'n = DEFAULT',
)
const back = maybe(' RETURNING k, n', ' RETURNING owner, t.n + 1 AS more, until > now()')
const strength = among('UPDATE | UPDATE | NO KEY UPDATE | SHARE')
const lock = q`FOR ${strength}${maybe(' NOWAIT', ' SKIP LOCKED')}`
const order = q`${among('n | owner | 2 | n % 2')}${maybe(' DESC', ' ASC')}${maybe(' NULLS FIRST', ' NULLS LAST')}, k${maybe(' DESC')}`

const insert = oneOf(
  q`INSERT INTO t (k, owner) VALUES (${key}, ${owner})${back}`,
  q`INSERT INTO t (k, n, until) VALUES (${key}, ${number}, ${date}) ON CONFLICT DO NOTHING${back}`,
  q`INSERT INTO t (k, n, owner) VALUES (${key}, ${number}, ${owner}) ON CONFLICT (k) DO UPDATE SET ${among('n = excluded.n | n = t.n + 1 | owner = excluded.owner')}${maybe(' WHERE t.n < 3', ' WHERE t.until < now()')}${back}`,
)
const write = oneOf(
  insert,
  q`UPDATE t SET ${change} ${byKey}${back}`,
  q`UPDATE t SET ${change} ${byKey}`,
  q`DELETE FROM t ${byKey}${back}`,
)
const read = q`SELECT k, n, owner FROM t ${anyRows} ORDER BY k`
const lockRows = oneOf(
  q`SELECT k, n FROM t ${byKey} ${lock}`,
  q`SELECT k, n FROM t ORDER BY k${maybe(' DESC')}${maybe(' LIMIT 1')} ${lock}`,
)
const begin = among('BEGIN | BEGIN | START TRANSACTION')
const beginAndWrite = q`BEGIN; UPDATE t SET n = n + 1 WHERE k = ${key}`
const end = among('COMMIT | COMMIT | ROLLBACK | END | ABORT')
const savepoint = q`${among('SAVEPOINT | SAVEPOINT | ROLLBACK TO | ROLLBACK TO SAVEPOINT | RELEASE')} ${among('p | p | s')}`
const failure = among('SELECT 1 / 0 | SELECT nothing FROM t | SELECT * FROM nowhere')
const advisoryKey = among('1 | {1} | 2 | 0, 1')
const shared = maybe('_shared')
const advisory = oneOf(
  q`SELECT pg_${maybe('try_')}advisory_${maybe('xact_')}lock${shared}(${advisoryKey})`,
  q`SELECT pg_try_advisory_${maybe('xact_')}lock${shared}(${advisoryKey}) AS got`,
  q`SELECT pg_advisory_unlock${shared}(${advisoryKey})`,
)
const tableMode = among(`ACCESS SHARE | ROW SHARE | ROW EXCLUSIVE | SHARE UPDATE EXCLUSIVE | SHARE
  | SHARE ROW EXCLUSIVE | EXCLUSIVE | ACCESS EXCLUSIVE`)
const channel = among('c | c | "D"')
const timeout = among('lock_timeout | statement_timeout | idle_in_transaction_session_timeout')

export const subjects = {
  rows: sessions(
    TABLE,
    insert,
    insert,
    q`INSERT INTO t (k) VALUES (${key}), (${key})${maybe(' ON CONFLICT DO NOTHING', ' ON CONFLICT (k) DO UPDATE SET n = 3')}`,
    q`UPDATE t SET ${change} ${anyRows}${back}`,
    q`DELETE FROM t ${anyRows}${back}`,
    q`SELECT k, n, owner FROM t ${anyRows} ORDER BY ${order}${maybe(' LIMIT 2', ' LIMIT {1} OFFSET 1', ' FETCH FIRST ROW ONLY')}`,
    q`SELECT count(*), count(owner), max(n) AS most, min(k), sum(n) FROM t ${anyRows}`,
    q`${write}; ${oneOf(write, failure)}; ${read}`,
  ),
  transactions: sessions(
    FILLED,
    begin,
    begin,
    end,
    write,
    write,
    write,
    read,
    lockRows,
    lockRows,
    q`${oneOf(begin, write, end)}; ${oneOf(write, end, failure)}`,
  ),
  waits: sessions(
    `${FILLED}, ('z', 0)`,
    beginAndWrite,
    beginAndWrite,
    end,
    write,
    q`UPDATE t SET ${change} WHERE k = ${key}${back}`,
    q`SELECT k, n FROM t WHERE k = ${key} FOR ${strength}`,
    lockRows,
  ),
  'shared rows': sessions(
    FILLED,
    q`BEGIN; SELECT n FROM t WHERE k = ${key} FOR SHARE`,
    q`SELECT k, n FROM t ORDER BY k FOR SHARE${maybe(' NOWAIT', ' SKIP LOCKED')}`,
    q`UPDATE t SET n = n + 1 WHERE k = ${key} RETURNING n`,
    lockRows,
    end,
  ),
  'unique indexes': sessions(
    `CREATE TABLE u (id serial PRIMARY KEY, k text NOT NULL UNIQUE, owner text, n int DEFAULT 0 CHECK (n < 5)); CREATE UNIQUE INDEX one_active ON u (owner) WHERE n > 0`,
    begin,
    end,
    q`INSERT INTO u (k, owner, n) VALUES (${key}, ${oneOf(owner, 'NULL')}, ${number})${maybe(' ON CONFLICT DO NOTHING')} RETURNING *`,
    q`INSERT INTO u (k, owner, n) VALUES (${key}, ${owner}, ${number}) ON CONFLICT ${among('(k) | (owner) WHERE n > 0 | (owner) | ON CONSTRAINT u_k_key')} DO ${among('NOTHING | UPDATE SET n = excluded.n')} RETURNING *`,
    q`UPDATE u SET ${oneOf(q`k = ${oneOf(key, 'NULL')}`, q`owner = ${owner}`, q`n = ${number}`)} WHERE k = ${key}`,
    q`DELETE FROM u WHERE k = ${key}`,
    'SELECT * FROM u ORDER BY id',
  ),
  subqueries: sessions(
    FILLED,
    begin,
    end,
    write,
    read,
    q`UPDATE t SET ${change} WHERE k = (SELECT k FROM t WHERE ${test} ORDER BY k LIMIT 1 FOR UPDATE${maybe(' SKIP LOCKED')})${back}`,
    q`INSERT INTO t (k, owner) SELECT ${key}, ${owner} WHERE NOT EXISTS (SELECT 1 FROM t ${anyRows})`,
    q`WITH free AS (SELECT k FROM t WHERE ${test} ORDER BY k LIMIT 1 FOR UPDATE SKIP LOCKED) UPDATE t SET ${change} FROM free WHERE t.k = free.k RETURNING t.k`,
    q`WITH gone AS (DELETE FROM t ${byKey} RETURNING k, n) SELECT ${among('* | count(*) | (SELECT count(*) FROM t)')} FROM gone`,
    oneOf(
      q`SELECT k FROM t WHERE n ${not}IN (SELECT n + 1 FROM t ${anyRows}) ORDER BY k`,
      q`SELECT k, (SELECT count(*) FROM t o WHERE o.n < t.n), EXISTS (SELECT 1 FROM t ${byKey}) FROM t ORDER BY k`,
      q`SELECT (SELECT owner FROM t ${anyRows})`,
      q`SELECT s.most FROM (SELECT max(n) AS most FROM t ${anyRows}) s`,
    ),
  ),
  savepoints: sessions(
    FILLED,
    begin,
    q`BEGIN; ${write}; SAVEPOINT p; ${oneOf(write, lockRows)}`,
    'ROLLBACK TO p; SELECT k, n, owner FROM t ORDER BY k',
    end,
    savepoint,
    savepoint,
    savepoint,
    write,
    write,
    read,
    lockRows,
    oneOf(advisory, failure),
  ),
  'advisory locks': sessions(
    '',
    advisory,
    advisory,
    advisory,
    advisory,
    begin,
    end,
    among('SELECT pg_advisory_unlock_all() | DISCARD ALL | SELECT 1 / 0'),
  ),
  tables: sessions(
    FILLED,
    begin,
    begin,
    end,
    q`LOCK TABLE t IN ${tableMode} MODE${maybe(' NOWAIT')}`,
    q`LOCK t${maybe(q` IN ${tableMode} MODE`)}`,
    write,
    oneOf(read, lockRows),
    oneOf(
      q`DROP TABLE ${maybe('IF EXISTS ')}t`,
      'TRUNCATE t',
      q`CREATE UNIQUE INDEX ${maybe('IF NOT EXISTS ')}by_n ON t (k, n)`,
    ),
    oneOf(
      TABLE,
      TABLE.replace('TABLE', 'TABLE IF NOT EXISTS'),
      "SELECT table_name FROM information_schema.tables WHERE table_name = 't'",
    ),
  ),
  'repeatable read': sessions(
    FILLED,
    'BEGIN ISOLATION LEVEL REPEATABLE READ',
    'BEGIN; SET TRANSACTION ISOLATION LEVEL REPEATABLE READ',
    end,
    write,
    write,
    write,
    read,
    lockRows,
  ),
  // Every transaction reads the whole table first, because the predicate locks of other reads depend on the plan.
  serializable: sessions(
    FILLED,
    'BEGIN ISOLATION LEVEL SERIALIZABLE; SELECT count(*) FROM t',
    'BEGIN ISOLATION LEVEL SERIALIZABLE; SELECT count(*) FROM t',
    end,
    write,
    write,
    'SELECT k, n FROM t ORDER BY n, k',
  ),
  notifications: sessions(
    '',
    q`LISTEN ${channel}`,
    q`${among('LISTEN | UNLISTEN')} ${channel}`,
    q`NOTIFY ${channel}${maybe(", 'p'", ", 'q'")}`,
    q`SELECT pg_notify(${among('{c} | {D}')}, ${among('{p} | {é} | NULL')})`,
    begin,
    end,
    oneOf(savepoint, among('UNLISTEN * | DISCARD ALL | SELECT 1 / 0')),
  ),
  settings: sessions(
    TABLE,
    q`SET ${maybe('LOCAL ', 'SESSION ')}${timeout} ${among('= | TO')} ${among("0 | 90000 | '5min' | '1h' | '100 s' | DEFAULT | 'soon'")}`,
    q`SHOW ${oneOf(timeout, timeout, among('transaction_isolation | transaction_read_only'))}`,
    q`SELECT current_setting('${timeout}')`,
    q`SELECT set_config('${timeout}', {2min}, ${among('true | false')})`,
    oneOf(
      q`RESET ${oneOf(timeout, 'ALL')}`,
      'DISCARD ALL',
      'SELECT pg_backend_pid() > 0',
      'DELETE FROM t',
    ),
    q`${among('BEGIN | SET TRANSACTION | SET SESSION CHARACTERISTICS AS TRANSACTION')} ${among('READ ONLY | READ WRITE | ISOLATION LEVEL REPEATABLE READ | ISOLATION LEVEL READ COMMITTED')}`,
    begin,
    end,
    savepoint,
  ),
  types: sessions(...valueStatements),
}
