/** The command line with real code: each command reports a faulty module in the same single message. */

import { mkdtempSync, rmSync, symlinkSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join, relative } from 'node:path'
import { afterAll, describe, expect, it } from 'vitest'
import { unwrapped } from '../../answers/answer-of.ts'
import { asProject } from '../../support/helpers/as-project.ts'
import { locksim } from '../../support/helpers/on-a-page.ts'
import type { Printed } from '../../support/helpers/on-a-page.ts'
import { useRealThreads } from '../../support/runner/warm-thread.ts'
import { hurryWatch } from '../../support/runner/shortcuts/shortcuts.ts'

const folder = mkdtempSync(join(tmpdir(), 'locksim-real-cli-'))
afterAll(() => rmSync(folder, { recursive: true, force: true }))
asProject(folder)
for (const name of ['ioredis', '@ioredis', 'pg']) {
  symlinkSync(
    join(import.meta.dirname, '../../../node_modules', name),
    join(folder, 'node_modules', name),
  )
}
writeFileSync(join(folder, 'addon.node'), '\u007FELF')

const REDIS = `import { Redis } from 'ioredis'\nconst redis = new Redis('redis://redis')\n`
const ACQUIRE = `export const acquire = (name) => redis.set(name, '1', 'PX', 10_000, 'NX')\n`
const RELEASE = `export const release = () => redis.del('lock')\n`

/** Writes a module; gives its path as it is typed. */
const written = (name: string, text: string): string => {
  writeFileSync(join(folder, name), text)
  return relative(process.cwd(), join(folder, name)).replaceAll('\\', '/')
}

/** The output for a mistake: a message, and nothing for the authors of locksim. */
const mistake = ({ code, out, err }: Printed): string => {
  expect({ code, out }).toEqual({ code: 2, out: '' })
  expect(err).not.toMatch(/^ +at /m)
  return err
}

describe('a module that cannot be run', () => {
  it.each([
    ['no-acquire.sim.ts', REDIS + RELEASE, 'no function "acquire"; it exports release'],
    ['no-release.sim.ts', REDIS + ACQUIRE, 'no function "release"; it exports acquire'],
    [
      'exported.sim.cjs',
      'module.exports = class MyLock { async acquire() {} }',
      'no function "acquire"; it exports default',
    ],
    ['missing.sim.ts', `import 'not-there'`, '`npm install not-there` may be missing'],
    ['native.sim.cjs', `require('./addon.node')`, 'addon.node is a native addon'],
    ['await.sim.ts', `${REDIS}await new Promise(() => {})`, 'a top-level `await` did not end'],
    ['syntax.sim.ts', 'export const acquire = (( => 1', 'line 1, column 27: Unexpected token'],

    [
      'unmodelled.sim.ts',
      `${REDIS}${RELEASE}export const acquire = (name) => redis.pfadd(name, 0)`,
      'unmodelled.sim.ts: the Redis client uses PFADD, which locksim does not model',
    ],
    [
      'never.sim.ts',
      `${REDIS}${RELEASE}export const acquire = () => new Promise(() => undefined)`,
      'acquire did not return in a run without faults; it connected to redis:6379',
    ],
    [
      'throws.sim.ts',
      `${REDIS}${RELEASE}export const acquire = () => { throw new Error('no such luck') }`,
      'acquire threw no such luck',
    ],
    [
      'ends.sim.ts',
      `${REDIS}${ACQUIRE}${RELEASE}process.exit(1)`,
      'it ended its process while it was loaded',
    ],
    [
      'configured.sim.ts',
      `if (!process.env.REDIS_URL) throw new Error('REDIS_URL is not set')`,
      'REDIS_URL is not set',
    ],
    [
      'key.sim.ts',
      `${REDIS}export const acquire = async () => (await redis.set('x', 1)) && redis.set('y', 1)
export const release = () => redis.del('x', 'y')`,
      "it is not clear which one is the lock; add `export const locksim = { key: '…' }`",
    ],

    [
      'other-key.sim.ts',
      `${REDIS}${ACQUIRE}${RELEASE}export const locksim = { key: 'locks' }`,
      'acquire did not create the key locks, which the export `locksim` names; it created lock',
    ],
    [
      'settings.sim.ts',
      `${REDIS}${ACQUIRE}${RELEASE}export const locksim = { leaseMS: 5 }`,
      'unknown field "leaseMS"; did you mean "leaseMs"?',
    ],
    [
      'class.ts',
      'export class MyLock { async acquire() {} async release() {} }',
      'npx locksim new --real',
    ],
  ])('%s is reported in one message', async (name, text, message) => {
    const path = written(name, text)
    const told = mistake(await locksim(['run', path]))
    expect(told).toContain(path)
    expect(told).toContain(message)
  })

  it('is reported if it loops for ever after a request', async () => {
    hurryWatch()
    useRealThreads()
    const acquire = 'export const acquire = async () => { await redis.ping(); for (;;); }\n'
    const path = written('loop.sim.ts', REDIS + acquire + RELEASE)
    expect(mistake(await locksim(['run', path]))).toMatch(
      /^locksim: \S+\/loop\.sim\.ts: .*does it contain an endless loop\?\n$/,
    )
  })

  it('is a finding if it takes no lock', async () => {
    const path = written(
      'host.sim.ts',
      `import pg from 'pg'
const pool = new pg.Pool({ host: 'db' })
export const acquire = () => pool.connect()
export const release = (client) => client.release()`,
    )
    const { code, out } = await locksim(['run', path])
    expect(unwrapped(out)).toContain('the database had no advisory lock, no locked row or table')
    expect(code).toBe(1)
  })

  it('is a finding if its release does nothing, and a warning where the TTL hides that', async () => {
    const path = written('kept.sim.ts', `${REDIS}${ACQUIRE}export const release = () => undefined`)
    const hint = 'acquire created the key lock, but release did not delete it'
    const { code, out } = await locksim(['fuzz', path, '--until', 'defect'])
    expect(unwrapped(out)).toContain(hint)
    expect(code).toBe(1)
    expect(unwrapped((await locksim(['run', path])).out)).toContain(hint)
  })

  it('is reported in the same words by every command', async () => {
    const path = written('thrower.sim.ts', `throw new Error('not today')`)
    const plan = written(
      'plan.json',
      `{ "format": "locksim-plan/1", "algorithm": "./thrower.sim.ts" }`,
    )
    for (const words of [
      ['run', path],
      ['run', path, 'redlock'],
      ['fuzz', path],
      ['matrix', path],
      ['describe', path],
      ['replay', plan],
      ['shrink', plan],
    ]) {
      const told = mistake(await locksim(words))
      expect(told).toBe(
        `locksim: ${path}, line 1: error while loading: not today\nsee docs/real-code/troubleshooting.md\n`,
      )
    }
  })
})

const OBJECT = `{
  acquire: () => redis.set('x', '1', 'PX', 10_000, 'NX'),
  release: () => redis.del('x'),
}`

describe('a module that exports an object', () => {
  it.each([
    ['default.ts', `${REDIS}export default ${OBJECT}`],
    ['exports.cjs', `const redis = new (require('ioredis'))()\nmodule.exports = ${OBJECT}`],
  ])('%s is run', async (name, text) => {
    const { code, out } = await locksim(['run', written(name, text), '--scenario', 'calm'])
    expect(out).toMatch(/^✓ \w+: held in this run /m)
    expect(code).toBe(0)
  })
})

describe('new --real', () => {
  it('says by its exit code whether the module that it wrote runs', async () => {
    const lockThat = (does: string): string => `import { Redis } from 'ioredis'
export class MyLock {
  redis = new Redis('redis://redis')
  async acquire(name) { ${does} }
  async release(name) { await this.redis.del(name) }
}`
    const taking = written(
      'taking.mjs',
      lockThat("return this.redis.set(name, '1', 'PX', 5000, 'NX')"),
    )
    const failing = written('failing.mjs', lockThat("throw new Error('not today')"))
    expect(await locksim(['new', '--real', taking])).toMatchObject({ code: 0, err: '' })
    const repair = await locksim(['new', '--real', failing])
    expect(repair).toMatchObject({ code: 2, err: '' })
    expect(repair.out).toContain('not today')
  })
})
