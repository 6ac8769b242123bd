// Operations whose data stay right, but whose jobs fail beside each other. Each has its repair.
import { fits, rows, transaction, versions } from './db.mjs'

const SKUS = Array.from({ length: 20 }, (_, at) => at)
const SOLD = 'CREATE TABLE sold (sku int PRIMARY KEY, n int)'
const allAlike = async () => (await rows('SELECT DISTINCT n FROM sold')).length <= 1
const upsert = (skus) =>
  rows(
    'INSERT INTO sold SELECT unnest($1::int[]), 1 ON CONFLICT (sku) DO UPDATE SET n = sold.n + 1',
    [skus],
  )
const skusOf = (n) => (n % 2 ? SKUS : SKUS.toReversed())
const unlessDeadlock = (handle) => (error) =>
  error.code === '40P01' ? handle() : Promise.reject(error)

// Its job swallows the error.
export const [bulk, bulkFixed] = versions(SOLD, (isFixed) => ({
  job: (n) => upsert(isFixed ? SKUS : skusOf(n)).catch(unlessDeadlock(() => 'deadlock detected')),
  invariant: allAlike,
}))

const retrying = (n) => upsert(skusOf(n)).catch(unlessDeadlock(() => retrying(n)))
export const retried = { ...bulk, job: retrying }

// To record a failure is not to try again.
const note = (state) => rows('INSERT INTO states VALUES ($1)', [state])
export const recorded = {
  ...bulk,
  locksim: { tables: `${SOLD}; CREATE TABLE states (state text)` },
  job: (n) => note('running').then(() => upsert(skusOf(n)).catch(() => note('failed'))),
}

const ADD = 'UPDATE sold SET n = n + 1 FROM unnest($1::int[]) AS wanted WHERE sku = wanted'

export const [joined, joinedFixed] = versions(
  `${SOLD}; INSERT INTO sold VALUES (1, 0), (2, 0)`,
  (isFixed) => ({
    job: (n) =>
      transaction(async (tx) => {
        if (isFixed) await tx.query('SELECT FROM sold ORDER BY sku FOR UPDATE')
        await tx.query(ADD, [n % 2 ? [1, 2] : [2, 1]])
      }),
    invariant: allAlike,
  }),
)

const FILES = `CREATE TABLE runs (id int PRIMARY KEY); CREATE TABLE tickets (id int PRIMARY KEY);
  CREATE TABLE files (id int PRIMARY KEY, run int REFERENCES runs, ticket int REFERENCES tickets);
  INSERT INTO runs VALUES (1); INSERT INTO tickets VALUES (1)`
const addFile = (n, on) => rows('INSERT INTO files VALUES ($1, 1, 1)', [n], on)
const lock = (tx, table, clause = '') =>
  tx.query(`SELECT id FROM ${table} WHERE id = 1 FOR UPDATE ${clause}`)
const allStored = async (jobs) => fits(jobs, (await rows('SELECT id FROM files')).length)

// The foreign keys lock the run and then the ticket. After github.com/paperclipai/paperclip/issues/12044.
export const [keyOrder, keyOrderFixed] = versions(FILES, (isFixed) => ({
  async job(n) {
    await transaction(async (tx) => {
      for (const table of isFixed ? ['runs', 'tickets'] : ['tickets', 'runs']) await lock(tx, table)
    })
    await addFile(n)
  },
  invariant: allStored,
}))

// Both jobs have a shared lock from their foreign key.
export const [upgrade, upgradeFixed] = versions(FILES, (isFixed) => ({
  job: (n) =>
    transaction(async (tx) => {
      if (isFixed) await lock(tx, 'runs')
      await addFile(n, tx)
      if (!isFixed) await lock(tx, 'runs')
    }),
  invariant: allStored,
}))

// Its failures may be intended.
export const impatient = {
  ...upgrade,
  job: (n) => transaction((tx) => lock(tx, 'runs', 'NOWAIT').then(() => addFile(n, tx))),
}

// Without ORDER BY, a scan locks rows in the order in which they were last written.
export const [unordered, unorderedFixed] = versions(
  `${joined.locksim.tables}; ANALYZE`,
  (isFixed) => ({
    job: (n) =>
      transaction(async (tx) => {
        await tx.query(
          `SELECT FROM sold WHERE sku IN (1, 2) ${isFixed ? 'ORDER BY sku' : ''} FOR UPDATE`,
        )
        for (const sku of n % 2 ? [1, 2] : [2, 1]) await tx.query(ADD, [[sku]])
      }),
    invariant: allAlike,
  }),
)

const addAll = (skus) =>
  transaction(async (tx) => {
    for (const sku of skus) await tx.query('UPDATE sold SET n = n + 1 WHERE sku = $1', [sku])
  })
const pairOf = (n) => (n % 2 ? [1, 2] : [2, 1])

// To go on with the next item is not to try again.
export const skipped = {
  ...joined,
  async job(n) {
    for (const skus of [pairOf(n), [3]]) await addAll(skus).catch(unlessDeadlock(() => {}))
  },
}

// Its clean-up looks like another try, but it fails with the deadlock.
export const rethrown = {
  ...joined,
  async job(n) {
    try {
      await addAll(pairOf(n))
    } finally {
      await addAll([1, 2])
    }
  },
}

// The transactions of one job wait for each other.
export const parallel = {
  ...joined,
  job: () => Promise.allSettled([addAll([1, 2, 1, 2]), addAll([2, 1, 2, 1])]).then(() => 'done'),
}

const unlessTaken = (error) => (error.code === '23P01' ? 'taken' : Promise.reject(error))

// Each job books two stays, and its second overlaps the first of the other job.
export const [overlapping, overlappingFixed] = versions(
  'CREATE TABLE stays (nights int4range, EXCLUDE USING gist (nights WITH &&))',
  (isFixed) => ({
    job: (n) =>
      transaction(async (tx) => {
        if (isFixed) await tx.query('SELECT pg_advisory_xact_lock(1)')
        for (const night of pairOf(n))
          await tx.query('INSERT INTO stays VALUES (int4range($1, $1 + 1))', [night])
      }).catch(unlessTaken),
    invariant: async () => (await rows('SELECT FROM stays')).length % 2 === 0,
  }),
)

// Two single inserts each add their entry, and then wait for the other.
export const [sameStay, sameStayFixed] = versions(
  'CREATE TABLE stays (nights int4range, EXCLUDE USING gist (nights WITH &&))',
  (isFixed) => ({
    job: () =>
      rows(`INSERT INTO stays VALUES ('[1,3)')${isFixed ? ' ON CONFLICT DO NOTHING' : ''}`).catch(
        unlessTaken,
      ),
    invariant: async () => (await rows('SELECT FROM stays')).length <= 1,
  }),
)

// An insert with ON CONFLICT gives way, also to a plain one.
export const mixedStay = { ...sameStay, job: (n) => (n === 2 ? sameStay : sameStayFixed).job() }
