/** Which statements a gap refuses, and the advice that removes it. */

import { describe, expect, it } from 'vitest'
import { smallPostgres } from '../../../../test/support/helpers/small-postgres.ts'
import { MigrationSession, scriptOf } from './load/migration-session.ts'

const SCHEMA = `CREATE TABLE p (id int PRIMARY KEY); INSERT INTO p VALUES (1), (2);
  CREATE TABLE t (id int PRIMARY KEY, n int, p int REFERENCES p ON DELETE SET NULL); INSERT INTO t VALUES (1, 1, 1);
  CREATE FUNCTION f(n int) RETURNS int AS 'SELECT 1' LANGUAGE sql; CREATE DOMAIN positive AS int CHECK (VALUE > 0);
  CREATE FUNCTION audit() RETURNS trigger AS $$ BEGIN PERFORM f(1); RETURN NEW; END $$ LANGUAGE plpgsql;
  CREATE FUNCTION touch() RETURNS trigger AS $$ BEGIN NEW.n := 7; RETURN NEW; END $$ LANGUAGE plpgsql;`

const STATEMENTS = {
  select: 'SELECT * FROM t FOR UPDATE',
  insert: 'INSERT INTO t (id, n) VALUES (2, 2)',
  update: 'UPDATE t SET n = 3',
  other: 'UPDATE t SET id = 3',
  upsert: 'INSERT INTO t (id) VALUES (1) ON CONFLICT (id) DO UPDATE SET n = 3',
  cascade: 'DELETE FROM p',
  delete: 'DELETE FROM t',
  truncate: 'TRUNCATE t',
}

const migrated = (sql: string, tables = ''): string =>
  scriptOf([
    { file: '1.sql', sql: SCHEMA + sql },
    { file: undefined, sql: tables },
  ])

const refusalOf = (tables: string, statement: string): string | undefined => {
  const { a } = smallPostgres(tables)
  try {
    expect(a(statement)).not.toMatch(/^\d\w{4}$/)
    return undefined
  } catch (error) {
    expect(String(error)).toContain('it uses the table')
    return String(error)
  }
}

const adviceIn = (refusal = ''): string =>
  refusal
    .split('\n')
    .filter((line) => line.startsWith('  '))
    .join('\n')

const trigger = (when: string, rest = 'FOR EACH ROW', called = 'audit'): string =>
  `CREATE TRIGGER "Log" ${when} ON t ${rest} EXECUTE FUNCTION ${called}();`
const TOUCH = trigger('BEFORE UPDATE', 'FOR EACH ROW', 'touch')
const skipped = (sql: string): string => `DO $a$ DECLARE r record; BEGIN ${sql}; END $a$`
const UPDATES = 'update other upsert cascade'

describe('a gap', () => {
  it.each([
    [UPDATES, trigger('BEFORE UPDATE')],
    [UPDATES, trigger('AFTER UPDATE', '')],
    ['update upsert', trigger('AFTER UPDATE OF n')],
    ['cascade', trigger('AFTER UPDATE', 'FOR EACH ROW WHEN (NEW.p IS NULL)')],
    ['insert upsert', trigger('BEFORE INSERT')],
    ['insert delete', trigger('AFTER INSERT OR DELETE')],
    ['truncate', trigger('BEFORE TRUNCATE', '')],
    ['', `${trigger('AFTER UPDATE')} ALTER TABLE t DISABLE TRIGGER "Log"`],
    ['', TOUCH],
    [UPDATES, TOUCH + skipped('DROP TRIGGER "Log" ON t')],
    [UPDATES, TOUCH + skipped(`EXECUTE format('DROP FUNCTION %s CASCADE', r.name)`)],
    [UPDATES, `${TOUCH} ALTER FUNCTION touch() SET timezone = 'CET'`],
    [UPDATES, `${TOUCH} CREATE OR REPLACE FUNCTION touch() RETURNS trigger AS 'x' LANGUAGE c`],
    [UPDATES, skipped(TOUCH)],
    ['delete', 'CREATE RULE keep AS ON DELETE TO t DO INSTEAD NOTHING'],
    ['', 'ALTER TABLE t ENABLE ROW LEVEL SECURITY; CREATE POLICY own ON t USING (f(n) = 1)'],
    ['', 'ALTER TABLE t ADD x tsvector'],
    ['select', `ALTER TABLE t ADD x point; UPDATE t SET x = '(1,2)'`],
    ['insert upsert', 'ALTER TABLE t ADD x point; ALTER TABLE t ALTER x SET DEFAULT point(0, 0)'],
    ['insert upsert', 'TRUNCATE t; ALTER TABLE t ADD x positive'],
    ['upsert', 'ALTER TABLE t ALTER n SET DEFAULT f(1), ALTER n SET NOT NULL'],
    ['select insert upsert', 'ALTER TABLE t ADD x varchar(9) NOT NULL DEFAULT f(1)'],
    ['insert update upsert', 'ALTER TABLE t ADD CHECK (factorial(n) > 0)'],
    [`insert ${UPDATES}`, 'ALTER TABLE t ADD CHECK (f(n) > 0)'],
    ['insert update upsert', 'CREATE UNIQUE INDEX ON t (f(n))'],
    ['insert update upsert', 'ALTER TABLE t ADD UNIQUE (n) DEFERRABLE'],
    ['insert update upsert', 'ALTER TABLE t ADD EXCLUDE (n WITH =) INITIALLY DEFERRED'],
    ['', 'ALTER TABLE t ADD x cidr UNIQUE'],
    ['insert upsert', `ALTER TABLE t ADD x money CHECK (x > 0::money)`],
    [
      'select insert update upsert',
      `ALTER TABLE t ADD x tsvector NOT NULL GENERATED ALWAYS AS (to_tsvector('simple', n::text)) STORED`,
    ],
    ['select insert update other upsert cascade delete truncate', 'UPDATE t SET n = f(n)'],
  ])('refuses "%s" after %s, and its advice removes it', (expected, sql) => {
    const refusals = Object.entries(STATEMENTS).flatMap(([name, statement]) => {
      const refusal = refusalOf(migrated(sql), statement)
      return refusal === undefined ? [] : { name, advice: adviceIn(refusal) }
    })
    expect(refusals.map(({ name }) => name).join(' ')).toBe(expected)
    for (const advice of new Set(refusals.map((each) => each.advice)))
      for (const statement of Object.values(STATEMENTS))
        expect(refusalOf(migrated(sql, advice), statement)).toBeUndefined()
  })

  it.each([
    'SELECT FROM t WHERE x > 5',
    'SELECT coalesce(y, 0) FROM (SELECT x AS y FROM t) s',
    'INSERT INTO p SELECT x FROM t',
    `INSERT INTO t (id, x) VALUES (2, '5') RETURNING *`,
  ])('refuses %s, which needs a type that is not modelled', (statement) => {
    expect(refusalOf(migrated('ALTER TABLE t ADD x money'), statement)).toContain('the type money')
  })

  it('lets a statement store, copy and test a value of such a type', () => {
    const { a } = smallPostgres(migrated('ALTER TABLE t ADD x money'))
    a(`INSERT INTO t (id, x) VALUES (1, $1) ON CONFLICT (id) DO UPDATE SET x = excluded.x`, ['5'])
    expect(a('SELECT id FROM t WHERE x IS NOT NULL')).toBe('1')
  })
})

describe('a refusal', () => {
  const SEVERAL = `${trigger('AFTER UPDATE')} ALTER TABLE t ADD CONSTRAINT sane CHECK (f(n) > 0), ADD x xml;
    CREATE TABLE unused (at timetz);
    CREATE SCHEMA s; CREATE TABLE s."U" (id positive PRIMARY KEY REFERENCES p, k uuid NOT NULL DEFAULT uuid_generate_v1());`

  it('lists all gaps of the tables of its statement, and warns of those that may be the guard', () => {
    const statement = 'UPDATE t SET n = 2 WHERE NOT EXISTS (SELECT FROM s."U")'
    const refusal = refusalOf(migrated(SEVERAL), statement)
    expect(refusal).toMatchInlineSnapshot(`
      "SimulationError: it uses the table "t" with the function f() in the constraint "sane" (from 1.sql), which locksim's PostgreSQL does not model. The tables of this statement have these gaps. To remove one, put its line into \`tables\`, before the rows:
        DROP TRIGGER IF EXISTS "Log" ON t; /* (!) the trigger "Log" (from 1.sql) */
        ALTER TABLE t DROP CONSTRAINT sane; /* (!) the function f() in the constraint "sane" (from 1.sql) */
        ALTER TABLE t ALTER x TYPE text; /* the type xml in the column "x" (from 1.sql) */
        ALTER TABLE s."U" ALTER id TYPE integer; /* (!) the type positive in the column "id" (from 1.sql) */
        ALTER TABLE s."U" ALTER k SET DEFAULT gen_random_uuid(); /* the function uuid_generate_v1() in the default of "k" (from 1.sql) */
      Other tables, in case your code uses them:
        ALTER TABLE unused ALTER at TYPE text; /* the type timetz in the column "at" (from 1.sql) */
      (!) This may be the guard that your code relies on. Without it, locksim can report a defect that your database prevents."
    `)
    const { a } = smallPostgres(migrated(SEVERAL, adviceIn(refusal)))
    expect([a(statement), a('INSERT INTO s."U" VALUES (1)')]).toEqual(['UPDATE 1', 'INSERT 0 1'])
  })

  it('offers the base type of a domain, with the rows and the default of its column', () => {
    const sql = `CREATE TABLE w (coins positive DEFAULT 5); INSERT INTO w VALUES (3)`
    const statement = 'UPDATE w SET coins = coins - 1 RETURNING coins'
    const advice = adviceIn(refusalOf(migrated(sql), statement))
    const { a } = smallPostgres(migrated(sql, `${advice} INSERT INTO w DEFAULT VALUES`))
    expect(a(statement)).toBe('2 4')
  })

  it('also has the way to the rows that `tables` could not write', () => {
    const [sql, rows] = [trigger('BEFORE INSERT'), 'INSERT INTO t VALUES (2)']
    const advice = adviceIn(refusalOf(migrated(sql, rows), STATEMENTS.select))
    expect(smallPostgres(migrated(sql, `${advice}\n${rows}`)).a('SELECT count(*) FROM t')).toBe('2')
  })

  it.each([
    [true, 'UPDATE t SET n = f(n)'],
    [true, skipped('ALTER TABLE t ADD x int')],
    [true, skipped(TOUCH)],
    [true, 'ALTER TABLE t ADD x int DEFAULT f(1)'],
    [false, `${SEVERAL} INSERT INTO t VALUES (2, 2, 2, '<a/>')`],
    [false, 'CREATE TABLE x () INHERITS (t)'],
  ])('advises a dump (%s) after %s', (expected, sql) => {
    expect(new MigrationSession(0, migrated(sql)).describe('t')?.needsDump).toBe(expected)
  })
})
