/** Clients convert enums, arrays, JSON and dates by the OIDs that the server gives them. */

import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import { runJobs } from '../../support/helpers/jobs-in-a-process.ts'
import { realModule } from '../../support/helpers/real-module.ts'

const TABLES = `CREATE TYPE "State" AS ENUM ('new', 'busy');
CREATE TABLE "Lock" (name text PRIMARY KEY, state "State" NOT NULL, seen "State"[], tags text[], doc jsonb, day date)`

const PRISMA_SCHEMA = `datasource db {
  provider = "postgresql"
}
enum State {
  new
  busy
}
model Lock {
  name  String @id
  state State
  seen  State[]
  tags  String[]
  doc   Json
  day   DateTime @db.Date
}`

/** Each defines `insert`, which returns the rows that it has inserted, and `remove`, which finds them by their values. */
const CLIENTS = {
  'postgres.js': `import postgres from 'postgres'
const sql = postgres(URL)
const insert = (row) => sql\`INSERT INTO "Lock" \${sql(row)} ON CONFLICT DO NOTHING RETURNING *\`
const remove = ({ seen, tags, doc, day }) =>
  sql\`DELETE FROM "Lock" WHERE state = ANY (\${seen}) AND tags @> \${sql.array(tags)} AND doc = \${sql.json(doc)} AND day = \${day}\``,

  Drizzle: `import { and, arrayContains, eq, inArray } from 'drizzle-orm'
import { drizzle } from 'drizzle-orm/node-postgres'
import { date, jsonb, pgEnum, pgTable, text } from 'drizzle-orm/pg-core'
const state = pgEnum('State', ['new', 'busy'])
const locks = pgTable('Lock', { name: text(), state: state(), seen: state().array(), tags: text().array(), doc: jsonb(), day: date({ mode: 'date' }) })
const database = drizzle(URL)
const insert = (row) => database.insert(locks).values(row).onConflictDoNothing().returning()
const remove = ({ seen, tags, doc, day }) =>
  database.delete(locks).where(and(inArray(locks.state, seen), arrayContains(locks.tags, tags), eq(locks.doc, doc), eq(locks.day, day)))`,

  Prisma: `import { prismaFor } from './prisma-client.mjs'
const { lock } = prismaFor(URL, ${JSON.stringify(PRISMA_SCHEMA)}, { Lock: { fields: [] } })
const insert = (row) => lock.createManyAndReturn({ data: [row], skipDuplicates: true })
const remove = ({ seen, tags, day }) =>
  lock.deleteMany({ where: { state: { in: seen }, seen: { has: 'new' }, tags: { hasEvery: tags }, doc: { path: ['a'], array_contains: [1] }, day } })`,
}

it.each(Object.entries(CLIENTS))('%s reads and finds the values that it has written', (_, code) => {
  const file = realModule({
    'types.sim.mjs': `const URL = 'postgres://app@postgres/app'
${code}
export const locksim = { tables: ${JSON.stringify(TABLES)} }
export const acquire = async (name) => {
  const row = { name, state: 'busy', seen: ['new', 'busy'], tags: ['a b', '"'], doc: { a: [1, null] }, day: new Date('2030-01-02') }
  const [stored] = await insert(row)
  if (stored && JSON.stringify(stored) !== JSON.stringify(row)) throw new Error(JSON.stringify(stored))
  return stored
}
export const release = async (row) => void (await remove(row))`,
    'prisma-client.mjs': readFileSync(join(import.meta.dirname, 'prisma-client.mjs'), 'utf8'),
  })
  expect(runJobs(file)).toMatchObject({
    writers: ['client-1', 'client-2', 'client-3'],
    verdicts: { 'exclusion/effect': 'held' },
  })
})
