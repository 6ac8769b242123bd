/** The simulated server executes the statements that lock tables typically get. */

import { expect, it } from 'vitest'
import { TYPICAL } from './corpus.ts'
import { Model } from './model.ts'

const TABLES = `
  CREATE TABLE locks (name text PRIMARY KEY, owner text, token bigint DEFAULT 0, expires_at timestamptz);
  CREATE TABLE jobs (id serial PRIMARY KEY, state text, created_at timestamptz DEFAULT now());
  CREATE TABLE slots (id serial PRIMARY KEY, owner text);
  CREATE TABLE migrations (name text);
  INSERT INTO locks (name) VALUES ('1'); INSERT INTO jobs (state) VALUES ('2'); INSERT INTO slots DEFAULT VALUES`

/** What a statement needs before it, besides the tables. */
const before = (sql: string): string => {
  if (sql.startsWith('CREATE TABLE')) return 'DROP TABLE locks'
  if (sql.startsWith('INSERT')) return 'DELETE FROM locks'
  return /SAVEPOINT|LOCK TABLE|SET LOCAL/.test(sql) ? 'BEGIN; SAVEPOINT a' : ''
}

it.each(TYPICAL)('executes %s', (sql) => {
  const model = new Model()
  model.take({ client: 0, sql: `${TABLES}; ${before(sql)}` })
  const values = [...new Set(sql.match(/\$\d/g))].map((_, index) =>
    sql.includes(`expires_at = $${index + 1}`) ? '2030-01-01T00:00:00Z' : String(index + 1),
  )
  const [heard = []] = model.take({ client: 0, sql, values })
  // The last two are the tag of the command, or an error with its code, and the status of the transaction.
  expect(heard.slice(-2).join('; ')).toMatch(/^[A-Z][A-Z\d ]+; [IT]$/)
})
