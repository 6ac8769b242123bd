/** The migration lock of `knex` 3.3.0 on an empty database. Each call brings a new migration, which is the critical section. */

import { randomUUID } from 'node:crypto'
import createKnex from 'knex'
import { beginJob, finishJob } from './job.js'

const knex = createKnex({ client: 'pg', connection: 'postgres://postgres@database/postgres' })

export const acquire = () =>
  beginJob((up) => {
    const name = randomUUID()
    const migrationSource = {
      getMigrations: async () => [name],
      getMigrationName: () => name,
      getMigration: async () => ({ up, down: async () => undefined }),
    }
    return knex.migrate.latest({ migrationSource, disableMigrationsListValidation: true })
  })
export const release = finishJob
