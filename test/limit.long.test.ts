/** The limits in docs/pauses.md, and `limit` for the modules of users. */

import { spawnSync } from 'node:child_process'
import { readFileSync } from 'node:fs'
import { afterAll, describe, expect, it } from 'vitest'
import { randomChoice } from '#sim'
import { parsePlan } from '../runs/plan/plan.ts'
import type { Plan } from '../runs/plan/plan.ts'
import { locksim } from './helpers/on-a-page.ts'
import { breaksAt, pausedStep, stepsIn } from './helpers/pause-grid.ts'
import { BUILT, makeFolder, moduleOf } from './helpers/planted.ts'
import { keyLock, realModule } from './helpers/real-module.ts'

const [, table = ''] = readFileSync('docs/pauses.md', 'utf8').split('<!-- limits -->')
const ROWS = [...table.matchAll(/^\| `([^`…]+)` \| ([^|]+) \|/gm)].map(
  ([, line = '', cell = '']) => [line, cell],
)

const SHORTER_PAUSES = 1_000

/** The random shorter pauses that break the lock. Half of their values are near those of the result, where it is most likely. */
const refuting = (plan: Plan, belowMs: number, longestWorkMs: number) => {
  const stream = randomChoice(1).stream('refuting')
  const either = (one: number, other: number): number => (stream.pick(2) === 0 ? one : other)
  const steps = stepsIn(plan)
  const [firstMs = 0, secondMs = 0] = plan.workload.startMs
  const points = Array.from({ length: SHORTER_PAUSES }, () => {
    const beginMs = either(firstMs, stream.pick(4_000))
    const laterMs = either(stream.pick(belowMs + 10_000), secondMs - firstMs - 5 + stream.pick(10))
    const { workMs, careful } = plan.workload
    return {
      step: either(1 + stream.pick(steps), pausedStep(plan) ?? 1 + stream.pick(steps)),
      forMs: belowMs - 1 - stream.pick(either(3, belowMs - 1)),
      startMs: [beginMs, Math.max(0, beginMs + laterMs)],
      workMs: careful ? either(workMs - 5 + stream.pick(10), stream.pick(longestWorkMs)) : workMs,
    }
  })
  return points.filter((point) => breaksAt(plan, point))
}

describe('the table of limits', () => {
  it('is found in the page', () => expect(ROWS.length).toBeGreaterThan(15))

  it.each(ROWS)('limit %s gives %s, and no random shorter pause breaks it', async (line, cell) => {
    const { algorithm, answer, result } = JSON.parse((await locksim(`limit ${line} --json`)).out)
    expect(answer).toContain(
      cell.startsWith('none')
        ? `${cell.replace('none', 'no pause')} `
        : `a pause of ${cell} breaks`,
    )
    const calm = { format: 'locksim-plan/1', algorithm, workload: { startMs: [0, 5] } }
    const belowMs = result.shortestMs ?? result.longestMs + 1
    expect(refuting(parsePlan(result.plan ?? calm), belowMs, result.workMs)).toEqual([])
  })

  it('would be refuted by these random pauses if it were 1 ms too high', async () => {
    const { result } = JSON.parse((await locksim('limit redis-set-px --json')).out)
    expect(refuting(parsePlan(result.plan), result.shortestMs + 1, result.workMs)).not.toEqual([])
  })
})

describe.runIf(BUILT)('limit for a module', () => {
  const limit = (...words: string[]) => {
    const { status, stdout, stderr } = spawnSync(
      process.execPath,
      ['bin/locksim.js', 'limit', ...words],
      { encoding: 'utf8', env: { ...process.env, NO_COLOR: '1', LC_ALL: 'C.UTF-8' } },
    )
    return { code: status, text: `${stdout}${stderr}`.replaceAll(/\n +/g, ' ') }
  }
  const folder = makeFolder()
  afterAll(folder.clear)

  it('calculates the TTL of real code, which holds once the code has it', () => {
    const asked = ['--work', '5s', '--pause', '20s', '--trust']
    const withTtl = (ms: string) => realModule({ 'my.sim.ts': keyLock().replace('10_000', ms) })
    const before = limit(withTtl('10_000'), ...asked)
    expect(before.text).toMatch(/^\? for pauses of 20 s: a TTL of 26 s \(calculated, not run\)\n/)
    expect(before.code).toBe(4)
    const after = limit(withTtl('26_000'), ...asked)
    expect(after.text).toMatch(/^✓ for pauses of 20 s: the TTL of my is long enough\n/)
    expect(after.code).toBe(0)
    expect(limit(withTtl('25_000'), ...asked).code).toBe(4)
  })

  it('names the renewal interval that a calculated TTL relies on', () => {
    expect(limit('test/packages/redis-semaphore-mutex.sim.ts', '--pause', '20s').text).toContain(
      'a TTL of 29 s, if it still renews every 8 s (calculated, not run)',
    )
  })

  it('asks for the lease of real code that keeps it in the value of its key', () => {
    const source = `import { Redis } from 'ioredis'
      const redis = new Redis('redis://redis')
      export const acquire = async (name) => {
        const until = Date.now() + 10_000
        if (await redis.setnx(name, until)) return name
        const old = await redis.get(name)
        return Number(old) < Date.now() && (await redis.getset(name, until)) === old && name
      }
      export const release = (name) => redis.del(name)\n`
    const answerFor = (more: string) =>
      limit(realModule({ 'my.sim.ts': source + more }), '--pause', '20s').text
    expect(answerFor('')).toMatch(
      /^\? .*no TTL of my was tested, because its key has none.*leaseMs/,
    )
    expect(answerFor('export const locksim = { leaseMs: 10_000 }')).toContain('a TTL of 21 s')
  })

  const withWork = (body: string) =>
    realModule({
      'my.sim.ts': keyLock(`export const work = async () => { ${body} }
export const services = { payments: () => ({ status: 200, body: {} }) }`),
    })

  it('runs the work of real code, and refuses --work for it', () => {
    const path = withWork(`await fetch('http://payments/invoice')
      await new Promise((done) => setTimeout(done, 3_000))
      await fetch('http://payments/charge', { method: 'POST' })`)
    expect(limit(path).text).toMatch(
      /^✗ a pause of (6,99\d|7,00\d) ms breaks my \(lease 10 s, 3,00\d ms of work\)/,
    )
    expect(limit(path, '--work', '5s')).toEqual({
      code: 2,
      text: expect.stringContaining('--work has no effect, because my does its own work'),
    })
  })

  it('exits with 4 if the work of real code makes no request', () => {
    const { code, text } = limit(withWork('await new Promise((done) => setTimeout(done, 100))'))
    expect(text).toMatch(/^\? my is untested: .*\n\? work makes no request/s)
    expect(code).toBe(4)
  })

  it.each([
    [
      'throws',
      { release: `if (me.name === 'client-2') throw new Error('boom')` },
      /threw Error: boom\nthis run: npx locksim run /,
    ],
    [
      'hangs',
      { release: `while (me.name === 'client-2');` },
      /its code did not end one of its steps within 10 s/,
    ],
    ['cannot be loaded', { top: `throw new Error('boom')` }, /boom/],
  ])('reports a lock that %s', (_what, plant, message) => {
    const { code, text } = limit(folder.write('planted', moduleOf('planted', plant)))
    expect(text).toMatch(message)
    expect(code).toBe(2)
  })
})
