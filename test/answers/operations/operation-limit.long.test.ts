import { readFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import * as v from 'valibot'
import { describe, expect, it } from 'vitest'
import { limitJsonSchema } from '../../../runs/output/json/limit-json.ts'
import { locksim } from '../../support/helpers/on-a-page.ts'
import { realModule } from '../../support/helpers/real-module.ts'

const app = (name: string): string =>
  `./test/answers/operations/apps/${name.replace('#', '.sim.mjs#')}`

const limit = async (reference: string, ...flags: string[]) =>
  v.parse(
    limitJsonSchema,
    JSON.parse((await locksim(['limit', reference, '--json', ...flags])).out),
  )

/** Two counters under one lease of 5 s. The second one is written after 2 s of work. */
const slowJob = (check: string): string =>
  realModule({
    'slow.mjs': `import { setTimeout as sleep } from 'node:timers/promises'
import { count, redis, withLock } from './lib.mjs'
const add = async (key, workMs) => {
  const value = Number(await redis.get(key))
  await sleep(workMs)
  await redis.set(key, value + 1)
}
export const job = () => withLock('counters', () => add('a', 0).then(() => add('b', 2000)))
export const invariant = async (jobs) => (await redis.mget('a', 'b')).every((value) => ${check})`,
    'lib.mjs': readFileSync(app('lib.mjs'), 'utf8'),
  })

describe('limit of an operation', () => {
  it('names both pauses that a half-repaired job needs, and gives a command and a page for that run', async () => {
    const page = join(dirname(realModule({ empty: '' })), 'limit.html')
    const { code, out } = await locksim(['limit', app('balance#half'), '--html', page])
    const text = out.replaceAll(/\n +/g, ' ')
    expect(text).toMatch(/^✗ a pause of (4,99|5,00)\d ms makes the invariant of balance fail/)
    expect(text).toMatch(/when: +right before job 1 sends to database: (SELECT|UPDATE)/)
    expect(text).toMatch(/and: +it needs a second pause.* job 2 sends to database: UPDATE account/)
    expect(code).toBe(1)
    expect(readFileSync(page, 'utf8')).toMatch(/^<!doctype html>/)
    expect((await locksim(['run', '--plan', /--plan '(.*)'/.exec(out)?.[1] ?? ''])).code).toBe(1)
  })

  it('finds a later request at which a shorter pause is enough, and says that a still shorter one does no harm', async () => {
    const { result, exitCode } = await limit(slowJob("value >= count(jobs, 'ok')"), '--pause', '2s')
    expect(result.shortestMs).toBeCloseTo(3_000, -2)
    expect([result.verdict, exitCode]).toEqual(['held', 0])
  })

  it('fails for a race, however short the pause that is asked for', async () => {
    const { answer, exitCode } = await limit(app('signup#faulty'), '--pause', '1ms')
    expect(answer).toContain('fails without a pause')
    expect(exitCode).toBe(1)
  })

  it('tries the pause that is asked for on a repair, even beyond those of the sweep', async () => {
    const { result, exitCode } = await limit(app('balance#repaired'), '--pause', '2h')
    expect(result).toMatchObject({ verdict: 'held', longestMs: 7_200_000, shortestMs: null })
    expect(exitCode).toBe(0)
  })

  it('finds a lease that no key shows, with enough clients to overfill a semaphore', async () => {
    const { result, exitCode } = await limit(app('semaphore#half'), '--of', 'suspend')
    expect(result.shortestMs).toBeCloseTo(5_000, -2)
    expect(result).toMatchObject({ leaseMs: null, plan: { faults: [{ kind: 'suspend' }] } })
    expect(exitCode).toBe(1)
  })

  it('warns of an invariant that is too weak', async () => {
    const { warnings } = await limit(slowJob('value >= 0'))
    expect(warnings.join()).toContain('may be too weak')
  })

  it('refuses an option that only locks have', async () => {
    const { code, err } = await locksim(`limit ${app('balance#faulty')} --work 1s`)
    expect(err).toContain('--work does not apply to the operation balance: its job does the work')
    expect(code).toBe(2)
  })
})
