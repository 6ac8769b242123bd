/** The modules in `test/packages/clients`. */

import { join } from 'node:path'

/** The clients of PostgreSQL that can reserve a connection for a lock of the session. */
export const WITH_SESSIONS = ['postgres-3', 'postgres-4', 'typeorm', 'typeorm-1', 'kysely']

export const SQL_CLIENTS = [
  'sequelize',
  'drizzle-pg',
  'drizzle-postgres',
  'prisma',
  ...WITH_SESSIONS,
]

export const moduleOf = (client: string): string => join(import.meta.dirname, `./${client}.sim.mjs`)
