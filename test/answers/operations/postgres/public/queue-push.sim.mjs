// Faulty: the upsert locks the existing tasks in order of name, although its WHERE lets it change none.
// The worker updates them in order of id, so the two deadlock. The data stays right.
// After github.com/TkTech/chancy/issues/89
import { rows, transaction } from '../db.mjs'

export const locksim = {
  tables: `CREATE TABLE tasks (id serial PRIMARY KEY, name text UNIQUE, state text DEFAULT 'running', beats int DEFAULT 0);
    INSERT INTO tasks (name) VALUES ('backup'), ('report'), ('digest')`,
}
const push = () =>
  rows(`INSERT INTO tasks (name, state) VALUES ('backup', 'pending'), ('digest', 'pending'), ('report', 'pending')
  ON CONFLICT (name) DO UPDATE SET state = excluded.state WHERE tasks.state = 'failed'`)
const heartbeat = () =>
  transaction(async (tx) => {
    for (const { id } of await rows(
      "SELECT id FROM tasks WHERE name <> 'backup' ORDER BY id",
      [],
      tx,
    ))
      await tx.query('UPDATE tasks SET beats = beats + 1 WHERE id = $1', [id])
  })
export const job = (n) => (n % 3 === 0 ? push() : heartbeat())
export async function invariant() {
  const all = await rows('SELECT * FROM tasks ORDER BY id')
  return (
    all.length === 3 && all[1].beats === all[2].beats && all.every((t) => t.state === 'running')
  )
}
