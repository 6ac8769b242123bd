// Correct: the subquery takes no lock, so two jobs may pick the same reservation to cancel. The outer
// condition is checked again after the wait, as is the capacity, and each counter change is atomic with its cause.
// After github.com/TomasBrabenec97/sessiona/issues/15
import { rows } from '../db.mjs'

export const locksim = {
  tables: `CREATE TABLE classes (id int PRIMARY KEY, places int, taken int);
    CREATE TABLE reservations (id serial PRIMARY KEY, class_id int REFERENCES classes, guest int, active boolean DEFAULT true);
    INSERT INTO classes VALUES (1, 3, 2); INSERT INTO reservations (class_id, guest) VALUES (1, -1), (1, -2)`,
}
const CANCEL = `WITH gone AS (UPDATE reservations SET active = false
    WHERE id = (SELECT min(id) FROM reservations WHERE active) AND active RETURNING class_id)
  UPDATE classes c SET taken = taken - 1 FROM gone WHERE c.id = gone.class_id`
const BOOK = `WITH place AS (UPDATE classes SET taken = taken + 1 WHERE id = 1 AND taken < places RETURNING id)
  INSERT INTO reservations (class_id, guest) SELECT id, $1::int FROM place RETURNING id`

export async function job(n) {
  if (n % 5 === 1 || n % 5 === 2) await rows(CANCEL)
  return (await rows(BOOK, [n]))[0]?.id ?? null
}
export async function invariant(jobs) {
  const [{ taken, places }] = await rows('SELECT * FROM classes')
  const all = await rows('SELECT * FROM reservations')
  return (
    taken <= places &&
    taken === all.filter((r) => r.active).length &&
    jobs.every((j) => j.outcome !== 'ok' || !j.value || all.some((r) => r.id === j.value))
  )
}
