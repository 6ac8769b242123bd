/** Statements about columns of the type citext, from two sessions that may wait for each other's keys. */

import { among, maybe, oneOf, q, sessions } from '../texts.ts'

const word = q`{${among('ann | Ann | ANN | bob | Bob | _b | Zoe')}}`
const given = q`${word}${maybe('', q`::${among('citext | public.citext | text | varchar')}`)}`
const column = among('email | email | email | nick | plain | email::text | lower(email)')
const pattern = q`{${among('a% | A% | _O_ | ^a | B$')}}${maybe('', '::text', '::citext')}`

const SETUP = `CREATE EXTENSION citext; CREATE TABLE m (id serial PRIMARY KEY, email public.citext UNIQUE, nick citext, plain varchar(9), tags citext[]);
CREATE TABLE c (email citext PRIMARY KEY REFERENCES m (email)); INSERT INTO m (email, nick, plain, tags) VALUES ('Ann', 'ANN', 'ann', '{Bob}')`

const test = oneOf(
  q`${column} ${among('= | = | <> | < | >= | IS DISTINCT FROM')} ${oneOf(given, column)}`,
  q`${given} = ${column}`,
  q`${column} IN (${given}, ${given})`,
  q`${column} = ANY ({{ANN,bob}}${maybe('::text[]', '::citext[]')})`,
  q`${column} ${among('LIKE | NOT LIKE | ILIKE | ~ | !~ | ~*')} ${pattern}`,
  q`${given} = ANY (tags)`,
  q`email IN (SELECT ${among('nick | plain')} FROM m)`,
)

export const citextSubjects = {
  citext: sessions(
    SETUP,
    among('BEGIN | COMMIT | ROLLBACK'),
    q`INSERT INTO m (email, nick, plain) VALUES (${given}, ${given}, ${given})${maybe(' ON CONFLICT DO NOTHING', ' ON CONFLICT (email) DO UPDATE SET email = excluded.email')} RETURNING *`,
    oneOf(
      q`UPDATE m SET ${among('email | nick')} = ${given} WHERE email = ${word} RETURNING email`,
      q`DELETE FROM m WHERE email = ${given}`,
      q`SELECT id FROM m WHERE email = ${given} FOR UPDATE`,
      q`INSERT INTO c VALUES (${given})`,
    ),
    q`SELECT email FROM m WHERE ${test} ORDER BY ${column}, id`,
    q`SELECT email FROM m WHERE ${test} ORDER BY email`,
    oneOf(
      'SELECT lower(nick), count(*) FROM m GROUP BY nick',
      'SELECT count(DISTINCT nick), min(email), max(email), string_agg(email, {,} ORDER BY id) FROM m',
      q`SELECT ${oneOf(q`coalesce(email, ${given})`, q`nullif(email, ${given})`, q`email || ${given}`, among("length(email) | to_json(email) | email::char(2) | true::citext | 1::citext | tags @> {{BOB}} | CASE email WHEN 'ANN' THEN 1 END | hashtext(email)"))} FROM m`,
      "SELECT data_type::text, udt_name::text FROM information_schema.columns WHERE table_name = 'm'",
      "SELECT typname, typtype::text, typcategory::text FROM pg_type WHERE typname LIKE '%citext'",
    ),
  ),
}
