/** Locks whose lease lasts for hours, by intent or because EX got milliseconds. */

import { join } from 'node:path'
import { describe, expect, it } from 'vitest'
import { loadRealLock } from '../../runs/real-code/adapter/load-real-lock.ts'
import { commandIn } from '../support/helpers/command-in.ts'

const project = ({ ttl = "'EX', 30_000", tries = Infinity, everyMs = 100, renews = false }) =>
  commandIn({
    'slow.sim.mjs': `import Redis from 'ioredis'
const redis = new Redis()
const ifOwn = (command) => \`if redis.call('get', KEYS[1]) == ARGV[1] then return redis.call(\${command}) end\`
export const acquire = async (name) => {
  const owner = crypto.randomUUID()
  const renew = () => redis.eval(ifOwn("'expire', KEYS[1], 30000"), 1, name, owner).catch(() => {})
  for (let tries = 0; tries < ${tries}; tries++) {
    if (await redis.set(name, owner, ${ttl}, 'NX'))
      return { name, owner, timer: ${renews} && setInterval(renew, 10_000) }
    await new Promise((resolve) => setTimeout(resolve, ${everyMs}))
  }
  return false
}
export const release = ({ name, owner, timer }) => {
  clearInterval(timer)
  return redis.eval(ifOwn("'del', KEYS[1]"), 1, name, owner)
}`,
  })

describe('a lease of hours', () => {
  it.each([
    ['milliseconds for EX, and a few retries', { tries: 5 }, 30_000, false],
    ['the same with a renewal', { tries: 5, renews: true }, 30_000, true],
    ['an hour, and endless retries', { ttl: "'EX', 3_600" }, undefined, true],
    ['an hour, and slow retries', { ttl: "'EX', 3_600", everyMs: 5_000 }, undefined, false],
    ['five days', { ttl: "'EX', 432_000", tries: 1 }, undefined, false],
  ])('is doubted, or too long for runs: %s', (_, options, likelyMs, outlastsRuns) => {
    const { realCode } = loadRealLock('slow', join(project(options).folder, 'slow.sim.mjs')).lock
    expect(realCode?.observed.likelyLeaseMs).toBe(likelyMs)
    expect(realCode?.observed.whyOutlastsRuns !== undefined).toBe(outlastsRuns)
  })

  it('gets a short campaign that names it first, and is not green, if clients poll for ever', async () => {
    const { code, out, text } = await project({}).locksim(
      'fuzz ./slow.sim.mjs --faults message --accept late',
    )
    expect(code).toBe(4)
    expect(out.slice(out.indexOf('? no violation')).split('\n').slice(0, 9).join(' ')).toMatch(
      /lease +30,000 s.* wrong unit\? /,
    )
    expect(text).toContain('if you meant 30 s, write EX 30 or PX 30000')
    expect(text).toContain('and 10 random runs')
  })
})
