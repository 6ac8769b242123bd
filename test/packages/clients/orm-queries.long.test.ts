/** The real ORMs and drivers on the SQL that they write for relations, and on `citext` and ranges. */

import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import { runJobs } from '../../support/helpers/jobs-in-a-process.ts'
import { realModule } from '../../support/helpers/real-module.ts'

const TABLES = `CREATE EXTENSION citext;
CREATE TABLE "Lock" (id serial PRIMARY KEY, "lockName" public.citext NOT NULL UNIQUE, during tstzrange);
CREATE TABLE rooms (id int PRIMARY KEY); CREATE TABLE seats (id int PRIMARY KEY, "roomId" int REFERENCES rooms);
INSERT INTO rooms VALUES (1); INSERT INTO seats VALUES (1, 1), (2, 1)`

const PRISMA_SCHEMA = `datasource db {
  provider = "postgresql"
}
model Lock {
  id       Int    @id @default(autoincrement())
  lockName String @unique @db.Citext
}`

const SEQUELIZE = `import { DataTypes, Op, Sequelize } from 'sequelize'
const database = new Sequelize(URL, { logging: false, define: { timestamps: false, freezeTableName: true } })
`

/** Each job spells the name in its own way, so these exclude each other only if case is ignored. */
const LOCKS = {
  'findOrCreate of Sequelize': `${SEQUELIZE}
const Lock = database.define('Lock', { lockName: { type: DataTypes.CITEXT, unique: true }, during: DataTypes.RANGE(DataTypes.DATE) })
const during = [new Date('2030-01-01'), new Date('2030-01-02')]
export const acquire = async (name) => {
  const [row, isNew] = await Lock.findOrCreate({ where: { lockName: spelled(name) }, defaults: { during } })
  if (isNew) same(row.during, [{ value: during[0], inclusive: true }, { value: during[1], inclusive: false }])
  return isNew && name
}
export const release = (name) => Lock.destroy({ where: { lockName: spelled(name), during: { [Op.overlap]: during } } })`,

  'a lock of Sequelize with include and limit': `${SEQUELIZE}
const [Room, Seat] = [database.define('rooms', {}), database.define('seats', {})]
Room.hasMany(Seat, { foreignKey: 'roomId' })
export const withLock = (name, work) => database.transaction(async (transaction) => {
  const [room] = await Room.findAll({ include: Seat, limit: 1, transaction, lock: { level: transaction.LOCK.UPDATE, of: Room } })
  same(room.seats.length, 2)
  return work()
})`,

  'jsonArrayFrom and jsonObjectFrom of Kysely': `import { Kysely, PostgresDialect } from 'kysely'
import { jsonArrayFrom, jsonObjectFrom } from 'kysely/helpers/postgres'
import pg from 'pg'
const database = new Kysely({ dialect: new PostgresDialect({ pool: new pg.Pool({ connectionString: URL }) }) })
const seatsOf = (builder) => builder.selectFrom('seats').selectAll().whereRef('roomId', '=', 'rooms.id').orderBy('id')
export const withLock = (name, work) => database.transaction().execute(async (transaction) => {
  const room = await transaction.selectFrom('rooms').forUpdate()
    .select((builder) => [jsonArrayFrom(seatsOf(builder)).as('all'), jsonObjectFrom(seatsOf(builder).limit(1)).as('first')])
    .executeTakeFirst()
  same(room, { all: [{ id: 1, roomId: 1 }, { id: 2, roomId: 1 }], first: { id: 1, roomId: 1 } })
  return work()
})`,

  'citext with postgres.js': `import postgres from 'postgres'
const sql = postgres(URL)
export const acquire = async (name) => {
  const lockName = spelled(name)
  const [row] = await sql\`INSERT INTO "Lock" \${sql({ lockName })} ON CONFLICT ("lockName") DO NOTHING RETURNING ARRAY["lockName"] AS names\`
  if (row) same(row.names, [lockName])
  return row && name
}
export const release = (name) => sql\`DELETE FROM "Lock" WHERE "lockName" = ANY (\${[spelled(name)]})\``,

  'citext with Prisma': `import { prismaFor } from './prisma-client.mjs'
const { lock } = prismaFor(URL, ${JSON.stringify(PRISMA_SCHEMA)}, { Lock: { fields: [] } })
export const acquire = async (name) => {
  const lockName = spelled(name)
  const [row] = await lock.createManyAndReturn({ data: [{ lockName }], skipDuplicates: true })
  if (row) same(row.lockName, lockName)
  return row && name
}
export const release = (name) => lock.delete({ where: { lockName: spelled(name) } })`,

  'citext with TypeORM': `import { DataSource, EntitySchema } from 'typeorm'
const Lock = new EntitySchema({ name: 'Lock', tableName: 'Lock', columns: { lockName: { type: 'citext', primary: true } } })
const source = await new DataSource({ type: 'postgres', url: URL, entities: [Lock] }).initialize()
export const acquire = async (name) => {
  const { raw } = await source.createQueryBuilder().insert().into(Lock).values({ lockName: spelled(name) }).orIgnore().returning('*').execute()
  return raw.length === 1 && name
}
export const release = (name) => source.getRepository(Lock).delete({ lockName: spelled(name) })`,
}

it.each(Object.entries(LOCKS))('lets one job in at a time with %s', (_, code) => {
  const file = realModule({
    'orm.sim.mjs': `const URL = 'postgres://app@postgres/app'
let calls = 0
const spelled = (name) => (calls++ % 2 ? name.toUpperCase() : name)
const same = (found, wanted) => {
  if (JSON.stringify(found) !== JSON.stringify(wanted)) throw new Error(JSON.stringify(found))
}
${code}
export const locksim = { tables: ${JSON.stringify(TABLES)} }`,
    'prisma-client.mjs': readFileSync(join(import.meta.dirname, 'prisma-client.mjs'), 'utf8'),
  })
  expect(runJobs(file)).toMatchObject({
    writers: ['client-1', 'client-2', 'client-3'],
    verdicts: { 'exclusion/effect': 'held' },
  })
})
