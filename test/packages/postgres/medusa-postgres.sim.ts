/** The provider `@medusajs/locking-postgres` 2.23.1, called as Medusa's workflows call it: with a TTL and without an owner. */

import { PostgresAdvisoryLockProvider } from '@medusajs/locking-postgres/dist/services/advisory-lock.js'
import createKnex from 'knex'

// As the migration of the package creates it.
export const locksim = {
  tables:
    'CREATE TABLE locking (id text NOT NULL, owner_id text, expiration timestamptz, CONSTRAINT locking_pkey PRIMARY KEY (id))',
}

// In place of the entity manager of MikroORM, which sends its statements through knex, too.
const knex = createKnex({ client: 'pg', connection: 'postgres://postgres@database/postgres' })
const execute = async (sql: string, values: unknown[]) => (await knex.raw(sql, values)).rows
const locks = new PostgresAdvisoryLockProvider({ manager: { execute } })

export const acquire = async (cart: string) => {
  await locks.acquire(cart, { expire: 10 })
  return cart
}
export const release = (cart: string) => locks.release(cart)
