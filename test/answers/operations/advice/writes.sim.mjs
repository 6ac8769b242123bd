// Writes that are repeated, left out or late, and wrong invariants. Each is named after its advice.
import { randomUUID } from 'node:crypto'
import { count, one, pool, redis, withLock } from '../apps/lib.mjs'
import {
  ADD,
  assertCounted,
  both,
  charge,
  charges,
  inTransaction,
  order,
  orders,
  payments,
  read,
  selling,
  tables,
} from './shop.mjs'

export const locksim = { tables }

export const services = {
  payments,
  search({ method, headers, body }, data) {
    if (headers['if-newer'] && body.version < data.version) return { status: 409 }
    if (method === 'PUT') Object.assign(data, body)
    return { body: { sold: data.sold ?? 0 } }
  },
}

const add = async () => void (await pool.query(ADD))
const withRetry = (attempt) => attempt().catch(attempt)
const mark = (n, state) => pool.query('UPDATE orders SET state = $2 WHERE id = $1', [n, state])

export const allowUnknownFixed = selling(add)
export const allowUnknown = {
  job: add,
  invariant: async (jobs) => (await read()) === count(jobs, 'ok'),
}

export const [noOverlap, noOverlapFixed] = both((isFixed) => ({
  job: async (n) => void (await order(isFixed ? 1 : n)),
  invariant: async () => (await orders()) <= 1,
}))

export const [onceInSql, onceInSqlFixed] = both((isFixed) =>
  selling((n) =>
    withRetry(() =>
      inTransaction(async (client) => {
        if (!isFixed || (await order(n, client)).rowCount === 1) await client.query(ADD)
      }),
    ),
  ),
)

export const [keepKey, keepKeyFixed] = both((isFixed) => ({
  job: (n) => withRetry(() => charge(isFixed ? `order-${n}` : randomUUID())).then(add),
  invariant: async (jobs) => assertCounted(jobs, await charges()),
}))

export const [oneTransaction, oneTransactionFixed] = both((isFixed) => ({
  job(n) {
    const place = (db) =>
      order(n, db)
        .then(() => db.query(ADD))
        .then(() => n)
    return isFixed ? inTransaction(place) : place(pool)
  },
  invariant: async () => (await orders()) === (await read()),
}))

const BOTH = "if redis.call('sadd', KEYS[1], ARGV[1]) == 1 then redis.call('incr', KEYS[2]) end"

export const [oneScript, oneScriptFixed] = both((isFixed) => ({
  locksim: {},
  job: async (n) =>
    isFixed
      ? redis.eval(BOTH, 2, 'orders', 'sold', n)
      : (await redis.sadd('orders', n)) && redis.incr('sold'),
  invariant: async () => (await redis.scard('orders')) === Number(await redis.get('sold')),
}))

export const [finishLater, finishLaterFixed] = both((isFixed) => ({
  async job(n) {
    await pool.query('INSERT INTO orders VALUES ($1, $2)', [n, isFixed ? 'pending' : 'paid'])
    if (!isFixed) return charge(n)
    for (const { id } of (await pool.query(`SELECT id FROM orders WHERE state = 'pending'`)).rows)
      await charge(id).then(() => mark(id, 'paid'))
  },
  async invariant() {
    const charged = await charges()
    return (await orders(`state = 'paid'`)) <= charged && charged <= (await orders())
  },
}))

export const [askBeforeUndo, askBeforeUndoFixed] = both((isFixed) => ({
  async job(n) {
    await order(n)
    await charge(n).catch(async (error) => {
      await (isFixed ? mark(n, 'unknown') : pool.query('DELETE FROM orders WHERE id = $1', [n]))
      throw error
    })
  },
  invariant: async () => (await charges()) <= (await orders()),
}))

export const [reportError, reportErrorFixed] = both((isFixed) =>
  selling(() => (isFixed ? add() : add().catch(() => {}))),
)

export const [checkCount, checkCountFixed] = both((isFixed) =>
  selling(async () => {
    const { sold, version } = await one('SELECT * FROM stock')
    const sql = 'UPDATE stock SET sold = $1, version = version + 1 WHERE version = $2'
    const { rowCount } = await pool.query(sql, [sold + 1, version])
    if (isFixed && rowCount === 0) throw new Error('the stock has changed')
  }),
)

const publishing = (hasVersion, condition) => ({
  job: () =>
    withLock('stock', async () => {
      const { sold } = await one(`${ADD} RETURNING sold`)
      await fetch('http://search/stock', {
        method: 'PUT',
        headers: { 'content-type': 'application/json', ...condition },
        body: JSON.stringify(hasVersion ? { sold, version: sold } : { sold }),
      })
    }),
  invariant: async (jobs) =>
    assertCounted(jobs, (await (await fetch('http://search/stock')).json()).sold),
})

export const refuseOlder = publishing(false)
export const compareVersion = publishing(true)
export const refuseOlderFixed = publishing(true, { 'if-newer': 'version' })
export const compareVersionFixed = refuseOlderFixed

// Its key is right, so the repeated request is harmless. Its invariant is wrong.
export const hasKey = {
  job: (n) =>
    charge(n)
      .catch(() => charge(n).then(() => 'retried'))
      .then((value) => add().then(() => value)),
  invariant: async (jobs) => (await charges()) === jobs.filter(({ value }) => !value).length,
}
