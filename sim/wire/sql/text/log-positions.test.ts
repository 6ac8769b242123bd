/** Positions in the log on a primary and on its replica. The answers are those of PostgreSQL 15. */

import { expect, it } from 'vitest'
import { smallPostgres } from '../../../../test/support/helpers/small-postgres.ts'
import type { PeerBody } from '../../../services/sql/replication.ts'

const TABLES = 'CREATE TABLE t (id int)'

it.each([
  ["'0/00a'::pg_lsn, '16/B374D848'::pg_lsn::text", '0/A,16/B374D848'],
  ["'0/10'::pg_lsn > '0/F', '1/0'::text::pg_lsn > '0/FFFFFFFF'", 't,t'],
  [
    "'1/0'::pg_lsn - '0/1', pg_wal_lsn_diff('0/0', 'FFFFFFFF/FFFFFFFF')",
    '4294967295,-18446744073709551615',
  ],
  ["'0/1'::pg_lsn + 15, 1.5 + '0/1'::pg_lsn, '0/10'::pg_lsn - 1", '0/10,0/3,0/F'],
  ["max(x), greatest(min(x), '0/1') FROM (VALUES ('0/F'::pg_lsn), ('0/10')) v (x)", '0/10,0/F'],
  ["'0/1'::pg_lsn - 2", '22023'],
  ["' 0/1'::pg_lsn", '22P02'],
  ["'0/1'::pg_lsn >= '0/1'::text", '42883'],
  ["'0/1'::pg_lsn::bigint", '42846'],
  [
    'pg_last_wal_replay_lsn(), pg_last_wal_receive_lsn(), pg_last_xact_replay_timestamp()',
    'null,null,null',
  ],
])('SELECT %s gives %s', (terms, answer) => {
  expect(smallPostgres(TABLES).a(`SELECT ${terms}`)).toBe(answer)
})

it('a commit that does not wait for the disk is only in the insert position at first', () => {
  const { a, at } = smallPostgres(TABLES)
  const before = a('SELECT pg_current_wal_lsn()')
  const arePast = `SELECT pg_current_wal_insert_lsn() > '${before}', pg_current_wal_flush_lsn() > '${before}'`
  a('SET synchronous_commit = off')
  a('INSERT INTO t VALUES (1)')
  expect(a(arePast)).toBe('t,f')
  at(1_000)
  expect(a(arePast)).toBe('t,t')
})

it('a replica reaches the position of a commit when it has its rows, and has no current position', () => {
  const sent: unknown[] = []
  const serverAt = (index: number) =>
    smallPostgres(
      TABLES,
      { replication: 'asynchronous' },
      { index, size: 2, send: (_to, body) => void sent.push(body) },
    )
  const [primary, replica] = [serverAt(0), serverAt(1)]
  primary.a('INSERT INTO t VALUES (1)')
  const hasIt = `SELECT pg_last_wal_replay_lsn() >= '${primary.a('SELECT pg_current_wal_lsn()')}', count(*) FROM t`
  expect(replica.a(hasIt)).toBe('f,0')
  for (const body of sent.splice(0)) replica.receive(0, body as PeerBody)
  expect(replica.a(hasIt)).toBe('t,1')
  expect(replica.a('SELECT pg_current_wal_lsn()')).toBe('55000')
})
