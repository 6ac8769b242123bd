/** Sessions that change parents and children, and so wait for the row locks of foreign keys. */

import { among, maybe, oneOf, q, sessions } from '../texts.ts'

const id = among('1 | {1} | 2 | {3}')
const action = among('NO ACTION | RESTRICT | CASCADE | CASCADE | SET NULL | SET DEFAULT')
const rules = q`ON DELETE ${action} ON UPDATE ${action}${maybe('', ' DEFERRABLE INITIALLY DEFERRED')}`

// A parent has one child at most, because the order in which a cascade locks several is the planner's choice.
const tables = q`CREATE TABLE p (id int PRIMARY KEY, code int UNIQUE, n int); CREATE TABLE c (id int PRIMARY KEY, p bigint UNIQUE DEFAULT 2 REFERENCES p ${rules}, n int); CREATE TABLE g (id int PRIMARY KEY REFERENCES c ${rules}, up int UNIQUE REFERENCES g ON DELETE CASCADE); INSERT INTO p (id) VALUES (1), (2); INSERT INTO c VALUES (1, 1)`

const change = oneOf(
  q`INSERT INTO p VALUES (${id})${maybe(q` ON CONFLICT (id) DO UPDATE SET ${among('n = 1 | code = NULL')}`)}`,
  q`INSERT INTO ${among('c | c | g')} VALUES (${id}, ${oneOf(id, id, 'NULL')}) ON CONFLICT DO NOTHING`,
  q`UPDATE p SET ${among('id | code | n | n')} = ${id} WHERE id = ${id}`,
  q`UPDATE c SET ${among('id | p | n | n')} = ${id} WHERE id = ${id}`,
  q`DELETE FROM ${among('p | p | c | g')} WHERE id = ${id}`,
  q`SELECT * FROM ${among('p | p | c')} WHERE id = ${id} FOR ${among('UPDATE | NO KEY UPDATE | SHARE | KEY SHARE')}${maybe(' NOWAIT')}`,
)

const sessionsAt = (level: string) =>
  tables.chain((setup) =>
    sessions(
      setup,
      `BEGIN ISOLATION LEVEL ${level}`,
      among('COMMIT | COMMIT | ROLLBACK'),
      change,
      change,
      change,
      change,
      'SELECT * FROM p RIGHT JOIN c ON c.p = p.id LEFT JOIN g ON g.id = c.id',
    ),
  )

export const foreignKeySubjects = {
  'foreign keys': sessionsAt('READ COMMITTED'),
  'foreign keys with snapshots': sessionsAt('REPEATABLE READ'),
}
