/** What Redisson repeats, and how often: commands without an answer, and acquisitions that no replica confirms. */

import { describe, expect, it } from 'vitest'
import { gapsOf, observedRun } from '../../../test/support/helpers/observed-run.ts'
import type { Faults, LockValues } from '../../../test/support/helpers/observed-run.ts'

const workload = { startMs: [0, 50], workMs: 1_000 }

describe.each([
  ['redisson-lock', 'reentrant-release'],
  ['redisson-fenced', 'reentrant-release'],
  ['redisson-fair', 'queued-release'],
])('an unlock of %s that is lost', (algorithm, script) => {
  const at = { node: 'client-1', event: 'releasing' } as const
  const faults: Faults = [{ kind: 'message', from: 'client-1', to: 'redis', at, action: 'lose' }]

  it('is not sent again, so the lock lasts until its lease expires', () => {
    const { sent, times } = observedRun({ algorithm, workload, faults })
    expect(sent('client-1', script)).toHaveLength(1)
    expect(times('client-2', 'granted')[0]).toBeGreaterThan(30_000)
  })

  it('is sent again before Redisson 3.37', () => {
    const parameters = { resendsUnlock: true }
    const { sent, times } = observedRun({ algorithm, parameters, workload, faults })
    expect(sent('client-1', script)).toHaveLength(2)
    expect(times('client-2', 'granted')[0]).toBeLessThan(3_000)
  })
})

it('sends a lost unlock of a MultiLock again only before Redisson 3.37', () => {
  const at = { node: 'client-1', event: 'releasing' } as const
  const faults: Faults = [{ kind: 'message', from: 'client-1', to: 'redis-1', at, action: 'lose' }]
  const unlocks = (parameters: LockValues) =>
    observedRun({ algorithm: 'redisson-multilock', parameters, workload, faults }).sent(
      'client-1',
      'reentrant-release',
    )
  expect(unlocks({})).toHaveLength(3)
  expect(unlocks({ resendsUnlock: true })).toHaveLength(4)
})

describe('a renewal without an answer', () => {
  /** The delays between the attempts of the first renewal, without the 3 s that each waits for its answer. */
  const delaysWith = (parameters: LockValues) => {
    const { sent } = observedRun({
      algorithm: 'redisson-lock',
      parameters,
      clients: 1,
      workload: { startMs: [0], workMs: 60_000 },
      faults: [{ kind: 'pause', node: 'redis', at: 5_000, forMs: 50_000 }],
    })
    const delays = gapsOf(sent('client-1', 'reentrant-renew')).map((ms) => ms - 3_000)
    return delays.slice(0, delays.indexOf(10_000))
  }

  it('is repeated four times: after 0.5 to 1 s, and then after 1 to 2 s', () => {
    const [first, ...later] = delaysWith({})
    expect(first).toSatisfy((ms) => ms >= 500 && ms <= 1_000)
    expect(later.map((ms) => ms >= 1_000 && ms <= 2_000)).toEqual([true, true, true])
  })

  it('is repeated three times, after 1.5 s, before Redisson 3.48', () => {
    expect(delaysWith({ retryAttempts: 3, retryDelay: 'constant' })).toEqual([1_500, 1_500, 1_500])
  })
})

describe('an acquisition that no replica confirms', () => {
  const withReplicaCutOff = (algorithm: string, forMs: number, parameters: LockValues = {}) =>
    observedRun({
      algorithm,
      parameters,
      servers: 2,
      workload: { startMs: [0, 25_000], workMs: 1_000, retryMs: 60_000 },
      faults: [{ kind: 'partition', groups: [['redis-1'], ['redis-2']], at: 0, forMs }],
    })

  describe.each([
    ['redisson-lock', 'reentrant-release'],
    ['redisson-fair', 'queued-release'],
  ])('of %s', (algorithm, release) => {
    it('is released and repeated within the same call', () => {
      const { times, sent } = withReplicaCutOff(algorithm, 3_000)
      const [grantedMs = NaN] = times('client-1', 'granted')
      expect(grantedMs).toBeLessThan(10_000)
      expect(sent('client-1', release)[0]).toBeLessThan(grantedMs)
    })

    it('leaves the watchdog of an outer hold running', () => {
      const at = { node: 'client-1', event: 'granted' } as const
      const { verdictOf } = observedRun({
        algorithm,
        servers: 2,
        workload: { startMs: [0, 50], workMs: 100_000, nested: true },
        horizonMs: 400_000,
        faults: [{ kind: 'partition', groups: [['redis-1'], ['redis-2']], at, forMs: 60_000 }],
      })
      expect(verdictOf('exclusion/belief')).toBe('held')
    })

    it('fails after five attempts, and leaves the lock free', () => {
      const { times, sent } = withReplicaCutOff(algorithm, 20_000)
      expect(sent('client-1', release).filter((ms) => ms < 25_000)).toHaveLength(5)
      expect(times('client-2', 'granted')[0]).toBeLessThan(26_000)
    })
  })

  it('of redisson-fenced fails at once, and leaves the lock taken for its lease', () => {
    const { times, sent } = withReplicaCutOff('redisson-fenced', 3_000)
    expect(sent('client-1', 'reentrant-acquire-and-count')[1]).toBeGreaterThan(30_000)
    expect(times('client-2', 'granted')[0]).toBeGreaterThan(30_000)
  })

  it('of redisson-fenced succeeds if the check is switched off', () => {
    const { times } = withReplicaCutOff('redisson-fenced', 3_000, { syncedReplicas: 'off' })
    expect(times('client-1', 'granted')[0]).toBeLessThan(100)
  })
})
