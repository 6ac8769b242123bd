/** Which requests prolong the grant of another client: on Redis, in a database, and on a service of the user's own. */

import { describe, expect, it } from 'vitest'
import { defineAlgorithm, redisOwners } from '#algorithms'
import type { AnyAlgorithm } from '#algorithms'
import { sleep } from '#sim'
import type { FactEvent } from '#sim'
import { lockd, lockdLease } from '../../../../test/examples/lockd.ts'
import { sqlLease } from '../../../../test/examples/sql-lease.ts'
import { parsePlan } from '../../plan/plan.ts'
import { run } from '../../runner/runner.ts'

const TTL_MS = 5_000

/** Who renewed whose lock, while client-2 tries to get it from client-1. */
const renewalsOf = (algorithm: AnyAlgorithm, clientsPerProcess = 1): readonly string[] => {
  const workload = { startMs: [0, 100], workMs: 1_000, clientsPerProcess }
  const plan = parsePlan({ format: 'locksim-plan/1', algorithm: algorithm.name, workload })
  const renewals = new Set<string>()
  const fact = (event: FactEvent): void => {
    if (event.kind === 'service-prolonged') renewals.add(`${event.by.client} of ${event.client}`)
  }
  run(plan, { algorithm, fact })
  return [...renewals]
}

/** A client that is refused sets the TTL of the key, and waits. */
const onRedis = (refusedTtlMs: number) =>
  defineAlgorithm({
    name: 'sets-ttl',
    summary: 'a key whose TTL every attempt sets',
    sources: ['a test'],
    claims: [],
    needs: { redis: 1 },
    parameters: {},
    gives: () => ({ token: false, validity: false }),
    leaseMs: () => TTL_MS,
    *acquire(me) {
      const { primary } = me.services.redis
      const value = me.token()
      const stored = yield* primary.setIfAbsent(me.lock, value, TTL_MS)
      if (stored.ok && stored.value) return { value }
      yield* primary.pexpire(me.lock, refusedTtlMs)
      yield* sleep(TTL_MS)
      return undefined
    },
    *release(me, { value }) {
      yield* me.services.redis.primary.deleteIfEquals(me.lock, value)
      return 'ok'
    },
    holders: ({ redis }, lock) => redisOwners(redis, lock),
  })

describe('a request of another client', () => {
  it('prolongs a key of Redis if it gives it more time', () => {
    expect(renewalsOf(onRedis(TTL_MS))).toEqual(['client-2 of client-1'])
  })

  it('does not if it gives it less time', () => {
    expect(renewalsOf(onRedis(TTL_MS / 2))).toEqual([])
  })

  it('may renew for a client of the same process', () => {
    expect(renewalsOf(onRedis(TTL_MS), 2)).toEqual([])
  })

  it('prolongs a row if it sets a later expiry', () => {
    const lock: typeof sqlLease = {
      ...sqlLease,
      *acquire(me, parameters) {
        const grant = yield* sqlLease.acquire(me, parameters)
        const { sql } = me.services
        const connection = grant === undefined ? yield* me.session.take() : undefined
        if (connection === undefined) return grant
        yield* connection.renew('locks', me.lock, { expires_at: sql.now(TTL_MS) })
        me.session.give(connection)
        return grant
      },
    }
    expect(renewalsOf(lock)).toEqual(['client-2 of client-1'])
    expect(renewalsOf(sqlLease)).toEqual([])
  })

  it('prolongs a lease on a service that only says when leases end', () => {
    const service: typeof lockd = {
      ...lockd,
      step(state, input, nowMs, out) {
        lockd.step(state, input, nowMs, out)
        if (input.kind !== 'request') return
        for (const lease of state.leases.values()) lease.expiresAtMs = nowMs + lease.ttlMs
      },
    }
    const needs = { lockd: { service, servers: 1 } }
    expect(renewalsOf({ ...lockdLease, needs })).toEqual(['client-2 of client-1'])
    expect(renewalsOf(lockdLease)).toEqual([])
  })
})
