/** Known npm packages with a lock on PostgreSQL, each used as its documentation shows. */

import type { ClientLines, PackageTemplate } from '../backend.ts'

export const DATABASE_URL = `'postgres://app@postgres/app'`

const KNEX: ClientLines = {
  imported: `import knex from 'knex'`,
  made: `const db = knex({ client: 'pg', connection: ${DATABASE_URL} })`,
}

export const POSTGRES_TEMPLATES: readonly PackageTemplate[] = [
  {
    name: 'advisory-lock',
    text: () => `import advisoryLock from 'advisory-lock'

// Every host is a simulated server. In an ES module, the import is the whole package.
const mutexOf = (advisoryLock.default ?? advisoryLock)(${DATABASE_URL})

export const acquire = (name«: string») => mutexOf(name).lock()
export const release = (unlock«: () => Promise<unknown>») => unlock()
`,
  },
  {
    name: '@medusajs/locking-postgres',
    needs: ['knex', 'pg'],
    text: () => `${KNEX.imported}
import { PostgresAdvisoryLockProvider } from '@medusajs/locking-postgres/dist/services/advisory-lock.js'

// Every host is a simulated server.
${KNEX.made}
// In place of the entity manager of MikroORM, which sends its statements through knex, too.
const execute = async (sql«: string», values«: string[]») => (await db.raw(sql, values)).rows
const locks = new PostgresAdvisoryLockProvider({ manager: { execute } })

// As the migration of the package creates it.
export const locksim = {
  tables: \`
    CREATE TABLE locking (
      id text NOT NULL, owner_id text, expiration timestamptz,
      CONSTRAINT locking_pkey PRIMARY KEY (id)
    );
  \`,
}

// If your calls have no ownerId, leave it out here, too.
export const acquire = async (name«: string») => {
  const ownerId = crypto.randomUUID()
  await locks.acquire(name, { ownerId, expire: 10 })
  return { name, ownerId }
}
export const release = ({ name, ownerId }«: { name: string; ownerId: string }») =>
  locks.release(name, { ownerId })
`,
  },
  {
    name: 'knex',
    needs: ['pg'],
    text: () => `${KNEX.imported}

// Every host is a simulated server.
${KNEX.made}

// The tables as they are after the first start. Without them, knex creates them.
export const locksim = {
  tables: \`
    CREATE TABLE knex_migrations (
      id serial PRIMARY KEY, name varchar(255), batch integer, migration_time timestamptz
    );
    CREATE TABLE knex_migrations_lock (index serial PRIMARY KEY, is_locked integer);
    INSERT INTO knex_migrations_lock (is_locked) VALUES (0);
  \`,
}

// knex holds its lock while a migration runs. Here the work is a new migration.
export const withLock = (_name«: string», work«: () => Promise<void>») => {
  const name = crypto.randomUUID()
  return db.migrate.latest({
    disableMigrationsListValidation: true,
    migrationSource: {
      getMigrations: async () => [name],
      getMigrationName: () => name,
      getMigration: async () => ({ up: () => work(), down: async () => {} }),
    },
  })
}
`,
  },
]
