/** The pool of the applications that use `pg`. */

import pg from 'pg'
import { DATABASE_URL } from './config.mjs'

export const pool = new pg.Pool({ connectionString: DATABASE_URL })
pool.on('error', console.error)
pool.on('connect', (client) => client.on('error', console.error))
