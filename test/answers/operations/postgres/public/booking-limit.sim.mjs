// Correct: REPEATABLE READ alone would let two jobs pass the count. But each then rewrites the host row
// without changing it, so a job with an old count gets a serialization failure and starts again.
// After github.com/calcom/cal.diy/issues/29605 (the problem; the remedy differs)
import { count, rows, transaction } from '../db.mjs'

export const locksim = {
  tables: `CREATE TABLE hosts (id int PRIMARY KEY, monthly int); INSERT INTO hosts VALUES (1, 3);
    CREATE TABLE meetings (host int REFERENCES hosts, period int, guest int, occurrence int)`,
}
const book = (n) =>
  transaction(async (tx) => {
    const period = Math.floor(n / 6),
      wanted = n % 3 ? 2 : 1
    await tx.query('SET TRANSACTION ISOLATION LEVEL REPEATABLE READ')
    const [{ free }] = await rows(
      `SELECT monthly - (SELECT count(*)::int FROM meetings WHERE host = 1 AND period = $1) AS free
    FROM hosts WHERE id = 1`,
      [period],
      tx,
    )
    if (free < wanted) return 0
    await tx.query(
      'INSERT INTO meetings SELECT 1, $1::int, $2::int, i FROM generate_series(1, $3::int) i',
      [period, n, wanted],
    )
    await tx.query('UPDATE hosts SET monthly = monthly WHERE id = 1')
    return wanted
  })
export async function job(n) {
  for (;;) {
    try {
      return await book(n)
    } catch (error) {
      if (error.code !== '40001') throw error
    }
  }
}
export async function invariant(jobs) {
  const periods = await rows('SELECT count(*)::int AS used FROM meetings GROUP BY period')
  const extra =
    periods.reduce((s, p) => s + p.used, 0) -
    jobs.reduce((s, j) => s + (j.outcome === 'ok' ? j.value : 0), 0)
  return periods.every((p) => p.used <= 3) && extra >= 0 && extra <= 2 * count(jobs, 'unknown')
}
