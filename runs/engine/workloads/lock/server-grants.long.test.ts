/** What a full trace says about each server: to which hold its own data grant the lock, and until when. */

import { describe, expect, it } from 'vitest'
import { algorithms, isLock } from '#algorithms'
import type { AnyLock } from '#algorithms'
import type { FactEvent, TraceEvent } from '#sim'
import { parsePlan } from '../../plan/plan.ts'
import type { Plan, PlanInput } from '../../plan/plan.ts'
import { algorithmNamed } from '../../plan/resolve.ts'
import { planScenario, scenarioNamed } from '../../../plans/scenarios/index.ts'
import type { Overrides } from '../../../plans/scenarios/index.ts'
import { run } from '../../runner/runner.ts'

type Granted = Extract<TraceEvent, { kind: 'server-granted' }>

const locks = algorithms.filter(isLock)

const traceOf = (plan: Plan, algorithm = algorithmNamed(plan.algorithm)) => {
  const events: TraceEvent[] = []
  const { hash } = run(plan, { algorithm, record: (event) => events.push(event) })
  const granted = events.filter((event): event is Granted => event.kind === 'server-granted')
  return { events, hash, granted }
}

const scene = (scenario: string, lock: AnyLock, overrides?: Overrides): Plan => {
  const plan = planScenario(scenarioNamed(scenario), lock, 42, overrides)
  if ('skip' in plan) throw new Error(plan.skip)
  return plan
}

const planOf = (input: Omit<PlanInput, 'format'>): Plan =>
  parsePlan({ format: 'locksim-plan/1', ...input })

/** The ends of the lease that the servers stated for the first hold. */
const endsOf = (input: Omit<PlanInput, 'format'>): readonly (number | undefined)[] =>
  traceOf(planOf({ clients: 1, rounds: 1, ...input })).granted.map(({ untilMs }) => untilMs)

describe('the grants of each server', () => {
  it.each(locks.map((lock) => [lock.name, lock] as const))(
    'come before the grant of the service, and leave the hash as it is: %s',
    (_name, lock) => {
      const plan = scene('calm', lock)
      const { events, hash } = traceOf(plan)
      const holds = new Set<string>()
      const missing: TraceEvent[] = []
      for (const event of events) {
        if (event.kind === 'server-granted') holds.add(event.hold)
        else if (event.kind === 'service-granted' && !holds.has(event.hold)) missing.push(event)
      }
      expect(missing).toEqual([])
      expect(holds.size > 0).toBe(events.some(({ kind }) => kind === 'service-granted'))
      expect(run(plan).hash).toBe(hash)
    },
  )

  it('end when the lease of a paused holder expires, on every service with leases', () => {
    const services = new Set<string>()
    for (const lock of locks) {
      const alone = lock.scales === undefined ? {} : { servers: 1 }
      const { events, granted } = traceOf(scene('gc-pause', lock, alone))
      const isExpired = (event: FactEvent | TraceEvent): boolean =>
        event.kind === 'service-revoked' && event.cause === 'expired'
      for (const event of events.filter(isExpired)) {
        const { hold, atMs } = event as Extract<TraceEvent, { kind: 'service-revoked' }>
        const last = granted.findLast((one) => one.hold === hold && one.atMs <= atMs)
        expect([lock.name, last?.untilMs]).toEqual([lock.name, atMs])
        services.add(Object.keys(lock.needs).join())
      }
    }
    expect([...services].sort()).toEqual(
      ['consul', 'etcd', 'hazelcast', 'memcached', 'redis', 'sql', 'zookeeper'].sort(),
    )
  })

  it('are the votes of a majority', () => {
    const { events, granted } = traceOf(planOf({ algorithm: 'redlock', clients: 1, rounds: 1 }))
    expect(granted.map(({ node }) => node).sort()).toEqual(
      [1, 2, 3, 4, 5].map((number) => `redis-${number}`),
    )
    expect(events.filter(({ kind }) => kind === 'server-revoked')).toHaveLength(5)
  })

  it('end with a crash of the server, and begin again with the data of its disk', () => {
    const { events } = traceOf(
      planOf({
        algorithm: 'redis-set-px',
        clients: 1,
        rounds: 1,
        workload: { workMs: 3_000 },
        services: { redis: { persistence: 'always' } },
        faults: [{ kind: 'crash', node: 'redis', at: 1_000, forMs: 500 }],
      }),
    )
    const kinds = ['server-granted', 'server-revoked']
    const seen = events.filter(({ kind }) => kinds.includes(kind))
    expect(seen.slice(1, 3)).toMatchObject([
      { kind: 'server-revoked', atMs: 1_000 },
      { kind: 'server-granted', atMs: 1_500, untilMs: (seen[0] as Granted).untilMs },
    ])
  })
})

describe('the end of a grant', () => {
  it.each([
    ['redisson-lock', { workload: { workMs: 25_000 } }],
    ['redlock', { workload: { workMs: 25_000 }, parameters: { extensionsMax: 3 }, servers: 1 }],
    ['zk-sequential', { workload: { workMs: 25_000 }, servers: 1 }],
  ] as const)('moves with each renewal: %s', (algorithm, input) => {
    const ends = endsOf({ algorithm, ...input }) as readonly number[]
    expect(ends.length).toBeGreaterThan(2)
    expect(ends).toEqual([...new Set(ends)].sort((one, other) => one - other))
  })

  it('moves when the clock of the server jumps', () => {
    const { granted } = traceOf(
      planOf({
        algorithm: 'redis-set-px',
        clients: 1,
        rounds: 1,
        workload: { workMs: 3_000 },
        faults: [{ kind: 'clock', node: 'redis', at: 1_000, jumpMs: 4_000 }],
      }),
    )
    const [before, ...after] = granted
    expect(after).toMatchObject([{ atMs: 1_000, untilMs: Number(before?.untilMs) - 4_000 }])
  })

  it('is known to the leader only, if it is a session that expires', () => {
    const { granted } = traceOf(planOf({ algorithm: 'consul-session', clients: 1, rounds: 1 }))
    const known = granted.filter(({ untilMs }) => untilMs !== undefined)
    expect(new Set(known.map(({ node }) => node))).toEqual(new Set(['consul-1']))
    expect(new Set(granted.map(({ node }) => node)).size).toBe(3)
  })

  it('is infinite for a key without TTL, and missing where clients measure it', () => {
    expect(endsOf({ algorithm: 'redis-setnx-getset' })).toEqual([Infinity])
    expect(endsOf({ algorithm: 'dynamodb-lease' })).toEqual([undefined])
  })
})

describe('a rule that needs the data of a certain server', () => {
  it('does not end a run that is recorded', () => {
    const redlock = algorithmNamed('redlock') as AnyLock
    const lock: AnyLock = {
      ...redlock,
      holders: (views, name, parameters) => {
        const servers = (views as Readonly<Record<string, readonly { readonly node: string }[]>>)[
          'redis'
        ]
        if (servers?.every(({ node }) => node !== 'redis-3')) throw new Error('no redis-3')
        return redlock.holders(views, name, parameters)
      },
    }
    const plan = planOf({ algorithm: 'redlock' })
    const { hash, granted } = traceOf(plan, lock)
    expect(new Set(granted.map(({ node }) => node))).toEqual(new Set(['redis-3']))
    expect(hash).toBe(run(plan).hash)
  })
})
