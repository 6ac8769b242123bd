// Operations that go wrong inside one statement, each with its repair.
import { count, fits, pool, rows, transaction, versions } from './db.mjs'

const FREE_SEAT = `SELECT id FROM seats s WHERE NOT EXISTS (SELECT 1 FROM tickets WHERE seat = s.id)
  ORDER BY id LIMIT 1 FOR UPDATE SKIP LOCKED`

// A rival commits between the snapshot and the row lock. After github.com/boardsesh/boardsesh/pull/4306.
export const [seat, seatFixed] = versions(
  `CREATE TABLE seats (id int PRIMARY KEY); CREATE TABLE tickets (seat int, buyer int);
   INSERT INTO seats SELECT generate_series(1, 20)`,
  (isFixed) => ({
    job: (n) =>
      transaction(async (tx) => {
        const [free] = await rows(FREE_SEAT, [], tx)
        if (!free) return
        const sold = isFixed
          ? await rows('SELECT 1 FROM tickets WHERE seat = $1', [free.id], tx)
          : []
        if (sold.length === 0) await tx.query('INSERT INTO tickets VALUES ($1, $2)', [free.id, n])
      }),
    invariant: async () =>
      (await rows('SELECT seat FROM tickets GROUP BY seat HAVING count(*) > 1')).length === 0,
  }),
)

// The balance is older than the lock.
export const [tryLock, tryLockFixed] = versions(
  'CREATE TABLE wallets (id int PRIMARY KEY, points int); INSERT INTO wallets VALUES (1, 0)',
  (isFixed) => ({
    job: () =>
      transaction(async (tx) => {
        const [first] = await rows(
          'SELECT points, pg_try_advisory_xact_lock(id) AS mine FROM wallets WHERE id = 1',
          [],
          tx,
        )
        if (!first.mine) return false
        const [{ points }] = isFixed ? await rows('SELECT points FROM wallets', [], tx) : [first]
        await tx.query('UPDATE wallets SET points = $1 WHERE id = 1', [points + 1])
        return true
      }),
    async invariant(jobs) {
      const [{ points }] = await rows('SELECT points FROM wallets')
      return fits(jobs, points, jobs.filter(({ value }) => value === true).length)
    },
  }),
)

// The commit needs no disk, so a slow disk does not show it.
export const [unlogged, unloggedFixed] = versions(
  (isFixed) => `CREATE UNLOGGED TABLE seen (event text ${isFixed ? 'UNIQUE' : ''})`,
  (isFixed) => ({
    job: () =>
      rows(
        `INSERT INTO seen SELECT 'e1' ${isFixed ? 'ON CONFLICT DO NOTHING' : "WHERE NOT EXISTS (SELECT 1 FROM seen WHERE event = 'e1')"}`,
      ),
    invariant: async () => (await rows('SELECT * FROM seen')).length <= 1,
  }),
)

const ADMIT = 'INSERT INTO guests SELECT $1 WHERE (SELECT count(*) FROM guests) < 2'

export const [quota, quotaFixed] = versions('CREATE TABLE guests (id int)', (isFixed) => ({
  job: (n) =>
    isFixed
      ? transaction(async (tx) => {
          await tx.query('SELECT pg_advisory_xact_lock(1)')
          await tx.query(ADMIT, [n])
        })
      : rows(ADMIT, [n]),
  invariant: async () => (await rows('SELECT * FROM guests')).length <= 2,
}))

// now() has microseconds, and a Date has not. After github.com/sequelize/sequelize/issues/12974.
export const [stamp, stampFixed] = versions(
  `CREATE TABLE docs (id int PRIMARY KEY, edits int, updated_at timestamptz DEFAULT now());
   INSERT INTO docs VALUES (1, 0)`,
  (isFixed) => ({
    async job() {
      const [doc] = await rows('SELECT * FROM docs WHERE id = 1')
      const column = isFixed ? 'edits' : 'updated_at'
      const update = `UPDATE docs SET edits = $1, updated_at = now() WHERE id = 1 AND ${column} = $2`
      const { rowCount } = await pool.query(update, [doc.edits + 1, doc[column]])
      if (rowCount === 0) throw new Error('changed by somebody else')
    },
    invariant: async (jobs) =>
      count(jobs, 'failed') < jobs.length &&
      fits(jobs, (await rows('SELECT edits FROM docs'))[0].edits),
  }),
)

const OPEN = "queue = 'mail' AND state = 'new'"
const NEXT = `SELECT id FROM tasks WHERE ${OPEN} ORDER BY id LIMIT 1 FOR UPDATE SKIP LOCKED`
const CLAIM = `UPDATE tasks SET state = 'running', worker = $1 WHERE ${OPEN} AND id IN`

// With old statistics the subquery runs for each row. After github.com/opengovsg/postmangovsg/pull/276.
export const [claim, claimFixed] = versions(
  `CREATE TABLE tasks (id int PRIMARY KEY, queue text DEFAULT 'mail', state text DEFAULT 'new', worker int);
   INSERT INTO tasks (id, state) VALUES (0, 'done'); ANALYZE tasks;
   INSERT INTO tasks SELECT generate_series(1, 5)`,
  (isFixed) => ({
    job: (n) =>
      rows(isFixed ? `WITH one AS (${NEXT}) ${CLAIM} (SELECT id FROM one)` : `${CLAIM} (${NEXT})`, [
        n,
      ]),
    invariant: async () =>
      (await rows('SELECT worker FROM tasks GROUP BY worker HAVING count(worker) > 1')).length ===
      0,
  }),
)

// ON CONFLICT handles only the index that it names.
export const [twoKeys, twoKeysFixed] = versions(
  'CREATE TABLE users (id int PRIMARY KEY, mail text UNIQUE)',
  (isFixed) => ({
    job: (n) =>
      rows(`INSERT INTO users VALUES ($1, $2) ON CONFLICT ${isFixed ? '' : '(id)'} DO NOTHING`, [
        Math.ceil(n / 4),
        `${Math.ceil(n / 4)}@example.org`,
      ]),
    invariant: async (jobs) => count(jobs, 'failed') === 0,
  }),
)

export const [missingRow, missingRowFixed] = versions(
  'CREATE TABLE visits (id int PRIMARY KEY, n int)',
  (isFixed) => ({
    job: () =>
      transaction(async (tx) => {
        if (isFixed) await tx.query('INSERT INTO visits VALUES (1, 0) ON CONFLICT DO NOTHING')
        const [old] = await rows('SELECT n FROM visits WHERE id = 1 FOR UPDATE', [], tx)
        await tx.query('INSERT INTO visits VALUES (1, $1) ON CONFLICT (id) DO UPDATE SET n = $1', [
          (old?.n ?? 0) + 1,
        ])
      }),
    invariant: async (jobs) => fits(jobs, (await rows('SELECT n FROM visits'))[0]?.n ?? 0),
  }),
)

// Only jobs 2 and 3 want the same seat, then 4 and 5.
export const laterPair = {
  ...seat,
  job: (n) =>
    transaction(async (tx) => {
      const [free] = await rows(
        FREE_SEAT.replace('WHERE', 'WHERE id = $1 AND'),
        [Math.floor(n / 2) + 1],
        tx,
      )
      if (free) await tx.query('INSERT INTO tickets VALUES ($1, $2)', [free.id, n])
    }),
}

// The check for a free room is right only with the constraint behind it.
export const [doubleBooking, doubleBookingFixed] = versions(
  (isFixed) =>
    `CREATE TABLE stays (id int, during tstzrange${isFixed ? ', EXCLUDE USING gist (during WITH &&)' : ''})`,
  () => ({
    async job(n) {
      const during = `[2030-01-01 1${n % 2}:00Z, 2030-01-01 1${(n % 2) + 2}:00Z)`
      if ((await rows('SELECT FROM stays WHERE during && $1', [during])).length > 0) return
      await rows('INSERT INTO stays VALUES ($1, $2) ON CONFLICT DO NOTHING', [n, during])
    },
    invariant: async () =>
      (await rows('SELECT FROM stays a, stays b WHERE a.id < b.id AND a.during && b.during'))
        .length === 0,
  }),
)
