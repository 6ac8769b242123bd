/** Each job inserts a row with all kinds of ids that Prisma generates. */

import { prismaFor } from './prisma-client.mjs'

const SCHEMA = `datasource db {
  provider = "postgresql"
}
model Row {
  a String @id @default(cuid())
  b String @default(cuid(2))
  c String @default(uuid())
  d String @default(uuid(7))
  e String @default(nanoid())
}`

export const locksim = {
  tables: 'CREATE TABLE "Row" (a text PRIMARY KEY, b text, c text, d text, e text)',
}

const prisma = prismaFor('postgres://app@postgres/app', SCHEMA, { Row: { fields: [] } })

export const job = () => prisma.row.createMany({ data: [{}, {}] })

export const invariant = async (jobs) => {
  if ((await prisma.row.count()) > 2 * jobs.length) throw new Error('too many rows')
}
