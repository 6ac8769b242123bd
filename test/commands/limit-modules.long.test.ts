/** `limit` for the modules of users. */

import { afterAll, describe, expect, it } from 'vitest'
import { locksim } from '../support/helpers/on-a-page.ts'
import { makeFolder, moduleOf } from '../support/helpers/planted.ts'
import { keyLock, realModule } from '../support/helpers/real-module.ts'
import { useRealThreads } from '../support/runner/warm-thread.ts'
import { hurryWatch } from '../support/runner/shortcuts/shortcuts.ts'

describe('limit for a module', () => {
  const limit = async (...words: string[]) => {
    const { code, out, err } = await locksim(['limit', ...words])
    return { code, text: `${out}${err}`.replaceAll(/\n +/g, ' ') }
  }
  const folder = makeFolder()
  afterAll(folder.clear)

  it('calculates the TTL of real code, which holds once the code has it', async () => {
    const asked = ['--work', '5s', '--pause', '20s', '--trust']
    const withTtl = (ms: string) => realModule({ 'my.sim.ts': keyLock().replace('10_000', ms) })
    const before = await limit(withTtl('10_000'), ...asked)
    expect(before.text).toMatch(/^\? for pauses of 20 s: a TTL of 26 s \(calculated, not run\)\n/)
    expect(before.code).toBe(4)
    const after = await limit(withTtl('26_000'), ...asked)
    expect(after.text).toMatch(/^✓ for pauses of 20 s: the TTL of my is long enough\n/)
    expect(after.code).toBe(0)
    expect((await limit(withTtl('25_000'), ...asked)).code).toBe(4)
  })

  it('names the renewal interval that a calculated TTL relies on', async () => {
    expect(
      (await limit('test/packages/redis-semaphore-mutex.sim.ts', '--pause', '20s')).text,
    ).toContain('a TTL of 29 s, if it still renews every 8 s (calculated, not run)')
  })

  it('measures the lease of real code that keeps it in the value of its key', async () => {
    const source = `import { Redis } from 'ioredis'
      const redis = new Redis('redis://redis')
      export const acquire = async (name) => {
        const until = Date.now() + 10_000
        if (await redis.setnx(name, until)) return name
        const old = await redis.get(name)
        return Number(old) < Date.now() && (await redis.getset(name, until)) === old && name
      }
      export const release = (name) => redis.del(name)\n`
    const answerFor = async (more: string) =>
      (await limit(realModule({ 'my.sim.ts': source + more }), '--pause', '20s')).text
    expect(await answerFor('')).toContain('a TTL of 21 s')
    expect(await answerFor('export const locksim = { leaseMs: 10_000 }')).toContain('a TTL of 21 s')
  })

  const withWork = (body: string) =>
    realModule({
      'my.sim.ts': keyLock(`export const work = async () => { ${body} }
export const services = { payments: () => ({ status: 200, body: {} }) }`),
    })

  it('runs the work of real code, and refuses --work for it', async () => {
    const path = withWork(`await fetch('http://payments/invoice')
      await new Promise((done) => setTimeout(done, 3_000))
      await fetch('http://payments/charge', { method: 'POST' })`)
    expect((await limit(path)).text).toMatch(
      /^✗ a pause of (6,99\d|7,00\d) ms breaks my \(lease 10 s, 3,00\d ms of work\)/,
    )
    expect(await limit(path, '--work', '5s')).toEqual({
      code: 2,
      text: expect.stringContaining('--work has no effect, because my does its own work'),
    })
  })

  it('exits with 4 if the work of real code makes no request', async () => {
    const { code, text } = await limit(
      withWork('await new Promise((done) => setTimeout(done, 100))'),
    )
    expect(text).toMatch(/^\? my is untested: .*\n\? work makes no request/s)
    expect(code).toBe(4)
  })

  it.each([
    [
      'throws',
      { release: `if (me.name === 'client-2') throw new Error('boom')` },
      /threw Error: boom \(planted\.mjs:\d+\)\nthis run: npx locksim run /,
    ],
    [
      'hangs',
      { release: `while (me.name === 'client-2');` },
      /its code did not end one of its steps within 10 s/,
    ],
    ['cannot be loaded', { top: `throw new Error('boom')` }, /boom/],
  ])('reports a lock that %s', async (_what, plant, message) => {
    hurryWatch()
    useRealThreads()
    const { code, text } = await limit(folder.write('planted', moduleOf('planted', plant)))
    expect(text).toMatch(message)
    expect(code).toBe(2)
  })
})
