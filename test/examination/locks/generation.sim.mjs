// Defect: the release compares a generation, but deletes the row, so a later hold has generation 1 again. Repair: a random owner.
import pg from 'pg'

const pool = new pg.Pool({ connectionString: 'postgres://app@postgres/app' })
pool.on('error', () => {})

export const locksim = {
  tables: 'CREATE TABLE leases (name text PRIMARY KEY, generation int, until timestamptz)',
}

export const acquire = async (name) => {
  const { rows } = await pool.query(
    `INSERT INTO leases AS l VALUES ($1, 1, now() + interval '10 s') ON CONFLICT (name)
     DO UPDATE SET generation = l.generation + 1, until = excluded.until WHERE l.until < now()
     RETURNING name, generation`,
    [name],
  )
  return rows[0]
}

export const release = ({ name, generation }) =>
  pool.query('DELETE FROM leases WHERE name = $1 AND generation = $2', [name, generation])
