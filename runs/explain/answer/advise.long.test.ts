import { describe, expect, it } from 'vitest'
import { commandIn } from '../../../test/support/helpers/command-in.ts'
import { diagnose } from '../diagnosis/diagnose.ts'
import { examine } from '../examine/examine.ts'
import { algorithmNamed } from '../../engine/plan/resolve.ts'
import { Runner } from '../../engine/runner/runner.ts'
import { advise } from './advise.ts'

/** The repair for the first systematic run that shows a defect. */
const repairFor = (lock: string, defect: string) => {
  const algorithm = algorithmNamed(lock)
  const failure = examine(new Runner(algorithm), {}).defects.find(({ ending }) => ending === defect)
  const target = failure && { runner: new Runner(algorithm), guarantee: failure.guarantee }
  const found = target && diagnose(target, failure.plan)
  if (target === undefined || found === undefined) throw new Error(`${lock} lacks ${defect}`)
  return advise(target, found.plan, found.ending).repair
}

describe('a setting of a lock', () => {
  it('is advised beside the repair that the run shows', () => {
    expect(repairFor('redis-setnx-expire', 'never-expires')).toMatchObject({
      text: expect.stringContaining('by the same request that takes it; or change atomic'),
      options: '--set atomic=true',
    })
  })

  it('is advised against a late write if it moves the work into the transaction of the lock', async () => {
    const { text } = await commandIn({}).locksim(['run', 'db-for-update', '--seed', '7'])
    expect(text.replaceAll(/\s+/g, ' ')).toContain('--set worksInTransaction=true (it fixed')
  })

  it('is not advised if a systematic run still shows the defect with it', () => {
    expect(repairFor('redis-setnx-getset-published', 'not-released').options).toBeUndefined()
  })
})

describe('the advice for a lease that ends although the lock renews', () => {
  const lockThatRenews = (everyMs: number, condition: string) => `import { Redis } from 'ioredis'
const redis = new Redis()
export const acquire = async () =>
  (await redis.set('lock', crypto.randomUUID(), 'EX', 6, 'NX')) &&
  setInterval(() => redis.expire('lock', 6, '${condition}'), ${everyMs})
export const release = (timer) => (clearInterval(timer), redis.del('lock'))`

  it.each([
    ['a renewal must move the expiry', 1_500, 'LT'],
    ['renew before the lease ends', 6_000, 'GT'],
  ])('is "%s" for a renewal every %i ms with %s', async (advice, everyMs, condition) => {
    const project = commandIn({ 'a.sim.mjs': lockThatRenews(everyMs, condition) })
    expect((await project.locksim(['fuzz', './a.sim.mjs', '--until', 'defect'])).text).toContain(
      advice,
    )
  })
})
