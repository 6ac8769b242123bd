/** Statements about enums, between the migrations with which ORMs change them. */

import { among, maybe, oneOf, q, sessions } from '../texts.ts'

const word = among('new | new | busy | busy | done | done | lost')
const label = q`'${word}'`
const given = oneOf(q`{${word}}`, q`CAST({${word}}::text AS "public"."State")`)
const labels = among("('done', 'lost', 'new', 'busy') | ('new', 'busy', 'done')")

const SETUP = `CREATE TYPE "State" AS ENUM ('new', 'busy', 'done');
CREATE TABLE jobs (id int PRIMARY KEY, state "State" NOT NULL DEFAULT 'new', seen "State"[]); INSERT INTO jobs VALUES (1, 'done', '{new,busy}')`

const convertTo = (type: string) =>
  oneOf(`ALTER TABLE jobs ALTER state DROP DEFAULT; ALTER TABLE jobs ALTER state TYPE ${type} USING state::text::${type},
ALTER seen TYPE ${type}[] USING seen::text::${type}[]; ALTER TABLE jobs ALTER state SET DEFAULT 'new'::${type}`)

const use = oneOf(
  q`INSERT INTO jobs (id, state) VALUES (${among('2 | 3 | 4')}, ${oneOf(given, 'DEFAULT', "'new'::text")}) ON CONFLICT (id) DO UPDATE SET state = excluded.state RETURNING *`,
  q`UPDATE jobs SET seen = ${oneOf('seen || state', q`{{${word}}}`, q`array_remove(seen, ${given})`)} RETURNING seen`,
  q`SELECT id, state FROM jobs WHERE state ${oneOf(q`${among('= | < | >=')} ${given}`, q`IN (${given}, ${given})`, q`= ANY ({{${word}}})`, '<> ALL (seen)', "= 'new'::text")} ORDER BY state, id`,
  'SELECT max(state), array_agg(state ORDER BY state), json_agg(seen ORDER BY id), enum_range(NULL::"State") FROM jobs',
  'SELECT typname, enumlabel, enumsortorder FROM pg_enum JOIN pg_type t ON t.oid = enumtypid',
)

const migration = oneOf(
  q`ALTER TYPE "State" ADD VALUE ${maybe('IF NOT EXISTS ')}${oneOf(label, "'lost'")}${maybe(q` ${among('BEFORE | AFTER')} ${label}`)}${maybe(q`; SELECT ${label}::"State"`)}`,
  q`ALTER TYPE "State" RENAME VALUE ${label} TO ${oneOf(label, "'lost'")}`,
  q`CREATE TYPE "State_new" AS ENUM ${labels}; ${convertTo('"State_new"')}; ALTER TYPE "State" RENAME TO old; ALTER TYPE "State_new" RENAME TO "State"; DROP TYPE old`,
  q`ALTER TYPE "State" RENAME TO old; CREATE TYPE "State" AS ENUM ${labels}; ${convertTo('"State"')}; DROP TYPE old`,
  q`CREATE TYPE ${among('other | jobs')} AS ENUM (${label}, ${label})`,
  q`DROP TYPE ${maybe('IF EXISTS ')}${among('other | "State"')}`,
)

export const enumSubjects = {
  // A named statement of the real server keeps the labels and types that it had when it was prepared.
  enums: sessions(SETUP, use, use, migration).map(({ steps }) => ({
    steps: steps.map((step) => ('name' in step ? { ...step, name: '' } : step)),
  })),
}
