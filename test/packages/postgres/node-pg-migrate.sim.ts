/** The package `node-pg-migrate` 9.0.0. Each call brings a new migration, which is the critical section. */

import { randomUUID } from 'node:crypto'
import { fileURLToPath } from 'node:url'
import { runner } from 'node-pg-migrate'
import { beginJob, finishJob } from './job.js'

export const acquire = () =>
  beginJob((up) => {
    const loader = async (filePaths: string[]) => [
      { id: `1_${randomUUID()}`, filePaths, actions: { up } },
    ]
    return runner({
      databaseUrl: 'postgres://postgres@database/postgres',
      dir: fileURLToPath(new URL('migrations', import.meta.url)),
      direction: 'up',
      migrationsTable: 'pgmigrations',
      migrationLoaderStrategies: [{ extensions: ['.sql'], loader }],
      checkOrder: false,
      log: () => undefined,
    })
  })
export const release = finishJob
