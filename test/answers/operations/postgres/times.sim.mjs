// A time in ms serves as a version, a key or a cursor, although two writes can get the same one.
import { count, fits, rows, versions } from './db.mjs'

const pages = (type, next) => `
  CREATE TABLE pages (id int PRIMARY KEY, views int, stamp ${type});
  CREATE FUNCTION touch() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN NEW.stamp := ${next}; RETURN NEW; END $$;
  CREATE TRIGGER touch BEFORE UPDATE ON pages FOR EACH ROW EXECUTE FUNCTION touch();
  INSERT INTO pages VALUES (1, 0)`

const viewing = (stamp) => ({
  async job() {
    for (;;) {
      const [{ views, seen }] = await rows(`SELECT views, ${stamp} AS seen FROM pages WHERE id = 1`)
      const write = 'UPDATE pages SET views = $1 WHERE id = 1 AND stamp = $2 RETURNING 1'
      if ((await rows(write, [views + 1, seen])).length > 0) return
    }
  },
  invariant: async (jobs) => fits(jobs, (await rows('SELECT views FROM pages'))[0].views),
})

export const [millis, millisFixed] = versions(
  (isFixed) =>
    isFixed
      ? pages('int DEFAULT 0', 'OLD.stamp + 1')
      : pages("timestamptz(3) DEFAULT '2020-01-01'", 'now()'),
  () => viewing('stamp'),
)

// Right in practice, because no round trip is as short as a microsecond.
export const micros = {
  locksim: { tables: pages("timestamptz DEFAULT '2020-01-01'", 'now()') },
  ...viewing('stamp::text'),
}

export const [key, keyFixed] = versions(
  'CREATE TABLE receipts (id text PRIMARY KEY, job int)',
  (isFixed) => ({
    job: (n) =>
      rows('INSERT INTO receipts VALUES ($1, $2) ON CONFLICT DO NOTHING', [
        `r-${isFixed ? n : Date.now()}`,
        n,
      ]),
    invariant: async (jobs) => fits(jobs, (await rows('SELECT 1 FROM receipts')).length),
  }),
)

// Each job adds two events to its own stream, and handles what is new after each.
export const [cursor, cursorFixed] = versions(
  'CREATE TABLE events (job int, nth int, at timestamptz(3) DEFAULT now(), done boolean DEFAULT false)',
  (isFixed) => ({
    async job(n) {
      let since = new Date(0)
      for (const nth of [1, 2]) {
        await rows('INSERT INTO events VALUES ($1, $2)', [n, nth])
        const [event] = await (isFixed
          ? rows('SELECT nth, at FROM events WHERE job = $1 AND NOT done', [n])
          : rows('SELECT nth, at FROM events WHERE job = $1 AND at > $2', [n, since]))
        if (event === undefined) return
        since = event.at
        await rows('UPDATE events SET done = true WHERE job = $1 AND nth = $2', [n, event.nth])
      }
    },
    invariant: async (jobs) =>
      (await rows('SELECT 1 FROM events WHERE NOT done')).length <= count(jobs, 'unknown'),
  }),
)
