import { describe, expect, it } from 'vitest'
import { algorithms, isLock } from '#algorithms'
import type { AnyLock } from '#algorithms'
import { parametersFor } from '../../plans/random/request.ts'
import { algorithmNamed, parametersOf } from './resolve.ts'
import { ttlOf } from './ttl-parameter.ts'

const withTtl = (name: string, ttlMs: number, ...settings: string[]) =>
  parametersFor(algorithmNamed(name), { ttlMs, settings })

const withDeclaration = (ttlParameter: unknown) =>
  ({ ...algorithmNamed('redis-set-px'), ttlParameter }) as AnyLock

const leaseWith = (lock: AnyLock, given = {}) => lock.leaseMs(parametersOf(lock, given) as never)

describe('--ttl', () => {
  it.each([
    ['shedlock', { lockAtMostForMs: 20_000 }],
    ['spring-redis-lock', { expireAfterMs: 20_000 }],
    ['kubernetes-lease', { leaseDurationMs: 20_000 }],
    ['etcd-mutex', { sessionTtlMs: 20_000 }],
    ['memcached-add', { exptimeSeconds: 20 }],
    ['redis-setnx-expire', { expireSeconds: 20 }],
  ])('sets the parameter that %s declares, in its unit', (name, parameters) => {
    expect(withTtl(name, 20_000)).toEqual(parameters)
  })

  it.each([
    ['redis-semaphore', { ttlMs: 20_000 }],
    ['redisson-lock', { leaseMs: 20_000 }],
    ['zk-sequential', { sessionTimeoutMs: 20_000 }],
  ])('sets only the parameter with a usual name in %s', (name, parameters) => {
    expect(withTtl(name, 20_000)).toEqual(parameters)
  })

  it('uses a unit that another parameter sets', () => {
    const parameters = withTtl('redis-setnx-getset-published', 20_000, 'unitMs=1000')
    expect(parameters).toEqual({ expire: 20, unitMs: 1_000 })
  })

  it('refuses a part of a second for a lock that counts seconds', () => {
    expect(() => withTtl('memcached-add', 1_500)).toThrow(
      '--ttl: found 1,500 ms, expected a multiple of 1,000 ms, the unit of exptimeSeconds in memcached-add',
    )
  })
})

describe('the TTL of a lock', () => {
  const leased = algorithms
    .filter(isLock)
    .filter((lock) => Object.keys(lock.needs).length > 0)
    .filter((lock) => lock.ttlParameter !== undefined || leaseWith(lock) !== Infinity)

  it.each(leased)('$name has one, and a higher value gives a longer lease', (lock) => {
    const { name = '', unitMs = 1 } = ttlOf(lock, {}) ?? {}
    const [short = 0, long = 0] = [20_000, 30_000].map((ms) =>
      leaseWith(lock, { [name]: ms / unitMs }),
    )
    expect(short).toBeGreaterThanOrEqual(20_000)
    expect(long - short).toBeGreaterThanOrEqual(10_000)
  })

  it('is that of the watchdog of Redisson, unless the caller sets a lease', () => {
    const lock = algorithmNamed('redisson-lock')
    expect(ttlOf(lock, {})).toMatchObject({ name: 'watchdogMs', ms: 30_000 })
    expect(ttlOf(lock, { leaseMs: 5_000 })).toMatchObject({ name: 'leaseMs', ms: 5_000 })
  })

  it('is found by its usual name if the lock declares none', () => {
    const lock = withDeclaration(undefined)
    expect(ttlOf(lock, {})).toEqual({ name: 'ttlMs', unitMs: 1, ms: 10_000 })
  })

  it.each([[{ name: 'ttl' }], [{ name: 'ttlMs', renewal: 'onUnknown' }], ['ttlMs'], [undefined]])(
    'is refused with the names of the parameters if it is declared as %j',
    (declared) => {
      const lock = withDeclaration(() => declared)
      expect(() => ttlOf(lock, {})).toThrow(
        /^ttlParameter\(\) of redis-set-px: found .*its parameters are: ttlMs, onUnknown$/,
      )
    },
  )
})
