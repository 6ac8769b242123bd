/** The fault `refuse`, compared with statements that really fail in PostgreSQL: the error, the transaction, the locks and the connection. */

import fc from 'fast-check'
import { defineComparison } from '../comparison.ts'
import type { Comparison, Covered } from '../comparison.ts'
import { a, b, bump, withRows } from '../postgresql-protocol/examples.ts'
import { postgresqlProtocol } from '../postgresql-protocol/index.ts'
import { REFUSALS } from '../postgresql-protocol/steps.ts'
import type { Query, Recording, Refusal, Sequence } from '../postgresql-protocol/steps.ts'

const READ = 'SELECT * FROM t'
const TAKES_ROW = [
  a(bump('x')),
  a('DELETE FROM t WHERE k = $1', { values: ['x'] }),
  a("SELECT n FROM t WHERE k = 'x' FOR UPDATE"),
  a("INSERT INTO t VALUES ('x', 0) ON CONFLICT DO NOTHING"),
]

const SERIALIZABLE = 'BEGIN ISOLATION LEVEL SERIALIZABLE'
const WITH_SNAPSHOT = [
  SERIALIZABLE,
  'BEGIN ISOLATION LEVEL REPEATABLE READ',
  'BEGIN ISOLATION LEVEL REPEATABLE READ; SAVEPOINT s',
  "SET default_transaction_isolation = 'repeatable read'",
]
const ANY = ['SELECT 1', 'BEGIN', 'BEGIN; SAVEPOINT s', SERIALIZABLE]

/** For each cause, how the session may begin, and the statements that can fail. */
const CASES: Readonly<Record<Refusal, readonly [readonly string[], readonly Query[]]>> = {
  'a cancelled statement': [ANY, TAKES_ROW],
  'a concurrent update': [WITH_SNAPSHOT, TAKES_ROW],
  'write skew': [[SERIALIZABLE], [a('COMMIT'), a(READ)]],
  'a deadlock': [
    ANY,
    [a('SELECT pg_advisory_lock(3)'), a('SELECT pg_advisory_xact_lock($1)', { values: ['3'] })],
  ],
  'a terminated backend': [ANY, TAKES_ROW],
}

const FREE_LOCKS = b('SELECT pg_try_advisory_xact_lock(1), pg_try_advisory_xact_lock(2)')

const sequencesWith = (refused: Refusal): fc.Arbitrary<Sequence> => {
  const [beginnings, statements] = CASES[refused]
  return fc
    .tuple(
      fc.constantFrom(...beginnings),
      fc.constantFrom(...statements),
      fc.constantFrom('COMMIT', 'ROLLBACK', 'ROLLBACK TO s'),
    )
    .map(([beginning, statement, end]) =>
      withRows(
        b('SELECT pg_advisory_lock_shared(3)'),
        a(beginning),
        a(`SELECT pg_advisory_lock(1), pg_advisory_xact_lock(2); ${READ}; ${bump('y')}`),
        { ...statement, refused, until: 'answered' },
        FREE_LOCKS,
        a('SELECT pg_advisory_unlock(1)'),
        a(end),
        a(READ),
        FREE_LOCKS,
        b(READ),
      ),
    )
}

function* covers({ steps }: Recording): Iterable<Covered> {
  for (const step of steps) {
    if ('refused' in step) yield [`${step.sql.split(' ')[0]}`, REFUSALS[step.refused]]
  }
}

export const postgresqlErrors = defineComparison<Sequence, Recording>({
  ...(postgresqlProtocol as Comparison<Sequence, Recording>),
  name: 'postgresql-errors',
  server: 'PostgreSQL 15 while another session makes a statement fail',
  subjects: Object.fromEntries(
    (Object.keys(CASES) as Refusal[]).map((cause) => [cause, sequencesWith(cause)]),
  ),
  examples: {},
  mistakes: [
    {
      fault: 'a serializable transaction always commits',
      file: 'sim/wire/sql/text/refuse-statement.ts',
      find: 'session.writes.length > 0',
      replace: 'false',
    },
  ],
  covers,
})
