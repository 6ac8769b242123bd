// Locks that fail with a single client, and a correct one whose transaction may commit late.
import { Redis } from 'ioredis'
import pg from 'pg'

const redis = new Redis('redis://redis', { lazyConnect: true }).on('error', () => {})
const pool = new pg.Pool({ connectionString: 'postgres://app@postgres/app' })
pool.on('error', () => {}).on('connect', (client) => client.on('error', () => {}))

const take = (name) => redis.set(name, crypto.randomUUID(), 'PX', 10_000, 'NX')

export const noAwait = {
  acquire: (name) => Boolean(take(name).catch(() => {})),
  release: () => redis.del('lock'),
}
export const wrongKey = { acquire: take, release: () => redis.del('locks') }
export const noBegin = {
  acquire: () => pool.query('SELECT pg_advisory_xact_lock(1)'),
  release: () => pool.query('COMMIT'),
}

export const inTransaction = {
  locksim: {
    tables: `CREATE TABLE locks (name text PRIMARY KEY, owner text, until timestamptz);
      INSERT INTO locks (name) VALUES ('job')`,
  },
  async acquire() {
    const owner = crypto.randomUUID()
    const client = await pool.connect()
    try {
      await client.query('BEGIN')
      const { rowCount } = await client.query(
        `UPDATE locks SET owner = $1, until = now() + interval '10 seconds' WHERE owner IS NULL OR until < now()`,
        [owner],
      )
      await client.query('COMMIT')
      return rowCount === 1 && owner
    } finally {
      client.release(true)
    }
  },
  release: (owner) =>
    pool.query('UPDATE locks SET owner = NULL, until = NULL WHERE owner = $1', [owner]),
}
