// Mistakes in the use of locks and connections. Each is named after its advice.
import { setTimeout as sleep } from 'node:timers/promises'
import pg from 'pg'
import { pool, redis, withLock } from '../apps/lib.mjs'
import {
  ADD,
  both,
  inTransaction,
  orders,
  order,
  read,
  sell,
  selling,
  tables,
  write,
} from './shop.mjs'

export const locksim = { tables }

const add = async (db = pool) => void (await db.query(ADD))
const take = async (...ttl) => {
  while (!(await redis.set('lock:stock', 'taken', ...ttl, 'NX'))) await sleep(500)
}
const release = () => redis.del('lock:stock')
const releaseAfter = async (work) => {
  try {
    await work
  } finally {
    await release()
  }
}
const XACT_LOCK = 'SELECT pg_advisory_xact_lock(7)'
const ignore = () => {}
const small = new pg.Pool({ host: 'postgres', max: 2 })
small.on('error', ignore).on('connect', (client) => client.on('error', ignore))

export const [lockOnce, lockOnceFixed] = both((isFixed) =>
  selling((n) => withLock('stock', () => (isFixed || n === 1 ? add() : withLock('stock', add)))),
)

export const [releaseAlways, releaseAlwaysFixed] = both((isFixed) =>
  selling(async (n) => {
    await take('PX', 5000)
    const work = n === 2 ? Promise.reject(new Error('invalid order')) : add()
    await (isFixed ? releaseAfter(work) : work.then(release))
  }),
)

export const [giveTtl, giveTtlFixed] = both((isFixed) =>
  selling(async () => {
    await (isFixed ? take('PX', 10_000) : take())
    await releaseAfter(add())
  }),
)

export const [shareConnection, shareConnectionFixed] = both((isFixed) =>
  selling(() => inTransaction((client) => add(isFixed ? client : small), { from: small })),
)

export const [returnConnection, returnConnectionFixed] = both((isFixed) =>
  selling(async () => {
    const client = await small.connect()
    await add(client).finally(() => isFixed && client.release())
  }),
)

export const [writeInside, writeInsideFixed] = both((isFixed) =>
  selling(async () =>
    isFixed ? withLock('stock', sell) : write((await withLock('stock', read)) + 1),
  ),
)

export const [awaitWork, awaitWorkFixed] = both((isFixed) =>
  selling(() => withLock('stock', () => (isFixed ? sell() : void sell()))),
)

export const [freshSnapshot, freshSnapshotFixed] = both((isFixed) => ({
  job: (n) =>
    inTransaction(
      async (client) => {
        await client.query(XACT_LOCK)
        if ((await client.query('SELECT id FROM orders')).rowCount === 0) await order(n, client)
      },
      { begin: `BEGIN ISOLATION LEVEL ${isFixed ? 'READ COMMITTED' : 'REPEATABLE READ'}` },
    ),
  invariant: async () => (await orders()) <= 1,
}))

const sellLockedRow = (db) => sell(db, 'FOR UPDATE')

export const [beginFirst, beginFirstFixed] = both((isFixed) =>
  selling(() => (isFixed ? inTransaction(sellLockedRow) : sellLockedRow())),
)

export const [lockRow, lockRowFixed] = both((isFixed) =>
  selling(() => inTransaction(isFixed ? sellLockedRow : sell)),
)

// A unique index cannot allow two orders.
export const [lockInDatabase, lockInDatabaseFixed] = both((isFixed) => ({
  job: (n) =>
    inTransaction(async (client) => {
      if (isFixed) await client.query(XACT_LOCK)
      const { rowCount } = await client.query('SELECT id FROM orders WHERE state IS NULL')
      if (rowCount < 2) await order(n, client)
    }),
  invariant: async () => (await orders()) <= 2,
}))

export const booksPeriod = {
  job: (n) =>
    inTransaction(async (client) => {
      const { rowCount } = await client.query(
        `SELECT id FROM orders WHERE state IS NULL AND (current_date, current_date + id) OVERLAPS ('2023-01-01', '2030-01-01')`,
      )
      if (rowCount === 0) await order(n, client)
    }),
  invariant: async () => (await orders()) <= 1,
}

const sellSlowly = async () => {
  const sold = await read()
  await sleep(2000)
  await write(sold + 1)
}

export const [outlastWork, outlastWorkFixed] = both((isFixed) =>
  selling(() => withLock('stock', sellSlowly, isFixed ? 10_000 : 1000)),
)

export const [sameLock, sameLockFixed] = both((isFixed) =>
  selling((n) => withLock(isFixed ? 'stock' : `order:${n}`, sell)),
)

export const [lockEverywhere, lockEverywhereFixed] = both((isFixed) =>
  selling((n) => (isFixed || n !== 2 ? withLock('stock', sell) : sell())),
)

export const [sortRows, sortRowsFixed] = both((isFixed) => ({
  setup: () => pool.query('INSERT INTO orders VALUES (1), (2)'),
  job: (n) =>
    inTransaction(async (client) => {
      for (const id of isFixed || n % 2 ? [1, 2] : [2, 1])
        await client.query(`UPDATE orders SET state = 'sent' WHERE id = $1`, [id])
    }),
  invariant: (jobs) => jobs.every(({ outcome }) => outcome !== 'failed'),
}))

export const [ownConnection, ownConnectionFixed] = both((isFixed) => ({
  job: (n) =>
    inTransaction(async (client) => {
      await client.query(XACT_LOCK)
      const { rowCount } = await client.query('SELECT id FROM orders')
      await redis.get('price')
      if (rowCount === 0) await order(n, isFixed ? client : small)
    }),
  invariant: async () => (await orders()) <= 1,
}))

// It checks a version that it never raises.
export const unraisedVersion = selling(() =>
  withLock('stock', async () => {
    await pool.query('UPDATE stock SET sold = $1 WHERE version = 0', [(await read()) + 1])
  }),
)

// Its first read is only a shortcut, and its mistake is the early release.
export const checksTwice = selling(async () => {
  if ((await read()) < 100) await write((await withLock('stock', read)) + 1)
})

// A key with a TTL is not always a lock.
export const caches = selling(async (n) => {
  await redis.set(`seen:${n}`, 1, 'PX', 5000)
  await sell()
})
