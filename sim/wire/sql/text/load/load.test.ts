/** The SQL of `tables`: which tables can be used after statements that are not modelled. */

import { describe, expect, it } from 'vitest'
import { smallPostgres } from '../../../../../test/support/helpers/small-postgres.ts'
import { randomChoice } from '../../../../kernel/index.ts'
import { OPTIONS } from '../../../../services/sql/options.ts'
import { sql as service } from '../../../../services/sql/sql.ts'
import { scriptOf } from './script.ts'

/** `e` is empty. */
const SCHEMA = `CREATE TABLE p (id int PRIMARY KEY, n int); CREATE TABLE c (p int REFERENCES p ON DELETE CASCADE ON UPDATE CASCADE);
  CREATE TABLE e (n int); INSERT INTO p VALUES (1); INSERT INTO c VALUES (1);
  CREATE FUNCTION f() RETURNS int AS 'SELECT 1' LANGUAGE sql;
  CREATE FUNCTION fill() RETURNS trigger AS $$ BEGIN INSERT INTO e VALUES (1); END $$ LANGUAGE plpgsql;`
const TRIGGER = 'CREATE TRIGGER t AFTER DELETE ON c FOR EACH ROW EXECUTE FUNCTION fill();'

const procedure = (body: string): string => `DO $$ DECLARE r record; BEGIN ${body}; END $$`
const forTables = (where: string): string =>
  procedure(
    `FOR r IN SELECT * FROM pg_tables WHERE ${where} LOOP EXECUTE format('ALTER TABLE %I ADD x int', r.tablename); END LOOP`,
  )

const unusableAfter = (sql: string): string =>
  ['p', 'c', 'e']
    .filter((table) => {
      const { a } = smallPostgres(SCHEMA + sql)
      try {
        a(`SELECT * FROM ${table}`)
        return false
      } catch (error) {
        expect(String(error)).toContain(`it uses the table "${table}" with`)
        return true
      }
    })
    .join(' ')

describe('what is not modelled', () => {
  it.each([
    ['', TRIGGER],
    ['', `${TRIGGER} DROP TRIGGER t ON c; DELETE FROM p`],
    ['', `${TRIGGER} DROP FUNCTION fill() CASCADE; DELETE FROM p`],
    ['p c e', `${procedure(TRIGGER)}; DELETE FROM p`],
    ['p c e', `ALTER FUNCTION fill() RENAME TO g; ${TRIGGER.replace('fill', 'g')} DELETE FROM p`],
    ['', `${TRIGGER} UPDATE c SET p = 1`],
    ['p c e', `${TRIGGER} DELETE FROM p`],
    ['', `${TRIGGER} INSERT INTO e SELECT p FROM c`],
    ['p', 'UPDATE p SET n = f()'],
    ['p c', 'UPDATE p SET id = f()'],
    ['', 'UPDATE p SET id = f(); TRUNCATE p CASCADE'],
    ['', 'UPDATE e SET n = f(); INSERT INTO p SELECT f() FROM e'],
    ['p', 'INSERT INTO p SELECT f() + count(*) FROM e'],
    ['p', 'INSERT INTO p SELECT f() FROM c LEFT JOIN e ON true'],
    ['p', 'INSERT INTO p SELECT f() FROM e UNION SELECT 2'],
    ['p', 'INSERT INTO p VALUES (f(), (SELECT n FROM e))'],
    ['p', 'WITH e AS (SELECT 1) INSERT INTO p SELECT f() FROM e'],
    [
      'e',
      `CREATE FUNCTION g() RETURNS void AS 'INSERT INTO e VALUES (1)' LANGUAGE sql; SELECT public.g()`,
    ],
    ['e', 'CREATE VIEW v AS SELECT * FROM e; INSERT INTO v VALUES (1)'],
    ['', 'CREATE VIEW v AS SELECT * FROM e; GRANT UPDATE ON p TO app; ANALYZE p'],
    ['', 'ALTER TABLE e ADD x tsvector CHECK (x IS NULL); ALTER TABLE e DROP x'],
    ['', 'ALTER TABLE e ADD x int DEFAULT f(); ALTER TABLE e ALTER x DROP DEFAULT'],
    ['p', 'ALTER TABLE p ADD x int DEFAULT f(); ALTER TABLE p ALTER x DROP DEFAULT'],
    ['e', 'CREATE TABLE x () INHERITS (e)'],
    ['e', `${procedure('ALTER TABLE e ADD x int')}; ALTER TABLE e DROP x`],
    ['e', procedure('CREATE UNIQUE INDEX ON e (n)')],
    ['', procedure('FOR r IN SELECT * FROM e LOOP DELETE FROM p; END LOOP')],
    ['c', procedure('FOR r IN SELECT * FROM p LOOP DELETE FROM c; END LOOP')],
    ['p c e', procedure("EXECUTE r.text || 'e'")],
    ['e', procedure("EXECUTE format('ALTER TABLE e DROP CONSTRAINT %I', r.name)")],
    [
      'p c e',
      procedure(
        "SELECT v INTO r FROM x WHERE k = 'e'; EXECUTE format('ALTER TABLE %I ADD x int', r.v)",
      ),
    ],
    ['p c e', procedure("EXECUTE format('ALTER TABLE %I ADD x int', replace('e', 'e', chr(112)))")],
    ['p c e', procedure("EXECUTE 'DROP TABLE e, ' || r.name")],
    ['p c e', procedure("EXECUTE format('SELECT %I()', r.name)")],
    ['p c e', procedure("EXECUTE format('ANALYZE e') || '; DROP TABLE c'")],
    ['e', procedure('DO $a$ BEGIN DROP TABLE e; END $a$')],
    ['e', procedure('EXECUTE $b$ DO $a$ BEGIN DROP TABLE e; END $a$ $b$')],
    ['e', procedure('DROP TABLE e').replace('DO', "DO LANGUAGE 'plpgsql'")],
    ['p c e', forTables("tablename <> 'e'")],
    ['e', 'SET row_security = off;\nCOPY e (n) FROM stdin;\n1\n\\.\n'],
  ])('leaves the tables "%s" unusable after %s', (tables, sql) => {
    expect(unusableAfter(sql)).toBe(tables)
  })

  it('ends a run when a cascade reaches it, and names the table, the reason and the file', () => {
    const { a } = smallPostgres(SCHEMA + scriptOf([{ file: '2.sql', sql: TRIGGER }]))
    expect(a('UPDATE p SET n = 2 RETURNING n')).toBe('2')
    expect(() => a('DELETE FROM p')).toThrow(
      'it uses the table "c" with the trigger "t" (from 2.sql)',
    )
  })

  it('ends a run at a table that a procedure reaches through its own search_path', () => {
    const { a } = smallPostgres(
      `CREATE SCHEMA s; CREATE TABLE s.t (); ${procedure('SET LOCAL search_path = s; ALTER TABLE t ADD x int')}`,
    )
    expect(() => a('SELECT FROM s.t')).toThrow('it uses the table "s.t"')
  })

  it('advises a dump for a table that a procedure may have changed', () => {
    const { a } = smallPostgres(SCHEMA + scriptOf([{ file: '2.sql', sql: forTables('true') }]))
    expect(() => a('SELECT FROM p')).toThrow('npx locksim new --dump <module>')
  })

  it('ends a run at the parent of a table that a procedure has created', () => {
    const { a } = smallPostgres(SCHEMA + procedure('CREATE TABLE x (p int REFERENCES p)'))
    expect(() => a('DELETE FROM p')).toThrow('it uses the table "x"')
  })

  it.each([
    ['CREATE TABEL x ()', 'TABEL'],
    ['CREATE TABLE x (a txet)', 'txet'],
    ['CREATE TABLE x (a int PRIMRY KEY)', 'PRIMRY'],
    ['CREATE TABLE x (a date DEFAULT nwo())', 'nwo'],
    ['CREATE TABLE x (a int CHECK (a >))', 'syntax error'],
    ['CREATE TABLE x (a int REFERENCES)', 'syntax error'],
    ['INSERT INTO e VALUSE (1)', 'syntax error'],
    ['INSERT INTO e VALUES 1', 'syntax error'],
    ['UPDATE e SET m = 1', '"m"'],
    [TRIGGER.replace('ON c', 'ON d'), '"d" does not exist'],
    ['UPDATE pg_catalog.pg_index SET indisunique = f() = 0', 'a change of the catalog'],
    [`DO $$ plv8.execute('DROP TABLE e') $$ LANGUAGE plv8`, 'the language plv8'],
    ["ALTER DATABASE app SET timezone = 'CET'", 'ALTER DATABASE'],
  ])('does not excuse %s', (sql, text) => {
    expect(() => smallPostgres(SCHEMA + sql)).toThrow(text)
  })
})

describe('the SQL of `tables`', () => {
  it('executes the conditions and handlers of a DO block', () => {
    const guarded = `DO $$ BEGIN INSERT INTO e VALUES (1); ALTER TABLE e ADD CONSTRAINT k CHECK (n > 0); EXCEPTION WHEN duplicate_object THEN null; END $$;`
    const asking = `DO $$ BEGIN IF NOT EXISTS (SELECT 1 FROM pg_constraint WHERE conname = 'k' AND conrelid = 'e'::regclass) THEN INSERT INTO e VALUES (2); END IF; END $$;`
    const { a } = smallPostgres(SCHEMA + asking + guarded + guarded + asking)
    expect(a('SELECT count(*), sum(n) FROM e')).toBe('2,3')
  })

  it.each([
    ["now() + interval '1 s'", [1_000.017, 62_000.017, -499.983]],
    ["date_trunc('minute', now())", [0, 60_000, -60_000]],
  ])('computes %s by the clock of each server', (term, expected) => {
    const options = {
      ...OPTIONS,
      tables: `CREATE TABLE t (at timestamptz); INSERT INTO t VALUES (${term})`,
    }
    const found = [0, 61_000, -1_500].flatMap((ms) => {
      const state = service.create({
        index: 0,
        size: 1,
        options,
        choice: randomChoice(1),
        wallMs: () => ms,
      })
      return [...service.view(state).rows('t').values()].map(({ columns }) => columns['at'])
    })
    expect(found).toEqual(expected)
  })

  it('keeps the identities that a dump writes', () => {
    const { a } = smallPostgres(
      'CREATE TABLE t (id int GENERATED ALWAYS AS IDENTITY); INSERT INTO t OVERRIDING SYSTEM VALUE VALUES (7)',
    )
    expect([a('SELECT id FROM t'), a('INSERT INTO t VALUES (8)')]).toEqual(['7', '428C9'])
  })

  it('gives each server the same rows and sequences, whatever an earlier one has changed', () => {
    const sql =
      'CREATE TABLE t (id serial PRIMARY KEY, u uuid DEFAULT gen_random_uuid()); INSERT INTO t DEFAULT VALUES'
    const use = ({ a } = smallPostgres(sql)) => [
      a('INSERT INTO t DEFAULT VALUES RETURNING id'),
      a('DELETE FROM t WHERE id = 1 RETURNING u'),
      a('DROP TABLE t'),
    ]
    const first = use()
    expect(first[0]).toBe('2')
    expect(use()).toEqual(first)
  })
})
