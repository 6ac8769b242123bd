/** Window functions. Those that tell equal rows apart get a complete order. */

import { among, maybe, oneOf, q, sessions } from '../texts.ts'

const SETUP = `CREATE TABLE w (id int PRIMARY KEY, g text, n int);
INSERT INTO w VALUES (1, 'a', 5), (2, 'b', 5), (3, 'a', NULL), (4, NULL, 1), (5, 'a', 5), (6, NULL, 2)`

const partition = maybe('PARTITION BY g', 'PARTITION BY g, n % 2')
const order = q`ORDER BY ${among('n | n DESC | n NULLS FIRST | g | 1')}`
const call = oneOf(
  q`${among('rank() | dense_rank() | count(*) | count(n) | sum(n) | max(g) | avg(n) | count(*) FILTER (WHERE n > 1)')} OVER (${partition} ${maybe(order)})`,
  q`${among('row_number() | lag(n) | lead(g, {2}) | lag(n, 1, 0.5) | lead(n, n, {0}) | first_value(n) | last_value(g) | array_agg(id) | json_agg(w)')} OVER (${partition} ${order}, id)`,
)

export const windowSubjects = {
  'window functions': sessions(
    SETUP,
    q`SELECT id, ${call}, ${call} FROM w${maybe(' WHERE id > 2', ' WHERE false')} ORDER BY id${maybe(' LIMIT 2')}`,
    q`SELECT id FROM (SELECT id, row_number() OVER (${partition} ${order}, id) AS at FROM w) numbered WHERE at = {1}`,
    q`SELECT g, ${among('sum(count(*)) | rank() | sum(n)')} OVER (ORDER BY ${among('max(id) | g | g | n')}) FROM w GROUP BY g`,
    oneOf(
      q`SELECT id FROM w ORDER BY rank() OVER (${order}) DESC, id`,
      q`SELECT DISTINCT count(*) OVER (${partition}) FROM w${maybe('', ' FOR UPDATE')}`,
      q`SELECT ${call} FROM w FOR UPDATE`,
      q`UPDATE w SET n = r.at FROM (SELECT id, rank() OVER (${partition} ${order}) AS at FROM w) r WHERE r.id = w.id`,
    ),
  ),
}
