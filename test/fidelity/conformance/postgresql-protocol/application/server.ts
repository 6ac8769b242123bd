/** Subjects about the server: its sequences, the settings that tools send, and the views of its sessions. */

import { among, maybe, oneOf, q, sessions } from '../texts.ts'

const block = among('BEGIN | BEGIN | COMMIT | COMMIT | ROLLBACK')

const sequence = among('{plain} | {cached} | {round} | {down} | {t_id_seq}')

const SEQUENCES = `CREATE SEQUENCE plain; CREATE SEQUENCE cached CACHE 3 MAXVALUE 11; CREATE TABLE t (id serial, n int);
  CREATE SEQUENCE round START 3 INCREMENT 2 MAXVALUE 8 CACHE 2 CYCLE; CREATE SEQUENCE down INCREMENT -4 MINVALUE -10`

const setting = (names: string, values: string) =>
  oneOf(q`SET ${maybe('LOCAL ')}${among(names)} = ${among(values)}`, q`SHOW ${among(names)}`)

const key = among('1 | -1 | 2, 3')

/** The session that watches the comparison has another name. */
const OURS = "datname = current_database() AND application_name <> 'conformance'"
const OF_DATABASE = 'database = (SELECT oid FROM pg_database WHERE datname = current_database())'

export const serverSubjects = {
  sequences: sessions(
    SEQUENCES,
    q`SELECT nextval(${sequence})`,
    q`SELECT nextval(${sequence}), nextval(${sequence})`,
    q`SELECT ${oneOf(q`currval(${sequence})`, 'lastval()')}`,
    q`SELECT setval(${sequence}, ${among('1 | 7 | -3 | 9223372036854775806')}${maybe(', true', ', false')})`,
    oneOf(
      'INSERT INTO t (n) VALUES (1) RETURNING id',
      q`SELECT pg_get_serial_sequence({t}, ${among('{id} | {n} | {x}')})`,
      q`ALTER SEQUENCE ${among('plain | cached')} ${among('RESTART | RESTART WITH 5 | INCREMENT 3')}`,
      'DISCARD ALL',
    ),
    block,
  ),
  'settings of tools': sessions(
    '',
    setting(
      'transaction_timeout | client_connection_check_interval | tcp_user_timeout',
      "0 | '90s' | '1h' | -1 | soon | DEFAULT",
    ),
    // The real server of the comparison has another default.
    q`SET synchronous_commit = ${among("off | 'ON' | true | local | remote_write | remote_apply | some_")}; SHOW synchronous_commit`,
    setting('check_function_bodies | row_security | jit', 'false | on | 0 | 2 | DEFAULT'),
    setting('work_mem | maintenance_work_mem', "'64MB' | '1.5GB' | 2048 | 1 | '1mb' | DEFAULT"),
    setting('xmloption | plan_cache_mode | server_encoding', 'content | document | auto'),
    oneOf(setting('default_tablespace', "''"), setting('default_table_access_method', 'heap')),
    oneOf(setting('app.tenant', 'a | DEFAULT'), "SELECT current_setting('app.tenant', true)"),
    oneOf(block, block, 'RESET ALL'),
  ),
  'views of sessions': sessions(
    "CREATE TABLE t (k int PRIMARY KEY); INSERT INTO t VALUES (1); SET application_name = 'first'",
    q`SELECT pg_advisory_${among('lock | xact_lock | lock_shared | unlock')}(${key})`,
    among(
      'SELECT k FROM t FOR UPDATE | LOCK t | SELECT pg_advisory_unlock_all() | SELECT pg_stat_clear_snapshot()',
    ),
    `SELECT classid, objid, objsubid, mode, granted, pid = pg_backend_pid(), waitstart IS NULL, fastpath, relation, transactionid
      FROM pg_locks WHERE locktype = 'advisory' AND ${OF_DATABASE} ORDER BY 1, 2, 3, 4, 5, 6`,
    q`SELECT application_name, ${among(`state, query | wait_event_type, wait_event | xact_start IS NULL, backend_start <= state_change
      | pg_backend_pid() = ANY (pg_blocking_pids(pid))`)} FROM pg_stat_activity WHERE ${oneOf(OURS)} AND backend_type = 'client backend' ORDER BY 1`,
    block,
  ),
}
