/** The steps of two sessions on a primary whose synchronous standby may stop answering. */

import fc from 'fast-check'
import type { Side } from '../postgresql-protocol/steps.ts'

export type Step =
  | { readonly client: Side; readonly sql: string }
  /** Another session calls this function for the client. */
  | { readonly client: Side; readonly signal: 'pg_cancel_backend' | 'pg_terminate_backend' }
  | { readonly standby: 'stops' | 'resumes' }
  | { readonly passMs: number }

/** What can be seen after a step. */
export interface Seen {
  /** For the last statement of each client: its rows, its command, the code of its error, `waits` or `closed`. */
  readonly answers: readonly string[]
  /** The owner that a third session reads. */
  readonly primary: string
  /** The owner that a promotion would leave. */
  readonly standby: string
}

export type Recording = readonly (Step & { readonly seen: Seen })[]

export const commandOf = (step: Step): string => {
  if ('sql' in step) return step.sql.replace(/ .*/, '')
  return 'signal' in step ? step.signal : 'between statements'
}

export const TABLES = `CREATE TABLE locks (id int PRIMARY KEY, owner text); INSERT INTO locks VALUES (1, 'nobody');
CREATE UNLOGGED TABLE notes (n int); CREATE SEQUENCE tokens`
export const OWNER = 'SELECT owner FROM locks'

/** Whether an error ends the session. */
export const isFatal = (code: string): boolean => ['57P01', '25P04'].includes(code)

const TAKE = "UPDATE locks SET owner = 'a'"
const INSERT = "INSERT INTO locks VALUES (1, 'b') ON CONFLICT (id) DO"

/** Only one row can be waited for, so that there is no deadlock. */
const sequenceOf = (...statements: readonly string[]): fc.Arbitrary<readonly Step[]> => {
  const client = fc.constantFrom(0, 1)
  const sql = fc.constantFrom(TAKE, 'BEGIN', 'COMMIT', ...statements)
  const step: fc.Arbitrary<Step> = fc.oneof(
    { weight: 10, arbitrary: fc.record({ client, sql }) },
    { weight: 3, arbitrary: fc.record({ standby: fc.constantFrom('stops', 'stops', 'resumes') }) },
    fc.record({ client, signal: fc.constantFrom('pg_cancel_backend', 'pg_terminate_backend') }),
  )
  return fc.array(step, { minLength: 1, maxLength: 20, size: 'max' })
}

export const subjects = {
  'a lease in a row': sequenceOf(
    'DELETE FROM locks',
    `${INSERT} NOTHING`,
    `${INSERT} UPDATE SET owner = 'b' WHERE locks.owner = 'a'`,
    'ROLLBACK',
  ),
  'locks of transactions': sequenceOf(
    `${OWNER} FOR UPDATE`,
    `${OWNER} FOR UPDATE NOWAIT`,
    'SELECT pg_try_advisory_xact_lock(1)::text',
  ),
  'commits that need no standby': sequenceOf(
    'SET synchronous_commit = local',
    'INSERT INTO notes VALUES (1)',
    "SELECT nextval('tokens')",
    'SELECT (txid_current() > 0)::text',
  ),
}

const timeoutInCommit = (setting: string, ...statements: readonly string[]): readonly Step[] => [
  { standby: 'stops' },
  ...[`SET ${setting} = 500`, ...statements].map((sql) => ({ client: 0, sql }) as const),
  { passMs: 1_000 },
  { standby: 'resumes' },
]

export const examples = {
  'statement_timeout while a statement waits for the standby': timeoutInCommit(
    'statement_timeout',
    TAKE,
  ),
  'statement_timeout while a COMMIT waits': timeoutInCommit(
    'statement_timeout',
    'BEGIN',
    TAKE,
    'COMMIT',
  ),
  'lock_timeout while a commit waits': timeoutInCommit('lock_timeout', TAKE),
  'transaction_timeout while a commit waits': timeoutInCommit(
    'transaction_timeout',
    'BEGIN',
    TAKE,
    'COMMIT',
  ),
}
