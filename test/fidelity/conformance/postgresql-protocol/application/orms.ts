/** What ORMs write: rows as JSON, rows from arrays and JSON, locks on subqueries, and the function of Sequelize's `findOrCreate`. */

import { among, maybe, oneOf, q, sessions } from '../texts.ts'

const SETUP = `CREATE TABLE u (id serial PRIMARY KEY, "eMail" text NOT NULL UNIQUE, n int DEFAULT 0, doc jsonb, at timestamptz);
CREATE TABLE p (id int PRIMARY KEY, owner int, tags text[]);
INSERT INTO u ("eMail", doc, at) VALUES ('a', '[1, "x"]', '2030-01-01'), ('b', NULL, NULL); INSERT INTO p VALUES (1, 1, ARRAY['x']), (2, 1, NULL)`

const row = among('u | u.* | p | p.* | ROW(u.id, p.tags) | (u.id, NULL)')
const JOINED = oneOf('FROM u LEFT JOIN p ON p.owner = u.id')
const json = among('json | jsonb')
const object = '{"id": 1, "name": "a b", "doc": {"x": [1]}, "more": true}'
const objects = q`{[${oneOf(object, '{}')}, ${among('{"id": null, "doc": "x"} | {"id": "2", "name": 3.50} | {"id": 1.5} | {"name": "too long"}')}]}`

const rowsAsValues = sessions(
  SETUP,
  q`SELECT ${among('to_json | to_jsonb | row_to_json | json_build_array')}(${row}) ${JOINED}`,
  q`SELECT u.id, ${json}_agg(${row} ORDER BY p.id)${maybe(' FILTER (WHERE p.id IS NOT NULL)')}, count(${row}), array_to_json(array_agg(p.id ORDER BY p.id)) ${JOINED} GROUP BY u.id`,
  q`SELECT ${among('u.id | u.n')}, ${among('to_json(u) | (SELECT to_json(u)) | (u).at')} FROM u GROUP BY 1`,
  q`SELECT id, (SELECT coalesce(json_agg(agg), '[]') FROM (SELECT id, tags FROM p WHERE p.owner = u.id ORDER BY id) AS agg) AS posts,
    (SELECT to_json(obj) FROM (SELECT ${among('* | id AS "a""b"')} FROM p WHERE p.owner = u.id ORDER BY id LIMIT 1) AS obj) FROM u`,
  oneOf(
    q`SELECT ${json}_build_object(${among("'k' | u")}, ${row}), ${among('(p).id | (p).* | (u.*).doc::text')} ${JOINED}`,
    q`UPDATE u SET n = n + 1 WHERE id = {1} RETURNING to_jsonb(${among('u | u.* | old | new')})`,
  ),
  oneOf(
    q`SELECT e, ${among('count(*) | to_json(e)')} FROM ${json}_array_elements_text({["a", "b", "a"]}) e GROUP BY ${among('e | 1')}`,
    q`SELECT (SELECT count(*) FROM jsonb_array_elements_text({["1", "2"]}) ${among('n | e')} WHERE n::text = '1') FROM u`,
    q`SELECT ${among('* | to_json(t)')} FROM unnest(${among('{{1,2,3}} | {{}} | NULL')}::int[], {{a,NULL}}::text[])${maybe(' WITH ORDINALITY')} AS t (id, name)`,
    q`SELECT * FROM ${json}_each${maybe('_text')}(${oneOf(`{${object}}`, 'NULL')})`,
  ),
  q`SELECT * FROM ${json}_to_${oneOf(q`recordset(${oneOf(objects, objects, 'NULL')})`, q`record(${oneOf(`{${object}}`, 'NULL')})`)} ${among('AS r | r | AS')} (id int, name varchar(4), doc ${json})`,
)

const id = among('1 | {1} | 2')
const email = among("'a' | 'c' | 'c' | 'd'")
const begin = among('BEGIN | BEGIN | BEGIN ISOLATION LEVEL REPEATABLE READ')
const end = among('COMMIT | COMMIT | ROLLBACK')

// One row at most is locked outside of the subquery, because the order of several is the planner's choice.
const lockedSubqueries = sessions(
  SETUP,
  begin,
  end,
  q`SELECT s.*, p.id FROM (SELECT id, n FROM u${maybe(q` WHERE id = ${id}`, ' WHERE n % 2 = 0')} ORDER BY id LIMIT 1${maybe(' OFFSET 1', ' FOR SHARE')}) AS s ${among('LEFT JOIN p ON p.owner = s.id | JOIN p ON p.id = s.id')}
    FOR ${among('UPDATE | UPDATE | NO KEY UPDATE | SHARE')}${oneOf(' OF s', ' OF s', '')}${maybe('', ' NOWAIT', ' SKIP LOCKED')}`,
  q`SELECT * FROM (SELECT ${among('id, n | id, n | id, n | DISTINCT id')} FROM u ORDER BY id${maybe(' LIMIT 2')}) s${maybe(q` WHERE id = ${id}`)} FOR UPDATE`,
  q`UPDATE u SET n = n + 1 WHERE id = ${id}`,
  oneOf(
    q`UPDATE p SET owner = 3 - owner WHERE id = ${id}`,
    'SELECT id FROM u ORDER BY id FOR UPDATE SKIP LOCKED',
    'SELECT id FROM p ORDER BY id FOR UPDATE SKIP LOCKED',
    'SELECT * FROM u LEFT JOIN (SELECT * FROM p LIMIT 1) s ON s.id = u.id FOR UPDATE OF s',
  ),
)

const creation = q`CREATE OR REPLACE FUNCTION pg_temp.testfunc(OUT response u, OUT caught text) RETURNS RECORD AS $f$ BEGIN
    INSERT INTO u (id, "eMail") VALUES (DEFAULT, ${oneOf(email, email, email, 'NULL')})${maybe('', ' ON CONFLICT DO NOTHING', ", (DEFAULT, 'e')")} RETURNING * INTO response;
    EXCEPTION WHEN unique_violation THEN GET STACKED DIAGNOSTICS caught = PG_EXCEPTION_DETAIL; END $f$ LANGUAGE plpgsql;
    SELECT ${among('(testfunc.response).id, (testfunc.response)."eMail" | (testfunc.response).*')}, testfunc.caught FROM pg_temp.testfunc(); DROP FUNCTION IF EXISTS pg_temp.testfunc()`

const findOrCreate = sessions(
  SETUP,
  begin,
  end,
  creation,
  creation,
  q`BEGIN; INSERT INTO u ("eMail") VALUES (${email})`,
  oneOf(q`DELETE FROM u WHERE "eMail" = ${email}`, 'SELECT id, "eMail" FROM u'),
)

export const ormSubjects = {
  'rows as values': rowsAsValues,
  'locked subqueries': lockedSubqueries,
  'temporary functions': findOrCreate,
}
