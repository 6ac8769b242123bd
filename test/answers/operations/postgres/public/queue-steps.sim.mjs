// Faulty: one statement completes a step and unblocks the follow-up if no other step is open. When the last two
// of three steps end together, each sees the other as open, and the follow-up stays blocked forever.
// After github.com/timgit/pg-boss/pull/747 (the shape) and github.com/qiita-spots/qiita/issues/2143 (the failure)
import { rows } from '../db.mjs'

export const locksim = {
  tables: `CREATE TABLE followups (id int PRIMARY KEY, blocked boolean DEFAULT true);
    CREATE TABLE steps (id int PRIMARY KEY, followup int REFERENCES followups, done boolean DEFAULT false);
    INSERT INTO followups (id) SELECT generate_series(0, 7);
    INSERT INTO steps (id, followup) SELECT i, i / 3 FROM generate_series(0, 23) i`,
}
const COMPLETE = `WITH picked AS (SELECT id FROM steps WHERE NOT done ORDER BY id LIMIT 1 FOR UPDATE SKIP LOCKED),
  ended AS (UPDATE steps s SET done = true FROM picked WHERE s.id = picked.id RETURNING s.id, s.followup)
  UPDATE followups f SET blocked = false FROM ended e WHERE f.id = e.followup
    AND NOT EXISTS (SELECT 1 FROM steps o WHERE o.followup = f.id AND o.id <> e.id AND NOT o.done)`

export const job = () => rows(COMPLETE)
export const invariant = async () =>
  (
    await rows(
      'SELECT id FROM followups f WHERE blocked <> EXISTS (SELECT 1 FROM steps WHERE followup = f.id AND NOT done)',
    )
  ).length === 0
