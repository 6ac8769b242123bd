// Correct: rows are only inserted: taking, renewing and releasing each compete for the next sequence number, and the last row decides.
import { randomUUID } from 'node:crypto'
import pg from 'pg'
import { keep } from './keep.mjs'

const pool = new pg.Pool({
  connectionString: 'postgres://app@postgres/app',
  query_timeout: 2_000,
  connectionTimeoutMillis: 2_000,
})
pool.on('error', () => {}).on('connect', (client) => client.on('error', () => {}))

export const locksim = {
  tables:
    'CREATE TABLE ledger (name text, seq integer, actor text, kind text, written_at timestamptz DEFAULT now(), PRIMARY KEY (name, seq))',
}
const LAST = `SELECT seq, actor, (kind <> 'end' AND written_at > now() - interval '10 seconds') AS live
  FROM ledger WHERE name = $1 ORDER BY seq DESC LIMIT 1`
// The row that was read must still exist, in case the server lost data since.
const NEXT = `INSERT INTO ledger (name, seq, actor, kind)
  SELECT name, seq + 1, $2::text, $3::text FROM ledger WHERE name = $1 AND seq = $4 AND actor = $5 ON CONFLICT DO NOTHING`
const FIRST =
  'INSERT INTO ledger (name, seq, actor, kind) VALUES ($1, 1, $2, $3) ON CONFLICT DO NOTHING'
const append = async (name, id, kind) => {
  for (;;) {
    const [last] = (await pool.query(LAST, [name])).rows
    if (kind === 'begin' ? last?.live : !(last?.live && last.actor === id)) return false
    const { rowCount } = await (last
      ? pool.query(NEXT, [name, id, kind, last.seq, last.actor])
      : pool.query(FIRST, [name, id, kind]))
    if (rowCount) return true
  }
}
export const acquire = async (name, lost) => {
  const id = randomUUID()
  return (
    (await append(name, id, 'begin')) && {
      name,
      id,
      stop: keep(() => append(name, id, 'extend'), lost),
    }
  )
}
export const release = ({ name, id, stop }) => {
  stop()
  return append(name, id, 'end')
}
