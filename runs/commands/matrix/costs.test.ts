/** The measured costs of a lock agree with its steps: requests, round trips, and the wait after a crash. */

import { describe, expect, it } from 'vitest'
import { algorithmNamed } from '../../engine/plan/resolve.ts'
import { measureCosts } from './costs.ts'

const costs = (name: string) => measureCosts(algorithmNamed(name))

it('a scheduler is measured at its due times', () => {
  expect(costs('redbeat')).toMatchObject({
    releaseRequests: 0,
    takeOverMs: expect.closeTo(60_050, -2),
  })
  expect(costs('laravel-scheduler').takeOverMs).toBeGreaterThanOrEqual(86_400_000)
})

describe('the time to take over after the death of a holder', () => {
  it('is that of a lease, however its holder died, where only a lease frees the lock', () => {
    const { takeOverMs, takeOverSilentMs } = costs('redis-set-px')
    // The holder crashes after 1 of 10 s, and the next client retries every 100 to 200 ms.
    for (const ms of [takeOverMs, takeOverSilentMs]) {
      expect(ms).toBeGreaterThan(8_990)
      expect(ms).toBeLessThan(9_250)
    }
  })

  it('is short after a crash and endless after a loss of power, where a connection holds the lock', () => {
    const { takeOverMs, takeOverSilentMs } = costs('postgres-advisory')
    expect(takeOverMs).toBeLessThan(10)
    expect(takeOverSilentMs).toBeUndefined()
  })
})

it('counts the requests and round trips of a lock that is asked for by one client alone', () => {
  // One SET and one script, each to one server; Redlock sends each to five at once.
  expect(costs('redis-set-px')).toMatchObject({
    acquireRequests: 1,
    acquireRoundTrips: 1,
    releaseRequests: 1,
    releaseRoundTrips: 1,
  })
  expect(costs('redlock')).toMatchObject({
    acquireRequests: 5,
    acquireRoundTrips: 1,
    releaseRequests: 5,
    releaseRoundTrips: 1,
  })
})

it('measures how long an attempt lasts that returns without the lock', () => {
  // One request and its answer, at 1 ms each.
  expect(costs('redis-set-px').crowdWaitMs).toBe(2)
  expect(costs('no-lock').crowdWaitMs).toBe(0)
})
