// Small operations on which a search easily gives a wrong answer. traps.long.test.ts has the right ones.
import assert from 'node:assert/strict'
import { setTimeout as sleep } from 'node:timers/promises'
import * as balance from './apps/balance.sim.mjs'
import { count, one, pool, redis, withLock } from './apps/lib.mjs'

export const { locksim } = balance

export const services = {
  log({ method, path }, data) {
    data.paths ??= []
    if (method === 'POST') data.paths.push(path)
    return { body: data.paths }
  },
}
const log = (path, options) => fetch(`http://log/${path}`, { method: 'POST', ...options })
const logged = async () => (await fetch('http://log/')).json()

const { invariant } = balance.faulty
const balanceOf = async () => (await one('SELECT balance FROM account')).balance
const atomically = async () => void (await pool.query('UPDATE account SET balance = balance - 10'))
const inSteps = async (workMs = 0) => {
  const left = (await balanceOf()) - 10
  if (workMs > 0) await sleep(workMs)
  await pool.query('UPDATE account SET balance = $1', [left])
}

export const atomic = { job: atomically, invariant }

export const weak = { job: () => inSteps(), invariant: async () => (await balanceOf()) >= 0 }

export const readsNothing = { job: () => inSteps(), invariant: () => true }

export const forgetsUnknown = {
  job: atomically,
  invariant: async (jobs) => assert.equal(await balanceOf(), 1000 - 10 * count(jobs, 'ok')),
}

export const countsEveryJob = {
  job: atomically,
  invariant: async (jobs) => assert.equal(await balanceOf(), 1000 - 10 * jobs.length),
}

export const unawaitedAssertion = {
  job: () => inSteps(),
  invariant: (jobs) => void invariant(jobs),
}

export const wrongAlone = { job: atomically, invariant: async () => (await balanceOf()) === 1000 }

export const withoutInvariant = { job: atomically }

export const brokenSetup = { ...atomic, setup: () => pool.query('SELECT 1 / 0') }

export const dataInRedis = {
  job: (n) => redis.sadd('done', n),
  invariant: async (jobs) => (await redis.scard('done')) >= count(jobs, 'ok'),
}

// Its data expire on purpose.
export const sessions = {
  job: (n) => redis.set(`session:${n}`, 'open', 'EX', 600),
  invariant: async (jobs) => (await redis.keys('session:*')).length >= count(jobs, 'ok'),
}

// Only the seventh job can take the last money.
export const lastItem = {
  setup: () => pool.query('UPDATE account SET balance = 70'),
  job: async () => (await balanceOf()) >= 10 && atomically(),
  invariant: async () => (await balanceOf()) >= 0,
}

// The refund throws if the payment has crashed, which is no lack of progress.
export const refund = {
  async job(n) {
    if (n === 1) await redis.set('paid', 1)
    else assert.ok(await redis.get('paid'), 'nothing to refund')
  },
  invariant: async () => (await redis.get('paid')) !== '2',
}

export const withoutTtl = {
  invariant,
  async job() {
    if (!(await redis.setnx('lock', 1))) throw new Error('busy')
    await atomically()
    await redis.del('lock')
  },
}

// A lease of five minutes, which no key shows.
export const rowLease = {
  locksim: {
    tables: `${locksim.tables}; CREATE TABLE lease (until timestamptz); INSERT INTO lease VALUES ('2000-01-01')`,
  },
  invariant,
  async job() {
    const take = `UPDATE lease SET until = now() + interval '5 min' WHERE until < now() RETURNING 1`
    if (!(await one(take))) throw new Error('busy')
    await inSteps()
    await pool.query(`UPDATE lease SET until = '2000-01-01'`)
  },
}

// Two jobs can both remove the lock of a dead one.
export const takeover = {
  invariant,
  async job() {
    if (!(await redis.setnx('lock', Date.now()))) {
      if (Date.now() - ((await redis.get('lock')) ?? Date.now()) < 300_000) throw new Error('busy')
      await redis.del('lock')
      if (!(await redis.setnx('lock', Date.now()))) throw new Error('busy')
    }
    await inSteps(20)
    await redis.del('lock')
  },
}

// Its timeout is far longer than its lease.
export const retriesAfterTimeout = {
  job: (n) =>
    withLock('log', () =>
      log(n, { signal: AbortSignal.timeout(30_000) }).catch((error) =>
        error.name === 'TimeoutError' ? log(n) : Promise.reject(error),
      ),
    ),
  async invariant() {
    const paths = await logged()
    assert.deepEqual(paths, [...new Set(paths)])
  },
}

// Six slots, each a key with a lease. A job that has crashed has only one entry in the log.
export const sixPermits = {
  async job(n) {
    const take = `for i = 1, 6 do if redis.call('set', i, 1, 'nx', 'px', 5000) then return i end end`
    const slot = await redis.eval(take, 0)
    if (slot === null) return
    await log(n)
    await sleep(20)
    await log(n)
  },
  async invariant() {
    const [paths, inside] = [await logged(), new Set()]
    for (const n of paths.filter((path) => paths.indexOf(path) !== paths.lastIndexOf(path))) {
      if (!inside.delete(n)) inside.add(n)
      assert.ok(inside.size <= 6, `${inside.size} at once`)
    }
  },
}

// A mail cannot be taken back.
export const mail = {
  job: () =>
    withLock('mail', async () => {
      if ((await balanceOf()) === 1000) await log('mail').then(atomically)
    }),
  invariant: async () => (await logged()).length <= 1,
}

// Its work takes a little longer than its lease, and a job that is refused gives up.
export const longWork = {
  invariant,
  async job() {
    if (!(await redis.set('lock', 1, 'PX', 5000, 'NX'))) throw new Error('busy')
    await inSteps(5200)
    await redis.del('lock')
  },
}

export const releasesOtherKey = {
  invariant,
  async job() {
    while (!(await redis.set('lock:a', 1, 'PX', 5000, 'NX'))) await sleep(500)
    await atomically()
    await redis.del('a')
  },
}

export const throttle = { ...releasesOtherKey, locksim: { ...locksim, staysAfterRelease: true } }

// The lock ends with its connection, and the write opens another one.
export const otherConnection = {
  invariant,
  async job() {
    const client = await pool.connect()
    try {
      await client.query('SELECT pg_advisory_lock(1)')
      const { rows } = await client.query('SELECT balance FROM account')
      await sleep(150)
      await pool.query('UPDATE account SET balance = $1', [rows[0].balance - 10])
    } finally {
      client.release(true)
    }
  },
  locksim: { ...locksim, sharesProcess: false },
}

// The newest copy wins, but its date is from after the read.
export const lateDate = {
  async job(n) {
    await redis.sadd('done', n)
    const size = await redis.scard('done')
    await redis.zadd('copies', Date.now(), String(size).padStart(2, '0'))
  },
  invariant: async (jobs) =>
    Number((await redis.zrange('copies', -1, -1))[0] ?? 0) >= count(jobs, 'ok'),
}

// After a lost reply, ioredis sends the DEL again, which removes the lock of the next job.
export const blindRelease = {
  invariant,
  async job() {
    if (!(await redis.set('lock', 1, 'PX', 30_000, 'NX'))) throw new Error('busy')
    await inSteps()
    await redis.del('lock')
  },
}
