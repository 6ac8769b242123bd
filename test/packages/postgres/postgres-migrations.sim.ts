/** The package `postgres-migrations` 5.3.0. The statement of its one migration is the critical section. */

import { fileURLToPath } from 'node:url'
import pg from 'pg'
import { migrate } from 'postgres-migrations'
import { beginJob, finishJob } from './job.js'

const FOLDER = fileURLToPath(new URL('migrations', import.meta.url))

export const acquire = (_: string, lost: (why: unknown) => void) =>
  beginJob(async (work) => {
    const client = new pg.Client('postgres://postgres@database/postgres').on('error', lost)
    const query = async (statement: string | pg.QueryConfig) => {
      if (String(statement).includes('the critical section')) await work()
      // The next holder needs a migration to run, so this one is not recorded.
      const isRecord = typeof statement !== 'string' && statement.values?.includes('work')
      return isRecord ? undefined : client.query(statement)
    }
    await client.connect()
    try {
      await migrate({ client: { query } }, FOLDER)
    } finally {
      await client.end()
    }
  })
export const release = finishJob
