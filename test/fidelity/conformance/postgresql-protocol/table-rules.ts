/** Sessions on tables with triggers, generated columns and exclusion constraints. */

import fc from 'fast-check'
import { among, maybe, oneOf, q, sessions } from './texts.ts'
import type { Text } from './texts.ts'

const id = among('1 | {1} | 2 | {3}')

const body = oneOf(
  'BEGIN NEW.v = coalesce(OLD.v, 0) + 1; RETURN NEW; END',
  `BEGIN IF TG_OP = 'INSERT' THEN NEW."Note" := tg_name; ELSIF NEW.n > OLD.n THEN NEW."Note" := OLD."Note" || '+'; ELSE NEW.v := NEW.twice; END IF; RETURN NEW; END`,
  'BEGIN IF NEW IS DISTINCT FROM OLD THEN NEW.v := NEW.n * 1.5; RETURN NEW; END IF; RETURN OLD; END',
  'DECLARE r record; k int := 2; BEGIN r := NEW; r.n := r.n + k; RETURN r; END',
  'BEGIN IF NEW.n = 2 OR OLD.n = 3 THEN RETURN NULL; END IF; RETURN NEW; END',
  `BEGIN IF NEW.n > 2 THEN RAISE EXCEPTION 'too much: % of %', NEW.n, OLD.v USING ERRCODE = 'check_violation'; END IF; RETURN NEW; END`,
  'BEGIN IF NEW.n < 3 THEN RETURN NEW; END IF; END',
)

const routine = (name: string): Text =>
  body.map(
    (text) =>
      `CREATE OR REPLACE FUNCTION ${name}() RETURNS trigger LANGUAGE plpgsql AS $$ ${text} $$`,
  )

const firing = among(
  `INSERT OR UPDATE ON t FOR EACH ROW | UPDATE ON t FOR EACH ROW | UPDATE OF n, p ON t FOR EACH ROW | INSERT OR DELETE ON t FOR EACH ROW |
  UPDATE ON t FOR EACH ROW WHEN (OLD.n IS DISTINCT FROM NEW.n)`,
)

const withTriggers = q`CREATE TABLE p (id int PRIMARY KEY); INSERT INTO p VALUES (1), (2); CREATE TABLE t (id int PRIMARY KEY, n int CHECK (n < 6), v int, "Note" varchar(3), p int REFERENCES p ON DELETE SET NULL, twice int GENERATED ALWAYS AS (n * 2) STORED CHECK (twice <> 8)); INSERT INTO t VALUES (1, 1, 0, 'a', 1); ${routine('f')}; ${routine('g')}; CREATE TRIGGER b BEFORE ${firing} EXECUTE FUNCTION f(); CREATE TRIGGER a BEFORE ${firing} EXECUTE FUNCTION g()`

const change = oneOf(
  q`INSERT INTO t (id, n) VALUES (${id}, ${id}) ON CONFLICT ${among('DO NOTHING | (id) DO UPDATE SET n = excluded.n + excluded.twice')} RETURNING *`,
  q`UPDATE t SET ${oneOf(q`n = ${id}`, 'n = n + 1', 'n = 6', 'v = v', 'twice = DEFAULT')} WHERE id = ${id} RETURNING *, xmax = 0`,
  q`UPDATE t SET ${among('id = id | id = 2 | n = 0')} WHERE id = 1 AND n < 3 RETURNING *`,
  q`DELETE FROM ${among('t | t | p')} WHERE id = ${id} RETURNING *`,
  q`SELECT * FROM t WHERE id = ${id}${maybe(' FOR KEY SHARE', ' FOR UPDATE')}`,
)

const redefinition = oneOf(
  q`ALTER TABLE t ${among('ENABLE | DISABLE')} TRIGGER ${among('a | b | USER')}`,
  q`DROP TRIGGER${maybe(' IF EXISTS')} ${among('a | c')} ON t`,
  q`ALTER TRIGGER ${among('a ON t RENAME TO c | c ON t RENAME TO a | b ON t RENAME TO a')}`,
  q`CREATE${maybe(' OR REPLACE')} TRIGGER a BEFORE ${firing} EXECUTE FUNCTION g()`,
  'UPDATE t SET twice = 1',
)

const exclusion = q`EXCLUDE USING gist (${among(
  `room WITH =, int4range(a, b) WITH && | room WITH =, int4range(a, b, '[]') WITH && | int4range(a, b) WITH &&, room WITH <> | room WITH =`,
)})${maybe(' WHERE (n > 0)')}`

const withExclusion = q`CREATE EXTENSION btree_gist; CREATE TABLE t (id int PRIMARY KEY, room int, a int, b int, n int DEFAULT 1${oneOf(
  q`, CONSTRAINT x ${exclusion})`,
  q`); ALTER TABLE ONLY t ADD CONSTRAINT x ${exclusion}`,
)}`

const key = among('1 | 2 | {3} | 4')
const room = among('1 | 1 | {1} | 2 | NULL')
const period = among('1, 3 | 2, 4 | {3}, {5} | 3, 3 | 4, NULL')

const booking = oneOf(
  q`INSERT INTO t VALUES (${key}, ${room}, ${period})`,
  q`INSERT INTO t VALUES (${key}, ${room}, ${period}) ON CONFLICT${maybe(' ON CONSTRAINT x', ' (id)')} DO NOTHING`,
  q`UPDATE t SET ${oneOf(q`room = ${room}`, 'a = a + 1, b = b + 1', 'n = 1 - n')} WHERE id = ${key}`,
  q`DELETE FROM t WHERE id = ${key}`,
)

const sessionsOn = (tables: Text, ...statements: readonly (string | Text)[]) =>
  fc
    .tuple(tables, among('READ COMMITTED | READ COMMITTED | REPEATABLE READ'))
    .chain(([setup, level]) =>
      sessions(
        setup,
        `BEGIN ISOLATION LEVEL ${level}`,
        among('COMMIT | COMMIT | ROLLBACK'),
        ...statements,
      ),
    )

export const tableRuleSubjects = {
  triggers: sessionsOn(withTriggers, change, change, change, change),
  'changes of triggers': withTriggers.chain((setup) =>
    sessions(setup, change, change, redefinition, routine('g')),
  ),
  'exclusion constraints': sessionsOn(
    withExclusion,
    booking,
    booking,
    booking,
    booking,
    'SELECT * FROM t',
  ),
  'changes of exclusion constraints': withExclusion.chain((setup) =>
    sessions(
      setup,
      booking,
      booking,
      q`ALTER TABLE t ${oneOf(q`ADD ${exclusion}`, 'DROP CONSTRAINT x', 'DROP CONSTRAINT t_room_int4range_excl', 'RENAME CONSTRAINT t_room_excl TO x')}`,
      q`INSERT INTO t VALUES (${key}, 1, 1, 2) ON CONFLICT ${among('ON CONSTRAINT x | (room)')} DO UPDATE SET n = 2`,
      `SELECT conname FROM pg_constraint WHERE contype = 'x'`,
    ),
  ),
}
