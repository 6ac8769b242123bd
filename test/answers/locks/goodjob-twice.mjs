/** GoodJob: the planner may evaluate pg_try_advisory_lock twice for one row; one unlock then leaves the lock on a connection of the pool (bensheldon/good_job PR#1735). */

import { defineAlgorithm, count, sqlAdvisoryOwners } from 'locksim'

const job = (name, isRepaired) =>
  defineAlgorithm({
    name,
    summary: `an advisory lock that the query may take twice, released ${isRepaired ? 'as often as it was taken' : 'once'}`,
    sources: ['bensheldon/good_job PR#1735'],
    claims: [],
    needs: { sql: 1 },
    parameters: {
      twiceOneIn: count(
        10,
        'how many queries evaluate the function once for each that does so twice',
      ),
    },
    gives: () => ({ token: false, validity: false }),
    leaseMs: () => Infinity,

    *open(me) {
      return me.services.sql.pool(2)
    },

    *acquire(me, { twiceOneIn }) {
      const { session: pool } = me
      const connection = yield* pool.take()
      if (connection === undefined) return undefined
      let times = 0
      let taken = yield* connection.tryAdvisoryLock(me.lock)
      if (taken.ok && taken.value) {
        times = 1
        if (me.jitterMs(twiceOneIn - 1) === 0) {
          taken = yield* connection.tryAdvisoryLock(me.lock)
          times = 2
        }
      }
      if (!taken.ok) {
        yield* pool.discard(connection)
        return undefined
      }
      if (taken.value) return { connection, times }
      pool.give(connection)
      return undefined
    },

    *release(me, { connection, times }) {
      const { session: pool } = me
      let freed
      for (let left = isRepaired ? times : 1; left > 0; left--) {
        freed = yield* connection.advisoryUnlock(me.lock)
        if (freed.ok) continue
        yield* pool.discard(connection)
        return 'unknown'
      }
      pool.give(connection)
      return freed.value ? 'ok' : 'not-held'
    },

    holders: ({ sql }, lock) => sqlAdvisoryOwners(sql, lock),
  })

export const published = job('goodjob-twice', false)
export const repaired = job('goodjob-twice-repaired', true)
