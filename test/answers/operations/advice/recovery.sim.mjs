// Work that must be done once, and in the end. Most are named after their advice.
import assert from 'node:assert/strict'
import { setTimeout as sleep } from 'node:timers/promises'
import { count, one, pool, redis } from '../apps/lib.mjs'
import { both, charge, charges, inTransaction, order, orders, payments, tables } from './shop.mjs'

export const locksim = {
  tables: `${tables}; CREATE TABLE parcels (state text, since timestamptz);
    INSERT INTO parcels VALUES ('waiting', NULL)`,
}

export const services = { payments, mail: () => ({ body: {} }) }

const MINUTE_MS = 60_000
const atMostOne = async () => (await orders()) <= 1

export const [keepGuard, keepGuardFixed] = both((isFixed) => ({
  locksim: { ...locksim, staysAfterRelease: isFixed, accepts: ['forgets', 'failover', 'clock'] },
  async job(n) {
    if (!(await redis.set('remind', n, 'EX', 3_600, 'NX'))) return
    await order(n)
    if (!isFixed) await redis.del('remind')
  },
  invariant: atMostOne,
}))

// The key holds a string, so the commands for a set fail inside MULTI.
export const [readInnerErrors, readInnerErrorsFixed] = both((isFixed) => ({
  locksim: { ...locksim, accepts: ['forgets', 'failover', 'clock'] },
  setup: () => redis.set('reminded', 0),
  async job(n) {
    const [[error, added]] = await redis.multi().sadd('reminded', 7).scard('reminded').exec()
    if (added !== 0 && !(isFixed && error)) await order(n)
  },
  invariant: atMostOne,
}))

export const [recordResult, recordResultFixed] = both((isFixed) => ({
  job: (n) =>
    inTransaction(async (client) => {
      await client.query('SELECT pg_advisory_xact_lock(7)')
      if (!isFixed || (await client.query('SELECT id FROM orders')).rowCount === 0)
        await order(n, client)
    }),
  invariant: atMostOne,
}))

const claim = async (expires) => {
  const expired = expires ? `OR state = 'taken' AND since < now() - interval '1 hour'` : ''
  const sql = `UPDATE parcels SET state = 'taken', since = now() WHERE state = 'waiting' ${expired}`
  return (await pool.query(sql)).rowCount
}
const isClaimed = (jobs) => jobs.some(({ value }) => value === 1)

export const [expireClaim, expireClaimFixed] = both((isFixed) => ({
  job: () => claim(isFixed),
  async invariant(jobs) {
    if (isClaimed(jobs)) return
    await sleep(61 * MINUTE_MS)
    assert.equal(await claim(isFixed), 1, 'nobody has the parcel, and nobody can claim it')
  },
}))

export const readsAfterError = {
  job: expireClaimFixed.job,
  invariant: (jobs) => jobs.every(({ error }) => !error) || expireClaimFixed.invariant(jobs),
}

// It does the same whatever the outcomes are, as one does that forgets unknown jobs.
export const undecided = {
  job: () => claim(false),
  async invariant(jobs) {
    await sleep(61 * MINUTE_MS)
    return (await claim(false)) === 1 || isClaimed(jobs)
  },
}

export const pollsForEver = {
  job: () => claim(false),
  async invariant(jobs) {
    while (!isClaimed(jobs) && (await one('SELECT state FROM parcels')).state === 'taken')
      await sleep(7_000)
  },
}

export const hangs = {
  job: () => claim(false),
  invariant: (jobs) => count(jobs, 'unknown') === 0 || new Promise(() => {}),
}

const relay = async () => {
  if ((await claim(true)) === 0) return
  await fetch('http://payments/charges', { method: 'POST' })
  await pool.query(`UPDATE parcels SET state = 'sent'`)
}

export const relaysTwice = {
  services: {
    payments: ({ method }, data) => ({
      body: { charges: (data.count = (data.count ?? 0) + Number(method === 'POST')) },
    }),
  },
  job: relay,
  async invariant() {
    await sleep(61 * MINUTE_MS)
    await relay()
    return (await charges()) === 1
  },
}

const sendOnce = async () => (await claim(false)) === 1 && charge('parcel')

export const marksFirst = {
  job: sendOnce,
  invariant: () => sendOnce().then(async () => (await charges()) === 1),
}

export const [removeWhenDone, removeWhenDoneFixed] = both((isFixed) => {
  const work = async () => {
    const id = await (isFixed ? redis.lmove('todo', 'doing', 'RIGHT', 'LEFT') : redis.rpop('todo'))
    if (id !== null) await redis.sadd('done', id)
  }
  return {
    locksim: {},
    setup: () => redis.lpush('todo', 'a'),
    job: work,
    async invariant() {
      await redis.lmove('doing', 'todo', 'RIGHT', 'LEFT')
      await work()
      return (await redis.scard('done')) === 1
    },
  }
})

export const [recoverLater, recoverLaterFixed] = both((isFixed) => ({
  async job(n) {
    await pool.query(`INSERT INTO orders VALUES ($1, 'pending')`, [n])
    await fetch('http://mail/orders', { method: 'POST' })
    await pool.query(`UPDATE orders SET state = 'sent' WHERE id = $1`, [n])
  },
  async invariant() {
    await sleep(MINUTE_MS)
    if (isFixed) await pool.query(`UPDATE orders SET state = 'cancelled' WHERE state = 'pending'`)
    return (await orders(`state = 'pending'`)) === 0
  },
}))
