/** Resolving a plan: every name in it is looked up before the run. */

import { describe, expect, it } from 'vitest'
import { algorithms, count, duration, flag, oneOf } from '#algorithms'
import type { AnyLock } from '#algorithms'
import { FACT_KINDS } from '#sim'
import { resolvePlan } from '../run/resolve-plan.ts'
import { didYouMean, InputError } from './errors.ts'
import { parsePlan } from './plan.ts'
import type { PlanInput } from './plan.ts'
import { groupsOf } from './lock-setup.ts'
import { algorithmNamed, expectedOf, parametersOf } from './resolve.ts'

const resolved = (
  input: Omit<PlanInput, 'format' | 'algorithm'> & { readonly algorithm?: string } = {},
) => resolvePlan(parsePlan({ format: 'locksim-plan/1', algorithm: 'redlock', ...input }))

const complaint = (act: () => unknown): string => {
  try {
    act()
  } catch (error) {
    if (error instanceof InputError) return error.message
    throw error
  }
  throw new Error('nobody complained')
}

const pause = { kind: 'pause', node: 'client-1', at: 0, forMs: 1 } as const

describe('a resolved plan', () => {
  it('names its clients and servers, and fills in the parameters', () => {
    const { clients, groups, parameters } = resolved({
      clients: 3,
      servers: 3,
      parameters: { ttlMs: 5_000 },
    })
    expect(clients).toEqual(['client-1', 'client-2', 'client-3'])
    expect(groups).toMatchObject([{ service: 'redis', nodes: ['redis-1', 'redis-2', 'redis-3'] }])
    expect(parameters).toMatchObject({ ttlMs: 5_000, clock: 'wall' })
  })

  it('gives a lone server no number', () => {
    expect(groupsOf(algorithmNamed('redis-set-px'), undefined)).toMatchObject([
      { service: 'redis', nodes: ['redis'] },
    ])
    expect(groupsOf(algorithmNamed('redis-set-px'), 2)[0]?.nodes).toEqual(['redis-1', 'redis-2'])
  })

  it.each([
    [{ algorithm: 'redlok' }, 'there is no lock "redlok" (did you mean redlock?)'],
    [
      { algorithm: 'zzzzzzzz' },
      'there is no lock "zzzzzzzz"; `locksim list algorithms` shows them all',
    ],
    [{ algorithm: '__proto__' }, 'there is no lock "__proto__"'],
    [
      { parameters: { tlMs: 5 } },
      'redlock has no parameter "tlMs" (did you mean ttlMs?); it has ttlMs, ',
    ],
    [{ parameters: { toString: 1 } }, 'redlock has no parameter "toString"'],
    [
      { parameters: { ttlMs: '5' } },
      'parameter ttlMs of redlock: found "5", expected a number of ms, 0 or more',
    ],
    [
      { parameters: { ttlMs: -5 } },
      'parameter ttlMs of redlock: found -5, expected a number of ms, 0 or more',
    ],
    [
      { parameters: { clock: 'sun' } },
      'parameter clock of redlock: found "sun", expected one of wall, monotonic',
    ],
    [
      { parameters: { tokenCounter: 1 } },
      'parameter tokenCounter of redlock: found 1, expected true or false',
    ],
    [
      { algorithm: 'no-lock', servers: 3 },
      '"servers": no-lock runs on a fixed number of servers; leave the field out',
    ],
    [
      { faults: [{ ...pause, node: 'client-3' }] },
      'faults.0: there is no node "client-3" (did you mean client-1?); this run has client-1, client-2, redis-1, ',
    ],
    [
      { faults: [pause, { ...pause, at: { node: 'redis-9', step: 1 } }] },
      'faults.1: there is no node "redis-9"',
    ],
    [
      { faults: [{ ...pause, at: { node: 'client-1', event: 'grnated' } }] },
      'faults.0.at.event: unknown kind of fact "grnated"; did you mean "granted"?',
    ],
    [{ clocks: { redis: {} } }, 'clocks: there is no node "redis" (did you mean redis-1?)'],
    [{ services: { redsi: {} } }, 'services.redsi: unknown service "redsi"; did you mean "redis"?'],
    [
      { services: { toString: {} } },
      'services.toString: unknown service "toString"; expected one of consul, ',
    ],
    [
      { services: { redis: { persistance: 'x' } } },
      'services.redis.persistance: unknown option "persistance"; did you mean "persistence"?',
    ],
    [
      { services: { redis: { persistence: 5 } } },
      'services.redis.persistence: found 5, expected one of none, everysec, always',
    ],
  ])('%j is refused', (input, words) => {
    expect(complaint(() => resolved(input as never))).toContain(words)
  })

  it('shows only some of very many nodes', () => {
    const said = complaint(() =>
      resolved({ clients: 5_000, faults: [{ ...pause, node: 'nobody' }] }),
    )
    expect(said.length).toBeLessThan(300)
  })

  it('may aim at every kind of fact', () => {
    for (const event of FACT_KINDS) {
      expect(() =>
        resolved({ faults: [{ ...pause, at: { node: 'client-1', event } }] }),
      ).not.toThrow()
    }
  })

  it.each(algorithms.map((algorithm) => [algorithm.name, algorithm] as const))(
    '%s has defaults that fit',
    (_name, algorithm) => {
      const defaults = Object.fromEntries(
        Object.entries(algorithm.parameters).map(([key, value]) => [key, value.default]),
      )
      expect(parametersOf(algorithm, defaults)).toEqual(parametersOf(algorithm, {}))
    },
  )
})

describe('a store that checks tokens', () => {
  const planOf = (algorithm: string, fencing: 'writes' | 'all' | 'compare', parameters = {}) =>
    parsePlan({ format: 'locksim-plan/1', algorithm, parameters, store: { fencing } })

  it.each([
    [
      'redlock',
      'writes',
      'store.fencing (--fencing) is "writes": redlock gives no fencing tokens, so the store would reject every write; these locks give tokens: ',
    ],
    ['curator-mutex', 'all', 'set its parameter token to true (--set token=true)'],
    [
      'redis-set-px',
      'all',
      'these locks give tokens: consul-session, etcd-mutex, hazelcast-fenced-lock, redisson-fenced, zk-read-write, zk-sequential',
    ],
    ['two-phase-commit', 'writes', 'two-phase-commit is a commit protocol, which has no store'],
    ['two-phase-commit', 'compare', 'two-phase-commit is a commit protocol, which has no store'],
  ] as const)('refuses %s with %s', (name, fencing, words) => {
    expect(complaint(() => resolvePlan(planOf(name, fencing)))).toContain(words)
  })

  it('says how a lock of one’s own gives a token', () => {
    const own = { ...(algorithmNamed('redis-set-px') as AnyLock), name: 'my-lock' }
    expect(complaint(() => resolvePlan(planOf('my-lock', 'writes'), own))).toContain(
      '`return { token }`',
    )
    const self = { ...own, fencing: () => 'writes' as const }
    const plan = parsePlan({ format: 'locksim-plan/1', algorithm: 'my-lock' })
    expect(complaint(() => resolvePlan(plan, self))).toContain('my-lock gives no fencing tokens')
  })

  it('takes a lock that gives them, and one that needs none', () => {
    expect(resolvePlan(planOf('redlock', 'writes', { tokenCounter: true })).fencing).toBe('writes')
    expect(resolvePlan(planOf('etcd-mutex', 'all')).fencing).toBe('all')
    expect(resolvePlan(planOf('redis-set-px', 'compare')).fencing).toBe('compare')
  })
})

describe('what is expected of a parameter', () => {
  it('is said in words', () => {
    const definitions = [duration(1, ''), count(1, ''), flag(true, ''), oneOf(['a', 'b'], 'a', '')]
    expect(definitions.map(expectedOf)).toEqual([
      'a number of ms, 0 or more',
      'an integer, 0 or more',
      'true or false',
      'one of a, b',
    ])
  })
})

describe('did you mean', () => {
  it('is the nearest name, if any is near', () => {
    expect(didYouMean('redlok', ['redis', 'redlock'])).toBe(' (did you mean redlock?)')
    expect(didYouMean('pasue', ['pause', 'crash'])).toBe(' (did you mean pause?)')
    expect(didYouMean('zookeeper', ['a', 'b'])).toBe('')
    expect(didYouMean('x', [])).toBe('')
  })
})
