/** A correct advisory lock with a new connection for each hold. */

import pg from 'pg'

export const withLock = async (name, work) => {
  const client = new pg.Client('postgres://app@postgres/app').on('error', () => {})
  try {
    await client.connect()
    await client.query('SELECT pg_advisory_lock(hashtext($1))', [name])
    try {
      return await work()
    } finally {
      await client.query('SELECT pg_advisory_unlock(hashtext($1))', [name])
    }
  } finally {
    await client.end()
  }
}
