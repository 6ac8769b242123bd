/** Sessions with joins, groups and set operations. */

import { among, maybe, oneOf, q, sessions } from '../texts.ts'

const TABLES = `CREATE TABLE a (id int PRIMARY KEY, kind text, n int); CREATE TABLE b (id bigint PRIMARY KEY, a_id int, kind text, m numeric); INSERT INTO a VALUES (1, 'x', 1), (2, 'x', NULL), (3, NULL, 1); INSERT INTO b VALUES (1, 1, 'x', 1.5), (2, 1, 'y', 2), (3, NULL, NULL, NULL), (4, 3, 'y', 2)`

const id = among('1 | {1} | 2 | {3} | 4')
const kind = among('{x} | {y} | NULL')
const desc = maybe(' DESC', ' NULLS FIRST')

const write = oneOf(
  q`INSERT INTO a VALUES (${id}, ${kind}, ${id}) ON CONFLICT (id) DO UPDATE SET n = excluded.n RETURNING xmax = 0, old.n, new.*`,
  q`INSERT INTO b VALUES (${id}, ${id}, ${kind}, 3) ON CONFLICT DO NOTHING`,
  q`UPDATE a SET ${oneOf(q`kind = ${kind}`, q`n = ${id}`, q`id = ${id}`)} WHERE id = ${id} RETURNING old.*, n`,
  q`UPDATE b SET a_id = ${id} WHERE id = ${id}`,
  q`DELETE FROM ${among('a | b')} WHERE id = ${id} RETURNING old.id, new.id`,
)

const test = oneOf(
  q`${among('a.id | b.id | n | m | a_id')} ${among('= | = | < | <>')} ${oneOf(id, among('a.id | b.id'))}`,
  q`${among('a.kind | b.kind | b.id | n')} IS ${maybe('NOT ')}NULL`,
  q`${among('a.id | b.id')} IN (${oneOf(q`${id}, ${id}`, 'SELECT a_id FROM b')})`,
  q`a.id ${among('= | >')} ANY (SELECT n FROM a)`,
  q`${maybe('NOT ')}EXISTS (SELECT 1 / 0 FROM b o WHERE o.id = a.n + 1)`,
  '(n = 1 OR m = 2)',
)
const where = maybe(q` WHERE ${test}${maybe(q` AND ${test}`)}`)
const join = among('JOIN | INNER JOIN | LEFT JOIN | LEFT OUTER JOIN | RIGHT JOIN')
const on = q`ON a.id = ${among('b.a_id | b.id')}${maybe(q` AND ${test}`)}`
const from = oneOf(
  q`a ${join} b ${on}`,
  q`b ${join} a ${on}`,
  q`a ${join} b USING (kind)`,
  among('a, b | a CROSS JOIN b'),
  q`a ${join} b ${on} ${join} (VALUES (1, 'p'), (4, NULL)) v (k, label) ON k = ${among('a.id | b.id')}`,
  q`a ${join} (b ${join} generate_series(2, 5) g ON g = b.id) ${on}`,
  q`a ${maybe('LEFT ')}JOIN LATERAL (SELECT * FROM b WHERE a_id = a.id ORDER BY id LIMIT 1) b ON true`,
)

const column = among('a.kind | b.kind | n | a.n | a.id | m | a.id % 2')
const aggregate = q`${oneOf(
  'count(*)',
  q`${among('count | min | max')}(${maybe('DISTINCT ')}${column})`,
  q`${among('sum | avg')}(${maybe('DISTINCT ')}${among('n | m | b.id')})`,
  q`${among('bool_and | bool_or')}(m > n)`,
  q`string_agg(b.kind, ',' ORDER BY b.id${desc})`,
)}${maybe(q` FILTER (WHERE ${test})`)}`
const numbers = among(
  "SELECT n, kind FROM a | SELECT id, kind FROM b | VALUES (1, 'x'), (NULL, NULL) | (SELECT a_id, 'x' FROM b ORDER BY id LIMIT 2)",
)
const operation = among('UNION | UNION ALL | INTERSECT | EXCEPT')
const lock = q`FOR ${among('UPDATE | NO KEY UPDATE | SHARE | KEY SHARE')}${maybe(' OF a', ' OF b', ' OF b, a')}${maybe(' NOWAIT', ' SKIP LOCKED')}`

export const querySubjects = {
  'queries: joins': sessions(
    TABLES,
    write,
    q`SELECT ${among('* | * | a.*, b.id | kind | n, m')} FROM ${from}${where}`,
    q`SELECT a.id, b.id FROM ${from}${where} ORDER BY 1${desc}, b.id${maybe(' LIMIT 2', ' OFFSET 1')}`,
    q`${numbers} ${operation} ${numbers}${maybe(q` ${operation} ${numbers}`)}${maybe(' ORDER BY 1 DESC, 2 LIMIT 3')}`,
    q`UPDATE a SET n = n + 1 FROM b WHERE a.id = b.a_id AND ${test} RETURNING a.*`,
  ),
  'queries: groups': sessions(
    TABLES,
    write,
    q`SELECT ${column} AS c, ${aggregate} FROM ${from}${where} GROUP BY ${oneOf('1', 'c', 'a.id, b.id', column)}${maybe(q` HAVING ${among('count(*) | max(m) | n')} > 1`)}`,
    q`SELECT a.kind, ${aggregate} FROM ${from} GROUP BY a.kind ORDER BY count(*) DESC, 1${maybe(' LIMIT 1')}`,
    q`SELECT ${aggregate}, ${aggregate} FROM ${from}${where}`,
    q`SELECT DISTINCT ${column} FROM ${from}${where}${maybe(q` ORDER BY ${oneOf('1', column)}${desc}`)}`,
    q`SELECT DISTINCT ON (a.kind) a.kind, b.id FROM ${from} ORDER BY ${among('a.kind | 1 DESC | n')}, b.id${desc}`,
  ),
  'queries: locks in joins': sessions(
    TABLES,
    q`BEGIN${maybe(' ISOLATION LEVEL REPEATABLE READ')}`,
    among('COMMIT | COMMIT | ROLLBACK'),
    write,
    write,
    q`SELECT * FROM b ${maybe('LEFT ')}JOIN a ON a.id = b.a_id WHERE b.id = ${id}${maybe(' AND n < 3')} ${lock}`,
    q`UPDATE a SET n = n + 1 FROM b WHERE a.id = b.a_id AND b.id = ${id} RETURNING *`,
    q`UPDATE a SET kind = 'z' WHERE ctid = (SELECT ctid FROM a WHERE kind <> 'z' ORDER BY id LIMIT 1 FOR UPDATE SKIP LOCKED) RETURNING id`,
  ),
}
