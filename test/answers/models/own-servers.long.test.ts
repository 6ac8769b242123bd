/** The servers of a model get every fault that they can have, whichever optional fields it leaves out. */

import { describe, expect, it } from 'vitest'
import { defineAlgorithm, redisOwners } from '#algorithms'
import type { AnyAlgorithm, AnyLock } from '#algorithms'
import { defineService, ok } from '#sim'
import type { Origin } from '#sim'
import { changedLock } from '../../../runs/engine/plan/changed-lock.ts'
import { parsePlan } from '../../../runs/engine/plan/plan.ts'
import { algorithmNamed } from '../../../runs/engine/plan/resolve.ts'
import { run, Runner } from '../../../runs/engine/runner/runner.ts'
import { examine } from '../../../runs/explain/examine/examine.ts'
import { profileChanges } from '../../../runs/plans/systematic/profile.ts'
import { lockNamed } from '../answer-of.ts'

const examined = (lock: AnyAlgorithm) => examine(new Runner(lock), { effort: 0 })
const limitsOf = (lock: AnyAlgorithm) => examined(lock).limits.map(({ ending }) => ending)

const withoutScales = (name: string, more: Partial<AnyLock> = {}) =>
  changedLock(
    algorithmNamed(name) as AnyLock,
    { name: 'copy', scales: undefined, ...more } as never,
  )

describe('a model without `scales`', () => {
  it.each(['redis-set-px', 'db-insert'])('meets a failover, as %s does', (name) => {
    expect(limitsOf(withoutScales(name))).toContain('failover')
  })

  it('gets the advice to name its service if either of two could have the lock', () => {
    const lock = withoutScales('redis-set-px', { needs: { redis: 1, sql: 1 } })
    expect(examined(lock).untestedRules).toMatchObject([
      { name: 'failover', why: /scales: 'redis'/ },
    ])
  })

  it('meets a failover on the replicas that it has declared', () => {
    const lock = withoutScales('redis-set-px', {
      needs: { redis: 3 },
      services: () => ({ redis: { replication: 'asynchronous' } }),
      holders: ({ redis }, name) => redisOwners(redis as never, name),
    })
    expect(limitsOf(lock)).toContain('failover')
  })
})

describe('a new version is worse', () => {
  const changesBetween = async (before: string, after: string) => {
    const [was, is] = await Promise.all([before, after].map(lockNamed))
    return profileChanges(...([was, is].map((lock) => lock && examined(lock).profile) as []))
  }

  it('if it no longer reports a loss', async () => {
    expect(
      await changesBetween('consul-leader.mjs#stepsDown', 'consul-leader.mjs#silent'),
    ).toMatchObject([
      { weight: 'worse', text: 'it no longer tells a holder that it has lost the lock' },
    ])
  })

  it('if its servers no longer keep a second client out after a restart', async () => {
    expect(await changesBetween('paxos-lease.mjs#waits', 'paxos-lease.mjs#noWait')).toMatchObject([
      { weight: 'worse', text: 'a second client now gets the lock when its servers restart' },
    ])
  })
})

/** A lock whose first server sends two messages to the second one, 1 ms apart, and states this cause. */
const relayed = (cause = 'request') => {
  const relay = defineService({
    name: 'relay',
    summary: 'a test',
    sources: [],
    nodeName: 'relay',
    clock: 'monotonic',
    options: {},
    create: () => ({ holder: undefined as Origin | undefined }),
    step(state, input, _nowMs, out) {
      if (input.kind !== 'request') return
      state.holder = input.body === 'take' ? input.origin : undefined
      out.changed(cause as never, input.origin)
      out.peer(1, input.body)
      out.reply(input, ok(true))
    },
    wakeAtMs: () => Infinity,
    client: ([port]) => port,
    view: (state) => state,
  })
  return defineAlgorithm({
    name: 'relayed',
    summary: 'a test',
    sources: [],
    claims: [],
    needs: { relay: { service: relay, servers: 2 } },
    parameters: {},
    gives: () => ({ token: false, validity: false }),
    leaseMs: () => Infinity,
    *acquire(me) {
      return (yield* me.services.relay.call('take')).ok ? {} : undefined
    },
    *release(me) {
      return (yield* me.services.relay.call('free')).ok ? 'ok' : 'unknown'
    },
    holders: ({ relay: [first] }) => [first?.data.holder ?? []].flat(),
  }) as unknown as AnyLock
}

describe('a fault on a message between two servers', () => {
  const arrivalsWith = (action: string, fields = {}) => {
    const fault = { kind: 'message', from: 'relay-1', to: 'relay-2', at: 0, action, byMs: 500 }
    const plan = parsePlan({
      format: 'locksim-plan/1',
      algorithm: 'relayed',
      clients: 1,
      rounds: 2,
      workload: { thinkMs: 1_000 },
      faults: [fault],
      ...fields,
    })
    const { events } = new Runner(relayed()).run(plan, 'trace')
    return events.flatMap((one) =>
      one.kind === 'peer-arrived' && one.atMs < 1_000 ? [one.body] : [],
    )
  }

  it.each([
    ['delay', ['take', 'free']],
    ['reorder', ['free', 'take']],
    ['duplicate', ['take', 'free', 'take']],
    ['lose', ['free']],
  ])('does what its action says: %s', (action, arrivals) => {
    expect(arrivalsWith(action)).toEqual(arrivals)
  })

  it.each([
    ['delay', ['free', 'take']],
    ['duplicate', ['take', 'free']],
  ])('keeps its effect in a plan that 0.4.0 has saved: %s', (action, arrivals) => {
    expect(arrivalsWith(action, { locksim: '0.4.0' })).toEqual(arrivals)
  })
})

it('an unknown cause of a change is refused with a list of the known ones', () => {
  const plan = parsePlan({ format: 'locksim-plan/1', algorithm: 'relayed' })
  expect(() => run(plan, { algorithm: relayed('released') })).toThrow(
    `out.changed got the cause "released"; expected one of 'request', 'expired', 'session-ended', 'lost'`,
  )
})
