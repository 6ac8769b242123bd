/** The text of a request to PostgreSQL in stories and lists of events. */

import { describe, expect, it } from 'vitest'
import { operationText, requestText } from './message-rows.ts'
import { briefSqlText } from './sql-text.ts'

const query = (statement: string, ...parameters: readonly (string | null)[]) =>
  ({ kind: 'query', statement, messages: [{ type: 'bind', parameters }] }) as const

describe('a query of real code', () => {
  it('is one line with its values, and without its comments', () => {
    const statement = 'UPDATE locks -- $1\n  SET owner = $2, note = $3\n  WHERE id = $1;'
    expect(requestText(query(statement, '7', '0123abcd-0000-4000-8000-0123456789ab', null))).toBe(
      "UPDATE locks SET owner = '0123abcd…', note = NULL WHERE id = 7",
    )
  })

  it('keeps what is in quotes', () => {
    expect(requestText(query("SELECT '$1  -- /a/b', $1", 'x'))).toBe("SELECT '$1  -- /a/b', 'x'")
  })

  it('keeps its beginning and its condition in a story', () => {
    const statement = `INSERT INTO locks (name, owner, expires_at) VALUES ($1, $2, now() + interval '10 s')
      ON CONFLICT (name) DO UPDATE SET owner = $2, expires_at = excluded.expires_at WHERE locks.expires_at < now()`
    expect(briefSqlText(query(statement, 'lock', 'me'))).toMatch(
      /^INSERT INTO locks VALUES \('lock', 'me', .* … .*WHERE locks.expires_at < now\(\)$/,
    )
  })

  it('is the INSERT within the temporary function of Sequelize', () => {
    const statement = `CREATE OR REPLACE FUNCTION pg_temp.testfunc(OUT response "t", OUT caught text) RETURNS RECORD AS $func_1$
      BEGIN INSERT INTO "t" VALUES ('a') RETURNING * INTO response; END $func_1$ LANGUAGE plpgsql; SELECT * FROM pg_temp.testfunc()`
    expect(requestText(query(statement))).toBe(`INSERT INTO "t" VALUES ('a')`)
  })

  it('is named by its first word in a sentence', () => {
    expect(operationText(query('\n  delete from locks'))).toBe('"DELETE"')
  })
})
