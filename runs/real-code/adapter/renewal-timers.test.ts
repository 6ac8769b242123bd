/** Sound locks that renew with Node's timers: the simulated timers cause no violation that the real ones would not. */

import { describe, expect, it } from 'vitest'
import { realModule } from '../../../test/support/helpers/real-module.ts'
import { parsePlan } from '../../engine/plan/plan.ts'
import type { PlanInput } from '../../engine/plan/plan.ts'
import { run } from '../../engine/runner/runner.ts'
import '../../user-code/load/node-host.ts'
import { loadRealLock } from './load-real-lock.ts'

const START = `import { Redis } from 'ioredis'
const redis = new Redis('redis://redis')
const take = async (name) => (await redis.set(name, crypto.randomUUID(), 'PX', 1000, 'NX')) === 'OK'
`

/** The body of the loop and one interval together take longer than the lease. */
const LOOP = `${START}import { setInterval, setTimeout } from 'node:timers/promises'
const renew = async (name, signal) => {
  for await (const _ of setInterval(900, undefined, { signal })) {
    await redis.pexpire(name, 1000)
    await setTimeout(200)
  }
}
export const acquire = async (name) => {
  if (!(await take(name))) return undefined
  const controller = new AbortController()
  renew(name, controller.signal).catch(() => undefined)
  return { name, controller }
}
export const release = ({ name, controller }) => {
  controller.abort()
  return redis.del(name)
}`

const CHAIN = `${START}export const acquire = async (name) => {
  if (!(await take(name))) return undefined
  const timer = setTimeout(async () => {
    await redis.pexpire(name, 1000)
    timer.refresh()
  }, 500)
  return { name, timer }
}
export const release = ({ name, timer }) => {
  clearTimeout(timer)
  return redis.del(name)
}`

const verdictsOf = (source: string, plan: Partial<PlanInput>): Record<string, string> => {
  const file = realModule({ 'mine.sim.mjs': source })
  const { lock } = loadRealLock(file, file)
  const { verdicts } = run(parsePlan({ format: 'locksim-plan/1', algorithm: lock.name, ...plan }), {
    algorithm: lock,
  })
  return Object.fromEntries(verdicts.map(({ guarantee, verdict }) => [guarantee, verdict]))
}

describe('a lock that renews', () => {
  it('in a slow loop over setInterval of timers/promises keeps its lease', () => {
    expect(verdictsOf(LOOP, { clients: 2, workload: { workMs: 5_000 } })).toMatchObject({
      'exclusion/belief': 'held',
      'exclusion/effect': 'held',
    })
  })

  it('with refresh() stops, even if its last renewal ends after the release', () => {
    const verdicts = verdictsOf(CHAIN, {
      clients: 3,
      workload: { workMs: 600, startMs: [0, 100, 2_500] },
      // The key of client-2 must expire: client-1 must not keep it alive.
      faults: [
        {
          kind: 'message',
          from: 'redis',
          to: 'client-1',
          operation: 'pexpire',
          at: 0,
          action: 'delay',
          byMs: 400,
        },
        {
          kind: 'crash',
          node: 'client-2',
          at: { node: 'client-2', event: 'read-returned', afterMs: 20 },
        },
      ],
    })
    expect(verdicts['deadlock-freedom']).toBe('held')
  })
})
