// Correct: claims can expire, and batches are locked in opposite orders. But only the completion ever waits for rows,
// in one order, and a result is written only by the statement that deletes the task.
// After github.com/getsentry/taskbroker/pull/778
import { rows } from '../db.mjs'

export const locksim = {
  tables: `CREATE TABLE tasks (id int PRIMARY KEY, state text DEFAULT 'pending', deadline timestamptz);
    CREATE TABLE results (task int, worker int); INSERT INTO tasks (id) SELECT generate_series(1, 30)`,
}
const CLAIM = `WITH due AS (SELECT id FROM tasks WHERE state = 'pending' OR deadline < now() ORDER BY id LIMIT 3 FOR UPDATE SKIP LOCKED)
  UPDATE tasks t SET state = 'claimed', deadline = now() + interval '30 seconds' FROM due WHERE t.id = due.id RETURNING t.id`
const MARK = `WITH sent AS (SELECT id FROM tasks WHERE state = 'claimed' ORDER BY id DESC FOR UPDATE SKIP LOCKED)
  UPDATE tasks t SET state = 'processing' FROM sent WHERE t.id = sent.id`
const FINISH = `WITH mine AS (SELECT id FROM tasks WHERE id = ANY($1::int[]) ORDER BY id FOR UPDATE),
  gone AS (DELETE FROM tasks WHERE id IN (SELECT id FROM mine) RETURNING id)
  INSERT INTO results SELECT id, $2::int FROM gone`

export async function job(n) {
  const ids = (await rows(CLAIM)).map((t) => t.id)
  await rows(MARK)
  await rows(FINISH, [ids, n])
  return ids
}
export async function invariant(jobs) {
  const open = (await rows('SELECT id FROM tasks')).map((t) => t.id)
  const all = [...open, ...(await rows('SELECT task FROM results')).map((r) => r.task)]
  return (
    all.length === 30 &&
    new Set(all).size === 30 &&
    jobs.every((j) => j.outcome !== 'ok' || j.value.every((id) => !open.includes(id)))
  )
}
