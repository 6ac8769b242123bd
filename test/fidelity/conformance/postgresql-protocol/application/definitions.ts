/** Sessions that change the definitions of tables with rows, while another one uses them. */

import { among, maybe, oneOf, q, sessions } from '../texts.ts'

const end = among('COMMIT | COMMIT | ROLLBACK')
const number = among('1 | 2 | 3 | NULL')
const column = among('a | b | c')
const cascade = maybe(' CASCADE')

const ofColumn = oneOf(
  q`ADD ${maybe('IF NOT EXISTS ')}${column} ${among('int | int DEFAULT 2 | bigint NOT NULL DEFAULT 0 | int NOT NULL | int UNIQUE')}`,
  q`DROP ${maybe('IF EXISTS ')}${column}`,
  q`RENAME ${column} TO ${column}`,
  q`ALTER ${column} ${among('SET NOT NULL | DROP NOT NULL | SET DEFAULT 3 | DROP DEFAULT | TYPE bigint | TYPE int USING id + 1 | SET STATISTICS 5')}`,
)

const columns = sessions(
  'CREATE TABLE t (id int PRIMARY KEY, a int, b int CHECK (b < 3)); INSERT INTO t VALUES (1, 1, 1), (2, NULL, 2)',
  'BEGIN',
  end,
  q`ALTER TABLE t ${ofColumn}`,
  q`ALTER TABLE t ${ofColumn}`,
  q`DO $$ BEGIN ALTER TABLE t ${ofColumn}; EXCEPTION WHEN duplicate_column OR undefined_column THEN NULL; END $$`,
  q`INSERT INTO t (id, ${column}) VALUES (${among('3 | 4')}, ${number}) RETURNING *`,
  q`UPDATE t SET ${column} = ${number} WHERE id = 1`,
  'SELECT * FROM t ORDER BY id',
)

const constraints = sessions(
  'CREATE TABLE p (id int PRIMARY KEY); CREATE TABLE c (id serial, p int); INSERT INTO p VALUES (1); INSERT INTO c (p) VALUES (1)',
  'BEGIN',
  end,
  q`ALTER TABLE c ADD CONSTRAINT ${among('k | l')} ${oneOf(q`FOREIGN KEY (p) REFERENCES p${maybe(' ON DELETE CASCADE')}`, 'CHECK (p < 2)')}${maybe(' NOT VALID')}`,
  q`ALTER TABLE c ${among('VALIDATE CONSTRAINT k | DROP CONSTRAINT k | DROP CONSTRAINT IF EXISTS l | RENAME CONSTRAINT k TO l')}`,
  oneOf(
    q`ALTER TABLE p DROP CONSTRAINT p_pkey${cascade}`,
    'ALTER TABLE p ADD PRIMARY KEY (id)',
    q`TRUNCATE ${among('p | c')}${maybe(' RESTART IDENTITY')}${cascade}`,
    "COMMENT ON TABLE c IS 'x'",
  ),
  q`INSERT INTO c (p) VALUES (${number}) RETURNING *`,
  among(
    'INSERT INTO p VALUES (2) ON CONFLICT DO NOTHING | DELETE FROM p WHERE id = 1 | SELECT * FROM c ORDER BY id',
  ),
)

const name = among("'a' | 'A' | 'b' | NULL")

const indexes = sessions(
  "CREATE TABLE t (name text, n int); INSERT INTO t VALUES ('a', 1)",
  'BEGIN',
  end,
  q`CREATE UNIQUE INDEX ${maybe('IF NOT EXISTS ')}i ON t (${among('lower(name) | lower(name), n | name text_pattern_ops DESC')})${maybe(' INCLUDE (n)')}${maybe(' NULLS NOT DISTINCT')}${maybe(' WHERE n < 3')}`,
  among(
    'DROP INDEX IF EXISTS i | DELETE FROM t | ALTER TABLE t RENAME TO u; ALTER TABLE u RENAME TO t',
  ),
  q`INSERT INTO t VALUES (${name}, ${number})`,
  q`INSERT INTO t VALUES (${name}, ${number}) ON CONFLICT DO NOTHING`,
  'SELECT * FROM t',
)

export const definitionSubjects = {
  'altered columns': columns,
  'altered constraints': constraints,
  'altered indexes': indexes,
}
